package uploads

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestBatchIsCancelledInOneStep(t *testing.T) {
	t.Parallel()
	for _, fromPayout := range []bool{false, true} {
		s := consoletest.NewSite(t)
		amy := s.BrowserAs(apitest.Agent)
		const table = "o1,4,activity\no2,5,activity\no3,6,activity"
		page := amy.PressOn(amy.Act(shell.Root+"/several", "judge", "table", table), "ask")
		if fromPayout {
			page = amy.Get(shell.PayoutAddress(consoletest.Listed(amy.Get(shell.Root + "/records"))[0]))
		}
		question := amy.PressOn(page, "cancel")
		question.Has(t, "¥15.00")
		amy.Confirmed(question).Lacks(t, `value="cancel"`)
		if all := consoletest.Listed(amy.Get(shell.Root + "/records?status=CANCELLED")); len(all) != 3 {
			t.Errorf("only %v are cancelled", all)
		}
	}
}

func TestBatchPreviewSaysWhatAnOrderHasHad(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "9.90")
	amy := s.BrowserAs(apitest.Agent)
	amy.Act(shell.Root+"/several", "judge", "table", "o2,5,activity\no1,4,activity").Has(t, consoletest.English("todo.other_payouts", "money", "¥9.90"))
	amy.Act(shell.Root+"/several", "judge", "table", "o2,5,activity").Lacks(t, consoletest.English("several.paid.count"))
}

func TestBatchResultBeginsWithFailures(t *testing.T) {
	t.Parallel()
	var got []string
	for _, p := range failedFirst([]types.Payout{{Status: "PAID"}, {Status: "REFUSED"}, {Status: "SUBMITTED"}, {Status: "FAILED"}}) {
		got = append(got, p.Status)
	}
	if !slices.Equal(got, []string{"REFUSED", "FAILED", "PAID", "SUBMITTED"}) {
		t.Errorf("the rows are %v", got)
	}
}

func TestBatchPreviewNamesTheCause(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "paid", facts))
	s.Send(types.PayoutRequest{OrderNo: "paid", Money: apitest.CNY("5.00"), Reason: "shipping"}, "PAID")
	s.AddOrderWithoutAccount("known", "noah")
	for order, want := range map[string]string{
		"9999": consoletest.English("several.unknown", "order", "9999"), "known": consoletest.English("several.account"), "paid": "amy paid ¥5.00",
	} {
		s.Amy.Act(shell.Root+"/several", "judge", "table", order+",5,shipping").Has(t, want)
	}
}
