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

// LastRejection describes the newest payout of an order that a person rejected, or returns "".
func LastRejection(v *Visit, orderNo string) (string, error) {
	if orderNo == "" || v.Panel != nil || !v.Can("list-payouts") { // the panel lists the order's payouts
		return "", nil
	}
	filter := client.PayoutFilter{OrderNo: orderNo, WholePurchase: true, Statuses: []string{string(domain.Rejected)}}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: 1})
	if err != nil || len(page.Payouts) == 0 {
		return "", err
	}
	p, err := v.Merchant.Payout(v.Context(), page.Payouts[0].PayoutNo) // a list lacks the reason
	if err != nil || stoppingRule(v, p.Rejection) != "" {
		return "", err
	}
	money, _ := ShowMoney(p.Money) // the API wrote it
	return v.Say("todo.review.rejected", "money", money, "why", p.Rejection), nil
}

// Rejection is an order's rejected request. Its zero value means that there is none.
type Rejection struct {
	Text        string
	RequestedAt time.Time
}

// before returns the text, unless the rejected request was made after a time.
func before(r Rejection, at time.Time) string {
	if r.RequestedAt.After(at) {
		return ""
	}
	return r.Text
}

// RejectionsByOrder describes the shop's newest rejections, if there are rows to compare them with.
func RejectionsByOrder(v *Visit, rows int) (map[string]Rejection, error) {
	if rows == 0 || !v.Can("list-payouts") {
		return nil, nil
	}
	filter := client.PayoutFilter{Statuses: []string{string(domain.Rejected)}}
	page, err := v.Merchant.PayoutsPage(v.Context(), filter, client.Page{Limit: rejectionsSearched})
	byOrder := map[string]Rejection{}
	for _, p := range page.Payouts {
		money, _ := ShowMoney(p.Money) // the API wrote it
		byOrder[p.OrderNo] = Rejection{v.Say("todo.review.rejected", "money", money, "why", ""), *p.RequestedAt}
	}
	delete(byOrder, "") // payouts without an order have nothing in common
	return byOrder, err
}
