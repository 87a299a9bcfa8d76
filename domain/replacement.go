package domain

import (
	"cmp"
	"slices"
	"time"
)

// MaxChain limits the payouts of a promise.
const MaxChain = 50

// Chain is a payout and its replacements, all for the same order. They belong to one [Promise], which
// may also have follow-ups. A value is never changed.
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
	// Mistake is set if the replacement's request calls the payout a mistake. Its amount is then never owed.
	Mistake bool `json:"mistake,omitempty"`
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

// repeated returns the payout that a request evidently replaces, or nil.
func (m *Merchant) repeated(t *PayoutTerms, at time.Time) (closed *Payout) {
	for _, promise := range slices.Backward(m.promisesOn(m.findOrder(t.orderNo()))) {
		p := promise.representative()
		if !promise.owes(at) || !t.mayJoin(promise) || m.followsAnother(t, promise) {
			continue
		}
		if m.repeats(t, promise) {
			return p
		}
		// Unless the request has to name the promise, a cent less would avoid the approval.
		resembles := func(p *Payout) bool {
			mayBeClosed := p.isClosed() || promise.predatesGap()
			return mayBeClosed && t.resembles(p.Reason, p.Money.Minor)
		}
		if closed == nil && !m.Adopted.Policy.NameUnsettled && promise.has(resembles) {
			closed = p
		}
	}
	return closed
}

// followsAnother reports whether a request follows up a payout that is neither of a promise, nor was
// followed up by it.
func (m *Merchant) followsAnother(t *PayoutTerms, promise Promise) bool {
	if m.followedCase(t) == nil {
		return false
	}
	disputed := m.findPayout(t.Earlier)
	related := func(p *Payout) bool {
		return p.No == disputed.No || p.Follows == disputed.No || p.DisputedBegan == disputed.Began
	}
	return disputed != nil && !promise.has(related)
}

// owes reports whether a promise is unpaid, or is closed and can be paid again.
func (pr Promise) owes(now time.Time) bool {
	if pr.Standing(now) == StandingClosed {
		return !pr.has((*Payout).blocksReplacement)
	}
	return pr.Standing(now) == StandingUnpaid
}

// repeats reports whether a request has the amount and reason of a payout of a promise, or settles a
// dispute about one.
func (m *Merchant) repeats(t *PayoutTerms, promise Promise) bool {
	k, p := m.followedCase(t), promise.representative()
	followsUp := k != nil && promise.includes(t.Earlier)
	if followsUp && k.followUpJoins(p, t.Money, t.Reason) {
		return true
	}
	return promise.has(func(earlier *Payout) bool {
		sameReason := earlier.Reason == t.Reason || t.Reason == reasonUnknown
		return earlier.Money == t.Money && sameReason
	})
}

// mayJoin reports whether a request that does not name a promise could continue it.
func (t *PayoutTerms) mayJoin(promise Promise) bool {
	p := promise.representative()
	sameOrder := p.Order == t.orderNo() && t.forCustomerOf(p)
	return sameOrder && len(promise.payouts) < MaxChain && !slices.ContainsFunc(Each(t.AdditionalTo), promise.includes)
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
func (t *PayoutTerms) link(m *Merchant, at time.Time) error {
	if m.Adopted.Policy.NameUnsettled && m.owedBeside(t, at) != nil {
		return nil // checkOwedBeside asks
	}
	original, named := m.findPayout(t.Replaces), t.Replaces != ""
	if !named {
		original = m.repeated(t, at)
	}
	repeatsEarlier := original != nil && original.chain().has(t.Earlier)
	if t.Earlier != "" && t.AdditionalTo == nil && !repeatsEarlier {
		t.AdditionalTo = &[]string{t.Earlier} // see checkDuplicate
	}
	if original != nil {
		last := m.lastOfChain(original)
		t.Replaces = last.No
		t.External = cmp.Or(t.External, last.External, original.External) // a help desk follows its ticket to the payment
		// A program corrects a failed account in its order and repeats the request, which is its choice.
		// Falling back on an account that the requester had overruled is not.
		if !named && !last.Redirected && !t.paysAccountOf(last) {
			t.NewAccount = AccountRepeated
		}
	}
	if len(m.candidateFor(t).others.payouts) >= MaxChain {
		return &Invalid{"replaces", "has reached the limit of " + itoa(MaxChain) + " payouts that replace one another; close it and request a new payout"}
	}
	return nil
}

// replacedBy is the event by which the payout next takes the place of p.
func (p *Payout) replacedBy(next string) PayoutReplaced {
	return PayoutReplaced{Payout: p.No, By: next, State: p.State}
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

func (e PayoutReplaced) spec() eventSpec { return eventSpec{"PayoutReplaced", 1, e.Payout, none} }

func (e PayoutReplaced) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.noteUnpaid(p, e, meta.EffectiveAt)
	next := m.findPayout(e.By)
	if next == nil { // a replay of this payout alone, or under a policy that refuses the replacement
		return
	}
	m.join(p, next)
	if e.Mistake {
		m.noteMistake(p, next)
	}
	m.noteAbandonedAccount(p, next)
	next.Follows, next.FollowsSince = cmp.Or(next.Follows, p.Follows), cmp.Or(next.FollowsSince, p.FollowsSince)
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
