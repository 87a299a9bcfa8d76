package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"
)

// limits is what a merchant's limits are and how much of them is used. Orders and
// customers are kept for as long as the policy's windows look back, since a later
// payout can't depend on what is older. What was forgotten counts as nothing: it
// can hide an excess, never make one up.
type limits struct {
	policy    domain.Policy
	typed     bool              // the exemption includes typed accounts
	exemption int64             // owner's limit for payouts without SMS
	covers    domain.CoverLimit // what the owner lets one code cover
	owner     string

	day        used
	accounts   map[string]*account // "" is the owner
	orders     recent[order]
	customers  recent[*customer]
	payees     recent[[]collected] // by account ID
	reasons    recent[int]         // number of payouts, by order and reason
	amounts    recent[time.Time]   // of the latest payout, by customer and amount
	marked     map[string]bool     // by pseudonym
	walletOpen bool
	// unsure: a payout that is forgotten came off its order.
	unsure bool
}

// used is what one calendar period has used.
type used struct {
	period string
	minor  int64
	count  int
}

// add counts in a period. One that is earlier than the last counts to the last.
func (u *used) add(period string, minor int64) {
	if period > u.period {
		*u = used{period: period}
	}
	u.minor += minor
	u.count++
}

func (u *used) undo(period string, minor int64) {
	if period == u.period {
		u.minor -= minor
		u.count--
	}
}

// redo undoes undo.
func (u *used) redo(period string, minor int64) {
	if period == u.period {
		u.minor += minor
		u.count++
	}
}

type account struct {
	quota      *domain.Quota // nil: none
	removed    bool
	day, month used
	exemptDay  used
	phone      string
	phoneSince time.Time

	permissions []string
	cover       map[bool]*cover // by whether a backend named the session
	approver    string          // set only for an automated agent
}

type order struct {
	count           int
	minor, refunded int64
	apart           int64 // of minor, from the allowance
}

type customer struct {
	day    used
	latest []paidTo // in the policy's window, oldest first
}

type paidTo struct {
	minor int64
	at    time.Time
}

// excess is a limit that was passed.
type excess struct {
	rule domain.Rule
	name string
}

func (x excess) String() string { return strings.TrimSpace(string(x.rule) + " " + x.name) }

// anyLimit as the name of an excess matches every failure of its rule.
const anyLimit = ""

func (x excess) is(f domain.Failure) bool {
	return f.Rule == x.rule && (x.name == anyLimit || f.Name == x.name)
}

// set takes an event that changes what the limits are.
func (b *book) set(c *Checker, s *step, body domain.Event) {
	switch v := body.(type) {
	case domain.PolicyAdopted:
		b.policy = v.Policy
	case domain.CustomerMarked:
		b.mark(v.Pseudonym)
	case domain.CustomerUnmarked:
		delete(b.marked, v.Pseudonym)
	case domain.TimeCorrected:
		b.correctTime(s.meta.EffectiveAt, v)
	case domain.SMSExemptionSet:
		b.exemption, b.typed = v.Max.Minor, v.TypedAccounts
	case domain.AgentAdded:
		a := b.account(v.Agent.ID)
		if a.phone != "" && !v.Agent.Phone.Is(a.phone) {
			a.phoneSince = s.meta.EffectiveAt
		}
		a.phone, a.removed = v.Agent.Phone.Pseudonym, false
	case domain.AgentAutomated:
		b.account(v.Agent).approver = v.Approver
	case domain.AgentRemoved:
		a := b.account(v.Agent)
		a.removed, a.quota, a.permissions, a.cover = true, nil, nil, nil
	case domain.PhoneChanged:
		id := v.Account
		if id == b.owner {
			id = ""
		}
		a := b.account(id)
		a.phone, a.phoneSince, a.cover = v.Phone.Pseudonym, s.meta.EffectiveAt, nil
	case domain.QuotaSet:
		b.account(v.Agent).quota = &domain.Quota{
			Enabled: true, PerPayout: v.PerPayout, DailyAmount: v.DailyAmount, DailyCount: v.DailyCount, MonthlyAmount: v.MonthlyAmount,
		}
	case domain.QuotaEnabled:
		b.enable(v.Agent, true)
	case domain.QuotaDisabled:
		b.enable(v.Agent, false)
	case domain.QuotaRemoved:
		b.account(v.Agent).quota = nil
	case domain.PaidElsewhereRecorded:
		b.countElsewhere(c, v.OrderNo, v.Reason, 1, v.Money.Minor, v.Allowance)
	case domain.PaidElsewhereWithdrawn:
		b.withdrawElsewhere(c, s, v)
	case domain.RefundCorrected:
		key := c.key(v.OrderNo)
		o, _ := b.orders.get(key)
		o.refunded += v.Money.Minor - v.Previous.Minor
		b.orders.put(key, o)
	case domain.RefundObserved:
		key := c.key(v.OrderNo)
		o, _ := b.orders.get(key)
		o.refunded += v.Money.Minor
		b.orders.put(key, o)
	}
}

func (b *book) enable(agent string, on bool) {
	if q := b.account(agent).quota; q != nil {
		changed := *q
		changed.Enabled = on
		b.account(agent).quota = &changed
	}
}

func (b *book) account(id string) *account {
	a := b.accounts[id]
	if a == nil {
		if b.accounts == nil {
			b.accounts = map[string]*account{}
		}
		a = &account{}
		b.accounts[id] = a
	}
	return a
}

const day24 = 24 * time.Hour

// returnable is how long a paid payout can come back.
func (b *book) returnable() time.Duration {
	days := b.policy.ReturnDays
	if days == 0 {
		days = domain.DefaultReturnDays
	}
	return time.Duration(days) * day24
}

// ask counts a payout that is requested, and finds the limits that it passes.
func (b *book) ask(c *Checker, s *step, p *payout, v *domain.PayoutRequested) {
	policy := &b.policy
	over := func(rule domain.Rule, name string, is bool) {
		if is {
			p.over = append(p.over, excess{rule, name})
		}
	}
	p.replaced.ofOrder, p.replaced.ofCustomer = b.checkUncounted(c, s, p, v)
	p.replaced.counted = max(p.replaced.counted, len(domain.Each(v.Uncounted)))
	a := b.account(p.account)
	if p.account != "" {
		if a.quota == nil || a.removed {
			s.fail(I4, "agent %s has no quota and requests payout %s", p.account, v.Payout)
		} else if !a.quota.Enabled {
			s.fail(I4, "the quota of agent %s is disabled, and it requests payout %s", p.account, v.Payout)
		}
	}
	a.day.add(p.day, p.minor)
	a.month.add(p.month, p.minor)
	b.day.add(p.day, p.minor)
	if q := a.quota; q != nil && p.account != "" {
		over(domain.RuleQuotaExceeded, "per_payout", above(p.minor, q.PerPayout))
		over(domain.RuleQuotaExceeded, "daily_amount", above(a.day.minor, q.DailyAmount))
		over(domain.RuleQuotaExceeded, "daily_count", q.DailyCount > 0 && a.day.count > q.DailyCount)
		over(domain.RuleQuotaExceeded, "monthly_amount", above(a.month.minor, q.MonthlyAmount))
	}
	over(domain.RuleAmountBelowMin, "amount_min", policy.AmountMin != nil && p.minor < policy.AmountMin.Minor)
	over(domain.RuleAmountAboveMax, "amount_max", above(p.minor, policy.AmountMax))
	over(domain.RuleMerchantLimitExceeded, "merchant_daily_amount", above(b.day.minor, policy.MerchantDailyAmount))
	b.askOrder(p, v, over)
	b.askAllowance(s, p, v)
	b.askCustomer(c, p, v.Customer, over)
	over(domain.RuleCustomerMarked, anyLimit, b.isMarked(*cmp.Or(v.Customer, &domain.Subject{}), v.Order))
	over(domain.RuleOrderTyped, anyLimit, v.Order.Typed())
	b.askPayee(c, s, p, v, over)
	b.noteFacts(c, s, p, v, over)
	b.askAutomated(s, p, a, v)
	if len(p.over) > 0 && v.Confirm != domain.ConfirmByApproval {
		s.fail(I4, "payout %s exceeds %v, but no approval was requested", v.Payout, p.over)
	}
	if p.cover != "" {
		b.askCover(s, p, a, v)
	}
	if p.exempt {
		b.askExempt(s, p, a, v.Payout)
	}
}

func above(minor int64, limit *domain.Money) bool { return limit != nil && minor > limit.Minor }

func (b *book) askCustomer(checker *Checker, p *payout, who *domain.Subject, over func(domain.Rule, string, bool)) {
	if p.customer == 0 {
		return
	}
	policy := &b.policy
	window := time.Duration(policy.CustomerCountDays) * day24
	b.customers.turn(p.at, max(window, 2*day24)) // a calendar day has up to 25 hours, and zones move
	c, ok := b.customers.get(p.customer)
	if !ok {
		c = &customer{}
	}
	c.day.add(p.day, p.minor)
	minor, count := c.day.minor, 0
	if who.Also != "" { // what went out under other pseudonyms of the same person
		for also := range strings.FieldsSeq(who.Also) {
			o, ok := b.customers.get(checker.key(also))
			if !ok || o == c {
				continue
			}
			if o.day.period == c.day.period {
				minor += o.day.minor
			}
			for _, paid := range o.latest {
				if paid.at.After(p.at.Add(-window)) {
					count++
				}
			}
		}
	}
	over(domain.RuleCustomerLimitExceeded, "customer_daily_amount", above(max(p.minor, minor-p.replaced.ofCustomer), policy.CustomerDailyAmount))
	if policy.CustomerCountMax > 0 {
		drop := 0
		for drop < len(c.latest) && !c.latest[drop].at.After(p.at.Add(-window)) {
			drop++
		}
		c.latest = append(c.latest[drop:], paidTo{p.minor, p.at})
		over(domain.RuleCustomerLimitExceeded, "customer_count_max", len(c.latest)+count-p.replaced.counted > policy.CustomerCountMax)
	}
	b.customers.put(p.customer, c)
}

// askExempt: the exemption must have been in force for this payout.
func (b *book) askExempt(s *step, p *payout, a *account, no string) {
	policy := &b.policy
	a.exemptDay.add(p.day, p.minor)
	why := ""
	switch {
	case b.exemption <= 0 || p.minor > b.exemption:
		why = "the owner's exemption is " + b.money(b.exemption)
	case policy.SMSExemptMax == nil || p.minor > policy.SMSExemptMax.Minor:
		why = "the policy allows no such exemption"
	case policy.SMSExemptDailyCount > 0 && a.exemptDay.count > policy.SMSExemptDailyCount:
		why = fmt.Sprintf("it is the account's payout number %d without SMS on that day", a.exemptDay.count)
	case above(a.exemptDay.minor, policy.SMSExemptDailyAmount):
		why = "the account's payouts without SMS total " + b.money(a.exemptDay.minor) + " on that day"
	case policy.SMSExemptPhoneHours > 0 && !a.phoneSince.IsZero() &&
		p.at.Sub(a.phoneSince) < time.Duration(policy.SMSExemptPhoneHours)*time.Hour:
		why = "the account's phone was changed at " + a.phoneSince.Format(time.RFC3339)
	default:
		return
	}
	s.fail(I5, "payout %s of %s is treated as exempt from SMS, but %s", no, b.money(p.minor), why)
}

// unask undoes ask for a payout whose money did not go out. What was used of a
// period that is over stays used, and what was tried without SMS as well.
func (b *book) unask(p *payout) {
	b.unaskPayee(p)
	b.forgetRequest(p)
	b.day.undo(p.day, p.minor)
	a := b.account(p.account)
	a.day.undo(p.day, p.minor)
	a.month.undo(p.month, p.minor)
	if o, ok := b.orders.get(p.order); ok && p.order != 0 {
		o.count--
		o.add(-p.minor, p.apart)
		b.orders.put(p.order, o)
	}
	if c, ok := b.customers.get(p.customer); ok && p.customer != 0 {
		c.day.undo(p.day, p.minor)
		for i := range c.latest {
			if c.latest[i] == (paidTo{p.minor, p.at}) {
				c.latest = append(c.latest[:i], c.latest[i+1:]...)
				break
			}
		}
	}
}

// reask undoes unask.
func (b *book) reask(p *payout) {
	b.reaskPayee(p)
	b.day.redo(p.day, p.minor)
	a := b.account(p.account)
	a.day.redo(p.day, p.minor)
	a.month.redo(p.month, p.minor)
	if o, ok := b.orders.get(p.order); ok && p.order != 0 {
		o.count++
		o.add(p.minor, p.apart)
		b.orders.put(p.order, o)
	}
	if c, ok := b.customers.get(p.customer); ok && p.customer != 0 {
		c.day.redo(p.day, p.minor)
		at, _ := slices.BinarySearchFunc(c.latest, p.at, func(x paidTo, t time.Time) int { return x.at.Compare(t) })
		c.latest = slices.Insert(c.latest, at, paidTo{p.minor, p.at})
	}
}
