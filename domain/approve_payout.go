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

// ApprovalRequested records that a payout needs approval, and which limits it exceeds. It is
// repeated if a later step finds a new or larger excess.
type ApprovalRequested struct {
	Payout    string    `json:"payout_no"`
	Excess    []Failure `json:"excess"`
	ExpiresAt time.Time `json:"expires_at"`
	// Order is as in SMSConfirmed, if an attempt to approve found the excess.
	Order *OrderFacts `json:"order,omitempty"`
}

// ApprovePayout allows a payout to exceed its limits.
type ApprovePayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// Figures, if set, is Payout.Figures as the approver saw it. The approval is refused if they differ.
	Figures string `json:"figures,omitempty"`

	Administrator string `json:"-"` // as in PayoutTerms, for the approver
	// Order is the payout's order as it is now. The ledger looks it up.
	Order *OrderFacts `json:"-"`
}

// RejectPayout rejects a payout that is awaiting approval.
type RejectPayout struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// Order is as in CancelPayout.
	Order *OrderFacts `json:"-"`
}

// PayoutApproved records the approved excess, which counts toward usage.
type PayoutApproved struct {
	Payout string    `json:"payout_no"`
	Excess []Failure `json:"excess"`
	Why    string    `json:"why,omitempty"`
	// Self is set if no second person approved: the requester is both owner and administrator.
	Self bool `json:"self,omitempty"`
	// Administrator is as in PayoutTerms, at the time of a self-approval. It is absent in older events.
	Administrator string `json:"administrator,omitempty"`
	// Order is as in SMSConfirmed.
	Order *OrderFacts `json:"order,omitempty"`
}

// PayoutRejected records a rejection and releases what PayoutRequested reserved.
type PayoutRejected struct {
	Payout string `json:"payout_no"`
	Money  Money  `json:"money"`
	Why    string `json:"why,omitempty"`
	// Failures is set if no person rejected the payout: it failed these rules after it was held back
	// or delayed, or another payout of its promise was paid.
	Failures *[]Failure  `json:"failures,omitempty"`
	Order    *OrderFacts `json:"order,omitempty"` // as in SMSConfirmed
	// StillUnpaid is set for a payout that was to pay a debt, and for one that could not have gone on because of its
	// merchant, its requester or a correction of its order, unless its promise is closed or paid.
	// Declining it does not decide that the customer gets nothing.
	StillUnpaid bool `json:"still_unpaid,omitempty"`
}

// askApproval makes a payout wait for approval from now on.
func (m *Merchant) askApproval(no string, excess []Failure, at time.Time) ApprovalRequested {
	return ApprovalRequested{Payout: no, Excess: excess, ExpiresAt: at.Add(m.Adopted.Policy.expireApproval())}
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
	p, failures := m.approvalOf(c.Payout, meta, c.Order)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	f, same := m.sameAsRequester(p, &meta, c.Administrator)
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
	if c.Figures != "" && c.Figures != p.Figures() {
		return refuse(c, c.Payout, Failure{Rule: RuleApprovalOutdated}), nil
	}
	at := atApproval
	if p.claimed() {
		at = atClaimApproval
	}
	v := m.reevaluate(at, p, meta, c.Order, nil)
	if v.refused {
		return refuse(c, c.Payout, v.failures...), nil
	}
	if v.failures != nil { // the approver sees them now, and can approve again
		again := ApprovalRequested{Payout: p.No, Excess: mergeFailures(p.Excess, v.failures), ExpiresAt: p.Deadline, Order: v.order}
		return append([]Event{again}, refuse(c, c.Payout, v.failures...)...), nil
	}
	approved := PayoutApproved{Payout: p.No, Excess: p.Excess, Why: c.Why, Self: same, Order: v.order}
	if same {
		approved.Administrator = c.Administrator
	}
	if p.claimed() { // its code was entered before the claim
		return []Event{approved, ClaimAccepted{Payout: p.No, Rail: p.Claim.Rail}}, nil
	}
	if m.ApprovalPays(p) {
		authorized := PayoutAuthorized{Payout: p.No, By: ConfirmBySMS, Cover: p.Clearance.Cover}
		if authorized.Cover != "" {
			authorized.By = ConfirmByCover
		}
		return m.appendClaim([]Event{approved, authorized}, p.No, p.claimKind(), meta.EffectiveAt), nil
	}
	confirmer := m.confirmer(p)
	if m.ownerConfirms(p, meta.Actor) {
		confirmer = &m.Owner
	}
	challenge := issueChallenge(m, p.No, p.Challenge.Send+1, confirmer, meta.EffectiveAt)
	challenge.Binding = Binding([]*Payout{p})
	return []Event{approved, challenge}, nil
}

func (c RejectPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.approvalOf(c.Payout, meta, c.Order)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	switch p.State {
	case AwaitingApproval:
		return []Event{PayoutRejected{Payout: p.No, Money: p.Money, Why: c.Why, StillUnpaid: m.declineLeavesUnpaid(p, Rejected, false, c.Order)}}, nil
	case Rejected:
		return nil, nil
	}
	return refuse(c, c.Payout, p.wrongState()), nil
}

// approvalOf is the payout to be approved, or why the command is refused.
func (m *Merchant) approvalOf(payout string, meta Meta, order *OrderFacts) (*Payout, []Failure) {
	p, failures := m.payout(payout)
	if failures != nil {
		return nil, failures
	}
	if meta.Actor.Role == RolePlatform {
		return p, nil
	}
	if m.isSupervisorOf(meta.Actor, p) {
		return p, m.beyondSupervisor(meta.Actor, p, order)
	}
	return p, m.ownerOnly(meta)
}

func (e ApprovalRequested) spec() eventSpec { return eventSpec{"ApprovalRequested", 1, e.Payout, none} }

func (e PayoutApproved) spec() eventSpec { return eventSpec{"PayoutApproved", 1, e.Payout, none} }

func (e PayoutRejected) spec() eventSpec {
	return eventSpec{"PayoutRejected", 1, e.Payout, declare(e, EffectStop)}
}

func (e ApprovalRequested) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	if p.State == AwaitingSMS { // its code was just verified
		p.noteVerified(meta.EffectiveAt)
	}
	if p.State != AwaitingApproval { // a repeated request keeps its deadline
		p.Reminded = ""
	}
	p.Excess = e.Excess
	p.change(AwaitingApproval, meta.EffectiveAt)
	m.setDeadline(p, e.ExpiresAt)
}

func (e PayoutApproved) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	p.Approved, p.Excess, p.ChangedAt = true, nil, meta.EffectiveAt
	c := p.clearance()
	c.OwnerConfirms = c.OwnerConfirms || m.ownerConfirms(p, meta.Actor)
	c.AboveOrder = c.AboveOrder || slices.ContainsFunc(e.Excess, func(f Failure) bool { return f.Name == "order_percent_max" })
	if slices.ContainsFunc(e.Excess, Failure.isAboutGap) {
		c.Gap = m.Gap
	}
	granted := slices.DeleteFunc(m.liftClosings(p, e.Excess), Failure.isAboutGap) // it would cover the next gap too
	c.Granted = Several(mergeFailures(Each(c.Granted), granted))
	p.setClearance(c)
	if !e.Self {
		m.noteApprover(p, &meta)
	}
}

func (e PayoutRejected) effect() Effect { return Effect{Ends: Rejected, Released: e.Money} }

func (e PayoutRejected) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.release(p, Rejected, meta.EffectiveAt)
	m.noteUnpaid(p, e, meta.EffectiveAt)
	if e.Failures == nil {
		m.noteDeclined(p)
	}
}
