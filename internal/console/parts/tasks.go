package parts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// QueueKinds are the kinds of task, in the order of the page.
var QueueKinds = []string{"approval", unpaidQueue, "unknown", "break", "dispute"}

// unpaidQueue has the payouts whose customers are still unpaid, whatever their kind of task.
const unpaidQueue = "unpaid"

// Rows of each queue on the overview, and on the queue's own page.
const QueuePreview, QueuePageSize = 10, 50

// QueueRow is a task in a queue of all merchants.
type QueueRow struct {
	types.QueuedTask
	Href, Detail string
	Since, Until *shell.Moment
}

// UnassignedBreaks are transactions at a rail that match no merchant's payout.
func UnassignedBreaks(v *shell.Visit) (rows []QueueRow, err error) {
	recovery, err := v.API.Recovery(v.Context())
	for _, b := range recovery.Breaks[:min(len(recovery.Breaks), QueuePageSize)] {
		rows = append(rows, QueueRow{QueuedTask: types.QueuedTask{Task: types.Task{ID: b.Break, Money: b.Money}}, Href: shell.Root + shell.FinancePage.Path, Detail: b.Rail + " · " + b.Reference})
	}
	return rows, err
}

// CloseTask ends a break, a finding or reviews.
func CloseTask(v *shell.Visit) error {
	id, why := v.PostFormValue("id"), v.PostFormValue("why")
	c := shell.Confirmation{Action: v.Action(), Facts: []display.KeyValue{{Key: v.Say("todo." + v.Action()), Value: id}, v.Entered("todo.why", "why")}}
	switch v.Action() {
	case "review":
		if order := v.PostFormValue("refund_of"); order != "" {
			refunded := types.Money{Amount: v.Text("refund_shown"), Currency: v.About.Profile.Currency}
			_, err := v.Merchant.ReviewRefund(v.Context(), types.RefundReview{OrderNo: order, Refunded: refunded}, v.Key(""))
			return err
		}
		if len(v.PostForm["reviewed"]) == 0 {
			return v.Wrong("todo.review.none")
		}
		_, err := v.Merchant.Review(v.Context(), v.PostForm["reviewed"], v.Key(""))
		return err
	case "finding":
		if err := v.Confirm(c); err != nil {
			return err
		}
		_, err := v.Merchant.CloseFinding(v.Context(), id, why, v.Key(id))
		return err
	case "break":
		resolution := v.PostFormValue("resolution")
		if resolution == "" {
			return v.WrongField("resolution", "todo.resolution.missing")
		}
		c.Facts = append(c.Facts, v.Fact("resolution", v.Label(explain.Resolution, resolution)))
		err := v.Confirm(c)
		if no := v.PostFormValue("payout"); no != "" {
			err = ConfirmPayout(v, no, c)
		}
		if err != nil {
			return err
		}
		_, err = v.Merchant.CloseBreak(v.Context(), id, types.BreakClose{Resolution: resolution, Note: why}, v.Key(id))
		return err
	}
	return v.Wrong("problem.action")
}

// UnreadShopNotices name the shops whose tasks are missing, so that nobody takes them to have none.
func UnreadShopNotices(v *shell.Visit) (all []string) {
	for _, id := range v.UnreadShops {
		all = append(all, v.Say("todo.unread", "shop", MerchantName(v, id)))
	}
	return all
}

// PayoutsPerFilter is how many numbers client.PayoutFilter.PayoutNos takes.
const PayoutsPerFilter = 50

// MayClose reports whether the user can decide that a payout of this requester will not be paid.
func MayClose(v *shell.Visit, requester string) bool {
	return v.Can("close-unpaid-payouts") && (v.Caller.Role != string(domain.RoleAgent) || v.IsCaller(requester))
}

// CloseUnpaid records, once it is confirmed, that the customers of the payouts, or the rests of the cases, will not be paid.
func CloseUnpaid(v *shell.Visit, numbers []string) error {
	why := v.Text("close_why")
	if len(numbers) == 0 {
		return v.Wrong("todo.review.none")
	}
	if why == "" {
		return v.WrongField("close_why", "unpaid.why.missing")
	}
	c := shell.Confirmation{Action: "close_unpaid", Danger: true, Facts: []display.KeyValue{{Key: v.Say("unpaid.why"), Value: why}}}
	var amounts []types.Money
	for some := range slices.Chunk(numbers, PayoutsPerFilter) {
		var payouts []string
		for _, no := range some {
			payouts = append(payouts, cmp.Or(domain.PayoutOfDispute(no), no))
		}
		page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{PayoutNos: payouts}, client.Page{Limit: PayoutsPerFilter})
		if err != nil {
			return err
		}
		for _, p := range page.Payouts {
			if p.Owed != nil && slices.Contains(some, p.Owed.Dispute) {
				amounts = addDebt(&c, amounts, p.Owed.Dispute, p.OrderNo, p.Owed.Rest)
			}
			if !slices.Contains(some, p.PayoutNo) {
				continue
			}
			if p.Promise != nil && domain.PayoutState(p.Status).GaveBack() { // a declined one may have been mistyped
				p.Money = *cmp.Or(p.Promise.Due, &p.Promise.Promised)
			}
			amounts = addDebt(&c, amounts, p.PayoutNo, p.OrderNo, &p.Money)
			if slices.Contains(OpenStates(), p.Status) {
				c.Warning = v.Say("unpaid.close.pending")
			}
		}
	}
	c.Amount = new(SumAmounts(v, amounts))
	if err := v.Confirm(c); err != nil {
		return err
	}
	closed, err := v.Merchant.CloseUnpaid(v.Context(), numbers, why, v.Key(""))
	if err == nil && len(closed.Value.Events) == 0 {
		return v.Wrong("unpaid.close.nothing")
	}
	return err
}

// addDebt shows a debt that is to be closed, and appends its amount unless that is nil.
func addDebt(c *shell.Confirmation, amounts []types.Money, no, orderNo string, amount *types.Money) []types.Money {
	if amount == nil {
		c.Facts = append(c.Facts, display.KeyValue{Key: no, Value: cmp.Or(orderNo, "–")})
		return amounts
	}
	money, _ := display.ShowMoney(amount) // the API wrote it
	c.Facts = append(c.Facts, display.KeyValue{Key: no, Value: strings.TrimSpace(orderNo + " " + money)})
	return append(amounts, *amount)
}

// debtInWords names the amount that is owed for a listed payout, if that is known and not the payout's own.
func debtInWords(v *shell.Visit, p *types.Payout) string {
	words := v.Say("todo.unpaid")
	if p.UnpaidSince == nil {
		words = v.Say("todo.dispute.rest")
	}
	isOwnAmount := p.Owed.Dispute == "" && p.Owed.Money == p.Money
	if isOwnAmount || display.IsZero(p.Owed.Money) {
		return words
	}
	money, _ := display.ShowMoney(p.Owed.Money) // the API wrote it
	return words + " · " + money
}
