package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Setup returns the set-up checklist of a merchant; "" means the caller's own, or the first.
func (c *Client) Setup(ctx context.Context, merchant string, opts ...Option) (types.Setup, error) {
	out := newCall("get setup", http.MethodGet, "/v1/setup", opts)
	out.set("merchant", merchant)
	return ask[types.Setup](ctx, c, out)
}

// Queue lists the tasks of one kind (approval, unpaid, underpaid, unknown, break or dispute) across all merchants.
func (c *Client) Queue(ctx context.Context, kind string, p Page, opts ...Option) (types.Queue, error) {
	out := p.list("list queue", "/v1/tasks", opts)
	out.set("kind", kind)
	return ask[types.Queue](ctx, c, out)
}

// SMSProvider returns the status of the provider that sends verification codes.
func (c *Client) SMSProvider(ctx context.Context, opts ...Option) (types.SMSProvider, error) {
	return ask[types.SMSProvider](ctx, c, newCall("get SMS provider", http.MethodGet, "/v1/sms", opts))
}

// TestSMS sends an SMS with a dummy code.
func (c *Client) TestSMS(ctx context.Context, phone string, opts ...Option) (types.TestResult, error) {
	return ask[types.TestResult](ctx, c, newCall("test SMS provider", http.MethodPost, "/v1/sms:test", opts).json(types.SMSTest{Phone: phone}).atMostOnce())
}

// ConfirmTestSMS completes the last test with the code that arrived.
func (c *Client) ConfirmTestSMS(ctx context.Context, code string, opts ...Option) (types.TestResult, error) {
	return ask[types.TestResult](ctx, c, newCall("confirm test SMS", http.MethodPost, "/v1/sms:test", opts).json(types.SMSTest{Code: code}))
}

// NotificationChannels lists the chat groups and mailboxes that receive notifications.
func (c *Client) NotificationChannels(ctx context.Context, opts ...Option) (types.NotificationChannels, error) {
	return ask[types.NotificationChannels](ctx, c, newCall("list notification channels", http.MethodGet, "/v1/notifications", opts))
}

// TestNotification sends a test message to a channel.
func (c *Client) TestNotification(ctx context.Context, channel string, opts ...Option) (types.TestResult, error) {
	out := newCall("test notification channel", http.MethodPost, "/v1/notifications:test", opts)
	out.set("channel", channel)
	return ask[types.TestResult](ctx, c, out.atMostOnce())
}

// SandboxCode returns the simulated SMS of a payout that the caller requested. It is not found
// once the ledger has a live rail or an SMS provider.
func (m Merchant) SandboxCode(ctx context.Context, payoutNo string, opts ...Option) (types.Texted, error) {
	return ask[types.Texted](ctx, m.c, m.payout("get sandbox code", http.MethodGet, payoutNo, opts, fixed("/sandbox-code")))
}
