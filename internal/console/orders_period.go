package console

import (
	"cmp"
	"net/url"
	"strings"
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/report"
)

// readPeriod reads the days that the list is limited to, and offers the usual ones. A search
// covers all days.
func (o *ordersView) readPeriod(v *visit) error {
	if o.Text == "" {
		o.From, o.To = strings.TrimSpace(v.FormValue("from")), strings.TrimSpace(v.FormValue("to"))
	}
	now := v.c.now().In(v.zone)
	o.Periods = []choice{{v.say("records.group.all"), v.URL.Path, o.From+o.To == ""}}
	for _, preset := range []struct {
		name string
		days int
	}{{"report.preset.today", 1}, {"report.preset.week", 7}, {"orders.this_month", now.Day()}} {
		p := report.LastDays(now, preset.days)
		q := url.Values{"from": {p.From()}, "to": {p.To()}}
		o.Periods = append(o.Periods, choice{v.say(preset.name), v.URL.Path + "?" + q.Encode(), o.From == p.From() && o.To == p.To()})
	}
	return checkDays(v, o.From, o.To)
}

// addSales adds the total of the chosen days, which is the report's.
func (o *ordersView) addSales(v *visit) error {
	if o.From == "" || len(o.Rows) == 0 || !v.can("get-statistics") {
		return nil
	}
	currency := v.about.Profile.Currency
	last := cmp.Or(o.To, v.c.now().In(v.zone).Format(time.DateOnly))
	found, err := v.merchant.Statistics(v.Context(), client.StatisticsFilter{By: "month", From: o.From, To: last, Currency: currency, Sales: true})
	if s := sumGroups(found.Groups...); s.orders > 0 {
		o.Head.Sums = []keyValue{{v.say("orders.sales", "n", showCount(s.orders)), shownIn(s.sales, currency)}}
	}
	return err
}
