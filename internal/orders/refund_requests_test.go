package orders

import (
	"fmt"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestRequestsThatWereStoredAsRefunded(t *testing.T) {
	files(t, testRequestsThatWereStoredAsRefunded)
}

func testRequestsThatWereStoredAsRefunded(t *testing.T, f *File) {
	const open, unshipped, unknown = domain.OrderRefundOpen, domain.OrderRefundedUnshipped, types.RefundStatusPrefix + "x"
	row := func(state string, refunded int64) Patch { return undatedRow(state, 100, refunded) }
	closing := func(state string, refunded, closed int64) Patch {
		p := row(state, refunded)
		p.ClosedRequests = domain.Money{Minor: closed, Currency: "CNY"}
		return p
	}
	byHand, withItem := row(open, 30), row(open, 59)
	byHand.Correction, withItem.ClosedItems = true, 20
	policy := &domain.Policy{OrderStates: map[string]string{unknown: open}}
	for name, test := range map[string]struct {
		earlier, files []Patch // the earlier ones are stored as by release 0.12.0
		want           string
	}{
		"closed":                    {[]Patch{row(open, 20)}, []Patch{closing("completed", 0, 20)}, "completed 0"},
		"closed without an amount":  {[]Patch{row(open, 20)}, []Patch{closing("completed", 0, 100)}, "completed 0"},
		"beside a paid one":         {[]Patch{row(open, 59)}, []Patch{closing("completed", 20, 39)}, "completed 20"},
		"after other files":         {[]Patch{row(open, 20)}, []Patch{row("shipped", 0), row("completed", -1), closing("completed", 0, 20)}, "completed 0"},
		"shipped after all":         {[]Patch{row(unshipped, 100)}, []Patch{closing("shipped", 0, 100)}, "shipped 0"},
		"a status that is mapped":   {nil, []Patch{row(unknown, 20), row(open, -1), closing("completed", 0, 20)}, "completed 0"},
		"an earlier file":           {[]Patch{row(open, 20)}, []Patch{row("shipped", 0)}, "shipped 20"},
		"another request":           {[]Patch{row(open, 59)}, []Patch{closing("shipped", 0, 80)}, "shipped 59"},
		"a file without refunds":    {[]Patch{row(open, 20)}, []Patch{closing("shipped", -1, 20)}, "shipped 20"},
		"paid before the upgrade":   {[]Patch{row("completed", 20)}, []Patch{row(open, -1), closing("completed", 0, 20)}, "completed 20"},
		"paid after the upgrade":    {[]Patch{row(open, 20)}, []Patch{row("completed", 20), closing("completed", 0, 20)}, "completed 20"},
		"paid beside an open one":   {nil, []Patch{row(open, 20), closing("completed", 0, 20)}, "completed 20"},
		"refunded since":            {[]Patch{row(open, 100)}, []Patch{row("refunded", -1), closing("shipped", 0, 100)}, "refunded 100"},
		"refunded, never shipped":   {[]Patch{row(unshipped, 100)}, []Patch{closing("paid", 0, 100)}, unshipped + " 100"},
		"entered by a person":       {[]Patch{row(open, 0), byHand}, []Patch{closing("completed", 5, 25)}, "completed 30"},
		"the refund of closed item": {[]Patch{withItem}, []Patch{closing("completed", 0, 100)}, "completed 59"},
	} {
		for _, staff := range []string{"", "owner"} {
			no := name + staff
			for _, p := range test.earlier {
				mergeAs(t, f, Origin{Staff: staff}, no, p)
				asOfEarlierRelease(t, f, no)
			}
			for _, p := range test.files {
				mergeAs(t, f, Origin{Staff: staff, Policy: policy}, no, p)
				mergeAs(t, f, Origin{Staff: staff, Policy: policy}, no, p)
			}
			if got := stateAndRefund(t, f, no); got != test.want {
				t.Errorf("%s: got %s, want %s", no, got, test.want)
			}
		}
	}
	mergeAs(t, f, Origin{}, "platform's", row(open, 20))
	asOfEarlierRelease(t, f, "platform's")
	for _, step := range []struct{ staff, want string }{{"owner", open + " 20"}, {"", "completed 0"}} {
		mergeAs(t, f, Origin{Staff: step.staff}, "platform's", closing("completed", 0, 20))
		if got := stateAndRefund(t, f, "platform's"); got != step.want {
			t.Errorf("the platform's request, closed by %q: got %s, want %s", step.staff, got, step.want)
		}
	}
}

func mergeAs(t *testing.T, f *File, from Origin, no string, p Patch) Merged {
	t.Helper()
	p.Facts.ID = no
	done, err := f.MergeFrom(t.Context(), "m", from, p)
	if err != nil {
		t.Fatalf("%s: %v", no, err)
	}
	return done
}

func asOfEarlierRelease(t *testing.T, f *File, no string) {
	t.Helper()
	err := f.kept.rewrite(t.Context(), []Found{{OrderFacts: domain.OrderFacts{ID: no}, Merchant: "m"}}, func(r *record) bool {
		r.RefundKind = ""
		return true
	})
	if err != nil {
		t.Fatal(err)
	}
}

func stateAndRefund(t *testing.T, f *File, no string) string {
	t.Helper()
	o, err := f.Order(t.Context(), "m", no)
	if err != nil || o == nil {
		t.Fatalf("%s: %v, %v", no, o, err)
	}
	return fmt.Sprint(o.State, " ", o.Refunded.Minor)
}

func TestDryRunStoresAndRecordsNothing(t *testing.T) { files(t, testDryRunStoresAndRecordsNothing) }

func testDryRunStoresAndRecordsNothing(t *testing.T, f *File) {
	mergeAs(t, f, Origin{}, "1", undatedRow("paid", 100, 0))
	dry := Origin{DryRun: true, Record: func(domain.RecordOrderChange) error {
		t.Error("the dry run was recorded")
		return nil
	}}
	done := mergeAs(t, f, dry, "1", undatedRow("shipped", 120, 5))
	if len(done.First) != 1 || done.First[0].State != "shipped" || len(done.Raised) != 1 || stateAndRefund(t, f, "1") != "paid 0" {
		t.Errorf("got %+v, and %s is stored", done, stateAndRefund(t, f, "1"))
	}
}
