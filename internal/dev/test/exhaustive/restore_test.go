package exhaustive

// backup is the log as it was. Taking it is an action, so a search loses every possible tail of events.
type backup struct {
	last     *entry
	key      uint64 // of the world at that time
	restored bool
}

var restoring = []action{
	once("backup", common, func(w *world) bool {
		if w.backup != nil || w.count == 0 {
			return false
		}
		w.backup = &backup{last: w.last, key: newKeyer().keyOf(w)}
		return true
	}).like(noCause),
	once("restore", common, (*world).restore),
}

// restore loses the events since the backup. Recovery then tells the ledger what the bank knows, while
// the bank, the customer and the vouchers stay as they are.
func (w *world) restore() bool {
	if w.backup == nil || w.backup.restored || w.backup.last == w.last {
		return false
	}
	w.ledger = ledger{last: w.backup.last, state: fold(w.backup.last), owned: true}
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
	return true
}
