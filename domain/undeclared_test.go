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
		{"failed", "failed", false, asksAboutB}, // each could be paid again
		{"failed", "cancelled", false, "yes"},
		{"returned", "paid", false, asksAboutB},
		{"expired", "paid", false, asksAboutB},
		{"cancelled", "paid", false, asksAboutB},
		{"cancelled", "paid", true, "yes"},
		{"authorized", "paid", false, "yes"}, // nobody knew yet that it would fail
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
