package domain

import (
	"slices"
	"testing"
)

func (w chainWorld) standing(no string) Standing {
	w.recallAll()
	return w.m.PromiseOf(w.m.Payouts[no]).Standing(w.now)
}

// wantAnswer requests a payout. The earlier payouts are called A, B and so on.
func (w chainWorld) wantAnswer(want string, earlier []string, changes ...func(*PayoutTerms)) string {
	w.t.Helper()
	names := map[string]string{}
	for i, no := range earlier {
		names[no] = string(rune('A' + i))
	}
	no, events := w.ask(changes...)
	if got := answer(events, names); got != want {
		w.t.Fatalf("got %q, want %q", got, want)
	}
	return no
}

func TestStandingOfAPromise(t *testing.T) {
	for _, c := range []struct {
		first, second string // states; the second payout replaces the first
		want          Standing
	}{
		{"code", "", StandingUnderWay},
		{"sent", "", StandingUnderWay},
		{"paid", "", StandingPaid},
		{"failed", "", StandingUnpaid},
		{"returned", "", StandingUnpaid},
		{"doubted", "", StandingUnpaid},
		{"cancelled", "", StandingClosed},
		{"closed", "", StandingClosed},
		{"failed", "code", StandingUnderWay},
		{"failed", "paid", StandingPaid},
		{"failed", "cancelled", StandingUnpaid},
		{"closed", "rejected", StandingClosed},
		{"closed", "expired", StandingUnpaid},
		{"closed", "paid", StandingPaid},
		{"closed", "failed", StandingUnpaid},
	} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(c.first)
		if c.second != "" {
			w.payoutIn(c.second, replacing(a))
		}
		if got := w.standing(a); got != c.want {
			t.Errorf("%s, then %q: got %s, want %s", c.first, c.second, got, c.want)
		}
	}
}

func TestStandingAfterLaterNews(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("sent")
	w.now = w.now.Add(day24)
	expect(t, "after a day", w.standing(a), StandingUnpaid)
	b := w.payoutIn("paid", replacing(a))
	w.report(a, "paid")
	expect(t, "after both are paid", w.standing(b), StandingPaidTwice)
	w.do(RecordRecovery{Payout: b, Money: *yuan(10)}, byPlatform)
	expect(t, "after one is paid back", w.standing(a), StandingPaid)

	w = newChainWorld(t, Policy{})
	a = w.payoutIn("closed")
	w.report(a, "paid")
	expect(t, "paid despite a closing", w.standing(a), StandingPaidTwice)
}

func TestRequestNamesUnsettledPromises(t *testing.T) {
	const refused = "no DUPLICATE_SUSPECTED/unsettled:A"
	for state, want := range map[string]string{
		"code": refused, "sent": refused, "doubted": refused, "closed": refused,
		"paid": "yes", "failed": "yes", "returned": "yes", "cancelled": "yes",
	} {
		t.Run(state, func(t *testing.T) {
			w := newChainWorld(t, Policy{NameUnsettled: true})
			a := w.payoutIn(state)
			b := w.wantAnswer(want, []string{a}, ofAmount(3), forReason(ReasonOther))
			if want != refused {
				w.advance(b, "paid")
			}
			w.wantAnswer("yes", nil, ofAmount(4), forReason(ReasonQuality), onTopOf(a))

			w = newChainWorld(t, Policy{})
			w.payoutIn(state)
			w.wantAnswer("yes", nil, ofAmount(3), forReason(ReasonOther))
		})
	}
}

func TestRowsOfABatchNeedNotNameEachOther(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("code")
	row := func(amount string) string {
		c := RequestPayout{PayoutTerms: w.terms(amount), Beside: &[]string{a}}
		c.Reason = ReasonOther
		events, _ := w.try(c, byAgent("amy"), w.nextName())
		return answer(events, map[string]string{a: "A"})
	}
	expect(t, "the same amount", row("10.00"), "no DUPLICATE_SUSPECTED/customer_and_amount:A")
	expect(t, "another amount", row("3.00"), "yes")
}

func TestRowOfABatchNamesAnotherOnlyWhereItMust(t *testing.T) {
	for name, c := range map[string]struct {
		policy Policy
		entry  string
		named  int
	}{
		"under name_unsettled":  {Policy{NameUnsettled: true}, "", 1},
		"without it":            {Policy{}, "", 0},
		"by an automated agent": {Policy{NameUnsettled: true}, EntryAutomated, 0},
	} {
		w := newChainWorld(t, c.policy)
		earlier := w.payoutIn("code")
		row := RequestPayout{PayoutTerms: w.terms("3.00"), Beside: &[]string{earlier, earlier, "unknown"}}
		row.Reason, row.Entry = ReasonOther, c.entry
		row.declareBeside(w.m)
		expect(t, name, len(Each(row.AdditionalTo)), c.named)
	}

	w := newChainWorld(t, Policy{NameUnsettled: true})
	full := slices.Repeat([]string{"other"}, MaxAdditionalTo)
	row := RequestPayout{PayoutTerms: w.terms("3.00"), Beside: &[]string{w.payoutIn("code")}}
	row.Reason, row.AdditionalTo = ReasonOther, &full
	row.declareBeside(w.m)
	expect(t, "a full list", len(Each(row.AdditionalTo)), MaxAdditionalTo)
}

func TestReplacementOfADisputedPayoutOutlastsTheCase(t *testing.T) {
	for state, want := range map[string]Standing{"approval": StandingUnderWay, "rejected": StandingUnpaid, "failed": StandingUnpaid, "paid": StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(DisputeNotReceived)
		b := w.wantAnswer("ask REPLACEMENT_AT_RISK/disputed:A", []string{a}, replacing(a))
		w.advance(b, state)
		w.uphold(a, ResolveDispute{})
		if got := w.standing(a); got != want || len(w.m.Breaks) > 0 {
			t.Errorf("%s: the promise is %s, want %s; breaks %v", state, got, want, w.m.Breaks)
		}
	}
}

func TestClosingDuringACaseIsRemembered(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeNotReceived)
	b := w.payoutIn("closed", naming(a))
	w.report(a, "returned")
	expect(t, "standing", w.standing(a), StandingUnpaid)
	w.wantAnswer("ask REPLACEMENT_AT_RISK/closed:B", []string{a, b}, replacing(a))
}

func TestLimitsOfAFollowUpOrReplacementLeaveOutItsPromise(t *testing.T) {
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	a := w.disputed(DisputeNotReceived)
	w.recallAll()
	fits := func(change func(*PayoutTerms)) bool {
		terms := w.terms("1.00")
		change(&terms)
		limits := PayoutLimits(w.m, &terms, w.meta(byAgent("amy"), w.nextName()), nil)
		return !slices.ContainsFunc(limits, func(l PayoutLimit) bool { return l.Rule == RuleOrderCountExceeded && !l.Holds })
	}
	expect(t, "a further payout", fits(onTopOf(a)), false)
	expect(t, "a follow-up", fits(naming(a)), true)
	expect(t, "a replacement", fits(replacing(a)), true)
}

func TestFollowUpDoesNotAcceptLaterProof(t *testing.T) {
	for state, wantBreak := range map[string]bool{"authorized": false, "paid": true} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byPlatform)
		b := w.payoutIn(state, naming(a))
		w.report(a, "paid")
		expect(t, "break", w.m.breakBetween(a, b) != "", wantBreak)
		if !wantBreak {
			w.do(SubmitPayout{Payout: b, Rail: "sandbox"}, byProcessor)
			expect(t, "state", w.m.Payouts[b].State, Rejected)
		}
	}
}

func TestReplacedFollowUpAcceptsOnlyWhatItsRequesterKnew(t *testing.T) {
	for wasReturned, want := range map[bool]string{false: "yes", true: "ask REPLACEMENT_AT_RISK/disputed:A"} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(DisputeNotReceived)
		if wasReturned {
			w.do(RecordReturned{Payout: a, Evidence: "a call"}, byPlatform)
		}
		b := w.payoutIn("failed", naming(a))
		if wasReturned {
			w.do(ReverseReturn{Payout: a, Evidence: "it was about another payout"}, byPlatform)
		}
		w.wantAnswer(want, []string{a, b}, replacing(b))
	}
}

func TestCancellingASecondFollowUpKeepsTheCustomerListed(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeNotReceived)
	b := w.payoutIn("failed", naming(a))
	w.payoutIn("cancelled", replacing(b))
	w.uphold(a, ResolveDispute{})
	expect(t, "standing", w.standing(a), StandingUnpaid)
}

func TestNamingAReplacementNamesItsPromise(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("code", replacing(a))
	extra := w.payoutIn("paid", onTopOf(b), ofAmount(8), forReason(ReasonQuality))
	w.report(a, "paid")
	expect(t, "break", w.m.breakBetween(a, extra), "")
}

func TestRequestBesideAPaidReplacementIsNoRival(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("failed")
	w.payoutIn("paid", replacing(a))
	extra := w.payoutIn("paid", ofAmount(8), forReason(ReasonQuality))
	w.report(a, "paid")
	expect(t, "break", w.m.breakBetween(a, extra), "")
	w.wantAnswer("yes", nil, ofAmount(7), forReason(ReasonOther))
}

func TestReversedReturnRivalsOnlyRequestsSinceTheReturn(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	before := w.payoutIn("paid", ofAmount(8), forReason(ReasonQuality))
	w.do(RecordReturned{Payout: a, Evidence: "a letter"}, byPlatform)
	since := w.payoutIn("paid", ofAmount(7), forReason(ReasonOther))
	w.do(ReverseReturn{Payout: a, Evidence: "it was about another payout"}, byPlatform)
	expect(t, "break with the earlier request", w.m.breakBetween(a, before) != "", false)
	expect(t, "break with the later request", w.m.breakBetween(a, since) != "", true)
}

func TestClosedRivalMayStillBePaid(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	b := w.payoutIn("sent", ofAmount(3), forReason(ReasonOther))
	w.do(CloseUnpaid{Payouts: &[]string{b}, Why: "a voucher"}, byOwner)
	w.wantAnswer("ask REPLACEMENT_AT_RISK/closed:B REPLACEMENT_AT_RISK/unrecorded:B", []string{a, b}, replacing(a))
}

func TestLostPayoutMayHaveFollowedALaterReturn(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a, lost := w.payoutIn("paid"), PayoutNo(commandID("lost"))
	w.do(BookLostPayout{Payout: lost, Money: *yuan(12), Rail: "sandbox", Evidence: "statement", OrderNo: "O1"}, byPlatform)
	w.report(a, "returned")
	w.wantAnswer("ask REPLACEMENT_AT_RISK/lost:B", []string{a, lost}, replacing(a))
}

func TestReplacedOrderIsNotSentAgain(t *testing.T) {
	for state, want := range map[string]bool{"approval": false, "rejected": true, "code": false, "sent": false, "paid": false, "failed": false} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("unknown")
		w.payoutIn(state, replacing(a))
		w.recallAll()
		expect(t, "may resend beside "+state, w.m.MayResend(w.m.Payouts[a]), want)
	}
}

func TestCorrectionOfAnAccountOutlastsItsRequest(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("unknown")
	w.payoutIn("rejected", replacing(a), func(t *PayoutTerms) { t.Payee = "pa-other" })
	w.recallAll()
	expect(t, "may resend", w.m.MayResend(w.m.Payouts[a]), false)
}

func TestLimitsCountAPromiseOnce(t *testing.T) {
	const exceeded = "no ORDER_AMOUNT_EXCEEDED/order_percent_max:"
	w := newChainWorld(t, Policy{OrderPercentMax: percent("100")})
	a := w.payoutIn("sent", ofAmount(60))
	b := w.wantAnswer("ask REPLACEMENT_AT_RISK/provider:A", []string{a}, ofAmount(60), replacing(a))
	w.advance(b, "sent")
	w.wantAnswer(exceeded, nil, ofAmount(41), forReason(ReasonOther))
	w.advance(w.wantAnswer("yes", nil, ofAmount(40), forReason(ReasonOther)), "cancelled")
	w.report(a, "paid")
	w.report(b, "paid")
	w.wantAnswer(exceeded, nil, ofAmount(1), forReason(ReasonOther))
}

func TestFailureIsInDoubtWithoutItsStatement(t *testing.T) {
	listAsFailed := func(w chainWorld, no string) WithdrawStatement {
		w.now = w.now.Add(day24)
		name := w.nextName()
		line := StatementLine{Reference: no, Money: *yuan(10), Outcome: LineFailed, SettledAt: w.now.Add(-day24 / 2)}
		w.do(ImportStatement{Statement: name, Rail: "sandbox", Currency: "CNY", From: w.now.Add(-day24), To: w.now, Lines: []StatementLine{line, line}}, byPlatform)
		return WithdrawStatement{Statement: name, Payouts: []string{no}, Why: "the wrong file"}
	}
	for state, want := range map[string]bool{"sent": true, "doubted": true, "failed": false} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(state)
		isAtRisk := func() bool {
			w.recallAll()
			_, atRisk := w.m.Replaceable(w.m.Payouts[a])
			return atRisk
		}
		withdrawal := listAsFailed(w, a)
		expect(t, state+", with the statement", isAtRisk(), false)
		w.do(withdrawal, byPlatform)
		expect(t, state+", without it", isAtRisk(), want)
		expect(t, state+", standing", w.standing(a), StandingUnpaid)
		listAsFailed(w, a)
		expect(t, state+", with the right one", isAtRisk(), false)
	}
}

func TestPersonCannotConfirmAFailure(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("doubted")
	w.try(RecordFailed{Payout: a, Code: "X", Evidence: "another call"}, byPlatform, w.nextName())
	w.wantAnswer("ask REPLACEMENT_AT_RISK/provider:A", []string{a}, replacing(a))
}

func TestDecliningAReplacementKeepsAClosing(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("closed")
	b := w.payoutIn("rejected", replacing(a))
	w.recallAll()
	events, _ := w.try(CancelPayout{Payout: w.payoutIn("approval", replacing(b))}, byOwner, w.nextName())
	expect(t, "events", len(events), 1)
	expect(t, "still unpaid", events[0].(PayoutCancelled).StillUnpaid, false)
}

func TestOrdinaryPayoutGetsNoFurtherEvent(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("sent")
	events := w.do(RecordPaid{Payout: a, RailID: "r1"}, byProcessor)
	onlyPaid := !slices.ContainsFunc(events, func(e Event) bool { return TypeName(e) != "PayoutPaid" })
	expect(t, "only PayoutPaid", onlyPaid, true)
}

func TestOnlyAWalletStatedAsClosedStops(t *testing.T) {
	for closed, want := range map[bool]string{false: "yes", true: "no WALLET_NOT_OPEN:"} {
		w := newChainWorld(t, Policy{ClosedWalletStops: true})
		changed := w.profile()
		changed.WalletOpen, changed.WalletClosed = false, closed
		w.do(UpdateMerchantProfile{Profile: changed}, byPlatform)
		w.wantAnswer(want, nil)
	}
}

func TestUnansweredOrderWaitsForTheEndOfASuspension(t *testing.T) {
	for _, state := range []string{"sent", "unknown"} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(state)
		w.do(SuspendService{}, byOwner)
		expect(t, "may resend while suspended", w.m.MayResend(w.m.Payouts[a]), false)
		w.do(ResumeService{}, byOwner)
		expect(t, "may resend afterwards", w.m.MayResend(w.m.Payouts[a]), true)
	}
}

func TestUnansweredOrderWaitsWhileTheWalletIsClosed(t *testing.T) {
	w := newChainWorld(t, Policy{ClosedWalletStops: true})
	a := w.payoutIn("unknown")
	closed := w.m.Profile
	closed.WalletOpen, closed.WalletClosed = false, true
	w.do(UpdateMerchantProfile{Profile: closed}, byPlatform)
	expect(t, "may resend", w.m.MayResend(w.m.Payouts[a]), false)
}

func TestRetryIsJudgedOnTheCurrentOrder(t *testing.T) {
	w := newChainWorld(t, Policy{OrderStatesDenied: []string{"refunded"}})
	var order OrderFacts
	retry := RetryTransfer{Payout: w.payoutIn("unknown", func(t *PayoutTerms) { order = *t.Order }), Order: &order}
	expect(t, "unchanged", w.m.RuleAgainstRetry(retry, w.now), Rule(""))
	order.State = "refunded"
	expect(t, "refunded", w.m.RuleAgainstRetry(retry, w.now), RuleOrderStateForbidden)
	w.report(retry.Payout, "paid")
	expect(t, "paid", w.m.RuleAgainstRetry(RetryTransfer{Payout: retry.Payout}, w.now), RulePayoutStateForbidden)
}

func TestProgramCannotSettleForLess(t *testing.T) {
	const ask = "ask PERSON_REQUIRED:"
	for _, c := range []struct {
		second       int64 // the amount of an earlier replacement
		amount, want string
	}{{3, "9.99", ask}, {3, "10.00", "yes"}, {15, "14.99", ask}, {15, "15.00", "yes"}} {
		w := newChainWorld(t, Policy{SMSExemptMax: yuan(20)})
		a := w.payoutIn("failed")
		w.payoutIn("cancelled", replacing(a), ofAmount(c.second))
		w.do(SetSMSExemption{Max: *yuan(20)}, byOwner)
		w.do(AddAutomatedAgent{Agent: "bot", DailyAmount: yuan(100)}, byOwner)
		terms := w.terms(c.amount)
		terms.Replaces = a
		_, events := w.request(w.nextName(), byAgent("bot"), terms)
		expect(t, c.amount, answer(events, nil), c.want)
	}
}
