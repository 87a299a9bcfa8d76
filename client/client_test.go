package client

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/api/types"
)

// stub is a server that answers as told, and a client of it that sleeps for nobody.
func stub(t *testing.T, o Options, handle http.HandlerFunc) (c *Client, slept *[]time.Duration) {
	t.Helper()
	s := httptest.NewServer(handle)
	t.Cleanup(s.Close)
	c, err := New(s.URL, o)
	if err != nil {
		t.Fatal(err)
	}
	slept = new([]time.Duration)
	c.sleep = func(_ context.Context, d time.Duration) error { *slept = append(*slept, d); return nil }
	return c, slept
}

func answerProblem(w http.ResponseWriter, status int, code, retryAfter string) {
	w.Header().Set("Content-Type", "application/problem+json")
	if retryAfter != "" {
		w.Header().Set("Retry-After", retryAfter)
	}
	w.WriteHeader(status)
	fmt.Fprintf(w, `{"status":%d,"code":%q,"title":"t","detail":"d","retryable":%t}`, status, code, retryAfter != "")
}

const changed = `{"position":7,"revision":3,"effective_at":"2026-03-02T01:00:00Z","events":[]}`

func credit(t *testing.T, c *Client, opts ...Option) (Answer[types.Changed], error) {
	return c.Merchant("m1").Credit(t.Context(), types.Movement{Money: types.Money{Amount: "1.00", Currency: "CNY"}, Reference: "r"}, opts...)
}

// Every try carries the same key, and what the server says of waiting is heeded.
func TestSameKeyAndRetryAfter(t *testing.T) {
	t.Parallel()
	var keys []string
	c, slept := stub(t, Options{Tokens: Token("secret"), Language: "zh-Hans"}, func(w http.ResponseWriter, r *http.Request) {
		keys = append(keys, r.Header.Get("Idempotency-Key"))
		if got := r.Header.Get("Authorization") + " " + r.Header.Get("Accept-Language") + " " + r.Header.Get("Amends-Actor"); got != "Bearer secret zh-Hans agent/amy" {
			t.Errorf("headers: %s", got)
		}
		switch len(keys) {
		case 1:
			answerProblem(w, 429, "RATE_LIMITED", "3")
		case 2:
			answerProblem(w, 503, "BUSY", "")
		case 3:
			answerProblem(w, 409, "IN_FLIGHT", "2")
		default:
			w.Header().Set("Ledger-Position", "7")
			_, _ = io.WriteString(w, changed)
		}
	})
	out, err := credit(t, c, As("agent/amy"))
	if err != nil || out.Position != 7 || out.Tries != 4 {
		t.Fatalf("%+v, %v", out, err)
	}
	for _, k := range keys {
		if k == "" || k != out.Key {
			t.Errorf("keys %v, told %s", keys, out.Key)
		}
	}
	for i, least := range []time.Duration{3 * time.Second, firstBackOff, 2 * time.Second} {
		if (*slept)[i] < least {
			t.Errorf("wait %d is %v, less than %v", i+1, (*slept)[i], least)
		}
	}
	keys = nil
	if out, err := credit(t, c, As("agent/amy"), WithKey("mine")); err != nil || out.Key != "mine" || keys[0] != "mine" {
		t.Errorf("%+v, %v, sent %v", out, err, keys)
	}
}

// A server that asks for more patience than there is gets no second try now.
func TestRetryAfterBeyondPatience(t *testing.T) {
	t.Parallel()
	n := 0
	c, slept := stub(t, Options{Patience: 10 * time.Second}, func(w http.ResponseWriter, _ *http.Request) {
		n++
		answerProblem(w, 429, "RATE_LIMITED", "3600")
	})
	_, err := credit(t, c)
	if _, ok := errors.AsType[*Unavailable](err); !ok || n != 1 || len(*slept) != 0 {
		t.Errorf("after %d requests: %v", n, err)
	}
}

// What is wrong with a request, or forbidden, is not tried again.
func TestNotAgain(t *testing.T) {
	t.Parallel()
	for _, status := range []int{400, 401, 403, 404, 413, 415, 422} {
		n := 0
		c, _ := stub(t, Options{}, func(w http.ResponseWriter, _ *http.Request) {
			n++
			answerProblem(w, status, "NO", "")
		})
		_, err := credit(t, c)
		if p, ok := errors.AsType[*Problem](err); !ok || p.Status != status || p.Code != "NO" || n != 1 {
			t.Errorf("%d: after %d requests: %v", status, n, err)
		}
	}
}

// A server that is broken is asked a few times, and a command may have been taken.
func TestFaults(t *testing.T) {
	t.Parallel()
	n := 0
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, _ *http.Request) {
		n++
		http.Error(w, "<html>oops\x00</html>", 500)
	})
	_, err := credit(t, c)
	unknown, ok := errors.AsType[*OutcomeUnknown](err)
	if !ok || n != maxFaults || unknown.Tries != n {
		t.Fatalf("after %d requests: %v", n, err)
	}
	p, ok := errors.AsType[*Problem](err)
	if !ok || p.Code != "HTTP_500" || strings.ContainsRune(p.Detail, 0) {
		t.Errorf("the problem is %+v", p)
	}
	if _, err := c.Merchant("m1").Get(t.Context()); errors.As(err, &unknown) {
		t.Errorf("a question has no outcome: %v", err)
	}
}

// A redirect is an error: the token stays here.
func TestRedirect(t *testing.T) {
	t.Parallel()
	var told string
	other := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { told = r.Header.Get("Authorization") + "!" }))
	defer other.Close()
	for _, status := range []int{301, 302, 307, 308} {
		n := 0
		c, _ := stub(t, Options{Tokens: Token("secret")}, func(w http.ResponseWriter, r *http.Request) {
			n++
			http.Redirect(w, r, other.URL+"/", status)
		})
		_, err := credit(t, c)
		var redirected *Redirected
		if !errors.As(err, &redirected) || redirected.Location != other.URL+"/" || n != 1 {
			t.Errorf("%d: after %d requests: %v", status, n, err)
		}
		for _, err := range c.Events(t.Context(), EventFilter{}) {
			if !errors.As(err, &redirected) {
				t.Errorf("%d: feed: %v", status, err)
			}
		}
	}
	if told != "" {
		t.Errorf("the other host was asked with %q", told)
	}
}

// Answers are bounded, and what is none is told from what was cut off.
func TestAnswers(t *testing.T) {
	t.Parallel()
	body := ""
	c, _ := stub(t, Options{MaxAnswer: 100}, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) })
	body = `{"id":"` + strings.Repeat("x", 100) + `"}`
	if _, err := c.Merchant("m1").Get(t.Context()); !errors.Is(err, ErrTooLarge) {
		t.Errorf("%v", err)
	}
	if _, err := credit(t, c); !errors.Is(err, ErrTooLarge) || !errors.As(err, new(*OutcomeUnknown)) {
		t.Errorf("%v", err)
	}
	body = `{"id":"m1","new_member_of_a_later_release":1}`
	if m, err := c.Merchant("m1").Get(t.Context()); err != nil || m.ID != "m1" {
		t.Errorf("%+v, %v", m, err)
	}
	body = `not JSON`
	if _, err := c.Merchant("m1").Get(t.Context()); err == nil {
		t.Error("text passes for a merchant")
	}
	body = `{"next":"same","as_of_position":1,"payouts":[{}]}`
	rows := 0
	for _, err := range c.Merchant("m1").Payouts(t.Context(), PayoutFilter{}) {
		if rows++; rows > 10 {
			t.Fatal("a server that repeats its page is believed for ever")
		}
		if err != nil && rows != 3 {
			t.Errorf("row %d: %v", rows, err)
		}
	}
}

// What can't be sent is found before it is.
func TestInvalid(t *testing.T) {
	t.Parallel()
	c, _ := stub(t, Options{}, func(_ http.ResponseWriter, r *http.Request) { t.Errorf("%s was sent", r.URL) })
	m := c.Merchant("m1")
	for name, call := range map[string]func() error{
		"no merchant": func() error { _, err := c.Merchant("").Get(t.Context()); return err },
		"dots":        func() error { _, err := c.Merchant("..").Get(t.Context()); return err },
		"no payout":   func() error { _, err := m.Confirm(t.Context(), "", "1"); return err },
		"long key":    func() error { _, err := credit(t, c, WithKey(strings.Repeat("k", 129))); return err },
		"no rows":     func() error { _, err := m.Batch(t.Context(), nil); return err },
		"many rows":   func() error { _, err := m.Batch(t.Context(), make([]types.BatchRequest, MaxBatch+1)); return err },
		"no policy":   func() error { _, err := c.PublishPolicy(t.Context(), "", types.Policy("{}")); return err },
	} {
		if err := call(); !errors.Is(err, ErrInvalid) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Ids go into paths as themselves, whatever they look like.
func TestPaths(t *testing.T) {
	t.Parallel()
	var got string
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, r *http.Request) {
		got = r.URL.EscapedPath()
		_, _ = io.WriteString(w, changed)
	})
	for id, want := range map[string]string{
		"a/b": "a%2Fb", "a:enable": "a%3Aenable", "a b?c#d": "a%20b%3Fc%23d", "小店": "%E5%B0%8F%E5%BA%97", "a%2Fb": "a%252Fb",
	} {
		if _, err := c.Merchant("m1").DisableQuota(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		if got != "/v1/merchants/m1/quotas/"+want+":disable" {
			t.Errorf("%s: %s", id, got)
		}
	}
}

// Tokens go over TLS, or stay on this machine.
func TestServerURL(t *testing.T) {
	t.Parallel()
	for address, ok := range map[string]bool{
		"https://ledger.example": true, "https://ledger.example:8443/below/": true, "http://127.0.0.1:8787": true, "http://[::1]:1": true,
		"http://localhost": true, "http://ledger.example": false, "http://10.0.0.1": false, "http://127.0.0.1.example": false, "ftp://ledger.example": false,
		"ledger.example": false, "https://": false, "https://user:pass@ledger.example": false, "https://ledger.example/?a=b": false, "": false, "https://:443": false,
	} {
		if _, err := New(address, Options{}); (err == nil) != ok {
			t.Errorf("%s: %v", address, err)
		} else if err != nil && strings.Contains(err.Error(), "pass") {
			t.Errorf("%s: the error tells the password: %v", address, err)
		}
	}
	if _, err := New("http://ledger.example", Options{PlainHTTP: true}); err != nil {
		t.Error(err)
	}
}

// A server with a certificate of another authority gets no token, and is not tried
// again; with that authority it is.
func TestTLS(t *testing.T) {
	t.Parallel()
	n := 0
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		n++
		_, _ = io.WriteString(w, changed)
	}))
	s.Config.ErrorLog = log.New(io.Discard, "", 0) // it says that a client hangs up
	s.StartTLS()
	defer s.Close()
	c, err := New(s.URL, Options{Tokens: Token("secret")})
	if err != nil {
		t.Fatal(err)
	}
	c.sleep = func(context.Context, time.Duration) error { t.Error("it is tried again"); return nil }
	if _, err := credit(t, c); err == nil || n != 0 || errors.As(err, new(*OutcomeUnknown)) {
		t.Errorf("after %d requests: %v", n, err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(s.Certificate())
	if c, err = New(s.URL, Options{TLS: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}}); err != nil {
		t.Fatal(err)
	}
	if _, err := credit(t, c); err != nil {
		t.Error(err)
	}
}

// A token is read again each time, and an error about it tells nothing of it.
func TestTokenFile(t *testing.T) {
	t.Parallel()
	var got []string
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, r *http.Request) {
		got = append(got, r.Header.Get("Authorization"))
		_, _ = io.WriteString(w, changed)
	})
	file := filepath.Join(t.TempDir(), "token")
	c.o.Tokens = TokenFile(file)
	if _, err := credit(t, c); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%v", err)
	}
	for _, content := range []string{"one\n", "two"} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := credit(t, c); err != nil {
			t.Fatal(err)
		}
	}
	if fmt.Sprint(got) != "[Bearer one Bearer two]" {
		t.Errorf("sent %v", got)
	}
	if err := os.WriteFile(file, []byte(" \n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := credit(t, c); !errors.Is(err, errNoToken) {
		t.Errorf("%v", err)
	}
	c.o.Tokens = Token("sec\nret")
	if _, err := credit(t, c); err == nil || strings.Contains(err.Error(), "ret") {
		t.Errorf("%v", err)
	}
	c.o.Tokens = TokenFunc(func(context.Context) (string, error) { return "", io.ErrClosedPipe })
	if _, err := credit(t, c); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("%v", err)
	}
}

// Waits grow, spread, and have an end.
func TestBackOff(t *testing.T) {
	t.Parallel()
	for n := 1; n < 40; n++ {
		for range 20 {
			whole := min(firstBackOff<<min(n-1, 15), maxBackOff)
			if d := backOff(n); d < whole/2 || d > whole {
				t.Fatalf("wait %d is %v of %v", n, d, whole)
			}
		}
	}
	for text, want := range map[string]time.Duration{"": 0, "-1": 0, "x": 0, "0": 0, "2": 2 * time.Second, "999999999": maxRetryAfter} {
		if got := retryAfter(http.Header{"Retry-After": {text}}); got != want {
			t.Errorf("Retry-After %q is %v", text, got)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		if got := retryAfter(http.Header{"Retry-After": {time.Now().Add(time.Minute).UTC().Format(http.TimeFormat)}}); got != time.Minute {
			t.Errorf("a date in a minute is %v", got)
		}
	})
}

// What is no event ends a feed; a server that is not ready says what is not.
func TestFeedAndHealth(t *testing.T) {
	t.Parallel()
	body, status := `{"position":1,"type":"A","id":"x","data":{}}`+"\n\nrubbish\n", 200
	c, _ := stub(t, Options{}, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	})
	var got []string
	for e, err := range c.Events(t.Context(), EventFilter{}) {
		got = append(got, fmt.Sprint(e.Position, errors.Is(err, errEvent)))
	}
	if fmt.Sprint(got) != "[1 false 0 true]" {
		t.Errorf("the feed gave %v", got)
	}
	body, status = `{"ready":false,"checks":[{"name":"views","ok":false,"detail":"behind"}]}`, 503
	if ready, err := c.Ready(t.Context()); err != nil || ready.Ready || ready.Checks[0].Detail != "behind" {
		t.Errorf("%+v, %v", ready, err)
	}
	if err := c.Healthy(t.Context()); err == nil {
		t.Error("503 is healthy")
	}
	body, status = "ok\n", 200
	if err := c.Healthy(t.Context()); err != nil {
		t.Error(err)
	}
}

// What counts each time it arrives is sent once: a code of a second factor is used up by
// the first arrival.
func TestAtMostOnce(t *testing.T) {
	t.Parallel()
	var requests atomic.Int32 // of an aborted request nothing tells the client when its handler was done
	c, slept := stub(t, Options{}, func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) == 1 {
			answerProblem(w, 429, "RATE_LIMITED", "")
			return
		}
		panic(http.ErrAbortHandler)
	})
	_, err := c.Merchant("m1").StepUp(t.Context(), "123456")
	if n := requests.Load(); err == nil || n != 2 || len(*slept) != 1 || !strings.Contains(err.Error(), "may have been applied") {
		t.Errorf("after %d requests: %v", n, err)
	}
}
