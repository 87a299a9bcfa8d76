package todo

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestApprovalIsForThoseWhoMayGiveIt(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.request(amy, needsApproval)
	task := s.sees(owner, no, "your approval")
	s.equal("amount", figure(task.Money), "150.00")
	s.equal("deadline", task.Until, new(s.payout(no).Deadline))
	s.equal("pays without a code", task.ApprovalPays, false)
	s.sees(supervisor, no, "your approval")
	s.sees(amy, no, "approval")
	s.sees(bob, no)

	readOnly := s.caller(owner)
	readOnly.May = func(string) bool { return false }
	s.equal("tasks of a caller who may do nothing", s.list(readOnly).Yours, 0)
}

func TestCodeIsForTheConfirmerAndTheOwner(t *testing.T) {
	t.Parallel()
	s := openShop(t, func(p *domain.Policy) { p.CodeBeforeApproval = true })
	no := s.request(amy, needsApproval)
	s.sees(amy, no, "your code")
	s.sees(owner, no, "your code")
	s.sees(supervisor, no)
	s.sees(domain.Actor{Role: domain.RoleAuditor, ID: amy.ID}, no, "code")

	s.do(amy, domain.ConfirmSMS{Payout: no, Code: code})
	s.equal("pays after the code", s.sees(owner, no, "your approval").ApprovalPays, true)
}

func TestSuspensionHoldsPayoutsBack(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	authorized, submitted := s.request(amy, exempt), s.submit(s.request(amy, exempt))
	plain, unclaimed := s.request(amy, needsApproval), s.request(amy, needsApproval, byClaim)
	claimed := s.authorize(s.request(amy, needsCode, byClaim))
	s.do(amy, domain.ShowClaimLink{Payout: claimed}) // so the account counts as typed, and needs approval
	s.do(domain.Actor{Role: domain.RoleCustomer}, domain.ClaimPayout{
		Payout: claimed, Link: 1, Transfer: 1, Rail: "sandbox", Account: &domain.PayeeAccount{Pseudonym: "pa-1", ID: "a1"},
	})
	s.sees(owner, authorized)
	for _, no := range []string{plain, unclaimed, claimed} {
		task := s.sees(owner, no, "your approval")
		s.equal("blocked while open", task.Blocked, false)
		s.equal("approval pays", task.ApprovalPays, no == claimed)
	}

	s.do(owner, domain.SuspendService{})
	s.sees(owner, authorized, "held_back")
	s.sees(owner, submitted)
	for _, no := range []string{plain, unclaimed, claimed} {
		s.equal("blocked while suspended", s.sees(owner, no, "your approval").Blocked, no != claimed)
	}
}

func TestClaimIsForThoseWhoSeeItsLink(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.request(amy, exempt, byClaim)
	s.equal("detail", s.sees(amy, no, "your claim").Detail, "")
	s.sees(owner, no, "your claim")
	s.sees(platform, no, "claim")
	for name, policy := range map[string]*domain.PolicyPublished{"no policy": nil, "links hidden from staff": {}} {
		c := s.caller(amy)
		c.Policy = policy
		s.equal(name, s.list(c).Yours, 0)
	}

	s.do(owner, domain.RevokeClaimLink{Payout: no})
	s.equal("detail", s.sees(platform, no, "your claim").Detail, "revoked")
	s.sees(auditor, no, "claim")

	s.sees(supervisor, s.authorize(s.request(bot, exempt, withFacts, byClaim)), "claim")
}

func TestStaffSendOnlyAWorkingConfirmationLink(t *testing.T) {
	t.Parallel()
	caller := tasks{Caller: Caller{Actor: owner, Policy: &domain.PolicyPublished{Policy: domain.Policy{ClaimLinksToStaff: true}}}}
	for name, c := range map[string]struct {
		payout domain.Payout
		want   bool
	}{
		"provider's page":    {domain.Payout{Asked: "https://pay.example/1"}, true},
		"provider's app":     {domain.Payout{Asked: "package-1"}, false},
		"claim page":         {domain.Payout{Claim: &domain.Claim{Link: 1}}, true},
		"no claim link yet":  {domain.Payout{Claim: &domain.Claim{}}, false},
		"revoked claim link": {domain.Payout{Claim: &domain.Claim{Link: 1, Revoked: true}}, false},
	} {
		if got := caller.sendsConfirmation(&c.payout); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestTransferWaitsForTheCustomerUntilOverdue(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	linked, inApp := s.submit(s.request(amy, exempt)), s.submit(s.request(amy, exempt))
	s.Clock.Advance(day / 2)
	s.do(processor, domain.RecordUnknown{Payout: linked, Why: "timeout"}) // its day to confirm starts only now
	s.do(processor, domain.RecordPayeeAsked{Payout: linked, Link: "https://pay.example/1"})
	s.do(processor, domain.RecordPayeeAsked{Payout: inApp})
	s.equal("deadline", s.sees(amy, linked, "your customer").Until, new(s.payout(linked).ConfirmBy))
	s.sees(platform, linked, "customer")
	s.sees(amy, inApp, "customer")

	s.Clock.Advance(day / 2)
	s.equal("unpaid after a day", s.sees(amy, linked, "your customer").Unpaid, true)
	s.Clock.Advance(day / 2)
	s.sees(amy, linked, "your pending")
}

func TestTransfersStuckAtTheProvider(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	refused, unknown, slow := s.submit(s.request(amy, exempt)), s.submit(s.request(amy, exempt)), s.submit(s.request(amy, exempt))
	s.do(processor, domain.RecordRefused{Payout: refused, Attempt: 1, Cause: domain.CauseFunds, Code: "EMPTY"})
	s.equal("provider's code", s.sees(owner, refused, "your refused").Detail, "EMPTY")
	s.sees(platform, refused, "your refused")
	s.sees(amy, refused, "refused")

	s.do(processor, domain.RecordUnknown{Payout: unknown, Why: "timeout"})
	s.sees(platform, unknown, "your unknown")
	s.sees(owner, unknown, "unknown")
	s.sees(owner, slow)

	s.Clock.Advance(day)
	s.sees(owner, unknown, "your unknown")
	s.sees(platform, slow, "pending")
	s.equal("reason of an unpaid payout", s.sees(amy, slow, "your pending").Reason, domain.ReasonQuality)
}

func TestReplacementNamesTheTransferThatItWaitsFor(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	first := s.submit(s.request(amy, exempt))
	second := s.authorize(s.request(amy, exempt, s.replacing(first)))
	task := s.sees(owner, second, "replacement")
	s.equal("awaited payout", task.Replaces, first)
	s.equal("deadline", task.Until, new(s.payout(second).Deadline))
	s.sees(amy, second, "replacement")

	s.do(platform, domain.RecordFailed{Payout: first, Code: "X", Evidence: "a call"})
	s.sees(owner, second)
}

func TestPaidCustomerIsNotAskedToConfirm(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	first, unrelated := s.submit(s.request(amy, exempt)), s.submit(s.request(amy, exempt))
	for _, no := range []string{first, unrelated} {
		s.do(processor, domain.RecordPayeeAsked{Payout: no, Link: "https://pay.example/1"})
	}
	second := s.submit(s.request(amy, exempt, s.replacing(first)))
	s.sees(amy, first, "your customer")

	s.do(processor, domain.RecordPaid{Payout: second})
	s.sees(amy, first)
	s.sees(amy, unrelated, "your customer")
}
