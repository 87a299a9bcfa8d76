package types

// PayoutLimits says what the caller can request, before an amount is chosen.
type PayoutLimits struct {
	Obstacles     []Failure     `json:"obstacles" doc:"Rules that refuse every amount"`
	Minimum       *Money        `json:"minimum,omitempty" doc:"Smallest amount that the policy allows"`
	Amounts       []AmountLimit `json:"amounts" doc:"Limits on the amount"`
	Range         *AmountRange  `json:"range,omitempty" doc:"How large the request can be. Omitted if no amount is accepted"`
	NeedsApproval bool          `json:"needs_approval,omitempty" doc:"Whether every amount needs an approval"`
	NeedsCustomer bool          `json:"needs_customer,omitempty" doc:"Whether the request must name the customer"`
	NeedsPayee    bool          `json:"needs_payee,omitempty" doc:"Whether the request must name the account to pay"`
	PayeeAbsent   bool          `json:"payee_absent,omitempty" doc:"Whether the order names an account that cannot be paid, and so counts as absent"`
	PayeeDoubtful bool          `json:"payee_doubtful,omitempty" doc:"Whether the order's account fails its check digit or looks rounded. It is paid nevertheless"`
	NoRail        bool          `json:"no_rail,omitempty" doc:"Whether the merchant has no open rail, so that every request is rejected"`

	Unsettled      *[]string       `json:"unsettled,omitempty" doc:"One payout number for each promise of the purchase that is not plainly paid. A request should name each in replaces or additional_to. The policy key name_unsettled requires that, unless the promise is plainly unpaid"`
	EarlierPayouts []EarlierPayout `json:"earlier_payouts,omitempty" doc:"Payouts that a request with this reason and amount may relate to, whatever replaces says"`

	TypedOrderNo string `json:"typed_order_no,omitempty" doc:"Set if the order is unknown and the caller may type it: the number that its payout would get"`

	CustomerMarked bool             `json:"customer_marked,omitempty" doc:"Whether the owner has marked the order's customer"`
	Allowance      *AllowanceLimits `json:"allowance,omitempty" doc:"What applies instead to the reason that has an allowance per order. Omitted if none has"`
}

// AllowanceLimits take the place of the same fields of PayoutLimits for one reason.
type AllowanceLimits struct {
	Reason        string        `json:"reason" example:"return_shipping"`
	Obstacles     []Failure     `json:"obstacles"`
	Amounts       []AmountLimit `json:"amounts"`
	Range         *AmountRange  `json:"range,omitempty"`
	NeedsApproval bool          `json:"needs_approval,omitempty"`
}

// AmountRange is how large a payout request can be, according to dry runs of it.
type AmountRange struct {
	WithoutApproval Money  `json:"without_approval" doc:"Largest amount that needs no approval; 0 if every amount needs one"`
	Maximum         Money  `json:"maximum" doc:"Largest amount that is accepted"`
	From            *Money `json:"from,omitempty" doc:"Amount from which these figures hold, if a smaller follow-up may be refused or need approval"`
}

// AmountLimit is one limit on the amount of a payout.
type AmountLimit struct {
	Rule       string `json:"rule" example:"QUOTA_EXCEEDED"`
	Name       string `json:"name" example:"daily_amount"`
	Limit      Money  `json:"limit"`
	Left       Money  `json:"left" doc:"Largest amount that passes"`
	Approvable bool   `json:"approvable,omitempty" doc:"Whether an approval can override the limit"`
}
