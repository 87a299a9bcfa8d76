package domain

// Quotas bind agents. The owner needs none.

func checkQuotaMissing(r *request) {
	if r.agent && r.account.Quota == nil {
		r.fail(Failure{Rule: RuleQuotaMissing, Name: r.account.ID})
	}
}

func checkQuotaDisabled(r *request) {
	if r.agent && r.account.Quota != nil && !r.account.Quota.Enabled {
		r.fail(Failure{Rule: RuleQuotaDisabled, Name: r.account.ID})
	}
}

// checkQuota reports every limit of the agent's quota that the payout would exceed, even
// if the quota is disabled, because those limits would apply next.
func checkQuota(r *request) {
	if !r.agent || r.account.Quota == nil {
		return
	}
	q, day := r.account.Quota, r.account.Day.in(r.day)
	if limit := q.PerPayout; limit != nil {
		r.limitAmount(RuleQuotaExceeded, "per_payout", limit.Minor, r.splitOff(RuleQuotaExceeded))
	}
	r.limitPeriod(RuleQuotaExceeded, "daily_amount", q.DailyAmount, day)
	if q.DailyCount > 0 && r.needsFigures(day.Count >= q.DailyCount) {
		r.limitCount(RuleQuotaExceeded, "daily_count", q.DailyCount, day.Count, day.ends(r.zone))
	}
	r.limitPeriod(RuleQuotaExceeded, "monthly_amount", q.MonthlyAmount, r.account.Month.in(r.month))
}
