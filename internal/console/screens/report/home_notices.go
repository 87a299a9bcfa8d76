package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// conditionsOnHome are all that Health lists, for those who can open it, and else those above every page.
func conditionsOnHome(v *shell.Visit) (rows []attentionRow) {
	if !v.Open(&shell.HealthPage) {
		for _, c := range v.Conditions() {
			rows = append(rows, attentionRow{What: cmp.Or(c.Stops, c.What), Href: "#main", Tone: "bad", Count: 1})
		}
		return rows
	}
	address := shell.Root + shell.HealthPage.Path
	health, err := cmp.Or(v.Administrator, v.API).Health(v.Context())
	if err != nil { // Health says why
		return []attentionRow{{What: v.Say("health.missing"), Href: address, Tone: "bad", Count: 1}}
	}
	for _, c := range health.Conditions {
		c.Subject = "" // a month of missing statements is one row
		found := v.ConditionRow(&c)
		row := attentionRow{What: cmp.Or(found.Stops, found.What), Href: address, Tone: "wait", Count: 1}
		if found.Fails {
			row.Tone = "bad"
		}
		if i := slices.IndexFunc(rows, func(r attentionRow) bool { return r.What == row.What }); i >= 0 {
			rows[i].Count++
			continue
		}
		rows = append(rows, row)
	}
	return rows
}

// addPast gives a merchant without recent activity its last active month, in place of a page of zeros.
func (h *homeView) addPast(v *shell.Visit) error {
	isActive := func(f dayFigures) bool {
		return f.Trend != nil || f.Open.Count != 0 || f.Refused.Value != parts.ShowCount(0)
	}
	if h.Latest == nil || h.Own || slices.ContainsFunc(h.Currencies, isActive) {
		return nil
	}
	first, err := time.Parse(parts.MonthLayout, h.Latest.Name)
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
