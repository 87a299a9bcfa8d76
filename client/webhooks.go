package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// AddWebhook tells an address what happens to the merchant from now on. The answer has the
// secret that signs, this once.
func (m Merchant) AddWebhook(ctx context.Context, put types.WebhookPut, opts ...Option) (types.Webhook, error) {
	return ask[types.Webhook](ctx, m.c, m.call("add webhook", http.MethodPost, opts, fixed("/webhooks")).json(put).atMostOnce())
}

// Webhooks are the merchant's, the oldest first.
func (m Merchant) Webhooks(ctx context.Context, opts ...Option) (types.Webhooks, error) {
	return ask[types.Webhooks](ctx, m.c, m.call("list webhooks", http.MethodGet, opts, fixed("/webhooks")))
}

// Webhook is where one of them stands.
func (m Merchant) Webhook(ctx context.Context, id string, opts ...Option) (types.Webhook, error) {
	return ask[types.Webhook](ctx, m.c, m.webhook("get webhook", http.MethodGet, id, opts))
}

// ChangeWebhook sends a webhook's events elsewhere, or other ones.
func (m Merchant) ChangeWebhook(ctx context.Context, id string, put types.WebhookPut, opts ...Option) (types.Webhook, error) {
	return ask[types.Webhook](ctx, m.c, m.webhook("change webhook", http.MethodPut, id, opts).json(put))
}

// RemoveWebhook ends a webhook.
func (m Merchant) RemoveWebhook(ctx context.Context, id string, opts ...Option) error {
	_, err := m.c.send(ctx, m.webhook("remove webhook", http.MethodDelete, id, opts), func(*answer) error { return nil })
	return err
}

// RenewWebhook draws a new secret, which only the answer has, and that of a retry with the same
// key. The one before signs too for a day.
func (m Merchant) RenewWebhook(ctx context.Context, id string, opts ...Option) (types.Webhook, error) {
	return ask[types.Webhook](ctx, m.c, m.webhook("rotate webhook secret", http.MethodPost, id, opts, fixed(":renew")).asCommand())
}

// TestWebhook sends an event of the type WebhookTested, and tells what became of it.
func (m Merchant) TestWebhook(ctx context.Context, id string, opts ...Option) (types.WebhookDelivery, error) {
	return ask[types.WebhookDelivery](ctx, m.c, m.webhook("test webhook", http.MethodPost, id, opts, fixed(":test")))
}

// ReplayWebhook sends events again from a position of the log on. Without one the webhook goes
// on where it is, at once.
func (m Merchant) ReplayWebhook(ctx context.Context, id string, from types.WebhookReplay, opts ...Option) (types.Webhook, error) {
	return ask[types.Webhook](ctx, m.c, m.webhook("replay webhook", http.MethodPost, id, opts, fixed(":replay")).json(from))
}

// WebhookDeliveries are the latest of a webhook, the last one first.
func (m Merchant) WebhookDeliveries(ctx context.Context, id string, opts ...Option) (types.WebhookDeliveries, error) {
	return ask[types.WebhookDeliveries](ctx, m.c, m.webhook("list deliveries", http.MethodGet, id, opts, fixed("/deliveries")))
}

func (m Merchant) webhook(operation, method, id string, opts []Option, parts ...part) *call {
	return m.call(operation, method, opts, append([]part{fixed("/webhooks"), named("the webhook", id)}, parts...)...)
}
