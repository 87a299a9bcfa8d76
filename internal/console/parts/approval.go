package parts

import (
	"cmp"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/derive/promise"
)

// orderHistory is what an approver should know about a payout's order.
type orderHistory struct {
	OrderFigures
	Others []RecordRow // its other payouts and refused requests, newest first
	All    string      // address of the full list, if Others is not all of it

	Elsewhere []shell.ElsewhereRow
}

// OrderFigures are an order's figures as they limit a payout that awaits approval.
type OrderFigures struct {
	Order  *types.Order // nil if its details are not stored
	Stored *types.Order // nil unless the request's copy is stricter
}

// FiguresFor takes the order that OrderNow has returned.
func FiguresFor(w *types.Waiting, order *types.Order) OrderFigures {
	stated := w.StatedOrder
	if stated == nil || order == nil {
		return OrderFigures{Order: order}
	}
	own := *order
	own.Paid, own.Refunded, own.Remaining = &stated.Paid, stated.Refunded, &stated.Remaining
	if order.Paid == nil || *order.Paid == stated.Paid && order.Refunded == stated.Refunded {
		return OrderFigures{Order: &own}
	}
	return OrderFigures{Order: &own, Stored: order}
}

// historyShown keeps the payout's page short on a phone.
const historyShown = 5

// newOrderHistory is nil for a payout without an order.
func newOrderHistory(v *shell.Visit, p *types.Payout) (*orderHistory, error) {
	if p.OrderNo == "" {
		return nil, nil
	}
	order, err := OrderNow(v, p.OrderNo)
	if err != nil {
		return nil, err
	}
	h := &orderHistory{OrderFigures: FiguresFor(p.Waiting, order)}
	if order != nil {
		h.Elsewhere = ElsewhereRows(v, order.PaidElsewhere)
	}
	page, err := v.Merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: p.OrderNo}, client.Page{Limit: historyShown + 1})
	if page.Next != "" {
		h.All = shell.Root + "/records?search=" + url.QueryEscape(p.OrderNo)
	}
	h.Others = RecordRows(v, slices.DeleteFunc(page.Payouts, func(other types.Payout) bool { return other.PayoutNo == p.PayoutNo }))
	return h, err
}

// OrderNow is nil if the order's details are not stored, or if its source fails: rejecting needs no shop.
func OrderNow(v *shell.Visit, orderNo string) (*types.Order, error) {
	order, err := v.Merchant.Order(v.Context(), orderNo)
	if client.IsNotFound(err) || shell.FromOrderSource(err) {
		return nil, nil
	}
	return &order, err
}

// approvalRights returns what the person may do about a payout that awaits approval, in any role that
// the console joins.
func approvalRights(v *shell.Visit, p *types.Payout) (approve, reject bool, err error) {
	w := p.Waiting
	if w.For != "approval" || w.MayApprove || v.Administrator == nil {
		return w.MayApprove, w.MayReject, nil
	}
	other, err := v.Administrator.Merchant(p.Merchant).Payout(v.Context(), p.PayoutNo)
	return other.Waiting != nil && other.Waiting.MayApprove, w.MayReject, err
}

// Decider is the API in the role that approves or rejects a payout. The administrator decides what the owner cannot.
func Decider(v *shell.Visit, no string) client.Merchant {
	if v.Administrator == nil {
		return v.Merchant
	}
	owner := v.Owner.Merchant(v.Merchant.ID())
	p, err := owner.Payout(v.Context(), no)
	if err == nil && p.PlatformDecides {
		return v.Administrator.Merchant(owner.ID())
	}
	return owner
}

// OtherApprover says who approves a payout that the person cannot.
func OtherApprover(v *shell.Visit, w *types.Waiting, own bool) string {
	switch {
	case v.Administrator != nil || v.Caller.Role == string(domain.RolePlatform):
		return v.Say("payment.approval.administrator")
	case w.NeedsPlatform, w.CountsAsOwners && v.Caller.Role == string(domain.RoleOwner):
		return v.Say("payment.approval.platform")
	case w.MayReject && !own:
		return v.Say("payment.approval.second")
	}
	return v.Say("payment.approval.who")
}

// PayLessAddress is the Pay form that rejects a payout for a smaller one. It is "" unless the user is the owner.
func PayLessAddress(v *shell.Visit, orderNo, payoutNo string) string {
	isOwner := v.Caller.Role == string(domain.RoleOwner) || v.Owner != nil
	if !isOwner || orderNo == "" || !v.Open(&shell.PayPage) {
		return ""
	}
	return PayAgainAddress(orderNo, payoutNo) + "&less=yes"
}

// approversCheck is what an approver should find out first, or "".
func approversCheck(v *shell.Visit, over []types.Failure) string {
	risk := promise.RiskToCheck(over)
	if risk == nil {
		return ""
	}
	if key := "advice." + risk.Rule + "/" + risk.Name; display.HasText(key) {
		return v.Say(key)
	}
	return v.Say("advice." + risk.Rule)
}

func hasTypedOrder(over []types.Failure) bool {
	return slices.ContainsFunc(over, func(f types.Failure) bool { return f.Rule == string(domain.RuleOrderTyped) })
}

// ConfirmPayout is confirm for an action on a payout: it adds the facts that identify the
// payout, and its amount unless c has one.
func ConfirmPayout(v *shell.Visit, no string, c shell.Confirmation) error {
	p, err := v.Merchant.Payout(v.Context(), no)
	if err != nil {
		return err
	}
	if c.Action == "approve" && p.Waiting != nil { // it may have grown since the payout's page was shown
		c.Excess, c.Figures = p.Waiting.Over, p.Waiting.Figures
	}
	if c.Action == "approve" && p.Claim == types.ClaimClaimed { // no SMS code follows
		c.Action = "approve_claim"
	} else if c.Action == "approve" && p.Waiting != nil && p.Waiting.ApprovalPays {
		c.Action = "approve_pays"
	} else if c.Action == "approve" && p.Entry == domain.EntryAutomated {
		c.Action = "approve_automated"
	}
	if p.Replaces != "" && (c.Action == "cancel" || c.Action == "reject") {
		c.Warning = v.Say("confirm.cancel.replacement", "payout", p.Replaces)
	}
	if c.Payout = &p; !c.NoAmount {
		c.Amount = cmp.Or(c.Amount, &p.Money)
	}
	c.Facts = append([]display.KeyValue{
		v.Fact("payout_no", p.PayoutNo), v.Fact("order_no", p.OrderNo), v.Fact("customer_account", display.CustomerText(v.Lang, p.Customer)), v.Fact("requested_by", Requester(v, &p)),
	}, c.Facts...)
	if v.Confirm(c) == nil {
		return nil
	}
	if p.OrderNo != "" && v.Can("get-order") {
		if order, err := v.Merchant.Order(v.Context(), p.OrderNo); err == nil { // rejecting needs no order
			c.Elsewhere = ElsewhereRows(v, order.PaidElsewhere)
		}
	}
	return &c
}
