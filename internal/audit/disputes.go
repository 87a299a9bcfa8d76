package audit

import "github.com/amends-ledger/amends/domain"

// resolve checks the money that a dispute's outcome names. A payout that is too old to be
// remembered passes.
func (b *book) resolve(c *Checker, s *step, v domain.DisputeResolved) {
	if v.Recovered != nil {
		if !b.mayHold(c, v.Payout, v.Recovered.Minor) {
			s.fail(I1, "dispute %s recovers %v, which the payee of payout %s does not have", v.Dispute, *v.Recovered, v.Payout)
		}
		b.recover(c, v.Payout, v.Recovered.Minor)
	}
	if v.FollowUp == "" {
		return
	}
	if v.FollowUp == v.Payout || b.followUps[v.FollowUp] || !b.mayHold(c, v.FollowUp, 1) {
		s.fail(I3, "dispute %s is settled by payout %s, which is unpaid, is the disputed one, or settles another", v.Dispute, v.FollowUp)
	}
	if b.followUps == nil {
		b.followUps = map[string]bool{}
	}
	b.followUps[v.FollowUp] = true
}

// mayHold is false if a payout's payee is known to have less of it than an amount.
func (b *book) mayHold(c *Checker, no string, minor int64) bool {
	if was, ok := b.settled.get(c.key(no)); ok {
		return minor <= was.minor-was.returned
	}
	_, unpaid := b.ended.get(c.key(no))
	return !unpaid && b.open[no] == nil
}
