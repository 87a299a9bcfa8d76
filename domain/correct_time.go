package domain

import (
	"slices"
	"time"
)

// CorrectTime takes a stream back to the present after a fast clock has dated events in the future.
// It is the only command whose effective time may precede that of the last event.
type CorrectTime struct {
	OfPhone  bool           `json:"of_phone,omitempty"` // the stream is a phone's, and not a merchant's
	Revision int64          `json:"revision"`           // of the last event that Accounts covers
	Accounts []CorrectedUse `json:"accounts,omitempty"` // all that have requested a payout this month or later
}

// CorrectedUse is what an account has used once its future payouts count today.
type CorrectedUse struct {
	Agent   string   `json:"agent,omitempty"`   // empty for the owner
	Day     UseTotal `json:"day"`               // reserved and paid today
	Month   UseTotal `json:"month"`             // reserved and paid this month
	Exempt  UseTotal `json:"exempt"`            // requested without SMS today
	Vacated []string `json:"vacated,omitempty"` // future days and months that no longer count anything
}

// UseTotal is a sum of payouts.
type UseTotal struct {
	Money Money `json:"money"` // their total
	Count int   `json:"count"` // their number
}

// TimeCorrected records that effective time went back. Payouts that were dated in the future count
// towards today's limits, and SMS codes and covers from the future end.
type TimeCorrected struct {
	From     time.Time      `json:"from"`               // effective time of the previous event
	Day      string         `json:"day"`                // today, in the merchant's time zone
	Month    string         `json:"month"`              // this month
	DayStart time.Time      `json:"day_start"`          // when today began
	Accounts []CorrectedUse `json:"accounts,omitempty"` // their use from now on
	Payouts  []string       `json:"payouts,omitempty"`  // open payouts that had future times
}

// Correction is a merchant's latest TimeCorrected.
type Correction struct {
	Revision     int64
	Day          string
	At, DayStart time.Time
}

func (c CorrectTime) spec() spec {
	s := spec{name: "CorrectTime", kind: ordinary}
	if c.OfPhone {
		s.stream, s.opensStream = toPhone, true
	}
	return s
}

func (c CorrectTime) decide(m *Merchant, meta Meta) ([]Event, error) {
	if meta.Actor.Role != RolePlatform {
		return refuse(c, "", Failure{Rule: RuleRoleForbidden, Name: meta.Actor.String()}), nil
	}
	now, zone := meta.EffectiveAt, meta.Zone
	if !now.Before(m.At) {
		return nil, nil
	}
	if c.Revision != m.Rev {
		return nil, &Invalid{"revision", "is not the stream's last"}
	}
	if slices.ContainsFunc(c.Accounts, func(u CorrectedUse) bool { return u.Agent != "" && m.Agents[u.Agent] == nil }) {
		return nil, &Invalid{"accounts", "name an unknown agent"}
	}
	if zone == nil {
		zone = time.UTC
	}
	year, month, day := now.In(zone).Date()
	e := TimeCorrected{From: m.At, Day: meta.Day(now), Month: meta.Month(now), DayStart: startOfDay(year, month, day, zone), Accounts: c.Accounts}
	for p := range m.openPayouts() {
		if p.ChangedAt.After(now) || p.Challenge.IssuedAt.After(now) {
			e.Payouts = append(e.Payouts, p.No)
		}
	}
	slices.Sort(e.Payouts)
	return []Event{e}, nil
}

func (TimeCorrected) spec() eventSpec { return eventSpec{"TimeCorrected", 1, "", none} }

func (e TimeCorrected) apply(m *Merchant, meta Meta) {
	now := meta.EffectiveAt
	m.Corrected, m.MerchantDay = Correction{m.Rev, e.Day, now, e.DayStart}, Use{Period: e.Day}
	for _, u := range e.Accounts {
		a := &m.Owner
		if u.Agent != "" {
			a = m.Agents[u.Agent]
		}
		a.Day, a.Month, a.ExemptDay = u.Day.in(e.Day), u.Month.in(e.Month), u.Exempt.in(e.Day)
		m.MerchantDay.Amount += a.Day.Amount
		m.MerchantDay.Count += a.Day.Count
	}
	m.Owner.correctTime(now)
	for _, a := range m.Agents {
		a.correctTime(now)
	}
	for _, no := range e.Payouts {
		p := m.findPayout(no)
		if p.ChangedAt.After(now) && !p.Deadline.IsZero() {
			m.setDeadline(p, now.Add(p.Deadline.Sub(p.ChangedAt)))
		}
		p.Day, p.Month = min(p.Day, e.Day), min(p.Month, e.Month)
		notAfter(now, &p.RequestedAt, &p.ChangedAt)
		notAfter(now.Add(confirmWindow), &p.ConfirmBy)
		p.UnpaidAt = UnpaidAfter(e, now, p.UnpaidAt)
		if c := p.Challenge; c.IssuedAt.After(now) {
			notAfter(now, &c.IssuedAt, &c.ExpiresAt, &c.RetryAt)
		}
	}
	for i := range m.PhoneSends {
		notAfter(now, &m.PhoneSends[i].At)
	}
	m.PhoneFailures.Day, m.Sealed.Day = min(m.PhoneFailures.Day, e.Day), min(m.Sealed.Day, e.Day)
	notAfter(now, &m.Sealed.Since)
}

func (t UseTotal) in(period string) Use { return Use{period, t.Money.Minor, t.Count} }

func (a *Account) correctTime(now time.Time) {
	notAfter(now, &a.PhoneSince)
	if a.Cover != nil && a.Cover.OpenedAt.After(now) {
		a.Cover = nil
	}
	if a.NamedCover != nil && a.NamedCover.OpenedAt.After(now) {
		a.NamedCover = nil
	}
}

func notAfter(limit time.Time, times ...*time.Time) {
	for _, t := range times {
		if t.After(limit) {
			*t = limit
		}
	}
}

// window returns a customer, or a copy whose future payouts are dated at the latest correction.
// Most customers are not in memory when the time is corrected, so it is done at their next use.
func (m *Merchant) window(key string) *Customer {
	c := m.findCustomer(key)
	if c == nil || m.Corrected.Day == "" {
		return c
	}
	futureDay := c.Day.Period > m.MerchantDay.Period
	if !futureDay && len(c.since(m.At)) == 0 {
		return c
	}
	fixed := *c
	fixed.Recent = slices.Clone(c.Recent)
	for i, p := range fixed.Recent {
		if p.At.After(m.At) {
			fixed.Recent[i].At = m.Corrected.At
		}
	}
	slices.SortStableFunc(fixed.Recent, func(a, b CustomerPayout) int { return a.At.Compare(b.At) })
	if futureDay {
		fixed.Day = Use{Period: m.Corrected.Day}
		for _, p := range fixed.since(m.Corrected.DayStart.Add(-1)) {
			fixed.Day.add(m.Corrected.Day, p.Amount)
		}
	}
	return &fixed
}
