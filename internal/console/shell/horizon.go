package shell

import (
	"net/http"
	"strconv"
	"sync"
)

// horizon notes how far the views were that a page is made of: what came behind that is new to
// the page, even if it was in the log before.
type horizon struct {
	http.RoundTripper
	mu sync.Mutex
	to int64 // the least position of the answers; 0: none named one
}

// RoundTrip implements http.RoundTripper.
func (h *horizon) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := h.RoundTripper.RoundTrip(r)
	if err != nil || r.Method != http.MethodGet {
		return answer, err
	}
	n, _ := strconv.ParseInt(answer.Header.Get("Ledger-Position"), 10, 64) // not every answer has one
	h.mu.Lock()
	defer h.mu.Unlock()
	if n > 0 && (h.to == 0 || n < h.to) {
		h.to = n
	}
	return answer, nil
}

// before is a position of the log, or the horizon if that is nearer.
func (h *horizon) before(position int64) int64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.to > 0 {
		return min(position, h.to)
	}
	return position
}
