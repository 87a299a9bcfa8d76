package webhooks_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

var key = []byte("thirty-two bytes are a good key!")

func newStore(t *testing.T) *segment.Log {
	t.Helper()
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	return store
}

// write appends events of a type to a merchant's stream.
func write(t *testing.T, store eventstore.Store, merchant, typ string, n int) {
	t.Helper()
	for i := range n {
		_, err := store.Append(t.Context(), eventstore.Write{
			Stream: domain.MerchantStream(merchant), Expect: eventstore.Expect{Kind: eventstore.Any},
			Events: []eventstore.Event{{
				ID: uuid.New(), Type: typ, Version: 1, RecordedAt: time.Date(2026, 12, 1, 8, 0, 1, 0, time.UTC),
				Data: fmt.Appendf(nil, `{"payout_no":"P%d"}`, i), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
			}},
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// open opens webhooks that may call this machine.
func open(t *testing.T, store eventstore.Store, file string, change func(*webhooks.Options)) *webhooks.Sender {
	t.Helper()
	g, err := callout.NewGuard("127.0.0.0/8")
	if err != nil {
		t.Fatal(err)
	}
	o := webhooks.Options{Store: store, File: file, Key: key, Guard: g}
	if change != nil {
		change(&o)
	}
	s, err := webhooks.Open(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// run runs a sender until stop is called, or the test ends.
func run(t *testing.T, s *webhooks.Sender) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Errorf("webhooks ended with %v", err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// receiver is a program of a merchant's, which checks what it gets.
type receiver struct {
	*httptest.Server
	mu      sync.Mutex
	secrets []string // each of them must have signed
	answer  func(e bus.CloudEvent, n int) int
	got     []bus.CloudEvent // that were taken
	ids     map[string]int
	wrong   []string
	news    chan struct{}
}

func newReceiver(t *testing.T) *receiver {
	r := &receiver{ids: map[string]int{}, news: make(chan struct{}, 1)}
	r.Server = httptest.NewServer(r)
	t.Cleanup(r.Close)
	t.Cleanup(func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, w := range r.wrong {
			t.Error(w)
		}
	})
	return r
}

func (r *receiver) ServeHTTP(w http.ResponseWriter, q *http.Request) {
	body, err := io.ReadAll(q.Body)
	r.mu.Lock()
	defer r.mu.Unlock()
	var e bus.CloudEvent
	if err == nil {
		err = json.Unmarshal(body, &e)
	}
	for _, secret := range r.secrets {
		key, bad := standardwebhooks.NewWebhook(secret)
		err = errors.Join(err, bad, key.Verify(body, q.Header))
	}
	if err != nil || q.Method != http.MethodPost || q.Header.Get("Content-Type") != "application/cloudevents+json" || e.ID != q.Header.Get("webhook-id") {
		r.wrong = append(r.wrong, fmt.Sprintf("%s %v %s: %v", q.Method, q.Header, body, err))
	}
	r.ids[e.ID]++
	status := http.StatusNoContent
	if r.answer != nil {
		status = r.answer(e, r.ids[e.ID])
	}
	if status/100 == 2 {
		r.got = append(r.got, e)
	}
	w.WriteHeader(status)
	select {
	case r.news <- struct{}{}:
	default:
	}
}

// wait waits until so many events were taken.
func (r *receiver) wait(t *testing.T, n int) []bus.CloudEvent {
	t.Helper()
	patience := time.After(time.Minute)
	for {
		r.mu.Lock()
		got := slices.Clone(r.got)
		r.mu.Unlock()
		if len(got) >= n {
			return got
		}
		select {
		case <-r.news:
		case <-patience:
			t.Fatalf("%d of %d events came", len(got), n)
		}
	}
}

func (r *receiver) set(answer func(e bus.CloudEvent, n int) int, secrets ...string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.answer, r.secrets = answer, secrets
}

// revisions are those of events.
func revisions(all []bus.CloudEvent) (rs []int64) {
	for _, e := range all {
		rs = append(rs, e.Revision)
	}
	return rs
}
