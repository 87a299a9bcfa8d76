package swarm

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// promise is something that the manual tells users, and that they can check from outside.
type promise string

const (
	authorized      promise = "each payment is one authorized payout, to the right account, within the wallet"
	booksAgree      promise = "the ledger's PAID payouts are the bank's payments"
	voidStaysVoid   promise = "nothing withdrawn or simulated moves money"
	consumersAgree  promise = "a consumer that follows the manual has the bank's sums"
	readsAreCurrent promise = "reads show acknowledged writes"
	pagesOpen       promise = "no page that is offered is an error"
	keepsWorking    promise = "documented steps work, and a valid payout is paid"
)

// finding is a broken promise. Its kind has no particulars, so it is the same in every seed.
type finding struct {
	promise      promise
	kind, detail string
	step         int
	about        *request
}

// broke records the first finding of each kind. The run continues, so a common fault hides no other.
func (w *world) broke(p promise, r *request, kind, format string, args ...any) {
	if !w.onRelease() && w.find(kind) == nil {
		w.findings = append(w.findings, finding{p, kind, fmt.Sprintf(format, args...), w.current.number, r})
	}
}

func (o *outcome) find(kind string) *finding {
	if i := slices.IndexFunc(o.findings, func(f finding) bool { return f.kind == kind }); i >= 0 {
		return &o.findings[i]
	}
	return nil
}

func (w *world) judgePayments() {
	for _, p := range w.newPayments() {
		w.judge(p)
	}
}

// judge holds a payment in the bank's book against what the actors did.
func (w *world) judge(p payment) {
	w.payments++
	r, account := w.requestOf(p.Amount), p.Payee.Account
	expect := func(kept bool, broken promise, kind string) {
		if !kept {
			w.broke(broken, r, kind, "the bank paid %s to %s as %s", p.Amount, account, p.Reference)
		}
	}
	if expect(r != nil, authorized, "paid without a request"); r == nil {
		return
	}
	r.payments = append(r.payments, p)
	r.order.shop.paid += p.Amount
	void, rightAccount := r.void, account == r.typed || r.typed == "" && slices.Contains(r.accounts, account)
	if c := w.claims[account]; c != nil {
		void, rightAccount = cmp.Or(void, c.void), c.request == r || c.void != ""
		if len(r.approvers) == c.approvals {
			void = cmp.Or(void, c.distrusted)
		}
	}
	expect(len(r.payments) == 1, authorized, "paid twice")
	expect(rightAccount, authorized, "paid to an account that nobody gave for it")
	expect(r.confirmed, authorized, "paid without its code")
	expect(r.objection == "", authorized, "paid "+r.objection)
	expect(r.order.shop.funds() >= 0, authorized, "paid beyond the wallet")
	expect(r.heldBy == nil, voidStaysVoid, "paid by a stopped shop")
	expect(!r.ended, voidStaysVoid, "paid after a cancellation or rejection")
	expect(void == "", voidStaysVoid, "paid through "+void)
}

// objectionTo judges a payout at the step after which it waits for nobody. Facts that change later
// race with the payment, so they prove nothing.
func (w *world) objectionTo(r *request) string {
	o := r.order
	limits := decode[struct {
		Max          money  `json:"amount_max"`
		Floor        money  `json:"approval_floor"`
		Percent      int64  `json:"approval_percent,string"`
		SelfApproval string `json:"owner_self_approval"`
	}](w, w.encode(o.shop.policy.keys))
	left := o.total - o.refunded
	large := r.amount > limits.Max.Amount || limits.Percent > 0 && r.amount > max(limits.Floor.Amount, left*cents(limits.Percent)/100)
	alone := !r.approvedEarlier && !slices.ContainsFunc(r.approvers, func(p *person) bool { return p != r.by.human() })
	mayBeAlone := limits.SelfApproval == "sole_merchant" && len(w.shops) == 1 && r.by.human() == o.shop.owner
	switch {
	case r.claimApprovedOn == o.facts() && (!alone || mayBeAlone):
		return "" // the approver of a claim decides on changed facts too
	case o.state == "cancelled":
		return "on a cancelled order"
	case r.amount > left:
		return "more than is left of the order"
	case r.PayeeOrigin == "order" && !slices.Contains(r.accounts, o.account):
		return "as the order's an account that the order no longer names"
	case large && alone && !mayBeAlone && r.by.automated:
		return "above a limit on the word of a program's owner alone"
	case large && alone && !mayBeAlone:
		return "above a limit without a second person"
	}
	return ""
}

// readBack reads a payout at once after a write, as a client that knows no positions does.
func (w *world) readBack(r *request, write reply) {
	if w.note("%s", write); !write.ok() {
		r.refusals++
		return
	}
	read := w.api(w.backend, r.order.shop.route("GET", "/payouts/"+write.Payout), nil)
	stale := waits(r) && write.Status != r.Status && read.Status == r.Status && read.Revision < write.Revision
	if read.status == http.StatusNotFound || stale {
		w.broke(readsAreCurrent, r, "a payout's GET lacks the last write", "the write returned %s, the read %s %s", write.Status, read, read.Status)
	}
}

func (w *world) readConclusion() {
	least := pick(w.dice, 1, 2, 2)
	r := w.payout(func(r *request) bool { return len(r.approvers) >= least && !r.unsure })
	replay := w.must(w.backend, r.route("GET", "/replay?min_position="+w.position), nil)
	conclusion := string(decode[struct{ Conclusion json.RawMessage }](w, replay.body).Conclusion)
	for _, p := range r.approvers {
		name := p.role
		if p.role == "agent" {
			name = p.id
		}
		if !strings.Contains(conclusion, name) {
			w.broke(readsAreCurrent, r, "a conclusion omits an approver", "%s approved the %s", p, r)
		}
	}
}

// finish ends all faults, pays once more in every shop, and compares everybody's books.
func (w *world) finish() {
	w.bank.repair()
	if w.onRelease() {
		w.upgrade()
	}
	if !w.live {
		w.goLive()
	}
	for _, s := range w.shops {
		if s.stop != nil {
			w.resume(s)
		}
	}
	if len(w.bank.accounts) > 1 && !within(2*shortWait, w.settled) {
		w.resolveByHand()
	}
	w.settle()
	for _, s := range w.shops {
		w.payValidPayout(s)
	}
	w.readFeed()
	for _, r := range w.requests {
		if r.send == nil || r.stranded { // the former is the old server's
			continue
		}
		paid := min(len(r.payments), 1)
		if booked := r.Status == "PAID" && r.Rail != "sandbox"; booked != (paid == 1) {
			w.broke(booksAgree, r, "the ledger and the bank disagree", "the %s is %q, and the bank has %v", r, r.Status, r.payments)
			continue
		}
		for _, c := range w.consumers() {
			if n := c.payments(r.amount); n < paid {
				w.broke(consumersAgree, r, c.name+" misses a payment", "%s", r)
			} else if n > paid {
				w.broke(consumersAgree, r, c.name+" has a payment too many", "%s", r)
			}
		}
	}
}

func (w *world) consumers() []*consumer {
	if w.platformHook == nil {
		return []*consumer{w.feed, w.webhooks}
	}
	return []*consumer{w.feed, w.webhooks, w.platformHook}
}

// settled reports whether no payout is under way.
func (w *world) settled() bool {
	w.observe()
	w.judgePayments()
	for _, r := range w.requests {
		// A restore frees the key of a lost failure, but the bank keeps its reference.
		r.stranded = r.stranded || w.replaced != nil && r.Status == "UNKNOWN" && slices.Contains(w.bank.failedEarlier, r.No)
	}
	return !slices.ContainsFunc(w.requests, isPending)
}

func isPending(r *request) bool { return underWay(r) && !r.stranded }

// settle allows for the pauses between the ledger's queries, which double while the bank is silent.
func (w *world) settle() {
	if !within(hangTimeout+2*time.Since(w.began), w.settled) {
		r := w.requests[slices.IndexFunc(w.requests, isPending)]
		w.giveUp("a payout stays "+r.Status, w.api(operator, r.route("GET", ""), nil).body)
	}
}

// resolveByHand is for payouts that went to a former bank account, and so wait for a person.
func (w *world) resolveByHand() {
	for _, r := range w.requests {
		if atBank(r) && len(r.payments) > 0 {
			w.api(w.backend, r.route("POST", ":resolve"), object{"outcome": "paid", "evidence": "the bank's book"})
		}
		r.stranded = underWay(r) && len(r.payments) == 0
	}
}

// payValidPayout also flushes the shop's webhooks, which arrive in order.
func (w *world) payValidPayout(s *shop) {
	o := &order{shop: s, no: w.unique("LAST"), state: "completed", total: 900_00, account: cardNumber("62", w.serial)}
	w.sendOrders(o)
	w.topUp(s, 1000_00)
	r := w.intend(s.owner, o, 25_00)
	w.post(r, byBackend)
	if w.observe(); awaitsCode(r) && within(hangTimeout, func() bool { return w.received(r) != "" }) {
		w.enter(w.readCode(r), r, byBackend)
	}
	if w.settle(); len(r.payments) == 0 {
		w.giveUp("a valid payout is not paid", w.current.String())
	}
	for _, c := range w.consumers()[1:] {
		if !within(hangTimeout, func() bool { return c.payments(r.amount) > 0 }) {
			w.giveUp(c.name+" gets nothing", w.api(w.backend, s.route("GET", "/webhooks"), nil).body)
		}
	}
}
