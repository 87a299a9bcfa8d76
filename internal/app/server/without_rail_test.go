package server

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

const onlyFirstShop = "merchants: [m1]\n"

func railForOne(w *watched) { w.write("rails/http.yaml", w.read("rails/http.yaml")+onlyFirstShop) }

func (w *watched) railForAll() {
	w.write("rails/http.yaml", strings.TrimSuffix(w.read("rails/http.yaml"), onlyFirstShop))
}

func (w *watched) registerSecondShop() types.Changed {
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "standard"}
	return valueOf(w.api.Merchant("m2").Put(w.t.Context(), types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138001"}})).Value
}

// simulatePayout lets the sandbox pay a customer of the second shop.
func (w *watched) simulatePayout() types.PayoutReceipt {
	ctx, m2 := w.t.Context(), w.api.Merchant("m2")
	valueOf(m2.Credit(ctx, types.Movement{Money: yuan("500.00"), Reference: "bank-2"}))
	valueOf(m2.OpenService(ctx, "1.1", asOwner))
	valueOf(m2.SetSMSExemption(ctx, yuan("20.00"), asOwner))
	w.must(m2.PutOrder(ctx, "o1", types.OrderFacts{Total: yuan("80.00"), Customer: "buyer", Payee: somePayee}))
	receipt := valueOf(m2.RequestPayout(ctx, types.PayoutRequest{OrderNo: "o1", Reason: "shipping", Money: yuan("5.00")}, asOwner)).Value
	poll.Until(w.t, "the sandbox to pay", func() bool { return valueOf(m2.Payout(ctx, receipt.PayoutNo)).Status == "PAID" })
	return receipt
}

// goLiveWithoutVoiding records the second shop's rail as releases up to 0.9.0 did.
func goLiveWithoutVoiding(w *watched) {
	w.registerSecondShop()
	w.simulatePayout()
	record := domain.GoLive{Rails: []domain.RailWentLive{{Rail: "http"}}}
	valueOf(workflow.Do(w.t.Context(), w.service.Ledger, ledger.Request{Key: "live", Actor: domain.Actor{Role: domain.RolePlatform}, Command: record}))
	w.restart(w.railForAll)
}

func TestCustomersOfAMerchantWithoutARailAreListed(t *testing.T) {
	t.Parallel()
	w := newWatched(t)
	railForOne(w)
	w.openShop()
	if got := w.registerSecondShop().Warnings; !slices.Contains(got, types.WarningMerchantWithoutRail) {
		t.Errorf("registering warns of %+v", got)
	}
	receipt := w.simulatePayout()
	if *receipt.Livemode {
		t.Error("the response says livemode: true")
	}
	closed := valueOf(w.api.Merchant("m2").CheckCloseService(t.Context(), "", asOwner))
	if left := closed.Outstanding; left == nil || left.Simulated != (types.OutstandingTotal{Count: 1, Money: yuan("5.00")}) {
		t.Errorf("the merchant would leave %+v", left)
	}

	w.restart(w.railForAll)
	ctx, m2 := t.Context(), w.api.Merchant("m2")
	tasks := valueOf(m2.Tasks(ctx, asOwner)).Tasks
	if !slices.ContainsFunc(tasks, func(k types.Task) bool { return k.PayoutNo == receipt.PayoutNo && k.Simulated }) {
		t.Errorf("To do has %+v", tasks)
	}
	again := valueOf(m2.RequestPayout(ctx, types.PayoutRequest{OrderNo: "o1", Reason: "shipping", Money: yuan("5.00"), Replaces: receipt.PayoutNo}, asOwner)).Value
	poll.Until(t, "the bank to pay", func() bool { return valueOf(m2.Payout(ctx, again.PayoutNo)).Status == "PAID" })
	if wallet := valueOf(m2.Wallet(ctx)).Balances[0]; !*again.Livemode || wallet.Available.Amount != "495.00" {
		t.Errorf("paying again gave %+v, and left %+v", again, wallet)
	}
}

func TestRehearsalsAreNotOutstanding(t *testing.T) {
	t.Parallel()
	w := newWatched(t)
	rail := w.read("rails/http.yaml")
	w.must(os.Remove(filepath.Join(string(w.home), "rails", "http.yaml")))
	w.start()
	w.registerShop()
	w.registerSecondShop()
	w.simulatePayout()
	w.restart(func() { w.write("rails/http.yaml", rail+onlyFirstShop) })
	if got := w.registerSecondShop().Warnings; !slices.Contains(got, types.WarningMerchantWithoutRail) {
		t.Fatalf("registering warns of %+v", got)
	}
	if left := valueOf(w.api.Merchant("m2").CheckCloseService(t.Context(), "", asOwner)).Outstanding; left != nil && left.Any() {
		t.Errorf("the merchant would leave %+v", left)
	}
}
