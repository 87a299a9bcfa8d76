package swarm

import (
	"slices"
	"time"
)

// finish ends all faults, pays once more in every shop, and compares everybody's books.
func (w *world) finish() {
	w.endFaults()
	w.leaveFormerAccounts()
	w.settle()
	for _, r := range w.requests {
		if !needsStatement(r) { // a statement would repair what the ledger has missed
			w.checkStatus(r)
		}
	}
	w.importAllStatements()
	w.tryEveryLimit(pick(w.dice, w.shops...))
	w.settle()
	w.payDuringOutage(w.shops[0])
	for _, s := range w.shops {
		w.payValidPayout(s)
	}
	w.readFeed()
	for _, r := range w.requests {
		if w.checkStatus(r) {
			w.checkConsumers(r)
		}
	}
	w.checkLimits()
	for _, s := range w.shops {
		w.checkCustomers(s)
		w.checkWallet(s)
		w.checkJournal(s, w.exportJournal(s))
		w.checkRecipes(s)
	}
	w.tryCredits(w.shops[0])
	w.reconcileBank(w.shops[0].bank)
	w.checkReplays()
	if report, ok := w.cli("fsck"); !ok {
		w.broke(booksAgree, nil, "fsck fails", "%s", report)
	}
}

func (w *world) endFaults() {
	w.deliverBankResponses()
	if w.onRelease() {
		w.upgrade()
	}
	if !w.live {
		w.goLive()
	}
	for _, b := range w.banks {
		b.update(func() { b.prompt = true })
	}
	w.judgePayments()
	for _, r := range w.requests {
		if bankDelays(r) {
			w.moveTransfer(r, statePaid)
			w.callBack(r)
		}
	}
	for _, s := range w.shops {
		if s.stop != nil {
			w.resume(s)
		}
		w.topUp(s, 1000_00+s.overdraft)
		w.liftDailyLimits(s)
	}
}

// strand stops waiting for a payout. It may only be slow, so the bank ignores it from now on.
func (r *request) strand() {
	r.stranded = true
	for _, b := range r.order.shop.banks() {
		b.update(func() { b.ignored = append(b.ignored, r.No) })
	}
}

// leaveFormerAccounts gives up the payouts that may have gone to a former bank account, and so wait for a person.
func (w *world) leaveFormerAccounts() {
	for _, b := range w.banks {
		if len(b.accounts) == 1 || within(2*shortWait, w.settled) {
			continue
		}
		for _, r := range w.requests {
			if underWay(r) && slices.Contains(r.order.shop.banks(), b) {
				r.strand()
			}
		}
	}
}

// settled reports whether no payout is under way.
func (w *world) settled() bool {
	w.observe()
	w.judgePayments()
	for _, r := range w.requests {
		// A restore frees the key of a lost failure, but the bank keeps its reference.
		if w.replaced != nil && r.Status == "UNKNOWN" && slices.Contains(w.unpaidEarlier, r.No) && !r.stranded {
			r.strand()
		}
		unsent := atBank(r) && r.transfer.from == nil && !r.stranded
		if unsent && (r.closed || w.yieldsToAnother(r)) { // it is not sent again
			r.strand()
		}
	}
	return !slices.ContainsFunc(w.requests, isPending)
}

func isPending(r *request) bool { return underWay(r) && !r.stranded }

// settle allows for the pauses between the ledger's queries, which double while the bank is silent.
func (w *world) settle() {
	if !within(hangTimeout+2*time.Since(w.began), w.settled) {
		r := w.requests[slices.IndexFunc(w.requests, isPending)]
		if !w.heldUp() {
			w.broke(causeIsNamed, r, "Health names no cause while a payout stays "+r.Status, "%s", r)
		}
		w.giveUp("a payout stays "+r.Status, w.api(operator, r.route("GET", ""), nil).body)
	}
}

// needsStatement reports whether the ledger has stopped asking about a transfer, and nobody told it the end.
func needsStatement(r *request) bool {
	return r.reported != r.transfer.State && (r.stranded || r.failedByHand || r.contradicted || bankReturned(r))
}

// mayBeUnbooked reports whether money left and came back while the ledger may have known of neither.
func mayBeUnbooked(r *request) bool {
	return bankReturned(r) && (r.failedByHand || r.contradicted || r.unsure)
}

func (w *world) checkStatus(r *request) (agrees bool) {
	paid, returned := r.Status == "PAID" && r.Rail != "sandbox", r.Status == "RETURNED"
	agrees = paid == bankPaid(r) && (returned == bankReturned(r) || mayBeUnbooked(r))
	if !agrees {
		w.broke(booksAgree, r, "the ledger and the bank disagree", "the %s is %q, and %q at the bank", r, r.Status, r.transfer.State)
	}
	return agrees
}

func (w *world) consumers() []*consumer {
	if w.platformHook == nil {
		return []*consumer{w.feed, w.webhooks}
	}
	return []*consumer{w.feed, w.webhooks, w.platformHook}
}

func (w *world) checkConsumers(r *request) {
	paid := 0
	if bankPaid(r) {
		paid = 1
	}
	for _, c := range w.consumers() {
		if n := c.payments(r); n < paid {
			w.broke(consumersAgree, r, c.name+" misses a payment", "%s", r)
		} else if n > paid {
			w.broke(consumersAgree, r, c.name+" has a payment too many", "%s", r)
		}
	}
}

// newOrder is one that no rule objects to.
func (w *world) newOrder(s *shop) *order {
	o := &order{shop: s, no: w.unique("LAST"), state: "completed", total: 900_00}
	o.account = cardNumber(ordinaryAccount, w.serial)
	w.sendOrders(o)
	return o
}

func (w *world) requestAndConfirm(r *request) {
	w.post(r, byBackend)
	w.observe()
	hasCode := func() bool { return !w.live || w.received(r) != "" } // the sandbox shows its codes instead of sending them
	if awaitsCode(r) && within(hangTimeout, hasCode) {
		w.enter(w.readCode(r), r, byBackend)
		w.observe()
	}
}

// payValidPayout also flushes the shop's webhooks, which arrive in order.
func (w *world) payValidPayout(s *shop) {
	r := w.intend(s.owner, w.newOrder(s), 25_00)
	w.requestAndConfirm(r)
	w.settle()
	if len(r.payments) == 0 {
		w.giveUp("a valid payout is not paid", w.current.String())
	}
	for _, c := range w.consumers()[1:] {
		if !within(hangTimeout, func() bool { return c.payments(r) > 0 }) {
			w.giveUp(c.name+" gets nothing", w.api(w.backend, s.route("GET", "/webhooks"), nil).body)
		}
	}
}
