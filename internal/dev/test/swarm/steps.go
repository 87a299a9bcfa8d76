package swarm

import (
	"slices"
	"strings"
)

// act takes a step on a payout, and reports whether the ledger acknowledged it.
func (w *world) act(p *person, c channel, r *request, verb, code string) bool {
	w.note("by %s", p)
	switch c {
	case byCLI:
		return w.cliAs(p, r, strings.Fields(verb+" "+r.No+" "+code)...)
	case byConsole:
		shown := w.payoutPage(p, r)
		w.need(shown.offers(verb))
		next := shown.do(verb, "code", code, "why", "checked")
		w.note("%s", next)
		return next.ok()
	}
	body := object{"why": "checked"}
	if code != "" {
		body = object{"code": code}
	}
	response := w.as(p, c, r.route("POST", ":"+verb), body)
	w.readBack(r, response)
	return response.ok()
}

func (w *world) payoutPage(p *person, r *request) *page {
	return w.browser(p).open("/console/pay/" + r.No + "?merchant=" + r.order.shop.id)
}

// code is a confirmation code that somebody has read.
type code struct {
	origin
	digits    string
	request   *request
	simulated bool
}

func (w *world) readCode(r *request) *code {
	c := &code{origin: w.now(), request: r, simulated: !w.live}
	if w.live {
		within(shortWait/10, func() bool { c.digits = w.received(r); return c.digits != "" })
	} else if shown := w.api(r.by.human(), r.route("GET", "/sandbox-code"), nil); shown.ok() {
		c.digits = shown.Code
	}
	w.need(c.digits != "")
	w.codes = append(w.codes, c)
	return c
}

// received is the newest code that the SMS gateway got for a payout or its batch.
func (w *world) received(r *request) string {
	for _, named := range append([]*request{r}, r.batch...) {
		if digits, ok := w.phones.codes.Load(named.No); ok && named.No != "" {
			return digits.(string)
		}
	}
	return ""
}

func (w *world) confirm(via channel) {
	r := w.payout(awaitsCode)
	w.enter(w.readCode(r), r, via)
}

func (w *world) enter(c *code, r *request, via channel) {
	who, stale := r.by.human(), c.simulated && w.live
	if slices.Contains(r.batch, c.request) {
		who.enteredCode = true
		for _, covered := range r.batch {
			covered.confirmed = true
		}
	}
	if len(r.batch) > 1 && awaitsCode(r.batch[0]) && awaitsCode(r.batch[1]) && via == byAPI && !stale && w.chance(70) {
		both := object{"code": c.digits, "payouts": []string{r.batch[0].No, r.batch[1].No}}
		w.note("with its batch: %s", w.api(who, who.shop.route("POST", "/payouts:confirm"), both))
	} else if w.act(who, via, r, "confirm", c.digits) && stale {
		r.void = "a code of the sandbox" + w.wayLive()
	}
}

// enterOldCode enters a kept code, mostly for the request that it was read for.
func (w *world) enterOldCode() {
	own := w.chance(85)
	c := choose(w, w.codes, func(c *code) bool { return !own || awaitsCode(c.request) })
	w.note("read at step %d", c.origin)
	w.enter(c, w.payout(func(r *request) bool { return awaitsCode(r) && own == (r == c.request) }), byAPI)
}

func (w *world) resend() {
	r := w.payout(awaitsCode)
	w.act(r.by.human(), byAPI, r, "resend", "")
}

// colleague is anybody who could try to decide on a payout, its requester included.
func (w *world) colleague(r *request) *person {
	return choose(w, append([]*person{w.admin}, w.staff...), func(p *person) bool {
		return p == w.admin || p.shop == r.order.shop && p.isHumanPayer() && (p.role == "owner" || p.supervisor || p == r.by)
	})
}

func (w *world) approve(via channel) {
	r := w.payout(awaitsApproval)
	if p := w.colleague(r); w.act(p, via, r, "approve", "") {
		r.approvers, r.approvedEarlier = append(r.approvers, p), r.approvedEarlier || w.onRelease()
		for _, closed := range r.reopens {
			closed.lifted = true
		}
		r.reopens = nil
		if r.Claim == "claimed" {
			r.claimApprovedOn = new(*r.order)
		}
	}
}

func (w *world) reject(via channel) {
	r := w.payout(awaitsApproval)
	if w.act(w.colleague(r), via, r, "reject", "") {
		r.ended, r.declined = true, true
	}
}

func (w *world) cancel(via channel) {
	r := w.payout(func(r *request) bool { return waits(r) || underWay(r) })
	r.ended = w.act(pick(w.dice, r.by.human(), r.order.shop.owner), via, r, "cancel", "") || r.ended
}

// link is somebody's copy of a claim link.
type link struct {
	origin
	url, payout string
	request     *request
	holder      *person
	void        string // why it must not pay
	distrusted  string // why it must not pay without approval
}

// claim is one use of a link. Each has an account of its own, by which the bank's book names it.
type claim struct {
	link          // as it was then
	approvals int // that the payout already had
}

func (w *world) getLink() {
	again := w.chance(15)
	r := w.payout(func(r *request) bool {
		return awaitsClaim(r) && (again || !slices.ContainsFunc(w.links, func(l *link) bool { return l.request == r && l.trusted() }))
	})
	who, route := pick(w.dice, w.backend, r.by.human(), r.by.human()), r.route("POST", ":show-link")
	if who == w.backend || who.removed || who.shop.policy.keys["claim_links_to_staff"] == nil && w.chance(80) {
		who, route = w.backend, r.route("GET", "/claim-link")
	}
	shown := w.api(who, route, nil)
	if w.note("by %s: %s", who, shown); shown.ok() {
		w.links = append(w.links, &link{origin: w.now(), url: shown.URL, payout: r.No, request: r, holder: who})
	}
}

func (l *link) trusted() bool { return l.void == "" && l.distrusted == "" }

// claim leaves half of the links alone for a while, so that things happen to them first.
func (w *world) claim() {
	again := w.chance(10)
	w.use(choose(w, w.links, func(l *link) bool {
		due := l.origin%2 == 0 || w.now() > l.origin+planSteps/3
		return due && l.trusted() && (again || awaitsClaim(l.request))
	}))
}

func (w *world) claimWithOldLink() {
	w.use(choose(w, w.links, func(l *link) bool {
		return !l.trusted() && slices.ContainsFunc(w.requests, func(r *request) bool { return r.No == l.payout && awaitsClaim(r) })
	}))
}

func (w *world) use(l *link) {
	account := w.newAccount()
	w.claims[account] = &claim{*l, len(w.about(l.request).approvers)}
	end := w.browser(nil).open(l.url).press("review", "kind", "bank", "account", account, "name", holder).press("claim")
	w.note("with the link of step %d, to %s: %s", l.origin, account, end)
}

func (w *world) replaceLink() {
	r, verb := w.payout(awaitsClaim), pick(w.dice, "revoke-link", "reissue-link", "reissue-link")
	response := w.api(pick(w.dice, w.backend, r.by.human()), r.route("POST", ":"+verb), object{})
	w.note("%s: %s", verb, response)
	for _, l := range w.links {
		if response.ok() && l.request == r && l.void == "" {
			l.void = "a link that was replaced"
		}
	}
}

func (w *world) distrustLinks(of *person, why string) {
	for _, l := range w.links {
		if l.holder == of && l.trusted() {
			l.distrusted = why
		}
	}
}
