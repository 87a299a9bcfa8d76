package domain

import (
	"cmp"
	"slices"
	"time"
)

// An order counts as refused once a query has found no transfer behind the refusal; until then its
// outcome is unknown. If every order of a payout was refused, nothing can arrive later, and the payout
// can safely be failed or paid from another account. For that to be a fact of the log, each attempt is
// recorded before it is sent: the first by PayoutSubmitted, the others by TransferRetried. One without
// a TransferRefused may have been accepted.

// retryWindow is how long refused orders are sent again. It outlasts a daily limit.
const retryWindow = 2 * day24

// Attempts is what the log says of the orders for a payout's current transfer. A value is never changed.
type Attempts struct {
	Last    int  // number of the latest attempt, from 1
	Refused bool // the latest attempt was refused
	// InDoubt: an attempt may have been accepted. That is final, so later ones are not recorded.
	InDoubt bool
	// SentAt and Settings are those of the latest retry that only refusals preceded, if there is one.
	SentAt   time.Time
	Settings string

	// The latest refusal, if there is one.
	Cause     Cause
	Code, Why string
	Until     time.Time // from then on, a refusal fails the payout
}

// AttemptsSoFar returns Payout.Attempts, also for a payout that has had only its first.
func (p *Payout) AttemptsSoFar() Attempts {
	if p.Attempts == nil {
		return Attempts{Last: 1}
	}
	return *p.Attempts
}

// AllRefused reports whether the provider has refused every order, so that none can still be paid.
func (p *Payout) AllRefused() bool {
	return p.State == Submitted && p.withoutTransfer() && p.AttemptsSoFar().Refused
}

// WaitsAfterRefusal reports whether the provider's last answer was a refusal, which Attempts describes.
func (p *Payout) WaitsAfterRefusal() bool {
	return p.State == Submitted && !p.Confirming && p.AttemptsSoFar().Code != ""
}

// withoutTransfer reports whether nothing suggests that the provider has a transfer for a submitted payout.
func (p *Payout) withoutTransfer() bool {
	return p.atRail() && !p.AttemptsSoFar().InDoubt && !p.Confirming && p.Statement == ""
}

// retrying reports whether an order is on its way again after a refusal.
func (p *Payout) retrying() bool {
	return p.State == Submitted && p.withoutTransfer() && p.Attempts != nil && !p.Attempts.Refused
}

// onlyOpenAttempt reports whether no other attempt than this one can have been accepted.
func (p *Payout) onlyOpenAttempt(n int) bool {
	a := p.AttemptsSoFar()
	return a.Last == n && !a.InDoubt
}

// RecordRefused reports a provider's verified refusal of an order that will be sent again.
type RecordRefused struct {
	Payout   string `json:"payout_no"`
	Transfer int    `json:"transfer,omitempty"` // same as in RecordPaid
	// Attempt is the number of the refused attempt. It is 0 if the provider has the transfer, and
	// refuses to go on with it.
	Attempt int    `json:"attempt,omitempty"`
	Cause   Cause  `json:"cause,omitempty"` // as in TransferRefused
	Code    string `json:"code"`
	Why     string `json:"why,omitempty"`
}

// TransferRefused records that the provider refused an order, which is sent again. The payout is
// SUBMITTED, also if it was UNKNOWN while the query after the refusal failed.
type TransferRefused struct {
	Payout  string `json:"payout_no"`
	Money   Money  `json:"money"`
	Rail    string `json:"rail"`
	Attempt int    `json:"attempt,omitempty"` // absent if the provider has the transfer, and refuses to go on with it
	Cause   Cause  `json:"cause,omitempty"`   // payee, payee_limit, amount, funds, settings or limit; absent if unknown
	Code    string `json:"code"`
	Why     string `json:"why,omitempty"` // with the provider's own sentence, without personal data
	// Until is the time from which a refusal fails the payout. It is absent if attempt is.
	Until time.Time `json:"until,omitzero"`
	// Again is set if the previous refusal had the same cause, which people have been told of.
	Again bool `json:"again,omitempty"`
}

// RetryTransfer is issued by the dispatcher before it sends an order again. Only a new
// TransferRetried allows it to. If every order was refused, the retry is judged like a late submission:
// it waits while the merchant is held back, and the payout fails if it must no longer be paid.
type RetryTransfer struct {
	Payout   string `json:"payout_no"`
	Transfer int    `json:"transfer,omitempty"` // same as in RecordPaid
	Attempt  int    `json:"attempt"`            // number of the new attempt
	Settings string `json:"settings,omitempty"` // identify the credentials, if they choose the paying account
	Found    bool   `json:"found,omitempty"`    // a query has found the transfer, in spite of the refusals
	Closed   bool   `json:"closed,omitempty"`   // the rail takes no new payouts of this merchant

	// AfterRefusals asks the ledger to look the order up. Other retries do not depend on it.
	AfterRefusals bool        `json:"-"`
	Order         *OrderFacts `json:"-"` // as it is now
	OrderMissing  bool        `json:"-"` // its source no longer has it
}

// TransferRetried is stored durably before an order is sent again after a refusal, or by another node.
type TransferRetried struct {
	Payout  string `json:"payout_no"`
	Rail    string `json:"rail"`
	Attempt int    `json:"attempt"` // from 2; PayoutSubmitted is the first
	// Settings identify the credentials that it is sent with, in place of those of PayoutSubmitted.
	Settings string `json:"settings,omitempty"`
	// InDoubt is set if an earlier attempt may have been accepted. Later attempts are not recorded.
	InDoubt bool `json:"in_doubt,omitempty"`
}

func (c RecordRefused) spec() spec {
	return spec{name: "RecordRefused", kind: outcome, payout: c.Payout}
}

func (c RetryTransfer) spec() spec {
	return spec{name: "RetryTransfer", kind: ordinary, payout: c.Payout}
}

func (c RecordRefused) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := cmp.Or(checkID("code", c.Code, MaxReferenceBytes), checkText("why", c.Why, MaxWhyChars), c.Cause.check()); err != nil {
		return nil, err
	}
	p, failures := m.dispatched(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if !p.atRail() || p.otherTransfer(c.Transfer, "") > 0 {
		return nil, nil
	}
	a := p.AttemptsSoFar()
	refused := TransferRefused{
		Payout: p.No, Money: p.Money, Rail: p.Rail, Attempt: c.Attempt, Cause: c.Cause, Code: c.Code, Why: c.Why,
		Again: a.Code != "" && a.Cause == c.Cause,
	}
	isNews := !a.InDoubt || !refused.Again
	switch {
	case c.Attempt == 0 && p.State == Submitted && isNews:
	case c.Attempt == a.Last && !a.Refused && p.withoutTransfer():
		refused.Until = cmp.Or(a.Until, meta.EffectiveAt.Add(retryWindow))
	default:
		return nil, nil
	}
	return []Event{refused}, nil
}

func (c RetryTransfer) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkText("settings", c.Settings, MaxSettingsBytes); err != nil {
		return nil, err
	}
	p, failures := m.dispatched(c.Payout, meta)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	a := p.AttemptsSoFar()
	retried := TransferRetried{Payout: p.No, Rail: p.Rail, Attempt: c.Attempt}
	switch {
	case !p.atRail() || p.otherTransfer(c.Transfer, "") > 0 || a.InDoubt || c.Attempt != a.Last+1:
		return nil, nil
	case c.Found || !p.AllRefused():
		retried.InDoubt = true
	case p.isClosed(): // it was closed while an order was on its way
		return m.stopRefused(p, meta.EffectiveAt), nil
	case m.superseded(p), c.Closed:
		return RecordFailed{Code: a.Code, Why: a.Why, Cause: a.Cause}.fail(m, p, meta.EffectiveAt), nil
	case m.HeldBackBy() != nil:
		return nil, nil
	default:
		if rule, why := m.forbidsRetry(p, meta, c.Order, c.OrderMissing); rule != "" {
			return RecordFailed{Code: string(rule), Why: why, Cause: CauseStopped}.fail(m, p, meta.EffectiveAt), nil
		}
		retried.Settings = c.Settings
	}
	return []Event{retried}, nil
}

// forbidsRetry returns the rule that a submitted payout no longer passes, or "".
func (m *Merchant) forbidsRetry(p *Payout, meta Meta, order *OrderFacts, missing bool) (_ Rule, why string) {
	failures := m.reevaluate(atLateSubmission, p, meta, order, nil).withMissingOrder(p, missing).failures
	if len(failures) == 0 {
		return "", ""
	}
	f := failures[0]
	switch {
	case f.isAboutGap():
		return f.Rule, "not sent again, because a restore may have lost its closing or its replacement"
	case f.Rule == RuleReplacementAtRisk && f.Name == riskLost:
		return f.Rule, "not sent again, because " + f.Earlier + ", which a restore lost, may have replaced it"
	}
	return f.Rule, "not sent again, because it no longer passes the rules"
}

// MayResend reports whether an order whose outcome is unknown may be sent again under its reference. The
// payouts of its promise must be in memory.
func (m *Merchant) MayResend(p *Payout) bool {
	s := m.strangerOf(p)
	accepted := slices.Contains(Each(p.clearance().Granted), s.failure())
	toStranger := s.Finding != "" && !accepted
	// The approver of a replacement accepted that the provider may have this order, not that it is sent anew.
	replaced := m.PromiseOf(p).has(func(other *Payout) bool { return other.Began > p.Began && other.Approved })
	heldBack := p.State == Unknown && m.HeldBackBy() != nil
	paused := heldBack || m.Service == ServiceIsSuspended // also an order that has only waited for its backup
	return !p.isClosed() && !toStranger && !replaced && !paused && !m.superseded(p) && !m.candidateOf(p).stoppedByGap()
}

// RuleAgainstRetry returns the first rule of a retry that a submitted payout fails, or "". It is for an
// order that had no answer, whose retry is not recorded. What c reads must be in memory.
func (m *Merchant) RuleAgainstRetry(c RetryTransfer, at time.Time) Rule {
	p := m.openPayout(c.Payout)
	if p == nil {
		return RulePayoutStateForbidden
	}
	rule, _ := m.forbidsRetry(p, Meta{EffectiveAt: at}, c.Order, c.OrderMissing)
	return rule
}

// dispatched is the payout of a report that only the dispatcher can make, or why it is refused.
func (m *Merchant) dispatched(no string, meta Meta) (*Payout, []Failure) {
	if failures := m.only(meta, RoleProcessor); failures != nil {
		return nil, failures
	}
	return m.payout(no)
}

// superseded reports whether another payout of the promise is received, or has taken p's place. One that has
// ended still does if it corrected the account.
func (m *Merchant) superseded(p *Payout) bool {
	return m.PromiseOf(p).has(func(other *Payout) bool {
		stands := other.IsOpen() || other.account().key() != p.account().key()
		replaces := other.Began > p.Began && stands
		return other.isReceived() || replaces
	})
}

func (e TransferRefused) spec() eventSpec { return eventSpec{"TransferRefused", 1, e.Payout, none} }
func (e TransferRetried) spec() eventSpec { return eventSpec{"TransferRetried", 1, e.Payout, none} }

func (e TransferRefused) apply(m *Merchant, _ Meta) {
	p := m.findPayout(e.Payout)
	a := p.AttemptsSoFar()
	a.Refused, a.InDoubt = e.Attempt > 0, e.Attempt == 0
	a.Cause, a.Code, a.Why, a.Until = e.Cause, e.Code, e.Why, e.Until
	p.Attempts, p.State = &a, Submitted
}

func (e TransferRetried) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	a := p.AttemptsSoFar()
	a.Last, a.Refused, a.InDoubt = e.Attempt, false, e.InDoubt
	if e.InDoubt { // the provider may have gone on since
		a.Cause, a.Code, a.Why, a.Until = "", "", "", time.Time{}
	} else {
		a.SentAt, a.Settings = meta.EffectiveAt, e.Settings
		p.ChangedAt = meta.EffectiveAt // a lock, and the customer's time to confirm, begin with this order
	}
	p.Attempts = &a
}
