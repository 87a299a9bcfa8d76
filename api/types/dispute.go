package types

import "time"

// DisputeOpen is a complaint about a payout or a refused request.
type DisputeOpen struct {
	Why      string     `json:"why,omitempty" doc:"Complaint, recorded in the event log. The customer sees it only if side is customer" maxLength:"800"`
	AnswerBy *time.Time `json:"answer_by,omitempty" doc:"Response deadline. Defaults to 15 days from now"`
	Kind     string     `json:"kind,omitempty" enum:"not_received,underpaid,wrong_payee,other" doc:"Defaults to other"`
	Claimed  *Money     `json:"claimed,omitempty" doc:"How much the complaint says is missing, not the total"`
	Side     string     `json:"side,omitempty" enum:"customer,merchant,platform" doc:"Whose complaint it is. Defaults to the caller's side; the platform and auditors can enter the customer's"`
}

// DisputeReply is a statement in an open case.
type DisputeReply struct {
	Text     string `json:"text" maxLength:"1000" doc:"Must not be blank"`
	Side     string `json:"side,omitempty" enum:"customer,merchant,platform" doc:"Whose statement it is. Defaults to the caller's side; the platform and auditors can enter the customer's"`
	Internal bool   `json:"internal,omitempty" doc:"Whether to hide it from the customer"`
}

// DisputeResolve is the outcome of a case.
type DisputeResolve struct {
	Outcome   string `json:"outcome" minLength:"1" maxLength:"64" example:"upheld"`
	Recovered *Money `json:"recovered,omitempty" doc:"Amount recovered from the payee. Allowed only with upheld"`
	Why       string `json:"why,omitempty" maxLength:"800" doc:"Internal note, never shown to the customer"`
	Reason    string `json:"reason,omitempty" maxLength:"500" doc:"Reason for the outcome, shown to the customer. This or why is required with follow_up and from auditors"`
	FollowUp  string `json:"follow_up,omitempty" maxLength:"64" doc:"Number of a later, paid payout for the same order and customer that settles the case. In an underpaid case it counts for its amount, and any remainder stays owed. Allowed only with upheld. If a follow-up was requested for the case and is paid or in progress, name it, or send none to resolve without it"`

	RepaidBy      string `json:"repaid_by,omitempty" maxLength:"64" doc:"Who repaid the recovered amount: customer, account_holder (someone else who received the payout), staff or provider"`
	BankReference string `json:"bank_reference,omitempty" maxLength:"128" doc:"The bank's reference of the repayment. Allowed only with recovered"`
}

// Dispute is a case about a payout or a refused request.
type Dispute struct {
	Dispute      string `json:"dispute" doc:"ID: the payout number and a sequence number"`
	Merchant     string `json:"merchant"`
	MerchantName string `json:"merchant_name,omitempty"`
	PayoutNo     string `json:"payout_no"`
	OrderNo      string `json:"order_no,omitempty"`
	PayoutStatus string `json:"payout_status" doc:"Current status of the payout"`
	Money        Money  `json:"money" doc:"Amount of the payout"`
	State        string `json:"state" enum:"open,resolved,unsettled" doc:"unsettled: resolved, but the follow-up payout came back, has been neither replaced nor closed, and no case has been opened since; or, without follow_up, the rest of an underpayment is still owed"`

	Kind    string `json:"kind" enum:"not_received,underpaid,wrong_payee,other"`
	Claimed *Money `json:"claimed,omitempty" doc:"How much the complaint says is missing, not the total"`
	Why     string `json:"why,omitempty" doc:"The first complaint from outside the merchant, or else the merchant's own. Internal"`
	Side    string `json:"side" enum:"customer,merchant,platform" doc:"Whose complaint that is"`

	OpenedBy        string     `json:"opened_by" example:"auditor/ann"`
	OpenedAt        time.Time  `json:"opened_at"`
	AnswerBy        time.Time  `json:"answer_by" doc:"Response deadline"`
	Overdue         bool       `json:"overdue" doc:"Whether the case is open past its deadline"`
	RemindedAt      *time.Time `json:"reminded_at,omitempty"`
	CustomerIsParty bool       `json:"customer_is_party" doc:"Whether the customer has complained, and so sees the case through a claim link"`
	MayResolve      bool       `json:"may_resolve" doc:"Whether the caller can resolve the case"`

	Outcome       string     `json:"outcome,omitempty" enum:"upheld,dismissed"`
	Reason        string     `json:"reason,omitempty" doc:"Reason for the outcome, shown to the customer"`
	Note          string     `json:"note,omitempty" doc:"Internal note on the outcome"`
	ResolvedBy    string     `json:"resolved_by,omitempty"`
	ResolvedAt    *time.Time `json:"resolved_at,omitempty"`
	Recovered     *Money     `json:"recovered,omitempty" doc:"Amount recovered, less corrections"`
	FollowUp      string     `json:"follow_up,omitempty" doc:"Number of the payout that the outcome links. It settled the case unless rest_owed is set"`
	FollowUpMoney *Money     `json:"follow_up_money,omitempty"`
	RestOwed      bool       `json:"rest_owed,omitempty" doc:"Whether an upheld underpaid case still has a rest to pay, after any follow-up"`
}

// Disputes is a page of cases.
type Disputes struct {
	Disputes []Dispute `json:"disputes" maxItems:"1000"`
	Paging
}

// DisputeCase is a case with its whole history.
type DisputeCase struct {
	Dispute
	History  []DisputeEntry `json:"history" doc:"Oldest first" maxItems:"1000"`
	Position int64          `json:"as_of_position" doc:"The case includes all events up to this position"`
}

// DisputeEntry is one event in the history of a case.
type DisputeEntry struct {
	Type     string    `json:"type" enum:"opened,joined,replied,reminded,resolved,settled,recovery_corrected,follow_up_returned,follow_up_paid"`
	At       time.Time `json:"at"`
	By       string    `json:"by" doc:"Who entered it" example:"owner"`
	Side     string    `json:"side,omitempty" enum:"customer,merchant,platform" doc:"Whose statement it is"`
	Text     string    `json:"text,omitempty" doc:"Complaint, reply, or reason for the outcome"`
	Internal bool      `json:"internal" doc:"Whether it must be left out of what the customer sees"`
	Kind     string    `json:"kind,omitempty" doc:"Kind of the complaint"`
	Money    *Money    `json:"money,omitempty" doc:"Amount claimed, taken off the recovery, or returned"`
	Position int64     `json:"position"`
}

// Recovered is money of a paid payout that was paid back.
type Recovered struct {
	Money         Money  `json:"money"`
	RepaidBy      string `json:"repaid_by,omitempty" enum:"customer,account_holder,staff,provider" doc:"Who paid it back. Default: customer"`
	BankReference string `json:"bank_reference,omitempty" maxLength:"128" doc:"The bank's reference of the repayment"`
	Why           string `json:"why,omitempty" maxLength:"500" doc:"Internal note, never shown to the customer"`
}
