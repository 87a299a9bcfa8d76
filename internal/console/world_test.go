package console

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
)

// site is a console on a whole service, at an address of its own, or several behind a round-robin proxy.
type site struct {
	*apitest.World
	*httptest.Server
	t        testing.TB
	consoles []*Console       // one for each server
	options  api.Options      // of the last
	ledgers  []*ledger.Ledger // one for each server
}

// newSite has merchant m1 with all that it needs to pay.
func newSite(t testing.TB) *site {
	t.Helper()
	s := newSiteWith(t, nil, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

// newSiteWith has no merchant yet, and changed options.
func newSiteWith(t testing.TB, of func(*api.Options), change func(*Options)) *site {
	t.Helper()
	return newSiteOn(t, clocktest.Clock{}, of, change)
}

// newSiteOn gives the ledger a clock of its own.
func newSiteOn(t testing.TB, wall clock.Clock, of func(*api.Options), change func(*Options)) *site {
	t.Helper()
	nodes, db := 1, (*pgsql.Shared)(nil)
	if roundrobin.Enabled() {
		nodes, db = roundrobin.Nodes, roundrobin.Database(t)
	}
	var options api.Options
	var ledgers []*ledger.Ledger
	w, err := apitest.OpenWithClock(t.Context(), wall, nodes, db, func(o *api.Options) {
		o.Timeout = poll.Timeout
		o.Brief = true // a test uses few of the routes, so each is built on its first use
		if of != nil {
			of(o)
		}
		options, ledgers = *o, append(ledgers, o.Ledger)
	})
	if err != nil {
		t.Fatal(err)
	}
	s := &site{World: w, t: t, options: options, ledgers: ledgers}
	var handlers []http.Handler
	for _, server := range w.Servers {
		c := newConsole(t, server, change)
		if db != nil {
			c.o.Steps = db.Scratch(StepStoreRoom)
		}
		s.consoles, handlers = append(s.consoles, c), append(handlers, c.Before(server))
	}
	s.Server = roundrobin.Serve(t, handlers...)
	// A finished parallel test still holds its cleanups. OnceFunc lets the servers be collected.
	t.Cleanup(sync.OnceFunc(func() {
		s.CloseClientConnections()
		s.Server.Close()
		if err := w.Close(); err != nil {
			t.Error(err)
		}
	}))
	return s
}

func newConsole(t testing.TB, server *api.Server, change func(*Options)) *Console {
	t.Helper()
	o := Options{API: server, Clock: clocktest.Clock{}, Log: slog.New(slog.NewTextHandler(t.Output(), nil)), Demo: &Demo{Inbox: "/demo/inbox"}}
	for _, as := range []client.Token{apitest.Agent, apitest.Owner, apitest.Platform, apitest.Auditor} {
		role, _, _ := strings.Cut(string(as), ":")
		o.Demo.Logins = append(o.Demo.Logins, DemoLogin{role, role, func(context.Context) (string, error) { return string(as), nil }})
	}
	if change != nil {
		change(&o)
	}
	c, err := newShell(o, sharedTemplates, testedScreens)
	if err != nil {
		t.Fatal(err)
	}
	c.exportSoon, c.warningsTimeout, c.viewWait = poll.Timeout, poll.Timeout, poll.Timeout
	watchWrites(t, c)
	return c
}

// transport replaces http.DefaultTransport, whose connections any test closes with its httptest.Server.
var transport = &http.Transport{}

// browser is somebody's browser without a script: it keeps cookies and follows redirects.
type browser struct {
	*http.Client
	s    *site
	lang string
}

func (s *site) browser() *browser {
	jar, err := cookiejar.New(nil)
	if err != nil {
		s.t.Fatal(err)
	}
	return &browser{&http.Client{Jar: jar, Transport: transport}, s, "en"}
}

// as is a browser of somebody who is logged in.
func (s *site) as(token client.Token) *browser {
	s.t.Helper()
	b := s.browser()
	if got := b.post("/console/login", "token", string(token), "to", "/console/account"); got.status != http.StatusOK || got.at != "/console/account" {
		s.t.Fatalf("log in as %s: %d at %s", token, got.status, got.at)
	}
	return b
}

// screenshot is what a browser shows after a request.
type shown struct {
	status int
	at     string // address, after redirects
	html   string
	header http.Header
	step   string // which the address had besides
	method string // of the last request
}

func (b *browser) do(r *http.Request) shown {
	b.s.t.Helper()
	r.Header.Set("Accept-Language", b.lang)
	res, err := b.Do(r)
	if err != nil {
		b.s.t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		b.s.t.Fatal(err)
	}
	page, step := withoutStep(res.Request)
	return shown{res.StatusCode, page.URL.RequestURI(), string(body), res.Header, step, res.Request.Method}
}

func (b *browser) get(path string) shown {
	b.s.t.Helper()
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodGet, b.s.URL+path, nil)
	if err != nil {
		b.s.t.Fatal(err)
	}
	return b.do(r)
}

// post sends a form of names and values.
func (b *browser) post(path string, pairs ...string) shown {
	b.s.t.Helper()
	form := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		form.Add(pairs[i], pairs[i+1])
	}
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodPost, b.s.URL+path, strings.NewReader(form.Encode()))
	if err != nil {
		b.s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	return b.do(r)
}
