package orders

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

// undatedRow is a row of a file without versions. A negative refund stands for a missing column.
func undatedRow(state string, total, refunded int64) Patch {
	p := Patch{Facts: domain.OrderFacts{State: state, Total: domain.Money{Minor: total, Currency: "CNY"}}, Keep: []string{"version", "changed_at"}}
	if refunded < 0 {
		p.Keep, p.OmitsRefund = append(p.Keep, "refunded"), true
	} else {
		p.Facts.Refunded = domain.Money{Minor: refunded, Currency: "CNY"}
	}
	return p
}

func TestSequencesOfFiles(t *testing.T) { files(t, testSequencesOfFiles) }

func testSequencesOfFiles(t *testing.T, f *File) {
	const none, unpaid, blocked = -1, domain.OrderBeforePayment, domain.OrderUnreadable
	row := undatedRow
	net := func(state string, total, refunded int64) Patch {
		p := row(state, total, refunded)
		p.TotalAfterRefunds = true
		return p
	}
	refund := func(key string, minor int64) Patch {
		p := row("", 0, none)
		p.Keep, p.Refunds = append(p.Keep, "total", "state"), map[string]int64{key: minor}
		return p
	}
	put := func(p Patch, version string) Patch {
		p.Keep, p.Facts.Version = nil, version
		return p
	}
	byHand := func(p Patch) Patch {
		p.Correction = true
		return p
	}
	to := func(p Patch, customer, payee string) Patch {
		p.Facts.Customer, p.Facts.Payee = customer, payee
		return p
	}
	unreadable := row("", 0, none)
	unreadable.Unreadable = []string{"total"}
	done, lower := net("completed", 100, 0), net("completed", 5, none)
	for name, test := range map[string]struct {
		files []Patch
		want  string
	}{
		"forward":                {[]Patch{net(unpaid, 0, 0), net("shipped", 100, 0), net("completed", 70, 30)}, "completed 100 30"},
		"back to unpaid":         {[]Patch{done, net(unpaid, 0, 0)}, "completed 100 0"},
		"unpaid without refunds": {[]Patch{done, net(unpaid, 0, none)}, "completed 100 0"},
		"unpaid after a refund":  {[]Patch{net("refunded", 0, 100), net(unpaid, 0, 0)}, "refunded 100 100"},
		"back to shipped":        {[]Patch{done, net("shipped", 90, 30)}, "completed 100 30"},
		"back with less":         {[]Patch{done, row("paid", 60, 0)}, "completed 60 0"},
		"back by version":        {[]Patch{done, put(row(unpaid, 0, 0), "2")}, unpaid + " 0 0"},
		"back by a program":      {[]Patch{done, put(row(unpaid, 100, 0), "")}, unpaid + " 100 0"},
		"back by hand":           {[]Patch{done, byHand(row("paid", 100, 0))}, "paid 100 0"},
		"a refund request":       {[]Patch{done, row(domain.OrderRefundOpen, 100, 0)}, "refund_open 100 0"},
		"its end":                {[]Patch{row(domain.OrderRefundOpen, 100, 0), row("paid", 100, 0)}, "paid 100 0"},

		"an earlier row explains the total": {[]Patch{net("completed", 70, none), net("shipped", 70, 30)}, "completed 100 30"},
		"a lower refund, a higher total":    {[]Patch{row("completed", 50, 45), row("completed", 80, 30)}, "completed 50 45"},
		"the same refund, a higher total":   {[]Patch{row("completed", 50, 30), row("completed", 80, 30)}, "completed 80 30"},
		"back to another account":           {[]Patch{to(done, "x", "new"), to(row(unpaid, 100, 0), "x", "old")}, blocked + " 100 0"},
		"back to another customer":          {[]Patch{to(done, "x", ""), to(row(unpaid, 10, 0), "y", "")}, blocked + " 100 0"},
		"then the current file":             {[]Patch{to(done, "x", "new"), to(row("paid", 100, 0), "x", "old"), to(done, "x", "new")}, "completed 100 0"},
		"back with a first account":         {[]Patch{to(done, "x", ""), to(row("paid", 100, 0), "x", "a")}, "completed 100 0"},

		"a failed payment":            {[]Patch{done, row("failed", 100, 0)}, "failed 100 0"},
		"refunded, with a total of 0": {[]Patch{done, row("refunded", 0, none)}, "refunded 100 100"},
		"the same from a program":     {[]Patch{row("completed", 100, 30), put(row("refunded", 0, none), "")}, "refunded 0 30"},

		"a lower total":             {[]Patch{done, lower}, blocked + " 100 0"},
		"a fitting total":           {[]Patch{net("completed", 5, 95), lower}, "completed 100 95"},
		"a higher total":            {[]Patch{net("completed", 5, 95), net("completed", 100, none)}, "completed 100 95"},
		"a first payment":           {[]Patch{net(unpaid, 0, none), net("paid", 100, none)}, "paid 100 0"},
		"a first payment, refunded": {[]Patch{net(unpaid, 0, none), net("paid", 70, 30)}, "paid 100 30"},
		"closed with nothing":       {[]Patch{done, net("交易关闭", 0, none)}, "refunded 100 0"},
		"then an earlier file":      {[]Patch{done, lower, net("completed", 50, none), net("completed", 50, 50)}, blocked + " 100 50"},
		"then its refund":           {[]Patch{done, lower, net("completed", 5, 95)}, "completed 100 95"},
		"then a newer update":       {[]Patch{done, lower, put(done, "2")}, "completed 100 0"},
		"newer, without refunds":    {[]Patch{done, lower, put(row("completed", 100, none), "2")}, blocked + " 100 0"},
		"then a person":             {[]Patch{done, lower, byHand(row("completed", 100, 0))}, "completed 100 0"},
		"a corrected total":         {[]Patch{done, byHand(row("completed", 120, 0)), net("completed", 100, none)}, "completed 120 0"},

		"a refund alone":      {[]Patch{refund("a", 95)}, blocked + " 0 95"},
		"refunds first":       {[]Patch{refund("a", 90), refund("b", 5), row("completed", 100, none), refund("a", 90), refund("c", 1)}, "completed 100 96"},
		"then a program":      {[]Patch{refund("a", 95), put(row("paid", 100, 0), "")}, "paid 100 95"},
		"then a damaged file": {[]Patch{refund("a", 95), unreadable, row("paid", 100, none)}, "paid 100 95"},
	} {
		for _, c := range []struct {
			staff string
			times int // a repeat changes nothing
		}{{"", 1}, {"", 2}, {"owner", 2}} {
			no := fmt.Sprint(name, c)
			for _, p := range test.files {
				p.Facts.ID = no
				for range c.times {
					if _, err := f.MergeFrom(t.Context(), "m", Origin{Staff: c.staff}, p); err != nil {
						t.Fatalf("%s: %v", no, err)
					}
				}
			}
			o, err := f.Order(t.Context(), "m", no)
			if err != nil || o == nil {
				t.Fatalf("%s: %v, %v", no, o, err)
			}
			if got := fmt.Sprint(o.State, " ", o.Total.Minor, " ", o.Refunded.Minor); got != test.want {
				t.Errorf("%s: got %s, want %s", no, got, test.want)
			}
		}
	}
	old := net(unpaid, 0, 0)
	done.Facts.ID, lower.Facts.ID, old.Facts.ID = "named", "named", "named"
	merged, err := f.Merge(t.Context(), "m", done, old, lower)
	if named := []string{"named"}; err != nil || !slices.Equal(merged.Protected, named) || !slices.Equal(merged.RefundMissing, named) {
		t.Errorf("got %+v, %v", merged, err)
	}
}

func TestCorrectedRefundFitsTheTotal(t *testing.T) { files(t, testCorrectedRefundFitsTheTotal) }

func testCorrectedRefundFitsTheTotal(t *testing.T, f *File) {
	for i, step := range []struct {
		patch           Patch
		byHand, refused bool
	}{
		{undatedRow("paid", 100, 101), true, true},
		{undatedRow("paid", 100, 100), true, false},
		{undatedRow("paid", 99, -1), true, true},
		{undatedRow("paid", 100, 120), false, false},
		{undatedRow("cancelled", 100, -1), true, false},
	} {
		step.patch.Facts.ID, step.patch.Correction = "1", step.byHand
		_, err := f.Merge(t.Context(), "m", step.patch)
		if _, refused := errors.AsType[*domain.Invalid](err); refused != step.refused || err != nil && !refused {
			t.Errorf("step %d: %v", i, err)
		}
	}
}

func TestEarlyRefundOfAPartCountsForItsOrder(t *testing.T) {
	files(t, testEarlyRefundOfAPartCountsForItsOrder)
}

func testEarlyRefundOfAPartCountsForItsOrder(t *testing.T, f *File) {
	whole, part := undatedRow("paid", 100, 0), undatedRow("", 0, -1)
	whole.Facts.ID, whole.OtherNumbers = "1", &[]string{"1a"}
	part.Facts.ID, part.Keep, part.Refunds = "1a", append(part.Keep, "total", "state"), map[string]int64{"r": 10}
	damaged := part
	damaged.Refunds, damaged.Unreadable = nil, []string{"total"}
	for _, step := range []struct {
		patch Patch
		want  string
	}{{whole, "paid 0"}, {part, "paid 10"}, {damaged, domain.OrderUnreadable + " 10"}} {
		if _, err := f.Merge(t.Context(), "m", step.patch); err != nil {
			t.Fatal(err)
		}
		all, _, err := f.Purchases(t.Context(), "m", "1")
		if err != nil || len(all) != 1 || fmt.Sprint(all[0].State, " ", all[0].Refunded.Minor) != step.want {
			t.Errorf("got %+v, %v; want %s", all, err, step.want)
		}
	}
}

func TestUpdateEndsAReportThatItsOwnCopyCouldNot(t *testing.T) {
	files(t, testUpdateEndsAReportThatItsOwnCopyCouldNot)
}

func testUpdateEndsAReportThatItsOwnCopyCouldNot(t *testing.T, f *File) {
	for i, step := range []struct {
		inRequest    bool
		version      string
		refund, want int64
	}{{true, "1", 95, 95}, {true, "2", 0, 95}, {false, "1", 0, 95}, {false, "2", 0, 0}} {
		p := undatedRow("paid", 100, step.refund)
		p.Facts.ID, p.Facts.Version, p.Keep = "1", step.version, nil
		if _, err := f.MergeFrom(t.Context(), "m", Origin{InRequest: step.inRequest}, p); err != nil {
			t.Fatal(err)
		}
		all, _, err := f.Purchases(t.Context(), "m", "1")
		if err != nil || len(all) != 1 || all[0].Refunded.Minor != step.want {
			t.Errorf("step %d: got %+v, %v; want a refund of %d", i, all, err, step.want)
		}
	}
}
