package payout_test

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// claimingRails has no rail for an order's account, but has one for customers who claim.
type claimingRails struct{ noRails }

func (claimingRails) PayClaims() bool            { return true }
func (claimingRails) AwaitsSettings(string) bool { return false }

// requestAndRead requests 5.00 on the order r1 as the agent, and returns the stored payout.
func requestAndRead(t *testing.T, w *apitest.World) types.Payout {
	t.Helper()
	amy := w.As(apitest.Agent).Merchant("m1")
	requested, err := amy.RequestPayout(t.Context(), types.PayoutRequest{OrderNo: "r1", Reason: "quality", Money: apitest.CNY("5.00")})
	check(t, err)
	stored, err := amy.Payout(t.Context(), requested.Value.PayoutNo)
	check(t, err)
	return stored
}

func TestCustomersAccountIsPaidAsTyped(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, sandboxOnly{}, false)
	const firstSpelling, typed = "wechat:o-mye42l80oelymde34nyd456xoy", "wechat:o-MYE42l80oelYMDE34nYD456Xoy"
	putOrder(t, w, firstSpelling, "")
	q := types.PayoutRequest{OrderNo: "r1", Customer: typed, Reason: "quality", Money: apitest.CNY("5.00")}
	got, err := w.As(apitest.Agent).Merchant("m1").CheckPayout(t.Context(), q)
	check(t, err)
	if got.Payee != "wechat:****6Xoy" || got.PayeeOrigin != "replaced" {
		t.Errorf("the payee is %q with the origin %q, want the typed account in place of the order's", got.Payee, got.PayeeOrigin)
	}
}

func TestUploadedAccountReplacesOnlyAnotherOne(t *testing.T) {
	t.Parallel()
	const customer = "alipay:2088102122524333"
	for _, c := range []struct{ name, uploaded, origin string }{
		{"the customer's account", customer, "added"},
		{"another account", account, "replaced"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			w, ctx := openShop(t), t.Context()
			putOrder(t, w, customer, "")
			_, err := w.As(apitest.Platform).Merchant("m1").SetOrderUploads(ctx, true)
			check(t, err)
			facts := types.OrderFacts{State: "completed", Customer: customer, Payee: c.uploaded, Total: apitest.CNY("300.00")}
			_, err = w.As(apitest.Owner).Merchant("m1").PutOrders(ctx, []types.OrderPut{{OrderNo: "r1", OrderFacts: facts}})
			check(t, err)

			got := requestAndRead(t, w)
			if got.PayeeOrigin != c.origin {
				t.Errorf("the origin is %q, want %q", got.PayeeOrigin, c.origin)
			}
		})
	}
}

func TestPayoutToBeClaimedDropsTheOrdersAccount(t *testing.T) {
	t.Parallel()
	w := openShopWith(t, claimingRails{}, true)
	putOrder(t, w, "lily", account)
	got := requestAndRead(t, w)
	if got.Claim != "required" || got.PayeeID != "" || got.PayeeOrigin != "" {
		t.Errorf("the claim is %q, the account %q and its origin %q; want a required claim and no account", got.Claim, got.PayeeID, got.PayeeOrigin)
	}
}
