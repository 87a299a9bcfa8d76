package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/claims/claimpage"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestBrowserGetsAPage(t *testing.T) { synctest.Test(t, testBrowserGetsAPage) }

func testBrowserGetsAPage(t *testing.T) {
	for message, h := range map[string]http.Handler{"shell.starting": newDoor(), "claimpage.message.off": claimpage.Hide(nil)} {
		r, w := httptest.NewRequest(http.MethodGet, "/claim/token", nil), httptest.NewRecorder()
		r.Header = http.Header{"Accept": {"text/html"}, "Accept-Language": {"zh-CN"}}
		if h.ServeHTTP(w, r); w.Code < 400 || !strings.Contains(w.Body.String(), "<h1>"+texts.In("zh-Hans").Say(message)) {
			t.Errorf("%s: %d %s", message, w.Code, w.Body)
		}
	}
}

func TestRequestsWaitForTheLedgerToOpen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDoor()
		expect := func(path string, status int, wait time.Duration) {
			t.Helper()
			began := time.Now()
			if w := knock(d, path); w.Code != status || time.Since(began) != wait {
				t.Errorf("%s: %d after %v, want %d after %v", path, w.Code, time.Since(began), status, wait)
			}
		}
		expect("/healthz", http.StatusOK, 0)
		expect("/readyz", http.StatusServiceUnavailable, 0)
		expect("/v1/caller", http.StatusServiceUnavailable, startHold)
		time.AfterFunc(time.Second, func() { d.open(http.HandlerFunc(teapot)) })
		expect("/v1/caller", http.StatusTeapot, time.Second)
		d.hold()
		expect("/v1/caller", http.StatusServiceUnavailable, maxHold)
	})
}
