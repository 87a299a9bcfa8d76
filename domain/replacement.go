package domain

import (
	"cmp"
	"slices"
	"time"
)

// MaxChain limits the payouts that replace one another.
const MaxChain = 50

// Chain is a payout and its replacements, which together pay the customer once. All of them are for
// the same order. A value is never changed.
type Chain struct {
	Payouts []string // the original first
	Reasons []string // of those payouts, each once
}

func (c *Chain) has(payout string) bool { return c != nil && slices.Contains(c.Payouts, payout) }

// AccountChoice is a value of PayoutTerms.NewAccount.
type AccountChoice string

// How a replacement's other account was chosen.
const (
	AccountConfirmed AccountChoice = "confirmed"
	AccountRepeated  AccountChoice = "repeated"
)

// PayoutReplaced records that a later payout takes the place of this one.
type PayoutReplaced struct {
	Payout string      `json:"payout_no"`
	By     string      `json:"replaced_by"` // number of the replacement
	State  PayoutState `json:"state"`       // of the replaced payout
}

// chain returns the payout's chain. A payout that has no replacement is a chain of its own.
func (p *Payout) chain() *Chain {
	if p.Chain != nil {
		return p.Chain
	}
	return &Chain{Payouts: []string{p.No}, Reasons: []string{p.Reason}}
}

// lastOfChain returns the newest payout of p's chain.
func (m *Merchant) lastOfChain(p *Payout) *Payout {
	all := p.chain().Payouts
	return m.findPayout(all[len(all)-1])
}

// appendChain appends the keys of a chain's payouts. c may be nil.
func appendChain(keys []ColdKey, c *Chain) []ColdKey {
	if c != nil {
		for _, no := range c.Payouts {
			keys = append(keys, ColdKey{ColdPayout, no})
		}
	}
	return keys
}

// appendChainOf is appendChain for a payout, once that is in memory.
func (m *Merchant) appendChainOf(keys []ColdKey, payout string) []ColdKey {
	if p := m.findPayout(payout); p != nil {
		return appendChain(keys, p.Chain)
	}
	return keys
}

// appendRepeatable appends the keys of the payouts that a request for an order may replace without
// naming them, once the order is in memory.
func (m *Merchant) appendRepeatable(keys []ColdKey, orderNo string) []ColdKey {
	o := m.findOrder(orderNo)
	if o == nil {
		return keys
	}
	for _, u := range o.Unpaid {
		keys = appendChain(append(keys, ColdKey{ColdPayout, u.Payout}), u.Chain)
	}
	for _, standing := range o.Payouts {
		keys = appendChain(keys, standing.Chain)
	}
	return keys
}

// repeated returns the payout that a request evidently replaces, or nil.
func (m *Merchant) repeated(t *PayoutTerms, meta *Meta) (closed *Payout) {
	o := m.findOrder(t.orderNo())
	if o == nil {
		return nil
	}
	var candidates []*Payout
	for _, u := range slices.Backward(o.Unpaid) {
		candidates = append(candidates, m.findPayout(u.Payout))
	}
	for _, standing := range slices.Backward(o.Payouts) {
		if p := m.openPayout(standing.Payout); p != nil && p.atRail() {
			candidates = append(candidates, p)
		}
	}
	for _, p := range candidates {
		if !m.owes(p, meta.EffectiveAt) || !t.mayJoin(p) {
			continue
		}
		if m.repeats(t, p) {
			return p
		}
		// Otherwise a cent less would avoid the approval. No customer leaves To do by this guess alone.
		if closed == nil && p.WasWaived && t.resembles(p.Reason, p.Money.Minor) {
			closed = p
		}
	}
	return closed
}

// owes reports whether a payout's customer is unpaid, or whether it is closed or in doubt and nothing
// has taken its place.
func (m *Merchant) owes(p *Payout, now time.Time) bool {
	missing := func(no string) bool { return m.findPayout(no) == nil }
	if p == nil || slices.ContainsFunc(p.chain().Payouts, missing) { // a replay loads only what its events name
		return false
	}
	if p.IsUnpaid(now) {
		return true
	}
	if !p.InDoubt && !p.Waived {
		return false
	}
	replaceable, _ := m.Replaceable(p)
	return replaceable
}

// repeats reports whether a request has the amount and reason of a payout of p's chain, or settles a
// dispute about one.
func (m *Merchant) repeats(t *PayoutTerms, p *Payout) bool {
	chain := p.chain()
	if chain.has(t.Earlier) && m.followedCase(t) != nil {
		return true
	}
	return slices.ContainsFunc(chain.Payouts, func(no string) bool {
		earlier := m.findPayout(no)
		return earlier.Money == t.Money && (earlier.Reason == t.Reason || t.Reason == reasonUnknown)
	})
}

// mayJoin reports whether a request that does not name p could replace it.
func (t *PayoutTerms) mayJoin(p *Payout) bool {
	chain := p.chain()
	return len(chain.Payouts) < MaxChain && t.forCustomerOf(p) && !slices.ContainsFunc(Each(t.AdditionalTo), chain.has)
}

// resembles reports whether a request has the reason or the amount of another payout.
func (t *PayoutTerms) resembles(reason string, minor int64) bool {
	return t.Reason == reason || t.Money.Minor == minor
}

// forCustomerOf reports whether the request and a payout of its order are for the same customer, as far
// as both name one. An order has one customer, even if their name is corrected, or if the order does
// not state it and staff type it differently.
func (t *PayoutTerms) forCustomerOf(p *Payout) bool {
	if t.Customer == nil || p.Customer.Pseudonym == "" || t.Customer.Is(p.Customer.Pseudonym) {
		return true
	}
	return t.Order != nil && (t.Order.Customer == "" || t.Customer.Is(t.Order.Customer))
}

// link completes what a request says of other payouts. Replaces becomes the newest payout of the
// chain that the request names or repeats.
func (t *PayoutTerms) link(m *Merchant, meta *Meta) error {
	original, named := m.findPayout(t.Replaces), t.Replaces != ""
	if !named {
		original = m.repeated(t, meta)
	}
	repeatsEarlier := original != nil && original.chain().has(t.Earlier)
	if t.Earlier != "" && t.AdditionalTo == nil && !repeatsEarlier {
		t.AdditionalTo = &[]string{t.Earlier} // see checkDuplicate
	}
	if original == nil {
		return nil
	}
	if len(original.chain().Payouts) >= MaxChain {
		return &Invalid{"replaces", "has reached the limit of " + itoa(MaxChain) + " payouts that replace one another; close it and request a new payout"}
	}
	last := m.lastOfChain(original)
	t.Replaces = last.No
	// A program corrects a failed account in its order and repeats the request, which is its choice.
	// Falling back on an account that the requester had overruled is not.
	if !named && !last.Redirected && !t.paysAccountOf(last) {
		t.NewAccount = AccountRepeated
	}
	return nil
}

// replace returns the events by which the payout next takes the place of last and its chain.
func (m *Merchant) replace(last *Payout, next string) []Event {
	events := []Event{PayoutReplaced{Payout: last.No, By: next, State: last.State}}
	for _, no := range last.chain().Payouts {
		if p := m.findPayout(no); p != last && !p.IsOpen() && !p.UnpaidAt.IsZero() {
			events = append(events, UnpaidClosed{Payout: no, Instead: next})
		}
	}
	return events
}

// paysAccountOf reports whether the request is for the payout's account, or leaves the choice to the
// customer, or the payout had no account yet.
func (t *PayoutTerms) paysAccountOf(p *Payout) bool {
	switch {
	case t.Claim == ClaimAccount, p.needsAccount() && !p.claimed():
		return true
	case t.Account != nil && p.AccountID != "":
		return t.Account.ID == p.AccountID
	}
	return t.PaidTo() == cmp.Or(p.Payee, t.customerOrZero().Pseudonym)
}

// MayStillBePaid reports whether a provider may yet pay the payout, or has done so unnoticed.
func (p *Payout) MayStillBePaid() bool { return p.atRail() || p.InDoubt }

// Replaceable reports whether the chain of a payout has none that is paid or waiting, and whether a
// replacement would need an approver to accept a risk. The chain's payouts must be in memory.
func (m *Merchant) Replaceable(p *Payout) (replaceable, atRisk bool) {
	for _, no := range p.chain().Payouts {
		member := m.findPayout(no)
		if member.Reached() || member.isAhead() {
			return false, false
		}
		atRisk = atRisk || member.MayStillBePaid() || member.WasWaived || member.Misdirected || member.outsideFollowUp() != ""
	}
	return true, atRisk || m.hasGuessedRival(p, "")
}

// others returns the other payouts of the chain that is being decided, oldest first.
func (r *request) others() (all []*Payout) {
	for _, no := range r.chain.Payouts {
		if r.payout == nil || no != r.payout.No {
			all = append(all, r.m.findPayout(no))
		}
	}
	return all
}

// checkOneStanding allows a chain one payout that is paid or waiting. One that is at its provider is
// left to checkReplacementRisk.
func checkOneStanding(r *request) {
	if !r.appliesIf(r.chain != nil || r.terms.Replaces != "") {
		return
	}
	if r.chain == nil {
		r.fail(Failure{Rule: RuleReplacementForbidden, Name: "unrelated", Earlier: r.terms.Replaces})
		return
	}
	for _, other := range r.others() {
		switch {
		case other.Reached():
			r.fail(Failure{Rule: RuleReplacementForbidden, Name: "paid", Earlier: other.No})
		case other.isAhead():
			r.fail(Failure{Rule: RuleReplacementForbidden, Name: "waiting", Earlier: other.No})
		}
	}
}

// checkReplacementRisk asks an approver about each payout through which the customer may get or
// have the money after all.
func checkReplacementRisk(r *request) {
	guessed := r.guessedRisks()
	for _, risk := range guessed {
		r.fail(risk)
	}
	if !r.appliesIf(r.chain != nil || guessed != nil) || r.chain == nil {
		return
	}
	for _, other := range r.others() {
		if other.MayStillBePaid() {
			r.fail(Failure{Rule: RuleReplacementAtRisk, Name: "provider", Earlier: other.No})
		}
		if other.WasWaived {
			r.fail(Failure{Rule: RuleReplacementAtRisk, Name: "closed", Earlier: other.No})
		}
		if other.Misdirected {
			r.fail(Failure{Rule: RuleReplacementAtRisk, Name: "misdirected", Earlier: other.No})
		}
		if followUp := other.outsideFollowUp(); followUp != "" {
			r.fail(Failure{Rule: RuleReplacementAtRisk, Name: "follow_up", Earlier: followUp})
		}
	}
	r.checkEnteredAllowance()
	if lost := r.m.lostReplacement(r.order, r.m.findPayout(r.chain.Payouts[0]), r.chain); lost != "" {
		r.fail(Failure{Rule: RuleReplacementAtRisk, Name: "lost", Earlier: lost})
	}
}

// lostReplacement returns a payment that a restore lost and that may have replaced a payout, or "".
// order and chain may be nil.
func (m *Merchant) lostReplacement(order *Order, original *Payout, chain *Chain) (no string) {
	if order != nil {
		for _, other := range slices.Backward(order.Payouts) {
			if other.Lost && other.Chain == nil && !chain.has(other.Payout) {
				return other.Payout
			}
		}
	}
	for other, lost := range m.Orderless {
		sameCustomer := lost.Customer == "" || lost.Customer == original.Customer.Pseudonym
		if sameCustomer && !lost.BookedAt.Before(original.RequestedAt) {
			no = max(no, other) // whatever the map's order
		}
	}
	return no
}

// checkReplacementAccount requires a choice before a replacement goes to another account.
func checkReplacementAccount(r *request) {
	if !r.appliesIf(r.chain != nil) {
		return
	}
	t := r.terms
	chosen := t.Payee != "" || t.NewAccount != ""
	if !chosen && !t.paysAccountOf(r.m.findPayout(t.Replaces)) {
		r.fail(Failure{Rule: RuleReplacementAccount, Earlier: t.Replaces})
	}
}

// chainOf returns the chain that a request joins. It is nil if the request replaces nothing, or
// names a payout that is not one of its order and customer.
func (m *Merchant) chainOf(t *PayoutTerms) *Chain {
	if t.Replaces == "" {
		return nil
	}
	p := m.findPayout(t.Replaces)
	if p == nil || p.Order != t.orderNo() || !t.forCustomerOf(p) {
		return nil
	}
	return p.chain()
}

func (e PayoutReplaced) spec() eventSpec { return eventSpec{"PayoutReplaced", 1, e.Payout} }

func (e PayoutReplaced) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.noteUnpaid(p, e, meta.EffectiveAt)
	next := m.findPayout(e.By)
	if next == nil { // a replay of this payout alone, or under a policy that refuses the replacement
		return
	}
	before := p.chain()
	chain := &Chain{Payouts: append(slices.Clip(before.Payouts), next.No), Reasons: before.Reasons}
	if !slices.Contains(chain.Reasons, next.Reason) {
		chain.Reasons = append(slices.Clip(chain.Reasons), next.Reason)
	}
	for _, no := range chain.Payouts {
		if member := m.findPayout(no); member != nil {
			member.Chain = chain
		}
	}
	if o := m.findOrder(p.Order); o != nil {
		o.noteChain(chain)
	}
}
