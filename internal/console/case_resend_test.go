package console

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/ledger"
)

const FirstCard, SecondCard = "6200000000000013", "6200000000000021" // Two valid card numbers.

// ResendTo pays 10.00 to firstCard, and has the agent request it again to a card.
func (s *ClearingSite) ResendTo(card string) (first, resend string) {
	s.T.Helper()
	first = s.SendToCard("", "r1", "10.00", FirstCard, "PAID")
	again := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Because: "not_received", Payee: "bank:" + card + ", 林梅"}
	return first, s.Send(again, "AWAITING_APPROVAL")
}

func TestAnswerSettlesTheResend(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ answer, card, label, status, agentReads string }{
		{answerUphold, FirstCard, "It did not arrive: approve ¥10.00 to Bank ****0013", "PAID", "todo.approved.paid"},
		{answerDismiss, FirstCard, "It arrived: reject the resend of ¥10.00", "REJECTED", "todo.dismissed"},
		{answerStranger, SecondCard, "It went to somebody else: approve ¥10.00 to Bank ****0021", "PAID", "todo.approved.paid"},
		{answerStranger, FirstCard, ">It went to somebody else<", "CANCELLED", "todo.unpaid"},
	} {
		t.Run(c.answer+"/"+c.status, func(t *testing.T) {
			t.Parallel()
			s := NewTypingShop(t)
			first, resend := s.ResendTo(c.card)
			at := CaseAddress(domain.DisputeID(first, 1))
			list := s.Wang.Get(TodoAddress)
			list.Has(t, at, English("todo.dispute.resend", "money", "¥10.00"), "景德镇陶瓷茶杯")
			if rows := strings.Count(list.HTML, "data-payout="); rows != 1 {
				t.Errorf("To do has %d rows", rows)
			}
			page := s.Wang.Get(at)
			page.Has(t, c.label)
			if about := WordsAt(t, page, "about"); !strings.Contains(about, "景德镇陶瓷茶杯") || !strings.Contains(about, "r1") {
				t.Errorf("the case is about %q", about)
			}
			answer := func() Shown { return s.Wang.PressOn(page, c.answer) }
			if c.status == "PAID" {
				question := answer()
				question.Has(t, English("confirm.pay_again.effect", "amount", "¥10.00"), "****"+c.card[12:])
				if s.Payout(resend).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
					t.Fatal("the answer took effect before its confirmation")
				}
				answer = func() Shown { return s.Wang.Confirmed(question) }
			}
			for range 2 { // a double click
				answer().Lacks(t, `name="confirmation"`, `class="problem`)
			}
			poll.Until(t, "the resend is "+c.status, func() bool { return s.Payout(resend).Status == c.status })
			if got := s.Payout(first).Misdirected; got != (c.answer != answerDismiss) {
				t.Errorf("the first payout is misdirected: %t", got)
			}
			s.Wang.Get(TodoAddress).Lacks(t, `name="reviewed"`, `value="approve"`, at)
			news := s.UpToDate(apitest.Agent).Get(TodoAddress)
			news.Has(t, English(c.agentReads))
			if c.answer == answerDismiss {
				news.Lacks(t, resend)
				s.Wang.Get(at).Lacks(t, English("case.trace"))
			} else {
				s.Wang.Get(at).Has(t, English("case.trace"))
			}
		})
	}
}

func TestAnswerApprovesOnlyTheResendThatItShowed(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	first, shown := s.ResendTo(FirstCard)
	page := s.Wang.Get(CaseAddress(domain.DisputeID(first, 1)))
	s.Must(s.As(apitest.Agent).Merchant("m1").Cancel(t.Context(), shown, ""))
	other := s.Send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Payee: "bank:" + SecondCard + ", 林梅"}, "AWAITING_APPROVAL")
	s.Wang.PressOn(page, answerUphold).Has(t, English("case.resend.changed"), "****0021")
	if s.Payout(other).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
		t.Error("an outdated page decided something")
	}
}

func TestAnswerPaysOnlyAfterShowingTheOrdersRefund(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	first, resend := s.ResendTo(FirstCard)
	outdated := s.Wang.Get(CaseAddress(domain.DisputeID(first, 1)))
	s.Must(s.Platform().ObserveRefund(t.Context(), "r1", types.Refund{Money: apitest.CNY("7.00"), Reference: "refund-1"}))
	page := s.Wang.PressOn(outdated, answerUphold)
	page.Has(t, English("case.resend.changed"), English("pay.refunded")+"</dt><dd>¥7.00")
	if s.Payout(resend).Status != "AWAITING_APPROVAL" || s.Payout(first).Misdirected {
		t.Fatal("a page without the refund decided something")
	}
	s.Wang.Confirmed(s.Wang.PressOn(page, answerUphold))
	poll.Until(t, "the resend is paid", func() bool { return s.Payout(resend).Status == "PAID" })
}

func TestResendShowsWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	first, _ := s.ResendTo(FirstCard)
	s.Must(s.Owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("2.00"), Reason: "shipping", External: "p1", Note: "red packet"}))
	s.Wang.Get(CaseAddress(domain.DisputeID(first, 1))).Has(t, "red packet")
}

func TestAuditorsAnswerLeavesTheResendWaiting(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	first, resend := s.ResendTo(FirstCard)
	auditor := s.UpToDate(apitest.Auditor)
	page := auditor.Get(CaseAddress(domain.DisputeID(first, 1)) + "?merchant=m1")
	page.Has(t, English("case.resend.waits", "money", "¥10.00"))
	auditor.PressOn(page, answerUphold).Has(t, `id="outcome"`)
	if got := s.Payout(resend).Status; got != "AWAITING_APPROVAL" {
		t.Fatalf("the resend is %s", got)
	}
	s.Wang.Get(TodoAddress).Has(t, `data-payout="`+resend+`"`)
	s.Must(s.Owner().Approve(t.Context(), resend, ""))
}

func TestAgentReportsAWrongCard(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	no := s.SendToCard("", "r1", "10.00", FirstCard, "PAID")
	s.Amy.PressOn(s.Amy.Get(PayoutAddress(no)), "wrong_payee").Has(t, English("promise.brief.disputed", "money", "¥10.00", "who", English("promise.customer")))
	page := s.Wang.Get(CaseAddress(domain.DisputeID(no, 1)))
	page.Has(t, English("case.ask.wrong_payee", "money", "¥10.00"))
	s.Wang.PressOn(page, answerUphold)
	s.Amy.Get(TodoAddress).Has(t, English("todo.unpaid"))
	s.Amy.PayAgain(no).Has(t, English("pay.account.missed", "account", "Bank ****0013, 林**"))
	s.Must(s.Owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	s.UpToDate(apitest.Agent).Get(TodoAddress).Has(t, English("todo.upheld"))
}

func TestPageOfAnExpiredResendDefersToItsDispute(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	_, resend := s.ResendTo(FirstCard)
	s.Must(s.Ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(10 * 24 * time.Hour), Command: domain.ExpirePayout{Payout: resend},
	}))
	poll.Until(t, "the resend has expired", func() bool { return s.Payout(resend).Status == "EXPIRED" })
	page := s.Wang.Get(PayoutAddress(resend))
	page.Has(t, "The shop is checking whether it reached")
	page.Lacks(t, `id="unpaid"`)
}
