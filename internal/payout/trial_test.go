package payout

import (
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

func TestTrialFallsBackOnTheAdoptedPolicy(t *testing.T) {
	s := newShop(t)
	m := s.world.State("m1")
	expect(t, "the adopted minimum", trial{m: m}.least(), s.policy.AmountMin.Minor)
	expect(t, "a later policy without one", trial{m: m, latest: &domain.PolicyPublished{}}.least(), 1)
}

func TestCorrectionMayUseTheMoneyThatItReleases(t *testing.T) {
	s := newShop(t)
	s.policy = domain.Policy{AgreementVersion: "v1"} // only the wallet limits the owner
	s.publish()
	s.put("o1", sale("lily", ""))
	r := asking("o1", 400_000_00, "quality")
	r.Actor = owner
	waiting := s.requested(r)
	expect(t, "on top", s.outlook(r).Maximum, cny(600_000_00))
	r.Terms.Replaces, r.Terms.Because = waiting, domain.BecauseMistake
	expect(t, "a correction", s.outlook(r).Maximum, cny(1_000_000_00))
}

func TestRangeOfAFollowUpBeginsWhereLessFaresWorse(t *testing.T) {
	s := newShop(t)
	for _, c := range []struct {
		name     string
		disputed int64
		reason   string
		begins   bool
	}{
		{"the minimum", 10, "quality", false},
		{"neither needs an approval", 10_00, "quality", false},
		{"less needs an approval", 50_00, "quality", true},
		{"both need an approval", 100_00, "quality", false},
		{"less is refused", 300_00, "quality", true},
		{"both are refused", 50_00, "tip", false},
	} {
		orderNo := s.key()
		s.put(orderNo, sale("buyer-"+orderNo, ""))
		r := asking(orderNo, 0, c.reason)
		r.Terms.Earlier = s.paid(asking(orderNo, c.disputed, "quality"))
		s.give(ledgertest.Platform, domain.OpenDispute{Payout: r.Terms.Earlier, Kind: "not_received", Side: domain.SideCustomer})
		got := s.outlook(r)
		if c.begins {
			expect(t, c.name, got.Range, Range{got.WithoutApproval, cny(300_00), new(cny(c.disputed))})
		} else {
			expect(t, c.name, got.From, nil)
		}
	}
}

func TestQuestionsLimitNoAmount(t *testing.T) {
	s := newShop(t)
	s.put("o1", sale("lily", ""))
	s.paid(asking("o1", 10_00, "quality"))
	for _, payee := range []string{"", alipay} { // a typed account adds a failure that is no question
		r := asking("o1", 5_00, "quality")
		r.Payee = payee
		got, err := s.RangeOf(s.ctx, r)
		s.check(err)
		expect(t, "maximum beside a suspected duplicate", got.Maximum, cny(290_00))
	}
}

func TestWhatATrialConfirms(t *testing.T) {
	s := newShop(t)
	m := s.world.State("m1")
	sameReason := domain.Failure{Rule: domain.RuleDuplicateSuspected, Name: "order_and_reason", Earlier: "A"}
	sameAmount := domain.Failure{Rule: domain.RuleDuplicateSuspected, Name: "customer_and_amount", Earlier: "A"}
	newAccount := domain.Failure{Rule: domain.RuleReplacementAccount, Earlier: "A"}
	for name, c := range map[string]struct {
		by                          domain.Actor
		failure                     domain.Failure
		approvable, anyReason, want bool
	}{
		"a duplicate":                  {by: amy, failure: sameReason, want: true},
		"one that names no payout":     {by: amy, failure: domain.Failure{Rule: domain.RuleDuplicateSuspected}},
		"one for the approver":         {by: amy, failure: sameReason, approvable: true},
		"one of an assumed reason":     {by: amy, failure: sameReason, approvable: true, anyReason: true, want: true},
		"one of the amount":            {by: amy, failure: sameAmount, approvable: true, anyReason: true},
		"a program's duplicate":        {by: bot, failure: sameReason},
		"an owner with a program's ID": {by: domain.Actor{Role: domain.RoleOwner, ID: bot.ID}, failure: sameReason, want: true},
		"a new account":                {by: amy, failure: newAccount, want: true},
		"a program's new account":      {by: bot, failure: newAccount},
	} {
		var remedy *domain.Remedy
		if c.approvable {
			remedy = &domain.Remedy{LiftedBy: []string{domain.LiftedByApprover}}
		}
		v := refused([]domain.Failure{c.failure}, remedy)
		run := trial{m: m, meta: domain.Meta{Actor: c.by}, anyReason: c.anyReason}
		expect(t, name, run.answer(c.failure, v), c.want)
		expect(t, name+", a second time", run.answer(c.failure, v), false)
	}
}
