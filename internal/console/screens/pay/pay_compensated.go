package pay

import (
	"maps"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// compensationsCounted is how many of a customer's newest payouts are counted.
const compensationsCounted = 100

// compensated says how many promises an order's customer has received, also elsewhere, and links to those
// payouts. It is nil if never, and for anyone who may not see them: the pay panel is limited to its one order.
func compensated(v *shell.Visit, orderNo string) *display.Choice {
	if v.Panel != nil || !v.Can("list-payouts") {
		return nil
	}
	paid := []string{string(domain.Paid)}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{CustomerOf: orderNo, Statuses: paid}, client.Page{Limit: compensationsCounted})
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot count a customer's payouts", "error", err)
		return nil
	}
	received := map[string]types.Money{} // by promise
	for _, p := range page.Payouts {
		if p.Promise != nil && !display.IsZero(p.Promise.Received) {
			received[p.Promise.PromiseNo] = p.Promise.Received
		}
	}
	amounts := slices.AppendSeq(paidElsewhereToCustomerOf(v, orderNo), maps.Values(received))
	if len(amounts) == 0 {
		return nil
	}
	money, _ := display.ShowMoney(parts.SumAmounts(v, amounts)) // the API wrote them
	c := &display.Choice{Name: v.Say("records.compensated", "n", len(amounts), "money", money)}
	if len(received) > 0 {
		filter := parts.RecordFilter{CustomerOf: orderNo, Status: paid}
		c.Href = shell.Root + "/records" + filter.Query()
	}
	return c
}

// paidElsewhereToCustomerOf returns the amounts that are recorded on the customer's newest orders.
func paidElsewhereToCustomerOf(v *shell.Visit, orderNo string) (amounts []types.Money) {
	if !v.Can("search-orders") {
		return nil
	}
	found, err := v.Merchant.SearchOrders(v.Context(), "", client.Page{Limit: compensationsCounted}, client.CustomerOf(orderNo))
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list a customer's orders", "error", err)
	}
	seen := map[[2]string]bool{} // a part's record is also its main order's
	for _, order := range found.Orders {
		for _, record := range domain.Each(order.PaidElsewhere) {
			if key := [2]string{record.OrderNo, record.Number}; !seen[key] {
				seen[key], amounts = true, append(amounts, record.Money)
			}
		}
	}
	return amounts
}

// awaitedOnOtherOrder returns an unpaid or open payout for another purchase of an order's customer, or nil.
// Somebody who takes over the conversation may be about to pay the same compensation.
func awaitedOnOtherOrder(v *shell.Visit, order *types.Order) *types.Payout {
	if v.Panel != nil || !v.Can("list-payouts") {
		return nil
	}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{CustomerOf: order.OrderNo}, client.Page{Limit: compensationsCounted})
	if err != nil { // paying does not depend on it
		v.Console.Options.Log.WarnContext(v.Context(), "console: cannot list a customer's payouts", "error", err)
	}
	for _, p := range page.Payouts {
		awaited := p.UnpaidSince != nil || slices.Contains(parts.OpenStates(), p.Status)
		if awaited && p.OrderNo != order.OrderNo && !slices.Contains(order.Parts, p.OrderNo) {
			return &p
		}
	}
	return nil
}

// panelHistoryShown limits the list. The order's figures above it include every payout.
const panelHistoryShown = 20

// panelHistory lists the order's payouts, newest first, with links to those that the panel may open.
func panelHistory(v *shell.Visit, o *types.Order) ([]parts.RecordRow, error) {
	filter := client.PayoutFilter{OrderNo: o.OrderNo, Statuses: append([]string{string(domain.Paid), string(domain.Rejected)}, parts.OpenStates()...)}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: panelHistoryShown})
	if err == nil {
		page.Payouts, err = parts.WithPayoutsOfParts(v, page.Payouts, o, filter)
	}
	rows := parts.RecordRows(v, page.Payouts)
	for i := range rows {
		rows[i].Href = ""
		if v.InPanel(&rows[i].Payout) {
			rows[i].Href = shell.PayoutAddress(rows[i].PayoutNo)
		}
	}
	return rows, err
}
