package domain

import (
	"slices"
	"testing"
)

// resent is a paid payout that an agent has reported, and its resend, which awaits approval.
func (w chainWorld) resent(kind string) (first, resend string) {
	first = w.payoutIn("paid")
	w.do(OpenDispute{Payout: first, Kind: kind}, byAgent("amy"))
	otherCard := func(t *PayoutTerms) {
		if kind == DisputeWrongPayee {
			t.Payee, t.Account = "pa_2", &PayeeAccount{Pseudonym: "pa_2", ID: "ac_2", Origin: PayeeAdded}
		}
	}
	return first, w.wantAnswer("ask REPLACEMENT_AT_RISK/disputed:A", []string{first}, replacing(first), otherCard)
}

func TestUpholdingIsNoNewRiskForAResend(t *testing.T) {
	for _, kind := range []string{DisputeNotReceived, DisputeWrongPayee} {
		w := newChainWorld(t, Policy{})
		first, resend := w.resent(kind)
		approval := ApprovePayout{Payout: resend, Figures: w.m.Payouts[resend].Figures()}
		w.uphold(first, ResolveDispute{FollowUp: NoFollowUp})
		expect(t, "approved afterwards", w.eventsOf(approval, byOwner), "PayoutApproved SMSChallengeIssued")

		w = newChainWorld(t, Policy{})
		first, resend = w.resent(kind)
		w.do(ApprovePayout{Payout: resend}, byOwner)
		w.uphold(first, ResolveDispute{FollowUp: NoFollowUp})
		w.advance(resend, "paid")
		expect(t, "approved before", string(w.m.Payouts[resend].State), string(Paid))
	}
}

func TestOnlyTheSamePayoutsDoubtCoversItsFinding(t *testing.T) {
	finding := atRisk(riskMisdirected, "A")
	for shown, want := range map[Failure]bool{atRisk(doubtDisputed, "A"): true, atRisk(doubtDisputed, "B"): false, atRisk(doubtProvider, "A"): false} {
		if got := finding.upholds(shown); got != want {
			t.Errorf("%v covers the finding: %t", shown, got)
		}
	}
	if atRisk(riskClosed, "A").upholds(atRisk(doubtDisputed, "A")) {
		t.Error("a doubt covers a closing")
	}
}

func TestRulingEndsTheReview(t *testing.T) {
	for _, by := range []Actor{byAgent("amy"), byOwner} {
		for _, outcome := range []ResolveDispute{{Outcome: DisputeDismissed}, {Outcome: DisputeUpheld}, {Outcome: DisputeUpheld, Recovered: yuan(1)}} {
			w := newChainWorld(t, Policy{})
			first := w.payoutIn("paid")
			terms := w.terms("10.00")
			terms.Earlier = first
			second, _ := w.request(w.nextName(), by, terms)
			w.advance(second, "paid")
			rule := func(no string) bool {
				w.do(OpenDispute{Payout: no}, byOwner)
				outcome.Payout, outcome.Dispute = no, DisputeID(no, 1)
				return slices.ContainsFunc(w.do(outcome, byPlatform), func(e Event) bool { return TypeName(e) == "PayoutReviewed" })
			}
			if rule(first) || w.m.spender(by).Unreviewed == nil {
				t.Errorf("%v, %+v: a ruling on another payout ended a review", by, outcome)
			}
			if !rule(second) || w.m.spender(by).Unreviewed != nil {
				t.Errorf("%v, %+v: %v still await review", by, outcome, w.m.spender(by).Unreviewed)
			}
		}
	}
}

func TestWhoCanNoteThatACustomerWasTold(t *testing.T) {
	w := newChainWorld(t, Policy{})
	paid := w.payoutIn("paid")
	waiting := w.payoutIn("code", onTopOf(paid))
	expect(t, "the agent", w.eventsOf(InformCustomer{paid}, byAgent("amy")), "CustomerInformed")
	expect(t, "the owner", w.eventsOf(InformCustomer{paid}, byOwner), "CustomerInformed")
	expect(t, "a stranger", w.eventsOf(InformCustomer{paid}, byAgent("nobody")), "CommandRefused OWNER_ONLY")
	expect(t, "not paid", w.eventsOf(InformCustomer{waiting}, byOwner), "CommandRefused PAYOUT_STATE_FORBIDDEN")
	expect(t, "unknown", w.eventsOf(InformCustomer{"P0"}, byOwner), "CommandRefused PAYOUT_MISSING")
}

func TestSupervisorCannotDecideADisputedResend(t *testing.T) {
	w, hua := newChainWorld(t, Policy{}), byAgent("hua")
	w.agent("hua", SetQuota{DailyAmount: yuan(900)})
	w.do(GrantPermissions{Agent: "hua", Permissions: []string{PermissionView, PermissionApprove}}, byOwner)
	_, resend := w.resent(DisputeNotReceived)
	expect(t, "approving", w.eventsOf(ApprovePayout{Payout: resend}, hua), "CommandRefused OWNER_ONLY")
	w.m.Payouts[resend].Excess = []Failure{atRisk(doubtProvider, "A")}
	if !w.m.Supervises(hua, w.m.Payouts[resend]) {
		t.Error("she cannot decide on another risk either")
	}
}
