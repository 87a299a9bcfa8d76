package ops

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestIsDirectLoopback(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		peer, host, header string
		want               bool
	}{
		{"127.0.0.1:9", "127.0.0.1:8787", "", true},
		{"[::1]:9", "[::1]:8787", "", true},
		{"127.0.0.1:9", "localhost", "", true},
		{"192.0.2.1:9", "localhost", "", false},
		{"", "localhost", "", false},
		{"127.0.0.1:9", "ledger.shop.example", "", false},
		{"127.0.0.1:9", "localhost", "Forwarded", false},
		{"127.0.0.1:9", "localhost", "Via", false},
		{"127.0.0.1:9", "localhost", "X-Forwarded-For", false},
		{"127.0.0.1:9", "localhost", "X-Forwarded-Host", false},
		{"127.0.0.1:9", "localhost", "X-Forwarded-Proto", false},
		{"127.0.0.1:9", "localhost", "X-Real-IP", false},
	} {
		r := httptest.NewRequest(http.MethodGet, "/metrics", nil)
		r.RemoteAddr, r.Host = c.peer, c.host
		if c.header != "" {
			r.Header.Set(c.header, "127.0.0.1")
		}
		if got := isDirectLoopback(r); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
