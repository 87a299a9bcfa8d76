package domain

import (
	"strings"
	"testing"
	"time"
)

func overMaximum() Policy {
	return Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}, OwnerSelfApproval: SelfApprovalSole}
}

func TestApprovalRightsAgreeWithTheDecision(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		requester, approver Actor
		administrator       string
		want                ApprovalRights
	}{
		{byAgent("amy"), byOwner, "", ApprovalRights{Approve: true, Reject: true}},
		{byAgent("amy"), byAgent("amy"), "", ApprovalRights{}},
		{byAgent("twin"), byOwner, AdministratorSole, ApprovalRights{Reject: true}}, // they share a phone
		{byOwner, byOwner, "", ApprovalRights{Reject: true}},
		{byOwner, byOwner, AdministratorShared, ApprovalRights{Reject: true}},
		{byOwner, byOwner, AdministratorSole, ApprovalRights{Approve: true, Reject: true, Own: true}},
		{byOwner, byPlatform, "", ApprovalRights{Approve: true, Reject: true}},
		{byOwner, byPlatform, AdministratorShared, ApprovalRights{Reject: true}},
		{byOwner, byPlatform, AdministratorSole, ApprovalRights{Approve: true, Reject: true, Own: true}},
	} {
		w := newChainWorld(t, overMaximum())
		w.agent("twin", SetQuota{DailyAmount: yuan(900)})
		w.do(ChangePhone{Account: "twin", Phone: Subject{Pseudonym: "ph-boss"}}, byOwner)
		no, _ := w.request("p", c.requester, w.terms("10.00"))
		got := w.m.ApprovalRights(w.m.Payouts[no], w.meta(c.approver, "dry"), c.administrator, w.policy())
		approved := failuresOf(w.tryApproval(ApprovePayout{Payout: no, Administrator: c.administrator}, c.approver)) == nil
		if got != c.want || approved != c.want.Approve {
			t.Errorf("%+v: got %+v, approved: %t", c, got, approved)
		}
	}
}

func TestApprovalNamesItsFigures(t *testing.T) {
	t.Parallel()
	policy := overMaximum()
	w := newChainWorld(t, policy)
	no, _ := w.ask()
	seen := w.m.Payouts[no].Figures()
	policy.AmountMax = yuan(4)
	w.do(PublishPolicy{Name: "p", Policy: policy}, byPlatform)
	for _, want := range []Rule{RuleAmountAboveMax, RuleApprovalOutdated} { // without figures, the second attempt would accept
		if got := failuresOf(w.tryApproval(ApprovePayout{Payout: no, Figures: seen}, byOwner)); len(got) != 1 || got[0].Rule != want {
			t.Fatalf("got %+v, want %s", got, want)
		}
	}
	w.do(ApprovePayout{Payout: no, Figures: w.m.Payouts[no].Figures()}, byOwner)
	if !w.m.Payouts[no].Approved {
		t.Error("the current figures are not approved")
	}
}

func TestCodeReplacesApprovalOnlyWhileTheOwnerOwnsAll(t *testing.T) {
	t.Parallel()
	for current, want := range map[string]PayoutState{AdministratorSole: Authorized, AdministratorShared: AwaitingApproval, "": AwaitingApproval} {
		w := newChainWorld(t, overMaximum())
		terms := w.terms("10.00")
		terms.Administrator = AdministratorSole
		no, _ := w.request("p", byOwner, terms)
		challenge := w.m.Payouts[no].Challenge
		w.do(ConfirmSMS{Payout: no, Code: strings.Repeat("1", challenge.Digits)}, byOwner)
		w.do(CompareSMS{Payout: no, Challenge: challenge.ID, Attempt: 1, Matched: true, Administrator: &current}, byOwner)
		if got := w.m.Payouts[no].State; got != want {
			t.Errorf("%q at the code: %s, want %s", current, got, want)
		}
	}
}

// tryApproval returns the events of an approval that may be refused.
func (w *world) tryApproval(c ApprovePayout, by Actor) []Event {
	w.t.Helper()
	events, err := w.try(c, by, w.nextName())
	if err != nil {
		w.t.Fatal(err)
	}
	return events
}

// The owner was told that the code leads to an approval, so it must not pay instead.
func TestCodeIsNoApprovalIfTheRequestNeededOne(t *testing.T) {
	t.Parallel()
	m := &Merchant{}
	m.Adopted.Policy.OwnerSelfApproval = SelfApprovalSole
	p := &Payout{No: "p", Excess: []Failure{{Rule: RuleAmountAboveMax}}}
	events := m.appendVerified(nil, p, verdict{}, new(AdministratorSole), time.Time{})
	if _, waits := events[0].(ApprovalRequested); !waits || len(events) != 1 {
		t.Errorf("the code leads to %#v", events)
	}
}

func TestAdministratorIsASecondPersonForAnAgent(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, overMaximum())
	w.agent("ivy", SetQuota{PerPayout: yuan(50)})
	for by, want := range map[Actor]bool{byOwner: true, byAgent("ivy"): false} {
		meta := w.meta(byPlatform, "approval")
		if _, same := w.m.sameAsRequester(&Payout{No: "p", By: by, Challenge: &Challenge{}}, &meta, AdministratorShared); same != want {
			t.Errorf("a request of %s counts as the administrator's own: %t", by, same)
		}
	}
}
