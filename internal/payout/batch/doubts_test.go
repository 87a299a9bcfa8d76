package batch

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/records"
)

func TestDoubtfulRowsAreSkippedUnlessAnswered(t *testing.T) {
	s := openShop(t)
	out, _ := s.run("first", false, row("a", "5"))
	first := out.Results[0].Receipt
	s.head, s.skip = first.Position, true
	rows := []Row{row("a", "5"), row("b", "5")}
	out, _ = s.run("second", false, rows...)
	s.equal("doubts", []Doubt{rows[0].Doubt, rows[1].Doubt}, []Doubt{{Repeats: first.Payout()}, {}})
	if len(out.Requests) != 1 || out.Requests[0].Key != "second/2" {
		t.Errorf("requested %+v", out.Requests)
	}
	s.head, s.skip = out.Results[0].Receipt.Position, false
	out, _ = s.run("third", false, row("a", "9"))
	s.head, s.skip = out.Results[0].Receipt.Position, true
	_, again := s.run("first", false, row("a", "5"))
	if len(again) != 1 || !again[0].Replayed {
		t.Errorf("a retry gets %+v", again)
	}
}

func TestWhatARowMayRepeat(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*domain.PayoutTerms, *records.Record)
		want   bool
	}{
		"the same":           {func(*domain.PayoutTerms, *records.Record) {}, true},
		"another amount":     {func(_ *domain.PayoutTerms, r *records.Record) { r.Amount = 1 }, true},
		"another reason":     {func(_ *domain.PayoutTerms, r *records.Record) { r.Reason = "other" }, true},
		"both differ":        {func(_ *domain.PayoutTerms, r *records.Record) { r.Amount, r.Reason = 1, "other" }, false},
		"paid by hand":       {func(_ *domain.PayoutTerms, r *records.Record) { r.Entry = "order_detail" }, false},
		"paid again by hand": {func(_ *domain.PayoutTerms, r *records.Record) { r.Entry, r.Replaces = "order_detail", "P0" }, true},
		"returned":           {func(_ *domain.PayoutTerms, r *records.Record) { r.Status = "RETURNED" }, false},
		"a test":             {func(_ *domain.PayoutTerms, r *records.Record) { r.Voided = 1 }, false},
		"named as earlier":   {func(q *domain.PayoutTerms, _ *records.Record) { q.Earlier = "P1" }, false},
		"both name a third":  {func(q *domain.PayoutTerms, r *records.Record) { q.Earlier, r.Earlier = "P0", "P0" }, true},
		"another own number": {func(q *domain.PayoutTerms, r *records.Record) { q.External, r.External = "18", "17" }, false},
		"a resaved number":   {func(q *domain.PayoutTerms, r *records.Record) { q.External, r.External = "17", "0017" }, true},
	} {
		q := domain.PayoutTerms{Reason: "shipping", Money: domain.Money{Minor: 500}}
		r := records.Record{Payout: "P1", Status: "PAID", Entry: Entry, Reason: "shipping", Amount: 500}
		if c.change(&q, &r); mayRepeat(&q, &r) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}
