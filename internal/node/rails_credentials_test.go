package node_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"testing"
)

func TestChangedToken(t *testing.T) {
	for name, c := range map[string]struct {
		account            int // of the new token
		paidBefore, resent bool
	}{
		"another account":                {1, true, false},
		"another account, first payment": {1, false, false},
		"the same account":               {0, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBanked(t, 2)
			b.banks[0].confirm()
			var down atomic.Bool
			gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				switch {
				case r.Header.Get("Authorization") == "Bearer new":
					b.banks[c.account].ServeHTTP(w, r)
				case down.Load():
					w.WriteHeader(http.StatusGatewayTimeout)
				default:
					b.banks[0].ServeHTTP(w, r)
				}
			}))
			t.Cleanup(gateway.Close)
			b.again("address: " + gateway.URL)
			if c.paidBefore {
				first, err := b.request("m1", "first", "bank:62220001")
				check(t, err)
				b.Wait("m1", first.Payout(), "PayoutPaid")
			}
			down.Store(true)
			unknown, err := b.request("m1", "unknown", "bank:63330001")
			check(t, err, os.WriteFile(b.token, []byte("new"), 0o600))
			b.Wait("m1", unknown.Payout(), "PayoutOutcomeUnknown")
			b.again("address: " + gateway.URL)
			if c.resent {
				b.Wait("m1", unknown.Payout(), "PayoutPaid")
			} else {
				b.troubled("OTHER_CREDENTIALS")
			}
			if n := b.has(1); n != 0 {
				t.Errorf("the other account paid %d payouts", n)
			}
		})
	}
}
