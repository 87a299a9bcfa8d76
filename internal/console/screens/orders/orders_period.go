package orders

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
)

// readPeriod reads the days that the list is limited to, and offers the usual ones. A search
// covers all days.
func (o *ordersView) readPeriod(v *shell.Visit) error {
	if o.Text == "" {
		o.From, o.To = strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	}
	now := v.Console.Now().In(v.Zone)
	o.Periods = []display.Choice{{Name: v.Say("records.group.all"), Href: v.URL.Path, Here: o.From+o.To == ""}}
	for _, preset := range []struct {
		name string
		days int
	}{{"report.preset.today", 1}, {"report.preset.week", 7}, {"orders.this_month", now.Day()}} {
		p := report.LastDays(now, preset.days)
		q := url.Values{"from": {p.From()}, "to": {p.To()}}
		o.Periods = append(o.Periods, display.Choice{Name: v.Say(preset.name), Href: v.URL.Path + "?" + q.Encode(), Here: o.From == p.From() && o.To == p.To()})
	}
	return parts.CheckDays(v, o.From, o.To)
}

// addSales adds the total of the chosen days, which is the report's.
func (o *ordersView) addSales(v *shell.Visit) error {
	if o.From == "" || len(o.Rows) == 0 || !v.Can("get-statistics") {
		return nil
	}
	currency := v.About.Profile.Currency
	last := cmp.Or(o.To, v.Console.Now().In(v.Zone).Format(time.DateOnly))
	found, err := v.Merchant.Statistics(v.Context(), client.StatisticsFilter{By: "month", From: o.From, To: last, Currency: currency, Sales: true})
	if s := parts.SumGroups(found.Groups...); s.Orders > 0 {
		o.Head.Sums = []display.KeyValue{{Key: v.Say("orders.sales", "n", parts.ShowCount(s.Orders)), Value: display.ShownIn(s.Sales, currency)}}
	}
	return err
}
