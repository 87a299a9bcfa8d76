package swarm

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// request is one intention to pay.
type request struct {
	origin
	tag                string   // identifies it: see identity.go
	numbers            []string // that the ledger has given it, in any of its logs
	amount             cents
	order              *order
	by                 *person
	key, reason, typed string
	batch              []*request // those sent together, or only this one
	send               func()
	form               bool // send presses a button on a page that was kept
	intended           time.Time
	seen               map[string]time.Time // when the feed last showed each of its events
	progress

	original   *request // that first promised the money; itself unless it pays again
	replaces   string   // the payout number that it sends
	kept       string   // the account that it must keep, because nobody chose another
	additional bool     // its requester told Pay that it replaces nothing
	followsUp  string   // the disputed payout's number that it sends
	onTopOf    []string // the payout numbers that it sends as additional_to
	undeclared bool     // it repays the original without saying so
	stated     object   // the copy of its order that it sends
	early      bool     // made on the earlier release
	beforeGap  bool     // made before a restore with a gap
	resembles  bool     // it only has the amount or the reason of such a request, which the ledger takes it to repeat

	wrongFile   string // the last statement that showed a false return of it
	submittedTo *bank  // the bank that had it when that bank's rail was closed
}

// progress is what has happened to a request. Going live in the console erases it.
type progress struct {
	record
	usage
	accounts        []string  // that its order named when it was sent
	confirmed       bool      // by a code, a cover or the exemption
	approvers       []*person // whose approvals were acknowledged
	claimApprovedOn *order    // a copy of its order when a claim was last approved
	approvedEarlier bool      // on the earlier release, whose choice of approvers stands
	unsure          bool      // a restore may have lost some of them
	objection       string    // why the step that released it should not have
	void            string    // what withdrawn or simulated thing it rests on
	ended           bool      // without payment, as the ledger acknowledged
	heldBy          *stoppage // in force since before its release
	refusals        int
	stranded        bool // the ledger may rightly leave it to a person
	payments        []payment
	transfer        payment       // its last line in a bank's book
	reported        transferState // what a callback or a person last told the ledger of that
	failedByHand    bool          // although the bank had not failed it
	contradicted    bool          // the bank paid it after failing it
	declined        bool          // a person rejected it, as the ledger acknowledged
	closed          bool          // a person decided that the customer will not be paid
	lifted          bool          // an approver has overruled that since
	reopens         []*request    // that were closed when the ledger accepted it as their replacement
	linked          bool          // the ledger took it for a replacement
}

// record is the ledger's account of a payout. Actors choose their next step by it.
type record struct {
	No                  string `json:"payout_no"`
	PayeeOrigin         string `json:"payee_origin"`
	Status, Claim, Rail string
	Entry               string
}

func (r *request) String() string { return "payout of " + r.amount.String() + " (" + r.tag + ")" }

func (r *request) route(method, suffix string) string {
	return r.order.shop.route(method, "/payouts/"+r.No+suffix)
}

func awaitsCode(r *request) bool     { return r.Status == "AWAITING_SMS" }
func awaitsApproval(r *request) bool { return r.Status == "AWAITING_APPROVAL" }
func awaitsClaim(r *request) bool    { return r.Status == "AUTHORIZED" && r.Claim == "required" }
func waits(r *request) bool          { return awaitsCode(r) || awaitsApproval(r) || awaitsClaim(r) }
func atBank(r *request) bool         { return r.Status == "SUBMITTED" || r.Status == "UNKNOWN" }
func underWay(r *request) bool       { return atBank(r) || r.Status == "AUTHORIZED" && !awaitsClaim(r) }

const maxRefusals = 3

// payout chooses the request that the step is about. Actors give up on one that is refused again and again.
func (w *world) payout(fits func(*request) bool) *request {
	return w.about(choose(w, w.requests, func(r *request) bool { return fits(r) && r.refusals < maxRefusals }))
}

func (w *world) about(r *request) *request {
	w.current.about = r
	w.note("%s", r)
	return r
}

// observe reads the records of the payouts that have changed. It names its position, so it does not
// rely on the promise about reads.
func (w *world) observe() {
	changed := map[*request]string{}
	for more := true; more; {
		events := w.eventsIn(w.must(operator, feedRoute+w.position+"&limit=500", nil, "Ledger-Epoch", "current"))
		more = len(events) == 500
		for _, e := range events {
			w.position = fmt.Sprint(e.position())
			r := w.requestOf(e.payout(), e.Amount)
			if e.Type == typeRequested {
				r = w.identify(e)
			}
			if r == nil || e.Type != typeRequested && e.payout() != cmp.Or(changed[r], r.No) {
				continue
			}
			if e.Type == typeRequested {
				w.noteLink(r, e)
				w.noteClosings(r)
			}
			r.seen[e.Type] = w.calendar.now()
			w.count(r, e)
			changed[r] = e.payout()
		}
	}
	for _, r := range w.requests {
		if changed[r] == "" {
			continue
		}
		waited, before := r.No == "" || waits(r), r.record
		r.No = changed[r]
		r.record = decode[record](w, w.must(operator, r.route("GET", "?min_position="+w.position), nil).body)
		r.ended = r.ended || slices.Contains([]string{"CANCELLED", "REJECTED", "EXPIRED"}, r.Status)
		if waited && !waits(r) && !w.onRelease() && !w.rereading {
			r.objection, r.heldBy = w.objectionTo(r), r.order.shop.stop
		}
		if r == w.current.about && r.record != before {
			w.note("now %s", r.Status)
		}
	}
}

// reread observes a log that has replaced the known one.
func (w *world) reread() {
	w.position, w.rereading = "0", true
	w.observe()
	w.rereading = false
}

// newRequest draws a request. Its amount is below or above the exemption, the review limit, an
// order's share and the maximum. Many have the terms of an earlier request on their order.
func (w *world) newRequest(by *person) *request {
	size := pick[cents](w.dice, 1_00, 1_00, 10_00, 10_00, 30_00, 30_00, 45_00, 90_00, 210_00)
	orders := by.shop.orders
	regular := w.chance(12) // one customer keeps making the same complaint
	if regular {
		orders = orders[:1]
	}
	r := w.intend(by, pick(w.dice, orders...), size)
	if regular {
		r.reason = "quality"
	}
	earlier := w.acceptedOn(r.order)
	if len(earlier) > 0 && w.chance(50) {
		twin := pick(w.dice, earlier...)
		r.amount, r.reason = twin.amount, twin.reason
		w.note("with the terms of the %s", twin)
	}
	if !by.automated && (w.chance(5) || r.order.account == "" && by.shop.policy.keys["payee_source"] == "typed") {
		r.typed = w.newAccount()
		w.note("to %s", r.typed)
	}
	return r
}

func (w *world) intend(by *person, o *order, amount cents) *request {
	tag := fmt.Sprint("ticket-", len(w.requests)+1)
	r := &request{
		origin: w.now(), amount: amount, order: o, by: by, tag: tag, key: tag,
		reason:   pick(w.dice, "shipping", "quality", "price_difference", "other"),
		intended: w.calendar.now(), seen: map[string]time.Time{}, early: w.onRelease(),
	}
	r.original = r
	r.batch, w.requests = []*request{r}, append(w.requests, w.about(r))
	w.note("by %s on order %s", by, o.no)
	return r
}

func (r *request) body() object {
	body := object{"order_no": r.order.no, "money": r.amount.money(), "reason": r.reason, "internal_note": r.tag}
	if r.typed != "" {
		body["payee"] = payee(r.typed)
	}
	if r.replaces != "" {
		body["replaces"] = r.replaces
	}
	if r.followsUp != "" {
		body["earlier_payout_no"] = r.followsUp
	}
	if r.onTopOf != nil {
		body["additional_to"] = r.onTopOf
	}
	if r.stated != nil {
		body["order"] = r.stated
	}
	if r.by.automated {
		body["customer_account"] = r.order.customer()
	}
	return body
}

// submit sends a request, and keeps the way to send it again.
func (w *world) submit(first *request, send func()) {
	for _, r := range first.batch {
		if r.send = send; r.No != "" {
			continue
		}
		s := r.order.shop
		covered := r.by.enteredCode && r.by.login != "" && s.policy.keys["sms_cover_max"] != nil
		r.accounts, r.confirmed = append(r.accounts, r.order.account), r.confirmed || r.amount <= s.exemption || covered
		if r.void == sandboxRequest {
			r.void = "" // a program that sends it to the live ledger means it
		}
	}
	send()
}

func (w *world) post(r *request, c channel) {
	w.submit(r, func() {
		w.readBack(r, w.as(r.by, c, r.order.shop.route("POST", "/payouts"), r.body(), "Idempotency-Key", r.key))
	})
}

func (w *world) request(c channel) {
	r := w.newRequest(choose(w, w.staff, func(p *person) bool { return p.pays() && (c == byAPI || !p.automated) }))
	switch c {
	case byConsole:
		w.fillIn(r, w.payPage(r))
		w.submit(r, r.send)
	case byCLI:
		args := []string{"request", "--order", r.order.no, "--amount", r.amount.String(), "--reason", r.reason, "--idempotency-key", r.key, "--internal-note", r.tag}
		if r.typed != "" {
			args = append(args, "--payee", payee(r.typed))
		}
		w.submit(r, func() { w.cliAs(r.by, r, args...) })
	default:
		if !w.onRelease() && !r.by.automated && w.chance(60) {
			w.declareAdditional(r)
		}
		w.post(r, c)
	}
}

func (w *world) cliAs(p *person, r *request, args ...string) bool {
	_, ok := w.cli(append(args, "--merchant", r.order.shop.id, "--as", p.String())...)
	w.note("accepted: %t", ok)
	return ok
}

func (w *world) payPage(r *request) *page {
	return w.browser(r.by).open("/console/pay?order=" + r.order.no)
}

// fillIn takes a pay form as far as its last button, which r.send presses.
func (w *world) fillIn(r *request, form *page) {
	if r.order.state == "cancelled" && form.offers("ask") {
		w.broke(pagesOpen, nil, "Pay offers its form for a cancelled order", "order %s", r.order.no)
	}
	fields := []string{"amount", r.amount.String(), "reason", r.reason, "internal_note", r.tag}
	if r.typed != "" {
		fields = append(fields, "payee_kind", "bank", "payee", r.typed, "payee_name", holder)
	}
	fields = append(fields, r.answerAboutUnpaid(form)...)
	var next *page
	w.submit(r, func() { next = form.press("ask", fields...) })
	r.form, r.send = true, func() {
		if next.offers("confirmation") {
			w.note("%s", next.press("confirmation"))
		} else {
			w.note("%s", form.do("ask", fields...))
		}
	}
}

func (w *world) leaveFormOpen() {
	r := w.newRequest(choose(w, w.staff, (*person).isHumanPayer))
	w.fillIn(r, w.payPage(r))
}

func (w *world) requestInPanel() {
	r := w.newRequest(choose(w, w.staff, func(p *person) bool { return p.isHumanPayer() && p.role == "agent" }))
	issued := w.as(r.by, byBackend, r.order.shop.route("POST", "/panel-links"), object{"order_no": r.order.no, "origin": deskOrigin})
	_, fragment, _ := strings.Cut(issued.URL, "#")
	frame := w.browser(nil)
	frame.panel = fragment + "." + strings.Repeat("0", 32)
	w.fillIn(r, frame.open("/console/pay"))
	w.submit(r, r.send)
}

func (w *world) requestByMCP() {
	r := w.newRequest(choose(w, w.staff, func(p *person) bool { return p.pays() && p.automated }))
	message := object{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": object{"name": "request_payout", "arguments": object{
		"customer": r.order.customer(), "order_no": r.order.no, "amount": r.amount.String(), "reason": r.reason, "ticket": r.tag,
	}}}
	w.submit(r, func() {
		w.note("%s", w.api(r.by, r.order.shop.route("POST", "/mcp"), message, "Accept", "application/json, text/event-stream"))
	})
}

func (w *world) requestBatch() {
	by := choose(w, w.staff, (*person).isHumanPayer)
	batch, rows := []*request{w.newRequest(by), w.newRequest(by)}, ""
	for _, r := range batch {
		r.batch, rows = batch, rows+w.encode(r.body())+"\n"
	}
	w.submit(batch[0], func() {
		w.note("%s", w.api(by, by.shop.route("POST", "/payouts:batch"), rows, "Content-Type", "application/x-ndjson", "Idempotency-Key", batch[0].key))
	})
}

// forgotten mostly chooses a request that the ledger does not have, and at times any.
func (w *world) forgotten() *request {
	anyOne := w.chance(25)
	return choose(w, w.requests, func(r *request) bool {
		return r.send != nil && !r.by.removed && !w.paidAgain(r) && (anyOne || r.No == "" && r.refusals == 0 && (r.form || r.origin < w.historyBegan))
	})
}

func (w *world) retry() {
	r := w.about(w.forgotten())
	w.submit(r, r.send)
}

func (w *world) reuseKey() {
	old := w.forgotten()
	r := w.newRequest(old.by)
	r.key, r.amount = old.key, w.unusedAmount(r.amount) // the same terms would make it a retry
	w.note("under the key of the %s", old)
	w.post(r, byAPI)
}

func (w *world) reuseToken() {
	r := w.newRequest(choose(w, w.oldTokens, func(*person) bool { return true }))
	r.void = "a token that was withdrawn"
	w.post(r, byAPI)
}

// loseResponse hangs up while the server works, and retries with the same key.
func (w *world) loseResponse() {
	r := w.newRequest(choose(w, w.staff, (*person).pays))
	w.tokenOf(r.by)
	patient := w.server.web
	w.server.web = &http.Client{Transport: patient.Transport, Timeout: time.Duration(200+w.IntN(3000)) * time.Microsecond}
	w.submit(r, func() { w.api(r.by, r.order.shop.route("POST", "/payouts"), r.body(), "Idempotency-Key", r.key) })
	w.server.web = patient
	w.post(r, byAPI)
}
