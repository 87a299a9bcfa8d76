package alipay

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"regexp"
	"strings"

	"github.com/smartwalle/alipay/v3"

	"github.com/amends-ledger/amends/rails"
)

type callKey struct{}

// startCall returns the record that tracing completes for a request with the returned context.
func startCall(ctx context.Context, rail, operation string) (context.Context, *rails.FailedCall) {
	call := &rails.FailedCall{Provider: rail, Operation: operation}
	return context.WithValue(ctx, callKey{}, call), call
}

// tracing notes the status and the request ID of a response, which the library does not return.
// The header is the one that Alipay's SDK reads (src/alipay.ts of alipay-sdk-nodejs-all).
type tracing struct{ next http.RoundTripper }

// traced is a copy of client with tracing.
func traced(client *http.Client) *http.Client {
	with := *client
	if with.Transport == nil {
		with.Transport = http.DefaultTransport
	}
	with.Transport = tracing{with.Transport}
	return &with
}

// RoundTrip implements http.RoundTripper.
func (t tracing) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := t.next.RoundTrip(request)
	if call, ok := request.Context().Value(callKey{}).(*rails.FailedCall); ok && err == nil {
		call.Status, call.RequestID = response.StatusCode, response.Header.Get("trace_id")
	}
	return response, err
}

var linkedTrace = regexp.MustCompile(`traceId=(\w+)`)

// logError records an error of the library, or a refusal.
func logError(ctx context.Context, call *rails.FailedCall, err error) {
	if refused := refusalIn(err); refused != nil {
		call.Code, call.Message = cmp.Or(refused.SubCode, string(refused.Code)), cmp.Or(refused.SubMsg, refused.Msg)
	} else {
		call.Message = unusable(ctx, err).Error()
	}
	if link := linkedTrace.FindStringSubmatch(call.Message); link != nil {
		call.RequestID = cmp.Or(call.RequestID, link[1])
	}
	call.Log(ctx)
}

// refusalIn is nil unless the gateway returned an error code.
func refusalIn(err error) *alipay.Error {
	if refused, ok := errors.AsType[*alipay.Error](err); ok && refused != nil && refused.Code != "" && refused.IsFailure() {
		return refused
	}
	return nil
}

// failed reports whether a response is a refusal. That a transfer or a statement does not exist is none.
func (a *answer) failed() bool {
	absent := a.SubCode == noTransfer || a.emptyDay() || a.noStatement()
	return a.Code != "" && a.Code != alipay.CodeSuccess && !absent
}

const noTransfer = "ORDER_NOT_EXIST"

func (a *answer) emptyDay() bool {
	return a.SubCode == "NO_BILL_DATA" || a.SubCode == "BILL_DATE_BEFORE_REGISTRATION"
}

// noStatement is documented as BILL_NOT_EXIST, and returned as isp.bill_not_exist.
func (a *answer) noStatement() bool {
	return strings.HasSuffix(strings.ToLower(a.SubCode), "bill_not_exist")
}
