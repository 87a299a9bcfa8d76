package domain

// An approver accepts that an earlier transfer of a promise may have arrived, not that it has. So the
// dispatcher asks the provider about each such transfer before it sends another one.

// OpenTransfer is a transfer whose outcome its provider has not reported.
type OpenTransfer struct {
	Payout, Reference string
	// Since and Until are revisions between which it was submitted.
	Since, Until int64
}

// OpenTransfersBeside returns the open transfers of the other payouts of p's promise, which must be in
// memory. rail is p's. A returned payout has none: the news that it was paid would change nothing.
func (m *Merchant) OpenTransfersBeside(p *Payout, rail string) (all []OpenTransfer) {
	for _, other := range m.candidateOf(p).others.payouts {
		unproved := other.Unconfirmed || other.MayStillBePaid()
		open := other.atRail() || other.State == Failed && unproved
		onlySimulated := isRealRail(rail) && !isRealRail(other.Rail)
		if open && !onlySimulated && !other.Voided {
			all = append(all, OpenTransfer{other.No, other.Reference(), other.Began, m.Rev})
		}
	}
	return all
}

// PaidByAnother reports whether the customer has received another payout of p's promise, which must be in memory.
func (m *Merchant) PaidByAnother(p *Payout) bool {
	return m.candidateOf(p).others.has((*Payout).isReceived)
}
