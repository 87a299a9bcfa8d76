package domain

import (
	"cmp"
	"strings"
	"testing"
)

func TestOnlyClosingEndsADebt(t *testing.T) {
	for chain, want := range map[string]bool{
		"cancelled":                  false,
		"failed cancelled":           true,
		"failed cancelled cancelled": true,
		"closed cancelled cancelled": true, // the approval has lifted the closing
		"closed rejected rejected":   false,
		"closed failed cancelled":    true,
		"failed closed rejected":     false,
	} {
		w, last := newChainWorld(t, Policy{}), ""
		for state := range strings.FieldsSeq(chain) {
			last = w.payoutIn(state, replacing(last))
		}
		if got := w.m.Payouts[last].IsUnpaid(w.now); got != want {
			t.Errorf("%s: the last payout is unpaid: %t", chain, got)
		}
	}
}

func TestClosingTheServiceHidesNoCustomer(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("code", ofAmount(3), forReason(ReasonOther))
	replacement := w.payoutIn("code", replacing(w.payoutIn("failed")))
	w.do(CloseService{}, byOwner)
	expect(t, "a first payout is unpaid", w.m.Payouts[first].IsUnpaid(w.now), true)
	expect(t, "a replacement is unpaid", w.m.Payouts[replacement].IsUnpaid(w.now), true)
}

func TestDecliningAfterACorrectionOfTheOrder(t *testing.T) {
	for name, c := range map[string]struct {
		correct func(*OrderFacts)
		unpaid  bool
	}{
		"unchanged":        {func(*OrderFacts) {}, false},
		"refunded":         {func(o *OrderFacts) { o.State = OrderRefunded }, false},
		"another account":  {func(o *OrderFacts) { o.Payee = "corrected" }, true},
		"another customer": {func(o *OrderFacts) { o.Customer = "corrected" }, true},
	} {
		w := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}})
		rejected := w.payoutIn("approval")
		cancelled := w.payoutIn("approval", ofAmount(11), forReason(ReasonOther))
		order := w.terms("10.00").Order
		c.correct(order)
		w.do(RejectPayout{Payout: rejected, Order: order}, byOwner)
		w.do(CancelPayout{Payout: cancelled, Order: order}, byOwner)
		w.recallAll()
		expect(t, name+", rejected", w.m.Payouts[rejected].IsUnpaid(w.now), c.unpaid)
		expect(t, name+", cancelled", w.m.Payouts[cancelled].IsUnpaid(w.now), c.unpaid)
	}
}

func TestCancellingWhileTheMoneyIsOwed(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("authorized", ofAmount(3), forReason(ReasonOther))
	w.do(CancelPayout{Payout: first, StillUnpaid: true}, byOwner)
	expect(t, "a first payout is unpaid", w.m.Payouts[first].IsUnpaid(w.now), true)
	replacement := w.payoutIn("approval", replacing(w.payoutIn("closed")))
	w.do(CancelPayout{Payout: replacement, StillUnpaid: true}, byOwner)
	expect(t, "the replacement of a closed payout is unpaid", w.m.Payouts[replacement].IsUnpaid(w.now), false)
}

// The payouts of a chain are for 10.00, 11.00 and so on, and each needs an approval.
func TestTakingBackMakesNoDebt(t *testing.T) {
	for chain, want := range map[string]struct {
		unpaid bool
		due    int64
	}{
		"cancelled rejected":            {false, 11},
		"rejected cancelled cancelled":  {false, 12},
		"overlooked rejected":           {false, 11},
		"overlooked cancelled":          {true, 10},
		"overlooked cancelled rejected": {false, 12},
		"overlooked rejected cancelled": {false, 12},
		"expired rejected":              {true, 10}, // after its approval
		"failed overlooked rejected":    {true, 11},
		"cancelled failed rejected":     {true, 11},
	} {
		w, last := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}}), ""
		for i, state := range strings.Fields(chain) {
			last = w.payoutIn(state, replacing(last), ofAmount(int64(10+i)))
		}
		expect(t, chain+": unpaid", w.standing(last) == StandingUnpaid, want.unpaid)
		s := w.m.PromiseOf(w.payout(last)).Summary(w.now)
		expect(t, chain+": due", cmp.Or(s.Due, s.Promised), *yuan(want.due))
	}
}

func TestCodeThatExpiresBeforeItsApproval(t *testing.T) {
	w := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}, CodeBeforeApproval: true})
	again := w.payoutIn("authorized", replacing(w.payoutIn("expired")))
	w.advance(again, "rejected")
	expect(t, "standing", w.standing(again), StandingClosed)
}

func TestCancellingSeveral(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("code")
	b := w.payoutIn("code", onTopOf(a))
	sent := w.payoutIn("sent", onTopOf(b))
	with := func(others ...string) string { return w.eventsOf(CancelPayout{Payout: a, Others: &others}, byOwner) }
	expect(t, "too many", with(make([]string, 201)...), "invalid others")
	expect(t, "with one that is sent", with(b, sent), "CommandRefused PAYOUT_STATE_FORBIDDEN")
	expect(t, "with repetitions", with(a, b, b), "PayoutCancelled PayoutCancelled")
	expect(t, "again", with(b), "")
}

func TestUpheldCaseMakesAWithdrawnPayoutADebt(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("cancelled")
	second := w.payoutIn("code", replacing(first))
	w.do(OpenDispute{Payout: first, Kind: DisputeNotReceived}, byPlatform)
	w.uphold(first, ResolveDispute{})
	w.advance(second, "cancelled")
	expect(t, "standing", w.standing(first), StandingUnpaid)
}

func TestRejectionWithoutAChoiceLeavesADebt(t *testing.T) {
	w := newChainWorld(t, Policy{AmountMax: yuan(5), ApprovalRules: []Rule{RuleAmountAboveMax}})
	second := w.payoutIn("approval", replacing(w.payoutIn("overlooked")))
	w.do(SuspendService{}, byOwner)
	w.advance(second, "rejected")
	w.do(ResumeService{}, byOwner)
	expect(t, "standing", w.standing(w.payoutIn("rejected", replacing(second))), StandingUnpaid)
}
