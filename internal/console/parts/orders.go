package parts

import (
	"cmp"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
)

const OrdersShown = 50 // OrdersShown limits a page of orders.

// OrderRow is an order in a list.
type OrderRow struct {
	types.StoredOrder
	Placed *shell.Moment
	Status string
	Pay    bool   // the person may
	Closed bool   // its state allows no payout
	Shop   string // its merchant, in a list of several
}

// NewOrderRow describes an order for a list.
func NewOrderRow(v *shell.Visit, o types.StoredOrder) OrderRow {
	row := OrderRow{StoredOrder: o, Placed: v.At(o.PlacedAt), Status: OrderState(v, o.State), Pay: v.Caller.Merchant != "" && v.Can("request-payout")}
	row.Closed = row.Pay && StateDenied(v, o.State)
	return row
}

// StateDenied reports whether the policy pays nothing for an order in a state. A state that only
// the policy's own words explain is left to the request.
func StateDenied(v *shell.Visit, state string) bool {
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
func OrderState(v *shell.Visit, state string) string {
	if code := domain.OrderState(state); display.HasText("label.order_state." + code) {
		return display.Capital(v.Lang, v.Label("order_state", code))
	}
	return state
}

// WithPayoutsOfParts appends the payouts that were requested under an order's other numbers.
func WithPayoutsOfParts(v *shell.Visit, all []types.Payout, o *types.Order, filter client.PayoutFilter) ([]types.Payout, error) {
	for _, filter.OrderNo = range o.Parts {
		page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: OrdersShown})
		if err != nil {
			return nil, err
		}
		all = append(all, page.Payouts...)
	}
	return all, nil
}

// ElsewhereRows describes what was paid outside Amends.
func ElsewhereRows(v *shell.Visit, all []types.PaidElsewhere) (rows []shell.ElsewhereRow) {
	for _, e := range all {
		money, _ := display.ShowMoney(e.Money) // the API wrote it
		day, reason := "", ""
		if e.PaidAt != nil {
			day = e.PaidAt.In(v.Zone).Format(time.DateOnly)
		}
		if e.Reason != "" {
			reason = ReasonName(v, e.Reason)
		}
		facts := v.Say("paid_elsewhere.facts", "money", money, "note", e.Note, "reason", reason, "day", day, "who", Who(v, e.RecordedBy))
		if e.AboveTotal {
			facts += " · " + v.Say("warn.elsewhere.over")
		}
		rows = append(rows, shell.ElsewhereRow{Number: e.Number, Facts: facts})
	}
	return rows
}

func amountsOf(records *[]types.PaidElsewhere) (all []types.Money) {
	for _, record := range domain.Each(records) {
		all = append(all, record.Money)
	}
	return all
}

// GoodsOf reads only a stored order: opening a payout must not depend on the shop's server.
func GoodsOf(v *shell.Visit, p *types.Payout) string {
	if p.OrderNo == "" {
		return ""
	}
	found, _ := v.Merchant.SearchOrders(v.Context(), p.OrderNo, client.Page{Limit: 1})
	if len(found.Orders) == 0 || found.Orders[0].OrderNo != p.OrderNo {
		return ""
	}
	return cmp.Or(p.Article, found.Orders[0].Item)
}

// OrderMatches are the orders that a text may mean, stored or not.
type OrderMatches types.StoredOrders

// FindOrders is the search for an order behind Pay, Records and the search box.
func FindOrders(v *shell.Visit, scope client.Merchant, text string, limit int) (OrderMatches, error) {
	found, err := scope.SearchOrders(v.Context(), text, client.Page{Limit: limit})
	if own := v.Merchant.ID(); err == nil && own != "" && own != scope.ID() { // only one merchant's records can be searched so
		ofOwn, _ := v.Merchant.SearchOrders(v.Context(), text, client.Page{Limit: limit}) // the page has the other results
		found.Unstored = ofOwn.Unstored
	}
	return OrderMatches(found), err
}

// Numbers lists the stored orders first.
func (m OrderMatches) Numbers() (all []string) {
	for _, o := range m.Orders {
		all = append(all, o.OrderNo)
	}
	return append(all, m.Unstored...)
}

// OrdersFound is how many of a customer's newest orders are listed above their payouts.
const OrdersFound = 10
