package swarm

// repayWhileWaiting pays a customer under another reason while the first request waits for its code.
// The first one then fails, and is paid again.
func (w *world) repayWhileWaiting() {
	w.need(w.live)
	s := pick(w.dice, w.shops...)
	o := w.newOrder(s)
	o.account = cardNumber(closedAccount, w.serial)
	w.sendOrders(o)
	old := w.intend(s.owner, o, 12_00)
	old.reason = "quality"
	w.post(old, byBackend)
	w.observe()
	if !awaitsCode(old) || !within(hangTimeout, func() bool { return w.received(old) != "" }) {
		return
	}
	r := w.intend(s.owner, o, old.amount+pick[cents](w.dice, 0, 1_00))
	r.original, r.reason, r.undeclared, r.typed = old, "other", true, w.newAccount()
	w.requestAndConfirm(r)
	w.enter(w.readCode(old), old, byBackend)
	if within(shortWait, func() bool { w.observe(); return old.Status == "FAILED" }) {
		w.replaceWithNewAccount(old, old.reason)
	}
}

// cancelForRemovedAgent removes an agent whose payout waits, and cancels that payout.
func (w *world) cancelForRemovedAgent() {
	s := choose(w, w.shops, func(s *shop) bool { return s.stop == nil })
	agent := &person{origin: w.now(), id: w.unique("temp"), shop: s}
	w.hire(agent)
	r := w.intend(agent, w.newOrder(s), 25_00)
	w.post(r, byBackend)
	w.observe()
	w.mustAsOwner(s, "DELETE", "/agents/"+agent.id, nil)
	agent.removed = true
	w.retireToken(agent)
	w.cancelAndExpectUnpaid(r, "of a removed agent")
}

// cancelForCorrectedAccount cancels a payout that cannot go on, because its order names another account.
func (w *world) cancelForCorrectedAccount() {
	w.need(!w.fetching) // a cancellation does not wait for a slow source
	r := w.startStory(ordinaryAccount)
	w.post(r, byBackend)
	w.observe()
	w.need(awaitsCode(r))
	r.order.account = w.newAccount()
	w.sendOrders(r.order)
	w.cancelAndExpectUnpaid(r, "to a corrected account")
}

func (w *world) cancelAndExpectUnpaid(r *request, why string) {
	if !awaitsCode(r) || !w.act(r.order.shop.owner, byBackend, r, "cancel", "") {
		return
	}
	r.ended = true
	w.expectUnpaid(r, why)
}

func (w *world) expectUnpaid(r *request, why string) {
	listed := within(shortWait, func() bool {
		_, unpaid := w.readInbox(r.order.shop).lists([]*request{r})
		return unpaid
	})
	if !listed {
		w.broke(customersPaid, r, "an unpaid customer is on no list", "the %s %s is %s", r, why, r.Status)
	}
}
