package console

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRejectedPayoutIsNotOfferedAfterANewOne(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	s.must(s.As(apitest.Owner).Merchant("m1").Reject(t.Context(), no, "too much"))
	pages := []string{payoutAddress(no), todoAddress}
	for _, path := range pages {
		s.upToDate(apitest.Agent).get(path).has(t, "from="+no)
	}
	s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "quality"}, "PAID")
	for _, path := range pages {
		s.upToDate(apitest.Agent).get(path).lacks(t, "from="+no)
	}
}

func TestApproverSeesTheChosenArticle(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	order := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Item: "Teapot; Cup"}
	s.must(nil, s.platform().PutOrder(t.Context(), "basket", order))
	s.send(types.PayoutRequest{OrderNo: "basket", Money: apitest.CNY("150.00"), Reason: "quality", Article: "Cup"}, "AWAITING_APPROVAL")
	todo := s.upToDate(apitest.Owner).get(todoAddress)
	todo.has(t, "Cup")
	todo.lacks(t, "Teapot")
}

func TestRemovedAgentsCustomerStaysInToDo(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	no := s.site.ask(apitest.Agent, types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("20.00"), Reason: "quality"}).PayoutNo // awaits its code
	later := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "other"}, "PAID")
	boss := s.upToDate(apitest.Owner)
	removal := boss.post("/console/team/amy", "key", "k", "do", "remove")
	removal.has(t, "o1 ¥20.00")
	boss.confirmed(removal)
	s.must(s.As(apitest.Owner).Merchant("m1").Cancel(t.Context(), no, ""))
	todo := s.upToDate(apitest.Owner).get(todoAddress)
	todo.has(t, "from="+no)
	todo.has(t, payoutAddress(later)+`">`+english("todo.paid_later"))
}

func TestPayingAgainNamesALaterPayout(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first := s.returned("o1", "12.00", "shipping")
	s.as(apitest.Agent).payAgain(first).lacks(t, english("todo.paid_later"))
	later := s.send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: "other", AdditionalTo: &[]string{first}}, "PAID")
	hint := payoutAddress(later) + `">` + english("todo.paid_later")
	amy := s.upToDate(apitest.Agent)
	form := amy.payAgain(first)
	form.has(t, hint)
	amy.pressOn(form, "ask", "amount", "150")
	s.upToDate(apitest.Owner).get(todoAddress).has(t, hint, `value="approve"`, english("todo.other_payouts", "money", "¥12.00"))
}

func TestPayNamesTheCustomersOtherOrders(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	returned := s.sendToCard("taobao", "first", "21.00", "6200000000000013", "PAID")
	s.giveBack(returned)
	s.sendToCard("taobao", "next", "23.00", "6200000000000021", "PAID")
	s.amy.get(Root+"/pay?order=next").has(t, english("pay.unpaid.other_order", "money", "¥21.00"))
	again := s.amy.payAgain(returned)
	again.has(t, `id="compensated"`, "¥23.00")
	again.lacks(t, `id="awaited"`)
}

func TestPayAgainAfterItsReplacementWasPaidBack(t *testing.T) {
	t.Parallel()
	s, ctx := newTypingShop(t), t.Context()
	first := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.must(s.platform().Contest(ctx, first, types.DisputeOpen{Kind: "not_received", Side: "customer", Why: "nothing came"}))
	second := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, PayeeOf: first}, "AWAITING_APPROVAL")
	s.must(s.owner().Approve(ctx, second, ""))
	s.awaitStatus(second, "PAID")
	s.must(s.platform().RecordRecovery(ctx, second, types.Recovered{Money: apitest.CNY("10.00"), RepaidBy: "customer"}))
	s.giveBack(first)
	made := s.amy.pressOn(s.amy.payAgain(first), "ask", "payee", "6200000000000021 林梅")
	if got := s.payout(payoutAt(made)).Replaces; got != second {
		t.Errorf("the payout replaces %q, want %s", got, second)
	}
}

func TestPayAsksAgainIfTheOrdersAccountChanges(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	s.enterCode(s.amy, s.ask(s.amy, "5.00")) // this code covers the next payout
	store := func(card string) {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:" + card + ", Lin Mei", Total: apitest.CNY("300.00")}
		s.must(nil, s.platform().PutOrder(t.Context(), "r1", facts))
	}
	store("6200000000000013")
	question := s.amy.act(Root+"/pay", "ask", "order", "r1", "amount", "6", "reason", "shipping")
	store("6200000000000021")
	question = s.amy.confirmed(question)
	question.has(t, `name="confirmation"`, "0021")
	s.amy.confirmed(question).has(t, `id="payment"`)
}
