package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// Connections lists the ledger's providers, without their secrets, and the kinds that it supports.
func (c *Client) Connections(ctx context.Context, opts ...Option) (types.Connections, error) {
	return ask[types.Connections](ctx, c, newCall("list connections", http.MethodGet, "/v1/connections", opts))
}

// SkipLeftovers makes Connections omit the Leftovers, for which a sandbox reads its whole log.
func SkipLeftovers() Option { return func(c *call) { c.set("skip_leftovers", "true") } }

// SaveConnection tests a connection, and saves it if the test passes.
func (c *Client) SaveConnection(ctx context.Context, save types.ConnectionSave, opts ...Option) (types.ConnectionResult, error) {
	return ask[types.ConnectionResult](ctx, c, newCall("save connection", http.MethodPost, "/v1/connections:save", opts).json(save).atMostOnce())
}

// RemoveConnection removes a connection that is listed as removable.
func (c *Client) RemoveConnection(ctx context.Context, remove types.ConnectionRemove, opts ...Option) (types.ConnectionResult, error) {
	return ask[types.ConnectionResult](ctx, c, newCall("remove connection", http.MethodPost, "/v1/connections:remove", opts).json(remove).atMostOnce())
}

// RecoveryKey returns the key of the ledger's backups. Each call is recorded.
func (c *Client) RecoveryKey(ctx context.Context, proof types.AdministratorProof, opts ...Option) (types.RecoveryKey, error) {
	return ask[types.RecoveryKey](ctx, c, newCall("download recovery key", http.MethodPost, "/v1/recovery-key", opts).json(proof).atMostOnce())
}

// GoLive takes the sandbox live with the staged connections.
// Connections reports the result.
func (c *Client) GoLive(ctx context.Context, proof types.AdministratorProof, opts ...Option) (types.ConnectionResult, error) {
	return ask[types.ConnectionResult](ctx, c, newCall("go live", http.MethodPost, "/v1/connections:go-live", opts).json(proof).atMostOnce())
}
