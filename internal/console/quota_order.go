package console

import (
	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// checkQuotaOrder rejects a limit that can never be reached because that of a longer period is
// lower. The API accepts such a quota, but in a form it is nearly always a typing error.
func checkQuotaOrder(v *Visit, q *types.QuotaPut) error {
	limits := []struct {
		field, label string
		amount       *types.Money
	}{{"per_payout", "quota.payout", q.PerPayout}, {"daily", "quota.day", q.DailyAmount}, {"monthly", "quota.month", q.MonthlyAmount}}
	for i, shorter := range limits {
		for _, longer := range limits[i+1:] {
			if shorter.amount != nil && longer.amount != nil && LessThan(*longer.amount, *shorter.amount, domain.Currency(longer.amount.Currency)) {
				return v.WrongField(shorter.field, "quota.above", "limit", v.Say(longer.label), "amount", v.Shown(MinorOf(types.Sum(*longer.amount))))
			}
		}
	}
	return nil
}
