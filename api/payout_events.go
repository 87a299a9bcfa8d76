package api

import (
	"bytes"
	"context"
	"errors"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/format/redact"
	"github.com/amends-ledger/amends/projections/records"
)

// payoutEvents reads the events of a payout from the log, at the places that the
// view of records names.
func (s *Server) payoutEvents(ctx context.Context, c *call, in *struct {
	OfPayout
	Fresh
},
) (*read[types.Events], error) {
	if err := s.wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	story, err := records.Show(ctx, s.o.Views, c.merchant, strings.ToUpper(in.Payout))
	if errors.Is(err, records.ErrNotFound) {
		return nil, notFound("payout " + in.Payout + " not found")
	}
	if err != nil {
		return nil, err
	}
	out := &read[types.Events]{Position: int64(story.AsOf)}
	out.Body.Events, out.Body.Position = []types.Event{}, int64(story.AsOf)
	return out, s.reader.EachStep(ctx, &story, func(step *records.Step, rec *eventstore.Recorded) error {
		e, err := stored(rec)
		if err != nil {
			return err
		}
		e.Status = step.Status
		if e.Data, err = c.visibleData(e.Type, bytes.Clone(redact.Fields(e.Data))); err != nil {
			return err
		}
		e.Phone, err = s.phoneIn(ctx, c.merchant, rec)
		out.Body.Events = append(out.Body.Events, e)
		return err
	})
}
