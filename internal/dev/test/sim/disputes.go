package sim

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// dispute is the judge's record of an open case.
type dispute struct {
	id       string
	external bool   // somebody other than the merchant has complained
	reminded bool   // of the current deadline
	followUp *paper // the latest that was requested
}

// complain opens or joins a case. Some deadlines are near enough for a reminder during the run.
func (w *world) complain(p *paper) deed {
	c := domain.OpenDispute{Payout: p.no, Kind: pick(w.rng, domain.DisputeKinds...)}
	if chance(w.rng, 50) {
		c.AnswerBy = w.Now().Add(48 * time.Hour)
	}
	return deed{pick(w.rng, byOwner, byPlatform, domain.Actor{Role: domain.RoleAuditor}), c}
}

// inDispute draws the next step of a payout's open case.
func (w *world) inDispute(s *shop, p *paper) deed {
	r, d := w.rng, p.dispute
	switch n := r.IntN(100); {
	case n < 10:
		return w.complain(p)
	case n < 20:
		return deed{pick(r, byOwner, byPlatform), domain.ReplyToDispute{Dispute: d.id, Payout: p.no, Text: "a reply"}}
	case n < 45 && d.followUp == nil:
		for _, o := range s.orders {
			if o.no == p.order {
				by, minor := w.actor(s), 1+r.Int64N(300)
				if !w.basic && chance(r, 60) {
					minor = p.minor
				}
				return deed{by, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
					Money: s.money(minor), Entry: "api", Reason: p.reason, OrderNo: o.no, Order: o.facts(s.currency), Customer: &o.customer, Earlier: p.no,
				}}}
			}
		}
	}
	c := domain.ResolveDispute{Payout: p.no, Dispute: d.id, Outcome: pick(r, domain.DisputeUpheld, domain.DisputeDismissed), Reason: "checked"}
	if left := p.minor - p.recovered; left > 0 && c.Outcome == domain.DisputeUpheld && chance(r, 60) {
		c.Recovered = new(s.money(1 + r.Int64N(left)))
		if !w.basic {
			c.Recovered.Minor = pick(r, c.Recovered.Minor, left, left)
			c.RepaidBy = pick(r, append(domain.Repayers(), "")...)
		}
	}
	if c.Outcome == domain.DisputeUpheld && d.followUp != nil {
		c.FollowUp = d.followUp.no
	} else if d.followUp != nil {
		c.FollowUp = domain.NoFollowUp
	} else if c.Outcome == domain.DisputeUpheld && chance(r, 20) {
		c.FollowUp = w.somePayout(s).no
	}
	return deed{pick(r, byPlatform, byPlatform, byPlatform, byOwner), c}
}

// followed is the case that a request is the follow-up of, or nil.
func (b *books) followed(t *domain.PayoutTerms) *dispute {
	p := b.byNo[t.Earlier]
	if p == nil || p.dispute == nil || p.order == "" || p.order != orderOf(t) {
		return nil
	}
	if f := p.dispute.followUp; f != nil && f.counts() {
		return nil
	}
	return p.dispute
}

// openDispute is the case of an event, which must be the payout's open one.
func (b *books) openDispute(no, id string, e domain.Event) *dispute {
	d := b.payout(no, e).dispute
	if d == nil || d.id != id {
		b.violate("I6", "%s of dispute %s, which is not open", domain.TypeName(e), id)
		return &dispute{}
	}
	return d
}

// bookDispute checks and books the events of cases.
func (b *books) bookDispute(e domain.Event, meta domain.Meta) {
	byMerchant := meta.Actor.Role == domain.RoleOwner
	switch e := e.(type) {
	case domain.DisputeOpened:
		p := b.payout(e.Payout, e)
		if p.dispute != nil {
			b.violate("I6", "dispute %s is opened while %s is open", e.Dispute, p.dispute.id)
		}
		p.dispute = &dispute{id: e.Dispute, external: !byMerchant}
	case domain.DisputeJoined:
		d := b.openDispute(e.Payout, e.Dispute, e)
		d.external, d.reminded = d.external || !byMerchant, d.reminded && e.AnswerBy.IsZero()
	case domain.DisputeReplied:
		b.openDispute(e.Payout, e.Dispute, e)
	case domain.DisputeReminded:
		d := b.openDispute(e.Payout, e.Dispute, e)
		if d.reminded {
			b.violate("I8", "dispute %s has a second reminder of one deadline", e.Dispute)
		}
		d.reminded = true
	case domain.DisputeResolved:
		if b.openDispute(e.Payout, e.Dispute, e).external && byMerchant {
			b.violate("I6", "the owner resolves dispute %s, which is somebody else's complaint", e.Dispute)
		}
		b.resolved(b.payout(e.Payout, e), e)
	case domain.UnpaidClosed:
		if e.Arrived {
			b.arrived(b.payout(e.Payout, e), meta.Actor)
		}
	}
}

// arrived checks who takes an upheld case back, and that the customer can have the whole payout.
func (b *books) arrived(p *paper, by domain.Actor) {
	if by.Role != domain.RolePlatform {
		b.violate("I6", "the %s records payout %s as arrived", by.Role, p.no)
	}
	if p.state != domain.Paid || !p.upheld || p.dispute != nil || p.recovered > 0 {
		b.violate("I6", "payout %s is recorded as arrived; it is %s, upheld: %v, disputed: %v, recovered %d", p.no, p.state, p.upheld, p.dispute != nil, p.recovered)
	}
	p.upheld = false
}

func (b *books) resolved(p *paper, e domain.DisputeResolved) {
	if p.dispute == nil {
		return // openDispute has reported it
	}
	p.dispute = nil
	p.upheld = p.upheld || e.Outcome == domain.DisputeUpheld
	p.wasUpheld = p.wasUpheld || p.upheld
	if e.Recovered != nil {
		p.recovered += e.Recovered.Minor
		if p.state != domain.Paid || p.recovered > p.minor {
			b.violate("I1", "dispute %s recovers money that was not paid", e.Dispute)
		}
	}
	if e.FollowUp == "" {
		return
	}
	f := b.payout(e.FollowUp, e)
	if f == p || f.state != domain.Paid || f.settles != "" || f.order != p.order && f.customer != p.customer {
		b.violate("I8", "payout %s cannot be the follow-up of dispute %s", f.no, e.Dispute)
	}
	f.settles = e.Dispute
}
