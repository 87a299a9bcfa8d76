package types

import "time"

// CustomerMarkChange marks a customer or removes the mark. It names them by order_no, payout_no or pseudonym.
type CustomerMarkChange struct {
	Marked    bool   `json:"marked" doc:"Whether each payout to the customer needs approval" example:"true"`
	OrderNo   string `json:"order_no,omitempty" doc:"An order of the customer" maxLength:"128"`
	PayoutNo  string `json:"payout_no,omitempty" doc:"A payout to the customer, for an order that names none" maxLength:"64"`
	Pseudonym string `json:"pseudonym,omitempty" doc:"The customer's pseudonym, as listed with the marks" maxLength:"128"`
}

// CustomerMark is a marked customer.
type CustomerMark struct {
	Pseudonym string    `json:"pseudonym"`
	Customer  string    `json:"customer_account,omitempty" doc:"Masked account. Omitted after an erasure"`
	OrderNo   string    `json:"order_no,omitempty" doc:"The order by which the customer was marked"`
	MarkedAt  time.Time `json:"marked_at"`
}

// CustomerMarks is a page of marked customers, the newest mark first.
type CustomerMarks struct {
	Marks []CustomerMark `json:"marks" maxItems:"1000"`
	Next  string         `json:"next,omitempty" doc:"Cursor of the next page. Omitted on the last one"`
}
