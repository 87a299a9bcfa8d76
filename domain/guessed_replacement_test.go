package domain

import (
	"slices"
	"strings"
	"testing"
)

// olderPayoutIn is payoutIn as release 0.5.0 records it: without a word about other payouts.
func (w chainWorld) olderPayoutIn(state string, changes ...func(*PayoutTerms)) string {
	w.t.Helper()
	c := RequestPayout{PayoutTerms: w.terms("10.00"), Recorded: true}
	for _, change := range changes {
		change(&c.PayoutTerms)
	}
	w.recall(Needs(c))
	events, meta, err := w.decide(w.m, c, w.meta(byAgent("amy"), w.nextName()))
	if err != nil || failuresOf(events) != nil {
		w.t.Fatalf("events %v, error %v", events, err)
	}
	for n, e := range events {
		if requested, ok := e.(PayoutRequested); ok {
			requested.Outstanding = 0
			e = requested
		}
		for range 3 { // as a fold does
			w.recall(w.cold.AppendAffected(nil, e))
		}
		w.store(w.m, e, meta, n, len(events))
	}
	no := PayoutNo(meta.ID)
	w.advance(no, state)
	return no
}

func (w chainWorld) hasPaidTwice(a, b string) bool { return w.m.breakBetween(a, b) != "" }

func TestPayingAgainWhatAnEarlierReleaseLeftUnpaid(t *testing.T) {
	const asksAboutB, paid = "ask REPLACEMENT_AT_RISK/unrecorded:B", "no REPLACEMENT_FORBIDDEN/paid:B"
	for name, c := range map[string]struct {
		original, later string
		amount          int64
		unpaid          bool
		want            string
	}{
		"same amount":          {"failed", "paid", 10, false, paid},
		"returned":             {"returned", "paid", 10, false, paid},
		"waiting":              {"failed", "code", 10, false, "no REPLACEMENT_FORBIDDEN/waiting:B"},
		"another amount":       {"failed", "paid", 12, true, asksAboutB},
		"that failed too":      {"failed", "failed", 12, true, "yes"},
		"failed after the new": {"sent", "paid", 10, true, asksAboutB},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.olderPayoutIn(c.original)
			w.now = w.now.Add(day24 / 2)
			b := w.olderPayoutIn(c.later, ofAmount(c.amount), forReason("other"))
			if c.original == "sent" {
				w.report(a, "failed")
			}
			if got := w.m.IsUnpaid(w.m.Payouts[a], w.now); got != c.unpaid {
				t.Errorf("unpaid: %t", got)
			}
			replaceable, atRisk := w.m.Replaceable(w.m.Payouts[a])
			expect(t, "offered without a risk", replaceable && !atRisk, c.want == "yes")
			_, events := w.ask(replacing(a), ofAmount(9))
			if got := answer(events, map[string]string{b: "B"}); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestSeparatePayoutOfThisReleaseIsNoGuess(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	w.payoutIn("paid", forReason("other"), onTopOf(a))
	if !w.m.IsUnpaid(w.m.Payouts[a], w.now) {
		t.Error("the failed payout is not unpaid")
	}
	if _, events := w.ask(replacing(a), ofAmount(9)); answer(events, nil) != "yes" {
		t.Errorf("paying again: %s", answer(events, nil))
	}
}

func TestSureMatchIsOneToOne(t *testing.T) {
	w := newChainWorld(t, Policy{})
	names := map[string]string{}
	older := func(name, state string, amount int64, reason string) string {
		no := w.olderPayoutIn(state, ofAmount(amount), forReason(reason))
		names[no] = name
		w.now = w.now.Add(day24 / 24)
		return no
	}
	older("20", "failed", 20, "shipping")
	older("7", "failed", 7, "shipping")
	older("7 again", "failed", 7, "shipping")
	older("7 at last", "paid", 7, "shipping")
	first := older("5", "sent", 5, "quality")
	older("other 5", "failed", 5, "other")
	w.report(first, "failed")
	older("either 5", "paid", 5, "quality")
	older("3", "failed", 3, "price_difference")
	withdrawn := older("3 again", "code", 3, "price_difference")
	w.store(w.m, PayoutCancelled{Payout: withdrawn, Money: *yuan(3)}, w.meta(byOwner, w.nextName()), 0, 1)
	var unpaid []string
	for no, p := range w.m.Payouts {
		if w.m.IsUnpaid(p, w.now) {
			unpaid = append(unpaid, names[no])
		}
	}
	slices.Sort(unpaid)
	if got := strings.Join(unpaid, ", "); got != "20, 3, 5, other 5" {
		t.Errorf("unpaid: %s", got)
	}
}

func TestDecliningAGuessedReplacementHidesNobody(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.olderPayoutIn("failed")
	b := w.olderPayoutIn("cancelled")
	if !w.m.IsUnpaid(w.m.Payouts[b], w.now) {
		t.Error("the cancelled payout is not unpaid")
	}
}

func TestWaitingPayoutAfterTheOlderOneProvesPaid(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.olderPayoutIn("failed")
	b := w.olderPayoutIn("code", ofAmount(12), forReason("other"))
	w.statement(LinePaid, a)
	w.do(ConfirmSMS{Payout: b, Code: "123456"}, byAgent("amy"))
	w.do(CompareSMS{Payout: b, Challenge: w.m.Payouts[b].Challenge.ID, Attempt: 1, Matched: true}, byAgent("amy"))
	want := []Failure{{Rule: RuleReplacementAtRisk, Name: "unrecorded", Earlier: a}}
	if p := w.m.Payouts[b]; p.State != AwaitingApproval || !slices.Equal(p.Excess, want) {
		t.Fatalf("after its code the payout is %s with %v", p.State, p.Excess)
	}
	w.do(ApprovePayout{Payout: b}, byOwner)
	w.pay(b)
	expect(t, "a break about what the approver has accepted", w.hasPaidTwice(a, b), false)
}

func TestAuthorizedPayoutAfterTheOlderOneProvesPaid(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.olderPayoutIn("failed")
	b := w.olderPayoutIn("authorized", forReason("other"))
	w.report(a, "paid")
	expect(t, "the surely replacing payout", w.m.Payouts[b].State, Rejected)

	w = newChainWorld(t, Policy{})
	a = w.olderPayoutIn("failed")
	b = w.olderPayoutIn("authorized", ofAmount(12), forReason("other"))
	w.report(a, "paid")
	w.wantEvents(w.do(SubmitPayout{Payout: b, Rail: "sandbox"}, byProcessor), "PayoutRejected")
}

func TestLateProofBesideAGuessedReplacement(t *testing.T) {
	for _, later := range []string{"paid", "sent", "failed"} {
		t.Run(later, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.olderPayoutIn("failed")
			b := w.olderPayoutIn(later, ofAmount(12), forReason("other"))
			proved, undone := []string{a}, "returned"
			switch later {
			case "failed":
				proved = append(proved, b)
			case "sent":
				undone = "failed"
			}
			w.statement(LinePaid, proved...)
			if !w.hasPaidTwice(a, b) {
				t.Fatalf("no break names both payments: %v", w.m.Breaks)
			}
			w.report(b, undone)
			if w.hasPaidTwice(a, b) {
				t.Error("the break is still open")
			}
		})
	}
}

func TestPayoutBesideOneThatWasOnlyOnItsWayOpensNoBreak(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.olderPayoutIn("sent")
	b := w.olderPayoutIn("paid", ofAmount(12), forReason("other"))
	w.report(a, "paid")
	if w.hasPaidTwice(a, b) {
		t.Errorf("breaks: %v", w.m.Breaks)
	}
}

func TestPayingTheGuessedReplacementAgain(t *testing.T) {
	for proved, want := range map[bool]string{false: "yes", true: "no REPLACEMENT_FORBIDDEN/paid:A"} {
		w := newChainWorld(t, Policy{})
		a := w.olderPayoutIn("failed")
		w.now = w.now.Add(day24)
		b := w.olderPayoutIn("code", forReason("other"))
		w.advance(b, "failed")
		if proved {
			w.report(a, "paid")
		}
		_, events := w.ask(replacing(b), ofAmount(9), forReason("other"))
		if got := answer(events, map[string]string{a: "A"}); got != want {
			t.Errorf("proved %t: got %q, want %q", proved, got, want)
		}
	}
}
