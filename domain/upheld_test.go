package domain

import (
	"slices"
	"strings"
	"testing"
)

const (
	asksForCount   = "ask ORDER_COUNT_EXCEEDED/order_count_max:"
	refusesByCount = "no ORDER_COUNT_EXCEEDED/order_count_max:"
)

// fullOrder has its one payout of 10.00, and a case about it that claims an amount unless that is 0.
func fullOrder(t *testing.T, kind string, claimed int64, opener, judge Actor) (chainWorld, string) {
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	no := w.payoutIn("paid")
	c := OpenDispute{Payout: no, Kind: kind}
	if claimed > 0 {
		c.Claimed = yuan(claimed)
	}
	w.do(c, opener)
	w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeUpheld, Reason: "checked"}, judge)
	return w, no
}

func (w chainWorld) answerTo(changes ...func(*PayoutTerms)) string {
	_, events := w.ask(changes...)
	return answer(events, nil)
}

func TestRestMayExceedTheCountWithAnApproval(t *testing.T) {
	t.Parallel()
	part := func(state string) func(chainWorld, string) {
		return func(w chainWorld, no string) { w.payoutIn(state, naming(no), ofAmount(9), forReason(ReasonOther)) }
	}
	closes := func(w chainWorld, no string) {
		w.do(CloseUnpaid{Payouts: &[]string{DisputeID(no, 1)}, Why: "a voucher"}, byOwner)
	}
	claimsAgain := func(by Actor, outcome string) func(chainWorld, string) {
		return func(w chainWorld, no string) {
			w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(40)}, by)
			w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 2), Outcome: outcome, Reason: "checked"}, by)
		}
	}
	for name, c := range map[string]struct {
		claimed int64
		before  func(chainWorld, string)
		most    int64
	}{
		"all of it":                 {15, func(chainWorld, string) {}, 15},
		"after a paid part":         {15, part("paid"), 6},
		"beside a waiting part":     {15, part("approval"), 6},
		"beside a sent part":        {15, part("sent"), 6},
		"after a rejected part":     {15, part("rejected"), 15},
		"once it is paid":           {9, part("paid"), 0},
		"once it is closed":         {15, closes, 0},
		"no amount, beside a part":  {0, part("approval"), 0},
		"raised by the platform":    {15, claimsAgain(byPlatform, DisputeUpheld), 40},
		"raised by the owner alone": {15, claimsAgain(byOwner, DisputeUpheld), 40},
		"after a dismissed claim":   {15, claimsAgain(byPlatform, DisputeDismissed), 15},
	} {
		t.Run(name, func(t *testing.T) {
			w, no := fullOrder(t, DisputeUnderpaid, c.claimed, byPlatform, byPlatform)
			c.before(w, no)
			w.recallAll()
			var all []string
			for p := range w.m.findOrder("O1").OwnPayouts() {
				all = append(all, p.Payout)
			}
			expect(t, "more", w.answerTo(onTopOf(all...), ofAmount(c.most+1)), refusesByCount)
			if c.most > 0 {
				expect(t, "as much", w.answerTo(onTopOf(all...), ofAmount(c.most)), asksForCount)
			}
		})
	}
}

func TestRestLiftsNoLimitOfAnotherOrder(t *testing.T) {
	t.Parallel()
	w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
	w.recallAll()
	for order, want := range map[string]string{"O1": no, "O2": ""} {
		terms := w.terms("15.00")
		terms.OrderNo, terms.Order.ID, terms.AdditionalTo = order, order, &[]string{no}
		got, _ := w.m.upheldFor(&terms, terms.Money.Minor)
		expect(t, "the case behind a request on "+order, got, want)
	}
}

func TestRestLiftsNoLimitForTheDisputedPayoutItself(t *testing.T) {
	t.Parallel()
	w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
	w.report(no, "returned")
	w.recallAll()
	terms := w.terms("10.00")
	terms.Replaces = no
	got, _ := w.m.upheldFor(&terms, terms.Money.Minor)
	expect(t, "the case behind its replacement", got, "")
}

func TestRestOfAnOldOrder(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{OrderWindowDays: 1})
	completed := w.now
	old := func(t *PayoutTerms) { t.Order.CompletedAt = completed }
	no := w.payoutIn("paid", old)
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, byPlatform)
	w.uphold(no, ResolveDispute{})
	w.now = w.now.Add(2 * day24)
	expect(t, "more", w.answerTo(old, naming(no), ofAmount(16)), "no ORDER_WINDOW_CLOSED:")
	w.payoutIn("paid", old, naming(no), ofAmount(15))
	expect(t, "owed", w.owesRest(no), false)
}

func TestRestThatDidNotArriveIsPaidAgain(t *testing.T) {
	t.Parallel()
	for _, outcomes := range [][]string{{"failed"}, {"paid", "returned"}} {
		w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
		rest := w.payoutIn("sent", naming(no), ofAmount(15))
		for _, outcome := range outcomes {
			w.report(rest, outcome)
		}
		expect(t, "more", w.answerTo(replacing(rest), onTopOf(no), ofAmount(16)), refusesByCount)
		expect(t, "paid again", w.payout(w.payoutIn("paid", replacing(rest), ofAmount(15))).Approved, true)
	}
}

func TestRestThatFellThroughIsPaidOnce(t *testing.T) {
	t.Parallel()
	loses := func(w chainWorld, no string) {
		w.do(OpenDispute{Payout: no, Kind: DisputeNotReceived}, byPlatform)
		w.uphold(no, ResolveDispute{})
	}
	for name, fails := range map[string]func(chainWorld, string){
		"returned": func(w chainWorld, no string) { w.report(no, "returned") },
		"lost":     loses,
	} {
		w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
		rest := w.payoutIn("paid", naming(no), ofAmount(15))
		fails(w, rest)
		expect(t, name+", beside it", w.answerTo(onTopOf(no, rest), ofAmount(15), forReason(ReasonOther)), refusesByCount)
		expect(t, name+", in its place", w.payout(w.payoutIn("paid", replacing(rest), ofAmount(15))).Approved, true)
	}

	w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
	part := w.payoutIn("paid", naming(no), ofAmount(9))
	loses(w, part)
	whole := w.payoutIn("paid", onTopOf(no, part), ofAmount(15), forReason(ReasonOther))
	got := w.answerTo(replacing(part), onTopOf(no, whole), ofAmount(9))
	expect(t, "a lost part that was made up for: "+got, strings.HasPrefix(got, "no ORDER_COUNT_EXCEEDED"), true)
}

func TestReplacementLeavesNoPartOfARestUnlisted(t *testing.T) {
	t.Parallel()
	returned := func(w chainWorld, no string, amount int64) string {
		rest := w.payoutIn("paid", naming(no), ofAmount(amount))
		w.report(rest, "returned")
		return rest
	}
	for name, c := range map[string]struct {
		fallsThrough func(w chainWorld, no string) string
		least        int64
	}{
		"all of it":      {func(w chainWorld, no string) string { return returned(w, no, 15) }, 15},
		"more than owed": {func(w chainWorld, no string) string { return returned(w, no, 20) }, 15},
		"its failed replacement": {func(w chainWorld, no string) string {
			return w.payoutIn("failed", replacing(returned(w, no, 15)), ofAmount(15))
		}, 15},
		"beside a paid part": {func(w chainWorld, no string) string {
			w.payoutIn("paid", naming(no), ofAmount(6), forReason(ReasonOther))
			return returned(w, no, 12)
		}, 9},
		"beside a returned part": {func(w chainWorld, no string) string {
			first := w.payoutIn("paid", naming(no), ofAmount(6), forReason(ReasonOther))
			second := returned(w, no, 9)
			w.report(first, "returned")
			return second
		}, 9},
		"with the disputed payout": {func(w chainWorld, no string) string {
			w.report(no, "returned")
			both := w.payoutIn("paid", replacing(no), ofAmount(25))
			w.report(both, "returned")
			return both
		}, 25},
		"beside money paid elsewhere": {func(w chainWorld, no string) string {
			rest := returned(w, no, 15)
			w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(10), Reason: ReasonQuality, External: "packet"}, byOwner)
			return rest
		}, 5},
		"a part, while the case lists the rest": {func(w chainWorld, no string) string { return returned(w, no, 9) }, 1},
		"the disputed payout": {func(w chainWorld, no string) string {
			w.payoutIn("paid", naming(no), ofAmount(15))
			w.report(no, "returned")
			return no
		}, 1},
		"once it is closed": {func(w chainWorld, no string) string {
			rest := returned(w, no, 15)
			w.do(CloseUnpaid{Payouts: &[]string{rest}, Why: "a voucher"}, byOwner)
			return rest
		}, 1},
	} {
		for _, by := range []Actor{byPlatform, byOwner} {
			t.Run(name+"/"+string(by.Role), func(t *testing.T) {
				w := newChainWorld(t, Policy{})
				no := w.payoutIn("paid")
				w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, by)
				w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeUpheld, Reason: "checked"}, by)
				last := c.fallsThrough(w, no)
				if c.least > 1 {
					got := w.answerTo(replacing(last), ofAmount(c.least-1))
					expect(t, "less: "+got, strings.Contains(got, "REPLACEMENT_FORBIDDEN/less_than_owed"), true)
				}
				expect(t, "enough", w.payout(w.payoutIn("paid", replacing(last), ofAmount(c.least))).State, Paid)
			})
		}
	}
}

func TestRestAfterMoneyPaidElsewhereNeedsAnApproval(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.upholdShortfall(no, 15)
	rest := w.payoutIn("paid", naming(no), ofAmount(15))
	w.report(rest, "returned")
	w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(10), Reason: ReasonQuality, External: "packet"}, byOwner)
	expect(t, "the difference", w.answerTo(replacing(rest), ofAmount(5)), "ask REPLACEMENT_AT_RISK/unrecorded:")
}

func TestLostPayoutIsPaidAgainOnAFullOrder(t *testing.T) {
	t.Parallel()
	for by, needsPlatform := range map[Actor]bool{byPlatform: false, byOwner: true} {
		w, no := fullOrder(t, DisputeNotReceived, 0, by, by)
		w.do(OpenDispute{Payout: no, Kind: DisputeNotReceived}, byOwner) // which neither adds to a finding nor ends it
		w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 2), Outcome: DisputeUpheld}, byOwner)
		w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(3), Reason: ReasonQuality, External: "packet"}, byOwner)
		expect(t, "more", w.answerTo(replacing(no), ofAmount(11)), refusesByCount)
		again, _ := w.ask(replacing(no))
		w.recallAll()
		p := w.m.findPayout(again)
		expect(t, "awaits an approval", p.State, AwaitingApproval)
		expect(t, "needs the platform", p.NeedsPlatform(), needsPlatform)
	}
}

func TestReturnedFollowUpOnAFullOrderIsPaidOnceItsCaseIsUpheld(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	no := w.payoutIn("paid")
	w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, byPlatform)
	returned := w.payoutIn("returned", naming(no), ofAmount(15))
	expect(t, "while the case is open", w.answerTo(replacing(returned), ofAmount(15)), refusesByCount)
	w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 1), Outcome: DisputeUpheld, Reason: "checked"}, byPlatform)
	expect(t, "its replacement", w.answerTo(replacing(returned), ofAmount(15)), asksForCount)
}

func TestWaitingRestStopsAfterALaterCase(t *testing.T) {
	t.Parallel()
	for _, approved := range []bool{false, true} {
		w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
		rest := w.payoutIn("approval", naming(no), ofAmount(15))
		next, by := Command(ApprovePayout{Payout: rest}), byOwner
		if approved {
			w.do(next, by)
			next, by = ConfirmSMS{Payout: rest, Code: "123456"}, byAgent("amy")
		}
		w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, byPlatform)
		w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, 2), Outcome: DisputeUpheld, FollowUp: NoFollowUp, Reason: "again"}, byPlatform)
		expect(t, "its next step", w.eventsOf(next, by), "CommandRefused REPLACEMENT_FORBIDDEN")
	}
}

func TestRestWithinTheLimitsOutlastsALaterCase(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{OrderCountMax: 2})
	no := w.payoutIn("paid")
	uphold := func(n int, followUp string) {
		w.do(OpenDispute{Payout: no, Kind: DisputeUnderpaid, Claimed: yuan(15)}, byPlatform)
		w.do(ResolveDispute{Payout: no, Dispute: DisputeID(no, n), Outcome: DisputeUpheld, FollowUp: followUp, Reason: "checked"}, byPlatform)
	}
	uphold(1, "")
	rest := w.payoutIn("code", naming(no), ofAmount(15))
	uphold(2, NoFollowUp)
	w.advance(rest, "authorized")
	expect(t, "its state", w.m.Payouts[rest].State, Authorized)
}

func TestRestThatAnEarlierReleaseRefusedStaysRefused(t *testing.T) {
	t.Parallel()
	w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
	w.recallAll()
	terms := w.terms("15.00")
	terms.Earlier, terms.AdditionalTo = no, &[]string{no}
	for upheld, want := range map[string]string{"": "PayoutRefused", no: "PayoutRequested"} {
		terms.Upheld = upheld
		e, _ := ReplayRequest(w.m, &terms, []Failure{{Rule: RuleOrderCountExceeded}}, Meta{Actor: byAgent("amy"), EffectiveAt: w.now})
		expect(t, "the replay", TypeName(e), want)
	}
	expect(t, "a caller's word", w.answerTo(naming(no), ofAmount(16), func(t *PayoutTerms) { t.Upheld = no }), refusesByCount)
}

func TestElsewhereBeforeComplaint(t *testing.T) {
	t.Parallel()
	w := newChainWorld(t, Policy{})
	no := w.payoutIn("paid")
	w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(3), External: "before"}, byOwner)
	w.recallAll()
	expect(t, "without a complaint", len(w.m.ElsewhereBeforeComplaint(no)), 0)
	w.upholdShortfall(no, 15)
	w.do(RecordPaidElsewhere{OrderNo: "O1", Money: *yuan(4), External: "after"}, byOwner)
	w.recallAll()
	expect(t, "the older record", slices.Equal(w.m.ElsewhereBeforeComplaint(no), []string{ElsewhereNo("before")}), true)
}

func TestFormerOwnerActors(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		owner  string
		former []string
		want   string
	}{{"a", nil, ""}, {"b", []string{"a"}, "owner owner/a"}, {"a", []string{"a", "b"}, "owner/b"}} {
		m := Merchant{Owner: Account{ID: c.owner}, FormerOwners: c.former}
		expect(t, "the actors", strings.Join(m.FormerOwnerActors(), " "), c.want)
	}
}

func TestLimitsOfARestAreApprovable(t *testing.T) {
	t.Parallel()
	w, no := fullOrder(t, DisputeUnderpaid, 15, byPlatform, byPlatform)
	w.recallAll()
	for _, earlier := range []string{"", no} {
		terms := w.terms("1.00")
		terms.Earlier = earlier
		limits := PayoutLimits(w.m, &terms, Meta{Actor: byAgent("amy"), EffectiveAt: w.now}, nil)
		approvable := slices.ContainsFunc(limits, func(l PayoutLimit) bool { return l.Rule == RuleOrderCountExceeded && l.Approvable })
		expect(t, "the count is approvable", approvable, earlier == no)
	}
}
