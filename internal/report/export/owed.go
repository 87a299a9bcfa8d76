package export

import (
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// Owed is what a customer is owed under a payout's number.
type Owed struct {
	Amount  int64  // in minor units; 0 for a rest whose amount nobody has named
	Dispute string // whose rest is a part of it, if any
}

// owedFields end an export of what customers are owed. Other exports lack them, because the amount changes without an
// event of its payout, so an increment would miss that. It makes o.Prefetch read each batch's amounts.
func owedFields(o *Options) Fields[records.Record] {
	var owed map[string]Owed
	prefetch := o.Prefetch
	o.Prefetch = func(batch []records.Record) (err error) {
		owed, err = o.Owed(batch)
		if err != nil || prefetch == nil {
			return err
		}
		return prefetch(batch)
	}
	return Fields[records.Record]{
		{"still_owed", Amount, func(r *records.Record) Cell {
			amount := owed[r.Payout].Amount
			return optionalMoney(projections.Null{V: amount, Valid: amount > 0}, r.Currency)
		}},
		{"rest_dispute", ID, func(r *records.Record) Cell { return text(owed[r.Payout].Dispute) }},
	}
}
