package swarm

import "time"

// These actions play a short story on an order of its own, since random steps would rarely complete
// it. They end before a backup is taken, so that a restore does not cut one in half.

// startStory intends a payout by an owner, to an account with the prefix.
func (w *world) startStory(prefix string) *request {
	w.need(w.live && !w.backedUp)
	s := w.someShop(isRunning)
	o := w.newOrder(s)
	o.account = cardNumber(prefix, w.serial)
	w.sendOrders(o)
	return w.intend(s.owner, o, 11_00)
}

// payUntil requests a payout, and ends the story unless it gets that far.
func (w *world) payUntil(r *request, reached func(*request) bool) {
	w.requestAndConfirm(r)
	w.need(r.No != "" && !waits(r))
	w.need(within(shortWait, func() bool {
		w.observe()
		w.judgePayments()
		return reached(r)
	}))
}

func isPaid(r *request) bool    { return r.Status == "PAID" && bankPaid(r) }
func isFailed(r *request) bool  { return r.Status == "FAILED" }
func isDelayed(r *request) bool { return r.Status == "SUBMITTED" && bankDelays(r) }

// intendRepeat is a request for the same promise that names no payout.
func (w *world) intendRepeat(old *request) *request {
	r := w.intend(old.by, old.order, old.amount+pick[cents](w.dice, 0, 0, 1))
	r.original, r.reason = old.original, old.reason
	return r
}

// expectStopped requires that a request is refused or waits for an approver, who declines it.
func (w *world) expectStopped(r *request, kind string) {
	w.requestAndConfirm(r)
	switch {
	case waits(r):
		w.act(r.by, byBackend, r, "cancel", "")
	case r.No != "":
		w.broke(customersPaid, r, kind, "the %s is %s", r, r.Status)
	}
}

// closeAfterADay lets the time pass after which a payout at its bank counts as unpaid.
func (w *world) closeAfterADay(r *request) {
	earliest := w.calendar.now().Add(24 * time.Hour)
	w.passUntil(func(day time.Time) bool { return day.After(earliest) })
	w.close(r)
}

// refusalWait outlasts a call to the bank on a busy machine. A payout that is in doubt uses all of it.
const refusalWait = 15 * time.Second

func (w *world) closeRefused() {
	w.need(w.clockMoves())
	r := w.startStory(ordinaryAccount)
	r.amount = w.unusedAmount(r.amount) // the bank refuses by the amount
	b := r.order.shop.bank
	b.update(func() { b.unfunded = r.amount })
	defer b.update(func() { b.unfunded = 0 })
	w.payUntil(r, atBank)
	if w.chance(50) {
		w.closeAfterADay(r)
	} else {
		r.closed = w.api(r.by, r.order.shop.route("POST", "/payouts:close"), object{"payouts": []string{r.No}, "why": "sent a voucher"}).ok()
	}
	if r.closed {
		r.void = "a payout that was closed while its bank refused it"
		// No closing can recall an order that is on its way, so the bank refuses that one too.
		within(refusalWait, func() bool {
			w.observe()
			return !atBank(r)
		})
	}
}

// closePending leaves it to checkCustomer that somebody learns of the payment.
func (w *world) closePending() {
	w.need(w.clockMoves())
	r := w.startStory(slowAccount)
	w.payUntil(r, isDelayed)
	w.closeAfterADay(r)
}

func (w *world) repeatClosed() {
	old := w.startStory(closedAccount)
	w.payUntil(old, isFailed)
	w.close(old)
	w.need(old.closed)
	w.expectStopped(w.intendRepeat(old), "a closed payout is repeated without an approval")
}

func (w *world) repeatClosedPending() {
	old := w.startStory(slowAccount)
	w.payUntil(old, isDelayed)
	w.close(old)
	w.need(old.closed)
	w.moveTransfer(old, stateFailed)
	w.callBack(old)
	w.observe()
	w.need(isFailed(old))
	r := w.intendRepeat(old)
	r.typed = w.newAccount()
	w.expectStopped(r, "a closed payout is repeated without an approval")
}

func (w *world) repeatInDoubt() {
	old := w.startStory(slowAccount)
	w.payUntil(old, isDelayed)
	w.need(w.resolve(old, stateFailed).ok())
	old.failedByHand = true
	old.order.shop.overdraft += old.amount
	w.expectStopped(w.intendRepeat(old), "a payout in doubt is repeated without an approval")
}

func (w *world) correctCustomer() {
	old := w.startStory(closedAccount)
	w.payUntil(old, isFailed)
	old.order.renamed = true
	w.sendOrders(old.order)
	r := w.intendRepeat(old)
	r.replaces = old.No
	var response reply
	w.submit(r, func() {
		response = w.as(r.by, byBackend, r.order.shop.route("POST", "/payouts"), r.body(), "Idempotency-Key", r.key)
	})
	if response.Code == "REPLACEMENT_FORBIDDEN" {
		w.broke(keepsWorking, old, "a corrected customer cannot be paid again", "%s", response.body)
	}
}

func (w *world) openDispute(r *request, kind string) {
	w.must(w.backend, r.route("POST", "/disputes"), object{"kind": kind, "why": "no money"})
}

func (w *world) uphold(r *request, followUp string) {
	outcome := object{"outcome": "upheld", "reason": "checked", "follow_up": followUp}
	w.must(w.backend, r.route("POST", "/disputes/"+r.No+"-D1:resolve"), outcome)
}

// returnAfterFollowUp leaves it to checkCustomer that the customer is not listed as unpaid.
func (w *world) returnAfterFollowUp() {
	old := w.startStory(ordinaryAccount)
	w.payUntil(old, isPaid)
	w.openDispute(old, "not_received")
	r := w.intend(old.by, old.order, old.amount)
	r.followsUp = old.No
	w.payUntil(r, isPaid)
	w.uphold(old, r.No)
	w.moveTransfer(old, stateReturned)
	w.callBack(old)
	r.original = old
	old.refusals, r.refusals = maxRefusals, maxRefusals // the two are no chain, which other actions assume
}

func (w *world) upholdWrongPayee() {
	r := w.startStory(ordinaryAccount)
	w.payUntil(r, isPaid)
	w.openDispute(r, "wrong_payee")
	w.expectAccountAbsent(r)
	w.uphold(r, "none")
	r.misdirected = true
	if _, unpaid := w.readInbox(r.order.shop).lists([]*request{r}); !unpaid {
		w.broke(customersPaid, r, "a customer whose money went to a stranger is on no list", "%s", r)
	}
	w.expectAccountAbsent(r)
	// The banks cannot tell a stranger from the customer, so the story must leave nothing for checkCustomer.
	w.mustAsOwner(r.order.shop, "POST", "/payouts:close", object{"payouts": []string{r.No}, "why": "paid in cash"})
	r.refusals = maxRefusals
}

// upholdByMistake leaves it to checkCustomer that the customer is paid once, and is on no list.
func (w *world) upholdByMistake() {
	old := w.startStory(ordinaryAccount)
	w.payUntil(old, isPaid)
	w.openDispute(old, pick(w.dice, "not_received", "wrong_payee"))
	w.uphold(old, "none")
	if _, unpaid := w.readInbox(old.order.shop).lists([]*request{old}); !unpaid {
		w.broke(customersPaid, old, "a customer whose case was upheld is on no list", "%s", old)
	}
	w.must(w.backend, old.route("POST", ":resolve"), object{"outcome": "arrived", "evidence": "the customer has found it"})
	resend := w.intendRepeat(old)
	resend.replaces, resend.typed = old.No, w.newAccount()
	w.expectStopped(resend, "a payout that has arrived is replaced")
}

// expectAccountAbsent requires that a further payout would not go to the account of r.
func (w *world) expectAccountAbsent(r *request) {
	further := object{"order_no": r.order.no, "money": cents(3_00).money(), "reason": r.reason, "additional_to": []string{r.No}}
	response := w.as(r.by, byBackend, r.order.shop.route("POST", "/payouts:check"), further)
	if response.ok() && decode[struct{ Payee string }](w, response.body).Payee != "" {
		w.broke(customersPaid, r, "a stranger's account would be paid again", "%s", response.body)
	}
}
