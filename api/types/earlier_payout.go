package types

import "time"

// EarlierPayout is a payout that a request may relate to.
type EarlierPayout struct {
	PayoutNo    string    `json:"payout_no"`
	OrderNo     string    `json:"order_no,omitempty"`
	Status      string    `json:"status" example:"PAID"`
	Money       Money     `json:"money"`
	Reason      string    `json:"reason" example:"quality"`
	RequestedBy string    `json:"requested_by,omitempty" doc:"Omitted for an automated agent" example:"agent/amy"`
	RequestedAt time.Time `json:"requested_at"`
	Missing     *Money    `json:"missing,omitempty" doc:"What is still missing of a rest that is owed, if the complaint named an amount"`
	Hint        string    `json:"hint" doc:"These facts and the answers, as text for the caller"`

	Answers []EarlierAnswer `json:"answers" doc:"The ways on that fit, with paying both last. Empty if somebody else has to act first"`
}

// EarlierAnswer says how a request relates to an earlier payout. To give it, copy its other fields into
// the request, and use a new Idempotency-Key.
type EarlierAnswer struct {
	Answer       string   `json:"answer" enum:"mistake,not_received,report,rest,unrelated,additional" doc:"mistake: the request corrects it. not_received: the request sends it again. report: it did not arrive and the limits still count it, so open a dispute of the kind not_received, and request nothing yet. rest: the request pays toward what is missing. unrelated: the rest stays owed. additional: both are paid"`
	Replaces     string   `json:"replaces,omitempty"`
	Because      string   `json:"because,omitempty" enum:"mistake,not_received"`
	AdditionalTo []string `json:"additional_to,omitempty"`
}

// MayBeMeant reports whether the request could be a correction or a resend of the payout. Advice to request
// less would then underpay the customer.
func (e EarlierPayout) MayBeMeant() bool {
	return len(e.Answers) > 0 && (e.Answers[0].Replaces != "" || e.Answers[0].Answer == "report")
}
