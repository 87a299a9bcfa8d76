package wallet

import (
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// Period is what became of a wallet in a time: what was there before and after, and what
// came and went between. Amounts are minor units of Currency.
//
// Opening + Credited + Returned - Debited - Paid = Closing, each balance with what is held
// and less what is owed.
type Period struct {
	Currency         string
	Opening, Closing Stand
	Credited         int64 // top-ups, recoveries and adjustments
	Debited          int64 // withdrawals, adjustments, and reversals of top-ups and recoveries
	Returned         int64 // net of its reversals, so it can be negative
	Paid             int64

	ToppedUp, Recovered, Withdrawn, Reversed int64 // Recovered is net of its reversals, and can be negative

	Fees        int64 // less their refunds
	Differences int64 // overpayments and losses, less repayments and surpluses
	Arrears     int64 // at the end
}

// Net is what payouts cost in the period: paid, less what was returned or recovered.
func (p Period) Net() int64 { return p.Paid - p.Returned - p.Recovered }

// Stand is a wallet at one moment.
type Stand struct{ Available, Held, Owed int64 }

// Total is all that belongs to the merchant.
func (s Stand) Total() int64 { return s.Available + s.Held - s.Owed }

// rare is a condition as the partial index has it: movements that are no part of a payout's
// way to the customer.
const rare = "kind IN ('credit', 'debit', 'return', 'retake')"

// During is a merchant's wallet in a time. It reads the movements that are rare, and what was
// paid from what is missing then, so that a busy month takes no longer than a quiet one. A live merchant's
// sums leave out what is [Simulated].
func During(ctx context.Context, db *projections.DB, merchant string, s projections.Span) (p Period, asOf eventstore.Position, err error) {
	err = db.Read(ctx, Name, func(r *projections.Reader) error {
		asOf = r.AsOf
		begins := s.From.IsZero() && s.LocalFrom == ""
		if !begins {
			if err := p.stand(r, &p.Opening, EntryFilter{Merchant: merchant, To: s.From, LocalTo: s.LocalFrom}); err != nil {
				return err
			}
		}
		if err := p.stand(r, &p.Closing, EntryFilter{Merchant: merchant, To: s.To, LocalTo: s.LocalTo}); err != nil {
			return err
		}
		f := EntryFilter{Merchant: merchant}
		f.During(s)
		w := f.where()
		w.And(rare)
		type sum struct {
			category string
			amount   int64
		}
		of := map[string]int64{}
		fields := func(s *sum) []any { return []any{&s.category, &s.amount} }
		for row, err := range projections.Select(r, fields, "SELECT category, CAST(SUM(amount) AS BIGINT) FROM "+entries.Name+w.String()+" GROUP BY category", w.Args...) {
			if err != nil {
				return err
			}
			of[row.category] = row.amount
		}
		before, through, err := simulatedBefore(r, merchant, s)
		if err != nil {
			return err
		}
		p.Opening, p.Closing = p.Opening.without(before), p.Closing.without(through)
		for category := range of {
			of[category] -= through[category] - before[category]
			switch kinds[category] {
			case Credit:
				p.Credited += of[category]
			case Debit:
				p.Debited += of[category]
			}
		}
		of[CategoryReturned] -= of[CategoryReturnReversal]
		for _, category := range domain.AdjustmentCategories {
			of[category] -= of[category+reversal]
		}
		p.ToppedUp, p.Reversed, p.Withdrawn, p.Returned = of[CategoryTopUp], of[CategoryReversal], of[CategoryWithdrawal], of[CategoryReturned]
		p.Recovered, p.Fees = of[CategoryRecovered]-of[CategoryRecoveryReversal], of[domain.AdjustFee]-of[domain.AdjustFeeRefund]
		p.Differences = of[domain.AdjustOverpayment] + of[domain.AdjustLoss] - of[domain.AdjustRepayment] - of[domain.AdjustSurplus]
		p.Paid = p.Opening.Total() + p.Credited + p.Returned - p.Debited - p.Closing.Total()
		p.Arrears, err = arrearsAfter(r, EntryFilter{Merchant: merchant, To: s.To, LocalTo: s.LocalTo})
		return err
	})
	if err != nil {
		return Period{}, 0, fmt.Errorf("sum wallet of %s: %w", merchant, err)
	}
	return p, asOf, nil
}

// stand finds how the wallet stood after the last movement that f chooses.
func (p *Period) stand(r *projections.Reader, to *Stand, f EntryFilter) error {
	last, found, err := latestEntries.One(r, f.where())
	if found {
		p.Currency, *to = last.Currency, Stand{last.Available, last.Held, last.Owed}
	}
	return err
}
