package client

import (
	"context"
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// ClaimLink returns a payout's claim link, for the platform to deliver to the customer.
func (m Merchant) ClaimLink(ctx context.Context, payoutNo string, opts ...Option) (types.ClaimLink, error) {
	return ask[types.ClaimLink](ctx, m.c, m.payout("get claim link", http.MethodGet, payoutNo, opts, fixed("/claim-link")))
}

// ShowClaimLink returns a payout's claim link to staff, and records that they have seen it.
func (m Merchant) ShowClaimLink(ctx context.Context, payoutNo string, opts ...Option) (Answer[types.ClaimLink], error) {
	return give[types.ClaimLink](ctx, m.c, m.payout("show claim link", http.MethodPost, payoutNo, opts, fixed(":show-link")))
}

// RevokeClaimLink disables a payout's claim link.
func (m Merchant) RevokeClaimLink(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.payout("revoke claim link", http.MethodPost, payoutNo, opts, fixed(":revoke-link")).json(types.Why{Why: why}))
}

// ReissueClaimLink replaces a payout's claim link with a new one.
func (m Merchant) ReissueClaimLink(ctx context.Context, payoutNo, why string, opts ...Option) (Answer[types.Changed], error) {
	return give[types.Changed](ctx, m.c, m.payout("reissue claim link", http.MethodPost, payoutNo, opts, fixed(":reissue-link")).json(types.Why{Why: why}))
}
