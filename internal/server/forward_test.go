package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/node"
)

// fixed is a board with two nodes for ever.
type fixed []members.Entry

func (f fixed) Renew(context.Context, members.Member) ([]members.Entry, error) { return f, nil }
func (f fixed) Remove(context.Context, ...members.Entry) error                 { return nil }

// oneToken lets one caller in.
type oneToken struct{}

func (oneToken) Verify(_ context.Context, token string) (identity.Principal, error) {
	if token != "good" {
		return identity.Principal{}, errors.New("nobody knows it")
	}
	return identity.Principal{}, nil
}

func (oneToken) VerifyLogin(context.Context, string) ([]identity.Principal, error) {
	return nil, &identity.Refusal{Kind: identity.UnknownIssuer}
}

// pair are two nodes, each of which tells who answered.
type pair struct {
	t       *testing.T
	servers [2]*httptest.Server
	status  atomic.Int32 // what the second one answers
	theirs  string       // a merchant that the second node is for
}

func newPair(t *testing.T) *pair {
	p := &pair{t: t}
	p.status.Store(200)
	var doors [2]atomic.Pointer[http.Handler]
	var all fixed
	for i := range p.servers {
		p.servers[i] = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { (*doors[i].Load()).ServeHTTP(w, r) }))
		t.Cleanup(p.servers[i].Close)
		all = append(all, members.Entry{Member: members.Member{ID: fmt.Sprint(i), Address: p.servers[i].URL}})
	}
	for i := range p.servers {
		g, err := members.Join(t.Context(), members.Options{Board: all, Me: all[i].Member, Every: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		door := forwarding(g, oneToken{}, poll.Timeout, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, err := io.ReadAll(r.Body)
			if err != nil {
				t.Error(err)
			}
			if i == 1 {
				w.WriteHeader(int(p.status.Load()))
			}
			fmt.Fprintf(w, "node %d: %s %s %s", i, r.Method, r.URL.RequestURI(), body)
		}))
		doors[i].Store(&door)
		p.theirs = merchantOf(g, "1")
	}
	return p
}

// merchantOf finds a merchant that is assigned to a node.
func merchantOf(g *members.Group, id string) string {
	for n := 0; ; n++ {
		if m := fmt.Sprint("m", n); g.Of(node.ForMerchant(m)).ID == id {
			return m
		}
	}
}

// ask asks the first node.
func (p *pair) ask(method, path, token, key, body string) string {
	p.t.Helper()
	r, err := http.NewRequestWithContext(p.t.Context(), method, p.servers[0].URL+path, strings.NewReader(body))
	if err != nil {
		p.t.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+token)
	if key != "" {
		r.Header.Set("Idempotency-Key", key)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		p.t.Fatal(err)
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	if err != nil {
		p.t.Fatal(err)
	}
	return string(text)
}

func TestForwarding(t *testing.T) {
	p := newPair(t)
	path := "/v1/merchants/" + p.theirs + "/payouts"
	for what, c := range map[string]struct{ method, path, token, key, body, want string }{
		"a command":             {"POST", path + "?a=%2F", "good", "k", "text", "node 1: POST " + path + "?a=%2F text"},
		"an export":             {"GET", "/v1/merchants/" + p.theirs + "/exports/e1/file", "good", "", "", "node 0: GET"},
		"a read":                {"GET", path, "good", "", "", "node 0: GET"},
		"a command without key": {"POST", path, "good", "", "text", "node 0: POST"},
		"an unknown caller":     {"POST", path, "bad", "k", "text", "node 0: POST"},
		"of no merchant":        {"POST", "/v1/policies", "good", "k", "text", "node 0: POST"},
		"a long body":           {"POST", path, "good", "k", strings.Repeat("x", mostForwarded+1), "node 0: POST"},
	} {
		if got := p.ask(c.method, c.path, c.token, c.key, c.body); !strings.HasPrefix(got, c.want) || !strings.HasSuffix(got, c.body) {
			t.Errorf("%s: got %.100q, want %q", what, got, c.want)
		}
	}
	p.status.Store(409)
	if got := p.ask("POST", path, "good", "k", "text"); !strings.HasPrefix(got, "node 1") {
		t.Errorf("a refusal of the other node: %q", got)
	}
	for _, status := range []int32{401, 503} {
		p.status.Store(status)
		if got := p.ask("POST", path, "good", "k", "text"); got != "node 0: POST "+path+" text" {
			t.Errorf("the other node says %d: %q", status, got)
		}
	}
}

// A node that hangs is waited for once, and then left alone for a while.
func TestForwardingToOneThatHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all := fixed{{Member: members.Member{ID: "0"}}, {Member: members.Member{ID: "1", Address: "http://localhost"}}}
		g, err := members.Join(t.Context(), members.Options{Board: all, Me: all[0].Member, Every: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		f := forwarding(g, oneToken{}, peerPatience, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) }))
		f.(*forwarder).peers.DialContext = func(context.Context, string, string) (net.Conn, error) {
			ours, theirs := net.Pipe()
			go func() { _, _ = io.Copy(io.Discard, theirs) }() // reads requests, and never responds
			return ours, nil
		}
		for i, step := range []struct{ after, takes time.Duration }{{0, peerPatience}, {0, 0}, {peerRest - 1, 0}, {1, peerPatience}} {
			time.Sleep(step.after)
			r := httptest.NewRequest("POST", "/v1/merchants/"+merchantOf(g, "1")+"/payouts", strings.NewReader("text"))
			r.Header = http.Header{"Authorization": {"Bearer good"}, "Idempotency-Key": {"k"}}
			out, began := httptest.NewRecorder(), time.Now()
			f.ServeHTTP(out, r)
			if took := time.Since(began); out.Body.String() != "text" || took != step.takes {
				t.Errorf("request %d: got %q after %v, want the local response after %v", i+1, out.Body, took, step.takes)
			}
		}
	})
}

// responding is a node that always gives one response. With status 0 it drops the connection.
type responding struct {
	status int
	code   string
}

func (n responding) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	if n.status == 0 {
		panic(http.ErrAbortHandler)
	}
	w.WriteHeader(n.status)
	fmt.Fprintf(w, `{"status":%d,"code":%q}`, n.status, n.code)
}

func TestForwardedResponse(t *testing.T) {
	t.Parallel()
	const level = 2
	var (
		dropped    = responding{}
		accepted   = responding{201, ""}
		invalid    = responding{400, "INVALID_REQUEST"}
		refused    = responding{422, "QUOTA_EXCEEDED"}
		overloaded = responding{503, "OVERLOADED"}
		pending    = responding{503, "UPGRADE_PENDING"}
		timeout    = responding{503, "TIMEOUT"}
	)
	for name, c := range map[string]struct {
		peerLevel         int
		peer, local, want responding
	}{
		"an older peer is not asked":    {level - 1, invalid, pending, pending},
		"a newer peer is":               {level + 1, accepted, invalid, accepted},
		"neither processed it":          {level, overloaded, overloaded, overloaded},
		"a silent peer may have":        {level, dropped, overloaded, timeout},
		"a failing peer may have":       {level, responding{503, "LOG_UNAVAILABLE"}, responding{429, "RATE_LIMITED"}, timeout},
		"the second attempt succeeds":   {level, dropped, accepted, accepted},
		"the second attempt is refused": {level, dropped, refused, refused},
	} {
		peer := httptest.NewServer(c.peer)
		t.Cleanup(peer.Close)
		all := fixed{{Member: members.Member{ID: "0", Level: level}}, {Member: members.Member{ID: "1", Address: peer.URL, Level: c.peerLevel}}}
		g, err := members.Join(t.Context(), members.Options{Board: all, Me: all[0].Member, Every: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		r := httptest.NewRequest("POST", "/v1/merchants/"+merchantOf(g, "1")+"/payouts", strings.NewReader("text"))
		r.Header = http.Header{"Authorization": {"Bearer good"}, "Idempotency-Key": {"k"}}
		out := httptest.NewRecorder()
		forwarding(g, oneToken{}, poll.Timeout, c.local).ServeHTTP(out, r)
		if out.Code != c.want.status || !strings.Contains(out.Body.String(), `"code":"`+c.want.code+`"`) {
			t.Errorf("%s: got %d %s, want %v", name, out.Code, out.Body, c.want)
		}
	}
}
