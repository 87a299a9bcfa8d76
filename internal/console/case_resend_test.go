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

const firstCard, secondCard = "6200000000000013", "6200000000000021"

// resendTo pays 10.00 to firstCard, and has the agent request it again to a card.
func (s *clearingSite) resendTo(card string) (first, resend string) {
	s.t.Helper()
	first = s.sendToCard("", "r1", "10.00", firstCard, "PAID")
	again := types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Because: "not_received", Payee: "bank:" + card + ", 林梅"}
	return first, s.send(again, "AWAITING_APPROVAL")
}

func TestAnswerSettlesTheResend(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ answer, card, label, status, agentReads string }{
		{answerUphold, firstCard, "It did not arrive: approve ¥10.00 to Bank ****0013", "PAID", "todo.approved.paid"},
		{answerDismiss, firstCard, "It arrived: reject the resend of ¥10.00", "REJECTED", "todo.dismissed"},
		{answerStranger, secondCard, "It went to somebody else: approve ¥10.00 to Bank ****0021", "PAID", "todo.approved.paid"},
		{answerStranger, firstCard, ">It went to somebody else<", "CANCELLED", "todo.unpaid"},
	} {
		t.Run(c.answer+"/"+c.status, func(t *testing.T) {
			t.Parallel()
			s := newTypingShop(t)
			first, resend := s.resendTo(c.card)
			at := caseAddress(domain.DisputeID(first, 1))
			list := s.wang.get(todoAddress)
			list.has(t, at, english("todo.dispute.resend", "money", "¥10.00"), "景德镇陶瓷茶杯")
			if rows := strings.Count(list.html, "data-payout="); rows != 1 {
				t.Errorf("To do has %d rows", rows)
			}
			page := s.wang.get(at)
			page.has(t, c.label)
			if about := wordsAt(t, page, "about"); !strings.Contains(about, "景德镇陶瓷茶杯") || !strings.Contains(about, "r1") {
				t.Errorf("the case is about %q", about)
			}
			answer := func() shown { return s.wang.pressOn(page, c.answer) }
			if c.status == "PAID" {
				question := answer()
				question.has(t, english("confirm.pay_again.effect", "amount", "¥10.00"), "****"+c.card[12:])
				if s.payout(resend).Status != "AWAITING_APPROVAL" || s.payout(first).Misdirected {
					t.Fatal("the answer took effect before its confirmation")
				}
				answer = func() shown { return s.wang.confirmed(question) }
			}
			for range 2 { // a double click
				answer().lacks(t, `name="confirmation"`, `class="problem`)
			}
			poll.Until(t, "the resend is "+c.status, func() bool { return s.payout(resend).Status == c.status })
			if got := s.payout(first).Misdirected; got != (c.answer != answerDismiss) {
				t.Errorf("the first payout is misdirected: %t", got)
			}
			s.wang.get(todoAddress).lacks(t, `name="reviewed"`, `value="approve"`, at)
			news := s.upToDate(apitest.Agent).get(todoAddress)
			news.has(t, english(c.agentReads))
			if c.answer == answerDismiss {
				news.lacks(t, resend)
				s.wang.get(at).lacks(t, english("case.trace"))
			} else {
				s.wang.get(at).has(t, english("case.trace"))
			}
		})
	}
}

func TestAnswerApprovesOnlyTheResendThatItShowed(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	first, shown := s.resendTo(firstCard)
	page := s.wang.get(caseAddress(domain.DisputeID(first, 1)))
	s.must(s.As(apitest.Agent).Merchant("m1").Cancel(t.Context(), shown, ""))
	other := s.send(types.PayoutRequest{OrderNo: "r1", Money: apitest.CNY("10.00"), Reason: "quality", Replaces: first, Payee: "bank:" + secondCard + ", 林梅"}, "AWAITING_APPROVAL")
	s.wang.pressOn(page, answerUphold).has(t, english("case.resend.changed"), "****0021")
	if s.payout(other).Status != "AWAITING_APPROVAL" || s.payout(first).Misdirected {
		t.Error("an outdated page decided something")
	}
}

func TestAnswerPaysOnlyAfterShowingTheOrdersRefund(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	first, resend := s.resendTo(firstCard)
	outdated := s.wang.get(caseAddress(domain.DisputeID(first, 1)))
	s.must(s.platform().ObserveRefund(t.Context(), "r1", types.Refund{Money: apitest.CNY("7.00"), Reference: "refund-1"}))
	page := s.wang.pressOn(outdated, answerUphold)
	page.has(t, english("case.resend.changed"), english("pay.refunded")+"</dt><dd>¥7.00")
	if s.payout(resend).Status != "AWAITING_APPROVAL" || s.payout(first).Misdirected {
		t.Fatal("a page without the refund decided something")
	}
	s.wang.confirmed(s.wang.pressOn(page, answerUphold))
	poll.Until(t, "the resend is paid", func() bool { return s.payout(resend).Status == "PAID" })
}

func TestResendShowsWhatWasPaidElsewhere(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	first, _ := s.resendTo(firstCard)
	s.must(s.owner().RecordPaidElsewhere(t.Context(), "r1", types.PaidElsewhereRequest{Money: apitest.CNY("2.00"), Reason: "shipping", External: "p1", Note: "red packet"}))
	s.wang.get(caseAddress(domain.DisputeID(first, 1))).has(t, "red packet")
}

func TestAuditorsAnswerLeavesTheResendWaiting(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	first, resend := s.resendTo(firstCard)
	auditor := s.upToDate(apitest.Auditor)
	page := auditor.get(caseAddress(domain.DisputeID(first, 1)) + "?merchant=m1")
	page.has(t, english("case.resend.waits", "money", "¥10.00"))
	auditor.pressOn(page, answerUphold).has(t, `id="outcome"`)
	if got := s.payout(resend).Status; got != "AWAITING_APPROVAL" {
		t.Fatalf("the resend is %s", got)
	}
	s.wang.get(todoAddress).has(t, `data-payout="`+resend+`"`)
	s.must(s.owner().Approve(t.Context(), resend, ""))
}

func TestAgentReportsAWrongCard(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	no := s.sendToCard("", "r1", "10.00", firstCard, "PAID")
	s.amy.pressOn(s.amy.get(payoutAddress(no)), "wrong_payee").has(t, english("promise.brief.disputed", "money", "¥10.00", "who", english("promise.customer")))
	page := s.wang.get(caseAddress(domain.DisputeID(no, 1)))
	page.has(t, english("case.ask.wrong_payee", "money", "¥10.00"))
	s.wang.pressOn(page, answerUphold)
	s.amy.get(todoAddress).has(t, english("todo.unpaid"))
	s.amy.payAgain(no).has(t, english("pay.account.missed", "account", "Bank ****0013, 林**"))
	s.must(s.owner().CloseUnpaid(t.Context(), []string{no}, "a voucher"))
	s.upToDate(apitest.Agent).get(todoAddress).has(t, english("todo.upheld"))
}

func TestPageOfAnExpiredResendDefersToItsDispute(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	_, resend := s.resendTo(firstCard)
	s.must(s.ledger.Do(t.Context(), ledger.Request{
		Merchant: "m1", Key: "expire", Actor: domain.Actor{Role: domain.RoleClock}, EffectiveAt: clocktest.Now().Add(10 * 24 * time.Hour), Command: domain.ExpirePayout{Payout: resend},
	}))
	poll.Until(t, "the resend has expired", func() bool { return s.payout(resend).Status == "EXPIRED" })
	page := s.wang.get(payoutAddress(resend))
	page.has(t, "The shop is checking whether it reached")
	page.lacks(t, `id="unpaid"`)
}
