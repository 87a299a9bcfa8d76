package exhaustive

import "github.com/amends-ledger/amends/domain"

// backup is the log as it was. Taking it is an action, so a search loses every possible tail of events.
type backup struct {
	last     *entry
	truth    model  // at that time
	key      uint64 // of the world at that time
	restored bool
}

var restoring = []action{
	once("backup", common, func(w *world) bool {
		if w.backup != nil {
			return false
		}
		w.backup = &backup{last: w.last, truth: w.model, key: w.keys.keyOf(w)}
		return true
	}).like(noCause),
	once("restore", common, func(w *world) bool { return w.restore(true) && w.checkGap() }),
}

// lateStatement resumes before the bank has published the gap's statement, which names no orders.
var lateStatement = []action{
	once("restore-without-statement", common, func(w *world) bool { return w.restore(false) }),
	once("read-statement", common, (*world).readStatement).like(noCause),
	each("name-order", common, (*world).nameOrder).like(noCause),
}

func (w *world) wasRestored() bool { return w.backup != nil && w.backup.restored }

// restore loses the events since the backup. Recovery then tells the ledger what the bank has settled, and
// resumes even beside a pending transfer. The bank, the customer and the vouchers stay as they are.
func (w *world) restore(hasStatement bool) bool {
	if w.backup == nil || w.backup.restored || w.backup.last == w.last {
		return false
	}
	w.ledger = ledger{last: w.backup.last, state: fold(w.backup.last), owned: true}
	w.noteLosses(w.backup.truth)
	w.backup = &backup{restored: true}
	for i, p := range w.payouts[:w.count] {
		if p.bank == paid && w.record(i) == nil && !hasStatement {
			w.payouts[i].unbooked = true
			continue
		}
		switch p.bank {
		case paid:
			w.reportPaid(i)
		case cameBack:
			w.reportPaid(i)
			w.reportReturned(i)
		case failed:
			w.reportFailed(i)
		}
	}
	return w.do(platform, domain.RecordGap{Since: opening, RestoredAt: w.now})
}

// checkGap reads the statements once they count. Only this command sees that time: deadlines pass in daysPass,
// so that stories with and without them are both searched.
func (w *world) checkGap() bool {
	w.statementRead = true
	now := w.now
	w.now = now.Add(domain.GapSettlesAfter)
	accepted := w.do(platform, domain.CheckGap{Since: opening})
	w.now = now
	if unread, _ := w.state.GapDoubts(); unread {
		panic("the gap stays unread, so no story reaches the checked state")
	}
	return accepted
}

func (w *world) readStatement() bool {
	if !w.wasRestored() || w.statementRead {
		return false
	}
	for i := range w.count {
		p := &w.payouts[i]
		if p.unbooked {
			p.unbooked, p.unplaced = false, true
			w.do(platform, w.statementLineOf(i))
		}
	}
	return w.checkGap()
}

// nameOrder must open a break if the payout was repeated, even though an approver accepted that risk.
func (w *world) nameOrder(i int) bool {
	if !w.payouts[i].unplaced {
		return false
	}
	w.payouts[i].unplaced = false
	w.bookWithOrder(i)
	unnoticed := func(j int) bool { return j > i && !w.payouts[j].sentInGap && w.bookedAsPaid(j) && !w.hasBreak(i, j) }
	if w.another(i, unnoticed) {
		w.violation = paidTwice
	}
	return true
}

func (w *world) statementLineOf(i int) domain.BookLostPayout {
	return domain.BookLostPayout{Payout: numbers[i], Money: yuan(w.payouts[i].amount), Rail: "bank", RailID: "r" + numbers[i], Evidence: "the statement"}
}

func (w *world) bookWithOrder(i int) bool {
	lost := w.statementLineOf(i)
	lost.OrderNo, lost.Order = orders[w.payouts[i].order], w.orderOf(i)
	lost.Customer = &domain.Subject{Pseudonym: "c1", Commitment: "x"}
	return w.tell(platform, lost)
}

// noteLosses marks what no ledger can know after the restore. That excuses it from listing and reporting
// those things, but not from asking before it sends money for a promise that it knows.
func (w *world) noteLosses(backedUp model) {
	for i := range w.count {
		p := &w.payouts[i]
		p.sentInGap = p.bank != unsent && backedUp.payouts[i].bank <= refused
		p.unanswered = p.unanswered && backedUp.payouts[i].unanswered
		if w.record(i) == nil {
			p.thread = i
		}
	}
	for n := range w.promises {
		facts := &w.promises[n]
		facts.owed = facts.owed && backedUp.promises[n].owed
		facts.closedInGap = facts.closed && !backedUp.promises[n].closed
		facts.liftedInGap = !facts.closed && backedUp.promises[n].closed
		facts.unseen = !backedUp.promises[n].closed && !w.some(n, w.standing) && !w.some(n, w.listed)
	}
}

// acceptGap notes that the approver of payout i has accepted what a restore lost, and nothing else.
func (w *world) acceptGap(i int) {
	for j := range w.count {
		if w.payouts[j].sentInGap {
			w.payouts[i].beside.add(j)
		}
	}
	if facts := w.promiseOf(i); facts.closedInGap {
		facts.closed, facts.voucher, facts.closedInGap = false, false, false
	}
}

// invisible reports whether neither the ledger nor the statement has a trace of a payout or of its promise.
// Its payment must still open a break beside a second one.
func (w *world) invisible(i int) bool {
	return w.statementRead && w.record(i) == nil && w.promiseOf(i).unseen
}
