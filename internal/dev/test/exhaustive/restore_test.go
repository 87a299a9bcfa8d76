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
	once("restore", common, (*world).restore),
}

func (w *world) wasRestored() bool { return w.backup != nil && w.backup.restored }

// restore loses the events since the backup. Recovery then tells the ledger what the bank has settled, and
// resumes even beside a pending transfer. The bank, the customer and the vouchers stay as they are.
func (w *world) restore() bool {
	if w.backup == nil || w.backup.restored || w.backup.last == w.last {
		return false
	}
	w.ledger = ledger{last: w.backup.last, state: fold(w.backup.last), owned: true}
	w.noteLosses(w.backup.truth)
	w.backup = &backup{restored: true}
	for i, p := range w.payouts[:w.count] {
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
	return w.do(platform, domain.RecordGap{Since: opening})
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

// invisible reports whether the ledger has no trace of a payout or of its promise. Its payment must still
// open a break beside a second one.
func (w *world) invisible(i int) bool { return w.record(i) == nil && w.promiseOf(i).unseen }
