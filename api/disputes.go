package api

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections/records"
)

// answerBy is when the open dispute about a payout has to be answered; nil if nobody said. It
// also returns who opened it.
func (s *Server) answerBy(ctx context.Context, merchant, payout string) (by *time.Time, openedBy string, err error) {
	story, err := records.Show(ctx, s.o.Views, merchant, payout)
	if err != nil {
		return nil, "", err
	}
	for _, step := range story.Steps {
		if step.Type != domain.TypeName(domain.DisputeOpened{}) {
			continue
		}
		for rec, err := range s.o.Store.ReadStream(ctx, domain.MerchantStream(story.Merchant), step.Revision, eventstore.ReadOptions{Limit: 1}) {
			if err != nil {
				return nil, "", err
			}
			e, err := domain.Decode(rec.Type, rec.Version, rec.Data)
			if err != nil {
				return nil, "", err
			}
			by, openedBy = moment(e.(domain.DisputeOpened).AnswerBy), step.Actor
		}
	}
	return by, openedBy, nil
}
