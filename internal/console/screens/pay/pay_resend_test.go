package pay

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRefusedResendLeadsToTheFullAmount(t *testing.T) {
	t.Parallel()
	s := consoletest.NewClearingSite(t)
	facts := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("25.00")}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "small", facts))
	no := s.Send(types.PayoutRequest{OrderNo: "small", Money: apitest.CNY("18.00"), Reason: "shipping"}, "PAID")
	id := domain.DisputeID(no, 1)
	less, most := consoletest.English("remedy.largest", "amount", "¥7.00"), consoletest.English("pay.room.approval.only", "most", "¥7.00")
	report, uphold := consoletest.English("pay.resend.report"), consoletest.English("pay.resend.uphold", "money", "¥18.00")
	fields := []string{"order", "small", "amount", "18", "reason", "shipping"}
	form := s.Amy.Act(shell.Root+"/pay", "check", fields...)
	s.Amy.PressOn(form, "check", "unpaid", parts.AdditionalPrefix+no).Has(t, less)
	for _, action := range []string{"check", "ask"} {
		refused := s.Amy.PressOn(form, action, "unpaid", no)
		refused.Has(t, report, uphold)
		if strings.Contains(refused.HTML, less) || strings.Contains(refused.HTML, most) {
			t.Errorf("%s suggests paying less: %s", action, refused.HTML)
		}
	}

	s.Amy.PressOn(s.Amy.Get(shell.PayoutAddress(no)), "not_received")
	followUp := s.Wang.Act(shell.Root+"/pay", "check", append(fields, "case", id)...)
	followUp.Has(t, uphold)
	followUp.Lacks(t, less, report)

	s.Wang.Act(parts.CaseAddress(id), "uphold", "reason", "it did not arrive")
	again := s.Payout(consoletest.PayoutAt(s.Amy.PressOn(s.Amy.PayAgain(no), "ask")))
	if again.Money != apitest.CNY("18.00") || again.Replaces != no {
		t.Errorf("Pay again requested %+v", again)
	}
	s.Amy.Get(parts.PayAgainAddress("small", no)).Lacks(t, "−¥")
}

func TestDismissalRejectsTheResendAndTellsTheAgent(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	no, amy, owner := s.Pay("o1", "5.00"), s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Owner)
	form := amy.Act(shell.Root+"/pay", "check", "order", "o1", "amount", "5", "reason", "shipping")
	resend := consoletest.PayoutAt(amy.PressOn(form, "ask", "unpaid", no))
	amy.Get(shell.TodoAddress).Lacks(t, consoletest.English("todo.dismissed"))
	owner.Act(parts.CaseAddress(no+"-D1"), "dismiss", "reason", "she found it", "why", "a private note")
	if got := s.Payout(resend).Status; got != "REJECTED" {
		t.Errorf("the resend is %s", got)
	}
	told := amy.Get(shell.TodoAddress)
	told.Has(t, consoletest.English("todo.dismissed"), "she found it")
	told.Lacks(t, "a private note")
}

func TestOutcomeSaysWhatAPaidResendMeans(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", "6200000000000013", "PAID")
	opened := s.Wang.Act(shell.PayoutAddress(no), "dispute", "kind", "not_received", "why", "nothing came")
	resend := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("6.00"), Reason: "quality", Earlier: no, Replaces: no, PayeeOf: no}, "PAID")
	s.Wang.Get(opened.At).Has(t, consoletest.English("case.resend.less", "money", "¥6.00", "disputed", "¥10.00"), consoletest.English("case.resend.sent", "money", "¥6.00"))
	s.Wang.Act(opened.At, "dismiss", "reason", "found", "follow_up", resend).Has(t, `id="outcome"`)
}
