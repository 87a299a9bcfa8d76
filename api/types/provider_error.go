package types

import "time"

// ProviderError is why a provider refused or failed a payout's latest transfer.
type ProviderError struct {
	Cause      string     `json:"cause,omitempty" enum:"payee,payee_limit,amount,funds,settings,limit,unconfirmed,stopped" doc:"payee: the customer's account or name. payee_limit: the customer's daily limit; the account works again tomorrow. amount: outside the range for one transfer. funds, settings, limit: the paying account's balance, contract or settings, or daily or monthly limit. unconfirmed: the customer did not confirm in time. stopped: it was cancelled on purpose. Omitted if unknown"`
	FixedBy    string     `json:"fixed_by,omitempty" enum:"customer,requester,operator" doc:"Who can remove the cause, or find it out"`
	Code       string     `json:"code,omitempty" doc:"The provider's error code"`
	Why        string     `json:"why,omitempty" doc:"The reason in words, with the provider's own sentence and without personal data"`
	Retrying   bool       `json:"retrying,omitempty" doc:"Whether the payout is still SUBMITTED, and the order will be sent again"`
	RetryUntil *time.Time `json:"retry_until,omitempty" doc:"Time after which another refusal fails the payout"`
}
