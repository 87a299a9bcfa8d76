package domain

import (
	"cmp"
	"time"
)

// SubmitPayout is issued by the dispatcher before it calls the rail.
type SubmitPayout struct {
	Payout string `json:"payout_no"`
	Rail   string `json:"rail"`
	Source string `json:"source,omitempty"` // hash that identifies the paying account at the provider
	// Settings are the rail settings that go into the payment order, in the rail's own
	// encoding.
	Settings string `json:"settings,omitempty"`
	Locks    bool   `json:"locks,omitempty"` // the provider debits the account when it accepts the order
}

// PayoutSubmitted is stored durably before the rail is called. Reference is the payout
// number and is the same for every attempt. After a customer has corrected the account, it ends
// in R2 or R3.
type PayoutSubmitted struct {
	Payout    string `json:"payout_no"`
	Rail      string `json:"rail"`
	Reference string `json:"reference"`
	Money     Money  `json:"money"`
	Payee     string `json:"payee,omitempty"` // pseudonym of the payee account if one was given, or else of the customer
	Note      string `json:"note,omitempty"`
	Source    string `json:"source,omitempty"` // hash that identifies the paying account at the provider; only that account is queried
	// Settings are the rail's settings at the time, in its own encoding, so that every attempt
	// sends the same order.
	Settings string `json:"settings,omitempty"`
	Reason   string `json:"reason,omitempty"` // label of the payout's reason, if the order has settings
	Debit    string `json:"debit,omitempty"`  // "on_order" if the provider debits the account when it accepts the order
}

const debitOnOrder = "on_order"

// PayoutHeldBack records, once, why an authorised payout cannot be submitted yet. The
// payout resumes on ArrearsCleared or ServiceResumed, not through retries.
type PayoutHeldBack struct {
	Payout   string    `json:"payout_no"`
	Failures []Failure `json:"failures"`
}

func (c SubmitPayout) spec() spec {
	return spec{name: "SubmitPayout", kind: ordinary, payout: c.Payout}
}

// decide: once submitted, with the outcome known or not, there is nothing to add
// and the caller may go on with the same reference; after an outcome it must not.
func (c SubmitPayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleProcessor, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if err := checkID("rail", c.Rail, MaxIDBytes); err != nil {
		return nil, err
	}
	if c.Source != "" {
		if err := checkID("source", c.Source, MaxIDBytes); err != nil {
			return nil, err
		}
	}
	if len(c.Settings) > MaxSettingsBytes {
		return nil, &Invalid{"settings", "must be at most " + itoa(MaxSettingsBytes) + " bytes"}
	}
	if err := checkText("settings", c.Settings, MaxSettingsBytes); err != nil {
		return nil, err
	}
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if (p.State == Submitted || p.State == Unknown) && p.Rail == c.Rail {
		return nil, nil
	}
	if p.needsAccount() && p.isAhead() && (p.State != Authorized || p.Claim.Rail != c.Rail) {
		return nil, nil // ClaimAccepted will name the rail
	}
	if p.State != Authorized {
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	held := m.HeldBackBy()
	switch {
	case len(held) == 0:
		submitted := PayoutSubmitted{
			Payout: p.No, Rail: c.Rail, Reference: p.Reference(), Money: p.Money, Payee: cmp.Or(p.Payee, p.Customer.Pseudonym), Note: p.Note, Source: c.Source,
			Settings: c.Settings,
		}
		if c.Locks {
			submitted.Debit = debitOnOrder
		}
		if c.Settings != "" {
			submitted.Reason = cmp.Or(m.Adopted.Policy.ReasonLabels[p.Reason], p.Reason)
		}
		return []Event{submitted}, nil
	case p.HeldBack:
		return nil, nil // said already
	}
	return []Event{PayoutHeldBack{Payout: p.No, Failures: held}}, nil
}

// HeldBackBy is why payouts that are confirmed are not handed to their rails now; nothing for none.
func (m *Merchant) HeldBackBy() []Failure {
	r := m.request(&Meta{EffectiveAt: m.At}, nil)
	r.check(submitRules[:])
	return r.failures
}

// submitRules are checked again right before money moves.
var submitRules = [...]rule{
	{RuleServiceNotOpen, checkServiceOpen},
	{RuleArrearsOutstanding, checkArrears},
}

func (e PayoutSubmitted) spec() eventSpec { return eventSpec{"PayoutSubmitted", 1, e.Payout} }
func (e PayoutHeldBack) spec() eventSpec  { return eventSpec{"PayoutHeldBack", 1, e.Payout} }

func (e PayoutSubmitted) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.Rail, p.HeldBack, p.Locked = e.Rail, false, e.Debit == debitOnOrder
	p.change(Submitted, meta.EffectiveAt)
	m.setDeadline(p, time.Time{})
	if p.claimed() {
		p.Claim.Submitted = append(p.Claim.Submitted, SubmittedTransfer{p.Claim.Transfer, p.Rail, p.Payee, p.Locked})
	}
}

func (e PayoutHeldBack) apply(m *Merchant, meta Meta) {
	p := m.Payouts[e.Payout]
	p.HeldBack, p.ChangedAt = true, meta.EffectiveAt
}
