package domain

import (
	"cmp"
	"strings"
	"testing"
)

func because(why Because, no string) func(*PayoutTerms) {
	return func(t *PayoutTerms) { t.Because, t.Replaces = why, no }
}

func (w chainWorld) payout(no string) *Payout {
	w.recallAll()
	return w.m.Payouts[no]
}

// eventsOf names the events of a command, with the rules that they report, or its invalid field.
func (w chainWorld) eventsOf(c Command, by Actor) string {
	events, err := w.try(c, by, w.nextName())
	if err != nil {
		return "invalid " + err.(*Invalid).Field
	}
	var words []string
	for _, e := range events {
		words = append(words, TypeName(e))
		asked, _ := e.(ApprovalRequested)
		for _, f := range append(failuresOf([]Event{e}), asked.Excess...) {
			words = append(words, string(f.Rule))
		}
	}
	return strings.Join(words, " ")
}

func (w chainWorld) correction(why Because, no, amount string) RequestPayout {
	terms := w.terms(amount)
	terms.Because, terms.Replaces = why, no
	return RequestPayout{PayoutTerms: terms}
}

func TestCorrections(t *testing.T) {
	const replaced = "PayoutRequested SMSChallengeIssued PayoutReplaced"
	amy, ben := byAgent("amy"), byAgent("ben")
	for _, c := range []struct {
		state  string
		why    Because
		by     Actor
		amount string
		want   string
	}{
		{"approval", BecauseMistake, amy, "8.00", "PayoutCancelled " + replaced},
		{"authorized", BecauseMistake, byOwner, "8.00", "PayoutCancelled " + replaced},
		{"expired", BecauseMistake, amy, "8.00", replaced},
		{"approval", BecauseMistake, ben, "8.00", "CommandRefused PERMISSION_MISSING"},
		{"approval", BecauseMistake, amy, "0.50", "CommandRefused AMOUNT_BELOW_MIN"},
		{"sent", BecauseMistake, amy, "8.00", "CommandRefused PAYOUT_STATE_FORBIDDEN"},
		{"paid", BecauseMistake, amy, "8.00", "PayoutRefused REPLACEMENT_FORBIDDEN"},
		{"approval", BecauseLowered, byOwner, "8.00", "PayoutRejected " + replaced},
		{"approval", BecauseLowered, byOwner, "10.00", "invalid money"},
		{"approval", BecauseLowered, ben, "8.00", "CommandRefused OWNER_ONLY"},
		{"code", BecauseLowered, byOwner, "8.00", "CommandRefused PAYOUT_STATE_FORBIDDEN"},
		{"expired", BecauseLowered, byOwner, "8.00", replaced},
		{"failed", BecauseNotReceived, ben, "8.00", replaced},
		{"code", BecauseNotReceived, amy, "8.00", "PayoutRefused REPLACEMENT_FORBIDDEN"},
		{"code", "typo", amy, "8.00", "invalid because"},
	} {
		w := newChainWorld(t, Policy{AmountMin: yuan(1), AmountMax: yuan(9), ApprovalRules: []Rule{RuleAmountAboveMax}})
		w.agent("ben", SetQuota{DailyAmount: yuan(900)})
		no := w.payoutIn(c.state)
		expect(t, c.state+" "+string(c.why), w.eventsOf(w.correction(c.why, no, c.amount), c.by), c.want)
	}
	w := newChainWorld(t, Policy{})
	w.payoutIn("cancelled")
	expect(t, "without a payout", w.eventsOf(w.correction(BecauseMistake, "", "8.00"), amy), "invalid because")
	expect(t, "of an unknown payout", w.eventsOf(w.correction(BecauseMistake, "P0", "8.00"), amy), "PayoutRefused REPLACEMENT_FORBIDDEN")
}

func TestCorrectionHasTheRoomOfItsMistake(t *testing.T) {
	w := newChainWorld(t, Policy{MerchantDailyAmount: yuan(10)})
	no := w.payoutIn("code")
	c := w.correction(BecauseMistake, no, "11.00")
	for _, l := range PayoutLimits(w.m, &c.PayoutTerms, w.meta(byAgent("amy"), "limits"), nil) {
		expect(t, string(l.Rule), l.Holds, true)
	}
	events, _ := w.try(c, byAgent("amy"), w.nextName())
	expect(t, "the largest amount", *events[0].(CommandRefused).Remedy.Largest, *yuan(10))
	w.payoutIn("paid", because(BecauseMistake, no))
}

func TestCorrectingTheReasonToAnAllowance(t *testing.T) {
	w := newChainWorld(t, Policy{AllowanceReason: ReasonReturnShipping, AllowanceAmount: yuan(30)})
	w.wantAnswer("yes", nil, because(BecauseMistake, w.payoutIn("code")), forReason(ReasonReturnShipping))
}

func TestResendAfterItDidNotArrive(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	b := w.wantAnswer("ask REPLACEMENT_AT_RISK/disputed:A", []string{a}, because(BecauseNotReceived, a))
	w.advance(b, "rejected")
	expect(t, "after a rejection", w.standing(a), StandingUnderWay)
	b = w.wantAnswer("ask REPLACEMENT_AT_RISK/disputed:A", []string{a}, naming(a))
	w.advance(b, "paid")
	w.report(a, "returned")
	expect(t, "after the return", w.standing(a), StandingPaid)
}

func TestAnAgentsCaseLiftsNoLimit(t *testing.T) {
	for rule, policy := range map[string]Policy{
		"ORDER_COUNT_EXCEEDED":    {OrderCountMax: 1},
		"CUSTOMER_LIMIT_EXCEEDED": {CustomerCountMax: 1, CustomerCountDays: 30},
		"ORDER_AMOUNT_EXCEEDED":   {OrderPercentMax: percent("15")},
	} {
		w := newChainWorld(t, policy)
		a := w.payoutIn("paid")
		for _, by := range []Actor{byAgent("amy"), byOwner} {
			expect(t, "in one step", w.eventsOf(w.correction(BecauseNotReceived, a, "10.00"), by), "CommandRefused "+rule)
		}
		w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byAgent("amy"))
		expect(t, "in two steps", w.eventsOf(w.correction("", a, "10.00"), byAgent("amy")), "PayoutRefused "+rule)
		w.do(OpenDispute{Payout: a, Side: SideCustomer}, byPlatform)
		w.wantAnswer("ask REPLACEMENT_AT_RISK/disputed:A", []string{a}, because(BecauseNotReceived, a))
	}
}

func TestWhatAnAgentCanPassOn(t *testing.T) {
	const ownerOnly = "CommandRefused OWNER_ONLY"
	w, amy := newChainWorld(t, Policy{}), byAgent("amy")
	w.agent("ben", SetQuota{DailyAmount: yuan(900)})
	w.do(GrantPermissions{Agent: "ben", Permissions: []string{PermissionView}}, byOwner)
	disputed := w.disputed(DisputeUnderpaid)
	paid := w.payoutIn("paid", onTopOf(disputed))
	failed := w.payoutIn("failed", onTopOf(paid))
	missing := func(no string) OpenDispute { return OpenDispute{Payout: no, Kind: DisputeNotReceived} }
	expect(t, "another kind", w.eventsOf(OpenDispute{Payout: paid, Kind: DisputeUnderpaid}, amy), ownerOnly)
	expect(t, "no kind", w.eventsOf(OpenDispute{Payout: paid}, amy), ownerOnly)
	expect(t, "as the customer", w.eventsOf(OpenDispute{Payout: paid, Kind: DisputeNotReceived, Side: SideCustomer}, amy), ownerOnly)
	expect(t, "without the right to pay", w.eventsOf(missing(paid), byAgent("ben")), ownerOnly)
	expect(t, "in another case", w.eventsOf(missing(disputed), amy), ownerOnly)
	expect(t, "failed", w.eventsOf(missing(failed), amy), "CommandRefused PAYOUT_STATE_FORBIDDEN")
	expect(t, "unknown", w.eventsOf(missing("P0"), amy), "CommandRefused PAYOUT_MISSING")
	expect(t, "paid", w.eventsOf(missing(paid), amy), "DisputeOpened")
	expect(t, "again", w.eventsOf(missing(paid), amy), "")
}

func TestOwnersFollowUpOfAnAgentsCaseIsNoResend(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("paid")
	w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byAgent("amy"))
	followUp := w.terms("10.00")
	followUp.Earlier = a
	w.recallAll()
	expect(t, "a follow-up", w.m.unprovenBeside(&followUp), "")
	resend := w.correction("", a, "10.00")
	expect(t, "a resend", w.m.unprovenBeside(&resend.PayoutTerms), a)
}

func TestMistakeIsNeverOwed(t *testing.T) {
	corrected := func(w chainWorld, typo, end string) string {
		return w.payoutIn(end, because(BecauseMistake, typo), ofAmount(4))
	}
	for name, c := range map[string]struct {
		story          func(w chainWorld) (last string)
		promised, owed int64
	}{
		"it waited":      {func(w chainWorld) string { return corrected(w, w.payoutIn("code"), "cancelled") }, 4, 0},
		"it had expired": {func(w chainWorld) string { return corrected(w, w.payoutIn("expired"), "cancelled") }, 4, 0},
		"both expired":   {func(w chainWorld) string { return corrected(w, w.payoutIn("expired"), "expired") }, 4, 4},
		"it had failed":  {func(w chainWorld) string { return corrected(w, w.payoutIn("failed"), "cancelled") }, 4, 4},
		"it was repeated": {func(w chainWorld) string {
			return corrected(w, w.payoutIn("expired", replacing(w.payoutIn("expired"))), "cancelled")
		}, 4, 0},
		"it stood in for a debt": {func(w chainWorld) string {
			return corrected(w, w.payoutIn("expired", replacing(w.payoutIn("expired", ofAmount(7)))), "cancelled")
		}, 7, 7},
		"only its reason was wrong": {func(w chainWorld) string {
			wrong := w.payoutIn("expired", replacing(w.payoutIn("expired")), forReason(ReasonOther))
			return w.payoutIn("cancelled", because(BecauseMistake, wrong))
		}, 10, 10},
		"it is named again": {func(w chainWorld) string {
			typo := w.payoutIn("expired")
			corrected(w, typo, "expired")
			return corrected(w, typo, "cancelled")
		}, 4, 4},
		"nobody called it one": {func(w chainWorld) string {
			return w.payoutIn("cancelled", replacing(w.payoutIn("expired")), ofAmount(4))
		}, 10, 10},
	} {
		w := newChainWorld(t, Policy{})
		summary := w.m.PromiseOf(w.payout(c.story(w))).Summary(w.now)
		owed := *yuan(0)
		if summary.Standing == StandingUnpaid {
			owed = cmp.Or(summary.Due, summary.Promised)
		}
		expect(t, name+", promised", summary.Promised, *yuan(c.promised))
		expect(t, name+", owed", owed, *yuan(c.owed))
	}
}

func TestReturnedPayoutIsNoLongerUnproven(t *testing.T) {
	for state, want := range map[PayoutState]bool{Paid: true, Returned: false} {
		p := &Payout{State: state, Money: *yuan(10), DoubtedBy: doubtedByAgent}
		expect(t, string(state)+": passed on", p.isPassedOn(), want)
		expect(t, string(state)+": doubted by staff", p.isDoubtedByStaff(), want)
	}
}
