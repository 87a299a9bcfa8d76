package domain

import "time"

// SealStatement closes a day in a merchant's books. It ties the balances at a revision to
// the hash of the whole log, so that neither can be changed later without the other. The
// clock issues it once for each completed day; it skips days without activity.
type SealStatement struct {
	Day string `json:"day"` // on the merchant's calendar
	// The hash of the log up to Position, as a string of at most 128 bytes, computed by the
	// caller. The domain treats it as opaque.
	Head     string `json:"head"`
	Position int64  `json:"position"`
	// Early allows sealing the current day. What is booked afterwards is covered by the next seal.
	Early bool `json:"early,omitempty"`
}

// StatementSealed ties a merchant's balances for a day to the hash of the log. The totals
// are as of Revision, the last event before this one, so they include activity between the
// end of the day and the seal.
type StatementSealed struct {
	Day       string `json:"day"`
	Revision  int64  `json:"revision"`
	Head      string `json:"head"`
	Position  int64  `json:"position"`
	Available Money  `json:"available"`
	Held      Money  `json:"held"`
	Credited  Money  `json:"credited"`
	Debited   Money  `json:"debited"`
	Paid      Money  `json:"paid"`
	Returned  Money  `json:"returned"`
	Arrears   Money  `json:"arrears"`
	Owed      Money  `json:"owed,omitzero"`          // amount that the wallet owes
	Open      int    `json:"open_payouts,omitempty"` // number of open payouts
	Counts    Counts `json:"counts"`
	Early     bool   `json:"early,omitempty"` // the day was not over, so the next seal covers the rest of it
	// Unsealed is set if there was activity after the day: the time from which the next seal is due.
	Unsealed time.Time `json:"unsealed_since,omitzero"`
}

// Seal is the last one of a merchant.
type Seal struct {
	Day   string    `json:",omitempty"` // that is sealed; earlier ones are sealed with it
	Since time.Time `json:",omitzero"`  // effective time of the first event behind the seal; zero: there is none
}

func (SealStatement) spec() spec        { return spec{name: "SealStatement", kind: ordinary} }
func (c SealStatement) stable() Command { c.Head, c.Position = "", 0; return c }

func (c SealStatement) decide(m *Merchant, meta Meta) ([]Event, error) {
	if _, err := time.Parse(time.DateOnly, c.Day); err != nil {
		return nil, &Invalid{"day", "is not a date, such as 2026-03-02"}
	}
	if err := checkID("head", c.Head, MaxReferenceBytes); err != nil {
		return nil, err
	}
	if c.Position <= 0 {
		return nil, &Invalid{"position", "must be greater than zero"}
	}
	if failures := m.only(meta, RoleClock, RolePlatform, RoleFinance); failures != nil {
		return refuse(c, "", failures...), nil
	}
	zone := meta.Zone
	if zone == nil {
		zone = time.UTC
	}
	early := c.Early && c.Day == meta.Day(meta.EffectiveAt)
	ends := Use{Period: c.Day}.ends(zone)
	if meta.EffectiveAt.Before(ends) && !early {
		return refuse(c, "", Failure{Rule: RuleDayNotOver, Name: c.Day, ResetsAt: ends}), nil
	}
	idle := m.Sealed.Since.IsZero() || meta.Day(m.Sealed.Since) > c.Day
	if c.Day <= m.Sealed.Day || idle && meta.Actor.Role == RoleClock {
		return nil, nil
	}
	w, money := &m.Wallet, func(minor int64) Money { return Money{minor, m.Profile.Currency} }
	sealed := StatementSealed{
		Day: c.Day, Revision: m.Rev, Head: c.Head, Position: c.Position,
		Available: money(w.Available), Held: money(w.Held), Credited: money(w.Credited), Debited: money(w.Debited),
		Paid: money(w.Paid), Returned: money(w.Returned), Arrears: money(m.Arrears), Open: m.OpenPayouts, Counts: m.Counts, Early: early,
	}
	if w.Owed > 0 {
		sealed.Owed = money(w.Owed)
	}
	if idle {
		sealed.Unsealed = m.Sealed.Since
	} else if !m.At.Before(ends) {
		sealed.Unsealed = ends.UTC()
	}
	return []Event{sealed}, nil
}

// SealDue is the day that SealStatement can be given for now: the last one that
// is over, if something happened by then that is not sealed. A nil zone is UTC.
func (m *Merchant) SealDue(now time.Time, zone *time.Location) (day string, ok bool) {
	if zone == nil {
		zone = time.UTC
	}
	if !m.Registered || m.Sealed.Since.IsZero() {
		return "", false
	}
	y, month, d := now.In(zone).Date()
	day = time.Date(y, month, d-1, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
	return day, day > m.Sealed.Day && m.Sealed.Since.In(zone).Format(time.DateOnly) <= day
}

func (StatementSealed) spec() eventSpec { return eventSpec{"StatementSealed", 1, "", none} }

func (e StatementSealed) apply(m *Merchant, _ Meta) { m.Sealed = Seal{Day: e.Day, Since: e.Unsealed} }
