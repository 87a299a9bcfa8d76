package exports

import (
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/projections"
)

// daysOf returns the days that an accepted request covers.
func (s *Handlers) daysOf(ctx context.Context, merchant string, q *types.ExportRequest) period.Days {
	if q.What != "quota" {
		span, _ := exportSpan(q) // the exporter has read it
		return period.Of(span, s.Zone(ctx, merchant))
	}
	first, last, _ := projections.SpanText{From: q.LocalFrom, To: q.LocalTo, Month: q.Month, Day: q.Day}.Days() // likewise
	if day, _, err := (projections.SpanText{Month: first}).Days(); err == nil {                                 // its ends may be months
		first = day
	}
	if _, day, err := (projections.SpanText{Month: last}).Days(); err == nil {
		last = day
	}
	return period.Days{First: first, Last: last}
}
