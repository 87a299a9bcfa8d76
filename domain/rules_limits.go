package domain

import (
	"slices"
	"time"
)

// checkMerchantLimit limits the daily total requested by all of a merchant's accounts.
func checkMerchantLimit(r *request) {
	r.limitPeriod(RuleMerchantLimitExceeded, "merchant_daily_amount", r.policy.MerchantDailyAmount, r.m.MerchantDay.in(r.day))
}

// checkCustomerLimit limits the daily total paid to one customer, and the number of
// payouts in a window of n × 24 h.
func checkCustomerLimit(r *request) {
	if !r.hasCustomer() {
		return
	}
	r.limitPeriod(RuleCustomerLimitExceeded, "customer_daily_amount", r.policy.CustomerDailyAmount, r.customerDay())
	if limit := r.policy.CustomerCountMax; limit > 0 {
		window := r.policy.customerWindow()
		in := r.customer.since(r.at.Add(-window))
		if r.chain != nil || r.uncounted != nil { // requests up to 0.6.0 name only their chain
			in = slices.DeleteFunc(slices.Clone(in), func(p CustomerPayout) bool {
				return r.replacedInLimits().has(p.Payout) || slices.Contains(r.uncounted, p.Payout)
			})
		}
		var resets time.Time
		if len(in) >= limit { // there is room again when all but limit-1 of them have left the window
			resets = in[len(in)-limit].At.Add(window)
		}
		r.limitCount(RuleCustomerLimitExceeded, "customer_count_max", limit, len(in), resets)
	}
}
