package exports

import (
	"context"
	"io"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/records"
)

// writePayouts adds to an increment the rows that an erasure has changed.
func (s *Handlers) writePayouts(ctx context.Context, w io.Writer, f records.Filter, o export.Options) (export.Manifest, error) {
	erased, err := s.Privacy.ErasedSince(ctx, f.Merchant, f.After)
	if err != nil {
		return export.Manifest{}, err
	}
	f.Repeat = erased.Records
	if f.Unpaid {
		o.Owed = func(batch []records.Record) (map[string]export.Owed, error) { return s.owedOf(ctx, batch) }
	}
	m, err := export.Payouts(ctx, s.Views, w, f, o)
	if err == nil {
		m.Position, err = s.Privacy.ResumePosition(ctx, erased, m.Position)
	}
	return m, err
}

func (s *Handlers) owedOf(ctx context.Context, rows []records.Record) (map[string]export.Owed, error) {
	debts, err := s.Owed.Debts(ctx, rows)
	all := map[string]export.Owed{}
	for no, debt := range debts {
		owed := export.Owed{Amount: debt.Total()}
		if debt.Rest != nil {
			owed.Dispute = debt.Rest.Case.ID
		}
		all[no] = owed
	}
	return all, err
}
