package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// AccessChanges returns a page of all changes of logins, roles, tokens and second factors, newest first.
func (c *Client) AccessChanges(ctx context.Context, p Page, opts ...Option) (types.AccessChanges, error) {
	return ask[types.AccessChanges](ctx, c, p.list("list access changes", "/v1/access-changes", opts))
}

// AccessChanges returns a page of the access changes at the merchant, newest first.
func (m Merchant) AccessChanges(ctx context.Context, p Page, opts ...Option) (types.AccessChanges, error) {
	path := m.call("", http.MethodGet, nil, fixed("/access-changes"))
	call := p.list("list access changes", path.path, opts)
	call.err = path.err
	return ask[types.AccessChanges](ctx, m.c, call)
}

// RecordAccessChange records a change that was made in the data directory. No token may call it.
func (c *Client) RecordAccessChange(ctx context.Context, change types.AccessRecord, opts ...Option) error {
	return c.sendOnly(ctx, newCall("record access change", http.MethodPost, "/v1/access-changes", opts).json(change).atMostOnce())
}

// OfAuthority makes AccessChanges list the changes of agents, permissions, quotas, SMS exemptions and policies.
func OfAuthority() Option {
	return func(c *call) { c.set("of", "authority") }
}
