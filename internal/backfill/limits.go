package backfill

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/policy"
)

// limit is one entry of policy or quota, as it stands in the plan.
type limit struct {
	key    limitKey
	values []text // one, or those of a list
}

// limits is what a plan's entries of policy and quota come to.
type limits struct {
	policy domain.Policy
	quota  domain.Quota
}

// limitKey is a key of policy or quota.
type limitKey struct {
	name  string
	field func(*limits) any // a pointer to the value
}

func policyLimits() (all []limitKey) {
	for _, k := range policy.BackfillKeys() {
		all = append(all, limitKey{k.Name, func(l *limits) any { return k.Field(&l.policy) }})
	}
	return all
}

var quotaLimits = []limitKey{
	{"per_payout", func(l *limits) any { return &l.quota.PerPayout }},
	{"daily_amount", func(l *limits) any { return &l.quota.DailyAmount }},
	{"daily_count", func(l *limits) any { return &l.quota.DailyCount }},
	{"monthly_amount", func(l *limits) any { return &l.quota.MonthlyAmount }},
}

func (k limitKey) isList() bool {
	_, ok := k.field(&limits{}).(*[]string)
	return ok
}

// set puts the key's values where they belong; amounts are in currency c.
func (k limitKey) set(to *limits, values []text, c domain.Currency) error {
	switch field := k.field(to).(type) {
	case **domain.Money:
		m, err := parseAmount(values[0].Value, c)
		*field = &m
		return err
	case **domain.Percent:
		p, err := domain.ParsePercent(values[0].Value)
		*field = &p
		return err
	case *int:
		n, err := parseCount(values[0].Value)
		*field = n
		return err
	case *[]string:
		for _, v := range values {
			*field = append(*field, v.Value)
		}
		return nil
	}
	panic("backfill: a plan cannot hold a value of key " + k.name)
}

// maxCount bounds counts and days; a hundred years have fewer days.
const maxCount = 100_000

// parseCount reads a whole number from 1 on: zero would be an absent limit.
func parseCount(s string) (int, error) {
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 || n > maxCount || strconv.Itoa(n) != s {
		return 0, fmt.Errorf("%q is not a whole number from 1 to %d", s, maxCount)
	}
	return n, nil
}

// limits reads the mapping of limits under section, and tells where it is.
func (m section) limits(section string, keys []limitKey) ([]limit, Place) {
	names := make([]string, len(keys))
	for i, key := range keys {
		names[i] = key.name
	}
	inner, ok := m.in(section, names...)
	if !ok {
		return nil, m.At
	}
	var found []limit
	for _, key := range keys {
		var values []text
		if key.isList() {
			values = inner.List(key.name)
		} else if t := inner.Text(key.name); t.Given() {
			values = []text{t}
		}
		if len(values) > 0 {
			found = append(found, limit{key, values})
		}
	}
	return found, inner.At
}

// limitPlace is where a limit of policy or quota stands, or else its section.
func (p *plan) limitPlace(section, name string) Place {
	entries, at := p.limits, p.policyAt
	if section == "quota" {
		entries, at = p.quota, p.quotaAt
	}
	for _, l := range entries {
		if l.key.name == name {
			return l.values[0].Place
		}
	}
	return at
}

// resolve turns the plan's entries into limits in c.
func (p *plan) resolve(c domain.Currency, mistakes *Mistakes) limits {
	var to limits
	for _, section := range []struct {
		name    string
		entries []limit
	}{{"policy", p.limits}, {"quota", p.quota}} {
		for _, l := range section.entries {
			if err := l.key.set(&to, l.values, c); err != nil {
				mistakes.Add(l.values[0].Place, "%s.%s: %s", section.name, l.key.name, why(err))
			}
		}
	}
	to.quota.Enabled = true
	return to
}

// walletAmounts are initial and topup in c; zero where the plan has none.
func (p *plan) walletAmounts(c domain.Currency, mistakes *Mistakes) (initial, topup domain.Money) {
	for _, amount := range []struct {
		name string
		text
		to *domain.Money
	}{{"initial", p.initial, &initial}, {"topup", p.topup, &topup}} {
		if !amount.Given() {
			continue
		}
		var err error
		if *amount.to, err = parseAmount(amount.Value, c); err != nil {
			mistakes.Add(amount.Place, "wallet.%s: %s", amount.name, why(err))
		}
	}
	return initial, topup
}

// widest has four decimal digits, as many as any currency. It stands in while the
// rows have not yet named theirs.
const widest domain.Currency = "CLF"

// anyDecimal is what may be an amount in some currency.
var anyDecimal = regexp.MustCompile(`^(0|[1-9][0-9]*)(\.[0-9]+)?$`)

// parseAmount reads an amount of the plan. In widest only what is no amount in
// any currency is an error; what the true one makes of it is seen later.
func parseAmount(s string, c domain.Currency) (domain.Money, error) {
	m, err := domain.ParseMoney(s, c)
	if err != nil && c == widest && anyDecimal.MatchString(s) {
		return domain.Money{Currency: c}, nil
	}
	return m, err
}

// checkLimits notes every mistake in limits that shows without the data.
func (p *plan) checkLimits(mistakes *Mistakes) {
	c := domain.Currency(p.payouts.currency.fixed.Value)
	if _, ok := c.Scale(); !ok {
		c = widest
	}
	l := p.resolve(c, mistakes)
	p.walletAmounts(c, mistakes)
	if p.orders != nil && l.policy.OrderWindowDays > 0 && !p.orders.placed.Given() {
		mistakes.Add(p.limitPlace("policy", "order_window_days"), "policy.order_window_days: orders.placed_at is missing")
	}
	if p.orders != nil && l.policy.OrderPercentMax != nil && !p.orders.total.Given() {
		mistakes.Add(p.limitPlace("policy", "order_percent_max"), "policy.order_percent_max: orders.total is missing")
	}
}

// why is the reason of an *Invalid without the field, which the mistake names.
func why(err error) string {
	if invalid, ok := err.(*domain.Invalid); ok {
		return invalid.Why
	}
	return err.Error()
}
