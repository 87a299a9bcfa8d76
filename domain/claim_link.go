package domain

import (
	"slices"
	"time"
)

// A claim link is derived from a secret key, the merchant, the payout and the link's number.
// Events carry only the number.

// maxLinks limits the links of one payout, so that its history stays readable. The platform can
// issue as many again, so that the merchant's staff cannot use them all up.
const maxLinks = 20

const seenLinkID = "link-seen-by-staff"

// OnSeenLink reports whether a is the holder of a claim link that staff have seen. What it does may
// be their act and not the customer's.
func (a Actor) OnSeenLink() bool { return a == Actor{Role: RoleCustomer, ID: seenLinkID} }

// Holder is the actor for what is done through the latest link.
func (c *Claim) Holder() Actor {
	if c.ShownTo != "" {
		return Actor{Role: RoleCustomer, ID: seenLinkID}
	}
	return Actor{Role: RoleCustomer}
}

// outcomeShown is how long a link keeps working after the customer's dispute is resolved.
const outcomeShown = 30 * day24

// ReissueClaimLink replaces a payout's claim link with a new one. The deadline does not change.
type ReissueClaimLink struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
}

// ClaimLinkIssued records that a payout has a new claim link. Earlier links stop working. The link
// itself is never stored.
type ClaimLinkIssued struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link, from 1
	Why    string `json:"why,omitempty"`
}

// RevokeClaimLink disables a payout's claim link. It does not undo a claim that was already made.
// Unless the payout waits for a claim, the merchant's staff only replace the link with it: the
// customer needs one to complain.
type RevokeClaimLink struct {
	Payout string `json:"payout_no"`
	Why    string `json:"why,omitempty"`
}

// ClaimLinkRevoked records that a payout has no working link until one is reissued.
type ClaimLinkRevoked struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link
	Why    string `json:"why,omitempty"`
}

// ShowClaimLink asks to show a payout's claim link to a person: a member of the merchant's staff,
// an administrator or the operator.
type ShowClaimLink struct {
	Payout string `json:"payout_no"`
}

// ClaimLinkShown records that staff have seen a link. An account that claims with it is treated as
// if they had entered it.
type ClaimLinkShown struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link
}

// OpenClaimLink reports that a claim link was opened. It has no effect after the first time.
type OpenClaimLink struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link
}

// ClaimLinkOpened records the first time that a link was opened, other than for a preview.
type ClaimLinkOpened struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link
}

// LinkWorks reports whether the payout's link with this number is valid at a time. After the
// outcome of a claim it serves as the receipt for as long as the payout could be returned, and
// it shows a customer who has complained the case and its outcome.
func (m *Merchant) LinkWorks(p *Payout, link int, at time.Time) bool {
	return p.hasLink(link) && m.linksLast(p, at)
}

// linksLast reports whether any link of the payout could work at a time.
func (m *Merchant) linksLast(p *Payout, at time.Time) bool {
	switch {
	case p.IsOpen():
		return !p.AwaitsClaim() || at.Before(p.Deadline)
	case p.Claim.Disputed && (p.Dispute != "" || at.Sub(p.ChangedAt) <= outcomeShown):
		return true
	case p.State == Paid || p.State == Returned || p.State == Failed || p.State == Rejected && p.claimed():
		days, age := m.returnAge(p, at)
		return age <= time.Duration(days)*day24
	}
	return false
}

// hasLink reports whether the link with this number is the payout's current one.
func (p *Payout) hasLink(link int) bool {
	return p.Claim != nil && link > 0 && link == p.Claim.Link && !p.Claim.Revoked
}

// linked is the payout whose link a command manages, or why the command is refused.
func (m *Merchant) linked(no string, by Actor) (*Payout, []Failure) {
	p, failures := m.payout(no)
	k := m.openCase(no)
	inCase := k != nil && k.CustomerIsParty
	switch {
	case failures != nil:
		return nil, failures
	case by.Role != RolePlatform && !m.actsFor(by, p),
		by.Role == RoleAgent && m.spender(p.By).Automated(): // its approver could claim the money and approve that claim
		return nil, []Failure{{Rule: RulePermissionMissing, Name: by.String()}}
	case p.Claim == nil || p.Claim.Link == 0:
		return nil, []Failure{{Rule: RuleClaimLinkMissing}}
	case by.Role != RolePlatform && inCase:
		return nil, []Failure{{Rule: RuleClaimLinkInCase, Name: k.ID}}
	case !p.IsOpen() && p.State != Paid && !inCase:
		return nil, []Failure{p.wrongState()}
	}
	return p, nil
}

// nextLink is the event that replaces a payout's link.
func (m *Merchant) nextLink(p *Payout, by Actor, why string) (Event, error) {
	limit := maxLinks
	if by.Role == RolePlatform {
		limit *= 2
	}
	issued := p.Claim.Link % linkBlock
	if issued >= limit {
		return nil, &Invalid{"payout_no", "has reached the limit of " + itoa(limit) + " claim links"}
	}
	return ClaimLinkIssued{Payout: p.No, Link: m.LinkBase + issued + 1, Why: why}, nil
}

// replaceSeenLinks replaces the unclaimed links that any of the viewers has seen. Removing a person must not
// fail, so it skips what it cannot replace; see checkLinkHolder.
func (m *Merchant) replaceSeenLinks(why string, viewers ...Actor) (events []Event) {
	for _, no := range m.linksSeenBy(viewers...) {
		if issued, err := m.nextLink(m.findPayout(no), Actor{Role: RolePlatform}, why); err == nil && len(events) < maxCloseCancels {
			events = append(events, issued)
		}
	}
	return events
}

// linksSeenBy returns the payouts that can be claimed with a link that any of the actors has seen.
func (m *Merchant) linksSeenBy(actors ...Actor) (payouts []string) {
	for p := range m.openPayouts() {
		hasSeen := func(a Actor) bool { return slices.Contains(p.Claim.Viewers, a.String()) }
		if p.AwaitsClaim() && !p.Claim.Revoked && slices.ContainsFunc(actors, hasSeen) {
			payouts = append(payouts, p.No)
		}
	}
	slices.Sort(payouts)
	return payouts
}

func (c ReissueClaimLink) spec() spec {
	return spec{name: "ReissueClaimLink", kind: ordinary, payout: c.Payout}
}

func (c RevokeClaimLink) spec() spec {
	return spec{name: "RevokeClaimLink", kind: ordinary, payout: c.Payout}
}

func (c ShowClaimLink) spec() spec {
	return spec{name: "ShowClaimLink", kind: underPolicy, payout: c.Payout}
}

func (c OpenClaimLink) spec() spec {
	return spec{name: "OpenClaimLink", kind: ordinary, payout: c.Payout}
}

func (c ReissueClaimLink) needs() []ColdKey { return disputeKeys(c.Payout) }
func (c RevokeClaimLink) needs() []ColdKey  { return disputeKeys(c.Payout) }
func (c ShowClaimLink) needs() []ColdKey    { return disputeKeys(c.Payout) }

func (c ReissueClaimLink) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.linked(c.Payout, meta.Actor)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if !p.IsOpen() && !m.linksLast(p, meta.EffectiveAt) {
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	issued, err := m.nextLink(p, meta.Actor, c.Why)
	if err != nil {
		return nil, err
	}
	return []Event{issued}, nil
}

func (c RevokeClaimLink) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("why", c.Why, MaxWhyChars); err != nil {
		return nil, err
	}
	p, failures := m.linked(c.Payout, meta.Actor)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.Claim.Revoked:
		return nil, nil
	}
	revoked := ClaimLinkRevoked{Payout: p.No, Link: p.Claim.Link, Why: c.Why}
	if meta.Actor.Role == RolePlatform || p.AwaitsClaim() {
		return []Event{revoked}, nil
	}
	issued, err := m.nextLink(p, meta.Actor, "")
	if err != nil {
		return nil, err
	}
	return []Event{revoked, issued}, nil
}

func (c ShowClaimLink) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleOwner, RoleAgent, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.linked(c.Payout, meta.Actor)
	byPlatform := meta.Actor.Role == RolePlatform
	if ended := m.findPayout(c.Payout); byPlatform && ended != nil && ended.Claim != nil && m.LinkWorks(ended, ended.Claim.Link, meta.EffectiveAt) {
		p, failures = ended, nil // also the receipt of a failed or returned payout
	}
	switch policy := &m.Adopted.Policy; {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case !policy.ClaimLinksToStaff && !byPlatform:
		return refuse(c, c.Payout, Failure{Rule: RuleClaimLinkForbidden}), nil
	case p.needsAccount() && policy.PayeeNotOnOrder == PayeeForbid && (p.IsOpen() || !byPlatform):
		return refuse(c, c.Payout, Failure{Rule: RulePayeeNotOnOrder, Name: string(PayeeAdded)}), nil
	case p.Claim.Revoked:
		return refuse(c, c.Payout, Failure{Rule: RuleClaimLinkMissing}), nil
	}
	return []Event{ClaimLinkShown{Payout: p.No, Link: p.Claim.Link}}, nil
}

func (c OpenClaimLink) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleCustomer); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case !p.hasLink(c.Link) || p.Claim.Opened:
		return nil, nil
	}
	return []Event{ClaimLinkOpened(c)}, nil
}

func (e ClaimLinkOpened) spec() eventSpec { return eventSpec{"ClaimLinkOpened", 1, e.Payout, none} }

func (e ClaimLinkIssued) spec() eventSpec { return eventSpec{"ClaimLinkIssued", 1, e.Payout, none} }

func (e ClaimLinkRevoked) spec() eventSpec { return eventSpec{"ClaimLinkRevoked", 1, e.Payout, none} }
func (e ClaimLinkShown) spec() eventSpec   { return eventSpec{"ClaimLinkShown", 1, e.Payout, none} }

func (e ClaimLinkIssued) apply(m *Merchant, _ Meta) {
	c := m.claimOf(e.Payout)
	c.Link, c.Revoked, c.ShownTo, c.Viewers, c.Opened = e.Link, false, "", nil, false
}

func (e ClaimLinkRevoked) apply(m *Merchant, _ Meta) { m.claimOf(e.Payout).Revoked = true }

func (e ClaimLinkOpened) apply(m *Merchant, _ Meta) { m.claimOf(e.Payout).Opened = true }

func (e ClaimLinkShown) apply(m *Merchant, meta Meta) {
	c := m.claimOf(e.Payout)
	for _, viewer := range [...]string{meta.Actor.String(), individual(meta.Person)} {
		if viewer != "" && !slices.Contains(c.Viewers, viewer) {
			c.Viewers = append(slices.Clip(c.Viewers), viewer)
		}
	}
	if c.ShownTo == "" || c.ShownTo == RolePlatform || meta.Actor.Role == RoleAgent {
		c.ShownTo = meta.Actor.Role
	}
}

// claimOf is the claim that an event is about to change. A paid payout may have been recalled for it.
func (m *Merchant) claimOf(no string) *Claim {
	p := m.findPayout(no)
	if !p.IsOpen() {
		m.idle(ColdPayout, p.No, &p.resident)
	}
	return p.Claim
}
