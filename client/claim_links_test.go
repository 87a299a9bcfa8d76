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
	_, err := market.ClaimLink(ctx, no)
	equal(t, client.IsNotFound(err), true)
	_, shown := boss.ShowClaimLink(ctx, no)
	_, revoked := boss.RevokeClaimLink(ctx, no, "")
	_, reissued := boss.ReissueClaimLink(ctx, no, "")
	for _, err := range []error{shown, revoked, reissued} {
		equal(t, problem(t, err).Code, string(domain.RuleClaimLinkMissing))
	}
}
