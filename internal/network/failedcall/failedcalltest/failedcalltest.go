// Package failedcalltest has the check that the conformance suites of rails and SMS senders share.
package failedcalltest

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/network/failedcall"
)

// RequestID is the one that the fake provider returns. Like real ones, it has a long run of digits.
const RequestID = "08F78BB5AF0610D302-268578704123"

// advice is longer than what an event quotes, and has the numbers that must stay.
const advice = "此IP地址不允许调用接口 203.0.113.200，解决方案：https://provider.example/errCheck?traceId=0603331617156962044358274991886&source=openapi"

// Message is an error message that repeats the planted values.
func Message(planted []string) string {
	return "请求有误：" + strings.Join(planted, "，") + "。" + advice
}

// Check requires that call, which the provider refuses with RequestID and Message, fails and leaves
// one complete record without a planted value.
func Check(t *testing.T, provider string, planted []string, call func(context.Context) error) {
	t.Helper()
	ctx, failed := failedcall.Collect(t.Context())
	if call(ctx) == nil {
		t.Fatal("the refused call returned no error")
	}
	records := failed.Records()
	if len(records) != 1 {
		t.Fatalf("the refused call left %d records, want 1: %v", len(records), records)
	}
	r := records[0]
	if r.Provider != provider || r.Operation == "" || r.Status == 0 || r.Code == "" || r.RequestID != RequestID || !strings.HasSuffix(r.Message, advice) {
		t.Errorf("the record is incomplete: %#v", r)
	}
	for _, value := range planted {
		if value != "" && strings.Contains(fmt.Sprintf("%#v", r), value) {
			t.Errorf("the record contains %q: %v", value, r)
		}
	}
}

// CheckNone requires that calls leave no record.
func CheckNone(t *testing.T, calls func(context.Context) error) {
	t.Helper()
	ctx, failed := failedcall.Collect(t.Context())
	if err := calls(ctx); err != nil || len(failed.Records()) > 0 {
		t.Errorf("a call that should succeed returned %v, and left the records %v", err, failed.Records())
	}
}

// Serve starts a loopback server with one response, and returns its URL. requestID is for the
// header X-Request-Id.
func Serve(t *testing.T, status int, requestID, body string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("X-Request-Id", requestID)
		w.WriteHeader(status)
		fmt.Fprint(w, body)
	}))
	t.Cleanup(server.Close)
	return server.URL
}
