package sim

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// judged are the rules that the judge evaluates itself.
var judged = []domain.Rule{
	domain.RuleServiceNotOpen, domain.RulePermissionMissing, domain.RuleAmountBelowMin, domain.RuleAmountAboveMax,
	domain.RuleOrderCountExceeded, domain.RuleOrderAmountExceeded, domain.RuleDuplicateSuspected,
	domain.RuleQuotaMissing, domain.RuleQuotaDisabled, domain.RuleQuotaExceeded,
	domain.RuleMerchantLimitExceeded, domain.RuleCustomerLimitExceeded, domain.RuleInsufficientBalance, domain.RuleArrearsOutstanding,
}

// broken is which of the judged rules a request breaks at a moment (I4).
func (b *books) broken(by domain.Actor, t *domain.PayoutTerms, at time.Time) map[domain.Rule]bool {
	out := map[domain.Rule]bool{}
	asked, p := t.Money.Minor, &b.policy
	over := func(rule domain.Rule, limit *domain.Money, used int64) {
		if limit != nil && used+asked > limit.Minor {
			out[rule] = true
		}
	}
	if !b.open {
		out[domain.RuleServiceNotOpen] = true
	}
	agent := b.agents[by.ID]
	switch {
	case by.Role == domain.RoleOwner && (by.ID == "" || by.ID == b.owner):
	case by.Role == domain.RoleAgent && agent != nil && !agent.removed:
		if !agent.granted {
			out[domain.RulePermissionMissing] = true
		}
		b.quota(out, by.ID, agent, asked, b.split(domain.RuleQuotaExceeded, t), at)
	default:
		out[domain.RulePermissionMissing] = true
	}
	if p.AmountMin != nil && asked < p.AmountMin.Minor {
		out[domain.RuleAmountBelowMin] = true
	}
	over(domain.RuleAmountAboveMax, p.AmountMax, b.split(domain.RuleAmountAboveMax, t))
	chain := b.chainOf(t)
	_, onOrder := b.sum(func(q *paper) bool {
		return q.order != "" && q.order == orderOf(t) && !slices.Contains(chain, q) && !leavesOut(t, q)
	})
	for _, q := range b.inDoubt(t) {
		if !q.counts() {
			onOrder++
		}
		resembles := q.reason == t.Reason || q.minor == asked
		if resembles && !declares(t, q) && !b.continuesPromise(t) {
			out[domain.RuleDuplicateSuspected] = true
		}
	}
	if p.OrderCountMax > 0 && onOrder >= p.OrderCountMax {
		out[domain.RuleOrderCountExceeded] = true
	}
	if t.Reason == p.AllowanceReason {
		over(domain.RuleOrderAmountExceeded, p.AllowanceAmount, b.onOrder(t, func(q *paper) bool { return q.apart || q.reason == t.Reason }))
	} else if b.overShare(p.OrderPercentMax, t) {
		out[domain.RuleOrderAmountExceeded] = true
	}
	if (p.DuplicateMinutes > 0 || agent != nil && agent.automated) && b.suspected(t, at) {
		out[domain.RuleDuplicateSuspected] = true
	}
	today, _ := b.sum(func(q *paper) bool { return b.day(q.at) == b.day(at) })
	over(domain.RuleMerchantLimitExceeded, p.MerchantDailyAmount, today)
	if t.Customer != nil {
		b.customer(out, t, at)
	}
	if gone, _ := b.sum(func(q *paper) bool { return q.state != domain.Returned }); b.credited-b.debited-gone < asked {
		out[domain.RuleInsufficientBalance] = true
	}
	if b.arrears > 0 || b.overdrawn {
		out[domain.RuleArrearsOutstanding] = true
	}
	return out
}

func orderOf(t *domain.PayoutTerms) string {
	if t.OrderNo == "" && t.Order != nil {
		return t.Order.ID
	}
	return t.OrderNo
}

func (b *books) quota(out map[domain.Rule]bool, id string, a *clerk, asked, split int64, at time.Time) {
	q := a.quota
	if q == nil {
		out[domain.RuleQuotaMissing] = true
		return
	}
	if !a.enabled {
		out[domain.RuleQuotaDisabled] = true
	}
	day, n := b.sum(func(p *paper) bool { return p.agent == id && b.day(p.at) == b.day(at) })
	month, _ := b.sum(func(p *paper) bool { return p.agent == id && b.month(p.at) == b.month(at) })
	if q.PerPayout != nil && split+asked > q.PerPayout.Minor || q.DailyAmount != nil && day+asked > q.DailyAmount.Minor ||
		q.DailyCount > 0 && n >= q.DailyCount || q.MonthlyAmount != nil && month+asked > q.MonthlyAmount.Minor {
		out[domain.RuleQuotaExceeded] = true
	}
}

// customer judges the customer's limits.
func (b *books) customer(out map[domain.Rule]bool, t *domain.PayoutTerms, at time.Time) {
	p, chain := &b.policy, b.chainOf(t)
	counted := func(q *paper) bool { return q.customer == t.Customer.Pseudonym && !leavesOut(t, q) }
	ofToday := func(q *paper) bool { return counted(q) && b.day(q.at) == b.day(at) }
	today, _ := b.sum(ofToday)
	if p.CustomerDailyAmount != nil && today+t.Money.Minor > p.CustomerDailyAmount.Minor {
		out[domain.RuleCustomerLimitExceeded] = true
	}
	window := time.Duration(p.CustomerCountDays) * 24 * time.Hour
	inWindow := func(q *paper) bool { return counted(q) && at.Sub(q.at) < window && !slices.Contains(chain, q) }
	_, n := b.sum(inWindow)
	if p.CustomerCountMax > 0 && n >= p.CustomerCountMax {
		out[domain.RuleCustomerLimitExceeded] = true
	}
}

func (b *books) onOrder(t *domain.PayoutTerms, only func(*paper) bool) (used int64) {
	for _, q := range b.papers {
		if q.counts() && q.state != domain.Returned && q.order != "" && q.order == orderOf(t) && only(q) && !leavesOut(t, q) {
			used += q.minor - q.recovered
		}
	}
	for _, q := range b.inDoubt(t) {
		if only(q) {
			used += q.minor
		}
	}
	return used
}

// split: a limit per payout that approval can lift counts the order's other payouts.
func (b *books) split(rule domain.Rule, t *domain.PayoutTerms) int64 {
	if !slices.Contains(b.policy.ApprovalRules, rule) {
		return 0
	}
	return b.onOrder(t, func(*paper) bool { return true })
}

// overShare: what went out on the order, with this, is more than a share of what
// the customer paid and was not given back.
func (b *books) overShare(share *domain.Percent, t *domain.PayoutTerms) bool {
	if share == nil || t.Order == nil {
		return false
	}
	used := b.onOrder(t, func(q *paper) bool { return !q.apart })
	base := max(t.Order.Total.Minor-max(t.Order.Refunded.Minor, b.refunded[orderOf(t)]), 0)
	return (used+t.Money.Minor)*1_000_000 > base*int64(*share) // Percent counts ten-thousandths of a hundredth
}

// suspected: a second payout for the same order and reason, or to the same
// customer of the same amount within minutes, unless the first is named or replaced.
func (b *books) suspected(t *domain.PayoutTerms, at time.Time) bool {
	if b.continuesPromise(t) {
		return false
	}
	var sameOrder, sameAmount string
	var recent []string // of the customer
	latest := 0
	for _, q := range b.papers {
		if !q.counts() {
			continue
		}
		if q.order != "" && q.order == orderOf(t) && q.isFor(t.Reason) && q.listed > latest {
			sameOrder, latest = q.no, q.listed
		}
		if t.Customer == nil || q.customer != t.Customer.Pseudonym || at.Sub(q.at) >= time.Duration(b.policy.DuplicateMinutes)*time.Minute {
			continue
		}
		recent = append(recent, q.no)
		if q.minor == t.Money.Minor {
			sameAmount = q.no
		}
	}
	newer := sameOrder
	if slices.Index(recent, sameAmount) > slices.Index(recent, sameOrder) {
		newer = sameAmount
	}
	either := t.AdditionalTo == nil && (t.Earlier == sameOrder || t.Earlier == sameAmount)
	if t.Earlier != "" && (either || t.Earlier == newer) {
		return false
	}
	unnamed := func(no string) bool {
		return no != "" && no != t.Earlier && !slices.Contains(domain.Each(t.AdditionalTo), no)
	}
	return unnamed(sameOrder) || unnamed(sameAmount)
}

// exemptible tells whether a payout may go without a code: the owner allows it,
// the policy still does, the account's caps of the day have room, and its phone
// was not changed lately (I5). What came to nothing counts as well.
func (b *books) exemptible(by domain.Actor, minor int64, at time.Time) bool {
	p := &b.policy
	if minor > b.exemption || p.SMSExemptMax == nil || minor > p.SMSExemptMax.Minor {
		return false
	}
	agent := agentOf(by)
	var used int64
	var n int
	for _, q := range b.papers {
		if q.exempt && q.agent == agent && b.day(q.at) == b.day(at) {
			used += q.minor
			n++
		}
	}
	if p.SMSExemptDailyCount > 0 && n >= p.SMSExemptDailyCount ||
		p.SMSExemptDailyAmount != nil && used+minor > p.SMSExemptDailyAmount.Minor {
		return false
	}
	changed, ok := b.phones[agent]
	return !ok || at.Sub(changed) >= time.Duration(p.SMSExemptPhoneHours)*time.Hour
}

// agentOf is whose quota counts: the agent's id, or "" for the owner.
func agentOf(by domain.Actor) string {
	if by.Role == domain.RoleAgent {
		return by.ID
	}
	return ""
}

// request judges the answer to a RequestPayout. A refusal must name what is
// broken, no more and no less; an acceptance may break only what approval was
// asked for, by a policy that lets approval override it.
func (b *books) refused(e domain.PayoutRefused, meta domain.Meta) {
	if b.zone == nil {
		return // not a merchant yet: one rule, which is not judged
	}
	broken := b.broken(meta.Actor, &e.PayoutTerms, meta.EffectiveAt)
	mayBeUnsettled := b.policy.NameUnsettled && len(b.ofOrder(&e.PayoutTerms)) > 0
	promiseDecides := mayBeUnsettled || b.continuesPromise(&e.PayoutTerms)
	for _, f := range e.Failures {
		if f.Rule == domain.RuleDuplicateSuspected && promiseDecides {
			continue
		}
		if slices.Contains(judged, f.Rule) && !broken[f.Rule] {
			b.violate("I4", "payout %s was refused by %+v, which holds", e.Payout, f)
		}
	}
	for rule := range broken {
		if !slices.ContainsFunc(e.Failures, func(f domain.Failure) bool { return f.Rule == rule }) {
			b.violate("I4", "payout %s was refused, but not by %s, which is broken as well", e.Payout, rule)
		}
	}
}

func (b *books) requested(e domain.PayoutRequested, meta domain.Meta) {
	broken := b.broken(meta.Actor, &e.PayoutTerms, meta.EffectiveAt)
	followed := b.followed(&e.PayoutTerms)
	disputed := b.byNo[e.Upheld]
	paysUpheld := disputed != nil && disputed.wasUpheld && disputed.order == orderOf(&e.PayoutTerms)
	for rule := range broken {
		followsUp := rule == domain.RuleOrderCountExceeded && followed != nil && followed.external
		ofOrder := rule == domain.RuleOrderCountExceeded || rule == domain.RuleOrderWindowClosed
		approvable := slices.Contains(b.policy.ApprovalRules, rule) || followsUp || ofOrder && paysUpheld
		firm := rule == domain.RuleOrderAmountExceeded && e.Reason == b.policy.AllowanceReason
		if !needsApproval(e) || firm || !approvable || meta.Actor.ID == robot {
			b.violate("I4", "payout %s of %s was accepted against %s, to be confirmed by %s", e.Payout, e.Money, rule, e.Confirm)
		}
	}
	if e.Customer != nil && slices.Contains(b.marked, e.Customer.Pseudonym) && !needsApproval(e) {
		b.violate("I4", "payout %s to a marked customer needs no approval", e.Payout)
	}
	if e.Confirm == domain.ConfirmExempt && !b.exemptible(meta.Actor, e.Money.Minor, meta.EffectiveAt) {
		b.violate("I5", "payout %s of %s needs no code, against the exemption", e.Payout, e.Money)
	}
	if e.Day != b.day(meta.EffectiveAt) || e.Month != b.month(meta.EffectiveAt) {
		b.violate("I4", "payout %s counts to %s and %s, it is %s in %s", e.Payout, e.Day, e.Month, b.day(meta.EffectiveAt), b.zone)
	}
}
