package cases

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

func TestAnswerSettlesTheResend(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ answer, card, label, status, agentReads string }{
		{answerUphold, consoletest.FirstCard, "It did not arrive: approve ¥10.00 to Bank ****0013", "PAID", "todo.approved.paid"},
		{answerDismiss, consoletest.FirstCard, "It arrived: reject the resend of ¥10.00", "REJECTED", "todo.dismissed"},
		{answerStranger, consoletest.SecondCard, "It went to somebody else: approve ¥10.00 to Bank ****0021", "PAID", "todo.approved.paid"},
		{answerStranger, consoletest.FirstCard, ">It went to somebody else<", "CANCELLED", "todo.unpaid"},
	} {
		t.Run(c.answer+"/"+c.status, func(t *testing.T) {
			t.Parallel()
			s := consoletest.NewTypingShop(t)
			first, resend := s.ResendTo(c.card)
			at := parts.CaseAddress(domain.DisputeID(first, 1))
			list := s.Wang.Get(shell.TodoAddress)
			list.Has(t, at, consoletest.English("todo.dispute.resend", "money", "¥10.00"), "景德镇陶瓷茶杯")
			if rows := strings.Count(list.HTML, "data-payout="); rows != 1 {
				t.Errorf("To do has %d rows", rows)
			}
			page := s.Wang.Get(at)
			page.Has(t, c.label)
			if about := consoletest.WordsAt(t, page, "about"); !strings.Contains(about, "景德镇陶瓷茶杯") || !strings.Contains(about, "r1") {
				t.Errorf("the case is about %q", about)
			}
			answer := func() consoletest.Shown { return s.Wang.PressOn(page, c.answer) }
			if c.status == "PAID" {
				question := answer()
				question.Has(t, consoletest.English("confirm.pay_again.effect", "amount", "¥10.00"), "****"+c.card[12:])
				if s.Payout(resend).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
					t.Fatal("the answer took effect before its confirmation")
				}
				answer = func() consoletest.Shown { return s.Wang.Confirmed(question) }
			}
			for range 2 { // a double click
				answer().Lacks(t, `name="confirmation"`, `class="problem`)
			}
			poll.Until(t, "the resend is "+c.status, func() bool { return s.Payout(resend).Status == c.status })
			if got := s.Payout(first).Misdirected; got != (c.answer != answerDismiss) {
				t.Errorf("the first payout is misdirected: %t", got)
			}
			s.Wang.Get(shell.TodoAddress).Lacks(t, `name="reviewed"`, `value="approve"`, at)
			news := s.UpToDate(apitest.Agent).Get(shell.TodoAddress)
			news.Has(t, consoletest.English(c.agentReads))
			if c.answer == answerDismiss {
				news.Lacks(t, resend)
				s.Wang.Get(at).Lacks(t, consoletest.English("case.trace"))
			} else {
				s.Wang.Get(at).Has(t, consoletest.English("case.trace"))
			}
		})
	}
}

func TestAnswerApprovesOnlyTheResendThatItShowed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first, shown := s.ResendTo(consoletest.FirstCard)
	page := s.Wang.Get(parts.CaseAddress(domain.DisputeID(first, 1)))
	s.Must(s.As(apitest.Agent).Merchant("m1").Cancel(t.Context(), shown, ""))
	other := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Payee: "bank:" + consoletest.SecondCard + ", 林梅"}, "AWAITING_APPROVAL")
	s.Wang.PressOn(page, answerUphold).Has(t, consoletest.English("case.resend.changed"), "****0021")
	if s.Payout(other).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
		t.Error("an outdated page decided something")
	}
}

func TestAnswerPaysOnlyAfterShowingTheOrdersRefund(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first, resend := s.ResendTo(consoletest.FirstCard)
	outdated := s.Wang.Get(parts.CaseAddress(domain.DisputeID(first, 1)))
	s.Must(s.Platform().ObserveRefund(t.Context(), "r1", types.Refund{Money: apitest.CNY("7.00"), Reference: "refund-1"}))
	page := s.Wang.PressOn(outdated, answerUphold)
	page.Has(t, consoletest.English("case.resend.changed"), consoletest.English("pay.refunded")+"</dt><dd>¥7.00")
	if s.Payout(resend).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
		t.Fatal("a page without the refund decided something")
	}
	s.Wang.Confirmed(s.Wang.PressOn(page, answerUphold))
	poll.Until(t, "the resend is paid", func() bool { return s.Payout(resend).Status == "PAID" })
}

func TestResendShowsWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first, _ := s.ResendTo(consoletest.FirstCard)
	s.Must(s.Owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("2.00"), Reason: "shipping", External: "p1", Note: "red packet"}))
	s.Wang.Get(parts.CaseAddress(domain.DisputeID(first, 1))).Has(t, "red packet")
}

func TestAuditorsAnswerLeavesTheResendWaiting(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first, resend := s.ResendTo(consoletest.FirstCard)
	auditor := s.UpToDate(apitest.Auditor)
	page := auditor.Get(parts.CaseAddress(domain.DisputeID(first, 1)) + "?merchant=m1")
	page.Has(t, consoletest.English("case.resend.waits", "money", "¥10.00"))
	auditor.PressOn(page, answerUphold).Has(t, `id="outcome"`)
	if got := s.Payout(resend).Status; got != "AWAITING_APPROVAL" {
		t.Fatalf("the resend is %s", got)
	}
	s.Wang.Get(shell.TodoAddress).Has(t, `data-payout="`+resend+`"`)
	s.Must(s.Owner().Approve(t.Context(), resend, ""))
}

func TestAgentReportsAWrongCard(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", consoletest.FirstCard, "PAID")
	s.Amy.PressOn(s.Amy.Get(shell.PayoutAddress(no)), "wrong_payee").Has(t, consoletest.English("promise.brief.disputed", "money", "¥10.00", "who", consoletest.English("promise.customer")))
	page := s.Wang.Get(parts.CaseAddress(domain.DisputeID(no, 1)))
	page.Has(t, consoletest.English("case.ask.wrong_payee", "money", "¥10.00"))
	s.Wang.PressOn(page, answerUphold)
	s.Amy.Get(shell.TodoAddress).Has(t, consoletest.English("todo.unpaid"))
	s.Amy.PayAgain(no).Has(t, consoletest.English("pay.account.missed", "account", "Bank ****0013, 林**"))
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	s.UpToDate(apitest.Agent).Get(shell.TodoAddress).Has(t, consoletest.English("todo.upheld"))
}

func TestPageOfAnExpiredResendDefersToItsDispute(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	_, resend := s.ResendTo(consoletest.FirstCard)
	s.Must(s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(10 * 24 * time.Hour), Command: domain.ExpirePayout{Payout: resend},
	}))
	poll.Until(t, "the resend has expired", func() bool { return s.Payout(resend).Status == "EXPIRED" })
	page := s.Wang.Get(shell.PayoutAddress(resend))
	page.Has(t, "The shop is checking whether it reached")
	page.Lacks(t, `id="unpaid"`)
}
