package console

import (
	"slices"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestBatchIsCancelledInOneStep(t *testing.T) {
	t.Parallel()
	for _, fromPayout := range []bool{false, true} {
		s := newSite(t)
		amy := s.as(apitest.Agent)
		const table = "o1,4,activity\no2,5,activity\no3,6,activity"
		page := amy.pressOn(amy.act(Root+"/several", "judge", "table", table), "ask")
		if fromPayout {
			page = amy.get(payoutAddress(listed(amy.get(Root + "/records"))[0]))
		}
		question := amy.pressOn(page, "cancel")
		question.has(t, "¥15.00")
		amy.confirmed(question).lacks(t, `value="cancel"`)
		if all := listed(amy.get(Root + "/records?status=CANCELLED")); len(all) != 3 {
			t.Errorf("only %v are cancelled", all)
		}
	}
}

func TestBatchPreviewSaysWhatAnOrderHasHad(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.pay("o1", "9.90")
	amy := s.as(apitest.Agent)
	amy.act(Root+"/several", "judge", "table", "o2,5,activity\no1,4,activity").has(t, english("todo.other_payouts", "money", "¥9.90"))
	amy.act(Root+"/several", "judge", "table", "o2,5,activity").lacks(t, english("several.paid.count"))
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
	s := newTypingShop(t)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Payee: "bank:6200000000000021, Lin Mei", Total: apitest.CNY("800.00")}
	s.must(nil, s.platform().PutOrder(t.Context(), "paid", facts))
	s.send(types.PayoutRequest{OrderNo: "paid", Money: apitest.CNY("5.00"), Reason: "shipping"}, "PAID")
	s.addOrderWithoutAccount("known", "noah")
	for order, want := range map[string]string{
		"9999": english("several.unknown", "order", "9999"), "known": english("several.account"), "paid": "amy paid ¥5.00",
	} {
		s.amy.act(Root+"/several", "judge", "table", order+",5,shipping").has(t, want)
	}
}
