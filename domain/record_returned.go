package domain

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// RecordReturned reports that a payout's money was sent and came back, for example because
// the customer's account is closed. If the payment was not yet recorded, both are booked.
// The return of a duplicate payment leaves the payout paid.
type RecordReturned struct {
	Payout   string        `json:"payout_no"`
	RailID   string        `json:"rail_id,omitempty"` // the rail's transaction ID for the return
	Code     string        `json:"code,omitempty"`
	Why      string        `json:"why,omitempty"`
	Evidence string        `json:"evidence,omitempty"` // same as in RecordPaid
	Provider ProviderState `json:"-"`                  // same as in RecordPaid
	// BankDate is the date on which the bank returned the money, such as 2026-03-02, if known.
	BankDate string `json:"bank_date,omitempty"`
	Transfer int    `json:"transfer,omitempty"` // same as in RecordPaid
	Cause    Cause  `json:"-"`                  // same as in RecordFailed
}

// PayoutReturned records a return and credits the wallet. The amount is released from the
// order's limit, because the customer received nothing. That day's quota usage and the
// order's payout count are unchanged.
type PayoutReturned struct {
	Payout   string `json:"payout_no"`
	Money    Money  `json:"money"`
	Rail     string `json:"rail"`
	RailID   string `json:"rail_id,omitempty"`
	Code     string `json:"code,omitempty"`
	Why      string `json:"why,omitempty"`
	Evidence string `json:"evidence,omitempty"` // same as in PayoutPaid
	// BankDate is the date on which the bank returned the money, if known. The return is booked
	// on the day of this event, so that a closed month does not change.
	BankDate string `json:"bank_date,omitempty"`
	Cause    Cause  `json:"cause,omitempty"` // as in PayoutFailed

	From  time.Time `json:"from,omitzero"`   // same as in ReturnNoted
	To    time.Time `json:"to,omitzero"`     // same as in ReturnNoted
	Entry string    `json:"entry,omitempty"` // same as in BreakOpened
	// Confirmed is set if an account statement calls the credit a return, without giving a code.
	Confirmed bool `json:"confirmed,omitempty"`
}

func (c RecordReturned) spec() spec {
	return spec{name: "RecordReturned", kind: outcome, payout: c.Payout}
}

func (c RecordReturned) needsMore(m *Merchant) []ColdKey { return m.appendMissing(nil, c.Payout) }

func (c RecordReturned) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkOptionalID("rail_id", c.RailID, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := checkOptionalID("code", c.Code, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if err := cmp.Or(checkText("why", c.Why, MaxWhyChars), c.Cause.check()); err != nil {
		return nil, err
	}
	if err := checkEvidence(c.Evidence, c.Provider, meta); err != nil {
		return nil, err
	}
	p, failures := m.outcomeOf(c.Payout, meta)
	if err := checkBankDate(c.BankDate, p, meta.EffectiveAt); err != nil {
		return nil, err
	}
	if failures == nil {
		failures = p.checkManual(LineReturned, c.Evidence, c.Provider, meta.EffectiveAt)
	}
	if failures == nil && (p.State == Paid || p.State == Returned) {
		if events, is := c.ofDuplicate(m, p); is {
			return events, nil
		}
	}
	switch {
	case failures != nil:
		return refuse(c, c.Payout, failures...), nil
	case p.isAhead() && meta.Actor.Role == RolePlatform, c.Evidence != "" && c.Transfer > 0 && p.otherTransfer(c.Transfer, c.Evidence) > 0:
		return refuse(c, c.Payout, p.wrongState()), nil
	case c.Evidence == "" && p.otherTransfer(c.Transfer, "") > 0: // it was never booked as paid
		return nil, nil
	case p.State == Returned && p.onlyStatementsShowReturn() && sourceOf(c.Evidence) == nil: // so that it outlasts their withdrawal
		return []Event{ReturnNoted{Payout: p.No, Money: p.Money, Rail: p.Rail, RailID: c.RailID, Evidence: c.Evidence}}, nil
	case p.State == Returned && p.MayStillBePaid() && c.Evidence == "": // the provider's own word ends the doubt
		return []Event{DeliveryChanged{Payout: p.No, Money: p.Money}}, nil
	case p.State == Returned:
		return nil, nil
	case p.Recovered > 0: // it can't come back twice
		return c.refused(m, p, Failure{Rule: RulePayoutStateForbidden, Name: "recovered"}), nil
	case p.surplusBreak() != "" && c.Evidence != "":
		return nil, &Invalid{"payout_no", "has money that came back booked under break " + p.surplusBreak() + "; reverse that entry first"}
	case p.surplusBreak() != "":
		return c.refused(m, p, Failure{Rule: RulePayoutStateForbidden, Name: "recovered"}), nil
	}
	returned := PayoutReturned{
		Payout: p.No, Money: p.Money, Rail: p.Rail, RailID: c.RailID, Code: c.Code, Why: c.Why, Evidence: c.Evidence, BankDate: c.BankDate,
		Cause: causeOf(c.Cause, c.Code, c.Evidence),
	}
	if p.State != Paid {
		paid, err := m.wentOut(p, "", "", c.Evidence)
		events := append([]Event{paid, returned}, m.stillPending(p, c.Provider)...)
		if paid.neverSent() {
			events = append(events, m.reported(p, BreakOpened{Kind: BreakStateDiffers, RailID: c.RailID, Outcome: LineReturned})...)
		}
		return append(events, c.doubted(p)...), err
	}
	if days, age := m.returnAge(p, returnedAt(c.BankDate, meta.EffectiveAt)); age > time.Duration(days)*day24 {
		return c.refused(m, p, Failure{
			Rule: RuleReturnWindowClosed, Unit: UnitDays, Limit: itoa(days) + "d", Used: daysBegun(age),
		}), nil
	}
	if err := m.recalledOrder(p); err != nil {
		return nil, err
	}
	if c.Provider == ProviderPending { // a wrong file or a person made it PAID, and the provider may yet pay it
		return append([]Event{returned}, m.reported(p, BreakOpened{Kind: BreakStateDiffers, Outcome: string(ProviderPending)})...), nil
	}
	return append([]Event{returned}, c.doubted(p)...), nil
}

// doubted puts a return in doubt if the provider knows of none, so that paying again needs an approval. It is
// not refused, because some providers report returns only by letter. The sandbox never reports one.
func (c RecordReturned) doubted(p *Payout) []Event {
	if c.Provider != ProviderPaid || !isRealRail(p.Rail) {
		return nil
	}
	return []Event{DeliveryChanged{Payout: p.No, Money: p.Money, Delivery: DeliveryUnconfirmed}}
}

// checkBankDate rejects a date that is in the future, or before the request of p (which may be
// nil), in every time zone: the bank's zone is unknown.
func checkBankDate(date string, p *Payout, now time.Time) error {
	if date == "" {
		return nil
	}
	const east, west = 14 * time.Hour, 12 * time.Hour // the largest offsets from UTC
	day, err := time.Parse(time.DateOnly, date)
	switch {
	case err != nil:
		return &Invalid{"bank_date", "is not a date, such as 2026-03-02"}
	case day.Add(-east).After(now):
		return &Invalid{"bank_date", "must not be in the future"}
	case p != nil && day.Add(day24+west).Before(p.RequestedAt):
		return &Invalid{"bank_date", "must not be before the payout was requested"}
	}
	return nil
}

// ofDuplicate handles a return for a payout that was paid more than once, unless it takes back
// the customer's last payment.
func (c RecordReturned) ofDuplicate(m *Merchant, p *Payout) (events []Event, is bool) {
	before, t := p.transfers(), returnOf(c.RailID, c.Evidence)
	if before.payments(p) == 1 {
		return nil, false
	}
	if before.repeats(t) > 0 {
		return nil, true
	}
	after := append(before, t)
	surplus := after.surplus(p, p.State)
	if surplus < 0 {
		return nil, false
	}
	open := m.duplicateBreaks(p.No)
	closed, _ := closeDuplicates(p, open, surplus, c.Evidence)
	events = append([]Event{ReturnNoted{Payout: p.No, Money: p.Money, Rail: p.Rail, RailID: c.RailID, Evidence: c.Evidence}}, closed...)
	if len(open) == 0 && surplus < before.surplus(p, p.State) { // whoever closed the break may have booked the duplicate as a loss
		events = append(events, m.reported(p, BreakOpened{Kind: BreakStateDiffers, RailID: c.RailID, Outcome: LineReturned})...)
	}
	return events, true
}

// refused is the answer where the payout can't come back. The rail has the money all the
// same: where it says so itself, nobody reads the refusal, and a break tells it.
func (c RecordReturned) refused(m *Merchant, p *Payout, why Failure) []Event {
	events := refuse(c, c.Payout, why)
	if c.Evidence == "" {
		events = append(events, m.reported(p, BreakOpened{Kind: BreakStateDiffers, RailID: c.RailID, Outcome: LineReturned})...)
	}
	return events
}

// returnedAt is when a return happened that is booked now: on the bank's date, if that is known.
func returnedAt(bankDate string, now time.Time) time.Time {
	day, err := time.Parse(time.DateOnly, bankDate)
	if err != nil || day.After(now) {
		return now
	}
	return day
}

// returnAge is for how many days a payout can come back, and how long ago it was
// paid.
func (m *Merchant) returnAge(p *Payout, at time.Time) (days int, age time.Duration) {
	return orDefault(m.Adopted.Policy.ReturnDays, DefaultReturnDays), at.Sub(p.ClosedAt)
}

// canReturn tells whether a paid payout can still come back.
func (m *Merchant) canReturn(p *Payout, at time.Time) bool {
	days, age := m.returnAge(p, at)
	return p.Recovered == 0 && p.surplusBreak() == "" && age <= time.Duration(days)*day24
}

func (e PayoutReturned) spec() eventSpec {
	return eventSpec{"PayoutReturned", 1, e.Payout, declare(e, EffectCorrection)}
}

func (e PayoutReturned) effect() Effect {
	return Effect{From: Paid, Ends: Returned, Category: CategoryReturned, Net: e.Money.negated(), Rail: e.Rail}
}

func (e PayoutReturned) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	m.Wallet.giveBack(p.Money.Minor)
	m.Counts.Returned++
	m.forgetOrderless(p.No)
	e.addTransfer(p)
	m.uncompensate(p, p.Money.Minor)
	if e.Cause == CausePayee {
		m.noteAccount(p, true)
	}
	p.State, p.ChangedAt, p.ReturnDenied = Returned, meta.EffectiveAt, false
	m.noteDelivery(p, e.delivery())
	m.noteUnpaid(p, e, meta.EffectiveAt)
}

// delivery is Payout.Delivery after the return. An account statement shows a customer's repayment like a
// return, unless the bank calls it one or gives a reason.
func (e *PayoutReturned) delivery() Delivery {
	if e.Entry != "" && e.Code == "" && !e.Confirmed {
		return DeliveryCredited
	}
	return ""
}

func (e *PayoutReturned) addTransfer(p *Payout) {
	known := p.transfers()
	if i := slices.IndexFunc(known, func(t Transfer) bool { return t.Return }); i >= 0 && strings.HasPrefix(e.Evidence, withdrawalEvidence) {
		known[i].Booked = true
		p.Transfers = Several(known)
		return
	}
	t := ReturnNoted{RailID: e.RailID, Evidence: e.Evidence, From: e.From, To: e.To, Entry: e.Entry}.transfer()
	t.Booked = true
	p.addTransfer(t)
}

// uncompensate takes what the customer does not have any more off the order. Both
// records may have been about to leave memory.
func (m *Merchant) uncompensate(p *Payout, minor int64) {
	m.idle(ColdPayout, p.No, &p.resident)
	if p.Order == "" {
		return
	}
	o := m.findOrder(p.Order)
	o.lower(p.No, minor)
	if o.Open == 0 {
		m.idle(ColdOrder, p.Order, &o.resident)
	}
}
