package domain

import (
	"strings"
	"testing"
	"time"
)

const (
	asksForStatement = "ask REPLACEMENT_AT_RISK/gap_unread:"
	asksAboutAmount  = "ask REPLACEMENT_AT_RISK/gap_amount:A"
)

// loseAnHour resumes after a restore at this moment, and lets an hour pass.
func (w chainWorld) loseAnHour() RecordGap {
	gap := RecordGap{Since: w.now.Add(-time.Hour), RestoredAt: w.now}
	w.do(gap, byPlatform)
	w.now = w.now.Add(time.Hour)
	return gap
}

// readStatements checks a gap by its statements, once no lost transfer can be pending.
func (w chainWorld) readStatements(since time.Time) {
	w.now = w.now.Add(GapSettlesAfter)
	w.do(CheckGap{Since: since}, byPlatform)
}

func placedAt(at time.Time) func(*PayoutTerms) {
	return func(t *PayoutTerms) { t.Order.PlacedAt = at }
}

// wantFirstAnswer is wantAnswer for a request that is withdrawn, so that the next one is no duplicate.
func (w chainWorld) wantFirstAnswer(want, lost string, changes ...func(*PayoutTerms)) {
	w.t.Helper()
	w.advance(w.wantAnswer(want, strings.Fields(lost), changes...), "cancelled")
}

func TestOlderOrdersNeedAnApprovalUntilTheStatementIsRead(t *testing.T) {
	w := newChainWorld(t, Policy{})
	gap := w.loseAnHour()
	w.wantFirstAnswer(asksForStatement, "")
	w.wantFirstAnswer(asksForStatement, "", placedAt(gap.RestoredAt))
	w.wantFirstAnswer(asksForStatement, "", placedAt(time.Time{}))
	w.wantFirstAnswer(asksForStatement, "", func(t *PayoutTerms) { t.Order = nil })
	w.wantFirstAnswer("yes", "", placedAt(gap.RestoredAt.Add(time.Second)))

	older := placedAt(gap.Since)
	w.now = gap.RestoredAt.Add(GapSettlesAfter - time.Second) // a lost transfer may still be pending
	w.do(CheckGap{Since: gap.Since}, byPlatform)
	w.wantFirstAnswer(asksForStatement, "", older)

	w.now = gap.RestoredAt.Add(GapSettlesAfter)
	w.wantFirstAnswer(asksForStatement, "", older) // time alone reads no statement
	w.do(CheckGap{Since: gap.Since}, byPlatform)
	w.wantFirstAnswer("yes", "", older)
}

func TestOneApprovalPaysAnOlderOrder(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	w.loseAnHour()
	b := w.wantAnswer(asksAboutGap, []string{a}, replacing(a))
	w.advance(b, "paid")
	c := w.wantAnswer(asksForStatement, nil, ofAmount(3), forReason(ReasonOther))
	w.advance(c, "paid")
	expect(t, "the replacement", w.stateOf(b), Paid)
	expect(t, "the new request", w.stateOf(c), Paid)
}

func TestLostAmountNeedsAnApprovalOnOlderOrders(t *testing.T) {
	for _, bookedBeforeResuming := range []bool{true, false} {
		w := newChainWorld(t, Policy{})
		gap := RecordGap{Since: w.now.Add(-time.Hour), RestoredAt: w.now}
		w.now = w.now.Add(time.Hour)
		if bookedBeforeResuming {
			w.bookLost("")
		}
		w.do(gap, byPlatform)
		lost := w.bookLost("")
		w.readStatements(gap.Since)

		older := placedAt(gap.Since)
		w.wantFirstAnswer(asksAboutAmount, lost, older)
		w.wantFirstAnswer(asksAboutAmount, lost, older, onTopOf(lost))
		w.wantFirstAnswer("yes", lost, older, ofAmount(7))
		w.wantFirstAnswer("yes", lost, placedAt(gap.RestoredAt.Add(time.Second)))
		w.bookLost("O2")
		w.wantFirstAnswer("yes", lost, older)
	}
}

func TestApprovalNamesSeveralLostPayouts(t *testing.T) {
	for lost, want := range map[byte]int{2: 2, maxNamedLost + 1: maxNamedLost} {
		w := newChainWorld(t, Policy{})
		for i := range lost {
			w.do(BookLostPayout{Payout: PayoutNo([16]byte{0xf0, i}), Money: *yuan(10), Rail: "sandbox", Evidence: "a statement"}, byPlatform)
		}
		no, _ := w.ask()
		expect(t, "named payouts", len(w.m.Payouts[no].Excess), want)
	}
}

func TestManualCheckCoversOnlyWhatWasKnown(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.loseAnHour()
	w.do(CheckGap{Since: w.now, Manual: true}, byPlatform) // no statement covers the gap
	w.wantFirstAnswer("yes", "")

	lost := w.bookLost("")
	w.wantFirstAnswer(asksAboutAmount, lost)
	w.do(CheckGap{Manual: true}, byPlatform)
	w.wantFirstAnswer("yes", lost)
}

func TestLaterStatementsLeaveAnEarlierGapUnread(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.loseAnHour()
	lost := w.bookLost("")
	w.now = w.now.Add(time.Hour)
	second := w.loseAnHour()
	between := placedAt(second.Since)
	w.readStatements(second.Since)
	w.wantFirstAnswer(asksForStatement, "", between)
	w.readStatements(first.Since)
	w.wantFirstAnswer("yes", lost, between)
	w.wantFirstAnswer(asksAboutAmount, lost, placedAt(first.Since))
}

func TestRepeatedLostPayoutOpensABreakOnceItIsPlaced(t *testing.T) {
	for name, repeat := range map[string]func(chainWorld) string{
		"before the statement": func(w chainWorld) string { return w.payoutIn("paid") },
		"after the statement": func(w chainWorld) string {
			w.bookLost("")
			return w.payoutIn("paid")
		},
		"still at the provider": func(w chainWorld) string {
			w.bookLost("")
			return w.payoutIn("sent")
		},
		"declared additional": func(w chainWorld) string { return w.payoutIn("paid", onTopOf(w.bookLost(""))) },
		"after a manual check": func(w chainWorld) string {
			w.bookLost("")
			w.do(CheckGap{Manual: true}, byPlatform)
			return w.payoutIn("paid")
		},
	} {
		for order, want := range map[string]int{"O1": 1, "O2": 0} {
			w := newChainWorld(t, Policy{})
			w.payoutIn("paid", ofAmount(3), forReason(ReasonOther)) // the lost request knew this one
			w.loseAnHour()
			repeated := repeat(w)
			lost := w.bookLost("")
			w.bookLost(order)
			expect(t, name+": breaks for order "+order, len(w.m.Breaks), want)
			expect(t, name+": it names both", w.hasPaidTwice(lost, repeated), want > 0)
		}
	}
}

func TestTwoLostPayoutsOfAnOrderOpenNoBreak(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.loseAnHour()
	w.bookLost("")
	w.do(BookLostPayout{Payout: PayoutNo(commandID("second")), Money: *yuan(10), Rail: "sandbox", Evidence: "a statement", OrderNo: "O1"}, byPlatform)
	w.bookLost("O1")
	expect(t, "breaks", len(w.m.Breaks), 0)
}

func TestReplayKeepsWhatEachReleaseAskedAboutALostPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	lost := w.bookLost("")
	terms, meta := w.terms("10.00"), Meta{ID: commandID("repeat"), Actor: byAgent("amy"), EffectiveAt: w.now}

	suspected := Failure{Rule: RuleDuplicateSuspected, Name: lostPayoutName, Earlier: lost}
	refused, _ := ReplayRequest(w.m, &terms, []Failure{suspected}, meta)
	expect(t, "a refusal of 0.8.0", answer([]Event{refused}, map[string]string{lost: "A"}), "no DUPLICATE_SUSPECTED/lost_payout:A")
	for want, recorded := range map[string][]Failure{ConfirmBySMS: nil, ConfirmByApproval: {atRisk(riskGapAmount, lost)}} {
		requested, _ := ReplayRequest(w.m, &terms, recorded, meta)
		expect(t, "the confirmation", requested.(PayoutRequested).Confirm, want)
	}
}

// A transfer that was pending during the gap first appears in a later statement.
func TestUnbookedPaymentNeedsAnApprovalAfterAGap(t *testing.T) {
	t.Parallel()
	const asks = "ask REPLACEMENT_AT_RISK/gap_line:"
	lost := PayoutNo([16]byte{0xf0})
	for _, c := range []struct {
		gap, dated               bool
		reference, outcome, want string
	}{
		{true, true, lost, LinePaid, asks},
		{true, false, lost + "R2", LinePaid, asks},
		{true, true, "INVOICE7", LinePaid, "yes"},
		{true, true, lost, LineReturned, "yes"},
		{false, true, lost, LinePaid, "yes"},
	} {
		w := newChainWorld(t, Policy{})
		if c.gap {
			w.readStatements(w.loseAnHour().Since)
		}
		line := StatementLine{Reference: c.reference, Money: *yuan(10), Outcome: c.outcome}
		settled, later := w.now.Add(-time.Hour), c.want
		if c.dated {
			line.SettledAt, later = settled, "yes"
		}
		w.do(ImportStatement{Statement: "S", Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: []StatementLine{line}}, byPlatform)
		expect(t, "breaks", len(w.m.Breaks), 1)
		w.now = w.now.Add(2 * day24)
		w.wantFirstAnswer(c.want, "", placedAt(settled.Add(time.Hour)))
		w.wantFirstAnswer(later, "", placedAt(w.now))
		w.wantFirstAnswer("yes", "", ofAmount(7))
		w.do(CloseBreak{Break: BreakID("S", 1), Resolution: ResolvedRailCorrected}, byPlatform)
		w.wantFirstAnswer("yes", "")
	}
}
