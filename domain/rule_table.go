package domain

import "time"

// Check is one rule, or one limit of a rule, as it stood when a payout was asked for:
// the figures of a Failure, also where the rule held.
type Check struct {
	Failure
	Holds bool `json:"holds"`
}

// PayoutChecks is the table behind the answer to a request for a payout: every rule in
// the order in which it is checked, with limit, used and asked. Those that don't hold are the
// failures of the answer, figure for figure; a rule that has several limits has a row
// for each, and a limit that the policy does not set has none. policy is as for Decide.
func PayoutChecks(m *Merchant, terms *PayoutTerms, meta Meta, policy *PolicyPublished) []Check {
	if policy != nil && m.Registered && !m.hasAdopted(policy) {
		under := *m // shallow: nothing here writes
		under.Adopted = PolicyAdopted(*policy)
		m = &under
	}
	if meta.EffectiveAt.Before(m.At) {
		meta.EffectiveAt = m.At
	}
	if !m.Registered {
		return []Check{{Failure: Failure{Rule: RuleMerchantMissing}}}
	}
	r := m.request(&meta, terms)
	defer r.done()
	var table []Check
	for i := range payoutRules {
		if r.policy.omits(payoutRules[i].name) {
			continue
		}
		before := len(r.failures)
		payoutRules[i].check(r)
		if before > 0 && table[len(table)-1].Failure != r.failures[before-1] && !table[len(table)-1].Holds {
			table[len(table)-1].Failure = r.failures[before-1] // an order that is not known goes ahead of the customer
		}
		table = appendChecks(table, payoutRules[i].name, r.failures[before:], r.measure(payoutRules[i].name))
	}
	table = r.appendIfAutomated(table, RuleAutomationForbidden, r.checkAutomated)
	if r.approvable() { // else nobody asks whether the share needs approval
		before := len(r.failures)
		r.checkApprovalShare()
		table = appendChecks(table, RuleOrderAmountExceeded, r.failures[before:], r.measureShare())
		if measured := r.measurePlatformApproval(); measured != nil {
			before = len(r.failures)
			r.checkPlatformApproval()
			table = appendChecks(table, RulePayeeNotOnOrder, r.failures[before:], measured)
		}
		table = r.appendIfAutomated(table, RulePersonRequired, r.checkUnattended)
	}
	return table
}

// appendIfAutomated adds the rows of a rule that only automated agents have.
func (r *request) appendIfAutomated(table []Check, rule Rule, check func()) []Check {
	if !r.account.Automated() {
		return table
	}
	before := len(r.failures)
	check()
	return appendChecks(table, rule, r.failures[before:], nil)
}

// appendChecks adds what failed of a rule and what it measured besides. A rule without
// figures is one row.
func appendChecks(table []Check, rule Rule, failed []Failure, measured []Failure) []Check {
	if len(failed) == 0 && len(measured) == 0 && rule != RuleOrderAmountExceeded {
		return append(table, Check{figures(rule, "", "", "", "", "", time.Time{}), true})
	}
	for _, f := range failed {
		table = append(table, Check{f, false})
	}
	for _, f := range measured {
		fails := false
		for i := range failed {
			fails = fails || failed[i].Name == f.Name
		}
		if !fails {
			table = append(table, Check{f, true})
		}
	}
	return table
}

// figures is a row in the form of a Failure. It refuses nothing: the reference of refusals is
// made from the places that write a Failure down.
func figures(rule Rule, name, unit, limit, used, asked string, resets time.Time) Failure {
	var f Failure
	f.Rule, f.Name, f.Unit, f.Limit, f.Used, f.Asked, f.ResetsAt = rule, name, unit, limit, used, asked, resets
	return f
}

// measure is what there is of each limit of a rule, whether or not it holds. It says the
// same as the rule's check does of a limit that fails, which the property test compares.
func (r *request) measure(rule Rule) (all []Failure) {
	p, asked, c := r.policy, r.terms.Money.Minor, r.m.Profile.Currency
	amount := func(name string, limit *Money, used int64, resets time.Time) {
		if limit == nil {
			return
		}
		if used == 0 {
			resets = time.Time{}
		}
		all = append(all, figures(rule, name, string(c), Money{limit.Minor, c}.Amount(), Money{used, c}.Amount(), Money{asked, c}.Amount(), resets))
	}
	count := func(name string, limit, used int, resets time.Time) {
		if limit > 0 {
			all = append(all, figures(rule, name, UnitPayouts, itoa(limit), itoa(used), "1", resets))
		}
	}
	switch rule {
	case RuleOrderWindowClosed:
		if o := r.terms.Order; o != nil && p.OrderWindowDays > 0 {
			from := o.CompletedAt
			if from.IsZero() {
				from = o.PlacedAt
			}
			if !from.IsZero() {
				all = append(all, figures(rule, "", UnitDays, itoa(p.OrderWindowDays)+"d", daysBegun(max(0, r.at.Sub(from))), "", time.Time{}))
			}
		}
	case RuleAmountBelowMin, RuleAmountAboveMax:
		name, limit := "amount_min", p.AmountMin
		if rule == RuleAmountAboveMax {
			name, limit = "amount_max", p.AmountMax
		}
		if limit != nil {
			all = append(all, figures(rule, name, string(limit.Currency), limit.Amount(), "", r.terms.Money.Amount(), time.Time{}))
		}
	case RuleOrderCountExceeded:
		if r.orderNo != "" {
			used := 0
			if r.order != nil {
				used = r.order.Count
			}
			count("order_count_max", p.OrderCountMax, used, time.Time{})
		}
	case RuleOrderAmountExceeded:
		if p.OrderPercentMax != nil && r.terms.Order != nil {
			amount("order_percent_max", &Money{Minor: p.OrderPercentMax.Of(r.orderBase())}, r.orderUsed(), time.Time{})
		}
	case RuleQuotaExceeded:
		if !r.agent || r.account.Quota == nil {
			return nil
		}
		q, day, month := r.account.Quota, r.account.Day.in(r.day), r.account.Month.in(r.month)
		amount("per_payout", q.PerPayout, 0, time.Time{})
		amount("daily_amount", q.DailyAmount, day.Amount, day.ends(r.zone))
		count("daily_count", q.DailyCount, day.Count, day.ends(r.zone))
		amount("monthly_amount", q.MonthlyAmount, month.Amount, month.ends(r.zone))
	case RuleMerchantLimitExceeded:
		day := r.m.MerchantDay.in(r.day)
		amount("merchant_daily_amount", p.MerchantDailyAmount, day.Amount, day.ends(r.zone))
	case RuleCustomerLimitExceeded:
		if !r.hasCustomer() {
			return nil
		}
		day := Use{Period: r.day}
		if r.customer != nil {
			day = r.customer.Day.in(r.day)
		}
		amount("customer_daily_amount", p.CustomerDailyAmount, day.Amount, day.ends(r.zone))
		window := time.Duration(p.CustomerCountDays) * day24
		count("customer_count_max", p.CustomerCountMax, len(r.customer.since(r.at.Add(-window))), time.Time{})
	case RulePayeeLimitExceeded:
		if r.terms.countedAccount() != "" {
			all = append(all, figures(rule, "payee_customers_max", UnitCustomers, itoa(p.PayeeCustomersMax), itoa(len(r.otherCustomers())), "1", time.Time{}))
		}
	case RuleInsufficientBalance:
		amount("available", &Money{Minor: r.m.Wallet.Available}, 0, time.Time{})
	case RuleArrearsOutstanding:
		for _, owed := range [...]struct {
			name  string
			minor int64
		}{{"arrears", r.m.Arrears}, {"wallet", r.m.Wallet.Owed}} {
			all = append(all, figures(rule, owed.name, string(c), Money{0, c}.Amount(), Money{owed.minor, c}.Amount(), "", time.Time{}))
		}
	}
	return all
}

// measureShare is what there is of the share above which a payout needs approval.
func (r *request) measureShare() []Failure {
	percent := r.policy.ApprovalPercent
	if percent == nil || r.terms.Order == nil {
		return nil
	}
	limit := percent.Of(r.orderBase())
	if floor := r.policy.ApprovalFloor; floor != nil {
		limit = max(limit, floor.Minor)
	}
	c := r.m.Profile.Currency
	return []Failure{figures(RuleOrderAmountExceeded, "approval_percent", string(c),
		Money{limit, c}.Amount(), Money{r.orderUsed(), c}.Amount(), r.terms.Money.Amount(), time.Time{})}
}
