package swarm

import "slices"

// payAgainUnrecorded leaves the upgrade a payout that has failed and a later one for the same
// customer, which at times still waits. The earlier release records no link between them.
func (w *world) payAgainUnrecorded() {
	if !w.live || w.chance(20) {
		return
	}
	s := pick(w.dice, w.shops...)
	o := w.newOrder(s)
	usable := o.account
	o.account = cardNumber(closedAccount, w.serial)
	w.sendOrders(o)
	old := w.intend(s.owner, o, 12_00)
	w.requestAndConfirm(old)
	failed := func() bool { w.observe(); return old.Status == "FAILED" }
	if !within(shortWait, failed) {
		return
	}
	w.judgePayments()
	o.account = usable
	w.sendOrders(o)
	r := w.intend(s.owner, o, old.amount+3_00)
	r.reason = pick(w.dice, old.reason, r.reason)
	if w.chance(50) { // otherwise it is another compensation
		r.original = old
	}
	if w.chance(70) {
		w.requestAndConfirm(r)
	} else {
		w.post(r, byAPI)
	}
	w.observe()
	w.judgePayments()
}

// checkLostFailures requires a break for each failed transfer whose payout a restore has lost.
func (w *world) checkLostFailures() {
	type line struct{ Reference string }
	for _, r := range w.requests {
		if r.No != "" || r.transfer.State != stateFailed || r.transfer.from != r.transfer.from.bank.account() {
			continue
		}
		open := decode[struct{ Breaks []line }](w, w.must(w.backend, r.order.shop.route("GET", "/reconciliation"), nil).body).Breaks
		if !slices.Contains(open, line{r.transfer.Reference}) {
			w.broke(customersPaid, r, "a failed payout that a restore lost has no break", "the %s", r)
		}
	}
}
