package orders

import (
	"cmp"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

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
