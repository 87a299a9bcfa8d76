package client_test

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/network/port"
)

// A server that is not there, or that sends everybody away, has done nothing, and the
// error says so.
func TestNothingDone(t *testing.T) {
	t.Parallel()
	w := opened(t)
	nobody := "http://" + port.Of(t).Address()
	away := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) { meet(busy, rw, r, behind) })
	opening := w.front(t, func(rw http.ResponseWriter, _ *http.Request, _ http.Handler) { // as a server does that has just started
		rw.Header().Set("Content-Type", "application/problem+json")
		rw.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(rw, `{"status":503,"code":"OPENING","title":"Service Unavailable","retryable":true}`)
	})
	for _, address := range []string{nobody, away, opening} {
		c, err := client.New(address, client.Options{Tokens: platform, Tries: 3})
		if err != nil {
			t.Fatal(err)
		}
		_, err = c.Merchant("m1").Credit(t.Context(), types.Movement{Money: cny("1.00"), Reference: "nothing"})
		unavailable, ok := errors.AsType[*client.Unavailable](err)
		if !ok || unavailable.Tries < 2 {
			t.Errorf("%s: %v", address, err)
		}
		if _, err := c.Merchant("m1").Wallet(t.Context()); !errors.As(err, &unavailable) {
			t.Errorf("%s: a question: %v", address, err)
		}
	}
	if err := at(nobody, platform).Healthy(t.Context()); err == nil {
		t.Error("nobody is healthy")
	}
}

// A try that has no time left would leave it open whether the command was taken, where it
// is known that it was not.
func TestNoTryAtTheLastMoment(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, err := client.New("http://localhost", client.Options{Tokens: platform, Patience: 1050 * time.Millisecond, Transport: retryInASecond{}})
		if err != nil {
			t.Fatal(err)
		}
		_, err = c.Merchant("m1").Credit(t.Context(), types.Movement{Money: cny("1.00"), Reference: "late"})
		if unavailable, ok := errors.AsType[*client.Unavailable](err); !ok || unavailable.Tries != 1 {
			t.Errorf("%v", err)
		}
	})
}

// retryInASecond answers like a server that is still starting.
type retryInASecond struct{}

func (retryInASecond) RoundTrip(*http.Request) (*http.Response, error) {
	return &http.Response{
		StatusCode: http.StatusServiceUnavailable, Header: http.Header{"Content-Type": {"application/problem+json"}, "Retry-After": {"1"}},
		Body: io.NopCloser(strings.NewReader(`{"status":503,"code":"OPENING","title":"Service Unavailable","retryable":true}`)),
	}, nil
}
