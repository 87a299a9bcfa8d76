package domain

import "testing"

func TestOwnerWithoutAnIDIsTheFirst(t *testing.T) {
	w := newChainWorld(t, Policy{})
	recorded := func(by Actor) Actor {
		_, meta, err := Decide(w.m, SuspendService{}, w.meta(by, w.nextName()), nil)
		if err != nil {
			t.Fatal(err)
		}
		return meta.Actor
	}
	unnamed := Actor{Role: RoleOwner}
	expect(t, "before a change", recorded(unnamed), unnamed)
	expect(t, "the only owner", w.m.FirstOwner(), "boss")
	for _, id := range []string{"li", "sun"} {
		w.do(ChangeOwner{Owner: Operator{ID: id, Phone: Subject{Pseudonym: "ph-" + id}}}, byPlatform)
		expect(t, "after a change", recorded(unnamed), Actor{RoleOwner, id})
		expect(t, "the platform", recorded(Actor{Role: RolePlatform}), Actor{Role: RolePlatform})
		expect(t, "the first owner", w.m.FirstOwner(), "boss")
	}
}

func TestVoidingNamesAFormerOwner(t *testing.T) {
	w := newChainWorld(t, Policy{})
	former, _ := w.request(w.nextName(), byOwner, w.terms("10.00"))
	w.do(ChangeOwner{Owner: Operator{ID: "li", Phone: Subject{Pseudonym: "ph-li"}}}, byPlatform)
	current, _ := w.request(w.nextName(), Actor{RoleOwner, "li"}, w.terms("11.00"))
	for no, want := range map[string]string{former: "boss", current: ""} {
		for _, e := range w.do(VoidPayout{Payout: no}, byPlatform) {
			if voided, ok := e.(PayoutVoided); ok {
				no = ""
				expect(t, "whose use it was", voided.Agent, want)
			}
		}
		expect(t, "not voided", no, "")
	}
}

// An identity provider or a platform may go on vouching for a former owner.
func TestFormerOwnerCanDoNothing(t *testing.T) {
	w := newChainWorld(t, Policy{})
	paid, _ := w.request(w.nextName(), byOwner, w.terms("10.00"))
	w.pay(paid)
	waiting, _ := w.ask(forReason("quality"), ofAmount(11))
	w.do(OpenDispute{Payout: paid, Why: "too much"}, byOwner)
	w.do(ChangeOwner{Owner: Operator{ID: "li", Phone: Subject{Pseudonym: "ph-li"}}}, byPlatform)
	w.recallAll()
	another := w.terms("12.00")
	another.Reason = "other"
	for _, c := range []Command{
		RequestPayout{PayoutTerms: another},
		CancelPayout{Payout: waiting},
		SuspendService{},
		RemoveAgent{Agent: "amy"},
		OpenDispute{Payout: paid, Why: "wrong"},
		ReplyToDispute{Payout: paid, Dispute: paid + "-D1", Text: "no"},
		ResolveDispute{Payout: paid, Dispute: paid + "-D1", Outcome: DisputeDismissed, Why: "fine"},
		RevealPersonalData{Pseudonym: "c1", Why: "a call"},
		RecordWebhook{Webhook: "w1", NewHost: "example.com"},
		RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(1), External: "x", PaidAt: w.now},
	} {
		for id, refused := range map[string]bool{"boss": true, "li": false} {
			events, _, err := Decide(w.m, c, w.meta(Actor{RoleOwner, id}, w.nextName()), nil)
			if err != nil || (failuresOf(events) != nil) != refused {
				t.Errorf("%s by %s: %+v, %v", CommandName(c), id, events, err)
			}
		}
	}
}

func TestEachOwnerKeepsWhatTheyHaveUsed(t *testing.T) {
	w := newChainWorld(t, Policy{})
	own, _ := w.request(w.nextName(), byOwner, w.terms("10.00"))
	w.advance(own, "sent")
	agents, _ := w.ask(forReason("quality"), ofAmount(7))
	w.advance(agents, "sent")
	w.do(ChangeOwner{Owner: Operator{ID: "amy", Phone: Subject{Pseudonym: "ph-amy"}}}, byPlatform)
	used := func() [2]int64 { return [2]int64{w.m.Agents["boss"].Day.Amount, w.m.Owner.Day.Amount} }
	expect(t, "after the change", used(), [2]int64{1000, 700})
	w.report(own, "failed")
	expect(t, "the former owner's fails", used(), [2]int64{0, 700})
	w.report(agents, "failed")
	expect(t, "the former agent's fails", used(), [2]int64{0, 0})
}

// An owner's payout counts for the agent of the same ID only if that is a former owner.
func TestSpenderOfOtherRolesIsTheOwner(t *testing.T) {
	w := newChainWorld(t, Policy{})
	if w.m.spender(Actor{RolePlatform, "amy"}) != &w.m.Owner || w.m.spender(Actor{RoleOwner, "amy"}) != w.m.Agents["amy"] {
		t.Error("a payout counts for the wrong account")
	}
}

func TestReplacedLinksFitIntoOneWrite(t *testing.T) {
	m := NewMerchant("m1")
	m.Payouts = map[string]*Payout{}
	for i := range maxCloseCancels + 1 {
		m.Payouts[itoa(i)] = &Payout{No: itoa(i), State: Authorized, Claim: &Claim{Kind: ClaimAccount, Link: 1, Viewers: []string{byOwner.String()}}}
	}
	m.OpenPayouts = len(m.Payouts)
	expect(t, "links", len(m.replaceSeenLinks("", byOwner)), maxCloseCancels)
}
