package types

import "time"

// Compensation is what one customer got on one order, with its parts.
type Compensation struct {
	AsOf   time.Time           `json:"as_of"`
	Orders []string            `json:"order_nos,omitempty" doc:"The order's numbers. Without an order, the rows are the payout, its replacements and its follow-ups" maxItems:"10000"`
	Totals *CompensationTotals `json:"totals,omitempty" doc:"Absent for evidence that does not cover the whole order"`
	Cases  []CompensationCase  `json:"cases,omitempty" doc:"Oldest first" maxItems:"10000"`
	Rows   []CompensationRow   `json:"rows" doc:"Each request, record of a payment elsewhere and unpaid rest, oldest first" maxItems:"10000"`

	OthersOmitted  int `json:"others_omitted,omitempty" doc:"In evidence, the number of other customers' rows that were left out"`
	RefusedOmitted int `json:"refused_omitted,omitempty" doc:"Number of older refused requests that were left out"`
}

// CompensationTotals are sums of rows. None is set off against another.
type CompensationTotals struct {
	Received  Money `json:"received" doc:"Through the ledger, less what the customer paid back"`
	Owed      Money `json:"owed" doc:"More is owed if a row has the warning no_amount"`
	Pending   Money `json:"pending" doc:"Under way or disputed"`
	Closed    Money `json:"closed" doc:"It was owed, and a person decided not to pay it"`
	Elsewhere Money `json:"elsewhere" doc:"Recorded by staff as paid outside the ledger"`
	Lost      Money `json:"lost" doc:"Paid out without reaching the customer, less what was paid back. It is the sum of the rows' lost"`
}

// CompensationRow is a request, a record of a payment elsewhere, or the unpaid rest of an upheld case.
type CompensationRow struct {
	Number   string   `json:"number" doc:"Of the payout, the record or the case"`
	Money    Money    `json:"money" doc:"Zero for a rest whose amount nobody named"`
	Result   string   `json:"result" doc:"The result of a promise's payout, or refused, voided, simulated, elsewhere or rest"`
	Status   string   `json:"status,omitempty" doc:"Of a payout"`
	Total    string   `json:"total,omitempty" enum:"received,owed,pending,closed,elsewhere" doc:"The total that the row counts in, if any"`
	Counted  *Money   `json:"counted,omitempty" doc:"What it adds to that total"`
	Lost     *Money   `json:"lost,omitempty" doc:"Of a payout that did not reach the customer, what nobody has paid back"`
	Warnings []string `json:"warnings,omitempty" doc:"Any of bank_differs, paid_twice, may_have_arrived, no_amount and unlinked_payment" maxItems:"5"`

	Reason      string `json:"reason,omitempty"`
	ReasonLabel string `json:"reason_label,omitempty"`
	Replaces    string `json:"replaces,omitempty"`
	FollowsUp   string `json:"follows_up,omitempty" doc:"The case that led to the payout"`

	Created       CompensationAct  `json:"created" doc:"The request, the recording, or the ruling that left the rest"`
	Approved      *CompensationAct `json:"approved,omitempty"`
	Stopped       *CompensationAct `json:"stopped,omitempty" doc:"The rejection or cancellation"`
	Closed        *CompensationAct `json:"closed,omitempty" doc:"The decision not to pay"`
	PaidAt        *time.Time       `json:"paid_at,omitempty" doc:"Of a payment elsewhere, if staff stated it"`
	StoppedByRule string           `json:"stopped_by_rule,omitempty" doc:"The code of the rule that refused the request, or that rejected the payout if no person did"`

	Payee       string                  `json:"payee,omitempty" doc:"Masked account"`
	StaffPayee  bool                    `json:"payee_from_staff,omitempty" doc:"Whether staff supplied the account, or could have"`
	RailID      string                  `json:"rail_id,omitempty" doc:"The provider's transaction"`
	BankAmounts []Money                 `json:"bank_amounts,omitempty" doc:"With bank_differs, the amounts in the provider's records" maxItems:"10000"`
	Repayments  []CompensationRepayment `json:"repayments,omitempty" maxItems:"10000"`

	Imported        bool `json:"imported,omitempty"`
	Simulated       bool `json:"simulated,omitempty" doc:"Whether it went to the sandbox, so no money moved. On a live ledger, its result is simulated"`
	UnknownCustomer bool `json:"unknown_customer,omitempty" doc:"With other_customer, for a record that may be of either customer of a corrected order"`
	OtherCustomer   bool `json:"other_customer,omitempty" doc:"Such a row counts in no total"`
	FormerCustomer  bool `json:"former_customer,omitempty" doc:"The request names a customer whom its replacement or follow-up has corrected"`
}

// CompensationRepayment is money of a payout that somebody paid back.
type CompensationRepayment struct {
	Money Money  `json:"money"`
	By    string `json:"repaid_by,omitempty"`
}

// CompensationAct is who did something, when and why.
type CompensationAct struct {
	By     string    `json:"by,omitempty" example:"agent/amy"`
	Person string    `json:"person,omitempty"`
	At     time.Time `json:"at"`
	Why    string    `json:"why,omitempty"`
}

// CompensationCase is a complaint with its ruling.
type CompensationCase struct {
	Dispute    string                  `json:"dispute"`
	PayoutNo   string                  `json:"payout_no"`
	Complaints []CompensationComplaint `json:"complaints" maxItems:"10000"`
	Outcome    string                  `json:"outcome,omitempty" enum:"upheld,dismissed"`
	Ruling     *CompensationAct        `json:"ruling,omitempty"`
	Arrived    *CompensationAct        `json:"arrived,omitempty" doc:"Takes back the finding that the money did not arrive"`

	PaidSince  *Money `json:"paid_since,omitempty" doc:"While an underpaid case is open, what follow-ups have paid toward its claim"`
	PaidInFull bool   `json:"paid_in_full,omitempty" doc:"With paid_since, whether upholding the case leaves nothing owed"`
}

// CompensationComplaint opened or joined a case.
type CompensationComplaint struct {
	CompensationAct
	Side    string `json:"side"`
	Kind    string `json:"kind"`
	Claimed *Money `json:"claimed,omitempty"`
}
