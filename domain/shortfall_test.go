package domain

import (
	"fmt"
	"testing"
)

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

func TestReplacedFollowUpKeepsItsOpenUnderpaidCase(t *testing.T) {
	for name, c := range map[string]struct {
		followUp func(w chainWorld, no string) string
		kept     bool
	}{
		"open": {func(w chainWorld, no string) string { return w.payoutIn("failed", naming(no), ofAmount(18)) }, true},
		"resolved": {func(w chainWorld, no string) string {
			failed := w.payoutIn("failed", naming(no), ofAmount(18))
			w.uphold(no, ResolveDispute{})
			return failed
		}, false},
		"opened again": {func(w chainWorld, no string) string {
			failed := w.payoutIn("failed", naming(no), ofAmount(18))
			w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeDismissed}, byPlatform)
			w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(18)}, byPlatform)
			expect(t, "the second case is open", w.m.openCase(no) != nil, true)
			return failed
		}, false},
		"no follow-up": {func(w chainWorld, _ string) string {
			return w.payoutIn("failed", forReason(ReasonQuality), ofAmount(18))
		}, false},
	} {
		w := newChainWorld(t, Policy{})
		no := w.underpaid()
		again, events := w.ask(replacing(c.followUp(w, no)), ofAmount(18), forReason(ReasonQuality))
		requested, _ := events[0].(PayoutRequested)
		expect(t, name+": accepted", requested.Payout, again)
		expect(t, name+": names the disputed payout", requested.Earlier == no, c.kept)
		if c.kept {
			w.recallAll()
			expect(t, "the case's follow-up", w.m.openCase(no).FollowUp, again)
		}
	}
}

func TestReplacedFollowUpKeepsTheEarlierPayoutThatItNames(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	other := w.payoutIn("paid", forReason(ReasonActivity), ofAmount(4))
	failed := w.payoutIn("failed", naming(no), ofAmount(18))
	_, events := w.ask(replacing(failed), naming(other), onTopOf(no), ofAmount(18))
	requested, _ := events[0].(PayoutRequested)
	expect(t, "the earlier payout", requested.Earlier, other)
}

func TestDismissalLeavesNoRest(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeDismissed}, byPlatform)
	expect(t, "owed", w.owesRest(no), false)
}

func (w chainWorld) missing(no string) int64 {
	w.recallAll()
	missing, _ := w.m.RestOwed(no)
	return missing.Minor / 100
}

func TestLinkedFollowUpCountsForItsAmount(t *testing.T) {
	unnamed := forReason(ReasonQuality)
	for name, c := range map[string]struct {
		linked  func(w chainWorld, no string) string
		missing int64
	}{
		"all of it":    {func(w chainWorld, no string) string { return w.payoutIn("paid", naming(no), ofAmount(18)) }, 0},
		"a part":       {func(w chainWorld, no string) string { return w.payoutIn("paid", naming(no), ofAmount(5)) }, 13},
		"unnamed":      {func(w chainWorld, _ string) string { return w.payoutIn("paid", unnamed, ofAmount(18)) }, 0},
		"unnamed part": {func(w chainWorld, _ string) string { return w.payoutIn("paid", unnamed, ofAmount(5)) }, 13},
		"the second of two": {func(w chainWorld, no string) string {
			return w.payoutIn("paid", onTopOf(no, w.payoutIn("paid", naming(no), ofAmount(5))), ofAmount(6))
		}, 7},
		"in its place": {func(w chainWorld, no string) string {
			w.report(no, "returned")
			return w.payoutIn("paid", replacing(no), ofAmount(18))
		}, 10},
	} {
		w := newChainWorld(t, Policy{})
		no := w.underpaid()
		linked := c.linked(w, no)
		w.uphold(no, ResolveDispute{FollowUp: linked})
		expect(t, name, w.missing(no), c.missing)
		if c.missing > 0 {
			w.payoutIn("paid", onTopOf(no, linked), ofAmount(c.missing), forReason(ReasonActivity))
		}
		expect(t, name+", owed in the end", w.owesRest(no), false)
	}
}

func TestLinkedFollowUpFromBeforeTheComplaint(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	earlier := w.payoutIn("paid", forReason(ReasonOther), ofAmount(4))
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(6)}, byPlatform)
	w.uphold(no, ResolveDispute{FollowUp: earlier})
	expect(t, "missing", w.missing(no), 2)
	w.report(earlier, "returned")
	expect(t, "missing after its return", w.missing(no), 6)
	w.payoutIn("paid", replacing(earlier), forReason(ReasonOther), ofAmount(6))
	expect(t, "owed after its replacement", w.owesRest(no), false)
}

func TestPayoutTowardARestBesideAnother(t *testing.T) {
	const asks = "ask REPLACEMENT_AT_RISK/unrecorded:A"
	other := func(state string) func(chainWorld, string) string {
		return func(w chainWorld, _ string) string { return w.payoutIn(state, forReason(ReasonQuality), ofAmount(7)) }
	}
	for name, c := range map[string]struct {
		since func(w chainWorld, no string) string
		want  string
	}{
		"nothing":      {func(chainWorld, string) string { return "" }, "yes"},
		"paid":         {other("paid"), asks},
		"sent":         {other("sent"), asks},
		"waiting":      {other("code"), asks},
		"failed":       {other("failed"), "yes"},
		"a named part": {func(w chainWorld, no string) string { return w.payoutIn("paid", onTopOf(no), ofAmount(7)) }, "yes"},
	} {
		for _, upheld := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/", upheld), func(t *testing.T) {
				w := newChainWorld(t, Policy{})
				no := w.underpaid()
				if upheld {
					w.uphold(no, ResolveDispute{})
				}
				since := []string{c.since(w, no)}
				w.wantAnswer(c.want, since, naming(no), ofAmount(11), forReason(ReasonActivity))
			})
		}
	}
}

func TestAnotherPayoutWhileTheRestWaits(t *testing.T) {
	for named, want := range map[bool]PayoutState{false: AwaitingApproval, true: Authorized} {
		w := newChainWorld(t, Policy{})
		no := w.underpaid()
		w.uphold(no, ResolveDispute{})
		rest := w.payoutIn("code", onTopOf(no), ofAmount(18))
		terms := []func(*PayoutTerms){forReason(ReasonQuality), ofAmount(7)}
		if named {
			terms = append(terms, onTopOf(rest))
		}
		w.payoutIn("paid", terms...)
		w.do(ConfirmSMS{Payout: rest, Code: "123456"}, byAgent("amy"))
		w.do(CompareSMS{Payout: rest, Challenge: w.payout(rest).Challenge.ID, Attempt: 1, Matched: true}, byAgent("amy"))
		expect(t, "after its code", w.payout(rest).State, want)
	}
}

func TestReplacementOfARestBesideAnother(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	w.uphold(no, ResolveDispute{})
	other := w.payoutIn("paid", forReason(ReasonQuality), ofAmount(7))
	rest := w.payoutIn("failed", onTopOf(no), ofAmount(18))
	w.wantAnswer("ask REPLACEMENT_AT_RISK/unrecorded:A", []string{other}, replacing(rest), ofAmount(18))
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

func TestRestCannotBeClosedWhileItsPayoutWaits(t *testing.T) {
	for name, c := range map[string]struct {
		state string
		terms func(no string) func(*PayoutTerms)
		want  string
	}{
		"waiting":   {"code", naming, "CommandRefused REPLACEMENT_FORBIDDEN"},
		"failed":    {"failed", naming, "DisputeSettled"},
		"unrelated": {"code", func(string) func(*PayoutTerms) { return forReason(ReasonQuality) }, "DisputeSettled"},
	} {
		w := newChainWorld(t, Policy{})
		no := w.underpaid()
		w.uphold(no, ResolveDispute{})
		w.payoutIn(c.state, c.terms(no), ofAmount(18))
		expect(t, name, w.eventsOf(CloseUnpaid{Payouts: &[]string{DisputeID(no, 1)}, Why: "a voucher"}, byOwner), c.want)
	}
}

func TestSecondPartOfARestIsNoDuplicate(t *testing.T) {
	for amount, want := range map[int64]string{12: "yes", 13: "no DUPLICATE_SUSPECTED/order_and_reason:A"} {
		w := newChainWorld(t, Policy{DuplicateMinutes: 10})
		no := w.payoutIn("paid")
		w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(18)}, byPlatform)
		part := w.payoutIn("paid", naming(no), ofAmount(6))
		w.uphold(no, ResolveDispute{FollowUp: part})
		w.wantAnswer(want, []string{part}, onTopOf(no), ofAmount(amount))
	}
}

func TestOnlyUnpaidPayoutsWouldLowerARest(t *testing.T) {
	w := newChainWorld(t, Policy{})
	no := w.underpaid()
	w.uphold(no, ResolveDispute{})
	paid := w.payoutIn("paid", naming(no), ofAmount(7))
	sent := w.payoutIn("sent", onTopOf(no, paid), ofAmount(11))
	w.recallAll()
	expect(t, "the payouts", fmt.Sprint(w.m.PayoutsTowardRest(no)), fmt.Sprint(map[string]int64{sent: 11_00}))
}
