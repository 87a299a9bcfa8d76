package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
)

// The port of the demo is the next one that is free.
func TestNextPort(t *testing.T) {
	for from, want := range map[string]string{"127.0.0.1:8787": "127.0.0.1:8788", "[::1]:9": "[::1]:10", "127.0.0.1:65535": "", "nonsense": ""} {
		if got, err := nextPort(from); got != want || (err == nil) != (want != "") {
			t.Errorf("after %s: %q, %v", from, got, err)
		}
	}
}

// Until the ledger is open the service lives and is not ready.
func TestDoor(t *testing.T) { synctest.Test(t, testDoor) }

func testDoor(t *testing.T) {
	const payouts = "/v1/merchants/m1/payouts"
	f := newDoor()
	get := func(path string) (int, string) {
		w := httptest.NewRecorder()
		f.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		return w.Code, w.Body.String()
	}
	for path, want := range map[string]int{"/healthz": 200, "/readyz": 503, payouts: 503} {
		if code, body := get(path); code != want || want == 503 && !strings.Contains(body, "starting") {
			t.Errorf("%s before: %d %s", path, code, body)
		}
	}
	f.open(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }))
	for _, path := range []string{"/healthz", "/readyz", payouts} {
		if code, _ := get(path); code != http.StatusTeapot {
			t.Errorf("%s when open: %d", path, code)
		}
	}
	f.leave()
	if code, body := get("/readyz"); code != 503 || !strings.Contains(body, "shutting down") {
		t.Errorf("/readyz at the end: %d %s", code, body)
	}
	if code, _ := get(payouts); code != http.StatusTeapot {
		t.Errorf("what still comes: %d", code)
	}
}
