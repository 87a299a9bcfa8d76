package domain

import "time"

// ResendSMS requests a new verification code and invalidates the previous one, even if it
// was locked or expired. Retrying the delivery of the same code is up to the sender and
// needs no command. A phone also has rate limits across merchants, which are checked when
// the code is sent (CountPhoneSend).
//
// One code can cover up to MaxCodePayouts payouts of one phone. Without Payouts, the new
// code covers this payout and all others still awaiting the same code.
type ResendSMS struct {
	Payout string `json:"payout_no"`
	// Payouts lists exactly the payouts that the code covers, including Payout.
	Payouts *[]string `json:"payouts,omitempty"`
}

func (c ResendSMS) spec() spec {
	return spec{name: "ResendSMS", kind: underPolicy, payout: c.Payout, others: Each(c.Payouts)}
}

func (c ResendSMS) decide(m *Merchant, meta Meta) ([]Event, error) {
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if !m.actsFor(meta.Actor, p) {
		return refuse(c, c.Payout, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
	}
	if !p.awaitsCode() {
		return refuse(c, c.Payout, p.wrongState()), nil
	}
	if err := checkPayouts(c.Payout, Each(c.Payouts)); err != nil {
		return nil, err
	}
	group, _ := m.Sharing(p)
	if len(Each(c.Payouts)) > 0 {
		group = group[:0:0]
	}
	for _, no := range Each(c.Payouts) {
		q, failures := m.payout(no)
		switch {
		case failures != nil:
			return refuse(c, no, failures...), nil
		case !q.awaitsCode():
			return refuse(c, no, q.wrongState()), nil
		}
		group = append(group, q)
	}
	r := m.request(&meta, nil)
	for i, q := range group {
		if !m.actsFor(meta.Actor, q) {
			return refuse(c, q.No, Failure{Rule: RulePermissionMissing, Name: meta.Actor.String()}), nil
		}
		if m.confirmer(q).Phone.Pseudonym != m.confirmer(p).Phone.Pseudonym {
			return nil, &Invalid{"payouts", p.No + " and " + q.No + " are confirmed by different phones"}
		}
		r.checkResend(q)
		if i == 0 || q.By != group[i-1].By {
			r.failures = append(r.failures, m.reevaluate(atResend, q, meta, nil, nil).failures...)
		}
	}
	if r.failures != nil {
		return refuse(c, c.Payout, latest(r.failures)...), nil
	}
	return issueTogether(m, group, r.at), nil
}

// awaitsCode tells whether a code may be asked for: also of a payout of a batch that
// has none yet.
func (p *Payout) awaitsCode() bool { return p.State == AwaitingSMS || p.State == Requested }

// checkResend: not too soon, not too often, and not before the phone's limits
// allow the next message.
func (r *request) checkResend(p *Payout) {
	c, phone := p.Challenge, r.m.confirmer(p).Phone.Pseudonym
	r.checkApproverPhone(p)
	// The wait is for a text that may be on its way: not one that no provider took, nor one to
	// another phone.
	onItsWay := c.Phone == phone && c.mayGoOut()
	if wait := time.Duration(r.policy.SMSResendSeconds) * time.Second; onItsWay && r.at.Sub(c.IssuedAt) < wait {
		r.fail(Failure{
			Rule: RuleSMSResendTooSoon, Name: "sms_resend_seconds", ResetsAt: c.IssuedAt.Add(wait),
		})
	}
	if limit, used := r.policy.SMSSendsMax, c.texted(); limit > 0 && used >= limit {
		r.fail(Failure{
			Rule: RuleSMSLimitExceeded, Name: "sms_sends_max", Unit: UnitSends,
			Limit: itoa(limit), Used: itoa(used), Asked: "1",
		})
	}
	if r.at.Before(c.RetryAt) {
		r.fail(Failure{Rule: RuleSMSLimitExceeded, Name: "phone", Unit: UnitSends, Asked: "1", ResetsAt: c.RetryAt})
	}
	if f, ok := r.phoneFailures(phone); !ok {
		r.fail(f)
	}
}
