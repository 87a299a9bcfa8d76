package feed

import (
	"context"
	"maps"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/derive/eventtypes"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// RemoveOwnersWebhooks removes the merchant's endpoints whose address the platform did not choose.
// They would go on sending its events to a former owner.
func (s *Handlers) RemoveOwnersWebhooks(ctx context.Context, c *route.Call) error {
	all, err := s.Endpoints(ctx, c.Merchant)
	if err != nil {
		return err
	}
	owners := slices.DeleteFunc(all, func(e remaining.Endpoint) bool { return !e.EndsWithOwner })
	if len(owners) == 0 {
		return nil
	}
	if s.Webhooks == nil {
		return route.NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "the owner's webhooks can be removed only while the service runs", "start amends serve, and repeat this")
	}
	for _, w := range s.Webhooks.List(c.Merchant) {
		if !slices.ContainsFunc(owners, func(e remaining.Endpoint) bool { return e.ID == w.ID }) {
			continue
		}
		if err := s.removeWebhook(ctx, c, w); err != nil {
			return err
		}
	}
	return nil
}

// Endpoints returns the webhooks of a merchant, or of each merchant (""), with who chose their addresses.
func (s *Handlers) Endpoints(ctx context.Context, merchant string) (all []remaining.Endpoint, _ error) {
	if s.Webhooks == nil || merchant == "" {
		recorded, err := s.recordedEndpoints(ctx, merchant)
		for _, id := range slices.Sorted(maps.Keys(recorded)) {
			all = append(all, recorded[id])
		}
		return all, err
	}
	stored := s.Webhooks.List(merchant)
	if len(stored) == 0 {
		return nil, nil
	}
	recorded, err := s.recordedEndpoints(ctx, merchant)
	for _, w := range stored {
		e, known := recorded[w.ID]
		byPlatform := known && !e.EndsWithOwner
		e.ID, e.Merchant, e.Host = w.ID, merchant, hostOf(w.Address)
		e.EndsWithOwner = !byPlatform && !s.Webhooks.DeliversLinks(w.Address)
		all = append(all, e)
	}
	return all, err
}

// recordedEndpoints reads the index, because a large merchant's stream takes longer than a request may.
func (s *Handlers) recordedEndpoints(ctx context.Context, merchant string) (map[string]remaining.Endpoint, error) {
	byID, stream := map[string]remaining.Endpoint{}, ""
	if merchant != "" {
		stream = domain.MerchantStream(merchant)
	}
	for rec, err := range logindex.Read(ctx, s.Store, stream, 0, eventtypes.Of(domain.WebhookAdded{}, domain.WebhookChanged{}, domain.WebhookRemoved{})) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(rec.Type, rec.Version, rec.Data)
		if err != nil {
			return nil, err
		}
		meta, _, err := domain.DecodeMeta(rec.Meta)
		if err != nil {
			return nil, err
		}
		e := remaining.Endpoint{Actor: meta.Actor.String(), Person: meta.Person, EndsWithOwner: meta.Actor.Role != domain.RolePlatform}
		e.Merchant, _ = domain.MerchantOfStream(rec.Stream)
		switch b := event.(type) {
		case domain.WebhookAdded:
			e.ID, e.Host = b.Webhook, b.Host
		case domain.WebhookChanged:
			e.ID, e.Host = b.Webhook, b.Host
		case domain.WebhookRemoved:
			delete(byID, b.Webhook)
			continue
		}
		byID[e.ID] = e
	}
	return byID, nil
}
