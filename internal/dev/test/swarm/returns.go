package swarm

const returnPostage = "return_shipping"

// repayPostage refunds an order in full, and asks for a part of its allowance or for more than is left.
func (w *world) repayPostage() {
	by := choose(w, w.staff, func(p *person) bool { return p.isHumanPayer() && p.shop.policy.keys["allowance_amount"] != nil })
	o := by.shop.orders[len(by.shop.orders)-1]
	o.state, o.refunded = "refunded", o.total
	if w.chance(20) {
		o.state = "paid" // refunded before it was shipped, so there is nothing to repay
	}
	w.sendOrders(o)
	r := w.intend(by, o, pick[cents](w.dice, 8_00, 14_00, 24_00))
	r.reason = returnPostage
	w.declareAdditional(r)
	w.requestAndConfirm(r)
}

// toggleMark marks the customer of a waiting payout, or removes the mark.
func (w *world) toggleMark() {
	o := w.payout(waits).order
	w.mustAsOwner(o.shop, "POST", "/customer-marks", object{"order_no": o.no, "marked": !o.marked})
	o.marked = !o.marked
	w.note("marked: %t", o.marked)
}
