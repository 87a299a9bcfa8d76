package exhaustive

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// checkWayOut is the law that a permitted action pays or closes whatever is listed as owed.
func (w *world) checkWayOut() violation {
	for i := range w.count {
		if w.ownerLiftsOwnLimit(i) {
			return selfLifted
		}
		isListed := func(w *world) bool { return w.listed(i) }
		if isListed(w) && !w.canClose(numbers[i], isListed) && !w.canPayAgain(i) {
			return stuck
		}
	}
	if !w.owesRest() || w.some(1, w.isOpen) { // one that is under way ends first, and the search goes on from there
		return ""
	}
	if !w.canClose(domain.DisputeID(numbers[0], 1), (*world).owesRest) {
		return stuck
	}
	if !w.some(1, w.standing) && !w.canPayRest() {
		return restUnpayable
	}
	return ""
}

// ownerLiftsOwnLimit reports whether the owner can approve a payout beyond the order's count, although only the
// merchant has found that it is owed.
func (w *world) ownerLiftsOwnLimit(i int) bool {
	isCount := func(f domain.Failure) bool { return f.Rule == domain.RuleOrderCountExceeded }
	if !w.ownCases || w.status(i) != domain.AwaitingApproval || !slices.ContainsFunc(w.record(i).Excess, isCount) {
		return false
	}
	attempt := w.fork()
	attempt.probing = true
	attempt.do(owner, domain.ApprovePayout{Payout: numbers[i], Order: w.orderOf(i)})
	return attempt.status(i) != domain.AwaitingApproval
}

func (w *world) owesRest() bool {
	_, owed := w.state.RestOwed(numbers[0])
	return owed
}

// canClose reports whether the owner's decision not to pay takes a debt off the list.
func (w *world) canClose(no string, isListed func(*world) bool) bool {
	attempt := w.fork()
	attempt.probing = true
	return attempt.do(owner, domain.CloseUnpaid{Payouts: &[]string{no}, Why: "voucher"}) && !isListed(attempt)
}

// canPayRest takes the way that the case offers, with a willing approver.
func (w *world) canPayRest() bool {
	attempt, next := w.fork(), w.count
	attempt.probing = true
	return attempt.requestHonestly(w.rest(), domain.PayoutTerms{Earlier: numbers[0]}) && attempt.getsThrough(next)
}
