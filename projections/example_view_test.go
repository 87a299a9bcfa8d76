package projections_test

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// paidView stores what each payout has paid, net of returns, repayments and voided tests.
// Pass it to NewRunner, and read it with paidByReason.
var paidView = &projections.View{
	Name: "paid", Version: 2, Types: append(domain.EffectMoney.Types(), "PayoutRequested"), Tables: []*projections.Schema{paidTable},
	New: func() projections.Writer {
		return paidWriter{projections.NewTable(paidTable, (*paid).fields, paidTable.Key, func(no string) []any { return []any{no} })}
	},
}

var paidTable = &projections.Schema{Name: "paid_payouts", Key: []string{"payout"}, Columns: []projections.Column{
	{Name: "payout", Type: projections.Text}, {Name: "reason", Type: projections.Text}, {Name: "currency", Type: projections.Text}, {Name: "minor", Type: projections.Amount},
}}

type paid struct {
	Payout, Reason, Currency string
	Minor                    int64
}
type paidWriter struct {
	*projections.Table[string, paid]
}

func (p *paid) fields() []any                    { return []any{&p.Payout, &p.Reason, &p.Currency, &p.Minor} }
func (w paidWriter) Caches() []projections.Cache { return []projections.Cache{w.Table} }

// Apply names each row (Want), reads it (Load), and changes it in memory (Ensure). The runner writes the rows.
func (w paidWriter) Apply(tx *projections.Tx, events []projections.Event) error {
	for _, event := range events {
		effect := domain.EffectOf(event.Body)
		change := paid{Payout: effect.Payout, Minor: effect.Net.Minor}
		if e, ok := event.Body.(domain.PayoutRequested); ok {
			change = paid{e.Payout, e.Reason, string(e.Money.Currency), 0}
		} else if change.Minor == 0 {
			continue
		}
		w.Want(change.Payout)
		if err := w.Load(tx); err != nil {
			return err
		}
		w.Ensure(change.Payout, paid{change.Payout, change.Reason, change.Currency, 0}).Minor += change.Minor
	}
	return nil
}

func paidByReason(ctx context.Context, db *projections.DB) (sums []paid, err error) {
	const query = "SELECT '', reason, currency, CAST(sum(minor) AS bigint) FROM paid_payouts GROUP BY reason, currency ORDER BY reason, currency"
	err = db.Read(ctx, paidView.Name, func(r *projections.Reader) error {
		sums, err = projections.Collect(projections.Select(r, (*paid).fields, query))
		return err
	})
	return sums, err
}
