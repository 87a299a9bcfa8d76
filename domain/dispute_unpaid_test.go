package domain

import "testing"

// disputed is a paid payout with an open case.
func (w chainWorld) disputed(kind string) string {
	no := w.payoutIn("paid")
	w.do(OpenDispute{Payout: no, Kind: kind}, byPlatform)
	w.now = w.now.Add(day24)
	return no
}

func (w chainWorld) uphold(no string, c ResolveDispute) {
	w.t.Helper()
	c.Payout, c.Dispute, c.Outcome, c.Reason = no, DisputeID(no, 1), DisputeUpheld, "checked"
	if failures := failuresOf(w.do(c, byPlatform)); failures != nil {
		w.t.Fatalf("the outcome was refused: %v", failures)
	}
}

func TestReturnAfterAFollowUp(t *testing.T) {
	const ask, paid = "ask REPLACEMENT_AT_RISK/follow_up:F", "no REPLACEMENT_FORBIDDEN/paid:F"
	for name, c := range map[string]struct {
		kind, state string
		amount      int64
		resolved    bool
		unpaid      bool
		again       string
	}{
		"settled":              {DisputeNotReceived, "paid", 10, true, false, paid},
		"case still open":      {DisputeNotReceived, "paid", 10, false, false, paid},
		"follow-up on its way": {DisputeNotReceived, "sent", 10, false, false, "ask REPLACEMENT_AT_RISK/provider:F"},
		"follow-up is listed":  {DisputeNotReceived, "failed", 10, false, false, "yes"},
		"follow-up cancelled":  {DisputeNotReceived, "cancelled", 10, false, true, "yes"},
		"a part":               {DisputeNotReceived, "paid", 4, true, true, ask},
		"another complaint":    {DisputeOther, "paid", 10, true, true, ask},
		"underpaid":            {DisputeUnderpaid, "paid", 10, true, true, "yes"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.disputed(c.kind)
			f := w.payoutIn(c.state, naming(a), ofAmount(c.amount), forReason(ReasonOther))
			if c.resolved {
				w.uphold(a, ResolveDispute{FollowUp: f})
			}
			w.now = w.now.Add(day24)
			w.report(a, "returned")
			if got := w.m.Payouts[a].IsUnpaid(w.now); got != c.unpaid {
				t.Errorf("unpaid: %t", got)
			}
			if _, events := w.ask(replacing(a)); answer(events, map[string]string{f: "F"}) != c.again {
				t.Errorf("paying again: got %q, want %q", answer(events, map[string]string{f: "F"}), c.again)
			}
		})
	}
}

func TestFollowUpNamedAfterTheReturn(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeNotReceived)
	f := w.payoutIn("paid", forReason(ReasonOther))
	w.report(a, "returned")
	w.uphold(a, ResolveDispute{FollowUp: f})
	if w.m.Payouts[a].IsUnpaid(w.now) {
		t.Error("the customer still counts as unpaid")
	}
}

func TestSmallerFollowUpLeavesTheDebt(t *testing.T) {
	for _, kind := range []string{DisputeNotReceived, DisputeUnderpaid, DisputeOther} {
		for amount, unpaid := range map[int64]bool{9: true, 10: false} {
			w := newChainWorld(t, Policy{})
			a := w.disputed(kind)
			w.report(a, "returned")
			f := w.payoutIn("paid", naming(a), ofAmount(amount))
			w.uphold(a, ResolveDispute{FollowUp: f})
			expect(t, kind+" with "+yuan(amount).String(), w.m.Payouts[a].IsUnpaid(w.now), unpaid)
		}
	}
}

func TestFollowUpMayRepeatAColleaguesPayout(t *testing.T) {
	for _, kind := range []string{DisputeNotReceived, DisputeUnderpaid} {
		w := newChainWorld(t, Policy{})
		w.payoutIn("paid", ofAmount(2), forReason(ReasonQuality))
		a := w.disputed(kind)
		b := w.payoutIn("paid", ofAmount(5), onTopOf(a))
		w.wantAnswer("no DUPLICATE_SUSPECTED/order_and_reason:B", []string{a, b}, ofAmount(5), naming(a))
		w.advance(w.wantAnswer("yes", nil, ofAmount(5), naming(a), onTopOf(b)), "cancelled")
		w.wantAnswer("no DUPLICATE_SUSPECTED/customer_and_amount:B", []string{a, b}, ofAmount(5), naming(a), forReason(ReasonQuality))
		w.wantAnswer("yes", nil, ofAmount(2), naming(a), forReason(ReasonQuality))
	}
}

func TestFollowUpDoesNotPayAnotherPromise(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeNotReceived)
	b := w.payoutIn("failed", onTopOf(a))
	w.payoutIn("paid", naming(a))
	w.recallAll()
	expect(t, "the other promise is unpaid", w.m.Payouts[b].IsUnpaid(w.now), true)
}

func TestCaseHasItsGravestKind(t *testing.T) {
	for _, kinds := range [][2]string{{DisputeNotReceived, DisputeWrongPayee}, {DisputeWrongPayee, DisputeUnderpaid}} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(kinds[0])
		w.do(OpenDispute{Payout: a, Kind: kinds[1]}, byPlatform)
		w.uphold(a, ResolveDispute{})
		w.wantAnswer("ask REPLACEMENT_AT_RISK/misdirected:A PAYEE_DISPUTED/upheld:A", []string{a}, replacing(a))
	}
}

func TestFollowUpToAnotherAccountRetiresTheOrders(t *testing.T) {
	for payee, refused := range map[string]bool{"": false, "pa-other": true} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(DisputeNotReceived)
		f := w.payoutIn("paid", naming(a), func(t *PayoutTerms) { t.Payee = payee })
		w.uphold(a, ResolveDispute{FollowUp: f})
		w.recallAll()
		expect(t, "follow-up to "+payee, w.m.Orders["O1"].Refused("c1"), refused)
	}
}

func TestReplacementToAnotherAccountRetiresTheOrders(t *testing.T) {
	for payee, refused := range map[string]bool{"": false, "pa-other": true} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(DisputeNotReceived)
		w.uphold(a, ResolveDispute{})
		w.payoutIn("paid", replacing(a), func(t *PayoutTerms) { t.Payee = payee })
		w.recallAll()
		expect(t, "replacement to "+payee, w.m.Orders["O1"].Refused("c1"), refused)
	}
}

func TestLargerPayoutForAnotherReasonPaysOnlyIfTheOutcomeNamesIt(t *testing.T) {
	for named, want := range map[bool]Standing{false: StandingUnpaid, true: StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(DisputeNotReceived)
		outcome := ResolveDispute{FollowUp: w.payoutIn("paid", naming(a), ofAmount(12), forReason(ReasonQuality))}
		if !named {
			outcome.FollowUp = NoFollowUp
		}
		w.uphold(a, outcome)
		expect(t, "standing", w.standing(a), want)
	}
}

func TestNextCaseReplacesAReturnedFollowUp(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeUnderpaid)
	first := w.payoutIn("paid", naming(a), ofAmount(2))
	w.uphold(a, ResolveDispute{FollowUp: first})
	w.report(first, "returned")
	w.do(OpenDispute{Payout: a, Kind: DisputeUnderpaid}, byPlatform)
	w.payoutIn("paid", naming(a), ofAmount(2))
	w.recallAll()
	expect(t, "the returned follow-up is unpaid", w.m.Payouts[first].IsUnpaid(w.now), false)
}

func TestMoneyThatDidNotReachTheCustomer(t *testing.T) {
	const (
		stranger = "ask REPLACEMENT_AT_RISK/misdirected:A PAYEE_DISPUTED/upheld:A"
		paid     = "no REPLACEMENT_FORBIDDEN/paid:A"
	)
	for name, c := range map[string]struct {
		kind    string
		outcome ResolveDispute
		unpaid  bool
		again   string
	}{
		"a stranger repays":                      {DisputeWrongPayee, ResolveDispute{Recovered: yuan(10), RepaidBy: "account_holder"}, true, stranger},
		"a stranger repays some":                 {DisputeOther, ResolveDispute{Recovered: yuan(4), RepaidBy: "account_holder"}, true, stranger},
		"a stranger keeps it":                    {DisputeWrongPayee, ResolveDispute{}, true, stranger},
		"the provider repays":                    {DisputeNotReceived, ResolveDispute{Recovered: yuan(10), RepaidBy: "provider"}, true, "yes"},
		"the provider repays, whatever the case": {DisputeOther, ResolveDispute{Recovered: yuan(10), RepaidBy: "provider"}, true, "yes"},
		"the provider repays some":               {DisputeOther, ResolveDispute{Recovered: yuan(4), RepaidBy: "provider"}, true, "ask REPLACEMENT_AT_RISK/paid_back:A"},
		"staff make it good":                     {DisputeOther, ResolveDispute{Recovered: yuan(10), RepaidBy: "staff"}, false, paid},
		"staff make good what never arrived":     {DisputeNotReceived, ResolveDispute{Recovered: yuan(10), RepaidBy: "staff"}, true, "ask REPLACEMENT_AT_RISK/misdirected:A"},
		"the customer repays":                    {DisputeWrongPayee, ResolveDispute{Recovered: yuan(10), RepaidBy: "customer"}, false, "ask REPLACEMENT_AT_RISK/closed:A"},
		"the customer repays some":               {DisputeOther, ResolveDispute{Recovered: yuan(4), RepaidBy: "customer"}, false, paid},
		"it never arrived":                       {DisputeNotReceived, ResolveDispute{}, true, "ask REPLACEMENT_AT_RISK/misdirected:A"},
		"a caller claims as much":                {DisputeOther, ResolveDispute{StillUnpaid: true}, false, paid},
	} {
		t.Run(name, func(t *testing.T) {
			w := newChainWorld(t, Policy{})
			a := w.disputed(c.kind)
			w.uphold(a, c.outcome)
			if got := w.m.Payouts[a].IsUnpaid(w.now); got != c.unpaid {
				t.Errorf("unpaid: %t", got)
			}
			_, events := w.ask(replacing(a))
			expect(t, "paying again", answer(events, map[string]string{a: "A"}), c.again)
		})
	}
}

func TestMisdirectedPayoutIsReplacedOnce(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeWrongPayee)
	w.uphold(a, ResolveDispute{})
	declined := w.payoutIn("rejected", replacing(a))
	if !w.m.Payouts[declined].IsUnpaid(w.now) {
		t.Error("declining the account has hidden the customer")
	}
	b := w.payoutIn("paid", replacing(a))
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: "account_holder"}, byPlatform)
	if w.m.Payouts[a].IsUnpaid(w.now) || len(w.m.Breaks) != 0 {
		t.Errorf("unpaid: %t, breaks: %v", w.m.Payouts[a].IsUnpaid(w.now), w.m.Breaks)
	}
	if _, events := w.ask(replacing(a)); answer(events, map[string]string{b: "B"}) != "no REPLACEMENT_FORBIDDEN/paid:B" {
		t.Errorf("a second replacement: %+v", events)
	}
}

func TestFollowUpMakesUpForAWrongPayee(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeWrongPayee)
	w.uphold(a, ResolveDispute{FollowUp: w.payoutIn("paid", naming(a))})
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: "account_holder"}, byPlatform)
	if w.m.Payouts[a].IsUnpaid(w.now) {
		t.Error("the customer counts as unpaid")
	}
}

func TestFollowUpAfterTheOrderWindow(t *testing.T) {
	for by, want := range map[Actor]string{byPlatform: "ask ORDER_WINDOW_CLOSED:", byOwner: "no ORDER_WINDOW_CLOSED:"} {
		w := newChainWorld(t, Policy{OrderWindowDays: 90})
		placed := w.now
		dated := func(t *PayoutTerms) { t.Order.PlacedAt, t.Order.CompletedAt = placed, placed }
		a := w.payoutIn("paid", dated)
		w.do(OpenDispute{Payout: a, Kind: DisputeUnderpaid}, by)
		w.now = w.now.Add(95 * day24)
		_, events := w.ask(dated, naming(a), ofAmount(3))
		expect(t, "a case opened by "+by.String(), answer(events, nil), want)
	}
}
