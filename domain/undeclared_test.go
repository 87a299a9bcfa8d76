package domain

import "testing"

func TestReplacingWhatALaterPayoutMayHavePaid(t *testing.T) {
	const asksAboutB = "ask REPLACEMENT_AT_RISK/unrecorded:B"
	for _, c := range []struct {
		original, later string
		declared        bool
		want            string
	}{
		{"failed", "paid", false, asksAboutB},
		{"failed", "paid", true, "yes"},
		{"failed", "code", false, asksAboutB},
		{"failed", "failed", false, "yes"}, // whichever is paid again second is questioned
		{"failed", "cancelled", false, "yes"},
		{"returned", "paid", false, asksAboutB},
		{"expired", "paid", false, asksAboutB},
		{"cancelled", "paid", false, asksAboutB},
		{"cancelled", "paid", true, "yes"},
		{"authorized", "paid", false, asksAboutB},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(c.original)
		terms := []func(*PayoutTerms){ofAmount(12), forReason(ReasonOther)}
		if c.declared {
			terms = append(terms, onTopOf(a))
		}
		b := w.payoutIn(c.later, terms...)
		if c.original == "authorized" {
			w.do(SubmitPayout{Payout: a, Rail: "sandbox"}, byProcessor)
			w.report(a, "failed")
		}
		_, events := w.ask(replacing(a))
		if got := answer(events, map[string]string{b: "B"}); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestRepeatedRequestAfterAnUndeclaredPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.payoutIn("failed")
	b := w.payoutIn("paid", ofAmount(12), forReason(ReasonOther))
	_, events := w.ask()
	if got := answer(events, map[string]string{b: "B"}); got != "ask REPLACEMENT_AT_RISK/unrecorded:B" {
		t.Errorf("got %q", got)
	}
}

func TestReplacingWhatAnotherNumberMayHavePaid(t *testing.T) {
	for _, c := range []struct {
		later  string
		linked []string // when it is requested
		want   string
	}{
		{"paid", []string{"part"}, "ask REPLACEMENT_AT_RISK/unrecorded:B"},
		{"paid", nil, "ask REPLACEMENT_AT_RISK/unrecorded:B"},
		{"cancelled", nil, "yes"},
		{"returned", nil, "yes"},
	} {
		w, on := partsWorld(t)
		a := w.payoutIn("failed", on("part", 10))
		b := w.payoutIn(c.later, on("main", 12, c.linked...))
		no, events := w.ask(on("part", 10, "main"), replacing(a))
		if got := answer(events, map[string]string{b: "B"}); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
		w.advance(no, "paid")
		expect(t, "the replacement", w.m.Payouts[no].State, Paid)
	}
}

func TestLateProofBesideAnUndeclaredPayout(t *testing.T) {
	for _, declared := range []bool{false, true} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		terms := []func(*PayoutTerms){ofAmount(12), forReason(ReasonOther)}
		if declared {
			terms = append(terms, onTopOf(a))
		}
		b := w.payoutIn("paid", terms...)
		w.report(a, "paid")
		expect(t, "a break names both", w.hasPaidTwice(a, b), !declared)
		w.report(b, "returned")
		expect(t, "a break after a return", w.hasPaidTwice(a, b), false)
	}
}
