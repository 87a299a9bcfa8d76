package domain

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// lateEvidence is about an original A and its replacement B. Each line has the state of A, the state
// that B has reached, what the provider then reports, and the result: the two states, the payouts
// that count as unpaid two days later, and whether a PAID_TWICE break is open.
const lateEvidence = `
	failed    code        -                      FAILED    AWAITING_SMS  -   -
	failed    code        A:paid                 PAID      REJECTED      -   -
	failed    authorized  A:paid                 PAID      REJECTED      -   -
	failed    sent        -                      FAILED    SUBMITTED     B   -
	failed    sent        A:paid                 PAID      SUBMITTED     -   break
	failed    unknown     A:paid                 PAID      UNKNOWN       -   break
	failed    paid        -                      FAILED    PAID          -   -
	failed    paid        A:paid                 PAID      PAID          -   break
	failed    failed      -                      FAILED    FAILED        B   -
	failed    failed      A:paid                 PAID      FAILED        -   -
	failed    failed      B:paid                 FAILED    PAID          -   -
	failed    returned    -                      FAILED    RETURNED      B   -
	failed    returned    A:paid                 PAID      RETURNED      -   -
	failed    expired     -                      FAILED    EXPIRED       B   -
	failed    expired     A:paid                 PAID      EXPIRED       -   -
	failed    cancelled   -                      FAILED    CANCELLED     B   -
	failed    sent        A:paid,B:paid          PAID      PAID          -   break
	failed    sent        A:paid,B:failed        PAID      FAILED        -   -
	failed    sent        A:paid,B:failed,B:paid PAID      PAID          -   break
	failed    sent        A:paid,A:returned      RETURNED  SUBMITTED     A   -
	failed    paid        A:paid,A:returned      RETURNED  PAID          -   -
	failed    paid        A:paid,B:returned      PAID      RETURNED      -   -
	failed    paid        A:paid,B:returned,A:returned RETURNED RETURNED A   -
	failed    code        A:paid,A:returned      RETURNED  REJECTED      A   -
	failed    doubted     A:paid                 PAID      FAILED        -   -
	failed    doubted     A:paid,B:paid          PAID      PAID          -   break
	expired   code        A:paid                 PAID      REJECTED      -   -
	expired   paid        A:paid                 PAID      PAID          -   break
	cancelled code        A:paid                 PAID      REJECTED      -   -
	cancelled paid        A:paid                 PAID      PAID          -   break
	returned  code        -                      RETURNED  AWAITING_SMS  -   -
	returned  paid        -                      RETURNED  PAID          -   -
	returned  failed      -                      RETURNED  FAILED        B   -
	closed    paid        -                      FAILED    PAID          -   -
	doubted   approval    A:paid                 PAID      REJECTED      -   -
	doubted   rejected    -                      FAILED    REJECTED      B   -
	doubted   cancelled   -                      FAILED    CANCELLED     B   -
	doubted   rejected    A:paid                 PAID      REJECTED      -   -
	failed    cancelled   A:paid                 PAID      CANCELLED     -   -
	returned  cancelled   -                      RETURNED  CANCELLED     B   -
	expired   cancelled   -                      EXPIRED   CANCELLED     B   -
	closed    cancelled   -                      FAILED    CANCELLED     B   -
	closed    rejected    -                      FAILED    REJECTED      -   -
	sent      cancelled   -                      SUBMITTED CANCELLED     A   -
	doubted   paid        -                      FAILED    PAID          -   -
	doubted   paid        A:paid                 PAID      PAID          -   break
	sent      approval    -                      SUBMITTED AWAITING_APPROVAL A -
	sent      rejected    -                      SUBMITTED REJECTED      A   -
	sent      approval    A:paid                 PAID      REJECTED      -   -
	sent      approval    A:failed               FAILED    AWAITING_APPROVAL - -
	sent      sent        -                      SUBMITTED SUBMITTED     B   -
	sent      sent        A:paid                 PAID      SUBMITTED     -   break
	sent      sent        A:failed               FAILED    SUBMITTED     B   -
	sent      paid        -                      SUBMITTED PAID          -   break
	sent      paid        A:paid                 PAID      PAID          -   break
	sent      paid        A:failed               FAILED    PAID          -   -
	sent      paid        B:returned             SUBMITTED RETURNED      B   -
	sent      paid        B:returned,A:failed    FAILED    RETURNED      B   -
	sent      failed      -                      SUBMITTED FAILED        B   -
	sent      failed      A:failed               FAILED    FAILED        B   -
	sent      expired     -                      SUBMITTED EXPIRED       A   -
`

func TestLateEvidence(t *testing.T) {
	for line := range strings.Lines(strings.TrimSpace(lateEvidence)) {
		cells := strings.Fields(line)
		for _, channel := range []string{"report", "statement"} {
			t.Run(channel+" "+strings.Join(cells[:3], " "), func(t *testing.T) {
				w := newChainWorld(t, Policy{})
				a := w.payoutIn(cells[0])
				b := w.payoutIn(cells[1], replacing(a), ofAmount(12), forReason(ReasonQuality))
				for evidence := range strings.SplitSeq(strings.Trim(cells[2], "-"), ",") {
					name, outcome, _ := strings.Cut(evidence, ":")
					no := map[string]string{"A": a, "B": b}[name]
					switch {
					case no == "":
					case channel == "report":
						w.report(no, outcome)
					default:
						w.statement(outcome, no)
					}
				}
				if diff := cmp.Diff(cells[3:], w.result(a, b)); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
				w.recallAll()
			})
		}
	}
}

// result is the last four columns of lateEvidence.
func (w chainWorld) result(a, b string) []string {
	unpaid, twice := "", "-"
	for i, no := range []string{a, b} {
		if w.m.Payouts[no].IsUnpaid(w.now.Add(2 * day24)) {
			unpaid += "AB"[i : i+1]
		}
	}
	for _, open := range w.m.Breaks {
		pair := []string{open.Payout, open.Other}
		if open.Kind == BreakPaidTwice && slices.Contains(pair, a) && slices.Contains(pair, b) {
			twice = strings.TrimPrefix(twice+"break", "-")
		}
	}
	if unpaid == "" {
		unpaid = "-"
	}
	return []string{string(w.m.Payouts[a].State), string(w.m.Payouts[b].State), unpaid, twice}
}

func TestOneStatementPaysBoth(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("sent", replacing(a))
	w.statement(LinePaid, a, b)
	if diff := cmp.Diff([]string{"PAID", "PAID", "-", "break"}, w.result(a, b)); diff != "" {
		t.Error(diff)
	}
}

func TestBreakStaysWhileSecondPaymentIsInDoubt(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("sent", replacing(a))
	w.report(a, "paid")
	w.do(RecordFailed{Payout: b, Code: "X", Evidence: "a call"}, byPlatform)
	if diff := cmp.Diff([]string{"PAID", "FAILED", "-", "break"}, w.result(a, b)); diff != "" {
		t.Error(diff)
	}
}

func TestClosedBreakOpensOnlyForAnotherPayment(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("failed", replacing(a))
	c := w.payoutIn("sent", replacing(b))
	w.report(a, "paid")
	if got, want := w.m.breakBetween(c, a), BreakID(a, 2); got != want { // the first is PAID_AFTER_FAILED
		t.Fatalf("the break is %q, want %q", got, want)
	}
	w.do(CloseBreak{Break: BreakID(a, 2), Resolution: ResolvedWrittenOff}, byPlatform)
	w.report(b, "returned")
	if id := w.m.breakBetween(a, c); id != "" {
		t.Errorf("another payout's return opened %s", id)
	}
	w.report(c, "paid")
	if got, want := w.m.breakBetween(a, c), BreakID(c, 1); got != want {
		t.Errorf("after the second payment the break is %q, want %q", got, want)
	}
}

func TestRejectedAccountStopsAReplacedClaim(t *testing.T) {
	w := newChainWorld(t, Policy{})
	byClaim := func(t *PayoutTerms) { t.Claim = ClaimAccount }
	a := w.payoutIn("authorized", byClaim)
	w.do(ClaimPayout{Payout: a, Link: 1, Transfer: 1, Rail: "sandbox", Account: staffAccount()}, Actor{Role: RoleCustomer})
	w.do(SubmitPayout{Payout: a, Rail: "sandbox"}, byProcessor)
	b := w.payoutIn("code", byClaim, replacing(a))
	w.do(RecordFailed{Payout: a, Code: "X", Correctable: true}, byProcessor)
	if diff := cmp.Diff([]string{"REJECTED", "AWAITING_SMS", "-", "-"}, w.result(a, b)); diff != "" {
		t.Error(diff)
	}
	w.recallAll()
}

func TestSharedCodeReadsEveryChain(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	first := w.payoutIn("code", func(t *PayoutTerms) { t.OrderNo, t.Order.ID = "O2", "O2" }, ofAmount(3))
	b := w.payoutIn("code", replacing(a))
	w.do(ResendSMS{Payout: first, Payouts: &[]string{first, b}}, byOwner)
	w.advance(first, "authorized")
	if got := w.m.Payouts[b].State; got != Authorized {
		t.Errorf("the replacement is %s", got)
	}
}

func TestRejectingAStaleRiskKeepsTheCustomerInView(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("sent")
	b := w.payoutIn("approval", replacing(a))
	w.report(a, "failed")
	w.advance(b, "rejected")
	if diff := cmp.Diff([]string{"FAILED", "REJECTED", "B", "-"}, w.result(a, b)); diff != "" {
		t.Error(diff)
	}
}

func TestPlainRequestCannotAvoidTheRisk(t *testing.T) {
	closeIt := func(w chainWorld, no string) { w.do(CloseUnpaid{Payouts: &[]string{no}, Why: "wait"}, byOwner) }
	for name, c := range map[string]struct {
		meanwhile func(w chainWorld, a string)
		want      string
	}{
		"rejected": {func(w chainWorld, a string) { w.payoutIn("rejected", replacing(a), ofAmount(12)) }, "ask REPLACEMENT_AT_RISK/provider:A"},
		"closed":   {closeIt, "ask REPLACEMENT_AT_RISK/provider:A REPLACEMENT_AT_RISK/closed:A"},
		"closed, then a replacement rejected": {func(w chainWorld, a string) {
			closeIt(w, a)
			w.payoutIn("rejected", replacing(a), ofAmount(12))
		}, "ask REPLACEMENT_AT_RISK/provider:A REPLACEMENT_AT_RISK/closed:A"},
		"paid": {func(w chainWorld, a string) { w.payoutIn("paid", replacing(a), ofAmount(12)) }, "no DUPLICATE_SUSPECTED/order_and_reason:"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn("doubted")
			c.meanwhile(w, a)
			if _, events := w.ask(); answer(events, map[string]string{a: "A"}) != c.want {
				t.Errorf("got %q, want %q", answer(events, map[string]string{a: "A"}), c.want)
			}
			w.recallAll()
		})
	}
}

func TestFollowUpReplacesAnUnpaidPayout(t *testing.T) {
	for _, disputed := range []bool{true, false} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("returned")
		if disputed {
			w.do(OpenDispute{Payout: a}, byPlatform)
		}
		w.payoutIn("paid", naming(a), ofAmount(15))
		if unpaid := w.m.Payouts[a].IsUnpaid(w.now); unpaid == disputed {
			t.Errorf("disputed: %t; still unpaid: %t", disputed, unpaid)
		}
	}
}

func TestLostPayoutRisksOnlyWhatItMayHaveReplaced(t *testing.T) {
	for name, c := range map[string]struct {
		customer *Subject
		later    bool // the original follows the restore
		want     string
	}{
		"unknown customer":    {nil, false, "ask REPLACEMENT_AT_RISK/lost:"},
		"the same customer":   {&Subject{Pseudonym: "c1", Commitment: "x"}, false, "ask REPLACEMENT_AT_RISK/lost:"},
		"another customer":    {&Subject{Pseudonym: "c2", Commitment: "x"}, false, "yes"},
		"before the original": {nil, true, "yes"},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		w.do(BookLostPayout{Payout: PayoutNo(commandID("lost")), Money: *yuan(12), Rail: "sandbox", Evidence: "statement", Customer: c.customer}, byPlatform)
		if c.later {
			w.now = w.now.Add(day24)
			a = w.payoutIn("failed", onTopOf(a))
		}
		if _, events := w.ask(replacing(a)); answer(events, nil) != c.want {
			t.Errorf("%s: got %q, want %q", name, answer(events, nil), c.want)
		}
	}
}

func TestLostPayoutThatCameBackIsReplaced(t *testing.T) {
	w := newChainWorld(t, Policy{})
	lost := PayoutNo(commandID("lost"))
	w.do(BookLostPayout{Payout: lost, Money: *yuan(10), Rail: "sandbox", Evidence: "statement", OrderNo: "O1"}, byPlatform)
	w.report(lost, "returned")
	if _, events := w.ask(replacing(lost), func(t *PayoutTerms) { t.NewAccount = AccountConfirmed }); answer(events, nil) != "yes" {
		t.Errorf("got %q", answer(events, nil))
	}
}

func TestLostReplacementIsLinked(t *testing.T) {
	lost := PayoutNo(commandID("lost"))
	book := func(w chainWorld, amount int64, order string) {
		w.do(BookLostPayout{Payout: lost, Money: *yuan(amount), Rail: "sandbox", Evidence: "statement", OrderNo: order}, byPlatform)
	}
	for name, c := range map[string]struct {
		recover      func(chainWorld)
		unpaid, want string
	}{
		"with its order": {func(w chainWorld) { book(w, 10, "O1") }, "-", "no REPLACEMENT_FORBIDDEN/paid:lost"},
		"order later":    {func(w chainWorld) { book(w, 10, ""); book(w, 10, "O1") }, "-", "no REPLACEMENT_FORBIDDEN/paid:lost"},
		"no order":       {func(w chainWorld) { book(w, 10, "") }, "A", "ask REPLACEMENT_AT_RISK/lost:lost"},
		"another amount": {func(w chainWorld) { book(w, 12, "O1") }, "A", "ask REPLACEMENT_AT_RISK/lost:lost"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.payoutIn("failed")
			c.recover(w)
			if got := w.result(a, lost)[2]; got != c.unpaid {
				t.Errorf("unpaid: got %s, want %s", got, c.unpaid)
			}
			_, events := w.ask(replacing(a))
			if got := answer(events, map[string]string{lost: "lost"}); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			w.recallAll()
		})
	}
}
