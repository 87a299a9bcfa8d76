package exports

import (
	"context"
	"io"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/records"
)

// writePayouts adds to an increment the rows that an erasure has changed, or an event of their promise's other payouts.
func (s *Handlers) writePayouts(ctx context.Context, w io.Writer, f records.Filter, o export.Options) (export.Manifest, error) {
	erased, err := s.Privacy.ErasedSince(ctx, f.Merchant, f.After)
	if err != nil {
		return export.Manifest{}, err
	}
	f.Repeat = erased.Records
	var promisesThrough eventstore.Position
	if f.After > 0 {
		var members []int64
		members, promisesThrough, err = s.Reports.ChangedPromises(ctx, f.Merchant, f.After)
		if err != nil {
			return export.Manifest{}, err
		}
		f.Repeat = slices.Compact(slices.Sorted(slices.Values(slices.Concat(f.Repeat, members))))
	}
	if f.Unpaid {
		o.Owed = func(batch []records.Record) (map[string]export.Owed, error) { return s.owedOf(ctx, batch) }
	}
	m, err := export.Payouts(ctx, s.Views, w, f, o)
	if err == nil {
		m.Position, err = s.Privacy.ResumePosition(ctx, erased, m.Position)
	}
	if err == nil && f.After > 0 && promisesThrough < m.Position {
		m.Position, err = s.resumeBeforePromises(ctx, f.Merchant, promisesThrough, m.Position)
	}
	return m, err
}

// resumeBeforePromises returns where the next increment begins. That is before a promise which has changed during this
// one, because its other payouts may be missing.
func (s *Handlers) resumeBeforePromises(ctx context.Context, merchant string, checked, read eventstore.Position) (eventstore.Position, error) {
	missed, _, err := s.Reports.ChangedPromises(ctx, merchant, checked)
	if len(missed) > 0 {
		return checked, err
	}
	return read, err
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
