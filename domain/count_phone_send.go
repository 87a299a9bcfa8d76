package domain

import (
	"slices"
	"time"
)

// CountPhoneSend counts one message against a phone's hourly and daily rate limits, which
// apply across all merchants. The sender issues it before sending, with the limits of the
// merchant's policy (0 for none), and sends only if it is accepted.
type CountPhoneSend struct {
	Merchant  string `json:"merchant"`
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
	HourMax   int    `json:"hour_max,omitempty"` // maximum messages in any 60 minutes
	DayMax    int    `json:"day_max,omitempty"`  // maximum messages in any 24 hours
}

// PhoneSendCounted records, in the phone's stream, a message that counts toward its rate
// limits.
type PhoneSendCounted struct {
	Merchant  string `json:"merchant"`
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
}

// UncountPhoneSend reverses CountPhoneSend for a message that no provider accepted.
type UncountPhoneSend struct {
	Merchant  string `json:"merchant"`
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
}

// PhoneSendUncounted records, in the phone's stream, that a counted message was not sent.
type PhoneSendUncounted struct {
	Merchant  string `json:"merchant"`
	Payout    string `json:"payout_no"`
	Challenge string `json:"challenge"`
}

// PhoneSend is one message to a phone in the last 24 hours.
type PhoneSend struct {
	Challenge string
	At        time.Time
}

func (CountPhoneSend) spec() spec {
	return spec{name: "CountPhoneSend", kind: ordinary, stream: toPhone, opensStream: true}
}

func (UncountPhoneSend) spec() spec {
	return spec{name: "UncountPhoneSend", kind: ordinary, stream: toPhone}
}

// decide counts a challenge once, however often its sending is retried.
func (c CountPhoneSend) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("challenge", c.Challenge, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if c.HourMax < 0 || c.DayMax < 0 {
		return nil, &Invalid{"hour_max", "must not be negative, and neither must day_max"}
	}
	if !sends(meta) {
		return refuse(c, c.Payout, Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	if m.countedSend(c.Challenge) >= 0 {
		return nil, nil
	}
	var failures []Failure
	failures = appendWindow(failures, m.PhoneSends, "sms_phone_hour_max", c.HourMax, time.Hour, meta.EffectiveAt)
	failures = appendWindow(failures, m.PhoneSends, "sms_phone_day_max", c.DayMax, day24, meta.EffectiveAt)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	return []Event{PhoneSendCounted{Merchant: c.Merchant, Payout: c.Payout, Challenge: c.Challenge}}, nil
}

// sends tells who may change what is counted.
func sends(meta Meta) bool { return meta.Actor.Role == RoleSender || meta.Actor.Role == RolePlatform }

// countedSend is the place of a challenge in PhoneSends; -1 for none.
func (m *Merchant) countedSend(challenge string) int {
	return slices.IndexFunc(m.PhoneSends, func(s PhoneSend) bool { return s.Challenge == challenge })
}

func (c UncountPhoneSend) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkID("challenge", c.Challenge, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if !sends(meta) {
		return refuse(c, c.Payout, Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	if m.countedSend(c.Challenge) < 0 {
		return nil, nil
	}
	return []Event{PhoneSendUncounted(c)}, nil
}

func (PhoneSendUncounted) spec() eventSpec { return eventSpec{"PhoneSendUncounted", 1, "", none} }
func (PhoneSendCounted) spec() eventSpec   { return eventSpec{"PhoneSendCounted", 1, "", none} }

func (e PhoneSendUncounted) apply(m *Merchant, _ Meta) {
	if i := m.countedSend(e.Challenge); i >= 0 {
		m.PhoneSends = slices.Delete(m.PhoneSends, i, i+1)
	}
}

// appendWindow adds a failure if one more send would be more than limit in the
// window that ends now.
func appendWindow(failures []Failure, sends []PhoneSend, name string, limit int, window time.Duration, now time.Time) []Failure {
	if limit == 0 {
		return failures
	}
	first := len(sends) // of those in the window
	for first > 0 && sends[first-1].At.After(now.Add(-window)) {
		first--
	}
	used := len(sends) - first
	if used < limit {
		return failures
	}
	return append(failures, Failure{
		Rule: RuleSMSLimitExceeded, Name: name, Unit: UnitSends, Limit: itoa(limit), Used: itoa(used), Asked: "1",
		ResetsAt: sends[len(sends)-limit].At.Add(window),
	})
}

// A phone without limits would gather sends without bound, so no more than
// maxPhoneSends are kept: more than any policy's limit (see Validate).
const maxPhoneSends = 1_000

func (e PhoneSendCounted) apply(m *Merchant, meta Meta) {
	sends := append(m.PhoneSends, PhoneSend{e.Challenge, meta.EffectiveAt})
	drop := 0
	for !sends[drop].At.After(meta.EffectiveAt.Add(-day24)) || len(sends)-drop > maxPhoneSends {
		drop++
	}
	m.PhoneSends = sends[drop:]
}
