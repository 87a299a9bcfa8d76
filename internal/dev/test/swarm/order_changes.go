package swarm

import (
	"fmt"
	"maps"
)

// details returns a copy of what the shop last said of an order.
func (w *world) details(o *order) object {
	stored, _ := w.source.orders.Load([2]string{o.shop.id, o.no})
	return maps.Clone(stored.(object))
}

// requestWithStaleCopy corrects an order's account by hand. The shop's program does not know of that.
func (w *world) requestWithStaleCopy() {
	w.need(!w.fetching)
	r := w.startStory(ordinaryAccount)
	o := r.order
	w.serial++
	o.account = cardNumber(ordinaryAccount, w.serial)
	corrected := w.details(o)
	corrected["payee"], corrected["merge"] = payee(o.account), object{"correction": true}
	w.must(w.backend, o.shop.route("POST", "/orders"), object{"orders": []object{corrected}})
	r.stated = w.details(o)
	delete(r.stated, "order_no")
	delete(r.stated, "item")
	w.payUntil(r, isPaid)
}

// repayOnMainOrder makes a failed payout good on another order, which then lists the first as its
// part. Afterwards they are separate again, as the other promises assume.
func (w *world) repayOnMainOrder() {
	w.need(!w.fetching)
	old := w.startStory(closedAccount)
	w.payUntil(old, isFailed)
	part, main := old.order, w.newOrder(old.order.shop)
	main.account = cardNumber(ordinaryAccount, w.serial)
	w.sendOrders(main)
	w.payUntil(w.intend(old.by, main, old.amount+1_00), isPaid)
	list := func(customer string, numbers ...string) {
		main.version++
		details := w.details(main)
		details["customer_account"], details["version"], details["other_numbers"] = customer, fmt.Sprint(main.version), append([]string{}, numbers...)
		w.must(w.backend, main.shop.route("POST", "/orders"), object{"orders": []object{details}})
	}
	list(part.customer(), part.no)
	defer list(main.customer())
	r := w.intend(old.by, part, old.amount+3_00)
	r.original, r.replaces, r.reason, r.typed = old, old.No, old.reason, w.newAccount()
	w.expectStopped(r, "a part is paid again without an approval")
}
