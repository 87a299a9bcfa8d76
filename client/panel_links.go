package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// CreatePanelLink returns a link that opens the pay panel once, for the actor of the call.
func (m Merchant) CreatePanelLink(ctx context.Context, q types.PanelLinkRequest, opts ...Option) (types.PanelLink, error) {
	return ask[types.PanelLink](ctx, m.c, m.call("create panel link", http.MethodPost, opts, fixed("/panel-links")).json(q))
}
