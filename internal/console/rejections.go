package console

import (
	"time"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// A rejection withdraws its promise, so no rule stops a colleague from paying the same customer within
// their quota. They, the approver and the reviewer should know of it.

// rejectionsSearched is how many of a shop's newest rejections its tasks and batches are compared with.
const rejectionsSearched = 100

// lastRejection describes the newest payout of an order that a person rejected, or returns "".
func lastRejection(v *visit, orderNo string) (string, error) {
	if orderNo == "" || v.panel != nil || !v.can("list-payouts") { // the panel lists the order's payouts
		return "", nil
	}
	filter := client.PayoutFilter{OrderNo: orderNo, WholePurchase: true, Statuses: []string{string(domain.Rejected)}}
	page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	if err != nil || len(page.Payouts) == 0 {
		return "", err
	}
	p, err := v.merchant.Payout(v.Context(), page.Payouts[0].PayoutNo) // a list lacks the reason
	if err != nil || stoppingRule(v, p.Rejection) != "" {
		return "", err
	}
	money, _ := showMoney(p.Money) // the API wrote it
	return v.say("todo.review.rejected", "money", money, "why", p.Rejection), nil
}

// rejection is an order's rejected request. Its zero value means that there is none.
type rejection struct {
	text        string
	requestedAt time.Time
}

// before returns the text, unless the rejected request was made after a time.
func before(r rejection, at time.Time) string {
	if r.requestedAt.After(at) {
		return ""
	}
	return r.text
}

// rejectionsByOrder describes the shop's newest rejections, if there are rows to compare them with.
func rejectionsByOrder(v *visit, rows int) (map[string]rejection, error) {
	if rows == 0 || !v.can("list-payouts") {
		return nil, nil
	}
	filter := client.PayoutFilter{Statuses: []string{string(domain.Rejected)}}
	page, err := v.merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: rejectionsSearched})
	byOrder := map[string]rejection{}
	for _, p := range page.Payouts {
		money, _ := showMoney(p.Money) // the API wrote it
		byOrder[p.OrderNo] = rejection{v.say("todo.review.rejected", "money", money, "why", ""), *p.RequestedAt}
	}
	delete(byOrder, "") // payouts without an order have nothing in common
	return byOrder, err
}
