package domain

import (
	"strings"
	"time"
)

// A cover lets one verification code stand for further payouts of the session that entered
// it, up to a total and for a limited time. The policy bounds both, and the owner sets them.

// NamedSession starts the PayoutTerms.Session of a session that a backend names for its user. Any
// other is a login's.
const NamedSession = "named:"

// CoverLimit is how much one code may cover. The zero value is no cover.
type CoverLimit struct {
	Total   Money `json:"total"`   // of all covered payouts, including the one that the code was sent for
	Minutes int   `json:"minutes"` // how long the cover lasts after the code is entered
}

// SetSMSCover sets how much one code may cover; a total of zero turns covers off. Only the owner
// can set it, up to the policy's sms_cover_max and sms_cover_minutes_max.
type SetSMSCover struct {
	CoverLimit
}

// SMSCoverSet is the result of SetSMSCover. It ends all open covers.
type SMSCoverSet SetSMSCover

// SMSCoverOpened records that a verified code covers further payouts of one session. It replaces
// the account's previous cover of the same kind: that of a login, or that of a named session.
type SMSCoverOpened struct {
	Payout    string    `json:"payout_no"`
	Challenge string    `json:"challenge"`
	Session   string    `json:"session"` // as in the request
	Total     Money     `json:"total"`   // of all covered payouts, including this one
	ExpiresAt time.Time `json:"expires_at"`
}

// Cover is an account's latest cover. A value is replaced, never changed.
type Cover struct {
	Challenge, Session  string
	Total, Used         int64 // minor units; a payout that fails does not give its amount back
	OpenedAt, ExpiresAt time.Time
}

// IsNamedSession reports whether a backend has named a PayoutTerms.Session.
func IsNamedSession(session string) bool { return strings.HasPrefix(session, NamedSession) }

// coverOf is where the account has its cover for that kind of session. It has one of each kind, so that a
// person can work in the console and behind a backend.
func (a *Account) coverOf(session string) **Cover {
	if IsNamedSession(session) {
		return &a.NamedCover
	}
	return &a.Cover
}

func (a *Account) endCovers() { a.Cover, a.NamedCover = nil, nil }

func (SetSMSCover) spec() spec { return spec{name: "SetSMSCover", kind: underPolicy} }

func (c SetSMSCover) decide(m *Merchant, meta Meta) ([]Event, error) {
	if err := checkMoney("total", c.Total, m.Profile.Currency); err != nil {
		return nil, err
	}
	if c.Total.Minor == 0 {
		c.Minutes = 0
	} else if c.Minutes < 1 {
		return nil, &Invalid{"minutes", "must be at least 1"}
	}
	if failures := m.ownerOnly(meta); failures != nil {
		return refuse(c, "", failures...), nil
	}
	switch most := m.Adopted.Policy.coverMax(m.Profile.Currency); {
	case c.Total.Minor > most.Total.Minor:
		return refuse(c, "", Failure{
			Rule: RuleLimitAbovePolicy, Name: "sms_cover_max", Unit: string(most.Total.Currency), Limit: most.Total.Amount(), Asked: c.Total.Amount(),
		}), nil
	case c.Minutes > most.Minutes:
		return nil, &Invalid{"minutes", "must be at most " + itoa(most.Minutes) + ", the policy's sms_cover_minutes_max"}
	case c.Total.Minor == m.CoverLimit.Total.Minor && c.Minutes == m.CoverLimit.Minutes:
		return nil, nil
	}
	return []Event{SMSCoverSet(c)}, nil
}

// coverMax is the most that an owner can set.
func (p *Policy) coverMax(c Currency) CoverLimit {
	if p.SMSCoverMax == nil {
		return CoverLimit{Total: Money{0, c}}
	}
	return CoverLimit{*p.SMSCoverMax, orDefault(p.SMSCoverMinutesMax, DefaultSMSCoverMinutesMax)}
}

func (l CoverLimit) within(o CoverLimit) CoverLimit {
	return CoverLimit{Money{min(l.Total.Minor, o.Total.Minor), l.Total.Currency}, min(l.Minutes, o.Minutes)}
}

func (l CoverLimit) ends(from time.Time) time.Time {
	return from.Add(time.Duration(l.Minutes) * time.Minute)
}

// coverLimit is the owner's setting as far as the policy still allows it.
func (m *Merchant) coverLimit() CoverLimit {
	return m.CoverLimit.within(m.Adopted.Policy.coverMax(m.Profile.Currency))
}

// SMSCover is how much one code may cover: the owner's setting, as far as the policy allows it.
func (m *Merchant) SMSCover() CoverLimit { return m.coverLimit() }

// coverOffer is what the code for a payout of this amount covers, or nil. The SMS states it, so a
// cover never exceeds it. A new phone gets none for as long as it gets no exemption.
func (m *Merchant) coverOffer(a *Account, session string, amount Money, at time.Time) *CoverLimit {
	if session == "" {
		return nil
	}
	limit, pause := m.coverLimit(), time.Duration(m.Adopted.Policy.SMSExemptPhoneHours)*time.Hour
	if amount.Minor >= limit.Total.Minor || !a.PhoneSince.IsZero() && at.Sub(a.PhoneSince) < pause {
		return nil
	}
	return &limit
}

// appendCover opens the cover that a verified code offered, if the session that requested the
// payout entered it.
func (m *Merchant) appendCover(events []Event, p *Payout, session string, meta *Meta) []Event {
	c := p.clearance()
	limit := c.Offer.within(m.coverLimit())
	if session != c.Session || limit.Total.Minor <= p.Money.Minor || m.account(meta.Actor) != m.spender(p.By) {
		return events
	}
	return append(events, SMSCoverOpened{Payout: p.No, Challenge: p.Challenge.ID, Session: session, Total: limit.Total, ExpiresAt: limit.ends(meta.EffectiveAt)})
}

// needsOwnCode reports whether no cover may confirm a request. Sending money away from the account that
// the order names always takes a code. In a named session any account that staff can type does, also on
// a claim link, because only the backend's word says that the person is there.
func (r *request) needsOwnCode() bool {
	t := r.terms
	if !IsNamedSession(t.Session) {
		return t.PayeeOrigin() == PayeeReplaced
	}
	staffCanClaim := t.Claim == ClaimAccount && r.policy.ClaimLinksToStaff
	return t.PayeeOrigin().NotOnOrder() || staffCanClaim
}

// covering returns the challenge whose code covers the request, or "".
func (r *request) covering() string {
	c := *r.account.coverOf(r.terms.Session)
	if c == nil || c.Session != r.terms.Session || r.needsOwnCode() {
		return ""
	}
	limit := r.m.coverLimit()
	if c.Used+r.terms.Money.Minor > min(c.Total, limit.Total.Minor) || !r.at.Before(c.ExpiresAt) || !r.at.Before(limit.ends(c.OpenedAt)) {
		return ""
	}
	return c.Challenge
}

func (a *Account) useCover(session string, minor int64) {
	if held := a.coverOf(session); *held != nil {
		cover := **held
		cover.Used += minor
		*held = &cover
	}
}

func (SMSCoverSet) spec() eventSpec      { return eventSpec{"SMSCoverSet", 1, "", none} }
func (e SMSCoverOpened) spec() eventSpec { return eventSpec{"SMSCoverOpened", 1, e.Payout, none} }

func (e SMSCoverSet) apply(m *Merchant, _ Meta) {
	m.CoverLimit = e.CoverLimit
	m.Owner.endCovers()
	for _, a := range m.Agents {
		a.endCovers()
	}
}

func (e SMSCoverOpened) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	*m.spender(p.By).coverOf(e.Session) = &Cover{
		Challenge: e.Challenge, Session: e.Session, Total: e.Total.Minor, Used: p.Money.Minor, OpenedAt: meta.EffectiveAt, ExpiresAt: e.ExpiresAt,
	}
}
