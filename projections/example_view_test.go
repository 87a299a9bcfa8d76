package projections_test

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// paidView stores what each payout has paid. Pass it to NewRunner, and read it with paidByReason.
// The sums are gross: for the net after returns and voided tests, add up NetAmount of the client's events.
var paidView = &projections.View{
	Name: "paid", Version: 1, Types: []string{"PayoutRequested", "PayoutPaid"}, Tables: []*projections.Schema{paidTable},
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
		var change paid
		switch e := event.Body.(type) {
		case domain.PayoutRequested:
			change = paid{e.Payout, e.Reason, string(e.Money.Currency), 0}
		case domain.PayoutPaid:
			change = paid{e.Payout, "", string(e.Money.Currency), e.Money.Minor}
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
