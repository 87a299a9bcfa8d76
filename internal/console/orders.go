package console

import (
	"cmp"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// ordersHandler lists the stored orders, and finds them by number or customer.
var ordersHandler = Handler{
	Of: &OrdersPage,
	Get: func(v *Visit) (any, error) {
		q := v.URL.Query()
		view := &ordersView{Text: pasted.Number(q.Get("q")), Upload: v.Open(&OrderUploadPage), Add: v.Can("put-orders"), Past: v.Open(&ElsewhereUploadPage)}
		if err := view.readPeriod(v); err != nil {
			return view, err
		}
		page, err := v.Merchant.SearchOrders(v.Context(), view.Text, client.Page{Limit: OrdersShown, Cursor: q.Get(CursorParameter)}, client.PlacedOn(view.From, view.To))
		if err != nil {
			return view, err
		}
		for _, o := range page.Orders {
			view.Rows = append(view.Rows, NewOrderRow(v, o))
		}
		view.Pager = v.NewPager(page.Next)
		view.Head = PageHead(len(view.Rows), view.Pager)
		return view, view.addSales(v)
	},
}

const OrdersShown = 50 // OrdersShown limits a page of orders.

type ordersView struct {
	Text        string
	From, To    string
	Periods     []Choice
	Head        *TableHead
	Rows        []OrderRow
	Pager       *Pager
	Upload, Add bool // the person may
	Past        bool // they may upload past compensations
}

// OrderRow is an order in a list.
type OrderRow struct {
	types.StoredOrder
	Placed *Moment
	Status string
	Pay    bool   // the person may
	Closed bool   // its state allows no payout
	Shop   string // its merchant, in a list of several
}

// NewOrderRow describes an order for a list.
func NewOrderRow(v *Visit, o types.StoredOrder) OrderRow {
	row := OrderRow{StoredOrder: o, Placed: v.At(o.PlacedAt), Status: OrderState(v, o.State), Pay: v.Caller.Merchant != "" && v.Can("request-payout")}
	row.Closed = row.Pay && StateDenied(v, o.State)
	return row
}

// StateDenied reports whether the policy pays nothing for an order in a state. A state that only
// the policy's own words explain is left to the request.
func StateDenied(v *Visit, state string) bool {
	if state == domain.OrderUnreadable || state == domain.OrderOutdated {
		return true
	}
	p, err := v.NextPolicy()
	if err != nil {
		return false
	}
	for word := range p.OrderStates {
		if domain.FoldWord(word) == domain.FoldWord(state) {
			return false
		}
	}
	state = domain.OrderState(state)
	if state == domain.OrderRefunded && p.AllowanceAmount != nil {
		return false
	}
	return slices.Contains(p.OrderStatesDenied, state)
}

// OrderState translates a state that the ledger knows, and leaves any other as the source wrote it.
func OrderState(v *Visit, state string) string {
	if code := domain.OrderState(state); HasText("label.order_state." + code) {
		return Capital(v.Lang, v.Label("order_state", code))
	}
	return state
}

// orderHandler is one order with its refunds and payouts.
var orderHandler = Handler{
	Of: &OrderPage,
	Get: func(v *Visit) (any, error) {
		o, err := v.Merchant.Order(v.Context(), v.PathValue("order"))
		if err != nil {
			return nil, err
		}
		view := &orderView{Order: o, Status: OrderState(v, cmp.Or(o.StateRead, o.State)), Placed: v.At(o.PlacedAt), Completed: v.At(o.CompletedAt), Pay: v.Open(&PayPage), Edit: v.Can("put-orders")}
		view.Changes, view.Pay = v.Open(&OrderChangesPage), view.Pay && !StateDenied(v, cmp.Or(o.StateRead, o.State))
		view.Elsewhere, view.MayRecord = ElsewhereRows(v, o.PaidElsewhere), v.Open(&PaidElsewherePage)
		view.Form, view.MayWithdraw = v.NewForm(), view.MayRecord && v.Can("withdraw-paid-elsewhere")
		unlisted := MinorOf(types.Sum(o.Refunded))
		for _, r := range o.Refunds {
			view.Refunds = append(view.Refunds, refundRow{r.Reference, r.Money, v.At(r.At)})
			unlisted -= MinorOf(r.Money)
		}
		if unlisted > 0 {
			stated := Minor(unlisted, domain.Currency(o.Refunded.Currency))
			view.Refunds = append(view.Refunds, refundRow{Reference: v.Say("order.refund.stated"), Money: types.Sum(stated)})
		}
		filter := client.PayoutFilter{OrderNo: o.OrderNo}
		payouts, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: OrdersShown, Cursor: v.URL.Query().Get(CursorParameter)})
		if err == nil && payouts.Next == "" {
			payouts.Payouts, err = WithPayoutsOfParts(v, payouts.Payouts, &o, client.PayoutFilter{})
		}
		for _, p := range payouts.Payouts {
			view.Payouts = append(view.Payouts, orderPayout{p, v.At(p.RequestedAt)})
		}
		view.Pager = v.NewPager(payouts.Next)
		return view, err
	},
}

// WithPayoutsOfParts appends the payouts that were requested under an order's other numbers.
func WithPayoutsOfParts(v *Visit, all []types.Payout, o *types.Order, filter client.PayoutFilter) ([]types.Payout, error) {
	for _, filter.OrderNo = range o.Parts {
		page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: OrdersShown})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Payouts...)
	}
	return all, nil
}

type orderView struct {
	types.Order
	Status            string
	Placed, Completed *Moment
	Refunds           []refundRow
	Payouts           []orderPayout
	Pager             *Pager
	Pay, Edit         bool // the person may
	Changes           bool // the person may read who changed it
	Elsewhere         []ElsewhereRow
	MayRecord         bool // what was paid elsewhere
	MayWithdraw       bool
	Form              *Form
}

type refundRow struct {
	Reference string
	Money     types.Sum
	At        *Moment
}

type orderPayout struct {
	types.Payout
	Requested *Moment
}

func (o *orderView) PageTitle(v *Visit) string { return v.Say("order.title") + " " + o.OrderNo }

func (o *orderView) ShownNumber() string { return o.OrderNo }

// orderTail names a long order number by its last digits, as staff and customers do.
func orderTail(lang explain.Lang, no string) string {
	const digits, short = 4, 12
	characters := []rune(no)
	if len(characters) <= short {
		return no
	}
	return Say(lang, "parts.order_tail", "digits", string(characters[len(characters)-digits:]))
}
