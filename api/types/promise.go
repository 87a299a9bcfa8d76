package types

import "time"

// Promise is one compensation with all the payouts that were to pay it.
type Promise struct {
	PromiseNo string          `json:"promise_no" doc:"Number of the first payout"`
	Standing  string          `json:"standing" enum:"paid,paid_twice,closed,under_way,unpaid" doc:"Where the promise stands. unpaid: the customer is in the list of unpaid payouts"`
	Promised  Money           `json:"promised" doc:"Amount of the first payout that was not rejected or cancelled, or else of the first"`
	Due       *Money          `json:"due,omitempty" doc:"Amount to pay again, if that is possible and a correction has made it differ from promised"`
	Received  Money           `json:"received" doc:"What reached the customer, less what was paid back. Money that is in doubt is not included"`
	Payouts   []PromisePayout `json:"payouts" doc:"The first payout, its replacements and the follow-ups of a dispute about its arrival, oldest first" maxItems:"1000"`
}

// PromisePayout is one payout of a promise.
type PromisePayout struct {
	PayoutNo string     `json:"payout_no"`
	Money    Money      `json:"money"`
	Result   string     `json:"result" enum:"waiting,sent,received,disputed,misdirected,in_doubt,credited,returned,failed,not_sent" doc:"What became of the money. credited: it came back, perhaps from the customer. not_sent: the payout was cancelled or rejected, or it expired"`
	PaidAt   *time.Time `json:"paid_at,omitempty" doc:"Present if the result is received or disputed"`
	Repaid   *Money     `json:"repaid,omitempty" doc:"How much of a received, disputed or partly credited payout was paid back"`
}
