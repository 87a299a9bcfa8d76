package domain

import (
	"strconv"
	"strings"
	"time"
)

// Kinds of dispute.
const (
	DisputeNotReceived = "not_received" // the customer did not get the money
	DisputeUnderpaid   = "underpaid"    // the customer was promised more
	DisputeWrongPayee  = "wrong_payee"  // somebody else was paid, e.g. a friend of the agent
	DisputeOther       = "other"
)

// DisputeKinds lists the kinds of dispute.
var DisputeKinds = []string{DisputeNotReceived, DisputeUnderpaid, DisputeWrongPayee, DisputeOther}

// Sides that speak in a dispute.
const (
	SideCustomer = "customer"
	SideMerchant = "merchant"
	SidePlatform = "platform" // the platform and its auditors
)

// SideOf is the side that an actor speaks for unless it names another.
func SideOf(a Actor) string {
	switch a.Role {
	case RoleCustomer:
		return SideCustomer
	case RolePlatform, RoleAuditor:
		return SidePlatform
	}
	return SideMerchant
}

// PayoutDisputes is the dispute state of one payout number. It is a record of its own because a
// refused request has a number but no Payout. It can leave memory even while a case is open.
type PayoutDisputes struct {
	Count   int    // cases opened so far
	Open    *Case  `json:",omitempty"`
	Settles string `json:",omitempty"` // the case that was resolved with this payout as its follow-up
	// Owed is what an upheld underpaid case has left to pay, or nil.
	Owed *Shortfall `json:",omitempty"`
	// Upheld is nil unless a case has found that money is missing.
	Upheld *Upheld `json:",omitempty"`
	// Repayments identify the recoveries that had a bank reference, so that none is recorded twice.
	Repayments *[]string `json:",omitempty"`

	resident // cache bookkeeping
}

// Case is an open dispute.
type Case struct {
	ID       string
	Kind     string `json:",omitempty"` // the gravest of its complaints
	AnswerBy time.Time
	RemindAt time.Time // zero once the reminder is recorded

	// External is set once somebody other than the merchant has complained. The merchant can then
	// no longer resolve the case.
	External        bool
	CustomerIsParty bool
	// Legacy is set while all of the case's events are from a release without follow-ups, so that
	// requests of that time replay as they were decided.
	Legacy bool

	// Shortfall is nil unless somebody has complained of too small an amount.
	Shortfall *Shortfall `json:",omitempty"`

	Refused      *RefusedRequest // nil if the case is about a payout
	Order        string
	FollowUp     string         // the latest payout that was requested as a follow-up
	Statements   map[string]int // replies and further complaints, by side
	LastCustomer string         // mark of the customer's latest reply, to recognize a form that is sent twice
}

// DisputeID is the ID of a payout's n-th dispute.
func DisputeID(payout string, n int) string { return payout + "-D" + strconv.Itoa(n) }

// PayoutOfDispute is the payout number in a dispute's ID, or "" if id is not such an ID.
func PayoutOfDispute(id string) string {
	no, _ := parseDisputeID(id)
	return no
}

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
	if p := m.findPayout(no); p != nil && n <= p.Disputes {
		return p
	}
	return nil
}

// openCase returns the open case of a payout number, or nil.
func (m *Merchant) openCase(no string) *Case {
	if d := m.findDisputes(no); d != nil {
		return d.Open
	}
	return nil
}

// caseFor returns the open case that a command names, or why the command is refused.
func (m *Merchant) caseFor(no, id string, meta Meta) (*Case, []Failure) {
	if _, failures := m.payout(no); failures != nil && m.findDisputes(no) == nil {
		return nil, failures
	}
	if failures := m.mayDispute(no, meta); failures != nil {
		return nil, failures
	}
	k := m.openCase(no)
	if k == nil || k.ID != id || meta.Actor.Role == RoleCustomer && !k.CustomerIsParty {
		return nil, []Failure{{Rule: RuleDisputeMissing, Name: id}}
	}
	return k, nil
}

// mayDispute admits the owner, the platform, auditors, and the customer through the payout's link.
func (m *Merchant) mayDispute(no string, meta Meta) []Failure {
	p := m.findPayout(no)
	if side := SideOf(meta.Actor); side == SidePlatform || side == SideCustomer && p != nil && p.Claim != nil {
		return nil
	}
	return m.ownerOnly(meta)
}

// changeDisputes returns the record that an event is about to change, and creates it if needed.
func (m *Merchant) changeDisputes(no string) *PayoutDisputes {
	d := m.findDisputes(no)
	if d == nil {
		d = new(PayoutDisputes)
		m.addDisputes(no, d)
	}
	m.idle(ColdDisputes, no, &d.resident)
	return d
}

// changeCase returns the open case that an event is about to change. The opening state of an
// evidence bundle may lack it; the change is then discarded.
func (m *Merchant) changeCase(no string) *Case {
	if k := m.changeDisputes(no).Open; k != nil {
		return k
	}
	return new(Case)
}

// disputeKeys names a payout and its dispute record.
func disputeKeys(no string) []ColdKey {
	if no == "" {
		return nil
	}
	return []ColdKey{{ColdPayout, no}, {ColdDisputes, no}}
}
