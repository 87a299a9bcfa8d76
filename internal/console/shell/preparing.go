package shell

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/network/inprocess"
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
	refused error         // the latest read that IsPreparing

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

// LiveWrite bounds one write to a page that takes nothing.
const LiveWrite = 10 * time.Second

// Live tells an open page that something changed: the API's own feed, for as long as it
// lets this person have it. The page then asks for itself again.
func (c *Console) Live(w http.ResponseWriter, r *http.Request) {
	token := TokenOf(r)
	if token == "" {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	after, err := strconv.ParseInt(r.URL.Query().Get("after"), 10, 64)
	if err != nil || after < 0 {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	feed := "http://localhost/v1/merchants/" + url.PathEscape(r.URL.Query().Get("merchant")) + "/changes?after=" + strconv.FormatInt(after, 10)
	ask, err := http.NewRequestWithContext(r.Context(), http.MethodGet, feed, nil)
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	ask.Header.Set("Authorization", "Bearer "+token)
	ask.Header.Set("Accept", "text/event-stream")
	if last := r.Header.Get("Last-Event-ID"); last != "" {
		ask.Header.Set("Last-Event-ID", last)
	} else {
		ask.Header.Set("Ledger-Epoch", "current") // the page has just been given its position
	}
	answer, err := (&inprocess.Transport{Handler: c.Options.API, Remote: r.RemoteAddr, Log: c.Options.Log}).RoundTrip(ask)
	if err != nil {
		return // who asked is gone
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		w.WriteHeader(answer.StatusCode)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("X-Accel-Buffering", "no")
	ctl := http.NewResponseController(w)
	if ctl.Flush() != nil { // in a quiet shop, only the headers tell the page that the feed works
		return
	}
	lines := bufio.NewReader(answer.Body)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return // it ends now and then, and the page comes back
		}
		if bytes.HasPrefix(line, []byte("event:")) {
			continue // one name for all, so that the script need not know each
		}
		if err := ctl.SetWriteDeadline(time.Now().Add(LiveWrite)); err != nil && !errors.Is(err, http.ErrNotSupported) {
			return
		}
		if _, err := w.Write(line); err != nil {
			return
		}
		if len(line) == 1 && ctl.Flush() != nil {
			return
		}
	}
}

// staysLive reports whether a refresh would show the same page. After most forms it would not, but a
// code page that has refused a code still has to show what the next one does.
func staysLive(v *Visit, name string) bool {
	isPayout := name == "record" || name == "batch"
	showsItAgain := isPayout && slices.Contains([]string{"show", "confirm", "resend"}, v.Action())
	return v.Method != http.MethodPost || v.IsForwarded() || showsItAgain
}
