package domain

import (
	"strconv"
	"time"
)

// SMSChallengeIssued starts verification through the requester's phone. The code is
// derived (see Challenge), bound to the payout, amount and payee, and valid once. A new
// challenge invalidates the previous one.
type SMSChallengeIssued struct {
	Payout    string    `json:"payout_no"`
	Challenge string    `json:"challenge"`
	Send      int       `json:"send"`
	Phone     string    `json:"phone"` // pseudonym
	Digits    int       `json:"digits"`
	ExpiresAt time.Time `json:"expires_at"`

	// Where several payouts share the code, each has this event with the same
	// challenge. That of the first says what the code is for, and the others name it.
	Others  *[]string `json:"others,omitempty"`
	Total   *Money    `json:"total,omitempty"`   // total of all payouts that share the code
	Binding string    `json:"binding,omitempty"` // see Binding; also of a single payout to an account
	First   string    `json:"first_payout_no,omitempty"`

	// Cover is how much the code also covers, if the session that requested the payout enters it.
	Cover *CoverLimit `json:"cover,omitempty"`
}

// ChallengeID is a pure function of the payout and which code of it this is.
func ChallengeID(payout string, send int) string { return payout + "-" + strconv.Itoa(send) }

// issueChallenge asks the account's phone.
func issueChallenge(m *Merchant, payout string, send int, a *Account, at time.Time) SMSChallengeIssued {
	policy := &m.Adopted.Policy
	return SMSChallengeIssued{
		Payout: payout, Challenge: ChallengeID(payout, send), Send: send,
		Phone: a.Phone.Pseudonym, Digits: policy.smsDigits(), ExpiresAt: at.Add(policy.smsLife()),
	}
}

// noChallenge is what all payouts have that were never asked for a code: most are
// not, and a third of a payout's memory would be its challenge. Nobody writes to it.
var noChallenge = &Challenge{}

// texted counts the payout's codes so far that may have gone out.
func (c *Challenge) texted() int {
	if c.ID == "" || !c.mayGoOut() {
		return c.Texted
	}
	return c.Texted + 1
}

// mayGoOut tells whether the code is on its way or may be: not one that no provider took.
func (c *Challenge) mayGoOut() bool { return c.Sent || !c.SendFailed }

// challenge is the payout's own one, to be changed.
func (p *Payout) challenge() *Challenge {
	if p.Challenge == noChallenge || p.Challenge == nil {
		p.Challenge = &Challenge{}
	}
	return p.Challenge
}

func (e SMSChallengeIssued) spec() eventSpec {
	return eventSpec{"SMSChallengeIssued", 1, e.Payout, none}
}

func (e SMSChallengeIssued) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	p.Challenge = &Challenge{
		ID: e.Challenge, Send: e.Send, Texted: p.Challenge.texted(), Phone: e.Phone, Digits: e.Digits, IssuedAt: meta.EffectiveAt, ExpiresAt: e.ExpiresAt,
		Common: e.common(m),
	}
	if p.Clearance != nil {
		c := *p.Clearance
		if c.Offer = (CoverLimit{}); e.Cover != nil {
			c.Offer = *e.Cover
		}
		p.setClearance(c)
	}
	p.change(AwaitingSMS, meta.EffectiveAt)
	m.setDeadline(p, meta.EffectiveAt.Add(m.Adopted.Policy.expireSMS()))
}
