package export

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// promiseFields say what became of a payout's compensation. All but the last are the same for each payout of a promise.
func promiseFields(s *domain.PromiseSummary) Fields[records.Record] {
	return Fields[records.Record]{
		{"promise_no", ID, func(*records.Record) Cell { return text(s.No) }},
		{"promise_standing", Text, func(*records.Record) Cell { return text(string(s.Standing)) }},
		{"promise_paid_at", Time, func(*records.Record) Cell {
			received := firstPayout(s, func(p domain.PromisePayout) bool { return p.Result == domain.ResultReceived })
			return instant(projections.InstantOf(received.PaidAt))
		}},
		{"result", Text, func(r *records.Record) Cell {
			own := firstPayout(s, func(p domain.PromisePayout) bool { return p.No == r.Payout })
			return text(string(own.Result))
		}},
	}
}

// firstPayout is zero if no payout of the promise passes the test.
func firstPayout(s *domain.PromiseSummary, test func(domain.PromisePayout) bool) domain.PromisePayout {
	i := slices.IndexFunc(s.Payouts, test)
	if i < 0 {
		return domain.PromisePayout{}
	}
	return s.Payouts[i]
}
