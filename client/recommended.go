package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// RecommendedSettings lists the settings that a new set-up has and this ledger lacks.
func (c *Client) RecommendedSettings(ctx context.Context, opts ...Option) (types.RecommendedSettings, error) {
	return ask[types.RecommendedSettings](ctx, c, newCall("list recommended settings", http.MethodGet, "/v1/recommended-settings", opts))
}

// DecideRecommendedSettings turns settings on or declines them, and returns those that are still on offer.
func (c *Client) DecideRecommendedSettings(ctx context.Context, choice types.SettingsChoice, opts ...Option) (types.RecommendedSettings, error) {
	return ask[types.RecommendedSettings](ctx, c, newCall("decide recommended settings", http.MethodPost, "/v1/recommended-settings:decide", opts).json(choice))
}
