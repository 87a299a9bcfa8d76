package domain

import "testing"

func TestUpheldComplaintListsACustomerWhoWasNotToBePaid(t *testing.T) {
	for state, again := range map[string]string{"closed": "ask REPLACEMENT_AT_RISK/closed:A", "cancelled": "yes"} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn(state)
		w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byPlatform)
		w.uphold(a, ResolveDispute{FollowUp: NoFollowUp})
		expect(t, state, w.standing(a), StandingUnpaid)
		expect(t, "delivery", w.m.Payouts[a].Delivery, Delivery(""))
		w.wantAnswer(again, []string{a}, replacing(a))
	}
}

func TestUpheldComplaintListsNobodyBesideAReplacement(t *testing.T) {
	for state, want := range map[string]Standing{"code": StandingUnderWay, "paid": StandingPaid} {
		w := newChainWorld(t, Policy{})
		a := w.payoutIn("failed")
		w.payoutIn(state, replacing(a))
		w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byPlatform)
		w.uphold(a, ResolveDispute{})
		expect(t, state, w.standing(a), want)
	}
}

func TestCaseDisputesTheAccountOfAReturnedPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("returned")
	w.do(OpenDispute{Payout: a, Kind: DisputeWrongPayee}, byPlatform)
	w.wantAnswer("ask PAYEE_DISPUTED/open:A", []string{a}, replacing(a))
}

func TestMissingPartDoesNotPayAReturnedPayout(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeUnderpaid)
	w.report(a, "returned")
	w.payoutIn("paid", naming(a), ofAmount(15))
	expect(t, "standing", w.standing(a), StandingUnpaid)
}

func TestDeniedArrivalFreesNoLimitForAnotherPromise(t *testing.T) {
	elsewhere := func(t *PayoutTerms) { t.Payee = "pa-other" }
	for kind, want := range map[string]string{DisputeNotReceived: "no ORDER_COUNT_EXCEEDED/order_count_max:", DisputeWrongPayee: "yes"} {
		w := newChainWorld(t, Policy{OrderCountMax: 1})
		a := w.disputed(kind)
		w.uphold(a, ResolveDispute{})
		w.wantAnswer(want, nil, onTopOf(a), elsewhere)
	}
}

func TestFollowUpMayRepeatAColleaguesReplacement(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.payoutIn("failed")
	w.do(OpenDispute{Payout: a, Kind: DisputeNotReceived}, byPlatform)
	b := w.payoutIn("paid", replacing(a))
	w.wantAnswer("no DUPLICATE_SUSPECTED/order_and_reason:B", []string{a, b}, naming(a), ofAmount(12), forReason(ReasonQuality))
	w.wantAnswer("yes", nil, naming(a), ofAmount(2), forReason(ReasonQuality))
}

func TestMissingPartSaysWhetherItIncludesAReturnedPayout(t *testing.T) {
	for _, amount := range []int64{5, 10, 15} {
		for want, answer := range map[Standing]func(string) func(*PayoutTerms){
			StandingPaid:   func(no string) func(*PayoutTerms) { return replacing(no) },
			StandingUnpaid: func(no string) func(*PayoutTerms) { return onTopOf(no) },
		} {
			w := newChainWorld(t, Policy{NameUnsettled: true})
			a := w.disputed(DisputeUnderpaid)
			w.advance(w.wantAnswer("yes", nil, naming(a), ofAmount(amount)), "cancelled")
			w.report(a, "returned")
			w.wantAnswer("no DUPLICATE_SUSPECTED/unsettled:A", []string{a}, naming(a), ofAmount(amount))
			w.payoutIn("paid", naming(a), ofAmount(amount), answer(a))
			expect(t, "standing", w.standing(a), want)
		}
	}
}

func TestAccountIsRetiredWhicheverFollowUpIsLinked(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeNotReceived)
	w.payoutIn("paid", naming(a), func(t *PayoutTerms) { t.Payee = "pa-other" })
	apology := w.payoutIn("paid", naming(a), ofAmount(2), forReason(ReasonQuality))
	w.uphold(a, ResolveDispute{FollowUp: apology})
	w.recallAll()
	expect(t, "the order's account is retired", w.m.Orders["O1"].Refused("c1"), true)
}

func TestFollowUpSettlesItsCaseUnderANewPseudonym(t *testing.T) {
	w := newChainWorld(t, Policy{})
	a := w.disputed(DisputeUnderpaid)
	storedAgain := func(t *PayoutTerms) { t.Customer, t.Order.Customer = &Subject{Pseudonym: "c2"}, "c2" }
	followUp := w.payoutIn("paid", naming(a), ofAmount(2), storedAgain)
	w.uphold(a, ResolveDispute{FollowUp: followUp})
	w.recallAll()
	expect(t, "the case is open", w.m.openCase(a) != nil, false)
}

func TestMoneyThatItsProviderPaidBackFreesTheLimit(t *testing.T) {
	w := newChainWorld(t, Policy{OrderCountMax: 1})
	a := w.payoutIn("paid")
	w.do(RecordRecovery{Payout: a, Money: *yuan(10), RepaidBy: "provider"}, byPlatform)
	w.wantAnswer("yes", nil, onTopOf(a))
}

func TestFollowUpOfARefusedRequestIsNoDuplicate(t *testing.T) {
	w := newChainWorld(t, Policy{NameUnsettled: true})
	a := w.payoutIn("paid")
	refused := w.wantAnswer("no DUPLICATE_SUSPECTED/order_and_reason:A", []string{a})
	about := &RefusedRequest{OrderNo: "O1", Pseudonym: "c1", RequestedAt: w.now}
	w.do(OpenDispute{Payout: refused, Kind: DisputeUnderpaid, Refused: about}, byPlatform)
	w.wantAnswer("yes", nil, naming(refused))
}

func TestLimitsNameTheReturnedPayoutOfAnUnderpaidCase(t *testing.T) {
	for kind, want := range map[string]bool{DisputeUnderpaid: true, DisputeNotReceived: false} {
		w := newChainWorld(t, Policy{})
		a := w.disputed(kind)
		w.report(a, "returned")
		w.recallAll()
		terms := w.terms("5.00")
		terms.Earlier = a
		limits := PayoutLimits(w.m, &terms, Meta{Actor: byOwner, EffectiveAt: w.now}, nil)
		expect(t, kind, limits[len(limits)-1].Earlier == a, want)
	}
}
