package domain

import "time"

// ExpirePayout expires an overdue payout. The clock issues it for the payouts that Due
// returns. It has no effect if it is too early or the payout has since progressed.
//
// A payout awaiting SMS expires some minutes after its last code. One that is awaiting
// approval, or authorised but not submitted, expires some hours after entering that state.
// A payout at a rail never expires: only evidence of its outcome ends it. For a failed
// payout whose locked money is overdue (ReturnAwaited), the command opens a break.
type ExpirePayout struct {
	Payout string `json:"payout_no"`
}

// PayoutExpired records an expiry and releases what PayoutRequested reserved.
type PayoutExpired struct {
	Payout string      `json:"payout_no"`
	Money  Money       `json:"money"`
	State  PayoutState `json:"state"` // state in which the payout expired
}

func (c ExpirePayout) spec() spec {
	return spec{name: "ExpirePayout", kind: ordinary, payout: c.Payout}
}

func (c ExpirePayout) decide(m *Merchant, meta Meta) ([]Event, error) {
	if failures := m.only(meta, RoleClock, RolePlatform); failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	p, failures := m.payout(c.Payout)
	if failures != nil {
		return refuse(c, c.Payout, failures...), nil
	}
	if p.Deadline.IsZero() || meta.EffectiveAt.Before(p.Deadline) {
		return nil, nil
	}
	if p.State == Failed {
		return m.returnOverdue(p, meta.EffectiveAt), nil
	}
	return []Event{PayoutExpired{Payout: p.No, Money: p.Money, State: p.State}}, nil
}

func (e PayoutExpired) spec() eventSpec {
	return eventSpec{"PayoutExpired", 1, e.Payout, declare(e, EffectStop)}
}

func (e PayoutExpired) effect() Effect { return Effect{Ends: Expired, Released: e.Money} }

func (e PayoutExpired) apply(m *Merchant, meta Meta) {
	p := m.findPayout(e.Payout)
	needsApproval := e.State == AwaitingApproval || p.Excess != nil
	if needsApproval && !p.claimed() {
		p.Unsent = unsentUnanswered
	}
	m.release(p, Expired, meta.EffectiveAt)
	m.noteUnpaid(p, e, meta.EffectiveAt)
}

func (p *Policy) expireSMS() time.Duration {
	return time.Duration(orDefault(p.ExpireSMSMinutes, DefaultExpireSMSMinutes)) * time.Minute
}

func (p *Policy) expireApproval() time.Duration {
	return time.Duration(orDefault(p.ExpireApprovalHours, DefaultExpireApprovalHours)) * time.Hour
}

func (p *Policy) expireClaim() time.Duration {
	return time.Duration(orDefault(p.ExpireClaimHours, DefaultExpireClaimHours)) * time.Hour
}

func (p *Policy) expireAuthorized() time.Duration {
	return time.Duration(orDefault(p.ExpireAuthorizedHours, DefaultExpireAuthorizedHours)) * time.Hour
}
