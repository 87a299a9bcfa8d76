package todo

import (
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections/records"
)

func TestOpenDisputeIsNotForAgents(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.dispute(s.pay(s.request(amy, exempt)), amy, domain.DisputeNotReceived)
	s.request(amy, needsApproval)
	task := s.sees(owner, no, "your dispute")
	s.equal("case", []string{task.ID, task.DisputeKind, task.OpenedBy}, []string{domain.DisputeID(no, 1), domain.DisputeNotReceived, "agent/amy"})
	s.equal("complaint", task.Complaint, "a complaint")
	s.equal("resend", task.Resend, "")
	s.sees(domain.Actor{Role: domain.RoleViewer}, no, "dispute")
	s.sees(amy, no)

	resend := s.request(amy, exempt, s.replacing(no))
	task = s.sees(owner, no, "your dispute")
	s.equal("resend", []string{task.Resend, figure(task.ResendMoney)}, []string{resend, "20.00"})
	s.sees(owner, resend)
	s.sees(amy, resend, "approval")
}

func TestOnlyADisputeAboutArrivalStandsForItsResend(t *testing.T) {
	t.Parallel()
	approval := types.Task{Kind: Approval, PayoutNo: "resend"}
	for name, c := range map[string]struct {
		payout, kind string
		status       domain.PayoutState
		listed       types.Task
		takesOver    bool
	}{
		"not received":         {"resent", domain.DisputeNotReceived, domain.Paid, approval, true},
		"wrong payee":          {"resent", domain.DisputeWrongPayee, domain.Paid, approval, true},
		"underpaid":            {"resent", domain.DisputeUnderpaid, domain.Paid, approval, false},
		"returned since":       {"resent", domain.DisputeNotReceived, domain.Returned, approval, false},
		"another payout":       {"other", domain.DisputeNotReceived, domain.Paid, approval, false},
		"resend's own dispute": {"resent", domain.DisputeNotReceived, domain.Paid, types.Task{Kind: Dispute, PayoutNo: "resend"}, false},
	} {
		found := tasks{all: []types.Task{c.listed}, resends: map[string]string{"resent": "resend"}}
		dispute := types.Task{Kind: Dispute, PayoutNo: c.payout, DisputeKind: c.kind, Status: string(c.status)}
		found.takeOverResend(&dispute)
		if named, removed := dispute.Resend != "", len(found.all) == 0; named != c.takesOver || removed != c.takesOver {
			t.Errorf("%s: resend named %v and removed %v, want %v", name, named, removed, c.takesOver)
		}
	}
}

func TestUpheldCaseStaysWhileItsRestIsOwed(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.owingRest()
	task := s.sees(owner, no, "your dispute")
	s.equal("debt", []string{task.Detail, figure(task.Money), task.Status}, []string{domain.DisputeUnderpaid, "5.00", "PAID"})
	s.equal("counts as unpaid", task.Unpaid, true)
	s.equal("the case's opener, for its requester", s.sees(amy, no, "your dispute").OpenedBy, "")
	s.sees(bob, no)
	s.pay(s.request(owner, 2, s.onTopOf(no)))
	s.equal("after a part", figure(s.sees(owner, no, "your dispute").Money), "3.00")
	s.pay(s.request(owner, 3, s.onTopOf(no)))
	s.sees(owner, no)

	unstated := s.resolve(s.dispute(s.pay(s.request(amy, exempt)), platform, domain.DisputeUnderpaid), domain.DisputeUpheld)
	s.equal("without a claimed amount", figure(s.sees(owner, unstated, "your dispute").Money), "")
}

func TestRestIsListedOnceBesideItsFollowUp(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.owingRest()
	followUp := s.request(owner, 5, s.onTopOf(no))
	s.sees(owner, no)
	s.sees(owner, s.fail(followUp), "your failed")
	s.sees(owner, no)
	s.do(owner, domain.CloseUnpaid{Payouts: &[]string{followUp}, Why: "another account is needed"})
	s.sees(owner, no, "your dispute")
}

func TestReturnedPayoutWithARestHasBothDebts(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.owingRest()
	s.do(processor, domain.RecordReturned{Payout: no, Code: "CLOSED"})
	tasks := about(s.list(s.caller(owner)), no)
	s.equal("what can be paid again", []string{tasks[0].Kind + " " + tasks[0].Replaceable, tasks[1].Kind + " " + tasks[1].Replaceable}, []string{"returned yes", "dispute "})
	s.queue(platform, "unpaid", 2)
	s.queue(platform, domain.DisputeUnderpaid, 1)
}

func TestHangingTransferIsNoDebtOnceItsReplacementIsPaid(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.submit(s.request(amy, exempt))
	s.Clock.Advance(day)
	s.equal("before", s.sees(owner, no, "your pending").Unpaid, true)
	s.pay(s.request(amy, exempt, s.replacing(no)))
	s.equal("unpaid customers", s.list(s.caller(owner)).Unpaid, 0)
	s.queue(platform, "unpaid", 0)
}

func (s *shop) settledCase() (no, followUp string) {
	s.T.Helper()
	no = s.dispute(s.pay(s.request(amy, exempt)), platform, domain.DisputeOther)
	followUp = s.pay(s.request(owner, 7, s.onTopOf(no)))
	s.do(platform, domain.ResolveDispute{Payout: no, Dispute: domain.DisputeID(no, 1), Outcome: domain.DisputeUpheld, Reason: "owed", FollowUp: followUp})
	return no, followUp
}

func TestCaseComesBackWithItsFollowUp(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no, followUp := s.settledCase()
	s.sees(owner, no)

	s.do(processor, domain.RecordReturned{Payout: followUp, Code: "CLOSED"})
	task := s.sees(owner, no, "your dispute")
	s.equal("debt", []string{task.Detail, figure(task.Money)}, []string{records.DisputeUnsettled, "7.00"})
	s.do(owner, domain.CloseUnpaid{Payouts: &[]string{followUp}, Why: "paid in cash"})
	s.sees(owner, no)
}

func TestCaseStaysSettledIfItsFollowUpWasResentBeforeItsReturn(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no, followUp := s.settledCase()
	s.pay(s.request(amy, 7, s.replacing(followUp), because(domain.BecauseNotReceived)))
	s.do(processor, domain.RecordReturned{Payout: followUp, Code: "CLOSED"})
	s.sees(owner, no)
}

func TestExpiredResendStaysInsideItsDispute(t *testing.T) {
	t.Parallel()
	for outcome, afterwards := range map[string][]string{domain.DisputeUpheld: {"your expired"}, domain.DisputeDismissed: nil} {
		s := openShop(t)
		no := s.dispute(s.pay(s.request(amy, exempt)), amy, domain.DisputeNotReceived)
		resend := s.request(amy, exempt, s.replacing(no))
		s.Clock.Advance(5 * day)
		s.do(domain.Actor{Role: domain.RoleClock}, domain.ExpirePayout{Payout: resend})
		s.equal("resend", figure(s.sees(owner, no, "your dispute").ExpiredResend), "20.00")
		s.sees(owner, resend)
		s.sees(amy, resend)
		s.queue(platform, "unpaid", 0)
		s.resolve(no, outcome)
		s.sees(owner, resend, afterwards...)
	}
}

func TestOnlyALaterRecordMayHaveSettledARest(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	no := s.pay(s.request(amy, exempt))
	record := func(external string) {
		s.do(owner, domain.RecordPaidElsewhere{OrderNo: s.payout(no).Order, Money: yuan(3), External: external})
	}
	record("before")
	s.resolve(s.dispute(no, owner, domain.DisputeUnderpaid), domain.DisputeUpheld)
	s.equal("records", len(domain.Each(s.sees(owner, no, "your dispute").PaidElsewhere)), 0)
	record("after")
	s.equal("records", len(domain.Each(s.sees(owner, no, "your dispute").PaidElsewhere)), 1)
}
