package sim

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// promise is the judge's record of a payout and its replacements, the original first.
type promise []*paper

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
	return *p.promise
}

func (p *paper) atProvider() bool { return p.state == domain.Submitted || p.state == domain.Unknown }

// isFor reports whether a payout has the reason, or stands in for one that had it.
func (p *paper) isFor(reason string) bool {
	return slices.ContainsFunc(*p.promise, func(q *paper) bool { return q.reason == reason })
}

// inDoubt returns the payouts that a request counts although they have ended.
func (b *books) inDoubt(t *domain.PayoutTerms) (all []*paper) {
	for _, no := range domain.Each(t.InDoubt) {
		all = append(all, b.byNo[no])
	}
	return all
}

// judgeChain looks at an event before it is booked: a promise is paid once, and each wait has one reminder.
func (b *books) judgeChain(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.PayoutRequested:
		chain := b.chainOf(&e.PayoutTerms)
		if e.Replaces != "" && chain == nil {
			b.violate("I3", "payout %s replaces %s, which is for another order or customer", e.Payout, e.Replaces)
		}
		b.judgeAlone(e.Payout, chain)
	case domain.PayoutSubmitted:
		p := b.payout(e.Payout, e)
		b.judgeAlone(p.no, *p.promise)
		for _, other := range *p.promise {
			if other.atProvider() && !slices.Contains(p.risks, other.no) {
				b.violate("I3", "payout %s is submitted, and nobody accepted the risk of %v", p.no, other)
			}
		}
	case domain.UnpaidClosed:
		if p := b.payout(e.Payout, e); !p.unpaid {
			b.violate("I3", "%v is closed, but its customer is not unpaid", p)
		}
	case domain.PayoutReminded:
		p := b.payout(e.Payout, e)
		late := !e.Until.IsZero() && !meta.EffectiveAt.Before(e.Until)
		early := e.For == domain.RemindProvider && meta.EffectiveAt.Sub(p.submittedAt) < 24*time.Hour
		if !isOpen(p.state) || late || early || slices.Contains(p.reminders, e) {
			b.violate("I8", "%v has the reminder %+v at %s, after %+v", p, e, meta.EffectiveAt, p.reminders)
		}
	}
}

func (b *books) judgeAlone(no string, chain promise) {
	for _, other := range chain {
		waiting := isOpen(other.state) && !other.atProvider()
		if other.no != no && (waiting || other.state == domain.Paid && !other.misdirected) {
			b.violate("I3", "payout %s goes on beside %v, of the same chain", no, other)
		}
	}
}

// applyChain books an event after the payout's state has changed.
func (b *books) applyChain(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.PayoutReplaced:
		p, next := b.byNo[e.Payout], b.byNo[e.By]
		*p.promise = append(*p.promise, next)
		next.promise, p.unpaid = p.promise, p.unpaid && p.atProvider()
	case domain.PayoutApproved:
		p := b.byNo[e.Payout]
		for _, f := range e.Excess {
			if f.Rule == domain.RuleReplacementAtRisk {
				p.risks = append(p.risks, f.Earlier)
			}
		}
	case domain.PayoutReminded:
		p := b.byNo[e.Payout]
		p.reminders = append(p.reminders, e)
	case domain.PayoutSubmitted:
		p := b.byNo[e.Payout]
		p.unpaid, p.submittedAt, p.reminders = true, meta.EffectiveAt, nil
	case domain.PayoutExpired:
		b.byNo[e.Payout].unpaid = true
	case domain.PayoutFailed:
		b.byNo[e.Payout].unpaid = true
	case domain.PayoutReturned:
		b.byNo[e.Payout].unpaid, b.byNo[e.Payout].misdirected = true, false
	case domain.DisputeResolved:
		if e.StillUnpaid {
			b.byNo[e.Payout].unpaid, b.byNo[e.Payout].misdirected = true, true
		}
	case domain.PayoutCancelled:
		b.byNo[e.Payout].unpaid = e.Automatic || e.StillUnpaid
	case domain.PayoutRejected:
		b.byNo[e.Payout].unpaid = e.StillUnpaid || e.Failures != nil && !stoppedByChain(e)
	case domain.PayoutPaid:
		b.byNo[e.Payout].unpaid = false
	case domain.TransferRejected:
		b.byNo[e.Payout].unpaid = false
	case domain.UnpaidClosed:
		b.byNo[e.Payout].unpaid = false
	}
}

func stoppedByChain(e domain.PayoutRejected) bool {
	return slices.ContainsFunc(domain.Each(e.Failures), func(f domain.Failure) bool { return f.Rule == domain.RuleReplacementForbidden })
}
