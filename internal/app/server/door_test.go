package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/app/claimpage"
	"github.com/amends-ledger/amends/internal/format/texts"
)

func TestBrowserGetsAPage(t *testing.T) {
	for message, h := range map[string]http.Handler{"shell.starting": newDoor(), "claimpage.message.off": claimpage.Hide(nil)} {
		r, w := httptest.NewRequest(http.MethodGet, "/claim/token", nil), httptest.NewRecorder()
		r.Header = http.Header{"Accept": {"text/html"}, "Accept-Language": {"zh-CN"}}
		if h.ServeHTTP(w, r); w.Code < 400 || !strings.Contains(w.Body.String(), "<h1>"+texts.In("zh-Hans").Say(message)) {
			t.Errorf("%s: %d %s", message, w.Code, w.Body)
		}
	}
}
