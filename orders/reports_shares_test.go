package orders

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/workflow/ordercopy"
)

func throughPart(part string, refunded int64, version string) message {
	return request("", refunded, version).and(withParts(part)).and(func(m *message) {
		m.patch.Keep = []string{"total", ordercopy.ThroughPart}
	})
}

func TestSourceTakesBackOnlyItsShareOfAReport(t *testing.T) {
	upload := func(state string, refunded int64, version string) message {
		return update(state, refunded, version).and(byOwner)
	}
	repeat := func(state string, refunded int64, version string) message {
		return update(state, refunded, version).and(func(m *message) { m.from.InRequest = true })
	}
	v2, refund, ends := update("paid", 0, "2"), upload("paid", 60, "1"), upload("paid", 0, "3")
	const own, narrowed = "x/a 100-0 paid", "x/a 100-60 paid reported"
	type sequence = []message
	files(t, func(t *testing.T, f *File) {
		for name, c := range map[string]struct {
			sent sequence
			want string
		}{
			"a repeat":                      {sequence{refund, repeat("paid", 60, ""), ends}, own},
			"a newer repeat":                {sequence{refund, repeat("paid", 60, "2"), ends}, own},
			"a repeat as new as the upload": {sequence{refund, repeat("paid", 60, "3"), ends}, narrowed},
			"a repeat after the upload":     {sequence{refund, repeat("paid", 60, "4"), ends}, narrowed},
			"an upload that is not newer":   {sequence{refund, repeat("paid", 60, ""), upload("paid", 0, "1"), update("paid", 0, "")}, narrowed},
			"an update that is not newer":   {sequence{refund, repeat("paid", 60, ""), update("paid", 0, "")}, narrowed},
			"an update in between":          {sequence{refund, repeat("paid", 60, ""), update("paid", 0, ""), ends}, own},
			"an open refund request":        {sequence{upload("refund_open", 0, ""), repeat("refund_open", 0, ""), ends}, own},
			"a lock under a block":          {sequence{upload("locked", 0, ""), repeat("locked", 0, ""), ends.and(withUnreadable), ends}, own},
			"the platform's refund":         {sequence{update("paid", 60, ""), repeat("paid", 60, "2"), ends, update("paid", 0, "1")}, narrowed},
			"reported before the upload":    {sequence{repeat("paid", 60, ""), refund, repeat("paid", 60, ""), ends}, narrowed},
			"a lower refund":                {sequence{upload("paid", 90, "1"), repeat("paid", 90, ""), repeat("paid", 60, ""), ends}, narrowed},
			"a refund that has ended":       {sequence{refund, repeat("paid", 60, ""), repeat("locked", 50, ""), repeat("paid", 0, "1"), repeat("paid", 60, ""), ends}, own},
			"a lock beside a part's repeat": {sequence{upload("locked", 60, "1"), repeat("locked", -1, ""), throughPart("P", 60, "9"), ends}, narrowed},
			"a repeat through a part":       {sequence{refund, throughPart("P", 60, "2"), ends}, own},
			"a part":                        {sequence{v2, throughPart("P", 60, "5"), throughPart("P", 0, "6")}, own},
			"a part's time":                 {sequence{v2, throughPart("P", 60, "").and(changedAgo(time.Hour)), throughPart("P", 0, "").and(changedAgo(time.Minute))}, own},
			"a time of sending":             {sequence{v2, throughPart("P", 60, "").and(changedAgo(time.Hour)), throughPart("P", 0, "").and(changedAgo(0))}, narrowed},
			"another part":                  {sequence{v2, throughPart("P", 60, "5"), throughPart("Q", 10, "6"), update("paid", 0, "3")}, narrowed},
			"two parts":                     {sequence{v2, throughPart("P", 90, "5"), throughPart("Q", 60, ""), throughPart("P", 0, "6")}, narrowed},
			"another customer":              {sequence{v2, throughPart("P", 60, "5"), throughPart("P", 0, "6").and(ofCustomerY)}, narrowed},
			"undated, then as the whole":    {sequence{v2, throughPart("P", 60, ""), throughPart("P", 0, "2")}, narrowed},
			"undated after a later date":    {sequence{v2, throughPart("P", 10, "5"), throughPart("P", 60, ""), throughPart("P", 0, "4")}, narrowed},
			"higher in an older copy":       {sequence{v2, throughPart("P", 10, "5"), throughPart("P", 60, "4"), throughPart("Q", 10, "1"), throughPart("Q", 0, "2")}, narrowed},
			"an upload cannot":              {sequence{v2, throughPart("P", 60, ""), upload("paid", 60, "3"), upload("paid", 0, "4")}, narrowed},
			"a part of an unknown order":    {sequence{request("locked", -1, ""), throughPart("P", 60, "5"), throughPart("P", 0, "6")}, "/ 100-0 locked reported"},
		} {
			for _, m := range c.sent {
				m.send(t, f, name)
			}
			wantPurchase(t, f, "m", name, c.want)
		}
	})
}

func TestReportUnderAShortNumberIsNoPartsShare(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		request("", 60, "").send(t, f, "7")
		request("locked", -1, "").send(t, f, "#7")
		throughPart("P", 90, "5").send(t, f, "#7")
		update("paid", -1, "").send(t, f, "#7")
		throughPart("P", 0, "6").send(t, f, "#7")
		if got, err := f.Order(t.Context(), "m", "#7"); err != nil || got.Refunded.Minor < 60 {
			t.Errorf("got %+v, %v", got, err)
		}
	})
}

func TestWaitingCopyLosesOnlyWhatIsTakenBack(t *testing.T) {
	report := func(state string, refunded int64) *record {
		return &record{OrderFacts: update(state, refunded, "").patch.Facts}
	}
	copies := []waitingCopy{{}, {Reported: report("locked", 60)}, {Reported: report("cancelled", 90)}}
	new(Origin).limitToShares(report("locked", 60), []share{{Stated: report("", 10)}}, copies)
	for i, want := range []*record{nil, report("", 10), report("cancelled", 90)} {
		if !reflect.DeepEqual(copies[i].Reported, want) {
			t.Errorf("copy %d has %+v, want %+v", i, copies[i].Reported, want)
		}
	}
}

func TestUpdateThatKeepsTheTotalStillListsAPart(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "").send(t, f, "whole")
		throughPart("part", 60, "").and(func(m *message) { m.from.InRequest, m.patch.Facts.Payee = false, "a" }).send(t, f, "whole")
		wantPurchase(t, f, "m", "part", "x/a 100-60 paid")
	})
}

// 0.10.0 took a request's refund, stop and parts from such a patch, so an embedding program may send one.
func TestRequestThatKeepsTheTotalIsNoPartsCopy(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		keepsTotal := func(m *message) { m.patch.Keep = []string{"total"} }
		update("paid", 0, "").send(t, f, "whole")
		request("locked", 0, "").and(keepsTotal).and(withParts("part")).send(t, f, "whole")
		wantPurchase(t, f, "m", "part", "x/a 100-0 locked reported")
		request("", 60, "").and(keepsTotal).send(t, f, "whole")
		wantPurchase(t, f, "m", "whole", "x/a 100-60 locked reported")
	})
}

func TestErasureTakesThePartsNumberFromAReport(t *testing.T) {
	files(t, func(t *testing.T, f *File) {
		update("paid", 0, "").send(t, f, "A")
		throughPart("PARCEL", 60, "5").send(t, f, "A")
		succeed(t, f.EraseItems(t.Context(), []Found{{OrderFacts: facts("A", 0), Merchant: "m"}}))
		stored, err := f.kept.order(t.Context(), "m", "A")
		succeed(t, err)
		if row, err := json.Marshal(stored); err != nil || bytes.Contains(row, []byte("PARCEL")) {
			t.Errorf("got %s, %v", row, err)
		}
		wantPurchase(t, f, "m", "A", "x/a 100-60 paid reported")
	})
}
