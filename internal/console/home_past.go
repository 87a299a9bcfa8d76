package console

import (
	"slices"
	"time"

	"github.com/amends-ledger/amends/client"
)

// addPast gives a merchant without recent activity its last active month, in place of a page of zeros.
func (h *homeView) addPast(v *Visit) error {
	isActive := func(f dayFigures) bool { return f.Trend != nil || f.Open.Count != 0 || f.Refused.Value != ShowCount(0) }
	if h.Latest == nil || h.Own || slices.ContainsFunc(h.Currencies, isActive) {
		return nil
	}
	first, err := time.Parse(MonthLayout, h.Latest.Name)
	if err != nil {
		return err
	}
	last := first.AddDate(0, 1, -1)
	days, err := v.Merchant.Statistics(v.Context(), client.StatisticsFilter{By: "day", From: first.Format(time.DateOnly), To: last.Format(time.DateOnly)})
	if err != nil {
		return err
	}
	month := h.figuresIn(v, v.About.Profile.Currency, first, last.Day(), days.Groups, days.Groups)
	if month.Trend != nil {
		h.Past = &month
	}
	return nil
}
