package route

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// Problem is a types.Problem as an answer.
type Problem struct {
	types.Problem
	RetryAfter int  `json:"-"` // seconds; 0 sends no header
	replayed   bool // it is the stored answer to an earlier use of the key
}

// GetStatus implements huma.StatusError.
func (p *Problem) GetStatus() int { return p.Status }

// ContentType implements huma.ContentTypeFilter.
func (p *Problem) ContentType(string) string { return problemJSON }

// GetHeaders implements huma.HeadersError.
func (p *Problem) GetHeaders() http.Header {
	h := http.Header{}
	p.headers(h.Set)
	return h
}

// NewProblem is a problem with a code of its own.
func NewProblem(status int, code, detail, hint string) *Problem {
	return &Problem{Problem: types.Problem{
		Type: "urn:amends:problem:" + code, Title: http.StatusText(status), Status: status, Code: code, Detail: detail, Hint: hint,
	}}
}

// NotFound is a 404.
func NotFound(what string) *Problem { return NewProblem(http.StatusNotFound, "NOT_FOUND", what, "") }

// InvalidRequest is said of requests whose mistakes are listed.
const InvalidRequest = "invalid request"

// BadRequest is a 400 for one invalid field.
func BadRequest(location, message string) *Problem {
	p := NewProblem(http.StatusBadRequest, "INVALID_REQUEST", InvalidRequest, "")
	p.Errors = []types.Mistake{{Location: location, Message: message}}
	return p
}

// Retry marks a problem as one that may pass.
func (p *Problem) Retry(afterSeconds int) *Problem {
	p.Retryable, p.RetryAfter = true, afterSeconds
	return p
}

// FromHuma makes problems of what huma finds wrong with a request. Its status for a
// body that does not fit is 422; here that status is for requests that were
// understood and are refused.
func FromHuma(status int, message string, errs ...error) *Problem {
	if n := len(errs); n > 0 && strings.HasPrefix(mistakeOf(errs[n-1]).Message, huma.ErrUnknownContentType.Error()) {
		status = http.StatusUnsupportedMediaType // huma does not notice it with SkipValidateBody
	}
	code, hint := "", ""
	switch status {
	case http.StatusUnprocessableEntity, http.StatusBadRequest:
		status, code = http.StatusBadRequest, "INVALID_REQUEST"
	case http.StatusRequestEntityTooLarge:
		code = "REQUEST_TOO_LARGE"
	case http.StatusRequestTimeout:
		code = "REQUEST_TOO_SLOW"
	case http.StatusUnsupportedMediaType:
		code, hint = "UNSUPPORTED_MEDIA_TYPE", "send Content-Type: application/json"
	case http.StatusNotAcceptable:
		code = "NOT_ACCEPTABLE"
	default:
		code = "FAULT"
	}
	if message == "validation failed" { // huma's, whatever it is
		message = InvalidRequest
	}
	p := NewProblem(status, code, message, hint)
	for i, err := range errs {
		if i == mistakesTold {
			p.Errors = append(p.Errors, types.Mistake{Message: fmt.Sprintf("and %d more", len(errs)-i)})
			break
		}
		p.Errors = append(p.Errors, mistakeOf(err))
	}
	switch {
	case status == http.StatusUnsupportedMediaType && len(p.Errors) > 0:
		p.Detail = p.Errors[0].Message
	case status == http.StatusRequestTimeout:
		p.Hint, p.Retryable = "the request had no effect; retry with the same Idempotency-Key", true
	}
	return p
}

// mistakesTold bounds what a body of a megabyte that is wrong throughout is answered.
const mistakesTold = 50

// mistakeOf leaves out the value that is wrong: huma's own text has all of it, which for
// a member too many is the object around it.
func mistakeOf(err error) types.Mistake {
	if d, ok := err.(huma.ErrorDetailer); ok {
		return types.Mistake{Location: d.ErrorDetail().Location, Message: wanted(d.ErrorDetail())}
	}
	return types.Mistake{Message: err.Error()}
}

// refusedWith are refusals that are not 422: rules whose meaning HTTP has a status for.
var refusedWith = map[domain.Rule]int{
	domain.RuleMerchantMissing:   http.StatusNotFound,
	domain.RulePayoutMissing:     http.StatusNotFound,
	domain.RuleApprovalOutdated:  http.StatusConflict,
	domain.RuleOwnerOnly:         http.StatusForbidden,
	domain.RulePermissionMissing: http.StatusForbidden,
	domain.RuleClaimLinkInCase:   http.StatusForbidden,
	domain.RuleDisputeNotYours:   http.StatusForbidden,
}

// faults map errors that are told by errors.Is, the most telling first.
var faults = []struct {
	is         error
	status     int
	code, hint string
	retryAfter int // seconds; 0: not to be tried again as it is
}{
	{ledger.ErrKeyReused, http.StatusUnprocessableEntity, "IDEMPOTENCY_KEY_REUSED", "this key was used for a different request and keys never expire; check what that request did, and use a new Idempotency-Key only if it was refused, or for something else", 0},
	{ledger.ErrKeyMissing, http.StatusBadRequest, "IDEMPOTENCY_KEY_MISSING", "send an Idempotency-Key header with a unique string of at most 128 bytes", 0},
	{epochs.ErrDiverged, http.StatusServiceUnavailable, "LOG_UNAVAILABLE", "ask the operator to run amends doctor; after the repair, retry with the same Idempotency-Key", 5},
	{eventstore.ErrUnknownOutcome, http.StatusConflict, "IN_FLIGHT", "retry with the same Idempotency-Key to get the result; the request is applied at most once", 1},
	{eventstore.ErrFull, http.StatusInsufficientStorage, "DISK_FULL", "the request had no effect; retry with the same Idempotency-Key", 30},
	{ledger.ErrLoading, http.StatusServiceUnavailable, "MERCHANT_LOADING", "retry with the same Idempotency-Key; the operator sees the progress in Health", 2},
	{ledger.ErrBusy, http.StatusServiceUnavailable, "BUSY", "the request had no effect; retry with the same Idempotency-Key", 1},
	{safefile.ErrBusy, http.StatusServiceUnavailable, "BUSY", "retry with the same Idempotency-Key", 1},
	{pgsql.ErrBusy, http.StatusServiceUnavailable, "BUSY", "the request had no effect; retry with the same Idempotency-Key", 5},
	{ledger.ErrClosed, http.StatusServiceUnavailable, "CLOSING", "the request had no effect; retry with the same Idempotency-Key", 5},
	{ledger.ErrUpgradePending, http.StatusServiceUnavailable, "UPGRADE_PENDING", "the request had no effect; retry with the same Idempotency-Key once all nodes are upgraded", 30},
	{ledger.ErrReleaseTooOld, http.StatusServiceUnavailable, "RELEASE_TOO_OLD", "the request had no effect; retry on another node, and upgrade this one", 5},
	{epochs.ErrPaymentPending, http.StatusServiceUnavailable, "PAYMENT_PENDING", "retry with the same Idempotency-Key until the provider has answered; a new key could pay twice", 60},
	{ledger.ErrRecovering, http.StatusServiceUnavailable, "RECOVERING", "the request had no effect; retry with the same Idempotency-Key after the operator has run amends recover --resume", 60},
	{clock.ErrJumped, http.StatusServiceUnavailable, "CLOCK_JUMPED", "ask the operator to check the server's clock, then retry with the same Idempotency-Key", 60},
	{totp.ErrLost, http.StatusServiceUnavailable, "SECOND_FACTOR_LOST", "ask the operator to restore the second factors from a backup, or to remove this one", 60},
	{totp.ErrDamaged, http.StatusServiceUnavailable, "SECOND_FACTOR_LOST", "ask the operator to restore the second factors from a backup", 60},
	{epochs.ErrReplaced, http.StatusServiceUnavailable, "REPLACED", "the request had no effect; send it with the same Idempotency-Key to the server that took over", 60},
	{epochs.ErrNotBackedUp, http.StatusServiceUnavailable, "BACKUP_PENDING", "a restore would lose it; retry with the same Idempotency-Key until it is confirmed", 60},
	{eventstore.ErrUnavailable, http.StatusServiceUnavailable, "LOG_UNAVAILABLE", "retry with the same Idempotency-Key", 5},
	{projections.ErrUnreachable, http.StatusServiceUnavailable, "DATABASE_UNREACHABLE", "retry with the same Idempotency-Key", 5},
	{projections.ErrCursor, http.StatusBadRequest, "CURSOR_INVALID", "use a cursor only with the filters of the request that returned it", 0},
	{projections.ErrNoView, http.StatusServiceUnavailable, "VIEW_NOT_READY", "the view is being built; retry later", 5},
	{projections.ErrNotRunning, http.StatusServiceUnavailable, "VIEW_NOT_READY", "the view is starting; retry later", 5},
	{projections.ErrRebuilding, http.StatusConflict, "REBUILDING", "wait for the rebuild to finish; the view's rebuilding_at shows its progress", 0},
	{projections.ErrFull, http.StatusInsufficientStorage, "DISK_FULL", "ask the operator to free disk space", 30},
	{projections.ErrStopped, http.StatusServiceUnavailable, "VIEW_STOPPED", "ask the operator to check the view: amends projections ls", 60},
	{vault.ErrInvalid, http.StatusBadRequest, "INVALID_REQUEST", "", 0},
	{context.DeadlineExceeded, http.StatusServiceUnavailable, "TIMEOUT", "retry with the same Idempotency-Key", 1},
	{context.Canceled, http.StatusServiceUnavailable, "CLOSING", "retry with the same Idempotency-Key", 1},
}

// problemOf makes a problem of any error of the packages below. What a fault says of
// itself stays in the log: it may name files, hosts or worse.
func problemOf(err error) *Problem {
	if p, ok := errors.AsType[*Problem](err); ok {
		return p
	}
	if told, ok := errors.AsType[*types.Problem](err); ok { // a part of the server has put it into words
		return &Problem{Problem: *told}
	}
	if p := purchaseProblem(err); p != nil {
		return p
	}
	if missing, ok := errors.AsType[*workflow.NotFound](err); ok {
		return NewProblem(http.StatusNotFound, "NOT_FOUND", missing.Message, missing.Hint)
	}
	if invalid, ok := errors.AsType[*domain.Invalid](err); ok {
		return BadRequest("body."+invalid.Field, invalid.Why)
	}
	if lag, ok := errors.AsType[*projections.Lag](err); ok && !errors.Is(err, projections.ErrStopped) && !errors.Is(err, projections.ErrFull) {
		p := NewProblem(http.StatusServiceUnavailable, "VIEW_BEHIND", lag.Error(), "retry later").Retry(1)
		p.Lag = &types.Lag{View: lag.View, Position: int64(lag.Position), Wanted: int64(lag.Wanted)}
		return p
	}
	for _, f := range faults {
		if errors.Is(err, f.is) {
			p := NewProblem(f.status, f.code, f.is.Error(), f.hint)
			if f.retryAfter > 0 {
				p.Retry(f.retryAfter)
			}
			return p
		}
	}
	if errors.Is(err, eventstore.ErrCorrupt) {
		detail := "stored events are missing or damaged"
		if damage, ok := errors.AsType[*remotelog.StreamDamage](err); ok { // its name may be another merchant's
			detail = "a stream of the event store " + damage.Cause
		}
		return NewProblem(http.StatusInternalServerError, "LOG_CORRUPT", detail, "ask the operator to run amends doctor now; after the repair, retry with the same Idempotency-Key")
	}
	if projections.IsFull(err) { // of a file beside the log: second factors, orders, personal values
		return NewProblem(http.StatusInsufficientStorage, "DISK_FULL", "the server's disk is full", "ask the operator to free disk space, then retry with the same Idempotency-Key").Retry(30)
	}
	return NewProblem(http.StatusInternalServerError, "FAULT", "internal error; see the server log", "")
}

// ServeHTTP answers with the problem, whatever is asked.
func (p *Problem) ServeHTTP(w http.ResponseWriter, _ *http.Request) { p.Write(w) }

// Write sends a problem outside huma.
func (p *Problem) Write(w http.ResponseWriter) {
	w.Header().Set("Content-Type", problemJSON)
	p.headers(w.Header().Set)
	if p.RequestID == "" {
		p.RequestID = w.Header().Get(RequestHeader)
	}
	w.WriteHeader(p.Status)
	_ = writeJSON(w, &p.Problem) // fails only if the caller has left
}

// headers sets what goes with a problem.
func (p *Problem) headers(set func(name, value string)) {
	if p.RetryAfter > 0 {
		set("Retry-After", strconv.Itoa(p.RetryAfter))
	}
	if p.Position > 0 {
		set("Ledger-Position", strconv.FormatInt(p.Position, 10))
	}
	if p.replayed {
		set("Idempotency-Replayed", "true")
		set("Idempotency-Decided", p.At.UTC().Format(time.RFC3339Nano))
	}
	if p.Status == http.StatusUnauthorized {
		set("WWW-Authenticate", `Bearer realm="amends"`)
	}
}

// SafeDetail keeps line ends out of what is logged.
func SafeDetail(s string) string { return strings.ReplaceAll(s, "\n", " ") }

// ErrorResponse is the problem that a sentinel error is reported as.
type ErrorResponse struct {
	is         error
	status     int
	code, hint string
}

// On declares the response to an error.
func On(err error, status int, code, hint string) ErrorResponse {
	return ErrorResponse{err, status, code, hint}
}

// ProblemFor returns the first of the responses that matches err, or else err.
func ProblemFor(err error, responses []ErrorResponse) error {
	for _, r := range responses {
		if errors.Is(err, r.is) {
			return NewProblem(r.status, r.code, r.is.Error(), r.hint)
		}
	}
	return err
}

// RevealedAlready refuses a retry that would reveal personal data without a new event.
func RevealedAlready() *Problem {
	return NewProblem(http.StatusConflict, "REVEALED_ALREADY", "this Idempotency-Key was already used to reveal the data", "use a new Idempotency-Key; each access is recorded as a separate event")
}

// NotConfigured is the answer where a part is missing that only a service has.
func NotConfigured() *Problem {
	return NewProblem(http.StatusNotImplemented, "NOT_CONFIGURED", "this operation is not configured on this server", "")
}
