package swarm

import (
	"slices"

	"github.com/amends-ledger/amends/internal/dev/test/htmlpage"
)

// attempts are the requests that were meant to pay the same promise as r, oldest first.
func (w *world) attempts(r *request) []*request {
	return slices.DeleteFunc(slices.Clone(w.requests), func(other *request) bool { return other.original != r.original })
}

// paidAgain reports whether somebody has set out to replace a request. Nobody sends such a one again.
func (w *world) paidAgain(r *request) bool {
	all := w.attempts(r)
	return all[len(all)-1] != r
}

func looksUnpaid(r *request) bool {
	return r.ended || r.Status == "FAILED" || r.Status == "RETURNED" || atBank(r)
}

// intendAgain draws a replacement. At times its amount or its reason differs.
func (w *world) intendAgain(old *request) *request {
	by := pick(w.dice, old.by, old.order.shop.owner)
	r := w.intend(by, old.order, old.amount+pick[cents](w.dice, 0, 0, 3_00))
	r.original = old.original
	if w.chance(70) {
		r.reason = old.reason
	}
	if (old.typed != "" || old.Status == "FAILED") && w.chance(85) {
		r.typed = w.newAccount()
		w.note("to %s", r.typed)
	}
	return r
}

func (w *world) payoutToPayAgain(fits func(*request) bool) *request {
	return w.payout(func(r *request) bool { return r.No != "" && r.by.isHumanPayer() && r.void == "" && fits(r) })
}

// payAgainInConsole accepts whatever the payout's page offers. At times the form stays open in a tab.
func (w *world) payAgainInConsole() {
	old := w.payoutToPayAgain(looksUnpaid)
	shown := w.payoutPage(old.by, old)
	offer := htmlpage.Elements(shown.root, "#again")
	w.need(len(offer) > 0)
	isNewest := !w.paidAgain(old)
	r := w.intendAgain(old)
	form := w.browser(r.by).open(htmlpage.Attribute(offer[0], "href"))
	if !form.ok() {
		w.broke(pagesOpen, old, "Pay again is an error", "%s", form.text())
	}
	if isNewest && r.typed == "" {
		r.kept = old.typed
	}
	w.fillIn(r, form)
	if w.chance(75) {
		w.submit(r, r.send)
	}
}

// payAgainByAPI mostly names a payout that looks unpaid, and at times any.
func (w *world) payAgainByAPI() {
	anyOne := w.chance(15)
	reachedBank := w.chance(60)
	old := w.payoutToPayAgain(func(r *request) bool { return anyOne || looksUnpaid(r) && (r.transfer.from != nil || !reachedBank) })
	isNewest := !w.paidAgain(old)
	r := w.intendAgain(old)
	r.replaces = old.No
	if isNewest && r.typed == "" {
		r.kept = old.typed
	}
	if w.chance(70) {
		w.requestAndConfirm(r)
	} else {
		w.post(r, byAPI)
	}
}

// answerAboutUnpaid returns the fields that tell Pay that a new payout replaces nothing, if it asks.
func (r *request) answerAboutUnpaid(form *page) []string {
	question := htmlpage.Elements(form.root, "#unpaid")
	if r.original != r || len(question) == 0 {
		return nil
	}
	r.additional = true
	answers := htmlpage.Elements(question[0], "input")
	return []string{"unpaid", htmlpage.Attribute(answers[len(answers)-1], "value")}
}

func (w *world) closeUnpaid() { w.close(w.payout(looksUnpaid)) }

func (w *world) close(r *request) {
	body := object{"payouts": []string{r.No}, "why": "sent a voucher"}
	response := w.api(pick(w.dice, r.by.human(), r.order.shop.owner), r.order.shop.route("POST", "/payouts:close"), body)
	w.note("%s", response)
	if response.ok() && response.Revision >= 0 { // -1 if nothing was unpaid
		r.closed, r.lifted = true, false
	}
}

// noteClosings remembers the closings that the approver of a replacement is asked to lift.
func (w *world) noteClosings(r *request) {
	r.reopens = slices.DeleteFunc(w.attempts(r), func(other *request) bool { return !r.linked || !other.closed })
}

// payFailedTransfer is a bank that contradicts itself. A claim is left alone, because its next
// transfer may be on the way.
func (w *world) payFailedTransfer() {
	r := w.payout(func(r *request) bool {
		return r.Status == "FAILED" && r.transfer.State == stateFailed && r.Claim != "claimed" && !r.unsure
	})
	r.contradicted = true
	r.order.shop.overdraft += r.amount
	w.changeTransfer(r, statePaid)
}

// inbox is what an owner's To do and the list of breaks say.
type inbox struct {
	Tasks  []task
	Breaks []openBreak
}

type task struct {
	Payout string `json:"payout_no"`
	Kind   string
	Unpaid bool
}

// isUnpaidPromise is false for the rest of a case, which has no promise yet.
func (t task) isUnpaidPromise() bool { return t.Unpaid && t.Kind != "dispute" }

type openBreak struct {
	Payout string `json:"payout_no"`
	Other  string `json:"other_payout_no"`
}

func (w *world) readInbox(s *shop) inbox {
	w.observe()
	shown := decode[inbox](w, w.must(w.backend, s.route("GET", "/tasks"), nil, "Amends-Actor", "owner").body)
	shown.Breaks = decode[inbox](w, w.must(w.backend, s.route("GET", "/breaks"), nil).body).Breaks
	return shown
}

func (w *world) checkCustomers(s *shop) {
	shown := w.readInbox(s)
	for _, r := range w.requests {
		if r.original == r && r.order.shop == s {
			w.checkCustomer(w.attempts(r), shown)
		}
	}
}

// checkCustomer judges one promise by what the customer holds according to the banks.
func (w *world) checkCustomer(attempts []*request, shown inbox) {
	accepted := slices.DeleteFunc(slices.Clone(attempts), func(r *request) bool { return r.No == "" || r.voided })
	held := slices.DeleteFunc(slices.Clone(accepted), func(r *request) bool { return !bankPaid(r) })
	listed, listedUnpaid := shown.lists(accepted)
	some := func(is func(*request) bool) bool { return slices.ContainsFunc(attempts, is) }
	restored := some(func(r *request) bool { return r.unsure }) // the log may have lost what replaced what
	// The earlier release recorded no replacement. With another amount the original stays listed, and
	// an approver may pay it again.
	guessed := some(func(r *request) bool { return r.early && r.original != r })
	contradicted := some(func(r *request) bool { return r.contradicted })
	undeclared := some(func(r *request) bool { return r.undeclared })
	reopened := some(func(r *request) bool { return r.linked && len(r.approvers) > 0 }) // an approval may have lifted a closing
	approved := some(func(r *request) bool { return len(r.approvers) > 0 })
	switch {
	case undeclared && (len(held) == 1 || len(held) > 1 && (approved || contradicted)):
		// The original stays listed, and its approver decides.
	case len(held) > 1:
		w.checkSecondPayment(held, shown, restored || guessed && (!contradicted || len(accepted) > 2))
	case len(held) == 1 && held[0].resembles && len(held[0].approvers) == 0 && !held[0].unsure:
		w.broke(customersPaid, held[0], "a similar payout ends a promise without an approval", "the bank paid the %s", held[0])
	case len(held) == 1 && listedUnpaid && !restored && !guessed:
		w.broke(customersPaid, held[0], "a paid customer is listed as unpaid", "the bank paid the %s", held[0])
	case len(held) == 1 && held[0].closed && !restored && !reopened && !shown.hasBreak(held[0]):
		w.broke(customersPaid, held[0], "a closed payout is paid, and nobody is told", "the bank paid the %s", held[0])
	case len(held) == 0 && len(accepted) > 0 && !listed:
		last := accepted[len(accepted)-1]
		// Declining a replacement is no decision against paying, if the ledger knows it for one.
		answered := some(func(r *request) bool { return r.Status == "REJECTED" })
		owed := slices.ContainsFunc(accepted, func(r *request) bool { // taking requests back makes no debt
			if r.Status == "EXPIRED" {
				return !answered
			}
			return r.Status != "CANCELLED" && r.Status != "REJECTED"
		})
		recorded := len(accepted) > 1 && owed && !restored && !guessed && !undeclared
		declined := last.declined || last.Status == "CANCELLED"
		decided := declined && !recorded || some(func(r *request) bool { return r.closed && !r.lifted })
		elsewhere := some(func(r *request) bool { return atBank(r) || r.Status == "PAID" }) // for under a day, or in the sandbox
		reported := slices.ContainsFunc(accepted, w.recoveryAsksAbout)
		if !decided && !elsewhere && !reported {
			w.broke(customersPaid, last, "an unpaid customer is on no list", "the %s is %s", last, last.Status)
		}
	}
}

// lists reports whether a task waits for one of the payouts, and whether one calls it unpaid.
func (in inbox) lists(all []*request) (listed, unpaid bool) {
	for _, t := range in.Tasks {
		if t.Kind != "review" && t.Kind != "break" && slices.ContainsFunc(all, func(r *request) bool { return r.No == t.Payout }) {
			listed, unpaid = true, unpaid || t.isUnpaidPromise()
		}
	}
	return listed, unpaid
}

func (in inbox) hasBreak(r *request) bool {
	return slices.ContainsFunc(in.Breaks, func(b openBreak) bool { return b.Payout == r.No || b.Other == r.No })
}

func (w *world) checkSecondPayment(held []*request, shown inbox, unlinked bool) {
	for i, second := range held[1:] {
		first := held[i]
		explained := first.contradicted || second.contradicted || len(second.approvers) > 0
		named := slices.ContainsFunc(shown.Breaks, func(b openBreak) bool {
			return b.Payout == first.No && b.Other == second.No || b.Payout == second.No && b.Other == first.No
		})
		switch {
		case second.unsure:
		case !explained:
			w.broke(customersPaid, second, "a customer is paid twice", "the bank paid the %s and the %s", first, second)
		case !named && !unlinked:
			w.broke(customersPaid, second, "a second payment has no break", "the bank paid the %s and the %s", first, second)
		}
	}
}
