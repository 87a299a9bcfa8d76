package swarm

// failedPayout makes a new order whose first payout has failed, and corrects the order's account.
func (w *world) failedPayout(s *shop, reason string) *request {
	w.need(w.live)
	o := w.newOrder(s)
	usable := o.account
	o.account = cardNumber(closedAccount, w.serial)
	w.sendOrders(o)
	old := w.intend(s.owner, o, 12_00)
	old.reason = reason
	w.requestAndConfirm(old)
	failed := old.No != "" && !waits(old) && within(shortWait, func() bool { w.observe(); return old.Status == "FAILED" })
	if !failed {
		return nil
	}
	w.judgePayments()
	o.account = usable
	w.sendOrders(o)
	return old
}

// replaceWithNewAccount pays a promise again, to an account that the requester names.
func (w *world) replaceWithNewAccount(old *request, reason string) *request {
	r := w.intend(old.by, old.order, old.amount+pick[cents](w.dice, 0, 3_00))
	r.original, r.replaces, r.reason, r.typed = old, old.No, reason, w.newAccount()
	w.requestAndConfirm(r)
	return r
}

// repayUndeclared repays a failed payout without saying so, and then pays it again.
func (w *world) repayUndeclared() {
	old := w.failedPayout(pick(w.dice, w.shops...), "quality")
	if old == nil {
		return
	}
	r := w.intend(old.by, old.order, old.amount+pick[cents](w.dice, 0, 1_00))
	r.original, r.reason, r.undeclared = old, "other", true
	w.requestAndConfirm(r)
	w.replaceWithNewAccount(old, old.reason)
}

// replaceWithPostage pays a failed compensation again as return postage.
func (w *world) replaceWithPostage() {
	s := choose(w, w.shops, func(s *shop) bool { return s.policy.keys["allowance_amount"] != nil })
	old := w.failedPayout(s, "quality")
	if old == nil {
		return
	}
	r := w.replaceWithNewAccount(old, returnPostage)
	if r.No != "" && !waits(r) && !r.ended && r.Status != "REFUSED" {
		w.broke(customersPaid, r, "a replacement enters an allowance without an approval", "the %s is %s", r, r.Status)
	}
}

// cancelReplacement leaves it to checkCustomer that the customer is listed again.
func (w *world) cancelReplacement() {
	old := w.startStory(closedAccount)
	w.payUntil(old, isFailed)
	r := w.intend(old.by, old.order, old.amount+10_00)
	r.original, r.replaces, r.reason, r.typed = old, old.No, old.reason, w.newAccount()
	w.post(r, byBackend)
	w.observe()
	w.need(waits(r))
	r.ended = w.act(r.by, byBackend, r, "cancel", "")
}
