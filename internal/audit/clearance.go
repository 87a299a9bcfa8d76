package audit

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// cover is what an account's latest code still covers.
type cover struct {
	challenge, session string
	total, used        int64
	from, until        time.Time
}

// coverLimit is the owner's setting, within the policy.
func (b *book) coverLimit() (total int64, life time.Duration) {
	if b.policy.SMSCoverMax == nil {
		return 0, 0
	}
	minutes := min(b.covers.Minutes, cmp.Or(b.policy.SMSCoverMinutesMax, domain.DefaultSMSCoverMinutesMax))
	return min(b.covers.Total.Minor, b.policy.SMSCoverMax.Minor), time.Duration(minutes) * time.Minute
}

// takeClearance folds an event that opens or ends covers, and reports whether it was one.
func (b *book) takeClearance(s *step, body domain.Event) bool {
	switch v := body.(type) {
	case domain.SMSCoverSet:
		b.covers = v.CoverLimit
		for _, a := range b.accounts {
			a.cover = nil
		}
	case domain.PermissionsGranted:
		a := b.account(v.Agent)
		if slices.ContainsFunc(a.permissions, func(p string) bool { return !slices.Contains(v.Permissions, p) }) {
			a.cover = nil
		}
		a.permissions = v.Permissions
	case domain.SMSCoverOpened:
		b.openCover(s, v)
	default:
		return false
	}
	return true
}

// openCover checks that a verified code opens no more than its SMS stated.
func (b *book) openCover(s *step, v domain.SMSCoverOpened) {
	p := b.payout(s, I5, v.Payout)
	if p == nil {
		return
	}
	at := s.meta.EffectiveAt
	switch {
	case !p.confirmed || p.challenge != v.Challenge || v.Session == "" || v.Session != p.session:
		s.fail(I5, "code %s opens a cover, but the session that requested payout %s did not enter it", v.Challenge, v.Payout)
	case p.offer == nil || v.Total.Minor > p.offer.Total.Minor || v.ExpiresAt.Sub(at) > time.Duration(p.offer.Minutes)*time.Minute:
		s.fail(I5, "code %s opens a cover that exceeds what its SMS stated", v.Challenge)
	}
	a := b.account(p.account)
	if a.cover == nil {
		a.cover = map[bool]*cover{}
	}
	a.cover[domain.IsNamedSession(v.Session)] = &cover{v.Challenge, v.Session, v.Total.Minor, p.minor, at, v.ExpiresAt}
}

// askCover checks that the code that a request names still covers it.
func (b *book) askCover(s *step, p *payout, a *account, v *domain.PayoutRequested) {
	c, why := a.cover[domain.IsNamedSession(v.Session)], ""
	if c != nil {
		c.used += p.minor
	}
	switch total, life := b.coverLimit(); {
	case c == nil || c.challenge != v.Cover:
		why = "the account has no such cover"
	case c.session != v.Session:
		why = "another session entered the code"
	case c.used > min(c.total, total):
		why = "the covered payouts total " + b.money(c.used)
	case !p.at.Before(c.until) || p.at.Sub(c.from) >= life:
		why = "the cover has expired"
	case v.PayeeOrigin() == domain.PayeeReplaced:
		why = "it replaces the account of its order"
	case v.PayeeOrigin() == domain.PayeeAdded && domain.IsNamedSession(v.Session):
		why = "a backend's session names an account that is not on its order"
	default:
		return
	}
	s.fail(I5, "payout %s is treated as covered by code %s, but %s", v.Payout, v.Cover, why)
}

// checkApprover checks an approval by a supervisor or by the requester.
func (b *book) checkApprover(s *step, p *payout, v domain.PayoutApproved) {
	by, mode := s.meta.Actor, b.policy.OwnerSelfApproval
	automated := b.account(p.account).approver != ""
	switch {
	case by.Role == domain.RoleAgent:
		named := cmp.Or(b.account(p.account).approver, by.ID) // any supervisor approves for a person
		if v.Self || p.account == "" || p.account == by.ID || named != by.ID || !slices.Contains(b.account(by.ID).permissions, domain.PermissionApprove) {
			s.fail(I4, "agent %s approves payout %s without the right to", by.ID, v.Payout)
		}
		ceiling, quota := b.policy.SupervisorApprovalMax, b.account(by.ID).quota
		disabled := ceiling != nil && quota != nil && !quota.Enabled
		if disabled || above(p.minor, ceiling) {
			s.fail(I4, "agent %s approves payout %s, which supervisor_approval_max leaves to the owner", by.ID, v.Payout)
		}
	case v.Self:
		sole := p.administrator == domain.AdministratorSole || p.phase == awaitingApproval // up to 0.5.0, only a request records it
		if v.Administrator != "" {
			sole = v.Administrator == domain.AdministratorSole
		}
		if p.account != "" && !automated || mode != domain.SelfApprovalAlways && (mode != domain.SelfApprovalSole || !sole) {
			s.fail(I4, "payout %s is approved by its requester, which the policy does not allow", v.Payout)
		}
	case by.Role == domain.RoleOwner && p.facts != nil:
		if p.account == "" || automated && slices.ContainsFunc(v.Excess, excess{domain.RuleOrderAmountExceeded, anyLimit}.is) {
			s.fail(I4, "the owner approves payout %s, which the owner or the owner's program requested", v.Payout)
		}
	}
}

// reviewSuffices reports whether a request may skip the approval of its account.
func (b *book) reviewSuffices(p *payout, v *domain.PayoutRequested, others int) bool {
	mayBeExempt := b.typed && b.account(p.account).approver == "" // never an automated agent's
	if p.exempt && !mayBeExempt {
		return false
	}
	return v.Order != nil && v.Account != nil && v.Account.Origin == domain.PayeeAdded && b.reviewable(p, others) &&
		(v.Review != "" || v.Confirm == domain.ConfirmByApproval) // an approval for another limit replaces the review
}

// reviewable reports whether a payout is small enough for a review. others is the number of other
// customers that its account has collected for.
func (b *book) reviewable(p *payout, others int) bool {
	o, _ := b.orders.get(p.order)
	limit := b.policy.PayeeReviewMax
	return limit != nil && others == 0 && p.minor <= limit.Minor && (b.unsure || o.minor <= limit.Minor)
}
