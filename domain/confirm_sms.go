package domain

import (
	"cmp"
	"slices"
	"time"
)

// ConfirmSMS submits a verification code. The ledger runs it in two steps: the attempt is
// recorded durably before the code is compared (CompareSMS).
//
// Every check that does not need the code runs before an attempt is counted: an unknown
// payout, a wrong actor or state, a locked or expired challenge, and the payout's
// rules on current facts. These refusals therefore reveal
// nothing about the code, and after a failed rule the code stays valid until it
// expires. Input with letters or of the wrong length is a validation error and does not
// count as an attempt.
//
// A code shared by several payouts (see ResendSMS) confirms all of them, whichever one is
// named. Submitting it again for another of them has no effect.
type ConfirmSMS struct {
	Payout string `json:"payout_no"`
	// Payouts, if given, must be exactly the payouts that the code was issued for.
	Payouts *[]string `json:"payouts,omitempty"`
	// Orders is what their trusted source says of the payouts' orders now. The ledger
	// looks it up; what it does not know is left as it was when the payout was asked for.
	Orders *[]*OrderFacts `json:"-"`
	Code   string         `json:"-"` // as it was typed, see TypedCode; never stored, logged or fingerprinted
	// Session is as in PayoutTerms, for the session that enters the code.
	Session string `json:"-"`
	// Administrator is as in PayoutTerms, for the owner as of now; nil if it was not looked up. A code
	// replaces an approval only if both it and the request's value allow that.
	Administrator *string `json:"-"`
}

// SMSAttempted records a confirmation attempt before the code is compared.
type SMSAttempted struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Attempt   int    `json:"attempt"`
	Day       string `json:"day"` // local date, for the daily limit on attempts per phone
}

// CompareSMS is the second step of ConfirmSMS. Only the ledger issues it, with the same
// actor. Matched is the result of the constant-time comparison. It is safe to repeat: each
// attempt gets only one result.
type CompareSMS struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Attempt   int    `json:"attempt"`
	Matched   bool   `json:"matched"`

	Orders  *[]*OrderFacts `json:"-"` // as in ConfirmSMS
	Session string         `json:"-"` // as in ConfirmSMS

	Administrator *string `json:"-"` // as in ConfirmSMS
}

// SMSConfirmed records that the code matched.
type SMSConfirmed struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Attempt   int    `json:"attempt"`
	// Order is the order as it was checked again, if it came from an order source or differs from
	// that of the request.
	Order *OrderFacts `json:"order,omitempty"`
}

// SMSChallengeLocked locks a challenge after too many wrong codes.
type SMSChallengeLocked struct {
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	Tries     int    `json:"tries"`
}

func (c ConfirmSMS) spec() spec {
	return spec{name: "ConfirmSMS", kind: underPolicy, payout: c.Payout, others: Each(c.Payouts)}
}

func (c ConfirmSMS) needsMore(m *Merchant) []ColdKey { return m.relatedByCode(c.Payout) }
func (c CompareSMS) needsMore(m *Merchant) []ColdKey { return m.relatedByCode(c.Payout) }

// relatedByCode names what is related to all payouts that a payout's code confirms.
func (m *Merchant) relatedByCode(payout string) (keys []ColdKey) {
	p := m.findPayout(payout)
	if p == nil {
		return nil
	}
	group, _ := m.Sharing(p)
	for _, q := range group {
		keys = m.appendRelated(keys, q)
	}
	return keys
}

func (c CompareSMS) spec() spec { return spec{name: "CompareSMS", kind: ordinary, payout: c.Payout} }

func (c ConfirmSMS) decide(m *Merchant, meta Meta) ([]Event, error) {
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if !m.actsFor(meta.Actor, p) {
		return refuse(c, c.Payout, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
	}
	if p.confirmedTogether() {
		return nil, nil
	}
	if err := checkPayouts(c.Payout, Each(c.Payouts)); err != nil {
		return nil, err
	}
	group, changed := m.Sharing(p)
	if changed == "" && len(Each(c.Payouts)) > 0 {
		changed = differs(Each(c.Payouts), group)
	}
	if changed != "" {
		return refuse(c, c.Payout, Failure{Rule: RuleSMSVoid, Name: changed}), nil
	}
	for _, q := range group {
		if !m.actsFor(meta.Actor, q) {
			return refuse(c, q.No, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
		}
	}
	if slices.ContainsFunc(group, m.CodePhoneChanged) {
		return refuse(c, c.Payout, Failure{Rule: RuleSMSVoid}), nil
	}
	p = group[0] // it counts the tries
	r := m.request(&meta, nil)
	defer r.done()
	if f, ok := r.codeUsable(p); !ok {
		return refuse(c, c.Payout, f), nil
	}
	if of, failures := m.refusalOfCode(group, meta, Each(c.Orders)); failures != nil {
		return refuse(c, cmp.Or(of, c.Payout), failures...), nil
	}
	if _, ok := TypedCode(c.Code, p.Challenge.Digits); !ok {
		return nil, &Invalid{"code", "must be the " + itoa(p.Challenge.Digits) + "-digit code from the SMS; no attempt was counted"}
	}
	return []Event{SMSAttempted{
		Payout: p.No, Challenge: p.Challenge.ID, Attempt: p.Challenge.Tries + 1, Day: r.day,
	}}, nil
}

func (c CompareSMS) decide(m *Merchant, meta Meta) ([]Event, error) {
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if c.Attempt < 1 || c.Attempt > MaxSMSTries {
		return nil, &Invalid{"attempt", "is not a valid attempt number"}
	}
	if p.Challenge.ID != c.Challenge { // a newer code voided this one
		return c.refuse(Failure{Rule: RuleSMSExpired}), nil
	}
	if p.Challenge.Open&(1<<c.Attempt) == 0 {
		return nil, nil // it has its answer
	}
	// As in ConfirmSMS, and before Matched is looked at, for the same reason.
	r := m.request(&meta, nil)
	defer r.done()
	if p.State != AwaitingSMS {
		return c.refuse(p.wrongState()), nil
	}
	if p.Challenge.Locked {
		return c.refuse(r.lockedFailure(p)), nil
	}
	if r.at.After(p.Challenge.ExpiresAt) {
		return c.refuse(Failure{Rule: RuleSMSExpired}), nil
	}
	group, changed := m.Sharing(p)
	if changed != "" || slices.ContainsFunc(group, m.CodePhoneChanged) {
		return c.refuse(Failure{Rule: RuleSMSVoid, Name: changed}), nil
	}
	if _, failures := m.refusalOfCode(group, meta, Each(c.Orders)); failures != nil {
		return c.refuse(failures...), nil
	}
	if c.Matched {
		events := make([]Event, 0, 2*len(group))
		for _, q := range group {
			v := m.reevaluate(atCode, q, meta, q.orderAmong(Each(c.Orders)), nil)
			events = append(events, SMSConfirmed{Payout: q.No, Challenge: c.Challenge, Attempt: c.Attempt, Order: v.order})
			events = m.appendVerified(m.appendCover(events, q, c.Session, &meta), q, v, c.Administrator, r.at)
		}
		return events, nil
	}
	tries, limit := p.Challenge.Tries, m.Adopted.Policy.smsTries()
	events := c.refuse(Failure{Rule: RuleSMSWrong, Unit: UnitTries, Limit: itoa(limit), Used: itoa(tries)})
	if tries >= limit {
		events = append(events, SMSChallengeLocked{Payout: c.Payout, Challenge: c.Challenge, Tries: tries})
	}
	return events, nil
}

// refuse answers the attempt, which is thereby done with.
func (c CompareSMS) refuse(failures ...Failure) []Event {
	return []Event{CommandRefused{
		Command: CommandName(c), Payout: c.Payout, Failures: failures, Challenge: c.Challenge, Attempt: c.Attempt,
	}}
}

// codeUsable tells whether a code may be tried at all, or why not.
func (r *request) codeUsable(p *Payout) (Failure, bool) {
	switch limit := r.policy.smsTries(); {
	case p.State != AwaitingSMS:
		return p.wrongState(), false
	case p.Challenge.Locked, p.Challenge.Tries >= limit:
		return r.lockedFailure(p), false
	case r.at.After(p.Challenge.ExpiresAt):
		return Failure{Rule: RuleSMSExpired}, false
	}
	return r.phoneFailures(p.Challenge.Phone)
}

// phoneFailures tells whether the phone has tries left today, or why not.
func (r *request) phoneFailures(phone string) (Failure, bool) {
	limit := r.policy.SMSPhoneFailures
	if limit == 0 {
		return Failure{}, true
	}
	used := r.m.PhoneFailures.on(r.day, phone)
	if used < limit {
		return Failure{}, true
	}
	return Failure{
		Rule: RuleSMSLimitExceeded, Name: "sms_phone_failures_max", Unit: UnitTries,
		Limit: itoa(limit), Used: itoa(used), Asked: "1", ResetsAt: Use{Period: max(r.day, r.m.PhoneFailures.Day)}.ends(r.zone),
	}, false
}

func (r *request) lockedFailure(p *Payout) Failure {
	return Failure{
		Rule: RuleSMSLocked, Unit: UnitTries,
		Limit: itoa(r.policy.smsTries()), Used: itoa(p.Challenge.Tries),
	}
}

// refusalOfCode returns why the rules refuse a code for these payouts, or nil. of names the payout if
// the cause is its own, so that the others can go on without it.
func (m *Merchant) refusalOfCode(group []*Payout, meta Meta, orders []*OrderFacts) (of string, failures []Failure) {
	for _, p := range group {
		if v := m.reevaluate(atCode, p, meta, p.orderAmong(orders), nil); v.refused {
			if len(v.failures) > len(m.reevaluate(atResend, p, meta, nil, nil).failures) {
				of = p.No
			}
			return of, v.failures
		}
	}
	return "", nil
}

func (e SMSAttempted) spec() eventSpec { return eventSpec{"SMSAttempted", 1, e.Payout, none} }
func (e SMSConfirmed) spec() eventSpec { return eventSpec{"SMSConfirmed", 1, e.Payout, none} }
func (e SMSChallengeLocked) spec() eventSpec {
	return eventSpec{"SMSChallengeLocked", 1, e.Payout, none}
}

func (e SMSAttempted) apply(m *Merchant, _ Meta) {
	p := m.findPayout(e.Payout)
	c := p.challenge()
	c.Tries = e.Attempt
	c.Open |= 1 << e.Attempt
	c.TryDay = e.Day
	m.PhoneFailures.add(e.Day, c.Phone, 1)
}

func (e SMSConfirmed) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	c := p.challenge()
	c.Open &^= 1 << e.Attempt
	if c.TryDay != "" && c.TryDay == m.PhoneFailures.Day { // of those that share a code, the first has the tries
		m.PhoneFailures.add(c.TryDay, c.Phone, -1) // it was not wrong
	}
	if c.Common != nil {
		c.Common = usedTogether
	}
	if p.Excess != nil {
		p.noteVerified(meta.EffectiveAt)
	}
}

func (e SMSChallengeLocked) apply(m *Merchant, _ Meta) {
	m.findPayout(e.Payout).challenge().Locked = true
}

// on is how many tries from the phone failed on a day. An earlier day than the
// one that is counted (see Use) counts as that one.
func (f *PhoneFailures) on(day, phone string) int {
	if day > f.Day {
		return 0
	}
	return f.Tries[phone]
}

func (f *PhoneFailures) add(day, phone string, n int) {
	if day > f.Day || f.Tries == nil {
		*f = PhoneFailures{Day: max(day, f.Day), Tries: map[string]int{}}
	}
	if f.Tries[phone] += n; f.Tries[phone] <= 0 {
		delete(f.Tries, phone)
	}
}

// life of a code, and after how many tries it is locked.
func (p *Policy) smsLife() time.Duration {
	return time.Duration(orDefault(p.SMSSeconds, DefaultSMSSeconds)) * time.Second
}
func (p *Policy) smsTries() int  { return orDefault(p.SMSTries, DefaultSMSTries) }
func (p *Policy) smsDigits() int { return orDefault(p.SMSDigits, DefaultSMSDigits) }

func orDefault(value, byDefault int) int {
	if value == 0 {
		return byDefault
	}
	return value
}
