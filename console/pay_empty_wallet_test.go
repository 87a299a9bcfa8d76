package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/apitest"
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestPayLetsTheLedgerRefuseForAnEmptyWallet(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.session(apitest.Agent).get(Root+"/pay?order=o1").lacks(t, `id="empty-wallet"`)
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("1000.00"), Reference: "all"}))
	s.must(nil, s.platform().PutOrder(t.Context(), "gone", types.OrderFacts{State: domain.OrderCancelled, Customer: "buyer-gone", Total: apitest.CNY("300.00")}))
	amy := s.session(apitest.Agent)
	amy.get(Root+"/pay?order=gone").lacks(t, `value="ask"`, `id="empty-wallet"`) // a top-up would not help

	form := amy.get(Root + "/pay?order=o1")
	form.has(t, english("pay.exhausted.wallet"), `id="empty-wallet"`)
	refused := amy.pressOn(form, "ask", "amount", "9", "reason", "shipping")
	amy.wantStep(t, refused, `role="alert"`, `value="9"`)
	if n := s.countPayouts("o1"); n != 1 {
		t.Errorf("the order has %d records, want the refusal", n)
	}

	s.must(s.platform().Credit(t.Context(), types.Movement{Money: apitest.CNY("100.00"), Reference: "top-up"}))
	s.session(apitest.Owner).get(Root+"/wallet").has(t, english("todo.empty_wallet.count", "n", 1))
}

// An agent who reads only the largest amount would pay the customer less than was promised.
func TestLowWalletAsksForATopUp(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("995.00"), Reference: "most"}))
	amy := s.session(apitest.Agent)
	refused := amy.pressOn(amy.get(Root+"/pay?order=o1"), "ask", "amount", "9", "reason", "shipping")
	refused.has(t, english("remedy.largest", "amount", "¥5.00")+" "+english("pay.exhausted.wallet"))
}
