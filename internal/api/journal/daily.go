package journal

import (
	"cmp"
	"maps"
	"slices"
)

// dailyVouchers sums the transactions that have the same dailyKey. It writes at the end, because
// the days of merchants in different time zones overlap in the log.
type dailyVouchers struct {
	vouchers
	totals map[dailyKey]*dailyTotal
}

type dailyKey struct{ day, merchant, currency, category, debit, credit string }

// dailyTotal has the position of its first transaction.
type dailyTotal struct {
	transaction
	count int
}

func (d *dailyVouchers) add(t *transaction) error {
	key := dailyKey{t.Day, t.Merchant, t.Currency, t.Category, t.debit.name, t.credit.name}
	total := d.totals[key]
	if total == nil {
		total = &dailyTotal{transaction: *t}
		total.Amount, total.Payout, total.Reference = 0, "", ""
		d.totals[key] = total
	}
	total.Amount += t.Amount
	total.count++
	return nil
}

func (d *dailyVouchers) end() error {
	numbers := map[string]int64{} // by month
	for _, t := range slices.SortedFunc(maps.Values(d.totals), func(a, b *dailyTotal) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Position, b.Position))
	}) {
		month := t.Day[:len(monthLayout)]
		numbers[month]++
		t.voucher = numbers[month]
		description := d.words.Say("journal.summary.day", "category", d.words.Say("label.wallet_category."+t.Category), "n", t.count)
		if err := d.write(&t.transaction, description); err != nil {
			return err
		}
	}
	return d.End()
}
