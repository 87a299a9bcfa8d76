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
var ordersHandler = handler{
	of: &ordersPage,
	get: func(v *visit) (any, error) {
		q := v.URL.Query()
		view := &ordersView{Text: pasted.Number(q.Get("q")), Upload: v.open(&orderUploadPage), Add: v.can("put-orders"), Past: v.open(&elsewhereUploadPage)}
		if err := view.readPeriod(v); err != nil {
			return view, err
		}
		page, err := v.merchant.SearchOrders(v.Context(), view.Text, client.Page{Limit: ordersShown, Cursor: q.Get(cursorParameter)}, client.PlacedOn(view.From, view.To))
		if err != nil {
			return view, err
		}
		for _, o := range page.Orders {
			view.Rows = append(view.Rows, newOrderRow(v, o))
		}
		view.Pager = v.newPager(page.Next)
		view.Head = pageHead(len(view.Rows), view.Pager)
		return view, view.addSales(v)
	},
}

const ordersShown = 50

type ordersView struct {
	Text        string
	From, To    string
	Periods     []choice
	Head        *tableHead
	Rows        []orderRow
	Pager       *pager
	Upload, Add bool // the person may
	Past        bool // they may upload past compensations
}

type orderRow struct {
	types.StoredOrder
	Placed *moment
	Status string
	Pay    bool   // the person may
	Closed bool   // its state allows no payout
	Shop   string // its merchant, in a list of several
}

func newOrderRow(v *visit, o types.StoredOrder) orderRow {
	row := orderRow{StoredOrder: o, Placed: v.at(o.PlacedAt), Status: orderState(v, o.State), Pay: v.caller.Merchant != "" && v.can("request-payout")}
	row.Closed = row.Pay && stateDenied(v, o.State)
	return row
}

// stateDenied reports whether the policy pays nothing for an order in a state. A state that only
// the policy's own words explain is left to the request.
func stateDenied(v *visit, state string) bool {
	if state == domain.OrderUnreadable || state == domain.OrderOutdated {
		return true
	}
	p, err := v.nextPolicy()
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

// orderState translates a state that the ledger knows, and leaves any other as the source wrote it.
func orderState(v *visit, state string) string {
	if code := domain.OrderState(state); hasText("label.order_state." + code) {
		return capital(v.lang, v.label("order_state", code))
	}
	return state
}

// orderHandler is one order with its refunds and payouts.
var orderHandler = handler{
	of: &orderPage,
	get: func(v *visit) (any, error) {
		o, err := v.merchant.Order(v.Context(), v.PathValue("order"))
		if err != nil {
			return nil, err
		}
		view := &orderView{Order: o, Status: orderState(v, cmp.Or(o.StateRead, o.State)), Placed: v.at(o.PlacedAt), Completed: v.at(o.CompletedAt), Pay: v.open(&payPage), Edit: v.can("put-orders")}
		view.Changes, view.Pay = v.open(&orderChangesPage), view.Pay && !stateDenied(v, cmp.Or(o.StateRead, o.State))
		view.Elsewhere, view.MayRecord = elsewhereRows(v, o.PaidElsewhere), v.open(&paidElsewherePage)
		view.Form, view.MayWithdraw = v.newForm(), view.MayRecord && v.can("withdraw-paid-elsewhere")
		unlisted := minorOf(types.Sum(o.Refunded))
		for _, r := range o.Refunds {
			view.Refunds = append(view.Refunds, refundRow{r.Reference, r.Money, v.at(r.At)})
			unlisted -= minorOf(r.Money)
		}
		if unlisted > 0 {
			stated := minor(unlisted, domain.Currency(o.Refunded.Currency))
			view.Refunds = append(view.Refunds, refundRow{Reference: v.say("order.refund.stated"), Money: types.Sum(stated)})
		}
		filter := client.PayoutFilter{OrderNo: o.OrderNo}
		payouts, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: ordersShown, Cursor: v.URL.Query().Get(cursorParameter)})
		if err == nil && payouts.Next == "" {
			payouts.Payouts, err = withPayoutsOfParts(v, payouts.Payouts, &o, client.PayoutFilter{})
		}
		for _, p := range payouts.Payouts {
			view.Payouts = append(view.Payouts, orderPayout{p, v.at(p.RequestedAt)})
		}
		view.Pager = v.newPager(payouts.Next)
		return view, err
	},
}

// withPayoutsOfParts appends the payouts that were requested under an order's other numbers.
func withPayoutsOfParts(v *visit, all []types.Payout, o *types.Order, filter client.PayoutFilter) ([]types.Payout, error) {
	for _, filter.OrderNo = range o.Parts {
		page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: ordersShown})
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
	Placed, Completed *moment
	Refunds           []refundRow
	Payouts           []orderPayout
	Pager             *pager
	Pay, Edit         bool // the person may
	Changes           bool // the person may read who changed it
	Elsewhere         []elsewhereRow
	MayRecord         bool // what was paid elsewhere
	MayWithdraw       bool
	Form              *form
}

type refundRow struct {
	Reference string
	Money     types.Sum
	At        *moment
}

type orderPayout struct {
	types.Payout
	Requested *moment
}

func (o *orderView) title(v *visit) string { return v.say("order.title") + " " + o.OrderNo }

func (o *orderView) number() string { return o.OrderNo }

// orderTail names a long order number by its last digits, as staff and customers do.
func orderTail(lang explain.Lang, no string) string {
	const digits, short = 4, 12
	characters := []rune(no)
	if len(characters) <= short {
		return no
	}
	return say(lang, "parts.order_tail", "digits", string(characters[len(characters)-digits:]))
}
