package pay

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRejectedPayoutIsNotOfferedAfterANewOne(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	no := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("150.00"), Reason: "quality"}, "AWAITING_APPROVAL")
	s.Must(s.As(apitest.Owner).Merchant("m1").Reject(t.Context(), no, "too much"))
	pages := []string{shell.PayoutAddress(no), shell.TodoAddress}
	for _, path := range pages {
		s.UpToDate(apitest.Agent).Get(path).Has(t, "from="+no)
	}
	s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "quality"}, "PAID")
	for _, path := range pages {
		s.UpToDate(apitest.Agent).Get(path).Lacks(t, "from="+no)
	}
}

func TestApproverSeesTheChosenArticle(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	order := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("300.00"), Item: "Teapot; Cup"}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "basket", order))
	s.Send(types.PayoutRequest{OrderNo: "basket", Money: apitest.CNY("150.00"), Reason: "quality", Article: "Cup"}, "AWAITING_APPROVAL")
	todo := s.UpToDate(apitest.Owner).Get(shell.TodoAddress)
	todo.Has(t, "Cup")
	todo.Lacks(t, "Teapot")
}

func TestRemovedAgentsCustomerStaysInToDo(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	no := s.Site.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("20.00"), Reason: "quality"}).PayoutNo // awaits its code
	later := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("5.00"), Reason: "other"}, "PAID")
	boss := s.UpToDate(apitest.Owner)
	removal := boss.Post("/console/team/amy", "key", "k", "do", "remove")
	removal.Has(t, "o1 ¥20.00")
	boss.Confirmed(removal)
	s.Must(s.As(apitest.Owner).Merchant("m1").Cancel(t.Context(), no, ""))
	todo := s.UpToDate(apitest.Owner).Get(shell.TodoAddress)
	todo.Has(t, "from="+no)
	todo.Has(t, shell.PayoutAddress(later)+`">`+consoletest.English("todo.paid_later"))
}

func TestPayingAgainNamesALaterPayout(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first := s.Returned("o1", "12.00", "shipping")
	s.BrowserAs(apitest.Agent).PayAgain(first).Lacks(t, consoletest.English("todo.paid_later"))
	later := s.Send(types.PayoutRequest{OrderNo: "o1", Money: apitest.CNY("12.00"), Reason: "other", AdditionalTo: &[]string{first}}, "PAID")
	hint := shell.PayoutAddress(later) + `">` + consoletest.English("todo.paid_later")
	amy := s.UpToDate(apitest.Agent)
	form := amy.PayAgain(first)
	form.Has(t, hint)
	amy.PressOn(form, "ask", "amount", "150")
	s.UpToDate(apitest.Owner).Get(shell.TodoAddress).Has(t, hint, `value="approve"`, consoletest.English("todo.other_payouts", "money", "¥12.00"))
}

func TestPayNamesTheCustomersOtherOrders(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	returned := s.SendToCard("taobao", "first", "21.00", "6200000000000013", "PAID")
	s.GiveBack(returned)
	s.SendToCard("taobao", "next", "23.00", "6200000000000021", "PAID")
	s.Amy.Get(shell.Root+"/pay?order=next").Has(t, consoletest.English("pay.unpaid.other_order", "money", "¥21.00"))
	again := s.Amy.PayAgain(returned)
	again.Has(t, `id="compensated"`, "¥23.00")
	again.Lacks(t, `id="awaited"`)
}

func TestPayAgainAfterItsReplacementWasPaidBack(t *testing.T) {
	t.Parallel()
	s, ctx := consoletest.NewTypingShop(t), t.Context()
	first := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	s.Must(s.Platform().Contest(ctx, first, types.DisputeOpen{Kind: "not_received", Side: "customer", Why: "nothing came"}))
	second := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, PayeeOf: first}, "AWAITING_APPROVAL")
	s.Must(s.Owner().Approve(ctx, second, ""))
	s.AwaitStatus(second, "PAID")
	s.Must(s.Platform().RecordRecovery(ctx, second, types.Recovered{Money: apitest.CNY("10.00"), RepaidBy: "customer"}))
	s.GiveBack(first)
	made := s.Amy.PressOn(s.Amy.PayAgain(first), "ask", "payee", "6200000000000021 林梅")
	if got := s.Payout(consoletest.PayoutAt(made)).Replaces; got != second {
		t.Errorf("the payout replaces %q, want %s", got, second)
	}
}

func TestPayAsksAgainIfTheOrdersAccountChanges(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	s.EnterCode(s.Amy, s.Ask(s.Amy, "5.00")) // this code covers the next payout
	store := func(card string) {
		facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:" + card + ", Lin Mei", Total: apitest.CNY("300.00")}
		s.Must(nil, s.Platform().PutOrder(t.Context(), "r1", facts))
	}
	store("6200000000000013")
	question := s.Amy.Act(shell.Root+"/pay", "ask", "order", "r1", "amount", "6", "reason", "shipping")
	store("6200000000000021")
	question = s.Amy.Confirmed(question)
	question.Has(t, `name="confirmation"`, "0021")
	s.Amy.Confirmed(question).Has(t, `id="payment"`)
}
