package shop

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// The endpoint is that of docs/order-source.md, and requires both parameters.
func TestProbeSendsWhatTheManualDescribes(t *testing.T) {
	t.Parallel()
	secret := "whsec_" + strings.Repeat("abcd", 8)
	key, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		t.Fatal(err)
	}
	for served, want := range map[string]string{"": "amends-test", "m1": "m1"} {
		endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch q := r.URL.Query(); {
			case q.Get("merchant") != want || q.Get("order_no") == "":
				w.WriteHeader(http.StatusBadRequest)
			case key.Verify([]byte(r.URL.RawQuery), r.Header) != nil:
				w.WriteHeader(http.StatusUnauthorized)
			default:
				w.WriteHeader(http.StatusNotFound)
			}
		}))
		s, err := New(endpoint.URL, secret, endpoint.Client())
		if err == nil {
			err = s.Probe(t.Context(), served)
		}
		if endpoint.Close(); err != nil {
			t.Errorf("a source for %q: %v", served, err)
		}
	}
}
