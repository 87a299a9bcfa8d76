package compensation

import (
	"github.com/amends-ledger/amends/domain"
)

// countLoss notes what a payout has cost without reaching its customer. Whoever pays back, staff included, lowers that.
func (r *row) countLoss(p *domain.Payout) {
	lost := p.Money.Minor - p.Recovered
	if r.Result == string(domain.ResultMisdirected) && lost > 0 {
		r.Lost = new(money(lost, r.Money.Currency))
	}
}

// notePaidToward asks the domain what upholding an open case of underpayment would find.
func (s *summarizer) notePaidToward(k *dispute) {
	if k.Ruling != nil || k.kind != domain.DisputeUnderpaid {
		return
	}
	uphold := domain.ResolveDispute{Payout: k.PayoutNo, Dispute: k.Dispute, Outcome: domain.DisputeUpheld, Reason: "any", FollowUp: domain.NoFollowUp}
	meta := domain.Meta{Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: s.asOf}
	events, _, _ := domain.Decide(s.m, uphold, meta, nil) // without an outcome, the summary claims nothing
	for _, event := range events {
		if e, _ := event.(domain.DisputeResolved); e.RestPaid != nil {
			k.PaidSince, k.PaidInFull = new(Wire(*e.RestPaid)), !e.RestOwed
		}
	}
}
