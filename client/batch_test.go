package client

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/api/types"
)

func TestBatchRetriesOpenRows(t *testing.T) {
	t.Parallel()
	inFlight := &Problem{Status: 409, Code: "IN_FLIGHT", Retryable: true}
	busy := &Problem{Status: 503, Code: "BUSY", Retryable: true}
	invalid := &Problem{Status: 400, Code: "INVALID_REQUEST"}
	refused := &Problem{Status: 422, Code: "QUOTA_EXCEEDED", Failures: []types.Failure{{Rule: "QUOTA_EXCEEDED"}}}
	for name, test := range map[string]struct {
		tries    int
		attempts []*Problem // of the second row
		want     *Problem
	}{
		"accepted":      {0, []*Problem{inFlight, nil}, nil},
		"refused":       {0, []*Problem{inFlight, refused}, refused},
		"never decided": {0, []*Problem{inFlight, busy, invalid}, inFlight},
		"out of tries":  {1, []*Problem{inFlight}, inFlight},
		"not processed": {0, []*Problem{busy}, busy},
	} {
		n := 0
		c, _ := stub(t, Options{Tries: test.tries}, func(w http.ResponseWriter, r *http.Request) {
			if key := r.Header.Get("Idempotency-Key"); key != "k" {
				t.Errorf("%s: sent key %q", name, key)
			}
			_ = json.NewEncoder(w).Encode(types.BatchRow{Row: 1, Replayed: n > 0})
			_ = json.NewEncoder(w).Encode(types.BatchRow{Row: 2, Problem: test.attempts[min(n, len(test.attempts)-1)]})
			n++
		})
		got, err := c.Merchant("m1").Batch(t.Context(), make([]types.BatchRequest, 2), WithKey("k"))
		if err != nil || got.Tries != len(test.attempts) {
			t.Errorf("%s: %d attempts: %v", name, got.Tries, err)
		}
		if diff := cmp.Diff([]types.BatchRow{{Row: 1}, {Row: 2, Problem: test.want}}, got.Value); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
