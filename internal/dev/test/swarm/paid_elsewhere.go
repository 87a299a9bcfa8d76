package swarm

import "encoding/json"

// payAfterRedPacket records a compensation as paid elsewhere. Its reason is paid only after a withdrawal.
func (w *world) payAfterRedPacket() {
	r := w.startStory(ordinaryAccount)
	o := r.order
	path := "/orders/" + o.no + "/paid-elsewhere"
	w.must(r.by, o.shop.route("POST", path), object{"money": cents(8_00).money(), "reason": r.reason, "external": r.tag})
	w.expectStopped(r, "what was paid elsewhere is paid again without a question")

	var shown struct {
		PaidElsewhere []struct{ Number string } `json:"paid_elsewhere"`
	}
	order := w.must(r.by, o.shop.route("GET", "/orders/"+o.no), nil).body
	if json.Unmarshal([]byte(order), &shown) != nil || len(shown.PaidElsewhere) != 1 {
		w.giveUp("an order lacks what was paid elsewhere", order)
	}
	w.must(r.by, o.shop.route("POST", path+":withdraw"), object{"number": shown.PaidElsewhere[0].Number})
	again := w.intend(r.by, o, r.amount)
	again.reason = r.reason
	w.payUntil(again, isPaid)
}
