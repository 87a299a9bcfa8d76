package webhooks_test

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// moody is a receiver that is no server, so that days pass in a moment.
type moody struct {
	mu     sync.Mutex
	answer func(revision int64, at time.Duration) (status int, retryAfter string)
	began  time.Time
	calls  []call
}

type call struct {
	revision int64
	at       time.Duration
	status   int
}

func (m *moody) RoundTrip(r *http.Request) (*http.Response, error) {
	var e bus.CloudEvent
	if err := json.NewDecoder(r.Body).Decode(&e); err != nil {
		return nil, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	at := time.Since(m.began)
	status, after := m.answer(e.Revision, at)
	m.calls = append(m.calls, call{e.Revision, at, status})
	if status == 0 {
		return nil, io.ErrUnexpectedEOF
	}
	return &http.Response{StatusCode: status, Header: http.Header{"Retry-After": {after}}, Body: http.NoBody}, nil
}

// pass lets time pass, until nobody does anything.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// taken are the revisions that were taken, in order.
func (m *moody) taken() (rs []int64) {
	for _, c := range m.calls {
		if c.status/100 == 2 {
			rs = append(rs, c.revision)
		}
	}
	return rs
}

// days runs a webhook for some days of a receiver with such answers, which gets three events
// at the beginning.
func days(t *testing.T, n int, answer func(revision int64, at time.Duration) (int, string), then func(t *testing.T, m *moody, s *webhooks.Sender, w webhooks.Webhook)) {
	synctest.Test(t, func(t *testing.T) {
		store, m := newStore(t), &moody{answer: answer, began: time.Now()}
		s := open(t, store, ":memory:", func(o *webhooks.Options) { o.Client = &http.Client{Transport: m} })
		w, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: "https://shop.example/"})
		if err != nil {
			t.Fatal(err)
		}
		stop := run(t, s)
		write(t, store, "m1", "PayoutPaid", 3)
		pass(time.Duration(n) * 24 * time.Hour)
		if w, err = s.Get("m1", w.ID); err != nil {
			t.Fatal(err)
		}
		then(t, m, s, w)
		stop()
	})
}

// A receiver that is away for four days gets everything in order; the pauses grow.
func TestAway(t *testing.T) {
	const away = 4 * 24 * time.Hour
	days(t, 5, func(_ int64, at time.Duration) (int, string) {
		if at < away {
			return 0, ""
		}
		return 200, ""
	}, func(t *testing.T, m *moody, _ *webhooks.Sender, w webhooks.Webhook) {
		if got := m.taken(); !slices.Equal(got, []int64{0, 1, 2}) || w.State != webhooks.Active || w.Why != "" || w.Next != 3 {
			t.Errorf("taken %v, %+v", got, w)
		}
		if tries := len(m.calls) - 3; tries < 20 || tries > 60 {
			t.Errorf("%d tries in four days", tries)
		}
		if first := m.calls[1].at; first > 10*time.Second {
			t.Errorf("the second try came after %v", first)
		}
		if late := m.calls[len(m.calls)-3].at; late > away+6*time.Hour {
			t.Errorf("it was taken at %v only", late)
		}
	})
}

// One that takes nothing for longer is stopped, and goes on where it was when it is told to.
func TestStopped(t *testing.T) {
	healed := false
	days(t, 7, func(int64, time.Duration) (int, string) {
		if healed {
			return 204, ""
		}
		return 404, ""
	}, func(t *testing.T, m *moody, s *webhooks.Sender, w webhooks.Webhook) {
		if w.State != webhooks.Stopped || !strings.Contains(w.Why, "404") || w.Next != 0 {
			t.Errorf("%+v", w)
		}
		calls := len(m.calls)
		pass(24 * time.Hour)
		if len(m.calls) != calls {
			t.Error("a webhook that has stopped is sent to")
		}
		healed = true
		if _, err := s.Replay(t.Context(), "m1", w.ID, nil); err != nil {
			t.Fatal(err)
		}
		pass(time.Second)
		if got := m.taken(); !slices.Equal(got, []int64{0, 1, 2}) {
			t.Errorf("taken %v", got)
		}
	})
}

// A receiver that trips over one event gets the others, and that one again for days.
func TestAside(t *testing.T) {
	days(t, 3, func(revision int64, at time.Duration) (int, string) {
		if revision == 1 && at < 48*time.Hour {
			return 500, ""
		}
		return 200, ""
	}, func(t *testing.T, m *moody, _ *webhooks.Sender, w webhooks.Webhook) {
		if got := m.taken(); !slices.Equal(got, []int64{0, 2, 1}) || w.State != webhooks.Active || w.Aside != 0 {
			t.Errorf("taken %v, %+v", got, w)
		}
		i := slices.IndexFunc(m.calls, func(c call) bool { return c.revision == 2 })
		if at := m.calls[i].at; at > 5*time.Minute {
			t.Errorf("the next event waited for %v", at)
		}
	})
}

// A receiver that is broken as a whole says so of each event, as one that trips over some does. It
// is stopped nevertheless, and no event is lost: not even where it stumbles once more when it is
// told to go on.
func TestBroken(t *testing.T) {
	healed, stumbles := false, 0
	days(t, 12, func(int64, time.Duration) (int, string) {
		if stumbles--; healed && stumbles < 0 {
			return 204, ""
		}
		return 500, ""
	}, func(t *testing.T, m *moody, s *webhooks.Sender, w webhooks.Webhook) {
		if w.State != webhooks.Stopped || w.Aside != 3 {
			t.Errorf("%+v", w)
		}
		healed, stumbles = true, 3
		if _, err := s.Replay(t.Context(), "m1", w.ID, nil); err != nil {
			t.Fatal(err)
		}
		pass(24 * time.Hour)
		got := m.taken()
		if slices.Sort(got); !slices.Equal(got, []int64{0, 1, 2}) {
			t.Errorf("taken %v", got)
		}
	})
}

// An event that a receiver refuses for ever, beside others that it takes, ends no webhook.
func TestRefusedForEver(t *testing.T) {
	days(t, 12, func(revision int64, _ time.Duration) (int, string) {
		if revision == 1 {
			return 422, ""
		}
		return 200, ""
	}, func(t *testing.T, m *moody, _ *webhooks.Sender, w webhooks.Webhook) {
		if got := m.taken(); !slices.Equal(got, []int64{0, 2}) || w.State != webhooks.Active || w.Aside != 0 {
			t.Errorf("taken %v, %+v", got, w)
		}
	})
}

// 410 ends a webhook at once.
func TestGone(t *testing.T) {
	days(t, 1, func(int64, time.Duration) (int, string) { return 410, "" }, func(t *testing.T, m *moody, _ *webhooks.Sender, w webhooks.Webhook) {
		if w.State != webhooks.Gone || len(m.calls) != 1 {
			t.Errorf("%+v after %d calls", w, len(m.calls))
		}
	})
}

// A receiver that asks for time gets it, and one that is overloaded gets more than others.
func TestRetryAfter(t *testing.T) {
	for _, tt := range []struct {
		name, after string
		status      int
		least, most time.Duration
	}{
		{"seconds", "7200", 503, 2 * time.Hour, 3 * time.Hour},
		{"nonsense", "soon", 503, 0, 10 * time.Second},
		{"for ever", strconv.Itoa(1 << 30), 429, 24 * time.Hour, 25 * time.Hour},
		{"overloaded", "", 429, time.Minute, 2 * time.Minute},
		{"a gateway", "", 504, time.Minute, 2 * time.Minute},
	} {
		t.Run(tt.name, func(t *testing.T) {
			n := 0
			days(t, 2, func(int64, time.Duration) (int, string) {
				if n++; n == 1 {
					return tt.status, tt.after
				}
				return 200, ""
			}, func(t *testing.T, m *moody, _ *webhooks.Sender, _ webhooks.Webhook) {
				if at := m.calls[1].at; at < tt.least || at > tt.most {
					t.Errorf("it was sent again after %v", at)
				}
			})
		})
	}
}

// busy is a log in which something happens to m1 right behind each look at a stream's head.
type busy struct {
	eventstore.Store
	happens func()
}

func (b *busy) Head(ctx context.Context, stream string) (int64, error) {
	head, err := b.Store.Head(ctx, stream)
	if b.happens != nil {
		b.happens()
	}
	return head, err
}

// What happens while a webhook is being made is told too, and not only with the next event.
func TestWhileAdded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := &busy{Store: newStore(t)}
		m := &moody{answer: func(int64, time.Duration) (int, string) { return 200, "" }, began: time.Now()}
		s := open(t, log, ":memory:", func(o *webhooks.Options) { o.Client = &http.Client{Transport: m} })
		add := func(merchant string) {
			t.Helper()
			if _, _, err := s.Add(t.Context(), merchant, webhooks.Wanted{Address: "https://shop.example/"}); err != nil {
				t.Fatal(err)
			}
		}
		add("m2")
		defer run(t, s)()
		pass(time.Second)
		log.happens = func() {
			write(t, log, "m1", "PayoutPaid", 1)
			pass(time.Second) // the log has told of it, and nobody wanted it
		}
		add("m1")
		log.happens = nil
		pass(time.Hour)
		if got := m.taken(); !slices.Equal(got, []int64{0}) {
			t.Errorf("taken %v", got)
		}
	})
}

// Who tests a receiver that does not answer hears so soon.
func TestTestSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := open(t, newStore(t), ":memory:", func(o *webhooks.Options) { o.Client = &http.Client{Transport: silent{}} })
		w, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: "https://shop.example/"})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		d, err := s.Test(t.Context(), "m1", w.ID)
		if err != nil || d.Status != 0 || d.Error == "" || time.Since(began) > 12*time.Second {
			t.Errorf("after %v: %+v, %v", time.Since(began), d, err)
		}
	})
}

// silent never answers.
type silent struct{}

func (silent) RoundTrip(r *http.Request) (*http.Response, error) {
	<-r.Context().Done()
	return nil, r.Context().Err()
}
