package quota

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

func kindOf(period string) string {
	if len(period) == len(time.DateOnly) {
		return Daily
	}
	return Monthly
}

func (w *writer) accountOf(merchant, agent string) accountKey {
	if m := w.merchants.Get(merchant); agent == "" && m != nil {
		return accountKey{merchant, m.Owner}
	}
	return accountKey{merchant, agent}
}

func (w *writer) wantCorrected(e *projections.Event, b *domain.TimeCorrected) {
	for _, u := range b.Accounts {
		k := w.accountOf(e.Merchant, u.Agent)
		w.accounts.Want(k)
		for _, period := range append([]string{b.Day, b.Month}, u.Vacated...) {
			w.uses.Want(useKey{k.merchant, k.account, kindOf(period), period})
		}
	}
}

// correctTime moves the use of future periods to the current ones.
func (w *writer) correctTime(e *projections.Event, b *domain.TimeCorrected) error {
	at := projections.InstantOf(e.EffectiveAt)
	for _, u := range b.Accounts {
		a := w.accounts.Change(w.accountOf(e.Merchant, u.Agent))
		if a == nil {
			return fmt.Errorf("merchant %q has no account %q", e.Merchant, u.Agent)
		}
		a.Day, a.DayAmount, a.DayCount = b.Day, u.Day.Money.Minor, int64(u.Day.Count)
		a.Month, a.MonthAmount, a.MonthCount = b.Month, u.Month.Money.Minor, int64(u.Month.Count)
		totals := map[string]domain.UseTotal{b.Day: u.Day, b.Month: u.Month}
		for _, period := range append([]string{b.Day, b.Month}, u.Vacated...) {
			row := w.uses.Ensure(useKey{a.Merchant, a.Account, kindOf(period), period}, Use{
				Merchant: a.Merchant, Account: a.Account, Kind: kindOf(period), Period: period, Currency: a.Currency, FirstAt: at,
			})
			row.Amount, row.Count, row.LastAt, row.Position = totals[period].Money.Minor, int64(totals[period].Count), at, int64(e.Position)
		}
	}
	for _, payout := range b.Payouts {
		if c := w.open.Change(payout); c != nil {
			c.Day, c.Month = min(c.Day, b.Day), min(c.Month, b.Month)
		}
	}
	return nil
}
