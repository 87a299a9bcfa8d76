package domain

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// OpenDispute opens a case about a payout that has ended, or about a refused request. If a case is
// already open, the complaint joins it. An agent who may pay can only pass on that a paid payout has not
// reached its customer: the kind is not_received or wrong_payee, without a deadline or an amount.
type OpenDispute struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// AnswerBy is the response deadline, e.g. one set by a court or a marketplace. It defaults
	// to DisputeDays after the dispute is opened.
	AnswerBy time.Time `json:"answer_by,omitzero"`
	Kind     string    `json:"kind,omitempty"`    // not_received, underpaid, wrong_payee or other (the default)
	Claimed  *Money    `json:"claimed,omitempty"` // amount that the complaint asks for
	// Side is whose complaint it is. It defaults to the actor's side; the platform and auditors
	// can enter the customer's.
	Side string `json:"side,omitempty"`
	// Refused describes the request if the number is that of a refused one, which leaves no state.
	// The caller looks it up in the merchant's log; it is not part of the request.
	Refused *RefusedRequest `json:"-"`
}

// RefusedRequest identifies what a refused payout request was for.
type RefusedRequest struct {
	OrderNo     string    `json:"order_no,omitempty"`
	Pseudonym   string    `json:"pseudonym,omitempty"` // of the customer
	RequestedAt time.Time `json:"requested_at"`        // effective time of the request
}

// DisputeDays is the default time to answer a dispute, in periods of 24 hours.
const DisputeDays = 15

// DisputeOpened records a new case.
type DisputeOpened struct {
	Dispute  string    `json:"dispute"`
	Payout   string    `json:"payout_no"`
	Why      string    `json:"why,omitempty"`
	AnswerBy time.Time `json:"answer_by,omitzero"` // response deadline; absent in events written by the first release
	Kind     string    `json:"kind,omitempty"`     // not_received, underpaid, wrong_payee or other; absent means other
	Claimed  *Money    `json:"claimed,omitempty"`  // amount that the complaint asks for
	// Side is whose complaint it is: customer, merchant or platform. Where it is absent, it is the
	// actor's side.
	Side    string          `json:"side,omitempty"`
	Refused *RefusedRequest `json:"refused,omitempty"` // present if the case is about a refused request
}

// DisputeJoined records a further complaint in an open case. If the merchant had opened the case
// and the complaint is somebody else's, the merchant can no longer resolve it.
type DisputeJoined struct {
	Dispute  string    `json:"dispute"`
	Payout   string    `json:"payout_no"`
	Why      string    `json:"why,omitempty"`
	AnswerBy time.Time `json:"answer_by,omitzero"` // new response deadline; absent if it does not change
	Kind     string    `json:"kind,omitempty"`     // not_received, underpaid, wrong_payee or other
	Claimed  *Money    `json:"claimed,omitempty"`  // amount that the complaint asks for
	Side     string    `json:"side"`               // whose complaint it is: customer, merchant or platform
}

func (c OpenDispute) spec() spec       { return spec{name: "OpenDispute", kind: ordinary, payout: c.Payout} }
func (c OpenDispute) needs() []ColdKey { return disputeKeys(c.Payout) }

func (c OpenDispute) needsMore(m *Merchant) []ColdKey { return m.appendMissing(nil, c.Payout) }

func (c OpenDispute) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(m, meta); err != nil {
		return nil, err
	}
	p, failures := m.payout(c.Payout)
	if p != nil {
		c.Refused = nil // a refused request can turn out to have been paid: see BookLostPayout
	}
	if c.isPassedOn(m, p, meta.Actor) {
		return c.passOn(m, p, meta)
	}
	if failures == nil || m.Registered && c.Refused != nil {
		failures = m.mayDispute(c.Payout, meta)
	}
	if failures == nil {
		c.Side, failures = speaksFor(meta.Actor, c.Side)
	}
	byLink := meta.Actor.Role == RoleCustomer
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p != nil && (p.IsOpen() || p.Voided):
		return refuse(c, c.Payout, p.wrongState()), nil
	case byLink && p.Claim.Disputed:
		return nil, nil
	}
	if k := m.openCase(c.Payout); k != nil {
		return c.join(k, meta)
	}
	return c.open(m, meta), nil
}

// isPassedOn reports whether the command is a complaint that an agent can enter. p may be nil.
func (c OpenDispute) isPassedOn(m *Merchant, p *Payout, by Actor) bool {
	a := m.account(by)
	mayPay := by.Role == RoleAgent && a != nil && !a.Automated() && PermitsPaying(a.Permissions)
	c.Side = cmp.Or(c.Side, SideMerchant)
	isBare := c == OpenDispute{Payout: c.Payout, Why: c.Why, Kind: c.Kind, Side: SideMerchant}
	return mayPay && p != nil && isBare && (&Case{Kind: c.Kind}).aboutArrival()
}

// passOn joins no case: in one from outside, an agent's word would lift limits.
func (c OpenDispute) passOn(m *Merchant, p *Payout, meta Meta) ([]Event, error) {
	switch k := m.openCase(p.No); {
	case !p.Reached():
		return refuse(c, p.No, p.wrongState()), nil
	case k.aboutArrival():
		return nil, nil
	case k != nil:
		return refuse(c, p.No, m.ownerOnly(meta)...), nil
	}
	c.Side = SideMerchant
	return c.open(m, meta), nil
}

func (c OpenDispute) open(m *Merchant, meta Meta) []Event {
	return []Event{DisputeOpened{
		Dispute: m.nextDispute(c.Payout), Payout: c.Payout, Why: c.Why, AnswerBy: DisputeDeadline(c.AnswerBy, meta.EffectiveAt),
		Kind: c.Kind, Claimed: c.Claimed, Side: c.Side, Refused: c.Refused,
	}}
}

func (c OpenDispute) check(m *Merchant, meta Meta) error {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return err
	}
	if !c.AnswerBy.IsZero() && !c.AnswerBy.After(meta.EffectiveAt) {
		return &Invalid{"answer_by", "must be in the future"}
	}
	if c.Kind != "" && !slices.Contains(DisputeKinds, c.Kind) {
		return &Invalid{"kind", "must be one of: " + strings.Join(DisputeKinds, ", ")}
	}
	if c.Claimed != nil {
		if err := checkPositive("claimed", *c.Claimed, m.Profile.Currency); err != nil {
			return err
		}
	}
	if r := c.Refused; r != nil {
		if err := cmp.Or(
			checkID("payout_no", c.Payout, MaxReferenceBytes),
			checkOptionalID("order_no", r.OrderNo, MaxReferenceBytes), checkOptionalID("pseudonym", r.Pseudonym, MaxReferenceBytes),
		); err != nil {
			return err
		}
	}
	return checkSide(c.Side)
}

// join adds the complaint to an open case. The first complaint from outside sets the deadline, so
// that a merchant gains nothing by opening a case first. Later ones can only bring it forward.
func (c OpenDispute) join(k *Case, meta Meta) ([]Event, error) {
	e := DisputeJoined{Dispute: k.ID, Payout: c.Payout, Why: c.Why, Kind: c.Kind, Claimed: c.Claimed, Side: c.Side}
	takesOver := !k.External && c.Side != SideMerchant
	if takesOver || !c.AnswerBy.IsZero() && c.AnswerBy.Before(k.AnswerBy) {
		e.AnswerBy = DisputeDeadline(c.AnswerBy, meta.EffectiveAt)
	}
	switch {
	case takesOver, c.Side == SideCustomer && !k.CustomerIsParty, meta.Actor.Role == RoleCustomer:
		// A new party is never rejected. Each of these can happen only once.
	case e == DisputeJoined{Dispute: k.ID, Payout: c.Payout, Side: c.Side}:
		return nil, nil
	case k.Statements[c.Side] >= MaxDisputeReplies:
		return nil, errTooManyReplies()
	}
	return []Event{e}, nil
}

func checkSide(side string) error {
	if side != "" && side != SideCustomer && side != SideMerchant && side != SidePlatform {
		return &Invalid{"side", "must be " + SideCustomer + ", " + SideMerchant + " or " + SidePlatform}
	}
	return nil
}

// speaksFor returns the side of a statement, or why the actor cannot speak for the side it names.
func speaksFor(a Actor, side string) (string, []Failure) {
	own := SideOf(a)
	if side != "" && side != own && (own != SidePlatform || side != SideCustomer) {
		return "", []Failure{{Rule: RuleRoleForbidden, Name: a.String()}}
	}
	return cmp.Or(side, own), nil
}

// DisputeDeadline is answerBy, or the default deadline of a complaint that was made at a time.
func DisputeDeadline(answerBy, at time.Time) time.Time {
	if answerBy.IsZero() {
		answerBy = at.Add(DisputeDays * day24)
	}
	return answerBy.UTC()
}

func (e DisputeOpened) spec() eventSpec { return eventSpec{"DisputeOpened", 1, e.Payout, none} }
func (e DisputeJoined) spec() eventSpec { return eventSpec{"DisputeJoined", 1, e.Payout, none} }

func (e DisputeOpened) apply(m *Merchant, meta Meta) {
	k := &Case{ID: e.Dispute, Kind: e.Kind, Legacy: e.Side == "", Refused: e.Refused}
	k.setDeadline(DisputeDeadline(e.AnswerBy, meta.EffectiveAt), meta.EffectiveAt)
	d := m.changeDisputes(e.Payout)
	d.Count, d.Open = d.Count+1, k
	if p := m.findPayout(e.Payout); p != nil {
		p.Disputes, p.Dispute, k.Order = max(p.Disputes+1, d.Count), e.Dispute, p.Order
	} else if e.Refused != nil {
		k.Order = e.Refused.OrderNo
	}
	m.noteShortfall(k, e.Side, e.Claimed)
	m.complained(k, e.Payout, cmp.Or(e.Side, SideOf(meta.Actor)), meta)
}

func (e DisputeJoined) apply(m *Merchant, meta Meta) {
	k := m.changeCase(e.Payout)
	if !e.AnswerBy.IsZero() {
		k.setDeadline(e.AnswerBy, meta.EffectiveAt)
	}
	k.Kind = GraverDisputeKind(k.Kind, e.Kind)
	k.count(e.Side)
	m.noteShortfall(k, e.Side, e.Claimed)
	m.complained(k, e.Payout, e.Side, meta)
}

// GraverDisputeKind returns the kind of a case that has complaints of both kinds. Either may be "".
func GraverDisputeKind(a, b string) string {
	ascending := []string{DisputeOther, DisputeUnderpaid, DisputeNotReceived, DisputeWrongPayee}
	if slices.Index(ascending, b) > slices.Index(ascending, a) {
		return b
	}
	return a
}

// complained makes a side a party to the case.
func (m *Merchant) complained(k *Case, no, side string, meta Meta) {
	k.External = k.External || side != SideMerchant
	k.CustomerIsParty = k.CustomerIsParty || side == SideCustomer
	if p := m.findPayout(no); p != nil {
		if meta.Actor.Role == RoleCustomer {
			p.Claim.Disputed = true
		}
		m.noteComplaint(p, k, meta.Actor)
		p.ChangedAt = meta.EffectiveAt
		m.idle(ColdPayout, p.No, &p.resident)
	}
}
