package projtest

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// dispute opens or joins a case, and often takes it further.
func (s *Story) dispute(p *player, payout *domain.Payout) error {
	open, by := domain.OpenDispute{Payout: payout.No, Why: s.pick("", "not mine"), Kind: s.pick("", domain.DisputeUnderpaid, domain.DisputeWrongPayee)}, owner
	if s.rand.IntN(2) == 0 {
		by, open.Side = platform, s.pick("", domain.SideCustomer)
	}
	if s.rand.IntN(2) == 0 {
		open.Claimed = &domain.Money{Minor: 1 + s.rand.Int64N(20_00), Currency: "CNY"}
	}
	if payout.Dispute != "" && p.m.Disputes[payout.No].Open.Statements[domain.SideOf(by)] > 10 {
		return s.resolve(p, payout)
	}
	if err := s.do(p, by, open); err != nil || payout.Dispute == "" {
		return err
	}
	switch k := p.m.Disputes[payout.No].Open; s.rand.IntN(6) {
	case 0:
		return s.dispute(p, payout)
	case 1:
		return s.do(p, owner, domain.ReplyToDispute{Dispute: k.ID, Payout: payout.No, Text: "it was sent", Internal: s.rand.IntN(2) == 0})
	case 2:
		return s.resolve(p, payout)
	case 3: // a deadline so near that its reminder is due at once
		at := p.now.Truncate(time.Microsecond)
		if p.m.At.After(at) {
			at = p.m.At
		}
		if err := s.do(p, platform, domain.OpenDispute{Payout: payout.No, AnswerBy: at.Add(2 * time.Second)}); err != nil {
			return err
		}
		p.now = at.Add(time.Second)
		return s.do(p, domain.Actor{Role: domain.RoleClock}, domain.RemindDispute{Dispute: k.ID, Payout: payout.No})
	}
	return nil
}

// resolve closes a payout's case, with a recovery and a follow-up where they are possible.
func (s *Story) resolve(p *player, payout *domain.Payout) error {
	r := domain.ResolveDispute{Dispute: payout.Dispute, Payout: payout.No, Outcome: domain.DisputeDismissed, Reason: "checked", Why: s.pick("", "see the chat")}
	if left := payout.Money.Minor - payout.Recovered; left > 0 && payout.State == domain.Paid {
		r.Outcome, r.Recovered = domain.DisputeUpheld, &domain.Money{Minor: 1 + s.rand.Int64N(left), Currency: "CNY"}
	}
	if o := p.m.Orders[payout.Order]; o != nil && len(o.Payouts) > 0 {
		if last := p.m.Payouts[o.Payouts[len(o.Payouts)-1].Payout]; last != payout && last.State == domain.Paid && p.m.Disputes[last.No] == nil && last.RequestedAt.After(payout.RequestedAt) {
			r.Outcome, r.FollowUp = domain.DisputeUpheld, last.No
		}
	}
	if err := s.do(p, platform, r); err != nil || r.FollowUp == "" || s.rand.IntN(2) == 0 {
		return err
	}
	return s.do(p, processor, domain.RecordReturned{Payout: r.FollowUp, RailID: "back-" + r.FollowUp, Code: "CLOSED"})
}
