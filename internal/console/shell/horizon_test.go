package shell

import (
	"log/slog"
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/internal/network/inprocess"
)

// A page hears of what its oldest answer does not have, whatever the log had when it began.
func TestHorizon(t *testing.T) {
	t.Parallel()
	h := &horizon{RoundTripper: &inprocess.Transport{Log: slog.New(slog.DiscardHandler), Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if at := r.URL.Query().Get("at"); at != "" {
			w.Header().Set("Ledger-Position", at)
		}
	})}}
	if got := h.before(9); got != 9 {
		t.Errorf("without an answer: %d", got)
	}
	for _, c := range []struct {
		method, query string
		want          int64
	}{{"GET", "", 9}, {"POST", "?at=2", 9}, {"GET", "?at=12", 9}, {"GET", "?at=5", 5}, {"GET", "?at=7", 5}} {
		r, err := http.NewRequestWithContext(t.Context(), c.method, "http://localhost/"+c.query, nil)
		if err != nil {
			t.Fatal(err)
		}
		answer, err := h.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		answer.Body.Close()
		if got := h.before(9); got != c.want {
			t.Errorf("after %s %s: %d, want %d", c.method, c.query, got, c.want)
		}
	}
}
