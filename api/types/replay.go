package types

import (
	"encoding/json"
	"time"
)

// PayoutReplay is the story of a payout, told from the log alone.
type PayoutReplay struct {
	Story    json.RawMessage   `json:"story" doc:"Object with the inputs, the deciding rule, and the state before and after each event. See the audit guide"`
	Customer string            `json:"customer_account,omitempty" doc:"Masked phone number"`
	Phones   map[string]string `json:"phones,omitempty" doc:"Masked phone numbers, keyed by the pseudonyms in story"`
	Logins   map[string]string `json:"logins,omitempty" doc:"Names of the current logins that the caller may list, keyed by the person IDs in story"`

	Compensation *Compensation `json:"compensation,omitempty" doc:"What the payout's customer got on its order"`

	Conclusion json.RawMessage `json:"conclusion,omitempty" doc:"Object with who requested, approved and confirmed the payout, its account, the proofs of its outcome and the deciding rules. See the audit guide"`
	Summary    []string        `json:"summary,omitempty" doc:"The conclusion as lines of text, in the language of Accept-Language" maxItems:"1000"`
	CheckNames []string        `json:"check_names,omitempty" doc:"What each check in story.decision.checks requires, in the same order and the language of Accept-Language" maxItems:"1000"`
}

// MerchantPast is a merchant as of an instant, and what changed since another one.
type MerchantPast struct {
	Moment  json.RawMessage `json:"moment" doc:"Object with the wallet, accounts with quotas and usage, policy and open payouts. See the audit guide"`
	Since   *time.Time      `json:"since,omitempty" doc:"The moment that since was read as"`
	Changes []PastChange    `json:"changes,omitempty" doc:"Changes after the time given in since" maxItems:"100000"`
}

// PastChange is one thing that differs between two instants.
type PastChange struct {
	What   string `json:"what" doc:"Path of the changed value in moment" example:"wallet.available"`
	Before string `json:"before" doc:"Previous value. Empty if there was none"`
	After  string `json:"after"`
}

// WhatIf asks what another policy would have decided.
type WhatIf struct {
	Policy Policy `json:"policy"`
	Payout string `json:"payout_no,omitempty" doc:"Evaluate only this request, on the state at the time it was made" maxLength:"64"`
}

// WhatIfAnswer is what the policy would have decided. Nothing is recorded.
type WhatIfAnswer struct {
	Merchants []json.RawMessage `json:"merchants,omitempty" doc:"One object per merchant with counts, totals and the requests whose result would differ. See the audit guide" maxItems:"1000000"`
	Payout    *WhatIfPayout     `json:"payout,omitempty"`
}

// WhatIfPayout is one request under another policy.
type WhatIfPayout struct {
	PayoutNo string          `json:"payout_no"`
	Money    Money           `json:"money"`
	At       time.Time       `json:"at"`
	Before   string          `json:"before" doc:"The first failed rule, or sms, exempt or approval"`
	After    string          `json:"after"`
	Checks   json.RawMessage `json:"checks" doc:"List of all rules with their limit and the used and requested amounts"`
}

// Sample is payouts that nobody could choose.
type Sample struct {
	Month      string        `json:"month" example:"2026-12"`
	Seed       string        `json:"seed"`
	Head       SampleHead    `json:"head" doc:"Tree head of the log that was sampled"`
	Population int64         `json:"population" doc:"Number of eligible payouts in the month"`
	Payouts    []SampledItem `json:"payouts" doc:"Selected payouts, ordered by rank" maxItems:"1000"`
}

// SampleHead is what the ranks of a sample are made from, besides the seed.
type SampleHead struct {
	Origin string `json:"origin"`
	Size   int64  `json:"size" doc:"Number of events"`
	Root   string `json:"root" doc:"Root hash of the Merkle tree over those events, in base64"`
	Note   string `json:"note,omitempty" doc:"Signed checkpoint. Present if the latest checkpoint was used"`
}

// SampledItem is a payout that was drawn.
type SampledItem struct {
	PayoutNo    string     `json:"payout_no"`
	Merchant    string     `json:"merchant"`
	Money       Money      `json:"money"`
	Status      string     `json:"status"`
	RequestedAt *time.Time `json:"requested_at,omitempty"`
}

// Detections are things that somebody should look at.
type Detections struct {
	Hits     []Detection `json:"hits" maxItems:"10000"`
	More     bool        `json:"more,omitempty" doc:"Whether the results were truncated. Narrow the request to one merchant or a later time"`
	Position int64       `json:"position" doc:"All events up to this position were examined"`
}

// Detection is one of them. It is no proof.
type Detection struct {
	Detector string    `json:"detector" example:"near-limit"`
	Merchant string    `json:"merchant"`
	Finding  string    `json:"finding" doc:"ID to use when raising this detection as a finding" example:"near-limit/P2V7K9M4X1QRT8WY6ZJ3N"`
	Payouts  []string  `json:"payouts" maxItems:"16"`
	Why      string    `json:"why"`
	At       time.Time `json:"at"`
}
