package domain

import "testing"

func TestLostPayoutStopsAWaitingDuplicate(t *testing.T) {
	w := waitAt(t, atSubmission, nil)
	lost := PayoutNo(commandID("lost"))
	w.do(BookLostPayout{Payout: lost, Money: *yuan(1), Rail: "wx", Evidence: "bill", OrderNo: "O1", Reason: ReasonShipping}, byPlatform)
	outcome, failures := outcomeOf(w.take(atLateSubmission))
	expect(t, "outcome", outcome, "end")
	expect(t, "failures", failures, []Failure{{Rule: RuleDuplicateSuspected, Name: "paid_meanwhile", Earlier: lost}})
}

func TestLostPayoutStopsAWaitingOneWithoutADuplicateWindow(t *testing.T) {
	w := newChainWorld(t, Policy{})
	w.do(PublishPolicy{Name: "p", Policy: Policy{}}, byPlatform)
	no, lost := w.payoutIn("code"), PayoutNo(commandID("lost"))
	w.do(BookLostPayout{Payout: lost, Money: *yuan(10), Rail: "wx", Evidence: "bill", OrderNo: "O1", Reason: ReasonShipping}, byPlatform)
	w.enterCode(no)
	expect(t, "excess", w.payout(no).Excess, []Failure{atRisk(riskLost, lost)})
}
