package client

import (
	"context"
	"fmt"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Healthy is nil when the server's process answers. It needs no token, and it tries
// once: who asks wants to know about now.
func (c *Client) Healthy(ctx context.Context) error {
	a, v := c.fetch(ctx, newCall("check health", http.MethodGet, "/healthz", nil))
	switch {
	case v.err != nil:
		return fmt.Errorf("check health: %w", v.err)
	case a.status != http.StatusOK:
		return fmt.Errorf("check health: %w", problemOf(a))
	}
	return nil
}

// Ready tells whether requests should go to the server, and what is not ready. It needs
// no token, and it tries once.
func (c *Client) Ready(ctx context.Context) (types.Ready, error) {
	a, v := c.fetch(ctx, newCall("check readiness", http.MethodGet, "/readyz", nil))
	if v.err != nil {
		return types.Ready{}, fmt.Errorf("check readiness: %w", v.err)
	}
	ready, err := decode[types.Ready](a)
	if err != nil || len(ready.Checks) == 0 && a.status != http.StatusOK {
		return types.Ready{}, fmt.Errorf("check readiness: %w", problemOf(a))
	}
	return ready, nil
}

// Codes are those that were texted and can still be used, of a merchant or of all (""). It
// answers over the socket in the ledger's folder alone.
func (c *Client) Codes(ctx context.Context, merchant string, opts ...Option) (types.Inbox, error) {
	out := newCall("list codes", http.MethodGet, "/v1/codes", opts)
	out.set("merchant", merchant)
	return ask[types.Inbox](ctx, c, out)
}

// Checkup looks whether the parts of a ledger that is served are as they should be. It answers
// over the socket in the ledger's folder alone.
func (c *Client) Checkup(ctx context.Context, opts ...Option) (types.Checkup, error) {
	return ask[types.Checkup](ctx, c, newCall("get checkup", http.MethodGet, "/v1/checkup", opts))
}

// Caller is who the client's token speaks for, and what is open to them now.
func (c *Client) Caller(ctx context.Context, opts ...Option) (types.Caller, error) {
	return ask[types.Caller](ctx, c, newCall("get caller", http.MethodGet, "/v1/caller", opts))
}

// Health returns the server's version, the age of its backup, its certificates and the limits that
// are above a provider's.
func (c *Client) Health(ctx context.Context, opts ...Option) (types.Health, error) {
	return ask[types.Health](ctx, c, newCall("get health", http.MethodGet, "/v1/health", opts))
}
