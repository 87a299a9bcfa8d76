package feed

import (
	"context"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/internal/route"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/workflow/eventtypes"
	"github.com/amends-ledger/amends/projections"
)

// RemoveOwnersWebhooks removes the merchant's endpoints whose address the platform did not choose.
// They would go on sending its events to a former owner.
func (s *Handlers) RemoveOwnersWebhooks(ctx context.Context, c *route.Call) error {
	if s.Webhooks != nil && len(s.Webhooks.List(c.Merchant)) == 0 {
		return nil
	}
	chosenBy, err := s.webhookAuthors(ctx, c.Merchant)
	if err != nil {
		return err
	}
	if s.Webhooks == nil {
		for _, role := range chosenBy {
			if role != domain.RolePlatform {
				return route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "the owner's webhooks can be removed only while the service runs", "start amends serve, and repeat this")
			}
		}
		return nil
	}
	for _, w := range s.Webhooks.List(c.Merchant) {
		if chosenBy[w.ID] == domain.RolePlatform || s.Webhooks.DeliversLinks(w.Address) {
			continue
		}
		if err := s.removeWebhook(ctx, c, w); err != nil {
			return err
		}
	}
	return nil
}

// webhookAuthors returns, by the ID of each endpoint that was not removed, the role that last set its address.
func (s *Handlers) webhookAuthors(ctx context.Context, merchant string) (map[string]domain.Role, error) {
	chosenBy, types := map[string]domain.Role{}, eventtypes.Of(domain.WebhookAdded{}, domain.WebhookChanged{}, domain.WebhookRemoved{})
	for rec, err := range s.Store.ReadStream(ctx, domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, err
		}
		if !slices.Contains(types, rec.Type) {
			continue
		}
		e, err := projections.Decode(rec)
		if err != nil {
			return nil, err
		}
		switch b := e.Body.(type) {
		case domain.WebhookAdded:
			chosenBy[b.Webhook] = e.Actor.Role
		case domain.WebhookChanged:
			chosenBy[b.Webhook] = e.Actor.Role
		case domain.WebhookRemoved:
			delete(chosenBy, b.Webhook)
		}
	}
	return chosenBy, nil
}
