package types

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"
)

// Problem is an error as RFC 9457 has it, application/problem+json.
type Problem struct {
	Type   string `json:"type" doc:"URI that identifies the problem type; about:blank if the status is sufficient" format:"uri-reference" example:"urn:amends:problem:QUOTA_EXCEEDED"`
	Title  string `json:"title" doc:"Short summary of the problem type" example:"Unprocessable Entity"`
	Status int    `json:"status" doc:"HTTP status code" example:"422"`
	Detail string `json:"detail,omitempty" doc:"Human-readable explanation of this occurrence"`
	// Code is stable: programs decide by it.
	Code      string `json:"code" doc:"Stable, machine-readable error code. For a refusal, the first failed rule" example:"QUOTA_EXCEEDED"`
	Why       string `json:"why,omitempty" doc:"Underlying cause, if detail does not include it"`
	Hint      string `json:"hint,omitempty" doc:"Suggested fix"`
	Retryable bool   `json:"retryable" doc:"Whether a later retry with the same Idempotency-Key may succeed"`
	RequestID string `json:"request_id,omitempty" doc:"ID of this request in the server log"`

	PayoutNo string    `json:"payout_no,omitempty" doc:"Number of the refused request, or of the payout that the command applied to"`
	Position int64     `json:"position,omitempty" doc:"Position of the stored refusal"`
	Failures []Failure `json:"failures,omitempty" doc:"All failed rules, in evaluation order" maxItems:"100"`
	// Deciding and Largest are set for a refusal.
	Deciding int    `json:"deciding,omitempty" doc:"Index in failures of the rule that decided the refusal; 0 if omitted. Of those that no approval lifts, it is the first that fails at any amount, or else the tightest limit"`
	Largest  *Money `json:"largest,omitempty" doc:"Largest amount at which the request would not be refused, though it may need approval. Omitted unless a lower amount is all that the request needs"`

	EarlierPayouts []EarlierPayout `json:"earlier_payouts,omitempty" doc:"For a refused payout request, the earlier payouts that stand in its way, as they stood then. A dry run may list more"`

	Errors []Mistake `json:"errors,omitempty" doc:"Validation errors, by location" maxItems:"200"`
	Lag    *Lag      `json:"lag,omitempty" doc:"The lagging view and its position"`
	// LastCommonPosition is set for POSITION_LOST.
	LastCommonPosition *int64 `json:"last_common_position,omitempty" doc:"Position of the last event that survived a restore; resume from there"`
	// Replayed says that this is the stored answer to an earlier use of the key, given At. Both
	// come in headers: the answer itself is the same for ever.
	Replayed bool      `json:"-"`
	At       time.Time `json:"-"`
}

// Failure is a failing rule with its figures.
type Failure struct {
	Rule     string     `json:"rule" example:"QUOTA_EXCEEDED"`
	Name     string     `json:"name,omitempty" doc:"Name of the limit, or the value that is not allowed" example:"daily_amount"`
	Limit    string     `json:"limit,omitempty" doc:"Maximum allowed" example:"500.00"`
	Used     string     `json:"used,omitempty" doc:"Amount used before this request" example:"495.00"`
	Asked    string     `json:"asked,omitempty" doc:"Amount requested" example:"12.30"`
	Unit     string     `json:"unit,omitempty" doc:"Unit of the values: a currency, payouts, days, tries or sends" example:"CNY"`
	ResetsAt *time.Time `json:"resets_at,omitempty" doc:"Time at which used resets or decreases"`
	Earlier  string     `json:"earlier_payout_no,omitempty" doc:"Earlier payout to reference in order to proceed"`
	What     string     `json:"what" doc:"Human-readable message, in the language of Accept-Language"`
	Why      string     `json:"why,omitempty"`
	Try      string     `json:"try,omitempty"`
	LiftedBy string     `json:"lifted_by,omitempty" enum:"approver,requester,owner,platform,nobody" doc:"In the refusal of a payout, who can let it pass this rule. approver: the rule alone would only need an approval"`
}

// Mistake is one thing that is wrong with a request.
type Mistake struct {
	Location string `json:"location,omitempty" doc:"Location of the error, such as body.amount.currency or query.limit"`
	Message  string `json:"message"`
}

// Lag says how far a view is behind what a reader asked for.
type Lag struct {
	View     string `json:"view" example:"records"`
	Position int64  `json:"position" doc:"Current position of the view"`
	Wanted   int64  `json:"wanted" doc:"Position that the view must reach to serve the request"`
}

// NeedsRetry reports whether the request is undecided, so that the caller must send it again with
// the same Idempotency-Key. It may have been applied, or may still be.
func (p *Problem) NeedsRetry() bool {
	return p.Retryable || p.Status >= http.StatusInternalServerError || p.Unprocessed()
}

// Unprocessed reports whether the server put this attempt off before it had any effect. That says
// nothing about an earlier attempt with the same key.
func (p *Problem) Unprocessed() bool {
	switch p.Status {
	case http.StatusRequestTimeout, http.StatusTooManyRequests:
		return true
	case http.StatusServiceUnavailable, http.StatusInsufficientStorage:
		return slices.Contains(unprocessedCodes, p.Code)
	}
	return false
}

var unprocessedCodes = []string{
	"BUSY", "DISK_FULL", "MERCHANT_LOADING", "OPENING", "ORDER_SOURCE_UNAVAILABLE", "OVERLOADED", "RATE_LIMITED", "TOKENS_UNAVAILABLE", "UPGRADE_PENDING",
}

// Error has the code and the detail, then each invalid field and failed rule, the fix, and the
// numbers to look up.
func (p *Problem) Error() string {
	parts := []string{p.Code + ": " + cmp.Or(p.Detail, p.Title)}
	add := func(label, text string) {
		part := strings.TrimPrefix(label+": "+text, ": ")
		if text != "" && !slices.Contains(parts, part) { // the first failure is also the detail and the hint
			parts = append(parts, part)
		}
	}
	add("", p.Why)
	for _, e := range p.Errors {
		add(e.Location, e.Message)
	}
	for _, f := range p.Failures {
		add(f.Rule, f.What)
		add("", f.Why)
		add("hint", f.Try)
	}
	add("hint", p.Hint)
	add("payout", p.PayoutNo)
	add("request", p.RequestID)
	return strings.Join(parts, "; ")
}
