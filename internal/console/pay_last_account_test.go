package console

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/rails"
)

// newTypingShop pays to bank cards that its staff type.
func newTypingShop(t *testing.T) *clearingSite {
	s := newClearingSite(t, routeToSandbox, func(o *api.Options) {
		o.PayeeKinds = func(string) []string { return []string{rails.KindBank} }
	})
	s.wang.confirmed(s.wang.act(standardPolicy, "payee", "payee_source", "typed"))
	return s
}

// addOrderWithoutAccount adds an order of a shop whose staff type accounts.
func (s *clearingSite) addOrderWithoutAccount(no, customer string) {
	s.t.Helper()
	s.addOrderIn("", no, customer)
}

func (s *clearingSite) addOrderIn(namespace, no, customer string) {
	s.t.Helper()
	facts := types.OrderFacts{CustomerNamespace: namespace, State: "completed", Customer: customer, Total: apitest.CNY("300.00"), Item: "景德镇陶瓷茶杯 青花手绘主人杯 高档功夫茶具 单杯个人专用品茗杯 礼盒装送长辈 家用办公室"}
	s.must(nil, s.platform().PutOrder(s.t.Context(), no, facts))
}

func TestLastGoodAccount(t *testing.T) {
	t.Parallel()
	paid := func(no, account string) types.Payout {
		return types.Payout{PayoutNo: no, Payee: account, Status: "PAID"}
	}
	disputed := &types.Promise{Payouts: []types.PromisePayout{{PayoutNo: "A", Result: "disputed"}}}
	for name, c := range map[string]struct {
		newestFirst  []types.Payout
		chosen, want string
	}{
		"newest":          {[]types.Payout{paid("B", "b"), paid("A", "a")}, "", "B"},
		"chosen":          {[]types.Payout{paid("B", "a"), paid("A", "a")}, "A", "A"},
		"failed since":    {[]types.Payout{{PayoutNo: "C", Payee: "b", Status: "FAILED"}, paid("B", "b"), paid("A", "a")}, "", "A"},
		"failed before":   {[]types.Payout{paid("B", "a"), {PayoutNo: "A", Payee: "a", Status: "FAILED"}}, "", "B"},
		"returned since":  {[]types.Payout{{PayoutNo: "B", Payee: "a", Status: "RETURNED"}, paid("A", "a")}, "", ""},
		"a stranger's":    {[]types.Payout{{PayoutNo: "B", Payee: "a", Status: "PAID", Misdirected: true}, paid("A", "a")}, "", ""},
		"disputed before": {[]types.Payout{paid("B", "a"), {PayoutNo: "A", Payee: "a", Status: "PAID", Promise: disputed}}, "", ""},
		"returned late":   {[]types.Payout{paid("B", "a"), {PayoutNo: "A", Payee: "a", Status: "RETURNED"}}, "", ""},
		"paid back":       {[]types.Payout{paid("B", "a"), {PayoutNo: "A", Payee: "a", Status: "PAID", Recovered: &types.Money{}}}, "", ""},
		"not yet paid":    {[]types.Payout{{PayoutNo: "A", Payee: "a", Status: "SUBMITTED"}}, "", ""},
		"erased":          {[]types.Payout{paid("A", types.PayeeErased)}, "", ""},
	} {
		got := ""
		if good := goodAccounts(c.newestFirst, c.chosen); good != nil {
			got = good[0].PayoutNo
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestReturningCustomerIsPaidAtTheLastAccount(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	for no, customer := range map[string]string{"r1": "阳光", "other": "阳光"} {
		s.addOrderWithoutAccount(no, customer)
	}
	pay := func(order string, fields ...string) shown {
		return s.amy.pressOn(s.amy.get(Root+"/pay?order="+order), "ask", fields...)
	}
	first := payoutAt(s.enterCode(s.amy, pay("r1", "reason", "shipping", "amount", "6", "payee", "卡号：6200 0000 0000 0013 林梅")))
	s.awaitStatus(first, "PAID")
	typed := pay("r1", "reason", "quality", "amount", "7", "account", otherAccount, "payee", "6200000000000013 林梅")
	typed.has(t, `id="effect"`, "Bank 6200 0000 0000 0013, 林梅")
	typed.lacks(t, "****0013")

	offered, ticked := answers(t, s.amy.get(Root+"/pay?order=r1"), "account")
	if !slices.Equal(offered, []string{samePrefix + first, otherAccount}) || ticked != nil {
		t.Fatalf("the accounts are %v, ticked %v", offered, ticked)
	}
	second := s.payout(payoutAt(s.amy.confirmed(pay("r1", "reason", "quality", "amount", "7", "account", offered[0]))))
	if second.PayeeID != s.payout(first).PayeeID || second.PayeeOrigin != "added" {
		t.Errorf("the payout went to %s, of the origin %s", second.Payee, second.PayeeOrigin)
	}

	s.amy.get(Root+"/pay?order=other").lacks(t, `name="account"`)
	reuse := func(order, payout string) int {
		q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("8.00"), Reason: "other", PayeeOf: payout}
		_, err := s.owner().CheckPayout(t.Context(), q)
		if rejectsField(err, "payee_of") {
			return statusOf(err)
		}
		return http.StatusOK // whatever the limits say
	}
	expect := func(what string, got, want int) {
		t.Helper()
		if got != want {
			t.Errorf("%s: status %d, want %d", what, got, want)
		}
	}
	expect("a colleague", reuse("r1", first), http.StatusOK)
	expect("another order under the same nickname", reuse("other", first), http.StatusBadRequest)
	s.wang.act(payoutAddress(first), "dispute", "kind", "wrong_payee", "why", "not her card")
	expect("a disputed account", reuse("r1", first), http.StatusBadRequest)
	s.awaitStatus(second.PayoutNo, "PAID")
	s.giveBack(second.PayoutNo)
	expect("a returned payout", reuse("r1", second.PayoutNo), http.StatusBadRequest)
}

func TestAccountCarriesOverOnlyForAUniqueCustomer(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.addOrderIn("taobao", "first", "lily")
	asked := s.amy.pressOn(s.amy.get(Root+"/pay?order=first"), "ask", "reason", "shipping", "amount", "6", "payee", "6200000000000013 林梅")
	first := payoutAt(s.enterCode(s.amy, asked))
	s.awaitStatus(first, "PAID")
	expect := func(namespace, customer string, want bool) {
		t.Helper()
		s.addOrderIn(namespace, "next", customer)
		offered := strings.Contains(s.amy.get(Root+"/pay?order=next").html, samePrefix+first)
		q := types.PayoutRequest{OrderNo: "next", Customer: "lily", Money: apitest.CNY("8.00"), Reason: "quality", PayeeOf: first}
		_, err := s.owner().CheckPayout(t.Context(), q)
		if offered != want || rejectsField(err, "payee_of") == want {
			t.Errorf("%s in %q: offered %t, want %t; the request got %v", customer, namespace, offered, want, err)
		}
	}
	expect("taobao", "l**", false)
	expect("taobao", "noah", false)
	expect("", "lily", false)
	expect("jd", "lily", false)
	expect("taobao", "lily", true)
	s.addOrderIn("", "first", "lily")
	expect("taobao", "lily", false)

	s.addOrderIn("taobao", "first", "lily")
	s.wang.confirmed(s.wang.act(payoutAddress(first), "paid_back", "paid_back", "6", "repaid_by", "staff"))
	expect("taobao", "lily", false)
	s.wang.get(todoAddress).has(t, english("todo.review.paid_back"))
}

// sendToCard requests a payout to a typed card, on a new order.
func (s *clearingSite) sendToCard(namespace, order, amount, card, status string) string {
	s.t.Helper()
	s.addOrderIn(namespace, order, "lily")
	return s.send(types.PayoutRequest{OrderNo: order, Money: apitest.CNY(amount), Reason: "quality", Payee: "bank:" + card + ", 林梅"}, status)
}

func TestNamesakeDoesNotEndTheOffer(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	own := s.sendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	namesakes := s.sendToCard("", "by-hand", "7.00", "6200000000000021", "PAID")
	s.addOrderIn("taobao", "next", "lily")
	form := s.amy.get(Root + "/pay?order=next")
	form.has(t, samePrefix+own)
	form.lacks(t, samePrefix+namesakes)
}

func TestPayAgainDoesNotOfferAStrangersAccount(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	paid := s.sendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	waiting := s.sendToCard("taobao", "next", "70.00", "6200000000000013", "AWAITING_APPROVAL")
	opened := s.wang.act(payoutAddress(paid), "dispute", "kind", "wrong_payee", "why", "not her card")
	s.wang.pressOn(opened, "uphold", "reason", "a stranger's card")
	form := s.amy.payAgain(waiting)
	form.has(t, `name="payee"`)
	form.lacks(t, `value="`+samePrefix+waiting)
}

func TestPayNoticesAnotherCustomersAccount(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.sendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	check := func(b *browser, customer, card string) shown {
		s.addOrderIn("taobao", "next", customer)
		return b.act(Root+"/pay", "check", "order", "next", "amount", "5", "reason", "shipping", "payee", card+" 林梅").hasStatus(t, http.StatusOK)
	}
	for _, b := range []*browser{s.amy, s.wang} {
		check(b, "noah", "6200000000000013").has(t, english("todo.same_account", "n", 1))
		check(b, "noah", "6200000000000021").lacks(t, `id="same-account"`)
		check(b, "lily", "6200000000000013").lacks(t, `id="same-account"`)
	}
}
