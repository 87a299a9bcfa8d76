package call

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/network/inprocess"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/server"
)

// Session is a verb's talk with one ledger, by the API's own types. Dial alone knows where
// that ledger is.
type Session struct {
	*client.Client
	Call *Call
	// Own says that the ledger's folder is ours: we act as whomever we name, and are told of
	// faults whatever there is to tell.
	Own    bool
	Node   *node.Node // that this process has open for the verb; nil: another one serves
	silent bool       // it did not answer the first question
	// Fresh makes a local command's queries wait even for a rebuild of the views; nil for a remote ledger.
	Fresh client.Option
	// emptyLog means that Fresh waits for nothing, so a view may not be built yet.
	emptyLog bool

	ThisMerchant client.Merchant // that the verb is about, see At
	Profile      *types.Merchant // nil: it may not be seen, or is not there
	Zone         *time.Location
}

// Needs is what a verb needs of a ledger.
type Needs struct {
	Views  []string // that it reads: one that has stopped is no matter to who does not read it
	Acts   bool     // it needs all parts of a node; open payouts advance meanwhile, unless Call.Reads
	Begins bool     // it may be the first verb of a ledger
	Orders bool     // it asks about orders
	Items  bool     // it shows the items of orders, but works without them
}

// Dial calls fn with a session: at the server of a context; else, on the ledger in the home
// folder, with the process that serves it; else in this process, which opens it.
func (c *Call) Dial(ctx context.Context, n Needs, fn func(context.Context, *Session) error) error {
	ctx, cancel := c.Bounded(ctx)
	defer cancel()
	h, served, err := c.DialOthers(ctx, fn)
	if served || err != nil {
		return err
	}
	return c.dialHere(ctx, h, n, fn)
}

// DialHome is Dial for a command that works on the data directory, whatever the context.
func (c *Call) DialHome(ctx context.Context, n Needs, fn func(context.Context, *Session) error) error {
	folder, err := c.HomeFolder()
	if err != nil {
		return err
	}
	if served, err := c.DialServed(ctx, datadir.Home(folder), fn); served || err != nil {
		return err
	}
	return c.dialHere(ctx, datadir.Home(folder), n, fn)
}

// DialOthers calls fn with a session where another process has the ledger open: at the server
// of a context, or with the process that serves the home folder. false: nobody does, and fn was
// not called.
func (c *Call) DialOthers(ctx context.Context, fn func(context.Context, *Session) error) (h datadir.Home, served bool, err error) {
	if c.server != nil {
		return "", true, c.talk(ctx, &Session{Client: c.server.client, Call: c}, fn)
	}
	folder, err := c.HomeFolder()
	if err != nil {
		return "", false, err
	}
	h = datadir.Home(folder)
	served, err = c.DialServed(ctx, h, fn)
	return h, served, err
}

// DialServed calls fn with a session at the process that serves a home. false: none does, and
// fn was not called.
func (c *Call) DialServed(ctx context.Context, h datadir.Home, fn func(context.Context, *Session) error) (served bool, err error) {
	conn, err := h.DialSocket(ctx)
	if conn == nil || err != nil {
		return false, err
	}
	over := &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		if first := conn; first != nil {
			conn = nil
			return first, nil
		}
		next, err := h.DialSocket(ctx)
		if next == nil && err == nil {
			err = errServiceGone
		}
		return next, err
	}}
	defer over.CloseIdleConnections()
	s, err := c.ownSession(over)
	if err != nil {
		return true, err
	}
	err = problem.Here(c.talk(ctx, s, fn))
	if s.silent { // who is there still, and did not answer the first question, speaks otherwise
		if still, dialErr := h.DialSocket(ctx); still != nil && dialErr == nil {
			_ = still.Close() // nothing was sent
			return true, otherRelease()
		}
	}
	if told, ok := errors.AsType[*problem.Problem](err); ok && told.Code == "NO_ROUTE" {
		return true, otherRelease()
	}
	return true, err
}

// otherRelease is the problem of a service that does not understand this program.
func otherRelease() error {
	return &problem.Problem{
		Exit: problem.ExitUnavailable, Code: "OTHER_RELEASE", Message: "the server that has this ledger open runs a different version of amends",
		Why: "the server does not support this request", Try: "restart the server with this binary; amends version prints its version",
	}
}

// errServiceGone: the process that served the home ended in the middle of a verb.
var errServiceGone = errors.New("the server for this ledger stopped during the command")

// ownSession is a session with a ledger whose folder is ours.
func (c *Call) ownSession(over http.RoundTripper) (*Session, error) {
	const ever = 1_000 * time.Hour // --timeout bounds a verb, and nothing else does
	to, err := client.New("http://localhost", client.Options{
		Transport: over, Language: c.Language, UserAgent: "amends/" + c.Build().Version, Tries: 1, Patience: ever, TryTimeout: ever, MaxAnswer: 1 << 30,
	})
	return &Session{Client: to, Call: c, Own: true}, err
}

// talk calls fn with a session that is set up.
func (c *Call) talk(ctx context.Context, s *Session, fn func(context.Context, *Session) error) error {
	s.Zone = time.UTC
	c.Zones = print.NewZones(func() string { return c.Merchant }, func(merchant string) (string, error) {
		m, err := s.Merchant(merchant).Get(ctx)
		return m.Profile.Zone, err
	})
	if s.Own { // views are a moment behind, and new ones have everything before them
		who, err := s.Caller(ctx)
		if err != nil {
			s.silent = !errors.As(err, new(*client.Problem)) && ctx.Err() == nil
			return err
		}
		s.Fresh, s.emptyLog = client.MinPosition(who.Position), who.Position == 0
	}
	return fn(ctx, s)
}

// dialHere opens the ledger for the verb. Only one that begins may be the first of a ledger:
// any other in an empty folder is a slip.
func (c *Call) dialHere(ctx context.Context, h datadir.Home, n Needs, fn func(context.Context, *Session) error) (err error) {
	if there, err := h.Exists(); err != nil {
		return err
	} else if !there && !n.Begins {
		return h.None(datadir.CreateLedger)
	}
	m, err := datadir.InTurn(ctx, func(ctx context.Context) (*node.Node, error) {
		return node.Open(ctx, h, node.Options{Clock: c.Clock, Store: c.Engine(), Views: c.Views, NoRail: c.NoRail, ClaimURL: c.ClaimURL(), PublicURL: c.PublicURL(), BackupTo: c.BackupTo(), Idle: !n.Acts || c.Reads, Inspects: n.Acts, AwaitsOrders: true})
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, m.Close()) }()
	var table *orders.File
	if n.Acts || n.Orders {
		if table, err = m.OpenOrders(ctx, h); err != nil {
			return err
		}
	} else if _, missing := os.Stat(h.OrdersFile()); n.Items && (missing == nil || m.Shared() != nil) {
		if table, err = m.OpenOrders(ctx, h); err != nil {
			slog.WarnContext(ctx, "orders: cannot be opened, so items are left out", "error", err)
		}
	}
	if !n.Acts {
		if err := c.waitForViews(ctx, m.Runner, m.Store, func(view string) bool { return slices.Contains(n.Views, view) }); err != nil {
			return err
		}
	}
	ctx, unbind := m.Bound(ctx)
	defer unbind()
	return problem.Here(because(ctx, c.DialNode(ctx, m, h, table, fn)))
}

// because is an error, or why the rest was told to stop: a part of the ledger that failed.
func because(ctx context.Context, err error) error {
	if errors.Is(err, context.Canceled) && !errors.Is(context.Cause(ctx), context.Canceled) {
		return context.Cause(ctx)
	}
	return err
}

// DialNode calls fn with a session on a ledger that this process has open.
func (c *Call) DialNode(ctx context.Context, m *node.Node, h datadir.Home, table *orders.File, fn func(context.Context, *Session) error) error {
	api := server.Own(m, h, table, c.WallClock(), c.Build().Version, server.ExportFormats)
	m.AtEnd("exports", api.Close)
	if table != nil { // without the orders, nobody can tell who still holds a person
		if err := api.RepeatErasures(ctx); err != nil {
			return err
		}
	}
	s, err := c.ownSession(&inprocess.Transport{Handler: api.Owned(), Log: slog.Default()})
	if err != nil {
		return err
	}
	s.Node = m
	return c.talk(ctx, s, fn)
}

// At makes merchant the one that the verb is about, and learns its currency and calendar. Who
// may not see it, or names none that is there, hears so from the command.
func (s *Session) At(ctx context.Context, merchant string) error {
	if len(merchant) > domain.MaxIDBytes {
		return &domain.Invalid{Field: "merchant", Why: "is longer than " + print.Number(domain.MaxIDBytes) + " bytes"}
	}
	s.ThisMerchant, s.Profile = s.Merchant(merchant), nil
	m, err := s.ThisMerchant.Get(ctx)
	var said *client.Problem
	switch {
	case errors.As(err, &said) && (said.Status == http.StatusForbidden || said.Status == http.StatusNotFound):
		return nil
	case err != nil:
		return err
	}
	s.Profile = &m
	s.Zone, err = time.LoadLocation(m.Profile.Zone)
	return err
}

// AtNamed is At with the merchant of --merchant, or the only one that there is.
func (s *Session) AtNamed(ctx context.Context) error {
	name, err := s.Named(ctx)
	if err != nil {
		return err
	}
	return s.At(ctx, name)
}

// Named is the merchant of --merchant, or the only one that there is.
func (s *Session) Named(ctx context.Context) (string, error) {
	if s.Call.Merchant != "" {
		return s.Call.Merchant, nil
	}
	page, err := s.MerchantsPage(ctx, client.Page{Limit: 2}, s.Fresh)
	var said *client.Problem
	switch {
	case errors.As(err, &said) && said.Status == http.StatusForbidden:
		return "", problem.Usage("a merchant is required: pass --merchant, or set a default with amends context add --merchant")
	case err != nil:
		return "", err
	case len(page.Merchants) == 0:
		return "", problem.NotFound("no merchant is registered", "amends merchant register ID --phone NUMBER")
	case len(page.Merchants) > 1:
		return "", severalMerchants()
	}
	return page.Merchants[0].Merchant, nil
}

func severalMerchants() error {
	return &problem.Problem{Exit: problem.ExitUsage, Code: "USAGE", Message: "the ledger has several merchants: select one with --merchant", Try: "amends merchant ls"}
}

// Chosen is the merchant that a list is about, or all of them where none is named and the
// caller may see all.
func (s *Session) Chosen(ctx context.Context) (client.Merchant, error) {
	if s.Call.Merchant != "" {
		return s.Merchant(s.Call.Merchant), nil
	}
	if !s.Own {
		if _, err := s.MerchantsPage(ctx, client.Page{Limit: 1}); err != nil {
			var said *client.Problem
			if errors.As(err, &said) && said.Status == http.StatusForbidden {
				err = problem.Usage("a merchant is required: pass --merchant, or set a default with amends context add --merchant")
			}
			return client.Merchant{}, err
		}
	}
	return s.AllMerchants(), nil
}

// Local is a moment on the merchant's calendar, with its offset; "" for none.
func (s *Session) Local(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(s.Zone).Format(time.RFC3339)
}
