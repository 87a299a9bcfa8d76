package domain

import (
	"errors"
	"testing"
)

// upheldAs returns a paid payout about which a case was upheld.
func (w chainWorld) upheldAs(kind string) string {
	no := w.disputed(kind)
	w.uphold(no, ResolveDispute{})
	return no
}

func (w chainWorld) recordArrival(no string) []Event {
	events := w.do(RecordArrival{Payout: no, Evidence: "she found it"}, byPlatform)
	w.recallAll()
	return events
}

func TestArrivalTakesAFindingBack(t *testing.T) {
	for _, kind := range []string{DisputeNotReceived, DisputeWrongPayee} {
		t.Run(kind, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.upheldAs(kind)
			wallet := w.m.Wallet
			w.recordArrival(a)
			expect(t, "standing", w.standing(a), StandingPaid)
			expect(t, "unpaid", w.m.Payouts[a].IsUnpaid(w.now), false)
			expect(t, "wallet", w.m.Wallet, wallet)
			expect(t, "a repeat's events", len(w.recordArrival(a)), 0)
			w.wantAnswer("no REPLACEMENT_FORBIDDEN/paid:A", []string{a}, replacing(a))
			w.wantAnswer("yes", nil, onTopOf(a), ofAmount(2))
		})
	}
}

func TestArrivalOutlastsAFalseReturn(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.upheldAs(DisputeNotReceived)
	w.recordArrival(a)
	w.do(RecordReturned{Payout: a, Evidence: "a letter"}, byPlatform)
	w.do(ReverseReturn{Payout: a, Evidence: "it was about another"}, byPlatform)
	expect(t, "standing", w.standing(a), StandingPaid)
}

func TestArrivalStopsOrReportsAResend(t *testing.T) {
	for state, want := range map[string]struct {
		state     PayoutState
		paidTwice bool
	}{
		"approval": {Rejected, false}, "authorized": {Rejected, false}, "sent": {Submitted, true}, "paid": {Paid, true}, "failed": {Failed, false},
	} {
		t.Run(state, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.upheldAs(DisputeNotReceived)
			b := w.payoutIn(state, replacing(a))
			w.recordArrival(a)
			expect(t, "the resend", w.m.Payouts[b].State, want.state)
			expect(t, "the resend is listed", w.m.Payouts[b].IsUnpaid(w.now), false)
			expect(t, "paid twice", w.m.breakBetween(a, b) != "", want.paidTwice)
		})
	}
}

func TestArrivalAfterAClosingOpensABreak(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.upheldAs(DisputeNotReceived)
	w.do(CloseUnpaid{Payouts: &[]string{a}, Why: "a voucher"}, byOwner)
	w.recordArrival(a)
	expect(t, "break", w.m.Breaks[BreakID(a, 1)].Kind, BreakPaidAfterClosed)
}

// The finding had freed the order's limit, and another compensation is waiting to use it.
func TestArrivalCountsAgainstAWaitingPayout(t *testing.T) {
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	a := w.upheldAs(DisputeWrongPayee)
	b := w.payoutIn("authorized", onTopOf(a), ofAmount(2), func(t *PayoutTerms) { t.Payee = "pa-other" })
	w.recordArrival(a)
	w.do(SubmitPayout{Payout: b, Rail: "sandbox"}, byProcessor)
	w.recallAll()
	expect(t, "the second compensation", w.m.Payouts[b].State, Rejected)
}

func TestLaterCaseChangesNoFinding(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.upheldAs(DisputeNotReceived)
	w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byPlatform)
	w.do(ResolveDispute{Payout: a, Dispute: DisputeID(a, 2), Outcome: DisputeDismissed, Reason: "a repeat"}, byPlatform)
	expect(t, "standing", w.standing(a), StandingUnpaid)
}

func TestArrivalIsNotRecorded(t *testing.T) {
	upheld := func(w chainWorld) string { return w.upheldAs(DisputeNotReceived) }
	for name, c := range map[string]struct {
		payout   func(chainWorld) string
		by       Actor
		evidence string
		want     string // the rule, or the invalid field
	}{
		"without evidence":     {upheld, byPlatform, "", "evidence"},
		"by the owner":         {upheld, byOwner, "a call", string(RuleRoleForbidden)},
		"of an unknown payout": {func(chainWorld) string { return "P9" }, byPlatform, "a call", string(RulePayoutMissing)},
		"of a returned payout": {func(w chainWorld) string { return w.payoutIn("returned") }, byPlatform, "a call", string(RulePayoutStateForbidden)},
		"during a case":        {func(w chainWorld) string { return w.disputed(DisputeNotReceived) }, byPlatform, "a call", "payout_no"},
		"after a repayment": {func(w chainWorld) string {
			no := w.disputed(DisputeWrongPayee)
			w.uphold(no, ResolveDispute{Recovered: yuan(4), RepaidBy: repaidByHolder})
			return no
		}, byPlatform, "a call", "payout_no"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			events, err := w.try(RecordArrival{Payout: c.payout(w), Evidence: c.evidence}, c.by, w.nextName())
			var got string
			if invalid, ok := errors.AsType[*Invalid](err); ok {
				got = invalid.Field
			} else if failures := failuresOf(events); failures != nil {
				got = string(failures[0].Rule)
			}
			expect(t, "refusal", got, c.want)
		})
	}
}
