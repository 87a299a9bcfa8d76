package console

import (
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// orderHistory is what an approver should know about a payout's order.
type orderHistory struct {
	OrderFigures
	Others []RecordRow // its other payouts and refused requests, newest first
	All    string      // address of the full list, if Others is not all of it

	Elsewhere []ElsewhereRow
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
func newOrderHistory(v *Visit, p *types.Payout) (*orderHistory, error) {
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
		h.All = Root + "/records?search=" + url.QueryEscape(p.OrderNo)
	}
	h.Others = RecordRows(v, slices.DeleteFunc(page.Payouts, func(other types.Payout) bool { return other.PayoutNo == p.PayoutNo }))
	return h, err
}

// OrderNow is nil if the order's details are not stored, or if its source fails: rejecting needs no shop.
func OrderNow(v *Visit, orderNo string) (*types.Order, error) {
	order, err := v.Merchant.Order(v.Context(), orderNo)
	if client.IsNotFound(err) || FromOrderSource(err) {
		return nil, nil
	}
	return &order, err
}

// approvalRights returns what the person may do about a payout that awaits approval, in any role that
// the console joins.
func approvalRights(v *Visit, p *types.Payout) (approve, reject bool, err error) {
	w := p.Waiting
	if w.For != "approval" || w.MayApprove || v.Administrator == nil {
		return w.MayApprove, w.MayReject, nil
	}
	other, err := v.Administrator.Merchant(p.Merchant).Payout(v.Context(), p.PayoutNo)
	return other.Waiting != nil && other.Waiting.MayApprove, w.MayReject, err
}

// Decider is the API in the role that approves or rejects a payout. The administrator decides what the owner cannot.
func Decider(v *Visit, no string) client.Merchant {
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
func OtherApprover(v *Visit, w *types.Waiting, own bool) string {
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
func PayLessAddress(v *Visit, orderNo, payoutNo string) string {
	isOwner := v.Caller.Role == string(domain.RoleOwner) || v.Owner != nil
	if !isOwner || orderNo == "" || !v.Open(&PayPage) {
		return ""
	}
	return PayAgainAddress(orderNo, payoutNo) + "&less=yes"
}
