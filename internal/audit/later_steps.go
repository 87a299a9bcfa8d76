package audit

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// everyStepLevel is the ledger level from which every step of a payout decides on current facts.
// The checks in this file skip payouts that were requested while an older release could write.
const everyStepLevel = 3

// facts is what the log says of an open payout's order and approvals.
type facts struct {
	requested, latest *domain.OrderFacts // nil for none
	customer          domain.Subject
	paidTo            string
	ownAccount        bool  // the request named an account other than the order's
	earlier, base     int64 // at the request: the order's other payouts, and its total less refunds
	shared            int64 // of earlier, what counts against that total
	reason            string
	approved          []domain.Failure
	needsPlatform     bool
}

// noteFacts starts the facts of a request that is already counted, and checks it against them.
func (b *book) noteFacts(c *Checker, s *step, p *payout, v *domain.PayoutRequested, over func(domain.Rule, string, bool)) {
	if c.everyStepSince == nil || s.e.Position < c.everyStepAfter || s.e.RecordedAt.Before(*c.everyStepSince) { // a recovery can append older events
		return
	}
	o, _ := b.orders.get(p.order)
	o = o.less(p.replaced.ofOrder)
	order, origin := cmp.Or(v.Order, &domain.OrderFacts{}), v.PayeeOrigin()
	f := &facts{requested: v.Order, latest: v.Order, paidTo: v.PaidTo(), base: order.Total.Minor - max(order.Refunded.Minor, o.refunded)}
	p.facts, f.ownAccount = f, origin.NotOnOrder() && f.paidTo != order.Payee
	if v.Customer != nil {
		f.customer = *v.Customer
	}
	if !b.unsure {
		f.earlier = max(0, o.minor-p.minor)
		f.shared = max(0, o.shared()-p.minor)
	}
	f.reason = v.Reason
	if b.forbids(p, order, p.apart) {
		s.fail(I4, "payout %s is requested on an order that is %s", v.Payout, order.State)
	}
	total := f.earlier + p.minor
	split := func(rule domain.Rule, name string, limit *domain.Money) {
		over(rule, name, slices.Contains(b.policy.ApprovalRules, rule) && above(total, limit) && !above(p.minor, limit))
	}
	split(domain.RuleAmountAboveMax, "amount_max", b.policy.AmountMax)
	if q := b.account(p.account).quota; q != nil {
		split(domain.RuleQuotaExceeded, "per_payout", q.PerPayout)
	}
	byStaff := origin.NotOnOrder() || origin == "" && (order.Customer == "" || order.Supplied.Account != "")
	f.needsPlatform = byStaff && above(total, b.policy.PlatformApprovalAbove)
	over(domain.RulePayeeNotOnOrder, "platform_approval_above", f.needsPlatform)
	if v.Confirm == domain.ConfirmRecovered { // its time and reason are not the original's, and no step follows
		p.facts = nil
	} else if b.repeats(c, p, v) && v.Earlier == "" && len(domain.Each(v.AdditionalTo)) == 0 && v.Replaces == "" { // a replacement inherits what was declared
		over(domain.RuleDuplicateSuspected, anyLimit, true)
	}
}

// repeats remembers a request, and reports whether it duplicates one outside its chain that has not
// ended unpaid.
func (b *book) repeats(c *Checker, p *payout, v *domain.PayoutRequested) (duplicate bool) {
	window := time.Duration(b.policy.DuplicateMinutes) * time.Minute
	if window == 0 && b.account(p.account).approver == "" {
		return false
	}
	b.reasons.turn(p.at, time.Duration(b.policy.OrderWindowDays)*day24)
	b.amounts.turn(p.at, max(window, time.Minute))
	if p.order != 0 {
		p.reasonKey = p.order - c.key(v.Reason)
		n, _ := b.reasons.get(p.reasonKey)
		b.reasons.put(p.reasonKey, n+1)
		duplicate = n > p.replaced.counted
	}
	if p.customer != 0 {
		last, ok := b.amounts.get(p.amountKey())
		b.amounts.put(p.amountKey(), p.at)
		sameAmount := ok && p.at.Sub(last) < window && p.replaced.counted == 0 // else the last may be of its chain
		duplicate = duplicate || sameAmount
	}
	return duplicate
}

func (p *payout) amountKey() uint64 { return p.customer + uint64(p.minor) }

// forgetRequest undoes repeats.
func (b *book) forgetRequest(p *payout) {
	if n, ok := b.reasons.get(p.reasonKey); ok {
		b.reasons.put(p.reasonKey, n-1)
	}
	b.amounts.drop(p.amountKey())
}

// forbids takes only the marketplaces' vocabulary from the domain.
func (b *book) forbids(p *payout, order *domain.OrderFacts, fromAllowance bool) bool {
	word := order.State
	state, _ := b.policy.ReadOrderState(word)
	if fromAllowance && state == domain.OrderRefunded && b.policy.IsSale(word) {
		return false
	}
	o, _ := b.orders.get(p.order)
	refunded := max(order.Refunded.Minor, o.refunded)
	neverShipped := state == domain.OrderPaid && refunded > 0 && refunded >= order.Total.Minor
	if fromAllowance && neverShipped && slices.Contains(b.policy.OrderStatesDenied, domain.OrderRefunded) {
		return true
	}
	return word != "" && (slices.Contains(b.policy.OrderStatesDenied, state) || slices.Contains(b.policy.OrderStatesDenied, word))
}

// takeFacts follows what the steps after a request recorded, and checks those that let a payout go on.
func (b *book) takeFacts(c *Checker, s *step, body domain.Event) {
	with := func(no string, do func(p *payout, f *facts)) {
		if p := b.open[no]; p != nil && p.facts != nil {
			do(p, p.facts)
		}
	}
	switch v := body.(type) {
	case domain.MerchantRegistered:
		b.walletOpen = v.WalletOpen
	case domain.MerchantProfileChanged:
		b.walletOpen = v.WalletOpen
	case domain.SMSConfirmed:
		with(v.Payout, func(_ *payout, f *facts) { f.latest = cmp.Or(v.Order, f.requested) })
	case domain.PayoutClaimed:
		with(v.Payout, func(p *payout, f *facts) {
			if f.latest = cmp.Or(v.Order, f.requested); v.Account != nil {
				f.paidTo = v.Account.Pseudonym
				f.needsPlatform = v.Account.Origin.NotOnOrder() && above(p.minor+b.earlier(c, p, v.Payout), b.policy.PlatformApprovalAbove)
			}
		})
	case domain.PayoutApproved:
		with(v.Payout, func(_ *payout, f *facts) {
			f.latest, f.approved = cmp.Or(v.Order, f.requested), append(f.approved, v.Excess...)
			f.needsPlatform = f.needsPlatform && s.meta.Actor.Role != domain.RolePlatform && !v.Self
		})
	case domain.PayoutAuthorized:
		with(v.Payout, func(p *payout, _ *facts) { b.checkFacts(c, s, p, v.Payout) })
	case domain.ClaimAccepted:
		with(v.Payout, func(p *payout, _ *facts) { b.checkFacts(c, s, p, v.Payout) })
	case domain.PayoutHeldBack:
		with(v.Payout, func(p *payout, _ *facts) { p.heldBack = true })
	case domain.PayoutSubmitted:
		with(v.Payout, func(p *payout, f *facts) {
			if b.policy.WalletRequired && !b.walletOpen {
				s.fail(I4, "payout %s is submitted while the wallet is closed", v.Payout)
			}
			if p.heldBack || v.Order != nil {
				f.latest, p.heldBack = cmp.Or(v.Order, f.requested), false
				b.checkFacts(c, s, p, v.Payout)
			}
		})
	}
}

// earlier is what remains of the payouts that were on the order before this one, at most.
func (b *book) earlier(c *Checker, p *payout, no string) int64 {
	if o := b.orderBeside(c, p, no); !b.unsure {
		return max(0, min(p.facts.earlier, o.minor-p.minor))
	}
	return 0
}

// checkFacts requires an approval for whatever the latest facts hold against a payout.
func (b *book) checkFacts(c *Checker, s *step, p *payout, no string) {
	f := p.facts
	if f.needsPlatform {
		s.fail(I4, "payout %s needs the platform's approval and goes on without it", no)
	}
	approvedMark := slices.ContainsFunc(f.approved, excess{domain.RuleCustomerMarked, anyLimit}.is)
	if !approvedMark && b.isMarked(domain.Subject{Pseudonym: f.customer.Pseudonym}, f.latest) {
		s.fail(I4, "payout %s goes on to a marked customer without an approval", no)
	}
	fromAllowance := p.apart && b.hasAllowance(f.reason)
	o := b.orderBeside(c, p, no)
	if fromAllowance {
		b.checkAllowance(s, p, no, o)
	}
	if f.latest == nil {
		return
	}
	require := func(x excess, by int64, fails bool) {
		if fails && !slices.ContainsFunc(f.approved, func(a domain.Failure) bool { return x.is(a) && b.allowed(a) >= by }) {
			s.fail(I4, "payout %s goes on although its order's latest details fail %v, which no approval covers", no, x)
		}
	}
	now, was := f.latest, cmp.Or(f.requested, &domain.OrderFacts{})
	require(excess{domain.RuleOrderStateForbidden, anyLimit}, 0, b.forbids(p, now, fromAllowance))
	require(excess{domain.RuleOrderCustomerMismatch, anyLimit}, 0, now.Customer != "" && f.customer.Pseudonym != "" && !f.customer.Is(now.Customer))
	stillAbsent := p.claim != nil && now.Payee == ""
	require(excess{domain.RulePayeeNotOnOrder, "account_changed"}, 0, !stillAbsent && !f.ownAccount && now.Payee != was.Payee && now.Payee != f.paidTo)

	if fromAllowance {
		return
	}
	base, total := now.Total.Minor-max(now.Refunded.Minor, o.refunded), p.minor
	switch {
	case b.unsure:
	case base < f.base:
		total = max(total, o.shared())
	default:
		total += max(0, min(f.shared, o.shared()-p.minor))
	}
	if share := b.policy.OrderPercentMax; share != nil {
		require(excess{domain.RuleOrderAmountExceeded, "order_percent_max"}, total-share.Of(base), moreThan(total, base, *share))
	}
	if share, floor := b.policy.ApprovalPercent, cmp.Or(b.policy.ApprovalFloor, &domain.Money{}).Minor; share != nil {
		require(excess{domain.RuleOrderAmountExceeded, "approval_percent"}, total-max(floor, share.Of(base)), total > floor && moreThan(total, base, *share))
	}
}

// allowed is the amount by which an approval let a limit be exceeded.
func (b *book) allowed(f domain.Failure) int64 {
	used, _ := domain.ParseMoney(f.Used, b.currency) // zero where the rule has no amounts
	asked, _ := domain.ParseMoney(f.Asked, b.currency)
	limit, _ := domain.ParseMoney(f.Limit, b.currency)
	return used.Minor + asked.Minor - limit.Minor
}
