package domain

import (
	"errors"
	"testing"
)

// legacyCase opens a case as released versions did: the event names no side.
func legacyCase(w *world, no string, by Actor) string {
	id := DisputeID(no, w.m.Payouts[no].Disputes+1)
	meta := w.meta(by, id)
	meta.EffectiveAt = w.m.At
	w.recall(disputeKeys(no))
	w.store(w.m, DisputeOpened{Dispute: id, Payout: no}, meta, 0, 1)
	return id
}

func TestCaseOfAnEarlierRelease(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{OrderCountMax: 1}, "100.00")
	no, _ := w.request("p1", byOwner, w.terms("5.00"))
	w.pay(no)
	refusal := func(c Command) Rule {
		events, err := w.try(c, byOwner, w.nextName())
		if err != nil {
			t.Fatal(err)
		}
		if failures := failuresOf(events); failures != nil {
			return failures[0].Rule
		}
		return ""
	}
	dismiss := ResolveDispute{Dispute: legacyCase(w, no, byOwner), Payout: no, Outcome: DisputeDismissed}
	if rule := refusal(dismiss); rule != "" {
		t.Errorf("the owner cannot dismiss its own case: %s", rule)
	}
	dismiss.Dispute = legacyCase(w, no, byPlatform)
	if rule := refusal(dismiss); rule != RuleDisputeNotYours {
		t.Errorf("the owner's dismissal of the platform's case is refused with %q", rule)
	}

	// The release refused this request, and a replay must agree. A reply can only be of a later one.
	followUp := RequestPayout{PayoutTerms: w.terms("1.00")}
	followUp.Earlier = no
	if rule := refusal(followUp); rule != RuleOrderCountExceeded {
		t.Errorf("the request is refused with %q", rule)
	}
	w.do(ReplyToDispute{Dispute: dismiss.Dispute, Payout: no, Text: "we will pay"}, byOwner)
	if rule := refusal(followUp); rule != "" {
		t.Errorf("after a reply, the follow-up is refused with %s", rule)
	}
}

// No side can use up another's replies, or keep a new party out.
func TestRepliesAreLimitedBySide(t *testing.T) {
	w := newWorld(t)
	w.open(Policy{}, "100.00")
	no, _ := w.request("p1", byOwner, w.terms("5.00"))
	w.pay(no)
	w.do(OpenDispute{Payout: no}, byOwner)
	reply := ReplyToDispute{Dispute: DisputeID(no, 1), Payout: no, Text: "again"}
	for _, by := range []Actor{byOwner, byPlatform} {
		for range MaxDisputeReplies {
			w.do(reply, by)
		}
		_, _, err := Decide(w.m, reply, w.meta(by, "one more"), nil)
		if invalid, ok := errors.AsType[*Invalid](err); !ok || invalid.Field != "dispute" {
			t.Errorf("one more reply of %s: %v", by, err)
		}
	}
	if _, _, err := Decide(w.m, OpenDispute{Payout: no, Why: "again"}, w.meta(byOwner, "complaint"), nil); err == nil {
		t.Error("a further complaint gets past the limit")
	}
	if _, ok := w.do(OpenDispute{Payout: no, Why: "wrong"}, byPlatform)[0].(DisputeJoined); !ok {
		t.Error("the platform's first complaint is rejected")
	}
}
