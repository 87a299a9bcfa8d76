package exhaustive

import "github.com/amends-ledger/amends/domain"

// complaints are cases about a payout's arrival, and what follows them.
var complaints = []action{
	each("not-received", rare, func(w *world, i int) bool { return w.complain(i, domain.DisputeNotReceived) }),
	each("wrong-payee", rare, func(w *world, i int) bool {
		w.stranger = true
		return w.toStranger(i) && w.complain(i, domain.DisputeWrongPayee)
	}),
	once("right-account", common, func(w *world) bool { return w.stranger && w.changeAccount() }).like(noCause),
	each("follow-up", common, (*world).followUp),
	each("uphold", common, func(w *world, i int) bool { return w.resolve(i, domain.ResolveDispute{Outcome: domain.DisputeUpheld}) }),
	each("uphold-recovered", common, func(w *world, i int) bool {
		p := &w.payouts[i]
		recovered := yuan(p.amount - p.repaid)
		if p.bank != paid || !w.resolve(i, domain.ResolveDispute{Outcome: domain.DisputeUpheld, Recovered: &recovered, RepaidBy: "provider"}) {
			return false
		}
		p.bank, p.repaid = cameBack, p.amount
		w.promiseOf(i).owed = true
		return true
	}).like("uphold"),
	each("dismiss", common, func(w *world, i int) bool {
		unfounded := w.payouts[i].complaint == domain.DisputeNotReceived && w.holds(i)
		return unfounded && w.resolve(i, domain.ResolveDispute{Outcome: domain.DisputeDismissed})
	}),
	each("repays", common, func(w *world, i int) bool { return w.paidTwice(i) && w.payBack(i, w.left(i), "customer") }),
}

// arrivals take back a finding that was wrong.
var arrivals = []action{
	each("turns-up", common, func(w *world, i int) bool {
		p := &w.payouts[i]
		wronglyUpheld := p.writtenOff && w.holds(i)
		p.writtenOff = false
		return wronglyUpheld && w.do(platform, domain.RecordArrival{Payout: numbers[i], Evidence: "the customer"})
	}),
}

// lookalikes are second promises that a case could be confused with.
var lookalikes = []action{
	once("extra-alike", common, func(w *world) bool {
		p, earlier := w.firstPromise(), numbers[:w.count:w.count]
		p.promise, p.silent = 1, false
		return w.mayAddPromise() && w.request(p, domain.PayoutTerms{AdditionalTo: &earlier})
	}),
	each("small-follow-up", common, func(w *world, i int) bool {
		return w.payouts[i].caseOpen && w.mayAddPromise() && w.request(w.secondPromise(), domain.PayoutTerms{Earlier: numbers[i]})
	}),
	each("larger-extra", common, func(w *world, i int) bool { // a batch names payouts as a follow-up does
		p := w.secondPromise()
		p.amount = firstAmount + secondAmount
		return w.payouts[i].caseOpen && w.mayAddPromise() && w.request(p, domain.PayoutTerms{Earlier: numbers[i]})
	}),
}

// underpayments are a complaint that the first payout was half of what was promised, and its follow-ups.
var underpayments = []action{
	once("underpaid", rare, func(w *world) bool { return w.count == 1 && w.complain(0, domain.DisputeUnderpaid) }),
	once("other-half", common, func(w *world) bool {
		p := w.firstPromise()
		p.promise, p.silent = 1, false
		return w.mayAddPromise() && w.answerIfAsked(p, domain.PayoutTerms{AdditionalTo: &[]string{numbers[0]}})
	}),
	once("both-halves", common, func(w *world) bool {
		p := w.successor(0)
		p.amount *= 2
		return w.count == 1 && w.listed(0) && w.answerIfAsked(p, domain.PayoutTerms{Replaces: numbers[0]})
	}),
}

// rests pay the other half after its case, or without a word about it, as a shop's own program does.
var rests = []action{
	once("rest", common, func(w *world) bool {
		return w.mayPayRest() && w.request(w.rest(), domain.PayoutTerms{Earlier: numbers[0]})
	}),
	once("unnamed-rest", common, func(w *world) bool {
		p := w.firstPromise()
		p.promise, p.reason = 1, domain.ReasonPriceDifference
		return w.mayPayRest() && !w.some(1, func(int) bool { return true }) && w.request(p, domain.PayoutTerms{})
	}),
	once("admit-rest", common, func(w *world) bool {
		open := w.payouts[0].caseOpen
		w.payouts[0].caseOpen = false
		return open && w.do(w.judge(), domain.ResolveDispute{
			Dispute: domain.DisputeID(numbers[0], 1), Payout: numbers[0], Outcome: domain.DisputeUpheld, FollowUp: domain.NoFollowUp, Reason: "owed",
		})
	}),
}

// fullOrders are what else happens to a rest for which the order's count has no room.
var fullOrders = []action{
	once("rest-again", common, func(w *world) bool { // only the count is in its way
		all := numbers[:w.count:w.count]
		return w.hasRoom() && w.some(1, w.standing) && w.request(w.rest(), domain.PayoutTerms{Earlier: numbers[0], AdditionalTo: &all})
	}),
	each("rest-returned", rare, func(w *world, i int) bool { return w.payouts[i].promise == 1 && w.bankReturns(i) }),
}

func (w *world) rest() payout {
	p := w.firstPromise()
	p.promise, p.silent = 1, false
	p.asksAgain = w.repeatedBy(p, domain.PayoutTerms{}) // it takes the place of a rest that is listed
	return p
}

// mayPayRest reports whether the customer has complained, and staff know of no payout for the rest.
func (w *world) mayPayRest() bool {
	named := func(i int) bool { return !w.payouts[i].silent && w.standing(i) }
	return w.hasRoom() && w.payouts[0].complaint == domain.DisputeUnderpaid && !w.some(1, named)
}

// answerIfAsked follows up the first payout's case, and adds links only if the ledger refuses that.
func (w *world) answerIfAsked(p payout, links domain.PayoutTerms) bool {
	if !w.payouts[0].caseOpen {
		return false
	}
	links.Earlier = numbers[0]
	return w.request(p, domain.PayoutTerms{Earlier: numbers[0]}) || w.request(p, links)
}

// repayments are the other ways in which paid money comes back.
var repayments = []action{
	each("repays-part", common, func(w *world, i int) bool {
		return w.holds(i) && w.payouts[i].repaid == 0 && w.payBack(i, 4_00, "customer")
	}),
	each("declines-money", rare, func(w *world, i int) bool {
		if !w.holds(i) || w.payouts[i].writtenOff || w.another(i, w.standing) || !w.payBack(i, w.left(i), "customer") {
			return false
		}
		*w.promiseOf(i) = promise{closed: true, voucher: true}
		return true
	}),
	each("stranger-repays", rare, func(w *world, i int) bool { return w.strangerRepays(i, w.left(i)) }),
	each("stranger-repays-part", rare, func(w *world, i int) bool {
		return w.payouts[i].repaid == 0 && w.strangerRepays(i, 4_00)
	}).like("stranger-repays"),
}

func (w *world) complain(i int, kind string) bool {
	p := &w.payouts[i]
	findsCause := p.caseOpen && p.complaint == domain.DisputeNotReceived && kind == domain.DisputeWrongPayee
	isNews := p.complaint == "" || findsCause
	seemsPaid := p.bank == paid && w.status(i) == domain.Paid
	hasEnded := w.lateCases && !w.isOpen(i)
	if !(seemsPaid || hasEnded) || !isNews {
		return false
	}
	p.complaint, p.caseOpen = kind, true
	if w.ownCases {
		return w.do(owner, domain.OpenDispute{Payout: numbers[i], Kind: kind})
	}
	return w.do(platform, domain.OpenDispute{Payout: numbers[i], Kind: kind, Side: domain.SideCustomer})
}

// judge is who resolves cases.
func (w *world) judge() domain.Actor {
	if w.ownCases {
		return owner
	}
	return platform
}

// followUp pays the promise again because of a complaint. That accepts paying it beside the disputed payout.
func (w *world) followUp(i int) bool {
	if !w.payouts[i].caseOpen || !w.hasRoom() {
		return false
	}
	p := w.successor(i)
	p.unasked.add(i)
	p.beside = p.unasked
	return w.requestHonestly(p, domain.PayoutTerms{Earlier: numbers[i]})
}

// resolve closes the open case. An upheld one names its follow-up if that is paid, as the form does.
func (w *world) resolve(i int, c domain.ResolveDispute) bool {
	if !w.payouts[i].caseOpen {
		return false
	}
	open := w.state.Disputes[numbers[i]].Open
	c.Dispute, c.Payout, c.Reason = open.ID, numbers[i], "checked"
	if followUp := indexOf(open.FollowUp); followUp >= 0 && w.status(followUp) == domain.Paid {
		c.FollowUp = open.FollowUp
		if w.payouts[followUp].amount > w.payouts[i].amount && w.payouts[followUp].promise != w.payouts[i].promise {
			c.FollowUp = domain.NoFollowUp
		}
	}
	if c.Outcome == domain.DisputeDismissed {
		c.FollowUp = domain.NoFollowUp
	}
	p := &w.payouts[i]
	p.writtenOff = c.Outcome == domain.DisputeUpheld
	facts := w.promiseOf(i)
	if p.writtenOff && !facts.closed {
		facts.owed = true
	}
	p.caseOpen = false
	hasNothing := w.status(i) != domain.Paid && !w.some(p.promise, w.standing)
	if !w.do(w.judge(), c) {
		return false
	}
	if p.writtenOff && hasNothing && !w.some(p.promise, w.listed) { // also after a closing
		w.violation = notListed
	}
	return true
}

func (w *world) paidTwice(i int) bool { return w.holds(i) && w.another(i, w.holds) }

func (w *world) left(i int) int64 { return w.payouts[i].amount - w.payouts[i].repaid }

func (w *world) payBack(i int, amount int64, by string) bool {
	p := &w.payouts[i]
	if p.bank != paid || !w.do(platform, domain.RecordRecovery{Payout: numbers[i], Money: yuan(amount), RepaidBy: by}) {
		return false
	}
	p.repaid += amount
	if p.repaid == p.amount {
		p.bank = cameBack
	}
	return true
}

// strangerRepays may be the first that anybody hears of the wrong account.
func (w *world) strangerRepays(i int, amount int64) bool {
	w.stranger = true
	if !w.toStranger(i) || !w.payBack(i, amount, "account_holder") {
		return false
	}
	facts := w.promiseOf(i)
	facts.owed = facts.owed || !facts.closed
	return true
}
