package shell

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/panel"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/console/manual"
	"github.com/amends-ledger/amends/internal/workflow"
)

// Root is where the console is, and everything of it below.
const Root = "/console"

// Options say what a console is made of.
type Options struct {
	// API answers all that the pages ask and do: the handler of package api.
	API http.Handler
	// Demo lets people in without a token; nil outside of a demo.
	Demo *Demo
	// Providers let people in who have an account there.
	Providers []Provider
	Log       *slog.Logger // default slog.Default()
	// BackupAlert, if not nil, names a problem of the continuous backup that every logged-in user
	// sees: "overdue", "waiting", "replaced", "recovering", or "" for none.
	BackupAlert func() string
	// Conditions, if not nil, lists what every logged-in user of a merchant sees above each page. The
	// merchant is "" for a user of all merchants.
	Conditions func(ctx context.Context, merchant string) []types.Condition
	// PanelOrigins are the sites that may frame the pay panel: the same as in api.Options.
	PanelOrigins []string
	// Sandbox is the same as in api.Options. With it, forms and panels from the sandbox are refused
	// once money is real.
	Sandbox func(merchant string) types.Sandbox
	// Clock is the same as in api.Options; by default the machine's.
	Clock clock.Clock
	// Steps must be shared if several nodes serve the console. By default it is this node's memory.
	Steps StepStore
}

// Demo is what a demo has beside the console.
type Demo struct {
	Logins []DemoLogin
	Inbox  string // address of the page with the SMS that the demo does not send
	// Order is one of a merchant's that has had no payout, to try with; "" for none. It
	// may be left out.
	Order func(ctx context.Context, merchant string) string
	// Sample is the merchant whose history is sample data; its home page says so.
	Sample string
	// Local tells whether a request may use the logins: the demo is for its own
	// machine.
	Local func(*http.Request) bool
}

// DemoLogin is somebody who is let in by one click.
type DemoLogin struct {
	Name  string // in addresses
	Role  string // owner, agent, platform or auditor
	Token func(context.Context) (string, error)
}

// Console is an http.Handler for Root and all below. It may be called concurrently.
type Console struct {
	Options   Options
	Pages     []Page
	assets    *assets
	Templates map[string]pageTemplate // by language and template
	Posts     []string                // the paths below Root that accept a form. TestForms must reach each one
	Mux       *http.ServeMux
	guard     *http.CrossOriginProtection
	Now       func() time.Time

	ExportSoon, WarningsTimeout, ViewWait time.Duration // tests raise them, so that they do not depend on speed
}

// Assemble makes a console of its screens. shared has the templates/parts*.html that several of them use.
func Assemble(o Options, shared fs.FS, screens []Screen) (*Console, error) {
	if o.API == nil {
		return nil, errors.New("console: Options.API is required")
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Steps == nil {
		o.Steps = &memorySteps{now: o.Clock.Now}
	}
	c := &Console{Options: o, Mux: http.NewServeMux(), guard: http.NewCrossOriginProtection(), Now: o.Clock.Now}
	c.ExportSoon, c.WarningsTimeout, c.ViewWait = exportSoon, warningsTimeout, viewWait
	var err error
	if c.Pages, err = HandledPages(screens); err != nil {
		return nil, err
	}
	if c.assets, err = loadAssets(); err != nil {
		return nil, err
	}
	if err = c.ParseTemplates(TemplateFiles, shared, screens); err != nil {
		return nil, err
	}
	return c, c.routes(screens)
}

// routes are the pages of the table, and what is none of them.
func (c *Console) routes(screens []Screen) error {
	all := map[string]http.HandlerFunc{
		"GET /static/{name}": c.assets.serve, "GET /live": c.Live, "POST /language": c.chooseLanguage, "POST /step-up": c.stepUp,
	}
	for _, s := range screens {
		if s.Routes == nil {
			continue
		}
		own, err := s.Routes(c)
		if err != nil {
			return err
		}
		maps.Copy(all, own)
	}
	for i := range c.Pages {
		p := &c.Pages[i]
		all["GET "+p.Path] = func(w http.ResponseWriter, r *http.Request) { c.visit(w, r, p) }
		if p.Post != nil {
			all["POST "+p.Path] = all["GET "+p.Path]
		}
	}
	for pattern, serve := range all {
		method, path, _ := strings.Cut(pattern, " ")
		c.Mux.HandleFunc(method+" "+Root+path, serve)
		if method == http.MethodPost {
			c.Posts = append(c.Posts, path)
		}
	}
	c.Mux.HandleFunc("GET "+panel.Path, c.panelFrame)
	c.Mux.HandleFunc(Root+"/pay/{payout}", toPayout)
	c.Mux.HandleFunc(Root+"/records/{payout}/link", toPayout)
	c.Mux.HandleFunc(Root+"/", func(w http.ResponseWriter, r *http.Request) { c.visit(w, r, &home) })
	c.Mux.HandleFunc(Root, func(w http.ResponseWriter, r *http.Request) { c.visit(w, r, &home) })
	return nil
}

// ownContent lets a page load and reach nothing but what is ours.
const ownContent = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; "

// ContentPolicy is that of every page but the pay panel.
const ContentPolicy = ownContent + "frame-ancestors 'none'"

// ServeHTTP implements http.Handler.
func (c *Console) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Security-Policy", ContentPolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	// With no-referrer, forms would carry "Origin: null", which the guard refuses unless the browser
	// also sends Sec-Fetch-Site. Over plain HTTP none does.
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cache-Control", "no-store")
	if err := c.guard.Check(r); err != nil {
		c.refuse(w, r, http.StatusForbidden, "foreign")
		return
	}
	r = r.WithContext(workflow.WithConsole(r.Context()))
	if r.Method == http.MethodPost {
		readSubmittedForm(w, r)
	}
	c.Mux.ServeHTTP(w, r)
}

// readSubmittedForm makes FormValue read the body alone. A form without an action is sent to the address
// that filled it in, and net/http would prefer that address's values to those of a multipart body.
func readSubmittedForm(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, MaxForm)
	_ = r.ParseMultipartForm(MaxForm) // an unreadable form has no fields, which each page reports
	r.Form = maps.Clone(r.PostForm)
}

// Before serves the console and its manual, and everything else by next. Who comes to the root
// with a browser is led to the console.
func (c *Console) Before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == Root || strings.HasPrefix(r.URL.Path, Root+"/"):
			c.ServeHTTP(w, r)
		case strings.HasPrefix(r.URL.Path, manual.Root):
			manual.Serve(w, r)
		case r.URL.Path+"/" == manual.Root:
			http.Redirect(w, r, manual.Root, http.StatusFound)
		case strings.HasPrefix(r.URL.Path, "/docs/") && strings.HasSuffix(r.URL.Path, ".md"): // as error messages name a page
			http.Redirect(w, r, manual.Root+strings.TrimPrefix(r.URL.EscapedPath(), "/docs/"), http.StatusFound)
		case r.URL.Path == "/" && r.Method == http.MethodGet && strings.Contains(r.Header.Get("Accept"), "text/html"):
			http.Redirect(w, r, Root, http.StatusFound)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// Provider is an identity provider whose people log in with a click, by OpenID Connect's
// code flow with PKCE (RFC 7636). The token that it gives is one for the API, which has
// the last word about it.
type Provider struct {
	Name     string // in addresses: letters, digits and -
	Title    string // what people call it, default Name
	Issuer   string
	ClientID string // what it calls the console
	// Secret is the client's, read at each login, so that a new one needs no restart. nil
	// is for a client that has none.
	Secret func() (string, error)
	Scopes []string     // to ask for, beside openid
	Client *http.Client // default one that trusts the machine's roots
}

// warningsTimeout keeps a payout's page usable while a large ledger's first replay builds its snapshots.
const warningsTimeout = 5 * time.Second
