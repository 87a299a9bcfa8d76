package feed

import (
	"bytes"
	"context"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/query"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/text/redact"
	"github.com/amends-ledger/amends/projections/records"
)

// payoutEvents reads the events of a payout from the log, at the places that the
// view of records names.
func (s *Handlers) payoutEvents(ctx context.Context, c *route.Call, in *query.PayoutInput) (*query.Result[types.Events], error) {
	if err := s.Wait(ctx, in.Fresh, records.Name); err != nil {
		return nil, err
	}
	story, err := s.Story(ctx, c.Merchant, in.Payout)
	if err != nil {
		return nil, err
	}
	out := &query.Result[types.Events]{Position: int64(story.AsOf)}
	out.Body.Events, out.Body.Position = []types.Event{}, int64(story.AsOf)
	return out, s.EachStep(ctx, &story, func(step *records.Step, rec *eventstore.Recorded) error {
		e, err := route.StoredEvent(rec)
		if err != nil {
			return err
		}
		e.Status = step.Status
		if e.Data, err = c.VisibleData(e.Type, bytes.Clone(redact.Fields(e.Data))); err != nil {
			return err
		}
		e.Phone, err = s.phoneIn(ctx, c.Merchant, rec)
		out.Body.Events = append(out.Body.Events, e)
		return err
	})
}

// phoneIn is the phone, masked, that an event texts a code to.
func (s *Handlers) phoneIn(ctx context.Context, merchant string, rec *eventstore.Recorded) (string, error) {
	if rec.Type != domain.TypeName(domain.SMSChallengeIssued{}) {
		return "", nil
	}
	e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
	if err != nil {
		return "", err
	}
	issued, _ := e.(domain.SMSChallengeIssued)
	return s.Privacy.Masked(ctx, merchant, vault.Phone, issued.Phone)
}
