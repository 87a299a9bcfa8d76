// Package orders has the pages of orders, and of money that was paid elsewhere.
package orders

import (
	"cmp"
	"embed"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{orderChangesHandler, orderEditHandler, ordersHandler, orderHandler, paidElsewhereHandler}}

// ordersHandler lists the stored orders, and finds them by number or customer.
var ordersHandler = shell.Handler{
	Of: &shell.OrdersPage,
	Get: func(v *shell.Visit) (any, error) {
		q := v.URL.Query()
		view := &ordersView{Text: pasted.Number(q.Get("q")), Upload: v.Open(&shell.OrderUploadPage), Add: v.Can("put-orders"), Past: v.Open(&shell.ElsewhereUploadPage)}
		if err := view.readPeriod(v); err != nil {
			return view, err
		}
		page, err := v.Merchant.SearchOrders(v.Context(), view.Text, client.Page{Limit: parts.OrdersShown, Cursor: q.Get(shell.CursorParameter)}, client.PlacedOn(view.From, view.To))
		if err != nil {
			return view, err
		}
		for _, o := range page.Orders {
			view.Rows = append(view.Rows, parts.NewOrderRow(v, o))
		}
		view.Pager = v.NewPager(page.Next)
		view.Head = display.PageHead(len(view.Rows), view.Pager)
		return view, view.addSales(v)
	},
}

type ordersView struct {
	Text        string
	From, To    string
	Periods     []display.Choice
	Head        *display.TableHead
	Rows        []parts.OrderRow
	Pager       *display.Pager
	Upload, Add bool // the person may
	Past        bool // they may upload past compensations
}

// orderHandler is one order with its refunds and payouts.
var orderHandler = shell.Handler{
	Of: &shell.OrderPage,
	Get: func(v *shell.Visit) (any, error) {
		o, err := v.Merchant.Order(v.Context(), v.PathValue("order"))
		if err != nil {
			return nil, err
		}
		view := &orderView{Order: o, Status: parts.OrderState(v, cmp.Or(o.StateRead, o.State)), Placed: v.At(o.PlacedAt), Completed: v.At(o.CompletedAt), Pay: v.Open(&shell.PayPage), Edit: v.Can("put-orders")}
		view.Changes, view.Pay = v.Open(&shell.OrderChangesPage), view.Pay && !parts.StateDenied(v, cmp.Or(o.StateRead, o.State))
		view.Elsewhere, view.MayRecord = parts.ElsewhereRows(v, o.PaidElsewhere), v.Open(&shell.PaidElsewherePage)
		view.Form, view.MayWithdraw = v.NewForm(), view.MayRecord && v.Can("withdraw-paid-elsewhere")
		unlisted := display.MinorOf(types.Sum(o.Refunded))
		for _, r := range o.Refunds {
			view.Refunds = append(view.Refunds, refundRow{r.Reference, r.Money, v.At(r.At)})
			unlisted -= display.MinorOf(r.Money)
		}
		if unlisted > 0 {
			stated := display.Minor(unlisted, domain.Currency(o.Refunded.Currency))
			view.Refunds = append(view.Refunds, refundRow{Reference: v.Say("order.refund.stated"), Money: types.Sum(stated)})
		}
		filter := client.PayoutFilter{OrderNo: o.OrderNo}
		payouts, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: parts.OrdersShown, Cursor: v.URL.Query().Get(shell.CursorParameter)})
		if err == nil && payouts.Next == "" {
			payouts.Payouts, err = parts.WithPayoutsOfParts(v, payouts.Payouts, &o, client.PayoutFilter{})
		}
		for _, p := range payouts.Payouts {
			view.Payouts = append(view.Payouts, orderPayout{p, v.At(p.RequestedAt)})
		}
		view.Pager = v.NewPager(payouts.Next)
		return view, err
	},
}

type orderView struct {
	types.Order
	Status            string
	Placed, Completed *shell.Moment
	Refunds           []refundRow
	Payouts           []orderPayout
	Pager             *display.Pager
	Pay, Edit         bool // the person may
	Changes           bool // the person may read who changed it
	Elsewhere         []shell.ElsewhereRow
	MayRecord         bool // what was paid elsewhere
	MayWithdraw       bool
	Form              *display.Form
}

type refundRow struct {
	Reference string
	Money     types.Sum
	At        *shell.Moment
}

type orderPayout struct {
	types.Payout
	Requested *shell.Moment
}

func (o *orderView) PageTitle(v *shell.Visit) string { return v.Say("order.title") + " " + o.OrderNo }

func (o *orderView) ShownNumber() string { return o.OrderNo }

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

// orderChangesHandler lists who added or replaced an order's account. It is apart from the order's
// page, and not live, because it reads the merchant's whole stream.
var orderChangesHandler = shell.Handler{Of: &shell.OrderChangesPage, Get: showOrderChanges}

type orderChangesView struct {
	OrderNo string
	Changes []orderChange // newest first
	More    bool          // earlier ones are left out
}

type orderChange struct {
	When             *shell.Moment
	By, What, Upload string
}

func (o *orderChangesView) PageTitle(v *shell.Visit) string {
	return v.Say("order_changes.of", "no", o.OrderNo)
}

func (o *orderChangesView) ShownNumber() string { return o.OrderNo }

func showOrderChanges(v *shell.Visit) (any, error) {
	view := &orderChangesView{OrderNo: v.PathValue("order")}
	for e, err := range v.Merchant.Events(v.Context(), client.EventFilter{Types: []string{domain.TypeName(domain.OrdersChanged{})}}) {
		if err != nil {
			return nil, err
		}
		event, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			return nil, fmt.Errorf("read event %d: %w", e.Position, err)
		}
		changed, _ := event.(domain.OrdersChanged) // the filter admits no other
		if what := changeOf(&changed, view.OrderNo); what != "" {
			view.Changes = append(view.Changes, orderChange{v.At(e.EffectiveAt), e.Actor, v.Say("order_changes." + what), changed.Upload})
		}
	}
	slices.Reverse(view.Changes)
	if view.More = len(view.Changes) > parts.OrdersShown; view.More {
		view.Changes = view.Changes[:parts.OrdersShown]
	}
	return view, nil
}

// changeOf is what an event did to an order's account; "" if nothing. An event lists only its first
// orders, so a longer list may include any order.
func changeOf(e *domain.OrdersChanged, order string) string {
	switch added, replaced := e.AccountsAdded, e.AccountsReplaced; {
	case slices.Contains(replaced.Orders, order):
		return "replaced"
	case slices.Contains(added.Orders, order):
		return "added"
	case replaced.Count > len(replaced.Orders), added.Count > len(added.Orders):
		return "unlisted"
	}
	return ""
}
