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
	orderFigures
	Others []recordRow // its other payouts and refused requests, newest first
	All    string      // address of the full list, if Others is not all of it

	Elsewhere []elsewhereRow
}

// orderFigures are an order's figures as they limit a payout that awaits approval.
type orderFigures struct {
	Order  *types.Order // nil if its details are not stored
	Stored *types.Order // nil unless the request's copy is stricter
}

// figuresFor takes the order that orderNow has returned.
func figuresFor(w *types.Waiting, order *types.Order) orderFigures {
	stated := w.StatedOrder
	if stated == nil || order == nil {
		return orderFigures{Order: order}
	}
	own := *order
	own.Paid, own.Refunded, own.Remaining = &stated.Paid, stated.Refunded, &stated.Remaining
	if order.Paid == nil || *order.Paid == stated.Paid && order.Refunded == stated.Refunded {
		return orderFigures{Order: &own}
	}
	return orderFigures{Order: &own, Stored: order}
}

// historyShown keeps the payout's page short on a phone.
const historyShown = 5

// newOrderHistory is nil for a payout without an order.
func newOrderHistory(v *visit, p *types.Payout) (*orderHistory, error) {
	if p.OrderNo == "" {
		return nil, nil
	}
	order, err := orderNow(v, p.OrderNo)
	if err != nil {
		return nil, err
	}
	h := &orderHistory{orderFigures: figuresFor(p.Waiting, order)}
	if order != nil {
		h.Elsewhere = elsewhereRows(v, order.PaidElsewhere)
	}
	page, err := v.merchant.PayoutsPage(v.Context(), client.PayoutFilter{OrderNo: p.OrderNo}, client.Page{Limit: historyShown + 1})
	if page.Next != "" {
		h.All = Root + "/records?search=" + url.QueryEscape(p.OrderNo)
	}
	h.Others = recordRows(v, slices.DeleteFunc(page.Payouts, func(other types.Payout) bool { return other.PayoutNo == p.PayoutNo }))
	return h, err
}

// orderNow is nil if the order's details are not stored, or if its source fails: rejecting needs no shop.
func orderNow(v *visit, orderNo string) (*types.Order, error) {
	order, err := v.merchant.Order(v.Context(), orderNo)
	if client.IsNotFound(err) || fromOrderSource(err) {
		return nil, nil
	}
	return &order, err
}

// approvalRights returns what the person may do about a payout that awaits approval, in any role that
// the console joins.
func approvalRights(v *visit, p *types.Payout) (approve, reject bool, err error) {
	w := p.Waiting
	if w.For != "approval" || w.MayApprove || v.administrator == nil {
		return w.MayApprove, w.MayReject, nil
	}
	other, err := v.administrator.Merchant(p.Merchant).Payout(v.Context(), p.PayoutNo)
	return other.Waiting != nil && other.Waiting.MayApprove, w.MayReject, err
}

// decider is the API in the role that approves or rejects a payout. The administrator decides what the owner cannot.
func decider(v *visit, no string) client.Merchant {
	if v.administrator == nil {
		return v.merchant
	}
	owner := v.owner.Merchant(v.merchant.ID())
	p, err := owner.Payout(v.Context(), no)
	if err == nil && p.PlatformDecides {
		return v.administrator.Merchant(owner.ID())
	}
	return owner
}

// otherApprover says who approves a payout that the person cannot.
func otherApprover(v *visit, w *types.Waiting, own bool) string {
	switch {
	case v.administrator != nil || v.caller.Role == string(domain.RolePlatform):
		return v.say("payment.approval.administrator")
	case w.NeedsPlatform, w.CountsAsOwners && v.caller.Role == string(domain.RoleOwner):
		return v.say("payment.approval.platform")
	case w.MayReject && !own:
		return v.say("payment.approval.second")
	}
	return v.say("payment.approval.who")
}

// payLessAddress is the Pay form that rejects a payout for a smaller one. It is "" unless the user is the owner.
func payLessAddress(v *visit, orderNo, payoutNo string) string {
	isOwner := v.caller.Role == string(domain.RoleOwner) || v.owner != nil
	if !isOwner || orderNo == "" || !v.open(&payPage) {
		return ""
	}
	return payAgainAddress(orderNo, payoutNo) + "&less=yes"
}
