package domain

import "testing"

func TestReplacingWhatAnOverlappingPayoutMayHavePaid(t *testing.T) {
	const asksAboutB = "ask REPLACEMENT_AT_RISK/unrecorded:B"
	for _, c := range []struct {
		waits, ends, later string
		declared           bool
		want               string
	}{
		{"code", "expired", "paid", false, asksAboutB},
		{"code", "expired", "paid", true, "yes"},
		{"code", "expired", "cancelled", false, "yes"},
		{"code", "cancelled", "paid", false, asksAboutB},
		{"code", "failed", "paid", false, asksAboutB},
		{"code", "returned", "paid", false, asksAboutB},
		{"sent", "failed", "paid", false, asksAboutB},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(c.waits)
		terms := []func(*PayoutTerms){ofAmount(12), forReason(ReasonOther)}
		if c.declared {
			terms = append(terms, onTopOf(a))
		}
		b := w.payoutIn(c.later, terms...)
		if c.waits == "sent" {
			w.report(a, c.ends)
		} else {
			w.advance(a, c.ends)
		}
		_, events := w.ask(replacing(a))
		if got := answer(events, map[string]string{b: "B"}); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestLaterOfTwoWaitingPayoutsIsAbandoned(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("code")
	b := w.payoutIn("code", ofAmount(12), forReason(ReasonOther))
	first := w.m.Payouts[a]
	w.advance(a, "paid")
	if first.State != Paid {
		t.Fatalf("the first payout is %s, want it paid without an approval", first.State)
	}
	w.advance(b, "expired")
	_, events := w.ask(replacing(b), ofAmount(12), forReason(ReasonOther))
	if got := answer(events, map[string]string{a: "A"}); got != "ask REPLACEMENT_AT_RISK/unrecorded:A" {
		t.Errorf("got %q", got)
	}
}

func TestCancellingAPayoutThatCannotGoOn(t *testing.T) {
	for _, c := range []struct {
		state  string
		change Command
		unpaid bool
	}{
		{"code", nil, false},
		{"code", RemoveAgent{Agent: "amy"}, true},
		{"code", GrantPermissions{Agent: "amy", Permissions: []string{PermissionView}}, true},
		{"code", DisableQuota{Agent: "amy"}, true},
		{"authorized", RemoveAgent{Agent: "amy"}, false}, // it no longer needs its requester
	} {
		w := newChainWorld(t, Policy{})
		no := w.payoutIn(c.state)
		p := w.m.Payouts[no]
		if c.change != nil {
			w.do(c.change, byOwner)
		}
		w.do(CancelPayout{Payout: no}, byOwner)
		if p.State != Cancelled || p.IsUnpaid(w.now) != c.unpaid {
			t.Errorf("%+v: %s, unpaid since %v", c, p.State, p.UnpaidAt)
		}
	}
}
