package amends_test

import (
	"encoding/json"
	"testing"

	"github.com/amends-ledger/amends"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestOnlyNewMerchantsGetTheBuiltinAllowance(t *testing.T) {
	t.Parallel()
	ctx, c := t.Context(), openLedger(t, amends.Options{}).Client()
	released := domain.DefaultPolicy("CNY") // as 0.5.0 published it
	released.EligibleModes, released.EligibleTypes, released.IneligibleModes, released.IneligibleTypes = nil, nil, nil, nil
	released.SelfAfterSales, released.WalletRequired, released.AgreementVersion = false, false, "1.1"
	must(c.PublishPolicy(ctx, "builtin-CNY", must(json.Marshal(released))))
	postage := payoutOn(1)
	postage.Reason, postage.Order.State = domain.ReasonReturnShipping, domain.OrderRefunded

	existing := openShop(t, c, 1, types.MerchantProfile{Policy: "builtin-CNY"})
	added := openShop(t, c, 2, types.MerchantProfile{})
	pay(t, added, postage, asOwner)
	wantError(t, errorOf(existing.RequestPayout(ctx, postage, asOwner)), "ORDER_STATE_FORBIDDEN")
	if got := must(added.Get(ctx)).Profile.Policy; got != "builtin-CNY-2" {
		t.Errorf("the new merchant has the policy %s", got)
	}
}

func TestBuiltinPolicyStopsAtAClosedWallet(t *testing.T) {
	t.Parallel()
	ctx, c := t.Context(), openLedger(t, amends.Options{}).Client()
	shop := openShop(t, c, 1, types.MerchantProfile{})
	put := func(name string, walletOpen bool) {
		must(shop.Put(ctx, types.MerchantPut{Profile: types.MerchantProfile{Name: name, Zone: "Asia/Shanghai", Currency: "CNY", WalletOpen: walletOpen}}))
	}
	put("never stated", false)
	must(shop.RequestPayout(ctx, payoutOn(1), asOwner))
	put("open", true)
	put("closed", false)
	wantError(t, errorOf(shop.RequestPayout(ctx, payoutOn(2), asOwner)), "WALLET_NOT_OPEN")
	put("renamed", false)
	wantError(t, errorOf(shop.RequestPayout(ctx, payoutOn(3), asOwner)), "WALLET_NOT_OPEN")
	put("open again", true)
	must(shop.RequestPayout(ctx, payoutOn(4), asOwner))
}
