package exhaustive

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// Staff have two promises to keep: 10.00 for shipping, and 8.00 for quality on top of it.
const (
	firstAmount  = 10_00
	secondAmount = 8_00
)

// everyday are the actions of every search.
var everyday = []action{
	once("request", common, func(w *world) bool { return w.hasRoom() && w.request(w.firstPromise(), domain.PayoutTerms{}) }),
	each("replace", common, func(w *world, i int) bool { return w.hasRoom() && w.payAgain(i) }).like("request"),
	each("approve", common, (*world).approve).like(noCause),
	each("send", common, (*world).send).like(noCause),
	each("cancel", common, func(w *world, i int) bool {
		return w.decline(i, domain.CancelPayout{Payout: numbers[i], Order: w.orderOf(i)})
	}),
	each("reject", common, func(w *world, i int) bool {
		return w.decline(i, domain.RejectPayout{Payout: numbers[i], Order: w.orderOf(i)})
	}).like("cancel"),
	once("days-pass", common, (*world).daysPass),
	each("paid", common, (*world).bankPays).like(noCause),
	each("failed", common, (*world).bankFails),
	each("returned", rare, (*world).bankReturns),
	each("close", rare, (*world).close),
}

// declared are further requests that say how they relate to the others.
var declared = []action{
	each("replace-otherwise", rare, func(w *world, i int) bool {
		return w.hasRoom() && w.replace(i, 7_00, domain.ReasonActivity)
	}).like("request"),
	once("extra", rare, func(w *world) bool {
		earlier := numbers[:w.count:w.count]
		return w.mayAddPromise() && w.request(w.secondPromise(), domain.PayoutTerms{AdditionalTo: &earlier})
	}),
}

// undeclared are further requests that say nothing.
var undeclared = []action{
	once("request-other-amount", rare, func(w *world) bool { return w.requestAnew(9_00, domain.ReasonShipping) }),
	once("request-other-reason", rare, func(w *world) bool { return w.requestAnew(firstAmount, domain.ReasonOther) }),
	once("request-other-both", rare, func(w *world) bool { return w.requestAnew(9_00, domain.ReasonOther) }),
	once("extra-undeclared", rare, func(w *world) bool {
		return w.mayAddPromise() && w.request(w.secondPromise(), domain.PayoutTerms{})
	}).like("extra"),
}

// orderChanges are corrections by the shop's order system.
var orderChanges = []action{
	once("refund", rare, func(w *world) bool { return w.switchOn(&w.refunded) }),
	once("other-account", rare, func(w *world) bool { return w.count > 0 && !w.stranger && w.changeAccount() }),
}

// splitting finds out that the two order numbers are one purchase. Staff may use either.
var splitting = []action{
	once("split", common, func(w *world) bool { return w.switchOn(&w.split) }),
	once("request-on-part", common, func(w *world) bool {
		p := w.firstPromise()
		p.order = 1
		return w.split && w.hasRoom() && w.request(p, domain.PayoutTerms{})
	}),
}

// shopChanges stop payouts for reasons that are not the customer's doing.
var shopChanges = []action{
	once("remove-agent", rare, func(w *world) bool {
		return w.switchOn(&w.agentGone) && w.do(owner, domain.RemoveAgent{Agent: agent.ID})
	}),
	once("suspend", rare, func(w *world) bool { return w.switchOn(&w.suspended) && w.do(owner, domain.SuspendService{}) }),
	once("resume", common, func(w *world) bool {
		was := w.suspended
		w.suspended = false
		return was && w.do(owner, domain.ResumeService{})
	}),
	once("close-and-reopen-service", rare, func(w *world) bool {
		return !w.suspended && w.do(owner, domain.CloseService{}) && w.do(owner, domain.OpenService{Agreement: "1"})
	}),
}

// claiming is what a customer does with a claim link.
var claiming = []action{
	each("claim", common, func(w *world, i int) bool { return w.claim(i, w.account) }).like(noCause),
	each("claim-other-account", common, func(w *world, i int) bool {
		return w.payouts[i].transfers > 0 && w.claim(i, secondAccount)
	}).like(noCause),
	each("account-rejected", rare, func(w *world, i int) bool {
		c := domain.RecordFailed{Payout: numbers[i], Transfer: w.payouts[i].transfers, Code: "X", Cause: domain.CausePayee, Correctable: true}
		return w.bankMoves(i, pending, failed) && w.tell(processor, c)
	}),
}

func (w *world) hasRoom() bool {
	if w.wasRestored() {
		return w.count < w.maxPayouts
	}
	return w.count < w.maxPayouts-w.afterRestore
}

func (w *world) switchOn(fact *bool) bool {
	was := *fact
	*fact = true
	return w.count > 0 && !was
}

func (w *world) changeAccount() bool {
	was := w.account
	w.account = secondAccount
	return was == firstAccount
}

func (w *world) firstPromise() payout {
	p := payout{amount: firstAmount, reason: domain.ReasonShipping, thread: w.count, silent: true}
	if w.postage {
		p.reason = domain.ReasonReturnShipping
	}
	return p
}

func (w *world) secondPromise() payout {
	p := payout{promise: 1, amount: secondAmount, reason: domain.ReasonQuality, thread: w.count, silent: true}
	if w.postage {
		p.reason = domain.ReasonReturnShipping
	}
	if w.twoOrders {
		p.order = 1
	}
	return p
}

func (w *world) mayAddPromise() bool {
	return w.count > 0 && w.hasRoom() && !w.some(1, func(int) bool { return true })
}

// requestAnew asks for the first promise again, without saying so.
func (w *world) requestAnew(amount int64, reason string) bool {
	p := w.firstPromise()
	p.amount, p.reason = amount, reason
	return w.count > 0 && w.hasRoom() && w.request(p, domain.PayoutTerms{})
}

func (w *world) payAgain(i int) bool { return w.replace(i, w.payouts[i].amount, w.payouts[i].reason) }

func (w *world) replace(i int, amount int64, reason string) bool {
	links := domain.PayoutTerms{Replaces: numbers[i]}
	if w.some(w.payouts[i].promise, func(j int) bool { return w.payouts[j].account != w.account }) {
		links.NewAccount = domain.AccountConfirmed
	}
	p := w.successor(i)
	p.amount, p.reason = amount, reason
	return w.requestHonestly(p, links)
}

// successor is a payout that is declared to pay what payout i was for.
func (w *world) successor(i int) payout {
	p := w.payouts[i]
	return payout{
		promise: p.promise, thread: p.thread, order: p.order, amount: p.amount, reason: p.reason,
		beside: p.unasked, unasked: p.unasked, asksAgain: w.linkedWith(i),
	}
}

// requestHonestly confirms a suspected duplicate, unless that payout does pay the same promise, or was made good
// with a voucher. Confirming it accepts that it may be paid too.
func (w *world) requestHonestly(p payout, links domain.PayoutTerms) bool {
	if w.request(p, links) {
		return true
	}
	var confirmed []string
	for _, f := range w.refusal {
		j := indexOf(f.Earlier)
		if f.Rule != domain.RuleDuplicateSuspected || j < 0 {
			continue
		}
		pays := w.holds(j) || w.isOpen(j) || w.payouts[j].bank == pending
		madeGood := w.payouts[j].closed && w.promiseOf(j).voucher
		if w.payouts[j].promise == p.promise && (pays || madeGood) {
			return false
		}
		p.beside.add(j)
		confirmed = append(confirmed, f.Earlier)
	}
	links.AdditionalTo = &confirmed
	return confirmed != nil && w.request(p, links)
}

// request asks for payout p. The terms have only what it says of other payouts.
func (w *world) request(p payout, terms domain.PayoutTerms) bool {
	terms.Money, terms.Reason, terms.Entry = yuan(p.amount), p.reason, "api"
	terms.OrderNo, terms.Order = orders[p.order], w.order(p.order)
	terms.Customer = &domain.Subject{Pseudonym: "c1", Commitment: "x"}
	if w.claims {
		p.account, terms.Claim = noAccount, domain.ClaimAccount
	} else {
		p.account, terms.Account = w.account, payeeAccount(w.account)
		if w.state.Orders[terms.OrderNo].Refused(accounts[w.account]) { // package ledger does not use such an account
			return false
		}
	}
	if p.silent {
		p.unasked = w.indistinguishable(p)
		p.beside = p.unasked
		p.asksAgain = w.repeatedBy(p, terms)
	}
	by := agent
	if w.agentGone || terms.Because == domain.BecauseLowered {
		by = owner
	}
	w.payouts[w.count] = p
	if !w.do(by, domain.RequestPayout{PayoutTerms: terms}) {
		w.payouts[w.count] = payout{}
		return false
	}
	for i := range w.count {
		if p.silent && p.unasked.has(i) && w.bookedAsPaid(i) { // nor can it tell when that one is paid again
			w.payouts[i].unasked.add(w.count)
		}
	}
	w.count++
	return true
}

// indistinguishable are the payouts of p's promise that are in good order and have another reason. Beside
// them, no ledger could tell a request that says nothing from a second promise. A request that repeats a
// payout which came to nothing is taken for its replacement, and needs no more consent than that had.
func (w *world) indistinguishable(p payout) (all set) {
	for i, other := range w.payouts[:w.count] {
		closed := other.closed && w.promiseOf(i).closed // unless an approver has lifted that
		inGoodOrder := w.standing(i) && !w.listed(i) && !closed
		repeats := other.reason == p.reason && other.amount == p.amount
		switch {
		case other.promise != p.promise:
		case inGoodOrder && other.reason != p.reason && w.bookedAsPaid(i): // a second promise, whatever becomes of the others
			for j := range w.count {
				all.add(j)
			}
		case inGoodOrder && other.reason != p.reason:
			all.add(i)
		case repeats && !w.bookedAsPaid(i), repeats && w.listed(i):
			all |= other.unasked
		}
	}
	return all
}

// repeatedBy returns the payouts that a request is documented to replace without naming them: those of the
// newest unpaid or closed promise with its order, amount and reason.
func (w *world) repeatedBy(p payout, terms domain.PayoutTerms) (all set) {
	for i, other := range w.payouts[:w.count] {
		linked := w.linkedWith(i)
		awaits := func(j int) bool {
			paidBack := w.payouts[j].repaid == w.payouts[j].amount
			canBePaidAgain := w.listed(j) || w.payouts[j].closed || paidBack
			return linked.has(j) && canBePaidAgain
		}
		sameAmount, sameReason := other.amount == p.amount, other.reason == p.reason
		repeats := sameAmount && sameReason
		paidAnyway := w.bookedAsPaid(i) && w.knownToHold(i) && !other.writtenOff // then its promise is paid, not closed
		if w.unnamed && other.closed && !paidAnyway {
			repeats = sameAmount || sameReason
		}
		if repeats && other.order == p.order && terms.AdditionalTo == nil && w.some(other.promise, awaits) {
			all = linked
		}
	}
	return all
}

func payeeAccount(account int) *domain.PayeeAccount {
	return &domain.PayeeAccount{Pseudonym: accounts[account], ID: accounts[account], Origin: domain.PayeeOfOrder}
}

// approve counts as an action even if it is refused, because that may show the approver new figures.
func (w *world) approve(i int) bool {
	if w.status(i) != domain.AwaitingApproval {
		return false
	}
	w.do(platform, domain.ApprovePayout{Payout: numbers[i], Order: w.orderOf(i)})
	return true
}

// send enters the code if one is awaited, and lets the dispatcher submit the payout.
func (w *world) send(i int) bool {
	if w.payouts[i].amount == mistypedAmount && !w.probing {
		return false
	}
	waited := w.status(i) == domain.Authorized && !w.record(i).AwaitsClaim()
	if !waited && !w.enterCode(i) {
		return false
	}
	if w.status(i) != domain.Authorized || w.record(i).AwaitsClaim() {
		return true
	}
	return w.do(processor, domain.SubmitPayout{Payout: numbers[i], Rail: "bank", Late: waited, Order: w.orderOf(i)})
}

func (w *world) enterCode(i int) bool {
	if w.status(i) != domain.AwaitingSMS {
		return false
	}
	p, current := w.record(i), &[]*domain.OrderFacts{w.orderOf(i)}
	compare := domain.CompareSMS{Payout: p.No, Challenge: p.Challenge.ID, Attempt: p.Challenge.Tries + 1, Matched: true, Orders: current}
	return w.do(p.By, domain.ConfirmSMS{Payout: p.No, Code: "123456", Orders: current}) && w.do(p.By, compare)
}

func (w *world) claim(i, account int) bool {
	if w.record(i) == nil || !w.record(i).AwaitsClaim() {
		return false
	}
	link := w.record(i).Claim
	w.payouts[i].account = account
	return w.do(customer, domain.ClaimPayout{
		Payout: numbers[i], Link: link.Link, Transfer: link.Transfer, Rail: "bank", Account: payeeAccount(account), Order: w.orderOf(i),
	})
}

// decline decides that the customer gets nothing from a payout, unless staff had no choice.
func (w *world) decline(i int, c domain.Command) bool {
	if !w.waiting(i) {
		return false
	}
	p := w.payouts[i]
	orphaned := w.agentGone && w.record(i).By == agent && w.status(i) != domain.Authorized
	misaddressed := !w.claims && p.account != w.account || w.toStranger(i)
	refusesClaim := w.claims && p.account != noAccount && w.status(i) == domain.AwaitingApproval
	if w.suspended || orphaned || misaddressed || refusesClaim {
		w.letDown(i)
	}
	return w.do(owner, c)
}

// close decides not to pay. Staff give a voucher then, unless they only tidy the list because another
// payout pays the customer.
func (w *world) close(i int) bool {
	voucher := !w.another(i, func(j int) bool { return w.standing(j) && !w.toStranger(j) })
	givesUp := w.atProvider(i) && voucher
	if !w.listed(i) && !givesUp {
		return false
	}
	if !w.do(owner, domain.CloseUnpaid{Payouts: &[]string{numbers[i]}, Why: "voucher"}) {
		return false
	}
	facts := w.promiseOf(i)
	w.payouts[i].closed = true
	for j := range w.count {
		if p := &w.payouts[j]; p.unanswered && p.promise == w.payouts[i].promise {
			p.unanswered, p.letDown = false, true // like any debt, it ends here
		}
	}
	facts.owed, facts.closed, facts.voucher = false, true, facts.voucher || voucher
	return true
}

// daysPass lets every deadline pass.
func (w *world) daysPass() bool {
	w.now = w.now.Add(4 * 24 * time.Hour)
	for i := range w.count {
		if w.waiting(i) {
			w.do(clock, domain.ExpirePayout{Payout: numbers[i]})
		}
	}
	return true
}
