package domain

import "testing"

func TestPayoutOnADeletedOrder(t *testing.T) {
	w := newChainWorld(t, Policy{})
	late := w.payoutIn("authorized")
	events := w.do(SubmitPayout{Payout: late, Rail: "sandbox", Late: true, OrderMissing: true}, byProcessor)
	expect(t, "a late submission", answer(events, nil), "end ORDER_MISSING/O1:")

	refused := w.payoutIn("sent", ofAmount(3), forReason(ReasonOther))
	w.do(RecordRefused{Payout: refused, Attempt: 1, Cause: CauseFunds, Code: "EMPTY"}, byProcessor)
	events = w.do(RetryTransfer{Payout: refused, Attempt: 2, OrderMissing: true}, byProcessor)
	expect(t, "a retry", namesOf(events), "PayoutFailed")
	expect(t, "its code", events[0].(PayoutFailed).Code, "ORDER_MISSING")

	claimed := w.payoutIn("authorized", ofAmount(4), forReason(ReasonQuality), func(t *PayoutTerms) { t.Claim = ClaimAccount })
	claim := ClaimPayout{Payout: claimed, Link: 1, Transfer: 1, Rail: "sandbox", Account: staffAccount(), OrderMissing: true}
	expect(t, "a claim", answer(w.do(claim, Actor{Role: RoleCustomer}), nil), "ask ORDER_MISSING/O1:")
}
