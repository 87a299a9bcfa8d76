package console

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestQuietFeedSendsItsHeaders(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	address, err := url.Parse(s.URL + shell.Root + "/live?merchant=m1&after=0")
	if err != nil {
		t.Fatal(err)
	}
	request, response := httptest.NewRequest(http.MethodGet, address.String(), nil), httptest.NewRecorder()
	for _, cookie := range s.BrowserAs(apitest.Owner).Jar.Cookies(address) {
		request.AddCookie(cookie)
	}
	quiet := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "") })
	(&shell.Console{Options: shell.Options{API: quiet, Log: slog.Default()}}).Live(response, request)
	if response.Code != http.StatusOK || !response.Flushed {
		t.Errorf("status %d, flushed: %t", response.Code, response.Flushed)
	}
}
