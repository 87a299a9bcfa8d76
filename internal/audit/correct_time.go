package audit

import (
	"time"

	"github.com/amends-ledger/amends/domain"
)

// correctTime continues from the use that the event states. The windows are forgotten, since
// their times are in the future.
func (b *book) correctTime(now time.Time, v domain.TimeCorrected) {
	b.day = used{period: v.Day}
	for _, u := range v.Accounts {
		a := b.account(u.Agent)
		a.day = used{v.Day, u.Day.Money.Minor, u.Day.Count}
		a.month = used{v.Month, u.Month.Money.Minor, u.Month.Count}
		a.exemptDay = used{v.Day, u.Exempt.Money.Minor, u.Exempt.Count}
		b.day.minor += a.day.minor
		b.day.count += a.day.count
	}
	for _, a := range b.accounts {
		if a.phoneSince.After(now) {
			a.phoneSince = now
		}
	}
	for _, p := range b.open {
		if p.at.After(now) {
			p.at, p.day, p.month = now, v.Day, v.Month
		}
	}
	for _, m := range b.chains.members {
		m.requestedAt = min(m.requestedAt, now.UnixNano())
	}
	b.chains.swept = now
	b.customers, b.payees = recent[*customer]{forgot: true}, recent[[]collected]{forgot: true}
	b.amounts = recent[time.Time]{forgot: true}
}
