package sim

import (
	"slices"

	"github.com/amends-ledger/amends/domain"
)

// judgePromise looks at an event before it is booked: a promise is paid once, and not to a stranger (I3).
func (b *books) judgePromise(e domain.Event) {
	switch e := e.(type) {
	case domain.PayoutRequested:
		if e.Replaces != "" && b.chainOf(&e.PayoutTerms) == nil {
			b.violate("I3", "payout %s replaces %s, which is for another order or customer", e.Payout, e.Replaces)
		}
		b.judgeAlone(e.Payout, b.continued(&e.PayoutTerms))
		b.judgeStandings() // a request is the first event of its command, so the last command is complete
	case domain.PayoutSubmitted:
		p := b.payout(e.Payout, e)
		b.judgeAlone(p.no, p.promise.without(p))
		b.judgeDoubts(p)
		b.judgeRivals(p)
		b.judgeAccount(p)
	case domain.UnpaidClosed:
		b.judgeClosing(b.payout(e.Payout, e), e)
	case domain.DeliveryChanged:
		b.judgeDelivery(b.payout(e.Payout, e), e)
	}
}

// judgeAlone: no payout goes on beside another of its promise that waits or is received.
func (b *books) judgeAlone(no string, others promise) {
	for _, other := range others {
		if other.isWaiting() || other.isReceived() {
			b.violate("I3", "payout %s goes on beside %v, of the same promise", no, other)
		}
	}
}

// judgeDoubts: an approver has accepted each payout of the promise that may have paid, and has lifted each
// closing. Requesting a follow-up accepts the disputed payout.
func (b *books) judgeDoubts(p *paper) {
	for _, other := range p.promise.without(p) {
		followedUp := p.follows == other && other.state == domain.Paid
		risky := other.mayHavePaid() || other.misdirected
		if risky && !followedUp && !slices.Contains(p.risks, other.no) {
			b.violate("I3", "payout %s is submitted, and nobody accepted the risk of %v", p.no, other)
		}
		if other.closed {
			b.violate("I3", "payout %s is submitted, and nobody lifted the closing of %v", p.no, other)
		}
	}
}

// judgeRivals: money is sent again only if an approver has accepted each payout of the order that may be
// the same compensation. Any declaration, or a payment before the other's request, sets two promises apart.
func (b *books) judgeRivals(p *paper) {
	if p.promise[0] == p || p.order == "" {
		return
	}
	for _, other := range b.papers {
		if other.order != p.order || other.isImported() || slices.Contains(p.promise, other) {
			continue
		}
		declared := p.promise.names(other.promise) || other.promise.names(p.promise)
		paidFirst := p.promise.wasPaidBefore(other.promise[0]) || other.promise.wasPaidBefore(p.promise[0])
		mayPay := other.isWaiting() || other.mayHavePaid() || other.isHeld()
		accepted := slices.Contains(p.risks, other.no) || slices.Contains(p.rivalClosings, other.no)
		if mayPay && !declared && !paidFirst && !accepted {
			b.violate("I3", "payout %s is submitted, and nobody accepted its rival %v", p.no, other)
		}
	}
}

func (pr promise) wasPaidBefore(later *paper) bool {
	return pr.has(func(p *paper) bool { return p.wasPaid > 0 && p.wasPaid <= later.began })
}

// judgeAccount: an account that a case calls a stranger's is paid only if an approver accepts that.
func (b *books) judgeAccount(p *paper) {
	accused := b.sameAccount(p).where(func(q *paper) bool { return q.toStranger || q.dispute.accusesAccount() })
	if len(accused) > 0 && !p.strangerAccepted {
		b.violate("I3", "payout %s is submitted to the account of %v, which a case calls a stranger's", p.no, accused[0])
	}
}

// sameAccount returns the payouts to p's account that are for its customer or its order, with p itself.
func (b *books) sameAccount(p *paper) promise {
	return promise(b.papers).where(func(q *paper) bool {
		sameCustomer := q.customer != "" && q.customer == p.customer
		sameOrder := q.order != "" && q.order == p.order
		related := sameCustomer || sameOrder
		return related && q.payee != "" && q.payee == p.payee && !q.awaitsClaim()
	})
}

func (b *books) judgeClosing(p *paper, e domain.UnpaidClosed) {
	switch {
	case !p.unpaid:
		b.violate("I3", "%v is closed, but its customer is not unpaid", p)
	case e.Kept && !p.promise.has((*paper).isClosed):
		b.violate("I3", "%v stays closed, but its promise has no closing", p)
	case e.Instead != "" && !p.promise.has(func(q *paper) bool { return q.no == e.Instead }):
		b.violate("I3", "%v gives way to payout %s, which is of another promise", p, e.Instead)
	}
}

// judgeDelivery requires a cause for news about a payout's money.
func (b *books) judgeDelivery(p *paper, e domain.DeliveryChanged) {
	var justified bool
	switch e.Delivery {
	case domain.DeliveryMisdirected:
		justified = p.isHeld() && b.sameAccount(p).has(func(q *paper) bool { return q.toStranger })
	case domain.DeliveryCredited:
		cameBack := p.shownReturned || p.repaid > 0
		justified = p.reached() && cameBack
	case domain.DeliveryUnconfirmed:
		justified = p.state == domain.Failed
	case "":
		justified = p.state == domain.Failed && p.unconfirmed
	}
	if !justified {
		b.violate("I3", "%v gets the delivery %q without a cause", p, e.Delivery)
	}
}

// judgeStandings: between two commands, a customer who is owed money is listed once, a paid one is not,
// and a second payment has had a break.
func (b *books) judgeStandings() {
	for _, first := range b.papers {
		pr := first.promise
		if pr[0] != first || pr.has((*paper).isImported) {
			continue
		}
		rows, received := pr.where((*paper).isListed), pr.where((*paper).isReceived)
		switch {
		case len(received) > 0 && len(rows) > 0:
			b.violate("I3", "%v is listed as unpaid beside %v", rows[0], received[0])
		case len(rows) > 1:
			b.violate("I3", "one promise is listed twice: %v", rows)
		case len(received) > 1 && !received.hasBreakAboutTwo():
			b.violate("I3", "one promise is paid twice without a break: %v", received)
		case len(rows) == 0 && pr.isOwed():
			b.violate("I3", "an unpaid customer is on no list: %v", pr)
		}
	}
}

func (pr promise) hasBreakAboutTwo() bool {
	return pr.has(func(p *paper) bool {
		return pr.has(func(q *paper) bool { return slices.Contains(p.paidBeside, q.no) })
	})
}

// isOwed reports whether nothing pays the promise, and no person has decided so. A customer who has paid
// a payout back has decided for themselves.
func (pr promise) isOwed() bool {
	withdrawn := len(pr) == 1 && slices.Contains([]domain.PayoutState{domain.Cancelled, domain.Rejected}, pr[0].state)
	return !withdrawn && !pr.has(func(p *paper) bool { return isOpen(p.state) || p.isHeld() || p.closed })
}
