package client_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// fault is what becomes of one request on its way.
type fault string

const (
	pass   fault = "pass"
	before fault = "cut before it was taken"
	after  fault = "cut after it was taken"
	half   fault = "cut in the middle of the answer"
	hang   fault = "taken, and no answer in time"
	busy   fault = "sent away with 429"
	slow   fault = "sent away with 408"
	proxy  fault = "taken, and a proxy's 502 for an answer"
)

// meet lets a request meet a fault. The connections are real ones: a cut is a reset
// that the client's own network code sees.
func meet(f fault, w http.ResponseWriter, r *http.Request, behind http.Handler) {
	cut := func(answer string) {
		conn, _, err := w.(http.Hijacker).Hijack()
		if err != nil {
			panic(err)
		}
		_, _ = io.WriteString(conn, answer)
		_ = conn.(*net.TCPConn).SetLinger(0)
		_ = conn.Close()
	}
	take := func() *httptest.ResponseRecorder {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			panic(err)
		}
		taken := httptest.NewRequest(r.Method, r.URL.RequestURI(), strings.NewReader(string(body)))
		taken.Header = r.Header
		out := httptest.NewRecorder()
		behind.ServeHTTP(out, taken)
		return out
	}
	switch f {
	case before:
		cut("")
	case after:
		take()
		cut("")
	case half:
		out := take()
		cut(fmt.Sprintf("HTTP/1.1 %d OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", out.Code, out.Body.Len(), out.Body.String()[:out.Body.Len()/2]))
	case hang:
		take()
		<-r.Context().Done()
	case busy, slow:
		status := map[fault]int{busy: http.StatusTooManyRequests, slow: http.StatusRequestTimeout}[f]
		w.Header().Set("Retry-After", "0")
		w.Header().Set("Content-Type", "application/problem+json")
		w.WriteHeader(status)
		_, _ = fmt.Fprintf(w, `{"status":%d,"code":"LATER","title":"Later","retryable":true}`, status)
	case proxy:
		take()
		http.Error(w, "<html>Bad Gateway</html>", http.StatusBadGateway)
	default:
		behind.ServeHTTP(w, r)
	}
}

// Whatever a request meets, its effect is there once, and the caller learns of it.
func TestOneEffect(t *testing.T) {
	t.Parallel() // they wait more than they work
	w := opened(t)
	for i, plan := range [][]fault{
		{before},
		{after},
		{half},
		{hang},
		{busy},
		{proxy},
		{before, before},
		{after, after, after},
		{after, before, half},
		{busy, after, proxy},
		{slow},
		{after, slow},
		{half, busy, before, after},
	} {
		t.Run(fmt.Sprint(plan), func(t *testing.T) {
			t.Parallel()
			var n atomic.Int64
			firstEnded := make(chan struct{})
			front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
				f := pass
				at := int(n.Add(1)) - 1
				if at < len(plan) {
					f = plan[at]
				}
				if at == 0 {
					defer close(firstEnded)
				} else {
					<-firstEnded // a retry must not overtake a try that timed out before it was taken
				}
				meet(f, rw, r, behind)
			})
			o := client.Options{Tokens: platform, Patience: poll.Timeout}
			if plan[0] == hang { // elsewhere a slow try would be one more fault
				o.TryTimeout = 2 * time.Second
			}
			c, err := client.New(front, o)
			if err != nil {
				t.Fatal(err)
			}
			reference := fmt.Sprintf("bank-fault-%d", i)
			out, err := c.Merchant("m1").Credit(t.Context(), types.Movement{Money: cny("7.00"), Reference: reference})
			if err != nil {
				t.Fatal(err)
			}
			taken := false // by a try before the last one
			for _, f := range plan {
				taken = taken || f == after || f == half || f == hang || f == proxy
			}
			if int(n.Load()) <= len(plan) || out.Replayed != taken || out.Key == "" {
				t.Errorf("after %d requests, replayed %t, key %q", n.Load(), out.Replayed, out.Key)
			}
			found := 0
			for e, err := range w.as(platform).Merchant("m1").WalletEntries(t.Context(), client.EntryFilter{Kinds: []string{"credit"}}, client.MinPosition(out.Position)) {
				if err != nil {
					t.Fatal(err)
				}
				if e.Reference == reference {
					found++
				}
			}
			if found != 1 {
				t.Errorf("it was booked %d times", found)
			}
		})
	}
}

// A payout that was asked for over connections that break is one payout, one hold and
// one number; and so is each row of a batch.
func TestOnePayout(t *testing.T) {
	t.Parallel()
	w := opened(t)
	var n atomic.Int64
	front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
		f := pass
		if n.Add(1)%3 != 0 { // of three tries two are lost behind the server
			f = []fault{after, half}[n.Load()%2]
		}
		meet(f, rw, r, behind)
	})
	m := at(front, agent).Merchant("m1")
	asked, err := m.RequestPayout(t.Context(), shipping("o1", "12.30"))
	if err != nil || !asked.Replayed || asked.Tries < 2 {
		t.Fatalf("%+v, %v", asked, err)
	}
	rows := []types.BatchRequest{{PayoutRequest: shipping("o2", "1.00")}, {PayoutRequest: shipping("none", "1.00")}, {PayoutRequest: shipping("o3", "2.00")}}
	batch, err := m.Batch(t.Context(), rows)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"AWAITING_SMS", "", "AWAITING_SMS"} {
		if batch.Value[i].Status != want || (want == "") != (batch.Value[i].Problem != nil) {
			t.Errorf("row %d: %+v", i+1, batch.Value[i])
		}
	}
	var amounts []string
	for p, err := range w.as(agent).Merchant("m1").Payouts(t.Context(), client.PayoutFilter{Statuses: []string{"AWAITING_SMS"}}, client.MinPosition(batch.Position)) {
		if err != nil {
			t.Fatal(err)
		}
		amounts = append(amounts, p.Money.Amount)
	}
	if got := strings.Join(amounts, " "); got != "2.00 1.00 12.30" {
		t.Errorf("there are payouts of %s", got)
	}
	wallet, err := w.as(owner).Merchant("m1").Wallet(t.Context(), client.MinPosition(batch.Position))
	if err != nil || wallet.Balances[0].Held != cny("15.30") {
		t.Errorf("%+v, %v", wallet.Balances, err)
	}
}

// Where no answer comes, the error says that nobody knows, and with which key to ask
// again; doing so brings the first answer.
func TestOutcomeUnknown(t *testing.T) {
	t.Parallel()
	w := opened(t)
	var lost atomic.Bool
	lost.Store(true)
	front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
		f := pass
		if lost.Load() {
			f = after
		}
		meet(f, rw, r, behind)
	})
	c, err := client.New(front, client.Options{Tokens: agent, Tries: 3})
	if err != nil {
		t.Fatal(err)
	}
	m := c.Merchant("m1")
	asked, err := m.RequestPayout(t.Context(), shipping("o1", "4.00"))
	var unknown *client.OutcomeUnknown
	if !errors.As(err, &unknown) || unknown.Key == "" || unknown.Key != asked.Key || unknown.Tries < 2 {
		t.Fatalf("%v", err)
	}
	if !strings.Contains(err.Error(), unknown.Key) {
		t.Errorf("it does not say the key: %v", err)
	}
	// Somebody who may not ask any more has not been told either.
	other, err := client.New(front, client.Options{Tokens: agent})
	if err != nil {
		t.Fatal(err)
	}
	lost.Store(false)
	again, err := other.Merchant("m1").RequestPayout(t.Context(), shipping("o1", "4.00"), client.WithKey(unknown.Key))
	if err != nil || !again.Replayed || again.Value.PayoutNo == "" {
		t.Errorf("%+v, %v", again, err)
	}
	if _, err := other.Merchant("m1").RequestPayout(t.Context(), shipping("o1", "5.00"), client.WithKey(unknown.Key)); problem(t, err).Code != "IDEMPOTENCY_KEY_REUSED" {
		t.Errorf("%v", err)
	}
}

// An error other than a refusal says nothing of a command that was sent before.
func TestOutcomeUnknownBehindDenial(t *testing.T) {
	t.Parallel()
	w := opened(t)
	for _, status := range []int{400, 401, 403, 404, 405, 408, 409, 413, 422, 429, 503} {
		t.Run(fmt.Sprint(status), func(t *testing.T) {
			t.Parallel()
			var n atomic.Int64
			front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
				if n.Add(1) == 1 {
					meet(after, rw, r, behind)
					return
				}
				rw.Header().Set("Content-Type", "application/problem+json")
				rw.WriteHeader(status)
				_, _ = fmt.Fprintf(rw, `{"status":%d,"code":"OVERLOADED","title":"no"}`, status)
			})
			c, err := client.New(front, client.Options{Tokens: platform, Tries: 3})
			if err != nil {
				t.Fatal(err)
			}
			_, err = c.Merchant("m1").Credit(t.Context(), types.Movement{Money: cny("1.00"), Reference: fmt.Sprint("denied-", status)})
			if unknown, ok := errors.AsType[*client.OutcomeUnknown](err); !ok || problem(t, unknown).Status != status {
				t.Errorf("%d: %v", status, err)
			}
		})
	}
}

// The caller's context ends a call; whether it was taken is then not known.
func TestCancelled(t *testing.T) {
	t.Parallel()
	w := opened(t)
	ctx, cancel := context.WithCancel(t.Context())
	front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
		if r.Method == http.MethodPost {
			cancel()
		}
		meet(hang, rw, r, behind)
	})
	m := at(front, platform).Merchant("m1")
	_, err := m.Credit(ctx, types.Movement{Money: cny("1.00"), Reference: "cancelled"})
	if unknown, ok := errors.AsType[*client.OutcomeUnknown](err); !ok || !errors.Is(unknown, context.Canceled) {
		t.Errorf("%v", err)
	}
	if _, err := m.Get(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}

// Feeds go on behind the last event, whatever breaks: each event comes once.
func TestFeedGoesOn(t *testing.T) {
	t.Parallel()
	w := opened(t)
	var want []int64
	for e, err := range w.as(owner).Merchant("m1").Events(t.Context(), client.EventFilter{}) {
		if err != nil {
			t.Fatal(err)
		}
		want = append(want, e.Position)
	}
	if len(want) < 6 {
		t.Fatalf("only %d events", len(want))
	}
	for name, filter := range map[string]client.EventFilter{
		"to the end": {}, "following": {Follow: true, Limit: len(want)}, "SSE": {SSE: true, Limit: len(want)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var once sync.Mutex
			connections := 0
			front := w.front(t, func(rw http.ResponseWriter, r *http.Request, behind http.Handler) {
				once.Lock()
				connections++
				n := connections
				once.Unlock()
				if n%2 == 1 { // broken in the middle of the n-th or so event
					behind.ServeHTTP(&cutter{ResponseWriter: rw, left: 300 * n}, r)
					return
				}
				behind.ServeHTTP(rw, r)
			})
			var got []int64
			for e, err := range at(front, owner).Merchant("m1").Events(t.Context(), filter) {
				if err != nil {
					t.Fatal(err)
				}
				got = append(got, e.Position)
			}
			if fmt.Sprint(got) != fmt.Sprint(want) || connections < 2 {
				t.Errorf("over %d connections\n%v, want\n%v", connections, got, want)
			}
		})
	}
}

// cutter lets some bytes of an answer through and breaks the connection.
type cutter struct {
	http.ResponseWriter
	left int
}

func (c *cutter) Write(b []byte) (int, error) {
	if c.left < 0 { // the compressor is closed during the panic, and its last bytes would follow a gap
		return 0, net.ErrClosed
	}
	if c.left -= len(b); c.left < 0 {
		_, _ = c.ResponseWriter.Write(b[:len(b)/2])
		_ = http.NewResponseController(c.ResponseWriter).Flush()
		panic(http.ErrAbortHandler)
	}
	return c.ResponseWriter.Write(b)
}

func (c *cutter) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// problem is the server's answer that an error is of.
func problem(t *testing.T, err error) client.Problem {
	t.Helper()
	p, ok := errors.AsType[*client.Problem](err)
	if !ok {
		t.Fatalf("no problem of a server: %v", err)
	}
	return *p
}
