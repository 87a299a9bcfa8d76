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

	// Late says that the payout has waited since its last decision. The ledger then looks up Order,
	// and the payout is evaluated again under the latest policy.
	Late         bool        `json:"-"`
	Order        *OrderFacts `json:"-"` // as it is now
	OrderMissing bool        `json:"-"` // its source no longer has it

	// Unasked says that nobody has just asked about Merchant.OpenTransfersBeside the payout. If there are
	// any, nothing is recorded.
	Unasked bool `json:"-"`

	// FirstLive is the first revision after the merchant went live, or 0. A payout that was requested
	// earlier is a test, and is voided instead.
	FirstLive int64 `json:"-"`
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
	// Order is as in SMSConfirmed, if the payout was held back or delayed.
	Order *OrderFacts `json:"order,omitempty"`
}

const debitOnOrder = "on_order"

// PayoutHeldBack records, once, why an authorised payout cannot be submitted yet. The
// payout is evaluated again when the merchant's arrears, service, profile or policy change.
type PayoutHeldBack struct {
	Payout   string    `json:"payout_no"`
	Failures []Failure `json:"failures"`
}

func (c SubmitPayout) spec() spec {
	s := spec{name: "SubmitPayout", kind: ordinary, payout: c.Payout}
	if c.Late {
		s.kind = underPolicy
	}
	return s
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
	if p.Began < c.FirstLive && p.isAhead() && !p.wasAtRealRail() {
		return VoidPayout{MaybeMeant: true}.void(m, p), nil // another node accepted it during the switch
	}
	if p.needsAccount() && p.isAhead() && (p.State != Authorized || p.Claim.Rail != c.Rail) {
		return nil, nil // ClaimAccepted will name the rail
	}
	if p.State != Authorized {
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	if held := m.HeldBackBy(); held != nil {
		if p.HeldBack {
			return nil, nil // recorded already
		}
		return []Event{PayoutHeldBack{Payout: p.No, Failures: held}}, nil
	}
	var v verdict
	if c.Late || p.HeldBack || m.isEntangled(p) {
		v = m.reevaluate(atLateSubmission, p, meta, c.Order, nil).withMissingOrder(p, c.OrderMissing)
	}
	if v.failures != nil {
		return []Event{PayoutRejected{Payout: p.No, Money: p.Money, Why: string(v.failures[0].Rule), Failures: Several(v.failures), Order: v.order}}, nil
	}
	if c.Unasked && m.OpenTransfersBeside(p, c.Rail) != nil {
		return nil, nil
	}
	submitted := PayoutSubmitted{
		Payout: p.No, Rail: c.Rail, Reference: p.Reference(), Money: p.Money, Payee: cmp.Or(p.Payee, p.Customer.Pseudonym), Note: p.Note, Source: c.Source,
		Settings: c.Settings, Order: v.order,
	}
	if c.Locks {
		submitted.Debit = debitOnOrder
	}
	if c.Settings != "" {
		submitted.Reason = cmp.Or(m.Adopted.Policy.ReasonLabels[p.Reason], p.Reason)
	}
	return []Event{submitted}, nil
}

// HeldBackBy is why payouts that are confirmed are not handed to their rails now; nothing for none.
func (m *Merchant) HeldBackBy() []Failure {
	r := m.request(&Meta{EffectiveAt: m.At}, nil)
	defer r.done()
	r.evaluate(atSubmission)
	return r.failures
}

func (e PayoutSubmitted) spec() eventSpec { return eventSpec{"PayoutSubmitted", 1, e.Payout, none} }
func (e PayoutHeldBack) spec() eventSpec  { return eventSpec{"PayoutHeldBack", 1, e.Payout, none} }

func (e PayoutSubmitted) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	p.Rail, p.HeldBack, p.Locked = e.Rail, false, e.Debit == debitOnOrder
	p.Backfilled = ImportedAfter(e, p.Backfilled)
	p.change(Submitted, meta.EffectiveAt)
	m.setDeadline(p, time.Time{})
	p.Reminded = ""
	m.noteUnpaid(p, e, meta.EffectiveAt)
	if p.claimed() {
		p.Claim.Submitted = append(p.Claim.Submitted, SubmittedTransfer{p.Claim.Transfer, p.Rail, p.Payee, p.Locked})
	}
}

func (e PayoutHeldBack) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	p.HeldBack, p.ChangedAt = true, meta.EffectiveAt
}
