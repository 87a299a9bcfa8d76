package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestTypedOrderIsNotTypedAgain(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.allowTypedOrders()
	paid := func(order, customer, card string) string {
		no := s.requestOnTyped(order, customer, card+", 林梅")
		s.must(s.owner().Approve(t.Context(), no, ""))
		s.awaitStatus(no, "PAID")
		return no
	}
	returned, underpaid := paid("7001", "lily", firstCard), paid("7002", "emma", "6200000000000039")
	s.giveBack(returned)
	complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "too little", Claimed: new(apitest.CNY("5.00"))}
	s.must(s.platform().Contest(t.Context(), underpaid, complaint))
	s.amy.get(Root+"/pay?order=7001&order_total=128").has(t, `name="customer_account"`)
	s.amy.get(payAgainAddress("7002", returned)).has(t, `id="type-order"`)

	for no, form := range map[string]shown{
		returned:  s.amy.payAgain(returned),
		underpaid: s.amy.get(Root + "/pay?order=7002&reason=quality&amount=5&case=" + domain.DisputeID(underpaid, 1)),
	} {
		form.has(t, `name="order_total" value="128.00"`, samePrefix+no)
		form.lacks(t, `id="type-order"`, `name="customer_account"`, english("pay.customer.none"))
		asked := s.amy.pressOn(form, "ask", "account", samePrefix+no).hasStatus(t, http.StatusOK)
		was, made := s.payout(no), s.payout(payoutAt(asked))
		if made.PayoutNo == no || made.Customer != was.Customer || made.PayeeID != was.PayeeID {
			t.Errorf("%+v continues %+v", made, was)
		}
	}
}

func TestFollowUpFormSaysThatAnotherTabHasPaid(t *testing.T) {
	t.Parallel()
	for _, upheld := range []bool{false, true} {
		s := &formSite{site: newSite(t)}
		no := s.pay("o1", "20.00")
		id := domain.DisputeID(no, 1)
		complaint := types.DisputeOpen{Kind: "underpaid", Side: "customer", Why: "too little", Claimed: new(apitest.CNY("12.00"))}
		s.must(s.platform().Contest(t.Context(), no, complaint))
		if upheld {
			s.must(s.platform().ResolveDispute(t.Context(), no, id, types.DisputeResolve{Outcome: "upheld", Reason: "she is right"}))
		}
		amy, owner := s.upToDate(apitest.Agent), s.upToDate(apitest.Owner)
		address := Root + "/pay?order=o1&reason=quality&amount=12.00&case=" + id
		first, stale := amy.get(address), map[*browser]shown{amy: amy.get(address), owner: owner.get(address)}
		rest := payoutAt(amy.pressOn(first, "ask"))
		s.approveAndPay(rest)

		for b, form := range stale {
			page := b.pressOn(form, "ask")
			page.has(t, "paid ¥12.00", payoutAddress(rest), english("pay.overtaken.try"))
			if strings.Contains(page.html, `value="ask"`) {
				t.Errorf("the page still offers to pay: %s", page.html)
			}
		}
		if again := amy.pressOn(first, "ask"); !strings.Contains(again.at, rest) {
			t.Errorf("the form that paid leads to %s when it is sent again", again.at)
		}
	}
}
