package raildispatch

import "github.com/amends-ledger/amends/domain"

// Awaited returns the payout whose transfer keeps p from being submitted, or nil. The wait ends as soon as
// the dispatcher finds that nobody can say more about that transfer. Only open payouts need to be in memory.
func Awaited(m *domain.Merchant, p *domain.Payout) *domain.Payout {
	if p.Promise == nil || !isDue(m, p) {
		return nil
	}
	for _, no := range *p.Promise {
		if other := m.Payouts[no]; other != nil && isUndecided(other) {
			return other
		}
	}
	return nil
}

// isDue reports whether a payout needs nothing but the dispatcher to be submitted.
func isDue(m *domain.Merchant, p *domain.Payout) bool {
	return p.State == domain.Authorized && !p.AwaitsClaim() && m.HeldBackBy() == nil
}

// isUndecided reports whether a payout's provider may have its order, and nobody has resolved it.
func isUndecided(p *domain.Payout) bool {
	atRail := p.State == domain.Submitted || p.State == domain.Unknown
	return atRail && !p.AllRefused()
}

// otherTransfer is an open transfer of another payout of a job's promise.
type otherTransfer struct {
	domain.OpenTransfer
	replaced bool // it is older than the job's payout, which has taken its place
	holds    bool // the job's payout waits while the provider could still pay it
	inFlight bool // its order may not have reached the provider yet
}

// transfersBeside needs the promise of p in memory. rail is p's.
func transfersBeside(m *domain.Merchant, p *domain.Payout, rail string) (all []otherTransfer) {
	for _, open := range m.OpenTransfersBeside(p, rail) {
		other := m.Payouts[open.Payout]
		replaced := other.Began < p.Began
		willFail := !replaced && p.AllRefused() // the ledger allows no retry beside a replacement
		all = append(all, otherTransfer{open, replaced, isUndecided(other) && !willFail, other.State == domain.Submitted})
	}
	return all
}
