package domain

import "testing"

func TestOnlyThePlatformLiftsTheCountForTheMerchantsOwnCase(t *testing.T) {
	t.Parallel()
	for judge, ownersApproval := range map[Actor]string{byOwner: "CommandRefused ROLE_FORBIDDEN", byPlatform: "PayoutApproved SMSChallengeIssued"} {
		w, no := fullOrder(t, DisputeUnderpaid, 15, byOwner, judge)
		expect(t, "unrelated", w.answerTo(forReason(ReasonOther), ofAmount(15)), refusesByCount)
		expect(t, "more", w.answerTo(naming(no), ofAmount(16)), refusesByCount)
		rest := w.payoutIn("approval", naming(no), ofAmount(15))
		expect(t, "the owner's right", w.m.ApprovalRights(w.payout(rest), Meta{Actor: byOwner}, "", nil).Approve, judge == byPlatform)
		expect(t, "the owner's approval", w.eventsOf(ApprovePayout{Payout: rest}, byOwner), ownersApproval)
		w.do(ApprovePayout{Payout: rest}, byPlatform)
		w.advance(rest, "paid")
		expect(t, "owed once it is paid", w.owesRest(no), false)
	}
}

func TestOnlyThePlatformLiftsTheAgeForTheMerchantsOwnCase(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{OrderWindowDays: 1})
	completed := w.now
	old := func(t *PayoutTerms) { t.Order.CompletedAt = completed }
	no := w.payoutIn("paid", old)
	w.upholdOwn(no, 1)
	w.now = w.now.Add(2 * day24)
	expect(t, "needs the platform", w.payout(w.payoutIn("approval", old, naming(no), ofAmount(15))).NeedsPlatform(), true)
}

// upholdOwn lets the owner find that 15.00 is missing, in the payout's nth case.
func (w chainWorld) upholdOwn(no string, n int) {
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, byOwner)
	w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, n), Outcome: DisputeUpheld, FollowUp: NoFollowUp, Reason: "owed"}, byOwner)
}

func TestTheOwnerStillApprovesWhatNeedsNoCaseOfTheirOwn(t *testing.T) {
	t.Parallel()
	listed := newChainWorld(t, Policy{OrderCountMax: 1, ApprovalRules: []Rule{RuleOrderCountExceeded}})
	no := listed.payoutIn("paid")
	listed.upholdOwn(no, 1)
	expect(t, "a limit that approvals lift anyway", listed.payout(listed.payoutIn("approval", naming(no), ofAmount(15))).NeedsPlatform(), false)

	w, no := fullOrder(t, DisputeUnderpaid, 15, byOwner, byOwner)
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Side: SideCustomer}, byPlatform)
	expect(t, "the customer's open case", w.payout(w.payoutIn("approval", naming(no), ofAmount(15))).NeedsPlatform(), false)
}

func TestWaitingRestOfAnOwnCaseStopsAfterALaterCase(t *testing.T) {
	t.Parallel()
	w, no := fullOrder(t, DisputeUnderpaid, 15, byOwner, byOwner)
	rest := w.payoutIn("approval", naming(no), ofAmount(15))
	w.upholdOwn(no, 2)
	expect(t, "its approval", w.eventsOf(ApprovePayout{Payout: rest}, byPlatform), "CommandRefused REPLACEMENT_FORBIDDEN")
}
