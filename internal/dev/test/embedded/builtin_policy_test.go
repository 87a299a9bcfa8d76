package embedded_test

import (
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
)

func TestBuiltinPolicyStopsAtAClosedWallet(t *testing.T) {
	t.Parallel()
	ctx, c := t.Context(), openLedger(t, amends.Options{}).Client()
	shop := openShop(t, c, 1, types.MerchantProfile{})
	must(shop.RequestPayout(ctx, payoutOn(1), asOwner)) // wallet_open was never stated
	must(shop.Change(ctx, types.MerchantPatch{WalletOpen: new(false)}))
	wantError(t, errorOf(shop.RequestPayout(ctx, payoutOn(2), asOwner)), "WALLET_NOT_OPEN")
	must(shop.Change(ctx, types.MerchantPatch{Name: new("renamed")}))
	wantError(t, errorOf(shop.RequestPayout(ctx, payoutOn(3), asOwner)), "WALLET_NOT_OPEN")
	must(shop.Change(ctx, types.MerchantPatch{WalletOpen: new(true)}))
	must(shop.RequestPayout(ctx, payoutOn(4), asOwner))
}
