package domain

import (
	"slices"
	"testing"
)

func TestSameAmountOnAnOrderIsReviewed(t *testing.T) {
	for _, c := range []struct {
		name, first string
		second      func(w chainWorld, first string) func(*PayoutTerms)
		want        bool
	}{
		{"on top of a paid one", "paid", func(_ chainWorld, a string) func(*PayoutTerms) { return onTopOf(a) }, true},
		{"on top of a waiting one", "code", func(_ chainWorld, a string) func(*PayoutTerms) { return naming(a) }, true},
		{"under another reason, later", "paid", func(w chainWorld, _ string) func(*PayoutTerms) {
			w.now = w.now.Add(day24)
			return forReason(ReasonQuality)
		}, true},
		{"another amount", "paid", func(_ chainWorld, a string) func(*PayoutTerms) {
			return func(t *PayoutTerms) { t.AdditionalTo, t.Money = &[]string{a}, *yuan(11) }
		}, false},
		{"a replacement", "returned", func(_ chainWorld, a string) func(*PayoutTerms) { return replacing(a) }, false},
		{"on top of a returned one", "returned", func(_ chainWorld, a string) func(*PayoutTerms) { return onTopOf(a) }, false},
		{"a follow-up", "paid", func(w chainWorld, a string) func(*PayoutTerms) {
			w.do(OpenDispute{Payout: a, Kind: DisputeUnderpaid}, byOwner)
			return naming(a)
		}, false},
		{"a rest", "paid", func(w chainWorld, a string) func(*PayoutTerms) {
			w.upholdShortfall(a, 30)
			return onTopOf(a)
		}, false},
	} {
		w := newChainWorld(t, Policy{})
		first := w.payoutIn(c.first)
		second := w.payoutIn("paid", c.second(w, first))
		if got := slices.Contains(w.m.Agents["amy"].Unreviewed, second); got != c.want {
			t.Errorf("%s: awaits review: %t, want %t", c.name, got, c.want)
		}
	}
}

func TestOwnerReviewsHerOwnSameAmount(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("paid")
	terms := w.terms("10.00")
	terms.Earlier = first
	second, events := w.request("again", byOwner, terms)
	w.pay(second)
	if got := events[0].(PayoutRequested).SameAmountAs; got != first || !slices.Equal(w.m.Owner.Unreviewed, []string{second}) {
		t.Fatalf("it repeats %q, and %v await review", got, w.m.Owner.Unreviewed)
	}
	w.do(ReviewPayouts{Payouts: &[]string{second}}, byOwner)
	if w.m.Owner.Unreviewed != nil {
		t.Errorf("%v still await review", w.m.Owner.Unreviewed)
	}
}

func TestRestIsWhatIsStillMissing(t *testing.T) {
	w := newChainWorld(t, Policy{})
	first := w.payoutIn("paid")
	w.upholdShortfall(first, 25)
	for _, step := range []struct{ pay, missing int64 }{{15, 10}, {6, 4}, {4, 0}} { // the first brings the total to 25
		w.payoutIn("paid", ofAmount(step.pay), forReason("part"+itoa(int(step.pay))), onTopOf(first))
		w.recallAll()
		if missing, owed := w.m.RestOwed(first); missing.Minor != step.missing*100 || owed != (step.missing > 0) {
			t.Errorf("after %d: %s is missing, and owed is %t", step.pay, missing, owed)
		}
	}
}

func (w chainWorld) upholdShortfall(no string, missing int64) {
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(missing)}, byOwner)
	w.uphold(no, ResolveDispute{})
}
