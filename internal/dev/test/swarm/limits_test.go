package swarm

import (
	"testing"
	"time"
)

// An agent requests 5.00 at 23:00 on 30 March, and later 6.00 for the same order and reason. The bank pays the second.
func TestLimitsAreCounted(t *testing.T) {
	tight, exact := cents(10_99).money(), cents(11_00).money()
	for name, c := range map[string]struct {
		key             string
		value           any
		hoursLater      time.Duration
		firstEnds       string
		replaces        bool
		approved, found bool
	}{
		"at the quota":        {key: "daily_amount", value: exact},
		"over the quota":      {key: "daily_amount", value: tight, found: true},
		"approved":            {key: "daily_amount", value: tight, approved: true},
		"the shop's next day": {key: "daily_amount", value: tight, hoursLater: 1},
		"after a failure":     {key: "daily_amount", value: tight, firstEnds: typeFailed},
		"after a return":      {key: "daily_amount", value: tight, firstEnds: typeReturned, found: true},
		"too large":           {key: "per_payout", value: cents(5_99).money(), found: true},
		"too many":            {key: "daily_count", value: 1, found: true},
		"the same month":      {key: "monthly_amount", value: tight, hoursLater: 24, found: true},
		"the next month":      {key: "monthly_amount", value: tight, hoursLater: 25},
		"not approvable":      {key: "merchant_daily_amount", value: tight, approved: true, found: true},
		"one customer":        {key: "customer_daily_amount", value: tight, found: true},
		"one promise":         {key: "customer_daily_amount", value: tight, replaces: true},
		"one promise's quota": {key: "daily_amount", value: tight, replaces: true, found: true},
		"a late duplicate":    {key: "duplicate_minutes", value: 10, hoursLater: 72, found: true},
	} {
		t.Run(name, func(t *testing.T) {
			keys := object{c.key: c.value, "approval_rules": []string{"QUOTA_EXCEEDED"}}
			o := &order{shop: &shop{policy: &policy{keys: keys}}}
			agent := &person{shop: o.shop, quota: keys}
			first, second := &request{amount: 5_00, order: o, by: agent}, &request{amount: 6_00, order: o, by: agent}
			first.original, second.original = first, second
			if c.replaces {
				second.original = first
			}
			w := &world{requests: []*request{first, second}, current: &entry{}}
			at := time.Date(2020, 3, 30, 15, 0, 0, 0, time.UTC)
			w.count(first, event{Type: typeRequested, Time: at})
			w.count(first, event{Type: c.firstEnds})
			w.count(second, event{Type: typeRequested, Time: at.Add(c.hoursLater * time.Hour)})
			second.payments = []payment{{}}
			if c.approved {
				second.approvers = []*person{{}}
			}
			w.checkLimits()
			want := ""
			if c.found {
				want = "paid in spite of " + c.key
			}
			wantFinding(t, w, want)
		})
	}
}
