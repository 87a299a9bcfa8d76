package pay

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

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
	s := consoletest.NewTypingShop(t)
	for no, customer := range map[string]string{"r1": "阳光", "other": "阳光"} {
		s.AddOrderWithoutAccount(no, customer)
	}
	pay := func(order string, fields ...string) consoletest.Shown {
		return s.Amy.PressOn(s.Amy.Get(shell.Root+"/pay?order="+order), "ask", fields...)
	}
	first := consoletest.PayoutAt(s.EnterCode(s.Amy, pay("r1", "reason", "shipping", "amount", "6", "payee", "卡号：6200 0000 0000 0013 林梅")))
	s.AwaitStatus(first, "PAID")
	typed := pay("r1", "reason", "quality", "amount", "7", "account", otherAccount, "payee", "6200000000000013 林梅")
	typed.Has(t, `id="effect"`, "Bank 6200 0000 0000 0013, 林梅")
	typed.Lacks(t, "****0013")

	offered, ticked := consoletest.Answers(t, s.Amy.Get(shell.Root+"/pay?order=r1"), "account")
	if !slices.Equal(offered, []string{samePrefix + first, otherAccount}) || ticked != nil {
		t.Fatalf("the accounts are %v, ticked %v", offered, ticked)
	}
	second := s.Payout(consoletest.PayoutAt(s.Amy.Confirmed(pay("r1", "reason", "quality", "amount", "7", "account", offered[0]))))
	if second.PayeeID != s.Payout(first).PayeeID || second.PayeeOrigin != "added" {
		t.Errorf("the payout went to %s, of the origin %s", second.Payee, second.PayeeOrigin)
	}

	s.Amy.Get(shell.Root+"/pay?order=other").Lacks(t, `name="account"`)
	reuse := func(order, payout string) int {
		q := types.PayoutRequest{OrderNo: order, Money: apitest.CNY("8.00"), Reason: "other", PayeeOf: payout}
		_, err := s.Owner().CheckPayout(t.Context(), q)
		if shell.RejectsField(err, "payee_of") {
			return shell.StatusOf(err)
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
	s.Wang.Act(shell.PayoutAddress(first), "dispute", "kind", "wrong_payee", "why", "not her card")
	expect("a disputed account", reuse("r1", first), http.StatusBadRequest)
	s.AwaitStatus(second.PayoutNo, "PAID")
	s.GiveBack(second.PayoutNo)
	expect("a returned payout", reuse("r1", second.PayoutNo), http.StatusBadRequest)
}

func TestAccountCarriesOverOnlyForAUniqueCustomer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.AddOrderIn("taobao", "first", "lily")
	asked := s.Amy.PressOn(s.Amy.Get(shell.Root+"/pay?order=first"), "ask", "reason", "shipping", "amount", "6", "payee", "6200000000000013 林梅")
	first := consoletest.PayoutAt(s.EnterCode(s.Amy, asked))
	s.AwaitStatus(first, "PAID")
	expect := func(namespace, customer string, want bool) {
		t.Helper()
		s.AddOrderIn(namespace, "next", customer)
		offered := strings.Contains(s.Amy.Get(shell.Root+"/pay?order=next").HTML, samePrefix+first)
		q := types.PayoutRequest{OrderNo: "next", Customer: "lily", Money: apitest.CNY("8.00"), Reason: "quality", PayeeOf: first}
		_, err := s.Owner().CheckPayout(t.Context(), q)
		if offered != want || shell.RejectsField(err, "payee_of") == want {
			t.Errorf("%s in %q: offered %t, want %t; the request got %v", customer, namespace, offered, want, err)
		}
	}
	expect("taobao", "l**", false)
	expect("taobao", "noah", false)
	expect("", "lily", false)
	expect("jd", "lily", false)
	expect("taobao", "lily", true)
	s.AddOrderIn("", "first", "lily")
	expect("taobao", "lily", false)

	s.AddOrderIn("taobao", "first", "lily")
	s.Wang.Confirmed(s.Wang.Act(shell.PayoutAddress(first), "paid_back", "paid_back", "6", "repaid_by", "staff"))
	expect("taobao", "lily", false)
	s.Wang.Get(shell.TodoAddress).Has(t, consoletest.English("todo.review.paid_back"))
}

func TestNamesakeDoesNotEndTheOffer(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	own := s.SendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	namesakes := s.SendToCard("", "by-hand", "7.00", "6200000000000021", "PAID")
	s.AddOrderIn("taobao", "next", "lily")
	form := s.Amy.Get(shell.Root + "/pay?order=next")
	form.Has(t, samePrefix+own)
	form.Lacks(t, samePrefix+namesakes)
}

func TestPayAgainDoesNotOfferAStrangersAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	paid := s.SendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	waiting := s.SendToCard("taobao", "next", "70.00", "6200000000000013", "AWAITING_APPROVAL")
	opened := s.Wang.Act(shell.PayoutAddress(paid), "dispute", "kind", "wrong_payee", "why", "not her card")
	s.Wang.PressOn(opened, "uphold", "reason", "a stranger's card")
	form := s.Amy.PayAgain(waiting)
	form.Has(t, `name="payee"`)
	form.Lacks(t, `value="`+samePrefix+waiting)
}

func TestPayNoticesAnotherCustomersAccount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.SendToCard("taobao", "first", "6.00", "6200000000000013", "PAID")
	check := func(b *consoletest.Browser, customer, card string) consoletest.Shown {
		s.AddOrderIn("taobao", "next", customer)
		return b.Act(shell.Root+"/pay", "check", "order", "next", "amount", "5", "reason", "shipping", "payee", card+" 林梅").HasStatus(t, http.StatusOK)
	}
	for _, b := range []*consoletest.Browser{s.Amy, s.Wang} {
		check(b, "noah", "6200000000000013").Has(t, consoletest.English("todo.same_account", "n", 1))
		check(b, "noah", "6200000000000021").Lacks(t, `id="same-account"`)
		check(b, "lily", "6200000000000013").Lacks(t, `id="same-account"`)
	}
}
