package domain

import (
	"testing"
	"time"
)

func TestLinkLifetime(t *testing.T) {
	start := newWorld(t).now
	for name, c := range map[string]struct {
		state   PayoutState
		claim   Claim
		dispute string
		lastDay int // of those that are tried; 0 for none
	}{
		"unclaimed":                {Authorized, Claim{}, "", 6},
		"claimed":                  {Authorized, Claim{Rail: "wx"}, "", 181},
		"revoked":                  {Paid, Claim{Revoked: true}, "", 0},
		"paid":                     {Paid, Claim{}, "", 180},
		"returned":                 {Returned, Claim{}, "", 180},
		"failed":                   {Failed, Claim{}, "", 180},
		"rejected before a claim":  {Rejected, Claim{}, "", 0},
		"rejected after a claim":   {Rejected, Claim{Rail: "wx"}, "", 180},
		"cancelled":                {Cancelled, Claim{Rail: "wx"}, "", 0},
		"customer's open case":     {Cancelled, Claim{Disputed: true}, "D1", 181},
		"customer's resolved case": {Cancelled, Claim{Disputed: true}, "", 30},
	} {
		c.claim.Kind, c.claim.Link = ClaimAccount, 1
		p := &Payout{State: c.state, Claim: &c.claim, Dispute: c.dispute, ChangedAt: start, ClosedAt: start, Deadline: start.Add(7 * day24)}
		for _, day := range []int{6, 7, 30, 31, 180, 181} {
			works := NewMerchant("m1").LinkWorks(p, 1, start.Add(time.Duration(day)*day24))
			expect(t, name+", day "+itoa(day), works, day <= c.lastDay)
		}
	}
}

func unclaimed(t *testing.T) (*world, string) {
	w := newWorld(t)
	w.open(Policy{SMSExemptMax: yuan(5), ClaimLinksToStaff: true}, "100.00")
	w.do(SetSMSExemption{Max: *yuan(5)}, byOwner)
	w.agent("amy", SetQuota{DailyCount: 9})
	terms := w.terms("5.00")
	terms.Claim = ClaimAccount
	no, _ := w.request("p1", byAgent("amy"), terms)
	return w, no
}

func TestLinkRemembersItsLeastTrustedViewer(t *testing.T) {
	w, no := unclaimed(t)
	claim := w.m.Payouts[no].Claim
	expect(t, "seen", claim.Holder().OnSeenLink(), false)
	for _, c := range []struct {
		by   Actor
		want Role
	}{{byPlatform, RolePlatform}, {byOwner, RoleOwner}, {byPlatform, RoleOwner}, {byAgent("amy"), RoleAgent}, {byOwner, RoleAgent}} {
		w.do(ShowClaimLink{Payout: no}, c.by)
		expect(t, "after "+c.by.String(), claim.ShownTo, c.want)
	}
	expect(t, "seen", claim.Holder().OnSeenLink(), true)
	expect(t, "viewers", claim.Viewers, []string{"platform", "owner/boss", "agent/amy"})
	w.do(RevokeClaimLink{Payout: no}, byOwner)
	expect(t, "a revoked link is not replaced", w.answer(RemoveAgent{Agent: "amy"}, byOwner), "AgentRemoved")
}

func TestLinkOfAnAgentWhoMayNoLongerPay(t *testing.T) {
	for _, change := range []Command{DisableQuota{Agent: "amy"}, RemoveQuota{Agent: "amy"}} {
		w, no := unclaimed(t)
		w.do(ShowClaimLink{Payout: no}, byAgent("amy"))
		w.do(change, byOwner)
		events := w.do(ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "wx"}, Actor{Role: RoleCustomer})
		_, failures := outcomeOf(events)
		expect(t, CommandName(change), failures, []Failure{{Rule: RulePayeeNotOnOrder, Name: "seen_by_former_agent"}})
		expect(t, "submission", w.answer(SubmitPayout{Payout: no, Rail: "wx"}, byProcessor), "")
		expect(t, "a used link is not replaced", w.answer(RemoveAgent{Agent: "amy"}, byOwner), "AgentRemoved")
	}
}

func TestMerchantCannotUseUpThePlatformsLinks(t *testing.T) {
	w, no := unclaimed(t)
	for range 19 {
		w.do(ReissueClaimLink{Payout: no}, byOwner)
	}
	expect(t, "owner", w.answer(ReissueClaimLink{Payout: no}, byOwner), "invalid payout_no")
	expect(t, "platform", w.answer(ReissueClaimLink{Payout: no}, byPlatform), "ClaimLinkIssued")
}

func TestLinkThatCouldNotWorkIsNotIssued(t *testing.T) {
	w, no := unclaimed(t)
	w.do(ClaimPayout{Payout: no, Link: 1, Transfer: 1, Rail: "wx"}, Actor{Role: RoleCustomer})
	w.do(SubmitPayout{Payout: no, Rail: "wx"}, byProcessor)
	w.do(RecordPaid{Payout: no}, byProcessor)
	expect(t, "a receipt", w.answer(ReissueClaimLink{Payout: no}, byOwner), "ClaimLinkIssued")
	w.now = w.now.Add(181 * day24)
	expect(t, "after the return window", w.answer(ReissueClaimLink{Payout: no}, byOwner), "PAYOUT_STATE_FORBIDDEN")
}

func TestParseReference(t *testing.T) {
	const no = "P0123456789ABCDEFGHJK"
	for reference, want := range map[string]int{
		no + "R2": 2, no + "R3": 3, no + "R1": 1, no + "R4": 1, no + "X2": 1, "": 1,
		"P0R2": 1, "Q0123456789ABCDEFGHJKR2": 1, "P0123456789ABCDEFGHJUR2": 1,
	} {
		payout, n := ParseReference(reference)
		expect(t, reference, n, want)
		expect(t, reference, TransferReference(payout, n), reference)
	}
}

func TestRejectedClaimIsOwedUnlessItsOrderWasRefunded(t *testing.T) {
	for refunded, want := range map[bool]Standing{false: StandingUnpaid, true: StandingClosed} {
		w := newChainWorld(t, Policy{OrderStatesDenied: []string{"refunded"}})
		var order OrderFacts
		a := w.payoutIn("authorized", func(t *PayoutTerms) { t.Claim, order = ClaimAccount, *t.Order })
		w.do(SetCustomerMark{Customer: Subject{Pseudonym: "c1"}, Marked: true}, byOwner)
		if refunded {
			order.State = "refunded"
		}
		w.do(ClaimPayout{Payout: a, Link: 1, Transfer: 1, Rail: "sandbox", Account: staffAccount(), Order: &order}, Actor{Role: RoleCustomer})
		w.do(RejectPayout{Payout: a}, byOwner)
		expect(t, "standing", w.standing(a), want)
	}
}
