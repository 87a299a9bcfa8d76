// Package consoletest runs the whole console on a service, for the tests of its screens. Their TestMain calls RunTests.
package consoletest

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"net/url"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/users"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/dev/test/roundrobin"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
)

// chromium is the one browser of all tests, started by the first that needs it.
var chromium struct {
	once sync.Once
	ctx  context.Context
	stop []func()
	skip string
	err  error
}

// testedScreens are those of every site. A screen's tests cannot import the console that imports the screen.
var testedScreens []shell.Screen

// RunTests is a package's TestMain.
func RunTests(m *testing.M, screens []shell.Screen) {
	testedScreens = screens
	if !roundrobin.Enabled() { // with three servers for each test, memory matters more than CPU time
		debug.SetGCPercent(400) // each test builds a service and discards it
	}
	users.UseMinimalCost()
	code := m.Run()
	for _, stop := range slices.Backward(chromium.stop) {
		stop()
	}
	projtest.StopPostgres()
	os.Exit(code)
}

// Site is a console on a whole service, at an address of its own, or several behind a round-robin proxy.
type Site struct {
	*apitest.World
	*httptest.Server
	T        testing.TB
	Consoles []*shell.Console // one for each server
	Options  api.Options      // of the last
	ledgers  []*ledger.Ledger // one for each server
}

// NewSite has merchant m1 with all that it needs to pay.
func NewSite(t testing.TB) *Site {
	t.Helper()
	s := NewSiteWith(t, nil, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

// NewSiteWith has no merchant yet, and changed options.
func NewSiteWith(t testing.TB, of func(*api.Options), change func(*shell.Options)) *Site {
	t.Helper()
	return NewSiteOn(t, clocktest.Clock{}, of, change)
}

// NewSiteOn gives the ledger a clock of its own.
func NewSiteOn(t testing.TB, wall clock.Clock, of func(*api.Options), change func(*shell.Options)) *Site {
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
	s := &Site{World: w, T: t, Options: options, ledgers: ledgers}
	var handlers []http.Handler
	for _, server := range w.Servers {
		c := NewConsole(t, server, change)
		if db != nil {
			c.Options.Steps = db.Scratch(shell.StepStoreRoom)
		}
		s.Consoles, handlers = append(s.Consoles, c), append(handlers, c.Before(server))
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

// NewConsole makes a console with the demo's logins for an API.
func NewConsole(t testing.TB, server *api.Server, change func(*shell.Options)) *shell.Console {
	t.Helper()
	o := shell.Options{API: server, Clock: clocktest.Clock{}, Log: slog.New(slog.NewTextHandler(t.Output(), nil)), Demo: &shell.Demo{Inbox: "/demo/inbox"}}
	for _, as := range []client.Token{apitest.Agent, apitest.Owner, apitest.Platform, apitest.Auditor} {
		role, _, _ := strings.Cut(string(as), ":")
		o.Demo.Logins = append(o.Demo.Logins, shell.DemoLogin{Name: role, Role: role, Token: func(context.Context) (string, error) { return string(as), nil }})
	}
	if change != nil {
		change(&o)
	}
	c, err := shell.Assemble(o, parts.Templates, testedScreens)
	if err != nil {
		t.Fatal(err)
	}
	c.ExportSoon, c.WarningsTimeout, c.ViewWait = poll.Timeout, poll.Timeout, poll.Timeout
	watchWrites(t, c)
	return c
}

// Transport replaces http.DefaultTransport, whose connections any test closes with its httptest.Server.
var Transport = &http.Transport{}

// Browser is somebody's browser without a script: it keeps cookies and follows redirects.
type Browser struct {
	*http.Client
	S    *Site
	Lang string
}

// Browser is not logged in.
func (s *Site) Browser() *Browser {
	jar, err := cookiejar.New(nil)
	if err != nil {
		s.T.Fatal(err)
	}
	return &Browser{&http.Client{Jar: jar, Transport: Transport}, s, "en"}
}

// BrowserAs is a browser of somebody who is logged in.
func (s *Site) BrowserAs(token client.Token) *Browser {
	s.T.Helper()
	b := s.Browser()
	if got := b.Post("/console/login", "token", string(token), "to", "/console/account"); got.Status != http.StatusOK || got.At != "/console/account" {
		s.T.Fatalf("log in as %s: %d at %s", token, got.Status, got.At)
	}
	return b
}

// Shown is what a browser shows after a request.
type Shown struct {
	Status int
	At     string // address, after redirects
	HTML   string
	Header http.Header
	Step   string // which the address had besides
	Method string // of the last request
}

func (b *Browser) do(r *http.Request) Shown {
	b.S.T.Helper()
	r.Header.Set("Accept-Language", b.Lang)
	res, err := b.Do(r)
	if err != nil {
		b.S.T.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	page, step := shell.WithoutStep(res.Request)
	return Shown{res.StatusCode, page.URL.RequestURI(), string(body), res.Header, step, res.Request.Method}
}

// Get loads a page.
func (b *Browser) Get(path string) Shown {
	b.S.T.Helper()
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodGet, b.S.URL+path, nil)
	if err != nil {
		b.S.T.Fatal(err)
	}
	return b.do(r)
}

// Post sends a form of names and values.
func (b *Browser) Post(path string, pairs ...string) Shown {
	b.S.T.Helper()
	form := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		form.Add(pairs[i], pairs[i+1])
	}
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+path, strings.NewReader(form.Encode()))
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	return b.do(r)
}
