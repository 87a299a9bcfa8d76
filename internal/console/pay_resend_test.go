package console

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRefusedResendLeadsToTheFullAmount(t *testing.T) {
	t.Parallel()
	s := newClearingSite(t)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("25.00")}
	s.must(nil, s.platform().PutOrder(t.Context(), "small", facts))
	no := s.send(types.PayoutRequest{OrderNo: "small", Money: apitest.CNY("18.00"), Reason: "shipping"}, "PAID")
	id := domain.DisputeID(no, 1)
	less, most := english("remedy.largest", "amount", "¥7.00"), english("pay.room.approval.only", "most", "¥7.00")
	report, uphold := english("pay.resend.report"), english("pay.resend.uphold", "money", "¥18.00")
	fields := []string{"order", "small", "amount", "18", "reason", "shipping"}
	form := s.amy.act(Root+"/pay", "check", fields...)
	s.amy.pressOn(form, "check", "unpaid", additionalPrefix+no).has(t, less)
	for _, action := range []string{"check", "ask"} {
		refused := s.amy.pressOn(form, action, "unpaid", no)
		refused.has(t, report, uphold)
		if strings.Contains(refused.html, less) || strings.Contains(refused.html, most) {
			t.Errorf("%s suggests paying less: %s", action, refused.html)
		}
	}

	s.amy.pressOn(s.amy.get(payoutAddress(no)), "not_received")
	followUp := s.wang.act(Root+"/pay", "check", append(fields, "case", id)...)
	followUp.has(t, uphold)
	followUp.lacks(t, less, report)

	s.wang.act(caseAddress(id), "uphold", "reason", "it did not arrive")
	again := s.payout(payoutAt(s.amy.pressOn(s.amy.payAgain(no), "ask")))
	if again.Money != apitest.CNY("18.00") || again.Replaces != no {
		t.Errorf("Pay again requested %+v", again)
	}
	s.amy.get(payAgainAddress("small", no)).lacks(t, "−¥")
}

func TestDismissalRejectsTheResendAndTellsTheAgent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	no, amy, owner := s.pay("o1", "5.00"), s.as(apitest.Agent), s.as(apitest.Owner)
	form := amy.act(Root+"/pay", "check", "order", "o1", "amount", "5", "reason", "shipping")
	resend := payoutAt(amy.pressOn(form, "ask", "unpaid", no))
	amy.get(todoAddress).lacks(t, english("todo.dismissed"))
	owner.act(caseAddress(no+"-D1"), "dismiss", "reason", "she found it", "why", "a private note")
	if got := s.payout(resend).Status; got != "REJECTED" {
		t.Errorf("the resend is %s", got)
	}
	told := amy.get(todoAddress)
	told.has(t, english("todo.dismissed"), "she found it")
	told.lacks(t, "a private note")
}

func TestOutcomeSaysWhatAPaidResendMeans(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.wang.act(payoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	resend := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("6.00"), Reason: "quality", Earlier: no, Replaces: no, PayeeOf: no}, "PAID")
	s.wang.get(opened.at).has(t, english("case.resend.less", "money", "¥6.00", "disputed", "¥10.00"), english("case.resend.sent", "money", "¥6.00"))
	s.wang.act(opened.at, "dismiss", "reason", "found", "follow_up", resend).has(t, `id="outcome"`)
}
