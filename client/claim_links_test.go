package client_test

import (
	"context"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// claimLinks asks for the link of the payout that lostPayouts has booked, which has none.
func claimLinks(ctx context.Context, t *testing.T, market, boss client.Merchant) {
	t.Helper()
	const no = "P0123456789ABCDEFGHJK"
	_, fetched := market.ClaimLink(ctx, no)
	_, shown := boss.ShowClaimLink(ctx, no)
	_, reissued := boss.ReissueClaimLink(ctx, no, "")
	for _, err := range []error{fetched, shown, reissued} {
		equal(t, problem(t, err).Code, "CLAIMS_DISABLED")
	}
	_, err := boss.RevokeClaimLink(ctx, no, "") // revoking works without claims.url
	equal(t, problem(t, err).Code, string(domain.RuleClaimLinkMissing))
}
