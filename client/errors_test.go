package client_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// reportTo returns the error of a report to a server that always gives one answer.
func reportTo(t *testing.T, answer http.HandlerFunc) error {
	t.Helper()
	server := httptest.NewServer(answer)
	defer server.Close()
	c, err := client.New(server.URL, client.Options{Tries: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_, err = c.RailCallback(t.Context(), "bank", types.RailCallback{})
	if err == nil {
		t.Fatal("the report succeeded")
	}
	return err
}

func TestIsFinal(t *testing.T) {
	t.Parallel()
	refusal := []types.Failure{{Rule: "ANY"}}
	for final, problems := range map[bool][]client.Problem{
		true: {
			{Status: 400, Code: "INVALID_REQUEST"},
			{Status: 404, Code: "NOT_FOUND"},
			{Status: 404, Code: "PAYOUT_MISSING", Failures: refusal},
			{Status: 413, Code: "REQUEST_TOO_LARGE"},
			{Status: 422, Code: "PAYMENT_DIFFERS"},
			{Status: 422, Code: "IDEMPOTENCY_KEY_REUSED"},
			{Status: 422, Code: "RETURN_WINDOW_CLOSED", Failures: refusal},
		},
		false: {
			{Status: 400, Code: "IDEMPOTENCY_KEY_MISSING"}, // a proxy has dropped it
			{Status: 401, Code: "UNAUTHENTICATED"},
			{Status: 403, Code: "RAIL_FORBIDDEN"},
			{Status: 403, Code: "ROLE_FORBIDDEN"},
			{Status: 404, Code: "NO_ROUTE"},
			{Status: 405, Code: "METHOD_NOT_ALLOWED"},
			{Status: 406, Code: "NOT_ACCEPTABLE"},
			{Status: 408, Code: "REQUEST_TOO_SLOW", Retryable: true},
			{Status: 409, Code: "IN_FLIGHT", Retryable: true},
			{Status: 415, Code: "UNSUPPORTED_MEDIA_TYPE"},
			{Status: 422, Code: "OF_A_LATER_RELEASE", Retryable: true},
			{Status: 429, Code: "RATE_LIMITED", Retryable: true},
			{Status: 500, Code: "FAULT"},
			{Status: 500, Code: "LOG_CORRUPT"},
			{Status: 503, Code: "OPENING", Retryable: true},
			{Status: 503, Code: "OVERLOADED", Retryable: true},
			{Status: 503, Code: "TOKENS_UNAVAILABLE", Retryable: true},
			{Status: 503, Code: "VIEW_BEHIND", Retryable: true},
			{Status: 507, Code: "DISK_FULL", Retryable: true},
		},
	} {
		for _, p := range problems {
			p.Type = "urn:amends:problem:" + p.Code
			err := reportTo(t, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/problem+json")
				w.WriteHeader(p.Status)
				_ = json.NewEncoder(w).Encode(p)
			})
			if client.IsFinal(err) != final {
				t.Errorf("%v: want final %t", err, final)
			}
			if client.IsRefusal(err) != (p.Failures != nil) {
				t.Errorf("%v: only an error with failures is a refusal", err)
			}
		}
	}
}

func TestOnlyTheLedgersAnswerIsFinal(t *testing.T) {
	t.Parallel()
	passing := []error{
		nil,
		errors.New("connection refused"),
		fmt.Errorf("report outcome: %w", client.ErrInvalid),
		&client.OutcomeUnknown{Err: &client.Problem{Status: 404, Code: "NOT_FOUND"}},
	}
	for _, status := range []int{200, 302, 400, 404, 413, 422, 502} {
		passing = append(passing, reportTo(t, func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "a proxy's page", status) }))
	}
	for _, err := range passing {
		if client.IsFinal(err) {
			t.Errorf("%v is final", err)
		}
	}
}
