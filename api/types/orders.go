package types

import "time"

// StoredOrder is an order as it was imported.
type StoredOrder struct {
	Merchant    string     `json:"merchant,omitempty" doc:"Omitted if the order is available to all merchants"`
	OrderNo     string     `json:"order_no"`
	Customer    string     `json:"customer_account,omitempty" doc:"Masked customer account"`
	State       string     `json:"state,omitempty" doc:"Order state, as reported by the source system"`
	Total       Money      `json:"total" doc:"Amount that the customer paid"`
	Refunded    Money      `json:"refunded" doc:"The greater of the order's stated refund total and the recorded refunds"`
	Compensated Money      `json:"compensated" doc:"Total of payouts, including those on hold"`
	PlacedAt    *time.Time `json:"placed_at,omitempty"`
	Item        string     `json:"item,omitempty" doc:"What was bought"`

	Articles        *[]string `json:"articles,omitempty" doc:"Names of all its articles. item has as many as fit" maxItems:"100"`
	OtherNumbers    *[]string `json:"other_numbers,omitempty" doc:"Numbers of its sub-orders and of the parts of a split" maxItems:"400"`
	TrackingNumbers *[]string `json:"tracking_numbers,omitempty" maxItems:"200"`

	PaidElsewhere *[]PaidElsewhere `json:"paid_elsewhere,omitempty" doc:"With customer_of, its compensations that the ledger did not pay" maxItems:"1000"`
}

// StoredOrders is a page of orders, the most recently placed first.
type StoredOrders struct {
	Orders     []StoredOrder `json:"orders" maxItems:"1000"`
	UploadedAt *time.Time    `json:"uploaded_at,omitempty" doc:"If nothing matches, the time of the last recent upload or edit of the merchant's orders"`
	Partial    bool          `json:"partial,omitempty" doc:"Whether the orders match only by part of a nickname"`
	PayeeKinds []string      `json:"payee_kinds,omitempty" doc:"Kinds of account that the merchant's rail pays. Omitted if it names none" maxItems:"16"`
	Unstored   []string      `json:"unstored,omitempty" doc:"Further order numbers that end with the text and are known only from recent payouts, such as those of typed orders" maxItems:"20"`
	Paging
}

// OrderRefund is a refund that was recorded on an order.
type OrderRefund struct {
	Reference string     `json:"reference"`
	Money     Sum        `json:"money" doc:"For a correction, the difference, which may be negative"`
	At        *time.Time `json:"at,omitempty"`
}

// OrderUploads says who may store a merchant's orders besides the platform.
type OrderUploads struct {
	Allowed bool `json:"allowed" doc:"Whether the owner may store orders. Agents never may"`
}
