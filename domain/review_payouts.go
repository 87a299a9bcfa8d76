package domain

import "slices"

// MaxUnreviewed limits an agent's payouts that await review. Beyond it they need approval again,
// so an owner who never reviews does not leave the agent unchecked for good.
const MaxUnreviewed = 200

// ReviewPayouts marks payouts as reviewed that skipped approval under the policy's payee_review_max, or
// that repeat an amount or an external number on their order. Payouts that await no review are ignored.
type ReviewPayouts struct {
	Payouts *[]string `json:"payouts"` // numbers of the payouts that the owner has looked at
	// Refund, in place of Payouts, dismisses the reminder of a refund that followed an order's payouts.
	Refund *RefundReviewed `json:"refund,omitempty"`
}

// PayoutReviewed records that the owner has looked at a payout that skipped approval, or that somebody has
// ruled on a dispute about it.
type PayoutReviewed struct {
	Payout string `json:"payout_no"`
	Agent  string `json:"agent"` // who requested it; empty for the owner
}

func (ReviewPayouts) spec() spec { return spec{name: "ReviewPayouts", kind: ordinary} }

func (c ReviewPayouts) decide(m *Merchant, meta Meta) (events []Event, _ error) {
	if c.Refund != nil {
		return c.reviewRefund(m, meta)
	}
	if n := len(Each(c.Payouts)); n < 1 || n > MaxUnreviewed {
		return nil, &Invalid{"payouts", "must have 1 to " + itoa(MaxUnreviewed) + " entries"}
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	agentOf := map[string]string{}
	for _, a := range m.Agents {
		for _, no := range a.Unreviewed {
			agentOf[no] = a.ID
		}
	}
	for _, no := range m.Owner.Unreviewed {
		agentOf[no] = ""
	}
	for _, no := range *c.Payouts {
		if agent, awaits := agentOf[no]; awaits {
			events = append(events, PayoutReviewed{Payout: no, Agent: agent})
			delete(agentOf, no)
		}
	}
	return events, nil
}

// reviewByRuling ends the review of a payout whose dispute is resolved. That of a typed order stays, because
// the real order may yet contradict it. p may be nil.
func (m *Merchant) reviewByRuling(p *Payout) []Event {
	if p == nil {
		return nil
	}
	a := m.spender(p.By)
	isTyped := slices.ContainsFunc(a.Typed, func(o TypedOrder) bool { return o.Payout == p.No })
	if isTyped || !slices.Contains(a.Unreviewed, p.No) {
		return nil
	}
	if a == &m.Owner {
		return []Event{PayoutReviewed{Payout: p.No}}
	}
	return []Event{PayoutReviewed{Payout: p.No, Agent: a.ID}}
}

// reviewSuffices reports whether an account that an agent added to an order can be reviewed afterwards
// instead of approved. The order's other payouts count, so splitting does not help.
func (r *request) reviewSuffices() bool {
	limit, onOrder := r.policy.PayeeReviewMax, r.terms.Order != nil || r.orderNo != "" && r.byClaim()
	if limit == nil || !onOrder || r.policy.PayeeNotOnOrder != PayeeRequireApproval ||
		!r.payee.byAgent || r.payee.origin != PayeeAdded || r.payee.counted == "" {
		return false
	}
	total := r.earlier + r.terms.Money.Minor
	switch r.step {
	case atRequest:
	case atClaim:
		total = r.orderUsed()
	default: // what came after the account was named does not count against it
		return total <= limit.Minor
	}
	return total <= limit.Minor && !r.hasReviewBacklog() && len(r.otherCustomers()) == 0
}

// hasReviewBacklog reports whether too many of the agent's payouts await review. A replay believes a
// recorded backlog, because releases up to 0.6.0 counted failed payouts too.
func (r *request) hasReviewBacklog() bool {
	if r.recorded != nil && hasRule(*r.recorded, RulePayeeNotOnOrder) {
		return true
	}
	return len(r.m.spender(r.actor).Unreviewed) >= MaxUnreviewed
}

// review is the rule that the owner reviews afterwards, or "". An approval replaces the review.
func (r *request) review() Rule {
	if len(r.failures) == 0 && r.reviewSuffices() {
		return RulePayeeNotOnOrder
	}
	return ""
}

// repeatToReview returns a payout of another promise on the purchase that the request repeats, or "".
// That is how a resend looks if nobody calls it one. An approval replaces the review, and so does a case.
func (r *request) repeatToReview(repeats func(*Payout) bool) string {
	if r.purchase == nil || r.terms.isImport() || len(r.failures) > 0 || len(r.account.Unreviewed) >= MaxUnreviewed {
		return ""
	}
	for _, counted := range slices.Backward(r.purchase.Payouts) {
		p := r.m.findPayout(counted.Payout)
		stands := p != nil && p.share() != shareNone && !r.candidate.others.includes(p.No)
		if stands && repeats(p) && !r.answersCase() {
			return p.No
		}
	}
	return ""
}

// answersCase reports whether the request follows up an open case, or pays toward a rest that is owed.
func (r *request) answersCase() bool {
	owesRest := func(no string) bool { return r.m.owedFor(no) != nil }
	return r.m.followedCase(r.terms) != nil || slices.ContainsFunc(Each(r.terms.declared()), owesRest)
}

func (m *Merchant) awaitReview(p *Payout) {
	if a := m.spender(p.By); !slices.Contains(a.Unreviewed, p.No) { // a corrected claim may be listed already
		a.Unreviewed = append(slices.Clip(a.Unreviewed), p.No)
		a.noteTyped(p)
	}
}

// suspendReview is for a payout that ends without payment, which leaves nothing to review.
func (m *Merchant) suspendReview(p *Payout) {
	a := m.spender(p.By)
	if !slices.Contains(a.Unreviewed, p.No) {
		return
	}
	a.dropReview(p.No)
	c := p.clearance()
	c.ReviewSuspended = true
	p.setClearance(c)
}

// resumeReview is for such a payout that is paid after all.
func (m *Merchant) resumeReview(p *Payout) {
	c := p.clearance()
	if !c.ReviewSuspended {
		return
	}
	c.ReviewSuspended = false
	p.setClearance(c)
	m.awaitReview(p)
}

func (e PayoutReviewed) spec() eventSpec { return eventSpec{"PayoutReviewed", 1, e.Payout, none} }

func (e PayoutReviewed) apply(m *Merchant, _ Meta) {
	if e.Agent == "" {
		m.Owner.dropReview(e.Payout)
	}
	if a := m.Agents[e.Agent]; a != nil {
		a.dropReview(e.Payout)
	}
}

func (a *Account) dropReview(payout string) {
	rest := slices.DeleteFunc(slices.Clone(a.Unreviewed), func(no string) bool { return no == payout })
	a.Unreviewed = Each(Several(rest)) // nil when empty, as a snapshot restores it
	a.Typed = Each(Several(slices.DeleteFunc(slices.Clone(a.Typed), func(o TypedOrder) bool { return o.Payout == payout })))
}
