package domain

import "slices"

// Repayment is money of a paid payout that somebody has paid back.
type Repayment struct {
	Dispute string // the case that recorded it
	By      string // the sender, or "" if nobody recorded it
	Minor   int64  // after corrections
}

// repaidBy returns how much of the payout a sender has paid back.
func (p *Payout) repaidBy(sender string) (minor int64) {
	for _, r := range Each(p.Repayments) {
		if r.By == sender {
			minor += r.Minor
		}
	}
	return minor
}

// repaid returns how much of the payout is no longer with its payee. What staff make good stays there.
func (p *Payout) repaid() (minor int64) {
	for _, r := range Each(p.Repayments) {
		if r.By != repaidByStaff {
			minor += r.Minor
		}
	}
	return minor
}

// noteRepayment folds money that was paid back. A customer who pays back their only payment closes the promise.
func (m *Merchant) noteRepayment(p *Payout, r Repayment) {
	p.Recovered += r.Minor
	p.Repayments = Several(append(slices.Clip(Each(p.Repayments)), r))
	m.uncompensate(p, r.Minor)
	m.notePlainlyPaid(p)
	mayHavePaid := func(other *Payout) bool {
		return other.MayStillBePaid() || other.State == Paid || other.State == Returned
	}
	declined := p.isRepaid() && p.repaidBy(repaidByProvider) == 0
	if declined && !p.isClosed() && !m.PromiseOf(p).without(p).has(mayHavePaid) {
		p.Closing = closedByRepayment
	}
}

// noteRepaymentLowered folds the correction of what a case recorded.
func (m *Merchant) noteRepaymentLowered(p *Payout, dispute string, minor int64) {
	before := p.repaid()
	p.Recovered -= minor
	p.Repayments = Several(lowerRepayments(Each(p.Repayments), dispute, minor))
	m.uncompensate(p, -minor)
	if p.repaid() == before {
		return
	}
	m.notePlainlyPaid(p)
	if p.Closing == closedByRepayment {
		p.Closing = ""
	}
	if p.Delivery == DeliverySentBack || p.Delivery == DeliveryCredited { // both rest on the amount that came back
		m.noteDelivery(p, "")
	}
}

// lowerRepayments takes an amount off a case's repayment, and any excess off the others, newest first.
func lowerRepayments(all []Repayment, dispute string, minor int64) []Repayment {
	all = slices.Clone(all)
	lower := func(r *Repayment) {
		part := min(minor, r.Minor)
		r.Minor -= part
		minor -= part
	}
	for i := range all {
		if all[i].Dispute == dispute {
			lower(&all[i])
		}
	}
	for i := range slices.Backward(all) {
		lower(&all[i])
	}
	return slices.DeleteFunc(all, func(r Repayment) bool { return r.Minor == 0 })
}
