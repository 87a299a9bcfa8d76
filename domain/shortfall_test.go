package domain

import "testing"

// underpaid is a payout of 10.00 with an open complaint that 18.00 is missing.
func (w chainWorld) underpaid() string {
	no := w.payoutIn("paid")
	w.payoutIn("paid", onTopOf(no), ofAmount(20), forReason(ReasonOther)) // before the complaint, so not its rest
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(1)}, byOwner)
	w.do(OpenDispute{Payout: no, Claimed: yuan(18)}, byPlatform)
	w.do(OpenDispute{Payout: no, Claimed: yuan(2)}, byPlatform)
	w.now = w.now.Add(day24)
	return no
}

func (w chainWorld) owesRest(no string) bool {
	w.recallAll()
	return w.m.owedFor(no) != nil
}

func TestRestIsOwedUntilItIsPaid(t *testing.T) {
	for name, c := range map[string]struct {
		pay  func(w chainWorld, no string)
		owed bool
	}{
		"nothing":     {func(chainWorld, string) {}, true},
		"the rest":    {func(w chainWorld, no string) { w.payoutIn("paid", naming(no), ofAmount(18)) }, false},
		"up to 18.00": {func(w chainWorld, no string) { w.payoutIn("paid", onTopOf(no), ofAmount(8)) }, true},
		"a part":      {func(w chainWorld, no string) { w.payoutIn("paid", naming(no), ofAmount(17)) }, true},
		"not yet":     {func(w chainWorld, no string) { w.payoutIn("sent", naming(no), ofAmount(18)) }, true},
		"unrelated":   {func(w chainWorld, _ string) { w.payoutIn("paid", forReason(ReasonQuality), ofAmount(18)) }, true},
		"two parts": {func(w chainWorld, no string) {
			w.payoutIn("paid", onTopOf(no, w.payoutIn("paid", naming(no), ofAmount(17))), ofAmount(1))
		}, false},
		"at the second attempt": {func(w chainWorld, no string) {
			w.payoutIn("paid", replacing(w.payoutIn("failed", naming(no), ofAmount(18))), ofAmount(18))
		}, false},
		"with the returned payout": {func(w chainWorld, no string) {
			w.report(no, "returned")
			w.payoutIn("paid", replacing(no), ofAmount(28))
		}, false},
	} {
		w := newChainWorld(t, Policy{})
		no := w.underpaid()
		w.uphold(no, ResolveDispute{})
		c.pay(w, no)
		expect(t, name+", after the outcome", w.owesRest(no), c.owed)

		w = newChainWorld(t, Policy{})
		no = w.underpaid()
		c.pay(w, no)
		w.uphold(no, ResolveDispute{FollowUp: NoFollowUp})
		expect(t, name+", before the outcome", w.owesRest(no), c.owed)
	}
}

func TestOutcomesThatLeaveNoRest(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	w.uphold(no, ResolveDispute{FollowUp: w.payoutIn("paid", naming(no), ofAmount(5))})
	expect(t, "linked to a smaller follow-up", w.owesRest(no), false)
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid}, byOwner)
	w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 2), Outcome: DisputeDismissed}, byOwner)
	expect(t, "dismissed", w.owesRest(no), false)
}

func TestClosingTheRest(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	w.uphold(no, ResolveDispute{})
	again := func(n int, kind string) string {
		w.do(OpenDispute{Payout: no, Kind: kind}, byOwner)
		return w.eventsOf(ResolveDispute{Payout: no, Dispute: DisputeID(no, n), Outcome: DisputeUpheld}, byOwner)
	}
	closing := func(n int) Command {
		return CloseUnpaid{Payouts: &[]string{DisputeID(no, n), DisputeID(no, n)}, Why: "a voucher"}
	}
	expect(t, "another kind of case", again(2, DisputeOther), "DisputeResolved")
	expect(t, "the same kind", again(3, DisputeUnderpaid), "DisputeSettled DisputeResolved")
	expect(t, "the earlier case", w.eventsOf(closing(1), byPlatform), "")
	expect(t, "by an agent", w.eventsOf(closing(3), byAgent("amy")), "CommandRefused OWNER_ONLY")
	expect(t, "by the owner", w.eventsOf(closing(3), byOwner), "DisputeSettled")
	expect(t, "owed afterwards", w.owesRest(no), false)
}
