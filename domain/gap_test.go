package domain

import "testing"

const asksAboutGap = "ask REPLACEMENT_AT_RISK/restored:A"

func (w chainWorld) restoreWithGap() { w.do(RecordGap{Since: w.now}, byPlatform) }

func (w chainWorld) stateOf(no string) PayoutState {
	w.recallAll()
	return w.m.Payouts[no].State
}

func (w chainWorld) enterCode(no string) { w.advance(no, "authorized") }

// bookLost books a payment of 10.00 whose reason is unknown.
func (w chainWorld) bookLost(order string) string {
	no := PayoutNo([16]byte{0xf0})
	w.do(BookLostPayout{Payout: no, Money: *yuan(10), Rail: "sandbox", Evidence: "a statement", OrderNo: order}, byPlatform)
	return no
}

func TestPayingAgainAfterAGapNeedsAnApproval(t *testing.T) {
	for _, state := range []string{"failed", "returned", "expired", "cancelled"} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(state)
		w.restoreWithGap()
		b := w.wantAnswer(asksAboutGap, []string{a}, replacing(a))
		w.advance(b, "sent")
		w.recallAll()
		expect(t, state+": the approved order may be repeated", w.m.MayResend(w.m.Payouts[b]), true)
		expect(t, state, w.stateOf(b), Submitted)
	}
}

// The return may have happened in the gap, and its replacement too.
func TestPaidPromiseIsInDoubtOnceItComesBack(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("paid")
	w.restoreWithGap()
	other := w.wantAnswer("yes", nil, ofAmount(3), forReason(ReasonOther))
	w.advance(other, "cancelled")
	w.report(a, "returned")
	w.wantAnswer(asksAboutGap, []string{a}, replacing(a))
}

func TestPromiseFromAfterAGapIsNotInDoubt(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.restoreWithGap()
	a := w.payoutIn("failed")
	w.wantAnswer("yes", nil, replacing(a))
}

func TestOtherTermsDoNotAvoidTheApprovalAfterAGap(t *testing.T) {
	for named, want := range map[bool]string{false: asksAboutGap, true: "no DUPLICATE_SUSPECTED/unsettled:A"} {
		w := newChainWorld(t, Policy{NameUnsettled: named})
		a := w.payoutIn("failed")
		w.restoreWithGap()
		w.wantAnswer(want, []string{a}, ofAmount(9))
	}
}

func TestGapStopsOpenPayouts(t *testing.T) {
	restoredIn := func(state string) (chainWorld, string) {
		w := newChainWorld(t, Policy{})
		no := w.payoutIn(state)
		w.restoreWithGap()
		return w, no
	}

	w, no := restoredIn("code")
	w.enterCode(no)
	expect(t, "after its code", w.stateOf(no), AwaitingApproval)

	w, no = restoredIn("code")
	w.advance(no, "cancelled")
	expect(t, "after its cancellation", w.standing(no), StandingUnpaid)

	w, no = restoredIn("authorized")
	w.do(SubmitPayout{Payout: no, Rail: "sandbox"}, byProcessor)
	expect(t, "an authorized payout", w.stateOf(no), Rejected)
	expect(t, "its promise", w.standing(no), StandingUnpaid)

	w, no = restoredIn("sent")
	expect(t, "an order without an answer may be repeated", w.m.MayResend(w.m.Payouts[no]), false)
	w.do(RecordRefused{Payout: no, Attempt: 1, Cause: CauseFunds, Code: "X"}, byProcessor)
	w.ask(replacing(no)) // it waits, which must not hide the other rules
	w.do(RetryTransfer{Payout: no, Attempt: 2}, byProcessor)
	expect(t, "a refused order", w.stateOf(no), Failed)
}

func TestApprovalDoesNotCoverTheNextGap(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	w.restoreWithGap()
	b := w.payoutIn("authorized", replacing(a))
	w.restoreWithGap()
	w.do(SubmitPayout{Payout: b, Rail: "sandbox"}, byProcessor)
	expect(t, "the replacement", w.stateOf(b), Rejected)
}

func TestLostPaymentMayHaveHadAnyReason(t *testing.T) {
	w := newChainWorld(t, Policy{})
	lost := w.bookLost("O1")
	w.restoreWithGap()
	w.wantAnswer("no DUPLICATE_SUSPECTED/order_and_reason:A", []string{lost})
	w.wantAnswer("yes", nil, onTopOf(lost))
}

func TestLostPaymentThatTurnsUpLateOpensABreak(t *testing.T) {
	for _, orders := range [][]string{{"O1"}, {"", "O1"}} {
		w := newChainWorld(t, Policy{})
		earlier := w.payoutIn("paid", ofAmount(3), forReason(ReasonOther))
		a := w.payoutIn("failed")
		w.restoreWithGap()
		b := w.payoutIn("paid", replacing(a))
		var lost string
		for _, order := range orders {
			lost = w.bookLost(order)
		}
		expect(t, "a break with the payout that did not know it", w.hasPaidTwice(lost, b), true)
		expect(t, "a break with the payout that it knew", w.hasPaidTwice(lost, earlier), false)
	}
}

func TestLostReplacementStopsTheOneThatWaits(t *testing.T) {
	for _, orders := range [][]string{{"O1"}, {"", "O1"}} {
		for amount, want := range map[int64]PayoutState{10: Rejected, 7: AwaitingApproval} {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn("failed", ofAmount(amount))
			w.restoreWithGap()
			b := w.payoutIn("approval", replacing(a), ofAmount(amount))
			for _, order := range orders {
				w.bookLost(order)
			}
			expect(t, "the waiting replacement", w.stateOf(b), want)
			expect(t, "its promise is paid", w.standing(a) == StandingPaid, want == Rejected)
		}
	}
}

func TestFollowUpMayHaveBeenPaidInTheGap(t *testing.T) {
	for _, kind := range []string{DisputeUnderpaid, DisputeOther, DisputeNotReceived} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(kind)
		w.restoreWithGap()
		b := w.wantAnswer(asksAboutGap, []string{a}, naming(a), ofAmount(6))
		w.advance(b, "failed")
		expect(t, kind+": after one approval", w.stateOf(b), Failed)
		w.wantAnswer(asksAboutGap, []string{b}, replacing(b), ofAmount(6))
	}
}

func TestLostPaymentOpensNoBreakWithAnotherCompensation(t *testing.T) {
	for _, c := range []struct {
		amount int64
		reason string
		want   bool
	}{{10, ReasonQuality, true}, {3, ReasonShipping, true}, {3, ReasonQuality, false}} {
		w := newChainWorld(t, Policy{})
		w.restoreWithGap()
		later, lost := w.payoutIn("paid"), PayoutNo([16]byte{0xf0})
		w.do(BookLostPayout{Payout: lost, Money: *yuan(c.amount), Reason: c.reason, Rail: "sandbox", Evidence: "a statement", OrderNo: "O1"}, byPlatform)
		expect(t, "a break for "+c.reason, w.hasPaidTwice(lost, later), c.want)
	}
}

func TestLostRequestSaysWhatItReplaced(t *testing.T) {
	for name, c := range map[string]struct {
		amount int64
		says   func(booking *BookLostPayout, unpaid string)
		want   Standing
	}{
		"the same amount": {10_00, func(*BookLostPayout, string) {}, StandingPaid},
		"another amount":  {8_00, func(*BookLostPayout, string) {}, StandingUnpaid},
		"additional":      {10_00, func(b *BookLostPayout, no string) { b.AdditionalTo = &[]string{no} }, StandingUnpaid},
		"a replacement":   {8_00, func(b *BookLostPayout, no string) { b.Replaces = no }, StandingPaid},
		"another order":   {8_00, func(b *BookLostPayout, no string) { b.Replaces, b.OrderNo = no, "O2" }, StandingUnpaid},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		booking := BookLostPayout{Payout: PayoutNo(commandID("lost")), Money: Money{c.amount, "CNY"}, Rail: "sandbox", Evidence: "statement", OrderNo: "O1"}
		c.says(&booking, a)
		w.do(booking, byPlatform)
		expect(t, name, w.standing(a), c.want)
	}
}
