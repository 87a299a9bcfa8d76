package sim

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// toPay are the permissions that an agent needs for a request.
var toPay = []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}

// cover is what one code still stands for.
type cover struct {
	session string
	left    int64
	until   time.Time
}

// mayPay reports whether the merchant's authorized payouts may be submitted.
func (b *books) mayPay() bool {
	saidClosed := b.policy.ClosedWalletStops && b.walletClosed
	needsWallet := b.policy.WalletRequired || saidClosed
	lacksWallet := needsWallet && !b.walletOpen
	return b.open && b.arrears == 0 && !lacksWallet
}

// judgeClearance checks and books what stands in for a code or a second person (I5).
func (b *books) judgeClearance(e domain.Event, meta domain.Meta) {
	switch e := e.(type) {
	case domain.SMSCoverSet:
		b.coverTotal = e.Total.Minor
		clear(b.covers)
	case domain.PhoneChanged:
		delete(b.covers, e.Account)
	case domain.AgentRemoved:
		delete(b.covers, e.Agent)
	case domain.SMSCoverOpened:
		p := b.payout(e.Payout, e)
		if most := b.policy.SMSCoverMax; !p.confirmed || most == nil || e.Total.Minor > min(most.Minor, b.coverTotal) {
			b.violate("I5", "%s opens a cover of %s without a code, or above the limit", p, e.Total)
		}
		b.covers[p.agent] = &cover{e.Session, e.Total.Minor - p.minor, e.ExpiresAt}
	case domain.PayoutRequested:
		if e.Cover != "" {
			b.useCover(e, meta)
		}
		b.judgeTypedAccount(e, meta)
	case domain.PayoutApproved:
		p, by := b.payout(e.Payout, e), agentOf(meta.Actor)
		mode := b.policy.OwnerSelfApproval
		mayAlone := e.Self && by == "" && (mode == domain.SelfApprovalSole || mode == domain.SelfApprovalAlways)
		if meta.Actor.Role != domain.RolePlatform && by == p.agent && !mayAlone {
			b.violate("I5", "%s is approved by its requester %s", p, meta.Actor)
		}
		if a := b.agents[by]; by != "" && (a == nil || a.removed || !a.supervises || p.agent == "") {
			b.violate("I5", "%s is approved by %s, who does not supervise it", p, meta.Actor)
		}
	}
}

func (b *books) useCover(e domain.PayoutRequested, meta domain.Meta) {
	c := b.covers[agentOf(meta.Actor)]
	if c == nil || c.session != e.Session || c.left < e.Money.Minor || !meta.EffectiveAt.Before(c.until) {
		b.violate("I5", "payout %s of %s from %q counts as covered by %+v", e.Payout, e.Money, e.Session, c)
		return
	}
	c.left -= e.Money.Minor
}

func needsApproval(e domain.PayoutRequested) bool {
	return e.Confirm == domain.ConfirmByApproval || e.Excess != nil
}

func (b *books) judgeTypedAccount(e domain.PayoutRequested, meta domain.Meta) {
	if e.Payee == "" {
		return
	}
	p := &b.policy
	reviewed := e.Review != "" && p.PayeeReviewMax != nil && e.Money.Minor <= p.PayeeReviewMax.Minor
	if reviewed && e.Confirm == domain.ConfirmExempt && !b.exemptsTyped {
		b.violate("I5", "payout %s goes to a typed account without a code, which the owner has not allowed", e.Payout)
	}
	mustWait := p.PayeeNotOnOrder == domain.PayeeRequireApproval && meta.Actor.Role == domain.RoleAgent && !reviewed ||
		p.PlatformApprovalAbove != nil && e.Money.Minor > p.PlatformApprovalAbove.Minor
	if p.PayeeNotOnOrder == domain.PayeeForbid || mustWait && !needsApproval(e) {
		b.violate("I5", "payout %s of %s goes to a typed account against the policy", e.Payout, e.Money)
	}
}

// retryWaits reports whether a payout was refused at every attempt, and may not be sent again now.
func (b *books) retryWaits(p *paper) bool {
	return p.state == domain.Submitted && !b.mayPay() && b.state.Payouts[p.no].AllRefused()
}

// isNotSentAgain reports whether a payout rightly stays at a provider that does not have it: its retry
// waits, its merchant cannot pay, a person has closed or replaced it, or the maximum has been lowered below it.
func (w *world) isNotSentAgain(b *books, p *paper) bool {
	atProvider := p.state == domain.Submitted || p.state == domain.Unknown
	neverArrived := atProvider && w.bank.entries()[p.reference()].State == ""
	paused := p.state == domain.Unknown && !b.mayPay()
	hasRow := !b.state.Payouts[p.no].UnpaidAt.IsZero()
	replaced := slices.ContainsFunc(p.chain, func(other *paper) bool {
		corrected := other.payee != p.payee && hasRow // the old account is not paid, so a person has to act
		stands := isOpen(other.state) || corrected
		return other.listed > p.listed && stands
	})
	closed := b.state.Payouts[p.no].Closing != ""
	aboveMax := p.state == domain.Unknown && b.policy.AmountMax != nil && p.minor > b.policy.AmountMax.Minor &&
		!slices.ContainsFunc(p.excess, func(f domain.Failure) bool { return f.Rule == domain.RuleAmountAboveMax })
	stopped := neverArrived && (closed || paused || replaced || aboveMax)
	return stopped || b.retryWaits(p)
}
