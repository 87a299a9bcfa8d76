package console

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

func TestRefusedDownloadShowsAPage(t *testing.T) {
	t.Parallel()
	s := newSiteWith(t, nil, func(o *Options) {
		api := o.API
		o.API = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasSuffix(r.URL.Path, "/file") {
				api.ServeHTTP(w, r)
				return
			}
			w.Header().Set("Content-Type", "application/problem+json")
			w.WriteHeader(http.StatusTooManyRequests)
			_, _ = io.WriteString(w, `{"status":429,"code":"RATE_LIMITED","detail":"too many requests"}`)
		})
	})
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	page := s.as(apitest.Owner).post(Root+"/exports", "what", "wallet", "format", "csv", "month", "")
	page.hasStatus(t, http.StatusTooManyRequests)
	page.has(t, english("problem.RATE_LIMITED"))
	if got := page.header.Get("Content-Disposition"); got != "" {
		t.Errorf("the browser would save the error page: %s", got)
	}
}
