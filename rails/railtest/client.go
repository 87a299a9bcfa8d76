package railtest

import (
	"errors"
	"net/http"
	"net/url"
	"testing"

	"github.com/amends-ledger/amends/internal/network/callout"
)

// Client calls a test's own server and nobody else, whatever a rail or a library makes of
// its settings.
func Client(t testing.TB, server string) *http.Client {
	u, err := url.Parse(server)
	if err != nil || !callout.Loopback(u.Hostname()) {
		t.Fatalf("%s is no server of this test", server)
	}
	own := http.DefaultTransport.(*http.Transport).Clone()
	own.Proxy = nil
	t.Cleanup(own.CloseIdleConnections)
	return callout.New(callout.Options{Transport: only{t, u.Host, own}})
}

type only struct {
	testing.TB
	host string
	http.RoundTripper
}

func (o only) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Host != o.host {
		o.Errorf("a call to %s, which is not this test's server", r.URL.Host)
		return nil, errors.New("not this test's server")
	}
	return o.RoundTripper.RoundTrip(r)
}
