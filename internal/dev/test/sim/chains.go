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
	unpaid := slices.DeleteFunc(slices.Clone(b.papers), func(p *paper) bool { return b.state.Payouts[p.no].UnpaidAt.IsZero() })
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

// nameUnsettled declares a request additional to the payouts that the policy may ask about.
func (b *books) nameUnsettled(t *domain.PayoutTerms) {
	if !b.policy.NameUnsettled || b.continuesPromise(t) {
		return
	}
	numbers := domain.Each(t.AdditionalTo)
	for _, p := range b.ofOrder(t) {
		if !declares(t, p) {
			numbers = append(slices.Clip(numbers), p.no)
		}
	}
	t.AdditionalTo = domain.Several(numbers)
}

// ofOrder returns the payouts of a request's order.
func (b *books) ofOrder(t *domain.PayoutTerms) []*paper {
	return slices.DeleteFunc(slices.Clone(b.papers), func(p *paper) bool { return p.order == "" || p.order != orderOf(t) })
}

// continuesPromise reports whether a request names a payout to replace, or a disputed one to follow up.
func (b *books) continuesPromise(t *domain.PayoutTerms) bool {
	earlier := b.byNo[t.Earlier]
	followsUp := earlier != nil && earlier.dispute != nil
	return followsUp || t.Replaces != ""
}

// declares reports whether a request says that it comes on top of a payout.
func declares(t *domain.PayoutTerms, p *paper) bool {
	return p.no == t.Earlier || slices.Contains(domain.Each(t.AdditionalTo), p.no)
}

// leavesOut reports whether the ledger left a payout out of a request's limits. Which ones it may
// leave out is a rule of the promise.
func leavesOut(t *domain.PayoutTerms, p *paper) bool {
	return slices.Contains(domain.Each(t.Uncounted), p.no)
}

// isFor reports whether a payout has the reason, or stands in for one that had it.
func (p *paper) isFor(reason string) bool {
	return slices.ContainsFunc(p.chain, func(q *paper) bool { return q.reason == reason })
}

func (p *paper) replaceWith(next *paper) {
	chain := slices.Concat(p.chain, next.chain)
	for _, member := range chain {
		member.chain = chain
	}
}

// chainOf returns the payouts that a request takes the place of.
func (b *books) chainOf(t *domain.PayoutTerms) []*paper {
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
