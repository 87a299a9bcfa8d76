package server

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
)

const onlyFirstShop = "merchants: [m1]\n"

func (w *watched) railForAll() {
	w.write("rails/http.yaml", strings.TrimSuffix(w.read("rails/http.yaml"), onlyFirstShop))
}

// inSandbox runs a service without the rail, which afterwards pays only for the first shop.
func (w *watched) inSandbox(do func()) {
	rail := w.read("rails/http.yaml")
	w.must(os.Remove(w.home.Path("rails/http.yaml")))
	w.start()
	do()
	w.stop()
	w.write("rails/http.yaml", rail+onlyFirstShop)
}

// recordRail takes the log live behind the node's back, so that it goes on simulating as earlier releases did.
func (w *watched) recordRail(rail domain.RailWentLive) {
	record := domain.GoLive{Rails: []domain.RailWentLive{rail}}
	valueOf(workflow.Do(w.t.Context(), w.service.Ledger, ledger.Request{Key: "live", Actor: domain.Actor{Role: domain.RolePlatform}, Command: record}))
}

func secondShopsRequest(order, amount string) types.PayoutRequest {
	return types.PayoutRequest{OrderNo: order, Reason: "shipping", Money: yuan(amount)}
}

// simulatePayout opens the second shop, and lets the sandbox pay one of its customers.
func (w *watched) simulatePayout() (no string) {
	ctx, m2 := w.t.Context(), w.api.Merchant("m2")
	profile := types.MerchantProfile{Zone: "Asia/Shanghai", Currency: "CNY"}
	valueOf(m2.Put(ctx, types.MerchantPut{Profile: profile, Owner: &types.Operator{ID: "boss", Phone: "13800138001"}}))
	valueOf(m2.Credit(ctx, types.Movement{Money: yuan("500.00"), Reference: "bank-2"}))
	valueOf(m2.OpenService(ctx, "1.1", asOwner))
	valueOf(m2.SetSMSExemption(ctx, yuan("20.00"), asOwner))
	for _, order := range []string{"o1", "o2", "o3"} {
		w.must(m2.PutOrder(ctx, order, types.OrderFacts{Total: yuan("80.00"), Customer: "buyer-" + order, Payee: somePayee}))
	}
	no = valueOf(m2.RequestPayout(ctx, secondShopsRequest("o1", "5.00"), asOwner)).Value.PayoutNo
	poll.Until(w.t, "the sandbox to pay", func() bool { return valueOf(m2.Payout(ctx, no)).Status == "PAID" })
	return no
}

func rehearseSecondShop(w *watched) { w.inSandbox(func() { w.simulatePayout() }) }

// goLiveWithoutVoiding records the second shop's rail as releases up to 0.9.0 did.
func goLiveWithoutVoiding(w *watched) {
	w.recordRail(domain.RailWentLive{Rail: "http"})
	w.restart(w.railForAll)
}

func TestCustomersOfAMerchantWithoutARailAreListed(t *testing.T) {
	t.Parallel()
	ctx, w := t.Context(), newWatched(t)
	var simulated, waiting string
	w.inSandbox(func() {
		w.recordRail(domain.RailWentLive{Rail: "http", Merchant: "m1", EndsSandbox: true})
		simulated = w.simulatePayout()
		waiting = valueOf(w.api.Merchant("m2").RequestPayout(ctx, secondShopsRequest("o2", "30.00"), asOwner)).Value.PayoutNo
	})
	w.start()
	m2 := w.api.Merchant("m2")
	_, err := m2.RequestPayout(ctx, secondShopsRequest("o3", "5.00"), asOwner)
	if p, _ := errors.AsType[*types.Problem](err); p == nil || !strings.Contains(err.Error(), "has no rail") {
		t.Errorf("a request without a rail: %v", err)
	}
	closed := valueOf(m2.CheckCloseService(ctx, "", asOwner))
	if left := closed.Outstanding; left == nil || left.Simulated != (types.OutstandingTotal{Count: 1, Money: yuan("5.00")}) {
		t.Errorf("the merchant would leave %+v", left)
	}
	unpaid := valueOf(m2.PayoutsPage(ctx, client.PayoutFilter{Unpaid: true}, client.Page{}, asOwner)).Payouts
	if len(unpaid) != 1 || unpaid[0].PayoutNo != simulated || valueOf(m2.Payout(ctx, waiting)).Voided {
		t.Errorf("before it has a rail, the unpaid payouts are %+v", unpaid)
	}

	w.restart(w.railForAll)
	m2 = w.api.Merchant("m2")
	tasks := valueOf(m2.Tasks(ctx, asOwner)).Tasks
	for _, no := range []string{simulated, waiting} {
		if !slices.ContainsFunc(tasks, func(k types.Task) bool { return k.PayoutNo == no }) {
			t.Errorf("To do lacks %s: %+v", no, tasks)
		}
	}
	replacement := secondShopsRequest("o1", "5.00")
	replacement.Replaces = simulated
	again := valueOf(m2.RequestPayout(ctx, replacement, asOwner)).Value
	poll.Until(t, "the bank to pay", func() bool { return valueOf(m2.Payout(ctx, again.PayoutNo)).Status == "PAID" })
	if wallet := valueOf(m2.Wallet(ctx)).Balances[0]; !*again.Livemode || wallet.Available.Amount != "495.00" {
		t.Errorf("paying again gave %+v, and left %+v", again, wallet)
	}
}

func TestRehearsalsAreNotOutstanding(t *testing.T) {
	t.Parallel()
	w := newWatched(t)
	rehearseSecondShop(w)
	w.start()
	m2 := w.api.Merchant("m2")
	if !valueOf(m2.Sandbox(t.Context())).NoRail {
		t.Fatal("the second shop has a rail")
	}
	if left := valueOf(m2.CheckCloseService(t.Context(), "", asOwner)).Outstanding; left != nil && left.Any() {
		t.Errorf("the merchant would leave %+v", left)
	}
}
