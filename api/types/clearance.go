package types

// SMSCover is how much one verification code may cover.
type SMSCover struct {
	Total   Money `json:"total" doc:"Total of the payouts that one code covers, including the one that it was sent for. Zero turns covers off"`
	Minutes int   `json:"minutes" minimum:"0" maximum:"1440" doc:"How long a cover lasts after its code is entered" example:"240"`
}

// Clearance says how a payout's code and approval differ from one code after any approval.
type Clearance struct {
	CoveredBy string    `json:"covered_by,omitempty" doc:"ID of the challenge whose code covers the payout, so that it needs none of its own"`
	Covers    *SMSCover `json:"covers,omitempty" doc:"What the payout's code also covers, if the session that requested the payout enters it"`
	AfterCode string    `json:"after_code,omitempty" enum:"approval,self_approval" doc:"approval: the payout needs approval after its code. self_approval: the code takes the place of an approval"`
	Over      []Failure `json:"over,omitempty" doc:"Limits that after_code is about" maxItems:"100"`
	Review    bool      `json:"review,omitempty" doc:"Whether the owner reviews the payout afterwards instead of approving its account"`
}

// PayoutReview names the payouts that the owner has looked at.
type PayoutReview struct {
	Payouts []string      `json:"payouts,omitempty" doc:"Payout numbers. Those that await no review are ignored" minItems:"1" maxItems:"200"`
	Refund  *RefundReview `json:"refund,omitempty" doc:"In place of payouts, the task of the kind refund to dismiss"`
}

// RefundReview names the refunds that the owner has compared with an order's payouts.
type RefundReview struct {
	OrderNo  string `json:"order_no" maxLength:"128"`
	Refunded Money  `json:"refunded" doc:"The task's money. A higher total of refunds brings the task back"`
}
