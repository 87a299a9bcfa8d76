package report

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestRefusedDownloadShowsAPage(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSiteWith(t, nil, func(o *shell.Options) {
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
	page := s.BrowserAs(apitest.Owner).Post(shell.Root+"/exports", "what", "wallet", "format", "csv", "month", "")
	page.HasStatus(t, http.StatusTooManyRequests)
	page.Has(t, consoletest.English("problem.RATE_LIMITED"))
	if got := page.Header.Get("Content-Disposition"); got != "" {
		t.Errorf("the browser would save the error page: %s", got)
	}
}
