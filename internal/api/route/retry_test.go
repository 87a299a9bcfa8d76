package route

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
)

// failingServer answers every request with one problem, and records the keys.
type failingServer struct {
	problem *Problem
	keys    []string
}

func (s *failingServer) RoundTrip(r *http.Request) (*http.Response, error) {
	s.keys = append(s.keys, r.Header.Get("Idempotency-Key"))
	out := httptest.NewRecorder()
	s.problem.Write(out)
	return out.Result(), nil
}

// Any failure that the request did not cause itself falls under the rule of docs/reference/client.md.
func TestRetryRuleCoversEveryFailure(t *testing.T) {
	requestErrors := []error{ledger.ErrKeyReused, ledger.ErrKeyMissing, vault.ErrInvalid, projections.ErrCursor, projections.ErrRebuilding}
	failures := []error{errors.New("a bug"), eventstore.ErrCorrupt, &projections.Lag{}, FromHuma(http.StatusRequestTimeout, "slow")}
	for _, f := range faults {
		failures = append(failures, f.is)
	}
	synctest.Test(t, func(t *testing.T) {
		for _, failure := range failures {
			server := &failingServer{problem: problemOf(failure)}
			c, err := client.New("http://localhost", client.Options{Transport: server, Tries: 2, Patience: time.Hour})
			if err != nil {
				t.Fatal(err)
			}
			_, err = c.Merchant("m1").RequestPayout(t.Context(), types.PayoutRequest{}, client.WithKey("k"))
			want := !slices.Contains(requestErrors, failure)
			documented := server.problem.Retryable || server.problem.Status >= http.StatusInternalServerError
			retried := slices.Equal(server.keys, []string{"k", "k"})
			if documented != want || retried != want {
				t.Errorf("%v: the rule retries: %t, the client: %t, want %t", err, documented, retried, want)
			}
		}
	})
}

// The cause of an unknown outcome, such as a full disk, must not hide that the command may be stored.
func TestUnknownOutcomeOutranksItsCause(t *testing.T) {
	for _, f := range faults {
		p := problemOf(errors.Join(f.is, eventstore.ErrUnknownOutcome))
		if f.retryAfter > 0 && p.Unprocessed() {
			t.Errorf("%v: reported as %s", f.is, p.Code)
		}
	}
}
