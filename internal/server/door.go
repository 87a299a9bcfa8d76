package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// door answers before the ledger is open and while it closes: alive, and not ready.
// Opening takes longer after a crash or when views are built anew, and whoever starts
// processes should neither send requests meanwhile nor kill it.
// While the ledger is opened or reopened, requests wait here for a limited time.
type door struct {
	leaving atomic.Bool
	unread  unreadConns

	mu     sync.Mutex
	behind *opening      // nil unless the ledger is served
	held   chan struct{} // closed when the ledger is open; nil while it is served
	last   *opening      // what was behind the door before the reopening
}

// opening is the handler of one opening of the ledger, with the requests that it is serving.
type opening struct {
	handler http.Handler
	active  sync.WaitGroup
}

const (
	// maxHold is how long a request waits for a reopening before it is told to retry.
	maxHold = time.Minute
	// startHold is the same for the first opening. It covers an ordinary restart, but not a rebuild
	// of the indexes, which can take minutes.
	startHold = 5 * time.Second
)

func newDoor() *door {
	return &door{held: make(chan struct{}), unread: unreadConns{all: map[net.Conn]bool{}}}
}

// open lets requests through.
func (d *door) open(h http.Handler) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.held != nil {
		close(d.held)
	}
	d.behind, d.held, d.last = &opening{handler: h}, nil, nil
}

// hold makes new requests wait for the next open.
func (d *door) hold() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.behind != nil {
		d.behind, d.held, d.last = nil, make(chan struct{}), d.behind
	}
}

// drain waits for the requests that were let through before hold.
func (d *door) drain(ctx context.Context) error {
	d.mu.Lock()
	last := d.last
	d.mu.Unlock()
	if last == nil {
		return nil
	}
	done := make(chan struct{})
	go func() { last.active.Wait(); close(done) }()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// enter returns the opening that counts the request as active, or nil if there is none in time.
// Probes never wait.
func (d *door) enter(r *http.Request) *opening {
	var timeout <-chan time.Time
	for {
		d.mu.Lock()
		behind, held := d.behind, d.held
		limit := maxHold
		if d.last == nil {
			limit = startHold
		}
		if behind != nil {
			behind.active.Add(1)
		}
		d.mu.Unlock()
		if held == nil || r.URL.Path == "/healthz" || r.URL.Path == "/readyz" {
			return behind
		}
		if timeout == nil {
			timeout = time.After(limit)
		}
		select {
		case <-held:
		case <-timeout:
			return nil
		case <-r.Context().Done():
			return nil
		}
	}
}

// leave says from now on that requests had better go elsewhere; those that come
// nevertheless are answered as long as there is somebody to.
func (d *door) leave() { d.leaving.Store(true) }

// ServeHTTP implements http.Handler.
func (d *door) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := d.enter(r)
	if h != nil {
		defer h.active.Done()
	}
	if d.leaving.Load() { // a connection that is closed while idle can lose the next request
		w.Header().Set("Connection", "close")
	}
	switch {
	case h == nil && r.URL.Path == "/healthz":
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		_, _ = w.Write([]byte("ok\n")) // who is gone needs no answer
	case h == nil && r.URL.Path == "/readyz":
		notReady(w, "the ledger is starting")
	case h == nil && strings.Contains(r.Header.Get("Accept"), "text/html") && !strings.HasPrefix(r.URL.Path, "/v1/"):
		startingPage(w, r)
	case h == nil:
		problemJSON(w, types.Problem{
			Type: "urn:amends:problem:OPENING", Title: http.StatusText(http.StatusServiceUnavailable), Status: http.StatusServiceUnavailable,
			Code: "OPENING", Detail: "the ledger is starting", Hint: "nothing was changed; retry with the same Idempotency-Key", Retryable: true,
		})
	case d.leaving.Load() && r.URL.Path == "/readyz":
		notReady(w, "the server is shutting down")
	default:
		h.handler.ServeHTTP(w, r)
	}
}

// startingPage reloads itself until the ledger is open. After a form it stays, so that the person
// learns that nothing was saved.
func startingPage(w http.ResponseWriter, r *http.Request) {
	lang, help := explain.Match("", r.Header.Get("Accept-Language")), "shell.starting.form"
	if r.Method == http.MethodGet {
		help = "shell.starting.help"
		w.Header().Set("Refresh", "2")
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Retry-After", "1")
	w.WriteHeader(http.StatusServiceUnavailable)
	say := texts.In(string(lang)).Say
	fmt.Fprintf(w, `<!doctype html><html lang="%s"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>%s</title><main style="font-family:system-ui;text-align:center;margin-top:20vh"><h1>%[2]s</h1><p>%s</p></main></html>`, lang, say("shell.starting"), say(help))
}

func notReady(w http.ResponseWriter, why string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusServiceUnavailable)
	_ = json.NewEncoder(w).Encode(types.Ready{Checks: []types.Check{{Name: "ledger", Detail: why}}}) // as above
}

func problemJSON(w http.ResponseWriter, p types.Problem) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.Header().Set("Retry-After", "1")
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p) // as above
}
