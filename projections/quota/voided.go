package quota

import (
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// void takes a test out of the periods that still count it, also if they are over.
func (w *writer) void(e *projections.Event, b *domain.PayoutVoided) {
	k := w.accountOf(e.Merchant, b.Agent)
	a := w.accounts.Change(k)
	if b.State == "" || a == nil {
		return
	}
	var givenBack counted // when it ended unpaid
	if c := w.open.Get(b.Payout); c != nil {
		givenBack = *c
		w.open.Delete(b.Payout)
	}
	takeOut := func(kind, period, latest string, amount, count *int64) {
		u := w.uses.Change(useKey{k.merchant, k.account, kind, period})
		if u == nil {
			return
		}
		u.Amount, u.Count = u.Amount-b.Money.Minor, u.Count-1
		if u.Count <= 0 || u.Amount < 0 { // after a correction of the clock, the period may lack it
			u.Amount, u.Count = 0, 0
		}
		u.LastAt, u.Position = projections.InstantOf(e.EffectiveAt), int64(e.Position)
		if period == latest {
			*amount, *count = u.Amount, u.Count
		}
	}
	if givenBack.Day == "" {
		takeOut(Daily, b.Day, a.Day, &a.DayAmount, &a.DayCount)
	}
	if givenBack.Month == "" {
		takeOut(Monthly, b.Month, a.Month, &a.MonthAmount, &a.MonthCount)
	}
}
