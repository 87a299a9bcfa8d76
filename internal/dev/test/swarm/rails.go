package swarm

import (
	"fmt"
	"slices"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// openBank starts the provider of a rail, which the ledger does not know yet.
func (w *world) openBank(rail string, merchants ...string) *bank {
	b := &bank{rail: rail, merchants: merchants, calendar: &w.calendar}
	b.url = w.listen(b.serve)
	w.openBankAccount(b)
	w.banks = append(w.banks, b)
	return b
}

func (w *world) openBankAccount(b *bank) {
	a := &bankAccount{bank: b, token: w.unique("token-of-the-bank-account-")}
	b.update(func() { b.accounts = append(b.accounts, a) })
}

func (b *bank) connection() object {
	settings := object{"address": b.url, "token": b.account().token, "secret": signingSecret}
	return object{"kind": "http", "name": b.rail, "merchants": append([]string{}, b.merchants...), "closed": b.closed, "settings": settings}
}

func (w *world) addRailByCLI(b *bank) {
	token := b.account().token
	args := []string{
		"rails", "add", "http", "--name", b.rail, "--set", "address=" + b.url,
		"--set", "token=file:" + w.write(token, token), "--set", "secret=file:" + w.write("bank.secret", signingSecret),
	}
	for _, id := range b.merchants {
		args = append(args, "--for", id)
	}
	if len(b.merchants) == 0 {
		args = append(args, "--merchant", "-")
	}
	if !w.onRelease() {
		args = append(args, "--keep-top-ups")
	}
	w.mustCLI(args...)
}

// giveOwnRail moves a shop without money to another bank. Going live connects it at the latest.
func (w *world) giveOwnRail(s *shop) {
	s.bank = w.openBank("own", s.id)
	if w.live {
		w.connect(s.bank.connection())
	}
}

// switchBankAccount is not for ledgers with manual backups, whose recovery reads one account's statement.
func (w *world) switchBankAccount() {
	w.need(w.live && w.setup.backup != manualBackups)
	b := pick(w.dice, w.banks...)
	w.openBankAccount(b)
	changed := b.connection()
	changed["replace"] = true
	w.note("%s: %s", b.rail, w.api(operator, "POST /v1/connections:save", changed))
}

// replaceRail closes a shop's rail while one payout waits for its code, requests another, and only
// then connects a new bank. It comes before backups, since a restore would lose the change. A claim
// is bound to its rail, and would wait for a person.
func (w *world) replaceRail() {
	w.need(w.live && !w.backedUp)
	s := w.someShop(isRunning)
	old := s.bank
	w.observe()
	w.need(!slices.ContainsFunc(w.requests, func(r *request) bool {
		return r.order.shop.bank == old && r.Claim == "claimed" && (waits(r) || underWay(r))
	}))
	waiting := w.intend(s.owner, w.newOrder(s), 26_00)
	w.post(waiting, byBackend)
	w.observe()

	old.closed = true
	closing := old.connection()
	closing["replace"] = true
	w.connect(closing)
	w.awaitRail(old)
	w.note("%s is closed", old.rail)
	w.observe()
	for _, r := range w.requests {
		if r.order.shop.bank == old && r.Rail == old.rail {
			r.submittedTo = old
		}
	}
	if awaitsCode(waiting) && within(hangTimeout, func() bool { return w.received(waiting) != "" }) {
		w.enter(w.readCode(waiting), waiting, byBackend)
	}
	refused := w.intend(s.owner, w.newOrder(s), 27_00)
	w.requestAndConfirm(refused)
	if refused.No != "" {
		w.broke(authorized, refused, "a shop without an open rail may request", "its rail %s is closed", old.rail)
	}
	if w.chance(30) {
		w.kill()
	}

	next := w.openBank(w.unique("bank"), old.merchants...)
	for _, other := range w.shops {
		if other.bank == old {
			other.bank, other.former = next, append(other.former, old)
		}
	}
	w.connect(next.connection())
	w.awaitRail(next)
	w.note("%s replaces it", next.rail)
}

// awaitRail returns once the service uses a rail as it was saved.
func (w *world) awaitRail(b *bank) {
	type rail struct {
		Rail       string
		OK, Closed bool
	}
	applied := within(hangTimeout, func() bool {
		listed := w.api(operator, "GET /v1/rails", nil)
		return listed.ok() && slices.ContainsFunc(decode[struct{ Rails []rail }](w, listed.body).Rails, func(r rail) bool {
			return r.Rail == b.rail && r.OK && r.Closed == b.closed
		})
	})
	if !applied {
		w.giveUp("a saved rail is not applied", b.rail)
	}
}

// mayPay reports whether a bank is the one for a request: its shop's, unless a former one had it already.
func (b *bank) mayPay(r *request) bool {
	return b == r.order.shop.bank || r.submittedTo != nil && b == r.submittedTo
}

func (w *world) toggleBankResponses() {
	w.need(w.live)
	b := pick(w.dice, w.banks...)
	loses := &b.account().losesResponses
	loses.Store(!loses.Load())
	w.note("%s, lost: %t", b.rail, loses.Load())
}

func (w *world) deliverBankResponses() {
	for _, b := range w.banks {
		for _, a := range b.accounts {
			a.losesResponses.Store(false)
		}
	}
}

func (w *world) dropOrders(drop bool) {
	for _, b := range w.banks {
		b.update(func() { b.dropsOrders = drop })
	}
}

func (w *world) waitForBank() {
	within(shortWait, func() bool {
		w.observe()
		w.judgePayments()
		return !slices.ContainsFunc(w.requests, func(r *request) bool { return r.Status == "SUBMITTED" && !bankDelays(r) })
	})
}

// payAtOnce gives the banks more to do: most other requests end before they reach one.
func (w *world) payAtOnce() {
	w.need(w.live)
	s := w.someShop(isRunning)
	r := w.intend(s.owner, pick(w.dice, s.orders...), 15_00)
	r.typed = w.newAccount()
	w.note("to %s", r.typed)
	w.declareAdditional(r)
	w.requestAndConfirm(r)
}

func bankDelays(r *request) bool   { return r.transfer.State == statePending }
func bankPaid(r *request) bool     { return r.transfer.State == statePaid }
func bankReturned(r *request) bool { return r.transfer.State == stateReturned }

// moveTransfer changes a request's transfer in the bank's book. The ledger is not told.
func (w *world) moveTransfer(r *request, state transferState) {
	a := r.transfer.from
	a.bank.update(func() { a.enter(r.transfer, state) })
	w.judgePayments()
}

// callBack sends the bank's message about a request's transfer.
func (w *world) callBack(r *request) {
	p, now := r.transfer, time.Now()
	id := "msg_" + p.Reference + "_" + string(p.State)
	body := w.encode(object{"type": "payment.updated", "timestamp": p.at, "data": p})
	key, err := standardwebhooks.NewWebhook(signingSecret)
	w.check(err)
	signature, err := key.Sign(id, now, []byte(body))
	w.check(err)
	w.must(nil, "POST /v1/rails/"+p.from.bank.rail+"/callbacks", body,
		"webhook-id", id, "webhook-timestamp", fmt.Sprint(now.Unix()), "webhook-signature", signature)
	w.note("with a callback")
	r.reported = p.State
}

func (w *world) endPendingTransfer() {
	w.changeTransfer(w.payout(bankDelays), pick(w.dice, statePaid, statePaid, stateFailed))
}

func (w *world) returnTransfer() { w.changeTransfer(w.payout(bankPaid), stateReturned) }

// changeTransfer leaves half of the changes to queries, statements and people.
func (w *world) changeTransfer(r *request, state transferState) {
	w.note("%s", state)
	w.moveTransfer(r, state)
	// The ledger takes a recovered payout for one to its order's account, and books no callback that names another.
	if w.chance(50) && r.Entry != "recovery" {
		w.callBack(r)
	}
}

// callBackLate reports a transfer's end, which the ledger may know already. A restore may have lost the transfer.
func (w *world) callBackLate() {
	w.callBack(w.payout(func(r *request) bool { return r.transfer.from != nil && !bankDelays(r) && !r.unsure }))
}

// resolveByHand records what the bank's book says. A claim's failure is left alone, because its next
// transfer may be on the way.
func (w *world) resolveByHand() {
	r := w.payout(func(r *request) bool {
		switch r.transfer.State {
		case statePaid:
			return atBank(r) || r.Status == "FAILED"
		case stateReturned:
			return atBank(r) || r.Status == "PAID"
		case stateFailed:
			return atBank(r) && r.Claim != "claimed"
		}
		return false
	})
	if w.resolve(r, r.transfer.State).ok() {
		r.reported = r.transfer.State
	}
}

// failByHand is an operator's mistake: the bank has paid the transfer, or still may.
func (w *world) failByHand() {
	r := w.payout(func(r *request) bool { return atBank(r) && (bankDelays(r) || bankPaid(r)) })
	if w.resolve(r, stateFailed).ok() {
		r.failedByHand = true
		r.order.shop.overdraft += r.amount
	}
}

func (w *world) resolve(r *request, outcome transferState) reply {
	response := w.api(w.backend, r.route("POST", ":resolve"), object{"outcome": outcome, "evidence": "a call to the bank"})
	w.note("%s: %s", outcome, response)
	return response
}
