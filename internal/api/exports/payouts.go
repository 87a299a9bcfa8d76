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
	m, err := export.Payouts(ctx, s.Views, w, f, o)
	if err == nil {
		m.Position, err = s.Privacy.ResumePosition(ctx, erased, m.Position)
	}
	return m, err
}
