package exhaustive

import (
	"cmp"

	"github.com/amends-ledger/amends/domain"
)

// The invariants read the model, and of the ledger only what it shows to staff: statuses, amounts, the
// wallet, open breaks and the list of unpaid customers.

// violation names a broken invariant. It is "" if all hold.
type violation string

const (
	// A payout went to the bank although nobody had accepted exactly that risk.
	sentBesideAnother   violation = "sent-beside-another"
	silentlyBeside      violation = "silently-beside-another" // its request named no other payout
	sentAfterClosing    violation = "sent-after-closing"
	silentlyAfterClose  violation = "silently-after-closing"
	sentToStranger      violation = "sent-to-stranger"
	sentAfterCorrection violation = "sent-after-correction" // a waiting replacement has another account or amount
	sentAboveLimit      violation = "sent-above-limit"
	sentToOldAccount    violation = "sent-to-old-account" // its order names another by now
	sentWhileSuspended  violation = "sent-while-suspended"

	// The customer has too much, without a consent or an open break.
	paidTwice          violation = "paid-twice"
	paidDespiteVoucher violation = "paid-despite-voucher"

	// The customer is owed money.
	notListed     violation = "not-listed"
	listedTwice   violation = "listed-twice"
	deadEnd       violation = "dead-end"       // listed, but Pay again does not get through
	stuck         violation = "stuck"          // listed, and nobody can pay or close it
	restUnpayable violation = "rest-unpayable" // an upheld rest is listed, but its follow-up does not get through
	selfLifted    violation = "self-lifted"    // the owner can lift a limit for the merchant's own case

	// The customer is listed, but is owed nothing.
	falseDebt        violation = "false-debt"
	listedThoughPaid violation = "listed-though-paid"
	mistakeOwed      violation = "mistake-owed"

	// unasked is no fault of the ledger, but ends the story: the policy lets a first request say nothing.
	unasked violation = "unasked"

	wrongBooks      violation = "wrong-books"
	dependsOnMemory violation = "depends-on-memory"
)

// checkSent judges the moment at which payout i reaches the bank.
func (w *world) checkSent(i int) violation {
	silent := w.payouts[i].silent
	beside := w.another(i, func(j int) bool {
		mayHave := w.onItsWay(j) || w.knownToHold(j)
		deniedByStaff := silent && w.payouts[j].writtenOff // then its promise is plainly unpaid
		return mayHave && !deniedByStaff && !w.accepted(i, j) && !w.invisible(j)
	})
	facts := w.promiseOf(i)
	withoutTrace := facts.closedInGap && facts.unseen
	voucher := facts.voucher && !withoutTrace
	switch {
	case beside && silent:
		return silentlyBeside
	case beside:
		return sentBesideAnother
	case voucher && silent:
		return silentlyAfterClose
	case voucher:
		return sentAfterClosing
	case w.toStranger(i) && !w.payouts[i].vouchedFor:
		return sentToStranger
	case w.another(i, func(j int) bool { return w.corrects(j, i) }):
		return sentAfterCorrection
	case w.aboveLimit(i):
		return sentAboveLimit
	case !w.claims && w.payouts[i].account != w.account:
		return sentToOldAccount
	case w.suspended:
		return sentWhileSuspended
	}
	return ""
}

// corrects reports whether payout j has corrected payout i's account, or waits to replace it with another amount.
func (w *world) corrects(j, i int) bool {
	next, old := w.payouts[j], w.payouts[i]
	otherAccount := next.account != old.account && (!w.claims || w.waiting(j))
	waits := w.waiting(j) && next.amount != old.amount
	differs := otherAccount || waits
	return j > i && next.thread == old.thread && differs
}

func (w *world) aboveLimit(i int) bool {
	isPostage := func(reason string) bool { return reason == domain.ReasonReturnShipping }
	p := w.payouts[i]
	if isPostage(p.reason) {
		return w.used(p.order, isPostage) > allowance
	}
	order := w.order(p.order)
	return w.used(p.order, func(reason string) bool { return !isPostage(reason) }) > order.Total.Minor-order.Refunded.Minor
}

// check judges the state after an action.
func (w *world) check() violation {
	if w.violation != "" {
		return w.violation
	}
	if !w.booksAgree() {
		return wrongBooks
	}
	for i := range w.count {
		if v := cmp.Or(w.checkHeld(i), w.checkListed(i)); v != "" {
			return v
		}
		if w.payouts[i].wrong && w.owesMistake(i) {
			return mistakeOwed
		}
	}
	for promise := range w.promises {
		if v := w.checkOwed(promise); v != "" {
			return v
		}
	}
	return w.checkWayOut()
}

// booksAgree compares the wallet with the payouts, and each payout with the bank.
func (w *world) booksAgree() bool {
	var held, spent int64
	for i, p := range w.payouts[:w.count] {
		if w.isOpen(i) {
			held += p.amount
		}
		if w.status(i) == domain.Paid {
			spent += p.amount - p.repaid
		}
		toldTheTruth := p.bank != pending && !p.falseReturn && !p.unbooked
		if toldTheTruth && w.bookedAsPaid(i) != (p.bank == paid) && !w.hasBreak(i) {
			return false
		}
	}
	wallet := w.state.Wallet
	return w.state.Check() == nil && wallet.Held == held && wallet.Available == funds-held-spent
}

// checkHeld judges a payment that the customer has.
func (w *world) checkHeld(i int) violation {
	if !w.knownToHold(i) || w.payouts[i].writtenOff {
		return ""
	}
	unnoticed := func(j int) bool {
		return w.knownToHold(j) && !w.payouts[j].writtenOff && !w.accepted(i, j) && !w.hasBreak(i, j)
	}
	if w.another(i, unnoticed) {
		return paidTwice
	}
	if w.promiseOf(i).voucher && !w.promiseOf(i).closedInGap && !w.hasBreak(i) {
		return paidDespiteVoucher
	}
	return ""
}

// isOwed reports whether something has let the customer down, whatever has made up for that since.
func (w *world) isOwed(promise int) bool {
	misdirected := func(i int) bool { return w.payouts[i].bank == paid && w.toStranger(i) }
	unanswered := func(i int) bool { return w.payouts[i].unanswered }
	facts := w.promises[promise]
	lost := !facts.closed && w.some(promise, misdirected)
	return facts.owed || lost || w.some(promise, unanswered)
}

// checkListed judges whether a row among the unpaid customers is true.
func (w *world) checkListed(i int) violation {
	if !w.listed(i) || w.wasRestored() { // a gap puts every promise in doubt
		return ""
	}
	linked := w.linkedWith(i)
	arrived := func(j int) bool {
		p := w.payouts[j]
		return linked.has(j) && w.knownToHold(j) && w.bookedAsPaid(j) && !p.writtenOff && !p.caseOpen
	}
	gaveCause := func(j int) bool {
		p := w.payouts[j]
		missed := p.writtenOff || p.bank == failed || p.bank == cameBack || w.toStranger(j)
		troubled := p.letDown || p.unanswered || missed || w.atProvider(j)
		return linked.has(j) && troubled
	}
	switch promise := w.payouts[i].promise; {
	case w.some(promise, arrived):
		return listedThoughPaid
	case !w.some(promise, gaveCause):
		return falseDebt
	}
	return ""
}

// checkOwed judges whether a customer who is owed money is in view.
func (w *world) checkOwed(promise int) violation {
	for i := range w.count {
		sameThread := func(j int) bool { return w.payouts[j].thread == w.payouts[i].thread && w.listed(j) }
		if w.payouts[i].promise == promise && w.listed(i) && w.another(i, sameThread) {
			return listedTwice
		}
	}
	facts := w.promises[promise]
	if !w.isOwed(promise) || facts.voucher || facts.liftedInGap || w.someCaseOpen() || w.some(promise, w.looksAfter) {
		return ""
	}
	if !w.some(promise, w.listed) {
		return notListed
	}
	payable := !w.suspended && !w.refunded && !w.allowanceTaken(promise)
	if payable && !w.some(promise, w.canPayAgain) {
		return deadEnd
	}
	return ""
}

// allowanceTaken reports whether the other promise has used the room that this one needs.
func (w *world) allowanceTaken(promise int) bool {
	return w.postage && w.some(1-promise, func(i int) bool { return w.standing(i) || w.payouts[i].bank == pending })
}

// looksAfter reports whether the customer has a payout's money, has it coming, or has an accountant
// looking for it.
func (w *world) looksAfter(i int) bool {
	bank := w.payouts[i].bank
	investigated := bank != paid && w.bookedAsPaid(i) && w.hasBreak(i)
	arrived := w.holds(i) && !w.payouts[i].writtenOff
	return arrived || bank == pending || w.isOpen(i) || investigated
}

func (w *world) someCaseOpen() bool {
	for _, p := range w.payouts[:w.count] {
		if p.caseOpen {
			return true
		}
	}
	return false
}

// canPayAgain takes the way that To do offers, with a willing approver and the customer's right account.
func (w *world) canPayAgain(i int) bool {
	if !w.listed(i) {
		return false
	}
	attempt, next := w.fork(), w.count
	attempt.probing = true
	if attempt.stranger {
		attempt.account = secondAccount
	}
	if !attempt.payAgain(i) {
		return false
	}
	return attempt.getsThrough(next)
}

// getsThrough takes a payout to the bank, and reports whether it has arrived there.
func (w *world) getsThrough(i int) bool {
	w.approve(i)
	w.send(i)
	if w.claim(i, w.account) {
		w.approve(i)
		w.send(i)
	}
	return w.payouts[i].bank == pending
}
