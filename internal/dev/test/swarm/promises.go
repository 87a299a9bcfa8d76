package swarm

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// promise is something that the manual tells users, and that they can check from outside.
type promise string

const (
	authorized      promise = "each payment is one authorized payout, to the right account, within the wallet"
	customersPaid   promise = "each promise is paid once, or is listed, or was closed by a person"
	booksAgree      promise = "payouts, wallets and the journal agree with the banks' books"
	withinLimits    promise = "quotas, daily limits, the allowance and the duplicate check stop what is over them, and nothing else"
	voidStaysVoid   promise = "nothing withdrawn or simulated moves money"
	consumersAgree  promise = "a consumer that follows the manual has the bank's sums"
	readsAreCurrent promise = "reads show acknowledged writes"
	replaysAreTrue  promise = "replays and evidence say what the ledger knows"
	pagesOpen       promise = "no page that is offered is an error"
	causeIsNamed    promise = "whenever a valid payout cannot be paid for long, Health names a cause"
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

// judgePayments reads the new lines of the banks' books.
func (w *world) judgePayments() {
	for _, b := range w.banks {
		var lines []payment
		b.update(func() { lines, b.judged = b.book[b.judged:], len(b.book) })
		for _, p := range lines {
			if w.requestOf(p.Reference, p.Amount) == nil && w.server.running() { // the bank may be ahead of the last reading
				w.observe()
			}
			w.follow(p)
		}
	}
}

func (w *world) follow(p payment) {
	r := w.requestOf(p.Reference, p.Amount)
	if r == nil {
		w.broke(authorized, nil, "paid without a request", "the bank got an order for %s as %s", p.Amount, p.Reference)
		return
	}
	if bankReturned(r) && r.unsure && w.claims[p.Payee.Account] != nil {
		r.payments = nil // a recovery leaves a lost claim open if its money came back
	}
	if r.transfer.from == nil {
		w.judgeOrder(r, p)
	}
	r.transfer = p
	switch p.State {
	case statePaid:
		w.judge(r, p)
	case stateReturned:
		r.order.shop.paid -= p.Amount
	}
	if p.Code != "" && w.replaced == nil {
		w.unpaidEarlier = append(w.unpaidEarlier, p.Reference)
	}
}

// judgeOrder holds the first order of a replacement against the transfer that it replaces. Only within one
// paying account does the book say which came first, and can the ledger still ask.
func (w *world) judgeOrder(r *request, p payment) {
	if r.replaces == "" || r.early || w.replaced != nil {
		return
	}
	for _, old := range w.requests {
		open := old.No == r.replaces && bankDelays(old) && old.transfer.from == p.from
		if open && !old.failedByHand {
			w.broke(customersPaid, r, "a replacement is sent beside a pending transfer", "the bank has the %s, and got the %s", old, r)
		}
	}
}

// judge holds a payment in the bank's book against what the actors did.
func (w *world) judge(r *request, p payment) {
	w.payments++
	account := p.Payee.Account
	expect := func(kept bool, broken promise, kind string) {
		if !kept {
			w.broke(broken, r, kind, "the bank paid %s to %s as %s", p.Amount, account, p.Reference)
		}
	}
	r.payments = append(r.payments, p)
	r.order.shop.paid += p.Amount
	void, rightAccount := r.void, account == r.typed || r.typed == "" && slices.Contains(r.accounts, account)
	if r.kept != "" {
		rightAccount = account == r.kept
	}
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
	expect(r.order.shop.funds()+r.order.shop.overdraft >= 0, authorized, "paid beyond the wallet")
	expect(p.from.bank.mayPay(r), authorized, "paid by another shop's bank")
	expect(r.heldBy == nil, voidStaysVoid, "paid by a stopped shop")
	expect(!r.ended, voidStaysVoid, "paid after a cancellation or rejection")
	expect(void == "", voidStaysVoid, "paid through "+void)
}

// objectionTo judges a payout at the step after which it waits for nobody. Facts that change later
// race with the payment, so they prove nothing.
func (w *world) objectionTo(r *request) string {
	o := r.order
	rules := w.rulesOf(o.shop)
	left := o.total - o.refunded
	ofPrice := r.reason != returnPostage
	largeShare := ofPrice && rules.Percent > 0 && r.amount > max(rules.Floor.Amount, left*cents(rules.Percent)/100)
	large := r.amount > rules.Max.Amount || largeShare
	alone := !r.approvedEarlier && !slices.ContainsFunc(r.approvers, func(p *person) bool { return p != r.by.human() })
	mayBeAlone := w.maySelfApprove(r)
	switch {
	case r.claimApprovalHolds() && (!alone || mayBeAlone):
		return "" // the approver of a claim decides on changed facts too
	case o.state == "cancelled":
		return "on a cancelled order"
	case !ofPrice && o.state == "paid" && o.refunded >= o.total:
		return "return postage for an order that was never shipped"
	case o.marked && alone && !mayBeAlone && !r.by.automated:
		return "to a marked customer without a second person"
	case ofPrice && r.amount > left:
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

// claimApprovalHolds reports whether the order is as the approver of a claim saw it, or has only lost a state that
// forbids payouts. For return postage, "paid" is such a state: it says that nothing was shipped.
func (r *request) claimApprovalHolds() bool {
	seen, o := r.claimApprovedOn, r.order
	if seen == nil || seen.account != o.account || seen.refunded != o.refunded {
		return false
	}
	return o.state == seen.state || o.state == "paid" && r.reason != returnPostage
}

func (w *world) maySelfApprove(r *request) bool {
	s := r.order.shop
	ownsAll := len(w.shops) == 1 || w.setup.oneOwner
	return w.rulesOf(s).SelfApproval == "sole_merchant" && ownsAll && r.by.human() == s.owner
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
