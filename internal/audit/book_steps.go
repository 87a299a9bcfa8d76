package audit

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

func (b *book) request(c *Checker, s *step, v *domain.PayoutRequested) {
	b.same(s, v.Money)
	if b.open[v.Payout] != nil {
		s.fail(I1, "payout %s is requested twice", v.Payout)
		return
	}
	p := &payout{
		minor: v.Money.Minor, day: v.Day, month: v.Month, at: s.meta.EffectiveAt, exempt: v.Confirm == domain.ConfirmExempt,
		order: c.key(orderOf(&v.PayoutTerms)), session: v.Session, administrator: v.Administrator, cover: v.Cover, codeFirst: v.Excess != nil,
		apart: v.Allowance != nil,
	}
	p.payeeAt = p.at
	if v.Claim == domain.ClaimAccount {
		p.claim = &claim{}
	}
	if s.meta.Actor.Role == domain.RoleAgent {
		p.account = s.meta.Actor.ID
	}
	if v.Customer != nil {
		p.customer = c.key(v.Customer.Pseudonym)
	}
	b.available, b.held = b.available-p.minor, b.held+p.minor
	if b.open == nil {
		b.open = map[string]*payout{}
	}
	b.settled.turn(p.at, b.returnable())
	b.ended.turn(p.at, b.returnable())
	if v.Confirm == domain.ConfirmRecovered { // it counts towards the limits, but none could stop it
		s = s.silent()
	}
	p.replaced = b.requestInChain(c, s, p, v)
	b.ask(c, s, p, v)
	b.open[v.Payout] = p
}

// orderOf is the number that payouts on an order are counted under.
func orderOf(t *domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

func (b *book) approve(s *step, v domain.PayoutApproved) {
	p := b.payout(s, I4, v.Payout)
	if p == nil {
		return
	}
	b.checkApprover(s, p, v)
	if p.phase != awaitingApproval && (!v.Self || p.phase != awaitingSMS || !p.confirmed) {
		s.fail(I4, "payout %s is approved while %v", v.Payout, p.phase)
	}
	for _, over := range p.over {
		if !slices.ContainsFunc(v.Excess, over.is) {
			s.fail(I4, "the approval of payout %s does not mention that it exceeds %v", v.Payout, over)
		}
	}
	p.approved = true
	if p.claim != nil {
		p.claim.needsApproval = false
	}
}

func (b *book) challenge(s *step, v domain.SMSChallengeIssued) {
	p := b.payout(s, I5, v.Payout)
	if p == nil {
		return
	}
	if p.phase == awaitingApproval && !p.approved || p.phase >= authorized {
		s.fail(I5, "payout %s is issued a code while %v", v.Payout, p.phase)
	}
	b.challengeAutomated(s, p, v)
	p.phase, p.challenge, p.tried, p.first = awaitingSMS, v.Challenge, 0, v.First
	p.confirmed, p.offer = false, v.Cover
}

// confirm: a code counts if it is the last one, and its try was counted before.
func (b *book) confirm(s *step, v domain.SMSConfirmed) {
	p := b.payout(s, I5, v.Payout)
	if p == nil {
		return
	}
	tried := p.tried
	if first := b.open[p.first]; first != nil && first.challenge == p.challenge {
		tried = first.tried
	}
	if p.phase != awaitingSMS || v.Challenge != p.challenge || v.Attempt > 31 || tried&(1<<v.Attempt) == 0 {
		s.fail(I5, "payout %s is confirmed by attempt %d of code %s, which was not counted for its last code %s", v.Payout, v.Attempt, v.Challenge, p.challenge)
		return
	}
	p.confirmed = true
}

func (b *book) authorize(s *step, v domain.PayoutAuthorized) {
	p := b.payout(s, I5, v.Payout)
	if p == nil {
		return
	}
	switch approved := p.phase == awaitingApproval && p.approved; {
	case v.By == domain.ConfirmBySMS && (p.phase == awaitingSMS || approved) && p.confirmed:
	case v.By == domain.ConfirmByCover && (p.phase == requested || approved) && p.cover != "" && p.cover == v.Cover:
	case v.By == domain.ConfirmExempt && p.phase == requested && p.exempt:
	default:
		s.fail(I5, "payout %s is authorized by %q while %v, confirmed %v", v.Payout, v.By, p.phase, p.confirmed)
	}
	p.phase = authorized
}

func (b *book) submit(c *Checker, s *step, v domain.PayoutSubmitted) {
	p := b.payout(s, I5, v.Payout)
	if p == nil {
		return
	}
	if p.phase != authorized {
		s.fail(I5, "payout %s is submitted while %v", v.Payout, p.phase)
	}
	if len(p.over) > 0 && !p.approved {
		s.fail(I4, "payout %s exceeds %v and is submitted without approval", v.Payout, p.over)
	}
	if p.claim != nil {
		p.claim.submitClaimed(s, v)
	}
	if v.Reference != p.reference(v.Payout) || v.Money.Minor != p.minor || v.Money.Currency != b.currency {
		s.fail(I3, "payout %s of %s is submitted as %s of %v", v.Payout, b.money(p.minor), v.Reference, v.Money)
	}
	p.phase, p.rail = submitted, v.Rail
	p.sent = c.rail.submitted(b.merchant, v)
}
