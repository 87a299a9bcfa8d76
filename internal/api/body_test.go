package api

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/network/limit"
)

// begin sends the beginning of a request and no more of it.
func (w *world) begin(text string) *bufio.Reader {
	w.t.Helper()
	conn, err := net.Dial("tcp", w.http.Listener.Addr().String())
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { _ = conn.Close() })
	if err := conn.SetDeadline(time.Now().Add(poll.Timeout)); err != nil {
		w.t.Fatal(err)
	}
	if _, err := fmt.Fprint(conn, text); err != nil {
		w.t.Fatal(err)
	}
	return bufio.NewReader(conn)
}

// slow is the header of a request whose body does not come.
func slow(line, token string, headers ...string) string {
	return line + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 99\r\nAuthorization: Bearer " + token + "\r\n" + strings.Join(headers, "") + "\r\n{"
}

// Whoever sends a body that does not come is answered, whatever the route: net/http
// itself waits for it for ever.
func TestSlowBodies(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "the proxy, not the server, waits for the client's body")
	w := newWorld(t)
	w.open()
	w.server.router.BodyTimeout = 300 * time.Millisecond
	for request, want := range map[string]int{
		slow("POST /v1/merchants/m1/payouts", "nobody", "Idempotency-Key: a\r\n"): 401,
		slow("POST /v1/merchants/m1/payouts", asAgent, "Idempotency-Key: a\r\n"):  408,
		slow("POST /v1/merchants/m1/payouts:check", asAgent):                      408,
		slow("PUT /v1/merchants/m1/phone", asOwner, "If-Match: \"x\"\r\n"):        400,
		slow("GET /v1/merchants/m1/service", asOwner):                             200,
		slow("GET /healthz", "nobody"):                                            200,
		slow("GET /nowhere", asOwner):                                             404,
	} {
		res, err := http.ReadResponse(w.begin(request), nil)
		if err != nil {
			t.Errorf("%.99q: %v", request, err)
			continue
		}
		if want == 408 {
			var p types.Problem
			if err := json.NewDecoder(res.Body).Decode(&p); err != nil || !p.Retryable || p.Code != "REQUEST_TOO_SLOW" {
				t.Errorf("%+v, %v", p, err)
			}
		}
		if res.StatusCode != want {
			t.Errorf("%.40s: status %d, not %d", request, res.StatusCode, want)
		}
		_ = res.Body.Close()
	}
}

// Bodies that are on their way take nobody's place, and hold no change back.
func TestSlowBodiesAlone(t *testing.T) {
	t.Parallel()
	roundrobin.Skip(t, "the proxy, not the server, waits for the client's body")
	w := newWorldWith(t, func(o *Options) { o.Gate = limit.NewGate(1, 1, 50*time.Millisecond) })
	w.open()
	w.server.router.BodyTimeout = time.Hour
	tag := w.want(w.send(asOwner, "GET", "/v1/merchants/m1/quotas/amy", nil), 200, nil).Header.Get("ETag")
	const expect = "Expect: 100-continue\r\n" // answered when the handler starts to read the body
	for _, request := range []string{
		slow("POST /v1/merchants/m1/payouts", asAgent, expect, "Idempotency-Key: a\r\n"),
		slow("POST /v1/merchants/m1/payouts:check", asAgent, expect),
		slow("PUT /v1/merchants/m1/quotas/amy", asOwner, expect, "If-Match: "+tag+"\r\n"),
	} {
		if line, err := w.begin(request).ReadString('\n'); !strings.Contains(line, "100 Continue") {
			t.Fatalf("%.40s: got %q, %v", request, line, err)
		}
	}
	w.want(w.send(asOwner, "GET", "/v1/merchants/m1/wallet", nil), 200, nil)
	w.want(w.send(asOwner, "PUT", "/v1/merchants/m1/quotas/amy", `{"daily_count":5}`, "If-Match", tag), 200, nil)
}

// The read deadline is cleared once the body has arrived: if it expired while the handler works,
// net/http would cancel the request.
func TestSlowAnswers(t *testing.T) {
	t.Parallel()
	out := &deadlineRecorder{ResponseRecorder: httptest.NewRecorder()}
	var atLookup []time.Time
	w := newWorldWith(t, func(o *Options) {
		o.OrderSource = func(context.Context, string, string) (*types.OrderFacts, error) {
			atLookup = out.deadlines
			return &types.OrderFacts{State: "completed", Customer: "bea", Total: types.Money{Amount: "80.00", Currency: "CNY"}}, nil
		}
	})
	w.open()
	w.order("o1")
	r := httptest.NewRequestWithContext(t.Context(), "POST", "/v1/merchants/m1/payouts:check",
		strings.NewReader(`{"reason":"shipping","order_no":"o1","entry":"order_detail","money":{"amount":"1.00","currency":"CNY"}}`))
	r.Header = http.Header{"Authorization": {"Bearer " + asAgent}, "Content-Type": {"application/json"}}
	w.server.ServeHTTP(out, r)
	if n := len(atLookup); out.Code != 200 || n == 0 || !atLookup[n-1].IsZero() {
		t.Errorf("status %d; read deadlines set before the order lookup: %v", out.Code, atLookup)
	}
}

type deadlineRecorder struct {
	*httptest.ResponseRecorder
	deadlines []time.Time
}

func (r *deadlineRecorder) SetReadDeadline(at time.Time) error {
	r.deadlines = append(r.deadlines, at)
	return nil
}
