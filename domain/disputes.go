package domain

import (
	"strconv"
	"strings"
	"time"
)

// OpenDispute opens a dispute on a paid payout.
type OpenDispute struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
	// AnswerBy is the response deadline, e.g. one set by a court or a marketplace. It defaults
	// to DisputeDays after the dispute is opened.
	AnswerBy time.Time `json:"answer_by,omitzero"`
}

// DisputeDays × 24 h are there to answer a dispute for which nobody names a day.
const DisputeDays = 15

// DisputeOpened is the result of OpenDispute.
type DisputeOpened struct {
	Dispute  string    `json:"dispute"`
	Payout   string    `json:"payout_no"`
	Why      string    `json:"why,omitempty"`
	AnswerBy time.Time `json:"answer_by,omitzero"` // response deadline; absent in events written by the first release
}

// Outcomes of a dispute.
const (
	DisputeUpheld    = "upheld"    // the payout was wrong
	DisputeDismissed = "dismissed" // it stands
)

// ResolveDispute closes a dispute. Only the platform can report money recovered from the
// customer, so that merchants cannot credit their own wallets.
type ResolveDispute struct {
	Dispute   string `json:"dispute"`
	Payout    string `json:"payout_no"`
	Outcome   string `json:"outcome"`
	Recovered *Money `json:"recovered,omitempty"` // amount recovered from the customer; only with upheld
	Why       string `json:"why,omitempty"`
}

// DisputeResolved records the outcome of a dispute. If money was recovered, a
// WalletCredited follows with the dispute as its reference.
type DisputeResolved ResolveDispute

// DisputeID is a pure function of the payout and which dispute of it this is.
func DisputeID(payout string, n int) string { return payout + "-D" + strconv.Itoa(n) }

// parseDisputeID is the inverse of DisputeID. The payout is "" if id does not have that form.
func parseDisputeID(id string) (payout string, n int) {
	i := strings.LastIndex(id, "-D")
	if i < 0 {
		return "", 0
	}
	if n, _ = strconv.Atoi(id[i+len("-D"):]); n < 1 || DisputeID(id[:i], n) != id {
		return "", 0
	}
	return id[:i], n
}

// disputedPayout returns the payout that has a dispute with this ID, or nil.
func (m *Merchant) disputedPayout(id string) *Payout {
	no, n := parseDisputeID(id)
	if p := m.Payouts[no]; p != nil && n <= p.Disputes {
		return p
	}
	return nil
}

func (c OpenDispute) spec() spec { return spec{name: "OpenDispute", kind: ordinary, payout: c.Payout} }

func (c ResolveDispute) spec() spec {
	return spec{name: "ResolveDispute", kind: ordinary, payout: c.Payout}
}

func (c ResolveDispute) needsMore(m *Merchant) []ColdKey { return m.appendMissing(nil, c.Payout) }
func (c ResolveDispute) withLookup(Subject) Command      { c.Dispute = ""; return c }

func (c OpenDispute) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	if !c.AnswerBy.IsZero() && !c.AnswerBy.After(meta.EffectiveAt) {
		return nil, &Invalid{"answer_by", "must be in the future"}
	}
	p, failures := m.disputable(c.Payout, meta)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.State != Paid:
		return refuse(c, c.Payout, p.wrongState()), nil
	case p.Dispute != "", meta.Actor.Role == RoleCustomer && p.Claim.Disputed:
		return nil, nil
	}
	by := c.AnswerBy.UTC()
	if c.AnswerBy.IsZero() {
		by = meta.EffectiveAt.Add(DisputeDays * day24).UTC()
	}
	return []Event{DisputeOpened{Dispute: DisputeID(p.No, p.Disputes+1), Payout: p.No, Why: c.Why, AnswerBy: by}}, nil
}

// disputable is the payout that the actor may dispute: the owner, the platform, or the customer
// through the payout's link.
func (m *Merchant) disputable(no string, meta Meta) (*Payout, []Failure) {
	if p := m.Payouts[no]; p != nil && p.Claim != nil && meta.Actor.Role == RoleCustomer {
		return p, nil
	}
	return m.approvalOf(no, meta)
}

func (c ResolveDispute) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(m.Profile.Currency); err != nil {
		return nil, err
	}
	p, failures := m.approvalOf(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if c.Recovered != nil {
		if failures := m.only(meta, RolePlatform); failures != nil {
			return refuse(c, c.Payout, failures...), nil
		}
	}
	if p.Dispute == "" || p.Dispute != c.Dispute {
		return refuse(c, c.Payout, Failure{Rule: RuleDisputeMissing, Name: c.Dispute}), nil
	}
	resolved := []Event{DisputeResolved(c)}
	if c.Recovered == nil {
		return resolved, nil
	}
	if p.State != Paid { // it came back meanwhile, all of it
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	if c.Recovered.Minor > p.Money.Minor-p.Recovered {
		return nil, &Invalid{"recovered", "together with earlier recoveries, exceeds the payout's " + p.Money.String()}
	}
	if _, ok := addMinor(m.Wallet.Credited, c.Recovered.Minor); !ok {
		return nil, &Invalid{"recovered", "the wallet's total credits would exceed the maximum amount"}
	}
	if err := m.recalledOrder(p); err != nil {
		return nil, err
	}
	return append(resolved, WalletCredited{Money: *c.Recovered, Reference: c.Dispute}), nil
}

func (c ResolveDispute) check(currency Currency) error {
	if c.Outcome != DisputeUpheld && c.Outcome != DisputeDismissed {
		return &Invalid{"outcome", "must be " + DisputeUpheld + " or " + DisputeDismissed}
	}
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return err
	}
	if c.Recovered == nil {
		return nil
	}
	if c.Outcome == DisputeDismissed {
		return &Invalid{"recovered", "is allowed only when the dispute is upheld"}
	}
	return checkPositive("recovered", *c.Recovered, currency)
}

func (e DisputeOpened) spec() eventSpec   { return eventSpec{"DisputeOpened", 1, e.Payout} }
func (e DisputeResolved) spec() eventSpec { return eventSpec{"DisputeResolved", 1, e.Payout} }

func (e DisputeOpened) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.Disputes++
	if meta.Actor.Role == RoleCustomer {
		p.Claim.Disputed = true
	}
	p.Dispute, p.ChangedAt = e.Dispute, meta.EffectiveAt
	m.idle(ColdPayout, p.No, &p.resident)
}

func (e DisputeResolved) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.Dispute, p.ChangedAt = "", meta.EffectiveAt
	m.idle(ColdPayout, p.No, &p.resident)
	if e.Recovered != nil {
		p.Recovered += e.Recovered.Minor
		m.uncompensate(p, e.Recovered.Minor)
	}
}
