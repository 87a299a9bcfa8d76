package sim

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// promise is the judge's record of one compensation: a payout, its replacements, and the follow-ups of
// cases about its arrival. It is folded from the events alone, and never read from the product's state.
type promise []*paper

func (pr promise) has(test func(*paper) bool) bool { return slices.ContainsFunc(pr, test) }

func (pr promise) where(test func(*paper) bool) promise {
	return slices.DeleteFunc(slices.Clone(pr), func(p *paper) bool { return !test(p) })
}

func (pr promise) without(p *paper) promise {
	return pr.where(func(other *paper) bool { return other != p })
}

// with returns the payouts of both, oldest first.
func (pr promise) with(other promise) promise {
	all := slices.Concat(pr, other)
	slices.SortFunc(all, func(a, b *paper) int { return a.began - b.began })
	return slices.Compact(all)
}

// join makes the promises of two payouts one.
func join(a, b *paper) {
	all := a.promise.with(b.promise)
	for _, p := range all {
		p.promise = all
	}
}

// isPlainlyPaid reports whether the customer has exactly one payout, and nobody decided against paying.
func (pr promise) isPlainlyPaid() bool {
	return len(pr.where((*paper).isReceived)) == 1 && !pr.has((*paper).isClosed)
}

// isPlainlyUnpaid reports whether no payout can pay the customer, and nobody decided against paying.
func (pr promise) isPlainlyUnpaid() bool {
	return !pr.has(func(p *paper) bool { return p.isWaiting() || p.mayHavePaid() || p.isHeld() || p.closed })
}

// names reports whether one of the requests was declared additional to a payout of another promise.
func (pr promise) names(other promise) bool {
	return pr.has(func(p *paper) bool {
		return other.has(func(q *paper) bool { return declares(&p.terms, q) })
	})
}

func declares(t *domain.PayoutTerms, p *paper) bool {
	named := p.no == t.Earlier || slices.Contains(domain.Each(t.AdditionalTo), p.no)
	return named && p.no != "" // a request has no number yet
}

// speakingFor returns the payouts whose declarations hold for p: itself, and earlier ones of no smaller amount.
func (pr promise) speakingFor(p *paper) promise {
	return pr.where(func(q *paper) bool { return q.began <= p.began && q.minor >= p.minor })
}

func (p *paper) atProvider() bool { return p.state == domain.Submitted || p.state == domain.Unknown }
func (p *paper) isWaiting() bool  { return isOpen(p.state) && !p.atProvider() }
func (p *paper) isImported() bool { return p.terms.Entry == domain.EntryBackfill }
func (p *paper) isClosed() bool   { return p.closed }
func (p *paper) isListed() bool   { return p.unpaid }

// reached reports whether the payout is paid, and nothing shows that its customer did not get it.
func (p *paper) reached() bool {
	return p.state == domain.Paid && !p.misdirected && !p.sentBack && !p.credited
}

func (p *paper) missedCustomer() bool { return p.state == domain.Paid && !p.reached() }

// isHeld reports whether the customer has money of the payout, whatever an open case says.
func (p *paper) isHeld() bool { return p.reached() && p.repaid < p.minor }

func (p *paper) isReceived() bool { return p.isHeld() && !p.dispute.isAboutArrival() }

// mayHavePaid reports whether the customer may have the money, or may yet get it, without proof.
func (p *paper) mayHavePaid() bool {
	disputed := p.isHeld() && !p.isReceived()
	return p.atProvider() || p.unconfirmed || p.credited || disputed
}

// outstanding is the part of the amount that has not come back.
func (p *paper) outstanding() int64 {
	if p.state == domain.Returned {
		return 0
	}
	return p.minor - p.recovered
}

// isFor reports whether a payout has the reason, or stands in for one that had it.
func (p *paper) isFor(reason string) bool {
	return p.chain.has(func(q *paper) bool { return q.reason == reason })
}

// continued returns the payouts of the promise that a request continues, or nil for a new promise.
func (b *books) continued(t *domain.PayoutTerms) (others promise) {
	if b.chainOf(t) != nil {
		others = b.byNo[t.Replaces].promise
	}
	if disputed := b.disputedBy(t); disputed != nil && disputed.isMadeUpBy(t.Money.Minor, t.Reason) {
		others = others.with(disputed.promise)
	}
	return others
}

// disputedBy returns the payout whose open case a request follows up, or nil. More money for an
// underpaid customer is a promise of its own.
func (b *books) disputedBy(t *domain.PayoutTerms) *paper {
	p := b.byNo[t.Earlier]
	if p == nil || p.dispute == nil || p.order == "" || p.order != orderOf(t) || p.dispute.kind == domain.DisputeUnderpaid {
		return nil
	}
	return p
}

// isMadeUpBy reports whether a follow-up belongs to the promise of a disputed payout.
func (p *paper) isMadeUpBy(minor int64, reason string) bool {
	inFull := minor == p.minor || minor > p.minor && reason == p.reason
	declined := p.closed && !p.isHeld()
	if p.reached() && !declined {
		return inFull && p.dispute.isAboutArrival()
	}
	return inFull || !promise{p}.isPlainlyUnpaid()
}

func (p *paper) followUpWith(f *paper, reason string) {
	f.follows = p
	if p.isMadeUpBy(f.minor, reason) {
		join(p, f)
	}
}

// applyPromise books an event after the payout's state has changed.
func (b *books) applyPromise(e domain.Event) {
	switch e := e.(type) {
	case domain.PayoutRequested:
		if disputed := b.disputedBy(&e.PayoutTerms); disputed != nil {
			disputed.followUpWith(b.byNo[e.Payout], e.Reason)
		}
	case domain.PayoutReplaced:
		b.byNo[e.Payout].replaceWith(b.byNo[e.By])
	case domain.PayoutApproved:
		b.byNo[e.Payout].accept(e.Excess)
	case domain.PayoutSubmitted:
		b.byNo[e.Payout].list(true)
	case domain.PayoutExpired:
		b.byNo[e.Payout].list(true)
	case domain.PayoutFailed:
		p := b.byNo[e.Payout]
		p.unconfirmed = !slices.Contains(surelyUnpaid, e.Provider)
		p.list(true)
	case domain.PayoutReturned:
		p := b.byNo[e.Payout]
		p.misdirected, p.sentBack = false, false
		p.credited = e.Entry != "" && e.Code == "" && !e.Confirmed // an account's row that may be the customer's repayment
		p.list(true)
	case domain.PayoutCancelled:
		b.byNo[e.Payout].list(e.Automatic || e.StillUnpaid)
	case domain.PayoutRejected:
		byRule := e.Failures != nil && !stoppedByPromise(e)
		b.byNo[e.Payout].list(byRule || e.StillUnpaid)
	case domain.PayoutPaid:
		p := b.byNo[e.Payout]
		p.unconfirmed = false
		p.wasPaid = cmp.Or(p.wasPaid, len(b.papers))
		p.list(false)
	case domain.TransferRejected:
		b.byNo[e.Payout].list(false)
	case domain.BreakOpened:
		b.noteBreak(e)
	case domain.DeliveryChanged:
		p := b.byNo[e.Payout]
		p.unconfirmed = e.Delivery == domain.DeliveryUnconfirmed
		p.misdirected, p.credited = e.Delivery == domain.DeliveryMisdirected, e.Delivery == domain.DeliveryCredited
		p.list(p.unpaid || p.misdirected || p.credited)
	case domain.UnpaidClosed:
		p := b.byNo[e.Payout]
		p.list(false)
		if e.Instead == "" && !e.Kept {
			p.close()
		}
	}
}

// surelyUnpaid are a provider's answers that leave no doubt about a failure. There is none if it reports the failure itself.
var surelyUnpaid = []domain.ProviderState{"", domain.ProviderFailed, domain.ProviderNotFound, domain.ProviderRefused}

// list gives a payout a row among the unpaid customers, or removes it. Imported history has none.
func (p *paper) list(unpaid bool) { p.unpaid = unpaid && !p.isImported() }

func (p *paper) replaceWith(next *paper) {
	p.list(p.unpaid && p.atProvider())
	join(p, next)
	chain := p.chain.with(next.chain)
	for _, member := range chain {
		member.chain = chain
	}
	if next.follows == nil {
		next.follows = p.follows
	}
}

// accept books the risks that an approver has accepted. Accepting a closing of the same promise lifts it.
func (p *paper) accept(excess []domain.Failure) {
	for _, f := range excess {
		if f.Rule == domain.RulePayeeDisputed {
			p.strangerAccepted = true
		}
		if f.Rule != domain.RuleReplacementAtRisk {
			continue
		}
		if f.Name != "closed" {
			p.risks = append(p.risks, f.Earlier)
			continue
		}
		for _, other := range p.promise {
			other.closed = other.closed && other.no != f.Earlier
		}
		p.rivalClosings = append(p.rivalClosings, f.Earlier)
	}
}

// close books a person's decision not to pay. Beside a payout that the customer has, it only removes a row.
func (p *paper) close() {
	p.closed, p.declined = p.closed || !p.promise.has((*paper).isReceived), false
	for _, other := range p.promise.where((*paper).atProvider) {
		other.closed = true
	}
}

// noteBreak books what a break says about a payout's money.
func (b *books) noteBreak(e domain.BreakOpened) {
	p := b.byNo[e.Payout]
	if p == nil {
		return
	}
	if e.Kind == domain.BreakPaidTwice {
		p.paidBeside = append(p.paidBeside, e.Other)
	}
	p.shownReturned = p.shownReturned || e.Outcome == domain.LineReturned
	if e.Kind != domain.BreakStateDiffers {
		return
	}
	ended := p.state == domain.Failed || p.state == domain.Returned
	switch e.Outcome {
	case string(domain.ProviderPending), domain.LinePaid:
		p.unconfirmed = p.unconfirmed || ended
	}
}

func stoppedByPromise(e domain.PayoutRejected) bool {
	return slices.ContainsFunc(domain.Each(e.Failures), func(f domain.Failure) bool { return f.Rule == domain.RuleReplacementForbidden })
}
