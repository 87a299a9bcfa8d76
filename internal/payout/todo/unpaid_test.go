package todo

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

func TestUnpaidCustomerIsForTheRequesterAndTheOwner(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.fail(s.request(amy, exempt))
	task := s.sees(amy, no, "your failed")
	s.equal("unpaid", task.Unpaid, true)
	s.equal("provider's code", task.Detail, "CLOSED")
	s.equal("replaceable", task.Replaceable, types.Replaceable)
	s.equal("other amount due", figure(task.Due), "")
	s.sees(owner, no, "your failed")
	s.sees(platform, no, "failed")
	s.sees(bob, no)

	automated := s.fail(s.request(bot, exempt, withFacts))
	s.sees(supervisor, automated, "your failed")
	s.sees(amy, automated)
}

func TestEndedResendShowsWhatIsStillDue(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	resend := s.reject(s.request(amy, needsApproval, s.replacing(s.fail(s.request(amy, exempt)))))
	s.equal("due", figure(s.sees(owner, resend, "your rejected").Due), "20.00")
	s.sees(amy, resend, "your rejected")

	open := s.submit(s.request(amy, 10, s.replacing(resend)))
	s.Clock.Advance(day)
	s.equal("due while at the provider", figure(s.sees(owner, open, "your pending").Due), "")
}

func TestPayoutThatEndsDuringTheListingIsListedOnce(t *testing.T) {
	t.Parallel()
	found := tasks{listed: map[string]bool{"listed": true}}
	found.addEnded(types.Task{PayoutNo: "listed"})
	found.addEnded(types.Task{PayoutNo: "other"})
	if diff := cmp.Diff([]types.Task{{PayoutNo: "other"}}, found.all); diff != "" {
		t.Error(diff)
	}
}

func TestExpiredPayoutNamesWhatStoppedIt(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	held, unsent := s.request(amy, exempt), s.request(amy, needsCode)
	refused, resumed, selfApproved := s.request(amy, needsApproval), s.request(amy, needsApproval), s.request(amy, needsApproval)
	s.attempt(amy, domain.ApprovePayout{Payout: selfApproved})
	s.do(owner, domain.SuspendService{})
	s.attempt(processor, domain.SubmitPayout{Payout: held, Rail: "sandbox"})
	s.attempt(owner, domain.ApprovePayout{Payout: refused})
	s.attempt(owner, domain.ApprovePayout{Payout: resumed})
	s.attempt(owner, domain.ReplyToDispute{Payout: unsent, Dispute: domain.DisputeID(unsent, 1), Text: "there is no case"})
	s.do(owner, domain.ResumeService{})
	s.do(owner, domain.ApprovePayout{Payout: resumed})
	s.Clock.Advance(30 * day)
	for _, c := range []struct {
		name, no  string
		state     domain.PayoutState
		stoppedBy domain.Rule
	}{
		{"held back", held, domain.Authorized, domain.RuleServiceNotOpen},
		{"approval refused", refused, domain.AwaitingApproval, domain.RuleServiceNotOpen},
		{"approved after all", resumed, domain.AwaitingSMS, ""},
		{"wrong approver", selfApproved, domain.AwaitingApproval, ""},
		{"unrelated refusal", unsent, domain.AwaitingSMS, ""},
	} {
		s.do(domain.Actor{Role: domain.RoleClock}, domain.ExpirePayout{Payout: c.no})
		task := s.sees(amy, c.no, "your expired")
		s.equal(c.name, []string{task.Detail, task.StoppedBy}, []string{string(c.state), string(c.stoppedBy)})
	}
}

func TestRequesterSeesTheDecisionsOfOthers(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.request(amy, needsApproval)
	s.do(supervisor, domain.RejectPayout{Payout: no, Why: "too much"})
	task := s.sees(amy, no, "rejected")
	s.equal("decision", []string{task.DecidedBy, task.Detail}, []string{"agent/sue", "too much"})
	s.sees(owner, no)
	s.pay(s.request(amy, 7, s.onTopOf(no)))
	s.equal("later payout, although nothing is owed", s.sees(amy, no, "rejected").PaidLater, "")
	s.request(amy, exempt, s.replacing(no))
	s.sees(amy, no)

	unnamedOwner := domain.Actor{Role: domain.RoleOwner}
	for requester, reader := range map[domain.Actor]domain.Actor{owner: unnamedOwner, unnamedOwner: owner} {
		own := s.request(requester, needsApproval)
		s.do(platform, domain.RejectPayout{Payout: own, Why: "too much"})
		s.sees(reader, own, "rejected")
	}

	cancelled, paidAnyway := s.request(amy, exempt), s.request(amy, exempt)
	s.do(owner, domain.CancelPayout{Payout: cancelled})
	s.do(owner, domain.CancelPayout{Payout: paidAnyway})
	s.do(processor, domain.RecordPaid{Payout: paidAnyway, Rail: "sandbox", RailID: "late"})
	s.sees(amy, cancelled, "cancelled")
	s.sees(amy, paidAnyway)
	s.Clock.Advance(decisionShown)
	s.sees(amy, cancelled)
}

func TestRequesterSeesALoweredAmountUntilTheCustomerIsInformed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.request(amy, needsApproval)
	lower := s.pay(s.request(owner, exempt, s.replacing(no), because(domain.BecauseLowered)))
	task := s.sees(amy, no, "rejected")
	s.equal("lowered", []string{figure(task.LoweredTo), task.LoweredPayout, task.LoweredStatus}, []string{"20.00", lower, "PAID"})
	s.equal("details of a debt", []string{figure(task.Due), task.PaidLater}, []string{"", ""})
	s.do(amy, domain.InformCustomer{Payout: lower})
	s.sees(amy, no)
}

func TestOtherReplacementsAreNotShownAsLowered(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	inFull := s.reject(s.request(amy, needsApproval))
	s.request(owner, needsApproval, s.replacing(inFull))
	s.sees(amy, inFull)

	byColleague := s.reject(s.request(amy, needsApproval))
	s.request(bob, exempt, s.replacing(byColleague))
	s.sees(amy, byColleague)

	mistyped := s.request(amy, needsApproval)
	s.request(owner, exempt, s.replacing(mistyped), because(domain.BecauseMistake))
	s.sees(amy, mistyped)

	own := s.request(owner, needsApproval)
	s.do(platform, domain.RejectPayout{Payout: own, Why: "too much"})
	s.request(owner, exempt, s.replacing(own))
	s.sees(owner, own)

	outdated := s.request(amy, needsApproval)
	lower := s.fail(s.request(owner, exempt, s.replacing(outdated), because(domain.BecauseLowered)))
	s.request(owner, exempt, s.replacing(lower))
	s.sees(amy, outdated)
}
