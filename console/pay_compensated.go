package console

import (
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// compensated says how often an order's customer has been paid, and links to those payouts. It is
// nil if never, and for anyone who may not see them: the pay panel is limited to its one order.
func (v *visit) compensated(orderNo string) *choice {
	if v.panel != nil || !v.can("list-payouts") {
		return nil
	}
	paid := []string{string(domain.Paid)}
	page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{CustomerOf: orderNo, Statuses: paid, Totals: true}, client.Page{Limit: 1})
	if err != nil { // paying does not depend on it
		v.c.o.Log.WarnContext(v.Context(), "console: cannot count a customer's payouts", "error", err)
	}
	if err != nil || page.Totals.Count == 0 {
		return nil
	}
	money := ""
	if sums := tallies(page.Totals, paid); len(sums) == 1 {
		money, _ = showMoney(sums[0].Sum) // it accepts a Sum
	}
	filter := recordFilter{CustomerOf: orderNo, Status: paid}
	return &choice{Name: v.say("records.compensated", "n", page.Totals.Count, "money", money), Href: Root + "/records" + filter.query()}
}
