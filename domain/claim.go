package domain

import (
	"cmp"
	"time"
)

// ClaimKind says what a payout's claim link is for. A payout without a link has the empty kind.
type ClaimKind string

const (
	// ClaimAccount: the payout has no account, and waits until the customer supplies one.
	ClaimAccount ClaimKind = "account"
	// ClaimReceipt: the account is known. The link serves the provider's confirmation and the receipt.
	ClaimReceipt ClaimKind = "receipt"
)

// MaxTransfers limits the accounts that a customer can try for one payout.
const MaxTransfers = 3

// Claim is the state of a payout's claim link and of the transfers that were made for it.
type Claim struct {
	Kind ClaimKind
	Note string // for the buyer

	Link    int      // number of the latest link, from 1; 0 before the payout is authorized
	Revoked bool     // the latest link was revoked
	ShownTo Role     // the least trusted member of staff who has seen the latest link; "" for nobody
	Viewers []string `json:",omitempty"` // the actors and persons who have seen it
	Opened  bool     `json:",omitempty"` // somebody has opened the latest link

	Rail        string    // chosen by the customer; "" while the payout waits for an account
	At          time.Time // of the latest claim
	ShownBefore Role      `json:",omitempty"` // ShownTo at that time

	// Transfer is the number of the transfer that the payout's other fields describe, from 1.
	Transfer  int
	Submitted []SubmittedTransfer
	Disputed  bool // by the customer, who can do so once

	// Cause and Why are those of the provider's failure of the latest transfer.
	Cause Cause  `json:",omitempty"`
	Why   string `json:",omitempty"`
}

// SubmittedTransfer is a transfer of a claimed payout that was given to a rail.
type SubmittedTransfer struct {
	Transfer int
	Rail     string
	Payee    string // pseudonym
	Locked   bool   // as in Payout
}

// ClaimOpened records that an authorized payout waits for the customer's account. Its money stays
// reserved, and its status is AUTHORIZED.
type ClaimOpened struct {
	Payout    string    `json:"payout_no"`
	ExpiresAt time.Time `json:"expires_at"`
}

// ClaimPayout binds a payout to the account that the holder of its link has supplied.
type ClaimPayout struct {
	Payout string `json:"payout_no"`
	Link   int    `json:"link_no"` // number of the link that was used
	// Transfer is the number of the transfer to make. It skips those that a restore has lost.
	Transfer int    `json:"transfer"`
	Rail     string `json:"rail"`
	// Account is absent for a rail that pays without one. Its origin is ignored.
	Account *PayeeAccount `json:"payee_account,omitempty"`
	// Order is the order's current state. The ledger looks it up; it is not part of the request.
	Order *OrderFacts `json:"-"`

	OrderMissing bool `json:"-"` // the order's source no longer has it
}

// PayoutClaimed records the account and rail that the customer chose. ClaimAccepted or
// ApprovalRequested follows.
type PayoutClaimed struct {
	Payout    string        `json:"payout_no"`
	Rail      string        `json:"rail"`
	Reference string        `json:"reference"`               // reference that the rail will be given
	Account   *PayeeAccount `json:"payee_account,omitempty"` // absent for a rail that pays without one
	Review    Rule          `json:"review,omitempty"`        // as in PayoutRequested
	Order     *OrderFacts   `json:"order,omitempty"`         // as in SMSConfirmed
}

// ClaimAccepted records that a claimed payout can be submitted to its rail.
type ClaimAccepted struct {
	Payout string `json:"payout_no"`
	Rail   string `json:"rail"`
}

// AwaitsClaim reports whether the payout is authorized and waits for the customer's account.
func (p *Payout) AwaitsClaim() bool {
	return p.State == Authorized && p.needsAccount() && p.Claim.Rail == ""
}

func (p *Payout) needsAccount() bool { return p.Claim != nil && p.Claim.Kind == ClaimAccount }

// claimed reports whether the customer's account is bound to the payout.
func (p *Payout) claimed() bool { return p.needsAccount() && p.Claim.Rail != "" }

// ClaimedWith reports whether the payout was claimed on this rail with this PayeeAccount.ID.
func (p *Payout) ClaimedWith(rail, accountID string) bool {
	return p.claimed() && p.Claim.Rail == rail && p.AccountID == accountID
}

// NoteOnRail is the note that the provider shows with the transfer. A payout with a claim link
// falls back on the note to the buyer.
func (t *PayoutTerms) NoteOnRail() string {
	if t.Claim == "" || t.RailNote != "" {
		return t.RailNote
	}
	if note := []rune(t.BuyerNote); len(note) > MaxRailNoteChars {
		return string(note[:MaxRailNoteChars-1]) + "…"
	}
	return t.BuyerNote
}

func (t *PayoutTerms) checkClaim() error {
	switch t.Claim {
	case "", ClaimReceipt:
		return nil
	case ClaimAccount:
		if t.PayeeOrigin() == "" {
			return nil
		}
		return &Invalid{"claim", "must not be account when the request names an account"}
	}
	return &Invalid{"claim", "must be account or receipt"}
}

// appendClaim appends what follows the authorization of a payout with that kind of link.
func (m *Merchant) appendClaim(events []Event, no string, kind ClaimKind, at time.Time) []Event {
	if kind == ClaimAccount {
		events = append(events, m.openClaim(no, at))
	}
	if kind != "" {
		events = append(events, ClaimLinkIssued{Payout: no, Link: m.LinkBase + 1})
	}
	return events
}

func (m *Merchant) openClaim(no string, at time.Time) ClaimOpened {
	return ClaimOpened{Payout: no, ExpiresAt: at.Add(m.Adopted.Policy.expireClaim())}
}

func (p *Payout) claimKind() ClaimKind {
	if p.Claim == nil {
		return ""
	}
	return p.Claim.Kind
}

func (c ClaimPayout) spec() spec {
	return spec{name: "ClaimPayout", kind: underPolicy, payout: c.Payout}
}

func (c ClaimPayout) needs() []ColdKey { return appendAffected(nil, c.Payout, "", c.Account.id()) }

func (c ClaimPayout) stable() Command {
	if c.Account != nil {
		c.Account = &PayeeAccount{Pseudonym: c.Account.Pseudonym, ID: c.Account.ID, Origin: c.Account.Origin}
	}
	return c
}

func (a *PayeeAccount) id() string {
	if a == nil {
		return ""
	}
	return a.ID
}

func (c ClaimPayout) check() error {
	if c.Transfer < 1 || c.Transfer > MaxTransfers {
		return &Invalid{"transfer", "must be between 1 and " + itoa(MaxTransfers)}
	}
	if a := c.Account; a != nil {
		if err := cmp.Or(
			checkID("payee_account.pseudonym", a.Pseudonym, MaxReferenceBytes), checkID("payee_account.id", a.ID, MaxReferenceBytes),
			checkOptionalID("payee_account.commitment", a.Commitment, MaxReferenceBytes),
		); err != nil {
			return err
		}
	}
	return checkID("rail", c.Rail, MaxIDBytes)
}

func (c ClaimPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	if failures := m.only(meta, RoleCustomer); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case !p.hasLink(c.Link):
		return refuse(c, c.Payout, Failure{Rule: RuleClaimLinkMissing}), nil
	case p.ClaimedWith(c.Rail, c.Account.id()) && !p.State.GaveBack():
		return nil, nil
	case !p.AwaitsClaim() || c.Transfer < p.Claim.Transfer:
		return refuse(c, c.Payout, p.wrongState()), nil
	case !meta.EffectiveAt.Before(p.Deadline): // the timer may be late
		return refuse(c, c.Payout, Failure{Rule: RulePayoutStateForbidden, Name: string(Expired)}), nil
	case p.Claim.ShownTo != "" && m.Adopted.Policy.PayeeNotOnOrder == PayeeForbid:
		return refuse(c, c.Payout, Failure{Rule: RulePayeeNotOnOrder, Name: string(PayeeAdded)}), nil
	}
	v := m.reevaluate(atClaim, p, meta, c.Order, c.Account).withMissingOrder(p, c.OrderMissing)
	claimed := PayoutClaimed{Payout: p.No, Rail: c.Rail, Reference: TransferReference(p.No, c.Transfer), Review: v.review, Order: v.order}
	if c.Account != nil {
		account := *c.Account
		account.Origin, claimed.Account = claimOrigin(p.Claim.ShownTo), &account
	}
	if v.failures != nil { // a person decides: the customer could do nothing about a refusal
		return []Event{claimed, m.askApproval(p.No, v.failures, meta.EffectiveAt)}, nil
	}
	return []Event{claimed, ClaimAccepted{Payout: p.No, Rail: c.Rail}}, nil
}

// claimOrigin: an account counts as typed by staff if they have seen the link that it came through.
func claimOrigin(shownTo Role) PayeeOrigin {
	if shownTo != "" {
		return PayeeAdded
	}
	return PayeeClaimed
}

func (e ClaimOpened) spec() eventSpec   { return eventSpec{"ClaimOpened", 1, e.Payout, none} }
func (e PayoutClaimed) spec() eventSpec { return eventSpec{"PayoutClaimed", 1, e.Payout, none} }
func (e ClaimAccepted) spec() eventSpec { return eventSpec{"ClaimAccepted", 1, e.Payout, none} }

func (e ClaimOpened) apply(m *Merchant, _ Meta) { m.setDeadline(m.findPayout(e.Payout), e.ExpiresAt) }

func (e PayoutClaimed) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	_, p.Claim.Transfer = ParseReference(e.Reference)
	p.Claim.Rail, p.Claim.At, p.ChangedAt = e.Rail, meta.EffectiveAt, meta.EffectiveAt
	p.Claim.ShownBefore = p.Claim.ShownTo
	p.Claim.Cause, p.Claim.Why = "", ""
	if e.Review != "" {
		m.awaitReview(p)
	}
	if e.Account == nil {
		return
	}
	p.Payee, p.AccountID, p.NotOnOrder = e.Account.Pseudonym, e.Account.ID, true
	window := m.customer(p.AccountID)
	day := window.Day
	if window.add(p, p.AccountID); p.Day < day.Period { // the day of the request is over
		window.Day = day
	}
}

func (e ClaimAccepted) apply(m *Merchant, meta Meta) {
	PayoutAuthorized{Payout: e.Payout}.apply(m, meta)
}
