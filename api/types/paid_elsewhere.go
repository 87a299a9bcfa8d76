package types

import "time"

// PaidElsewhereRequest reports a compensation that the ledger did not pay.
type PaidElsewhereRequest struct {
	Money    Money      `json:"money"`
	External string     `json:"external" doc:"Your own number for it. Each is recorded once on an order" minLength:"1" maxLength:"128" example:"packet-31"`
	Reason   string     `json:"reason,omitempty" doc:"One of the policy's reasons. Without one, any further payout on the order is a suspected duplicate" maxLength:"64"`
	PaidAt   *time.Time `json:"paid_at,omitempty" doc:"When it was paid. It cannot be in the future"`
	Note     string     `json:"note,omitempty" doc:"Where it was paid, such as: red packet. Personal numbers are masked" maxLength:"200"`
	Source   string     `json:"source,omitempty" doc:"Names the upload that lists it. A record that exists gains it as a further source. When withdrawing, only this source is taken back, and the record goes with its last one" maxLength:"64"`
}

// PaidElsewhere is the record of such a compensation.
type PaidElsewhere struct {
	Number     string     `json:"number" doc:"A request that comes on top of it has this in additional_to" example:"E0BQ7ZK3M5N8R2T4V6X9A"`
	OrderNo    string     `json:"order_no" doc:"The order, or the part of it that has the record"`
	Money      Money      `json:"money"`
	External   string     `json:"external"`
	Reason     string     `json:"reason,omitempty"`
	PaidAt     *time.Time `json:"paid_at,omitempty"`
	Note       string     `json:"note,omitempty" doc:"Where it was paid"`
	Sources    []string   `json:"sources,omitempty" doc:"The uploads that list it, or manual, unknown or many" maxItems:"9"`
	RecordedBy string     `json:"recorded_by" example:"agent/amy"`
	RecordedAt time.Time  `json:"recorded_at"`
	AboveTotal bool       `json:"above_total,omitempty" doc:"Whether the amount exceeds the order's total, which may be a typo"`
}

// PaidElsewhereWithdrawal names a record to take back.
type PaidElsewhereWithdrawal struct {
	Number string `json:"number" minLength:"1" maxLength:"64" example:"E0BQ7ZK3M5N8R2T4V6X9A"`
}

// PaidElsewhereRow is a PaidElsewhereRequest with its order.
type PaidElsewhereRow struct {
	OrderNo string `json:"order_no" minLength:"1" maxLength:"128" example:"2026030100017"`
	PaidElsewhereRequest
}

// PaidElsewhereBatch has compensations of several orders.
type PaidElsewhereBatch struct {
	Rows     []PaidElsewhereRow `json:"rows" minItems:"1" maxItems:"500"`
	Withdraw bool               `json:"withdraw,omitempty" doc:"Withdraw the records that have these external numbers"`

	SkipAlike bool `json:"skip_alike,omitempty" doc:"Skip each row whose order had a record of the same amount before this request, and return those records"`
}

// PaidElsewhereResults say what became of each row of a PaidElsewhereBatch.
type PaidElsewhereResults struct {
	Rows []PaidElsewhereResult `json:"rows" doc:"In the order of the request's rows" maxItems:"500"`
}

// PaidElsewhereResult is what became of one row.
type PaidElsewhereResult struct {
	OrderNo     string   `json:"order_no,omitempty" doc:"Main number of its order, if that was found"`
	Changed     bool     `json:"changed" doc:"Whether the row was recorded or withdrawn. False without a problem means that it already was, or was skipped"`
	Similar     bool     `json:"similar,omitempty" doc:"Whether the order has a payout or a refund total of the same amount, or a record of the same amount or time, which may be the same money"`
	AboveTotal  bool     `json:"above_total,omitempty" doc:"Whether the amount exceeds the order's total, which may be a typo"`
	BeforeOrder bool     `json:"before_order,omitempty" doc:"Whether it was paid before the day on which the order was placed, which suggests a wrong order number"`
	Problem     *Problem `json:"problem,omitempty"`

	OrderTotal    *Money `json:"order_total,omitempty" doc:"What the customer paid for the order, if that is known"`
	PayoutNo      string `json:"payout_no,omitempty" doc:"A payout of the same amount that the order's customer has received, which may be this very payment"`
	SourceChanged bool   `json:"source_changed,omitempty" doc:"Whether the record stays, and has gained or lost the row's source"`

	Skipped bool             `json:"skipped,omitempty" doc:"Whether skip_alike left the row out"`
	Alike   *[]PaidElsewhere `json:"alike,omitempty" doc:"For the first skipped row of an order and an amount, the records that have both" maxItems:"1000"`
}
