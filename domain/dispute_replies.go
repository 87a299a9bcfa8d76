package domain

import "strings"

const (
	// MaxReplyChars limits the text of a reply in a dispute.
	MaxReplyChars = 1_000
	// MaxDisputeReplies limits the replies and further complaints of each side, so that a case
	// stays readable and no side can use up another's.
	MaxDisputeReplies = 20
)

// ReplyToDispute adds a statement to an open case.
type ReplyToDispute struct {
	Dispute string `json:"dispute"`
	Payout  string `json:"payout_no"`
	// Side is whose statement it is: customer, merchant or platform. It defaults to the actor's
	// side; the platform and auditors can enter the customer's.
	Side     string `json:"side,omitempty"`
	Text     string `json:"text"`               // the statement
	Internal bool   `json:"internal,omitempty"` // never shown to the customer
}

// DisputeReplied records a statement in a case. Its side is always present.
type DisputeReplied ReplyToDispute

func (c ReplyToDispute) spec() spec {
	return spec{name: "ReplyToDispute", kind: ordinary, payout: c.Payout}
}

func (c ReplyToDispute) needs() []ColdKey           { return disputeKeys(c.Payout) }
func (c ReplyToDispute) withLookup(Subject) Command { c.Dispute = ""; return c }

func (c ReplyToDispute) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := c.check(meta.Actor); err != nil {
		return nil, err
	}
	k, failures := m.caseFor(c.Payout, c.Dispute, meta)
	if failures == nil {
		c.Side, failures = speaksFor(meta.Actor, c.Side)
	}
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case meta.Actor.Role == RoleCustomer && k.LastCustomer == markOf(c.Text):
		return nil, nil
	case k.Statements[c.Side] >= MaxDisputeReplies:
		return nil, errTooManyReplies()
	case c.Side == SideCustomer && !k.CustomerIsParty: // the customer's first statement is a complaint
		joined, err := OpenDispute{Payout: c.Payout, Side: c.Side}.join(k, meta)
		return append(joined, DisputeReplied(c)), err
	}
	return []Event{DisputeReplied(c)}, nil
}

func (c ReplyToDispute) check(by Actor) error {
	if strings.TrimSpace(c.Text) == "" {
		return &Invalid{"text", "must not be empty"}
	}
	if err := checkText("text", c.Text, MaxReplyChars); err != nil {
		return err
	}
	if c.Internal && (c.Side == SideCustomer || by.Role == RoleCustomer) {
		return &Invalid{"internal", "is not allowed for the customer's own statement"}
	}
	return checkSide(c.Side)
}

func errTooManyReplies() error {
	return &Invalid{"dispute", "has reached the limit of " + itoa(MaxDisputeReplies) + " replies for this side"}
}

func (e DisputeReplied) spec() eventSpec { return eventSpec{"DisputeReplied", 1, e.Payout, none} }

func (e DisputeReplied) apply(m *Merchant, _ Meta) {
	k := m.changeCase(e.Payout)
	k.count(e.Side)
	k.LastCustomer = ""
	if e.Side == SideCustomer {
		k.LastCustomer = markOf(e.Text)
	}
}

// count notes a further statement of a side.
func (k *Case) count(side string) {
	if k.Statements == nil {
		k.Statements = map[string]int{}
	}
	k.Statements[side]++
	k.Legacy = false
}
