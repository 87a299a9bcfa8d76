package types

// Events are the events of something, in order.
type Events struct {
	Events []Event `json:"events" maxItems:"100000"`
	Paging
}

// EventPayout has the facts of a payout that webhooks and NATS send with each of its events.
type EventPayout struct {
	PayoutNo   string `json:"payout_no"`
	Merchant   string `json:"merchant"`
	OrderNo    string `json:"order_no,omitempty"`
	External   string `json:"external,omitempty" doc:"The requester's own reference, such as a ticket"`
	Entry      string `json:"entry,omitempty" doc:"Where the payout was requested" example:"after_sales_detail"`
	Money      Money  `json:"money"`
	Reason     string `json:"reason"`
	Requester  string `json:"requester" example:"agent/amy"`
	BookingDay string `json:"booking_day" doc:"The merchant's day of this event" example:"2026-03-02"`
	Replaces   string `json:"replaces,omitempty" doc:"Number of the payout that this one replaces"`

	NetAmount string `json:"net_amount,omitempty" doc:"By how much this event changes the net paid, in the payout's currency. Absent if it does not" example:"-12.30"`
	PromiseNo string `json:"promise_no,omitempty" doc:"Number of the payout's promise. Present with standing"`
	Standing  string `json:"standing,omitempty" enum:"paid,paid_twice,closed,under_way,unpaid" doc:"Where the promise stands after this event's command. Present on the events that may change that"`
	Merged    string `json:"merged,omitempty" doc:"Number of a promise that has become part of this one, and no longer has a standing"`
}
