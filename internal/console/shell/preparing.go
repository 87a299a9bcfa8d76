package shell

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/workflow"
)

const (
	// viewWait is how long a page waits for a view before it says that its figures are being
	// prepared. A form, which cannot reload itself, waits for as long as patience allows.
	viewWait = 3 * time.Second
	// reloadSeconds is when such a page asks again.
	reloadSeconds = "3"
)

// IsPreparing reports whether a read failed because a view or a merchant has not caught up with the log.
func IsPreparing(err error) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && (p.Code == "VIEW_BEHIND" || p.Code == "VIEW_NOT_READY" || p.Code == "MERCHANT_LOADING")
}

// viewWatch sees every read of one visit. Handlers leave out what they fail to read, and a page
// without its warning or its list would pass for one that has none.
type viewWatch struct {
	mu      sync.Mutex
	wait    time.Duration // of the next read
	refused error         // the latest read that isPreparing

	again time.Duration // replaces wait after a refusal, so that a page's waits do not add up
}

type viewWatchKey struct{}

// watchViews gives a request its viewWatch.
func (c *Console) watchViews(r *http.Request) *http.Request {
	w := &viewWatch{wait: c.ViewWait, again: c.ViewWait / 10}
	if r.Method == http.MethodPost {
		w.wait = patience
	}
	return r.WithContext(context.WithValue(r.Context(), viewWatchKey{}, w))
}

// takeRefusal returns the latest read since the last call that found a view behind, or nil.
func (v *Visit) takeRefusal() error {
	w, ok := v.Context().Value(viewWatchKey{}).(*viewWatch)
	if !ok {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	refused := w.refused
	w.refused = nil
	return refused
}

// limit leaves the API time to refuse a read before its deadline.
func (w *viewWatch) limit(ctx context.Context) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	if deadline, ok := ctx.Deadline(); ok {
		return min(w.wait, time.Until(deadline)*4/5)
	}
	return w.wait
}

func (w *viewWatch) note(refused error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.refused, w.wait = refused, w.again
}

// watchedReads reports reads to the viewWatch of their context.
type watchedReads struct{ http.RoundTripper }

// RoundTrip implements http.RoundTripper.
func (t watchedReads) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx := r.Context()
	w, ok := ctx.Value(viewWatchKey{}).(*viewWatch)
	if !ok || r.Method != http.MethodGet {
		return t.RoundTripper.RoundTrip(r)
	}
	answer, err := t.RoundTripper.RoundTrip(r.WithContext(workflow.WithWaitLimit(ctx, w.limit(ctx))))
	if err != nil || answer.StatusCode != http.StatusServiceUnavailable {
		return answer, err
	}
	body, err := io.ReadAll(answer.Body)
	err = errors.Join(err, answer.Body.Close())
	if err != nil {
		return nil, err
	}
	answer.Body = io.NopCloser(bytes.NewReader(body))
	p := new(types.Problem)
	_ = json.Unmarshal(body, p) // the client reports a body that is no problem
	if IsPreparing(p) {
		w.note(p)
		answer.Header.Set("Retry-After", "3600") // beyond the client's patience: the page reloads instead
	}
	return answer, nil
}
