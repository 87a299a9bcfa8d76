package domain

import (
	"slices"
	"time"
)

// A request over a limit that the policy lists (ApprovalRules), over its approval
// percentage, or to an account that needs approval (PayeeNotOnOrder) is not refused
// but waits for approval (審批): by the owner, by a supervisor, or by the platform, which
// alone can approve what the owner asks for.
// Approval does not stand in for the SMS: the code goes out once it is given, or before it
// under Policy.CodeBeforeApproval.

// ApprovalRequested records that a payout needs approval, and which limits it exceeds.
type ApprovalRequested struct {
	Payout    string    `json:"payout_no"`
	Excess    []Failure `json:"excess"`
	ExpiresAt time.Time `json:"expires_at"`
}

// ApprovePayout allows a payout to exceed its limits.
type ApprovePayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`

	Administrator string `json:"-"` // as in PayoutTerms, for the approver
	// Order is the payout's order as it is now. The ledger looks it up if approving pays.
	Order *OrderFacts `json:"-"`
}

// RejectPayout rejects a payout that is awaiting approval.
type RejectPayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
}

// PayoutApproved records the approved excess, which counts toward usage.
type PayoutApproved struct {
	Payout string    `json:"payout_no"`
	Excess []Failure `json:"excess"`
	Why    string    `json:"why,omitempty"`
	// Self is set if no second person approved: the requester is both owner and administrator.
	Self bool `json:"self,omitempty"`
	// Order is the order as it was checked again, if approving pays and it came from an order source.
	Order *OrderFacts `json:"order,omitempty"`
}

// PayoutRejected records a rejection and releases what PayoutRequested reserved.
type PayoutRejected struct {
	Payout string `json:"payout_no"`
	Money  Money  `json:"money"`
	Why    string `json:"why,omitempty"`
}

// approvable tells whether the policy lets approval override every rule that failed.
func (r *request) approvable() bool {
	for i := range r.failures {
		rule := r.failures[i].Rule
		if rule == RulePayeeNotOnOrder && r.policy.PayeeNotOnOrder == PayeeRequireApproval {
			continue
		}
		if r.account.Automated() { // or its waiting requests could hold the whole wallet
			return false
		}
		if rule == RuleOrderCountExceeded && r.mayExceedOrderCount() {
			continue
		}
		if !slices.Contains(r.policy.ApprovalRules, rule) {
			return false
		}
	}
	return true
}

// checkApprovalShare asks for approval where payouts on the order come to more
// than a share of what the customer paid and was not refunded, and to more than
// the floor. All payouts of the order count, so splitting does not help.
func (r *request) checkApprovalShare() {
	percent := r.policy.ApprovalPercent
	if percent == nil || r.terms.Order == nil {
		return
	}
	base, used, asked := r.orderBase(), r.orderUsed(), r.terms.Money.Minor
	limit := percent.Of(base)
	if floor := r.policy.ApprovalFloor; floor != nil {
		limit = max(limit, floor.Minor)
	}
	if used+asked > limit && percent.Exceeds(used+asked, base) {
		r.failLimit(RuleOrderAmountExceeded, "approval_percent", limit, used, asked, time.Time{})
	}
}

func (c ApprovePayout) spec() spec {
	return spec{name: "ApprovePayout", kind: underPolicy, payout: c.Payout}
}

func (c RejectPayout) spec() spec {
	return spec{name: "RejectPayout", kind: ordinary, payout: c.Payout}
}

func (c ApprovePayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.approvalOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	f, same := m.selfApproval(p, &meta)
	if same && !m.MayApproveOwn(p, meta.Actor, c.Administrator) {
		return refuse(c, c.Payout, f), nil
	}
	if p.State != AwaitingApproval {
		if p.Approved {
			return nil, nil
		}
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	if failures := p.reservedForPlatform(meta.Actor); failures != nil && !same {
		return refuse(c, c.Payout, failures...), nil
	}
	approved := PayoutApproved{Payout: p.No, Excess: p.Excess, Why: c.Why, Self: same, Order: c.Order.ifFetched()}
	if p.claimed() { // its code was entered before the claim
		if failures := m.request(&meta, nil).recheckClaimed(p, c.Order); len(failures) > 0 {
			return refuse(c, c.Payout, failures...), nil
		}
		return []Event{approved, ClaimAccepted{Payout: p.No, Rail: p.Claim.Rail}}, nil
	}
	r := m.request(&meta, nil)
	if _, failures := r.recheckAll([]*Payout{p}, []*OrderFacts{c.Order}); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if m.ApprovalPays(p) {
		authorized := PayoutAuthorized{Payout: p.No, By: ConfirmBySMS, Cover: p.Clearance.Cover}
		if authorized.Cover != "" {
			authorized.By = ConfirmByCover
		}
		return m.appendClaim([]Event{approved, authorized}, p.No, p.claimKind(), r.at), nil
	}
	confirmer := m.confirmer(p)
	if m.ownerConfirms(p, meta.Actor) {
		confirmer = &m.Owner
	}
	challenge := issueChallenge(m, p.No, p.Challenge.Send+1, confirmer, r.at)
	challenge.Binding = Binding([]*Payout{p})
	return []Event{approved, challenge}, nil
}

func (c RejectPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.approvalOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	switch p.State {
	case AwaitingApproval:
		return []Event{PayoutRejected{Payout: p.No, Money: p.Money, Why: c.Why}}, nil
	case Rejected:
		return nil, nil
	}
	return refuse(c, c.Payout, p.wrongState()), nil
}

// approvalOf is the payout to be approved, or why the command is refused.
func (m *Merchant) approvalOf(payout string, meta Meta) (*Payout, []Failure) {
	p, failures := m.payout(payout)
	if failures != nil {
		return nil, failures
	}
	if meta.Actor.Role == RolePlatform || m.Supervises(meta.Actor, p) {
		return p, nil
	}
	return p, m.ownerOnly(meta)
}

// Supervises reports whether the actor is an agent who may decide on the payout. The owner's payouts
// are excluded, or an owner could approve them through an agent of their own making.
func (m *Merchant) Supervises(actor Actor, p *Payout) bool {
	if requester := m.spender(p.By); requester.Automated() && actor != m.ApproverOf(requester) {
		return false
	}
	a := m.account(actor)
	return actor.Role == RoleAgent && p.By.Role == RoleAgent && a != nil && a.holds(PermissionApprove)
}

func (e ApprovalRequested) spec() eventSpec { return eventSpec{"ApprovalRequested", 1, e.Payout} }
func (e PayoutApproved) spec() eventSpec    { return eventSpec{"PayoutApproved", 1, e.Payout} }
func (e PayoutRejected) spec() eventSpec    { return eventSpec{"PayoutRejected", 1, e.Payout} }

func (e ApprovalRequested) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.Excess = e.Excess
	p.change(AwaitingApproval, meta.EffectiveAt)
	m.setDeadline(p, e.ExpiresAt)
}

func (e PayoutApproved) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.Approved, p.Excess, p.ChangedAt = true, nil, meta.EffectiveAt
	c := p.clearance()
	c.OwnerConfirms = c.OwnerConfirms || m.ownerConfirms(p, meta.Actor)
	c.AboveOrder = c.AboveOrder || exceedsOrder(e.Excess)
	p.setClearance(c)
	if !e.Self {
		m.noteApprover(p, &meta)
	}
}

func (e PayoutRejected) apply(m *Merchant, meta Meta) {
	m.release(m.Payouts[e.Payout], Rejected, meta.EffectiveAt)
}
