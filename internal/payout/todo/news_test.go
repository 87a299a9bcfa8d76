package todo

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestAgentSeesAnApprovalUntilTheCustomerIsInformed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.request(amy, needsApproval)
	for _, step := range []func(string) string{s.authorize, s.submit, s.pay} {
		s.sees(amy, step(no), "approved")
	}
	s.sees(bob, no)
	s.sees(owner, no)
	s.do(amy, domain.InformCustomer{Payout: no})
	s.sees(amy, no)

	s.sees(amy, s.authorize(s.request(amy, needsApproval, byClaim)), "your claim")
	withdrawn := s.authorize(s.request(amy, needsApproval))
	s.do(amy, domain.CancelPayout{Payout: withdrawn})
	s.sees(amy, withdrawn)

	old := s.pay(s.request(amy, needsApproval))
	s.Clock.Advance(decisionShown)
	s.sees(amy, old)
}

func TestComplaintEndsTheNewsOfAnApproval(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.pay(s.request(amy, needsApproval))
	s.sees(amy, s.dispute(no, amy, domain.DisputeNotReceived))
	s.sees(amy, s.resolve(no, domain.DisputeDismissed), "dismissed")

	rejected := s.request(amy, needsApproval)
	lower := s.pay(s.request(owner, exempt, s.replacing(rejected), because(domain.BecauseLowered)))
	s.dispute(lower, amy, domain.DisputeNotReceived)
	s.sees(amy, rejected)
}

func TestDoublePaymentIsNoGoodNews(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	first := s.fail(s.request(amy, needsApproval))
	second := s.pay(s.request(amy, needsApproval, s.replacing(first), s.paying("ann", "another card")))
	s.sees(amy, second, "approved")
	s.do(processor, domain.RecordPaid{Payout: first})
	s.sees(amy, first)
	s.sees(amy, second)

	late := s.fail(s.request(amy, needsApproval))
	s.do(processor, domain.RecordPaid{Payout: late}) // a break of another kind
	s.sees(amy, late, "approved")
}

func TestAgentSeesTheLatestRulingForAWeek(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.dispute(s.pay(s.request(amy, exempt)), amy, domain.DisputeNotReceived)
	s.resolve(no, domain.DisputeDismissed)
	s.equal("reason", s.sees(amy, no, "dismissed").Detail, "checked")
	s.sees(bob, no)
	s.sees(amy, s.dispute(no, amy, domain.DisputeNotReceived))
	s.sees(amy, s.resolve(no, domain.DisputeDismissed), "dismissed")

	s.do(processor, domain.RecordReturned{Payout: no, Code: "CLOSED"})
	s.sees(amy, no, "your returned", "dismissed")
	s.Clock.Advance(decisionShown)
	s.sees(amy, no, "your returned")
}

func TestUpheldComplaintIsShownUnlessTheAgentFollowsItUp(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for resender, want := range map[domain.Actor][]string{amy: nil, owner: {"upheld"}} {
		no := s.dispute(s.pay(s.request(amy, exempt)), amy, domain.DisputeNotReceived)
		s.sees(amy, s.resolve(no, domain.DisputeUpheld), "your misdirected")
		s.pay(s.request(resender, exempt, s.replacing(no)))
		s.sees(amy, no, want...)
	}
}

func TestVoidedPayoutsAreNoNews(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	disputed := s.dispute(s.pay(s.request(amy, exempt)), amy, domain.DisputeNotReceived)
	paid := domain.VoidedBooking{Category: "paid", Money: yuan(exempt), Day: s.payout(disputed).Day, Rail: "sandbox"}
	s.do(platform, domain.VoidPayout{Payout: disputed, Bookings: &[]domain.VoidedBooking{paid}})
	s.sees(amy, disputed)

	rejected := s.reject(s.request(amy, needsApproval))
	s.do(platform, domain.VoidPayout{Payout: rejected})
	s.sees(amy, rejected)
}

func TestDismissalStandsForTheRejectionOfItsResend(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	unrelated, no := s.reject(s.request(amy, needsApproval)), s.pay(s.request(amy, exempt))
	resend := s.reject(s.request(amy, exempt, s.replacing(no), because(domain.BecauseNotReceived)))
	s.sees(amy, resend, "rejected")
	s.sees(amy, s.resolve(no, domain.DisputeDismissed), "dismissed")
	s.sees(amy, resend)
	s.sees(amy, unrelated, "rejected")
}
