package sim

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// payAgain draws a replacement or a closing, mostly of a payout that left its customer unpaid.
func (w *world) payAgain(s *shop) deed {
	r, b := w.rng, w.observer.judge.shops[domain.MerchantStream(s.id)]
	if b == nil || len(b.papers) == 0 {
		return w.request(s)
	}
	p := pick(r, b.papers...)
	unpaid := slices.DeleteFunc(slices.Clone(b.papers), func(p *paper) bool { return !p.unpaid })
	if len(unpaid) > 0 && chance(r, 80) {
		p = pick(r, unpaid...)
	}
	if chance(r, 25) {
		payouts := []string{p.no, pick(r, b.papers...).no}
		return deed{pick(r, requester(p), byOwner, byPlatform), domain.CloseUnpaid{Payouts: &payouts, Why: "paid in cash"}}
	}
	was := &p.terms
	t := domain.PayoutTerms{Money: was.Money, Reason: was.Reason, Entry: "api", OrderNo: was.OrderNo, Order: was.Order, Customer: was.Customer, Claim: was.Claim}
	switch n := r.IntN(100); {
	case n < 40:
		t.Replaces = p.no
	case n < 55:
		t.Replaces, t.NewAccount, t.Reason = p.no, domain.AccountConfirmed, domain.ReasonOther
	case n < 65:
		t.AdditionalTo = &[]string{p.no}
	}
	return deed{pick(r, requester(p), byOwner), domain.RequestPayout{PayoutTerms: t}}
}

// nameUnsettled declares a request additional to the promises that the policy would ask about.
func (b *books) nameUnsettled(t *domain.PayoutTerms) {
	numbers := domain.Each(t.AdditionalTo)
	for _, p := range b.unsettled(t) {
		numbers = append(slices.Clip(numbers), p.no)
	}
	t.AdditionalTo = domain.Several(numbers)
}

// unsettled returns a payout of each promise that a new one on its order has to name, and does not.
// One that is plainly paid, or that nothing can pay any more, asks nothing unless it was closed.
func (b *books) unsettled(t *domain.PayoutTerms) (all promise) {
	if !b.policy.NameUnsettled || t.Entry == domain.EntryBackfill || orderOf(t) == "" || b.continued(t) != nil {
		return nil
	}
	for _, p := range b.papers {
		ofOrder := p.order == orderOf(t) && !p.isImported()
		if !ofOrder || p.promise.isPlainlyPaid() || p.promise.isPlainlyUnpaid() {
			continue
		}
		if !p.promise.has(func(q *paper) bool { return declares(t, q) || slices.Contains(all, q) }) {
			all = append(all, p)
		}
	}
	return all
}

// isNoDuplicate reports whether a request continues a payout's promise, or one that was declared apart from it.
func (b *books) isNoDuplicate(t *domain.PayoutTerms, p *paper) bool {
	others := b.continued(t)
	if others == nil {
		return false
	}
	next := &paper{began: len(b.papers), minor: t.Money.Minor, terms: *t}
	own, theirs := others.with(promise{next}).speakingFor(next), p.promise.speakingFor(p)
	return slices.Contains(others, p) || own.names(theirs) || theirs.names(own)
}

// chainOf returns the payouts that a request takes the place of.
func (b *books) chainOf(t *domain.PayoutTerms) promise {
	p := b.byNo[t.Replaces]
	if p == nil || p.order != orderOf(t) {
		return nil
	}
	ofOrder := t.Customer != nil && t.Order != nil && t.Order.Customer == t.Customer.Pseudonym
	if t.Customer != nil && p.customer != "" && p.customer != t.Customer.Pseudonym && !ofOrder {
		return nil
	}
	return p.chain
}

// inDoubt returns the payouts that a request counts although they have ended.
func (b *books) inDoubt(t *domain.PayoutTerms) (all []*paper) {
	for _, no := range domain.Each(t.InDoubt) {
		all = append(all, b.byNo[no])
	}
	return all
}

// judgeReminder checks and books reminders: each wait has one (I8).
func (b *books) judgeReminder(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.PayoutSubmitted:
		p := b.payout(e.Payout, e)
		p.submittedAt, p.reminders = meta.EffectiveAt, nil
	case domain.PayoutReminded:
		p := b.payout(e.Payout, e)
		late := !e.Until.IsZero() && !meta.EffectiveAt.Before(e.Until)
		early := e.For == domain.RemindProvider && meta.EffectiveAt.Sub(p.submittedAt) < 24*time.Hour
		if !isOpen(p.state) || late || early || slices.Contains(p.reminders, e) {
			b.violate("I8", "%v has the reminder %+v at %s, after %+v", p, e, meta.EffectiveAt, p.reminders)
		}
		p.reminders = append(p.reminders, e)
	}
}
