package server

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	stdlog "log"
	"log/slog"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/network/callout"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/orders"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/server/tune"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

const (
	// maxHeader bounds a request's header: a token is the largest part of it.
	maxHeader = 16 << 10
	// drainExtra is how much longer than any request an orderly end waits for those
	// that were accepted.
	drainExtra = 5 * time.Second
	// leastMemory is enough for the service and a rebuild of its views beside it; with
	// 100,000 payouts they took some 400 MB.
	leastMemory = 512 << 20
)

// Options say what is served, where, and for whom.
type Options struct {
	Home    datadir.Home
	Open    node.Options // Watch is the service's own
	Config  *settings.Config
	Version string

	Listen    string
	Cert, Key string // files of TLS; none: plain HTTP
	NextPort  bool   // take the next port where somebody has this one
	Terminal  bool   // it was started at one, and ends with it
	// ClaimsAtListener enables claims with links to the address that is listened on, unless claims.url is set.
	ClaimsAtListener bool
	// OwnOrigins, if set, adds to panel.origins those of pages that Front serves at the address.
	OwnOrigins func(address string) []string

	Out           io.Writer // of traces that are printed
	Log           io.Writer
	ExportFormats map[string]func(bom bool) export.Format

	// Mount, if set, embeds the service in another program. That program keeps its signals, logger
	// and runtime settings, and serves the handler that Mount receives in place of Listen.
	Mount func(http.Handler)
	// OrderSource is that of an embedding program: see api.Options.
	OrderSource func(ctx context.Context, merchant, orderNo string) (*types.OrderFacts, error)
	// Front puts more in front of the API.
	Front func(s *Service, api http.Handler) (http.Handler, error)
	// Tell is called when requests are answered, and again after each Service.Reopen.
	Tell func(ctx context.Context, s *Service) error

	freeBytes func(dir string) (int64, error) // tests: see conditions.Source
}

// Service is a ledger that is served.
type Service struct {
	*node.Node
	Home    datadir.Home
	Orders  *orders.File
	Address string // the public address, or else the listener's, such as http://127.0.0.1:8787
	Events  string // where consumers of events connect, such as nats://127.0.0.1:4222; "" if nowhere

	// SetUpPath creates the link for the first administrator; see api.Server.SetUpPath.
	SetUpPath func(context.Context) (string, error)

	// Reopened is false for the first opening of the process; see Reopen.
	Reopened bool

	host        *host
	ring        *identity.Ring
	feedStopped func() error // nil without a feed

	conditions *conditions.Monitor
	notifiers  []*conditions.Notifier
	channels   conditions.Channels

	panelOrigins []string
	clock        clock.Clock // nil: the machine's
}

// Run serves until ctx ends, or a part of the node does.
func Run(ctx context.Context, o Options) (err error) {
	if !o.embedded() {
		var heed func()
		ctx, heed = endure(ctx, o.Terminal)
		defer heed()
	}
	if err := o.Check(); err != nil {
		return err
	}
	log := newPatientLog(o.Log)
	defer log.Close()
	if !o.embedded() {
		callout.SetLogger(slog.New(o.logHandler(log)))
		telemetry.LogErrors()
		go tune.Follow(ctx)
		o.warn()
	}
	listener, err := o.listen(ctx)
	if err != nil {
		return err
	}
	defer listener.Close()
	h := o.newHost(listener)
	defer h.close()
	if err := o.serveDomain(h); err != nil {
		return err
	}
	if o.embedded() {
		o.Mount(h.main.server.Handler)
	}
	go func() { h.ended <- fmt.Errorf("serve HTTP: %w", o.answer(h.main.server, listener)) }() // says that it is not ready, until it is
	for {
		err := o.serveLedger(ctx, h)
		stoppedWhileOpening := ctx.Err() != nil && errors.Is(err, context.Canceled)
		switch {
		case stoppedWhileOpening && (h.opened || !o.embedded()): // a program must learn that its ledger never opened
			return nil
		case !errors.Is(err, errReopen):
			return err
		}
		h.runBetween(ctx)
	}
}

// serveLedger opens the ledger and serves it, until the service ends or Service.Reopen is called.
// It works on a copy of the options, so that every opening starts from the same ones.
func (o Options) serveLedger(ctx context.Context, h *host) (err error) {
	process := ctx
	ctx, endOpening := context.WithCancel(ctx)
	accepting, endFeeds := context.WithCancel(context.WithoutCancel(ctx)) // outlasts a signal: see leaveBalancer
	stop := func() {
		endOpening()
		endFeeds()
	}
	defer stop()
	parts, err := o.observe(ctx)
	if err != nil {
		return err
	}
	defer func() { // after everything that makes spans
		drain, cancel := context.WithTimeout(context.WithoutCancel(ctx), drainExtra)
		defer cancel()
		if lost := parts.watch.Close(drain); lost != nil { // traces are no reason to end badly
			slog.Warn("tracing: shutdown failed", "error", lost)
		}
	}()
	listener := h.listener
	parts.conns, parts.accepting = h.conns, accepting
	o.Open.Watch, o.Open.Me = parts.watch, o.me(listener)
	o.Open.BacksUp = true // until continuousBackup has read the settings
	address := cmp.Or(o.Config.PublicURL(), o.address(listener))
	o.Open.Serves, o.Open.SandboxClaimURL, o.Open.PublicURL = true, address, o.Config.PublicURL()
	if o.ClaimsAtListener && o.Open.ClaimURL == "" {
		o.Open.ClaimURL = address
	}
	o.Open.Config, o.Open.Reopens, o.Open.Reopen = o.Config, h.applied, func() { h.request(nil) }
	o.Open.BackupHolder = h.backupHolder
	m, err := o.openWithSecrets(ctx)
	if err != nil {
		return err
	}
	defer func() {
		h.backupHolder = m.BackupGate.State().Holder
		switch failed := m.Close(); {
		case failed == nil:
		case errors.Is(err, errReopen): // a part may still be running
			err = failed
		default:
			err = errors.Join(err, failed)
		}
	}()
	if h.applied = m.Settings.Snapshot; m.Members != nil {
		if err := o.Check(); err != nil { // with the inherited settings
			return err
		}
	}
	service := &Service{Node: m, Home: o.Home, Address: address, Reopened: h.opened, host: h}
	service.panelOrigins, service.clock = o.Config.PanelOrigins(), o.Open.Clock
	if o.OwnOrigins != nil {
		service.panelOrigins = append(service.panelOrigins, o.OwnOrigins(address)...)
	}
	if err := h.keepCertificate(process, service); err != nil {
		return err
	}
	handler, err := o.assemble(ctx, service, parts)
	if err == nil {
		handler, err = o.serveClaimPages(service, handler, h)
	}
	if err == nil {
		m.Upgrade(ctx)
		err = h.open(o.Home, handler, parts.owned)
	}
	if err == nil {
		err = o.fetchStatements(service, parts.owned)
	}
	if err != nil {
		return err
	}
	bound, unbind := m.Bound(ctx)
	defer unbind()
	slog.Info("serving", "home", o.Home, "address", service.Address, "version", o.Version)
	if err := o.Tell(bound, service); err != nil {
		return err
	}
	select {
	case err = <-h.ended:
	case <-bound.Done():
		err = context.Cause(bound)
	case <-h.reopen:
		err = errReopen
	}
	if errors.Is(err, context.Canceled) && !o.embedded() { // an embedding program stops its own listener
		h.main.leaveBalancer(context.WithoutCancel(ctx), m.Members, listener)
	}
	// Accepted requests are answered; then the ledger is closed.
	drain, cancel := context.WithTimeout(context.WithoutCancel(ctx), o.Config.Duration("serve.request_timeout")+drainExtra)
	defer cancel()
	if errors.Is(err, errReopen) {
		h.pause(drain, stop)
		return err
	}
	if down := h.shutDown(drain, stop); down != nil {
		err = errors.Join(err, fmt.Errorf("drain in-flight requests: %w", down))
	}
	if errors.Is(err, context.Canceled) { // it was told to stop, and did
		slog.Info("stopped")
		return nil
	}
	return err
}

// warn says what is odd about the settings and the machine, and no reason not to serve.
func (o *Options) warn() {
	if memory := tune.Memory(); memory > 0 && memory < leastMemory {
		slog.Warn("low memory: the service may be killed", "mb", memory>>20, "needed_mb", leastMemory>>20)
	}
	if unknown := settings.Unknown(os.Environ()); len(unknown) > 0 {
		slog.Warn("unknown environment variables ignored", "names", strings.Join(unknown, " "))
	}
	if o.Config.File.Empty {
		slog.Warn("the settings file is empty; using defaults", "file", o.Config.File.Name)
	}
}

func (o *Options) address(l net.Listener) string {
	if _, idle := l.(*idleListener); idle {
		return "" // only the embedding program knows
	}
	if o.Cert != "" {
		return "https://" + l.Addr().String()
	}
	return "http://" + l.Addr().String()
}

// Check is what is wrong with the settings together, before anything is opened.
func (o *Options) Check() error {
	if (o.Cert == "") != (o.Key == "") {
		return problem.Usage("--tls-cert and --tls-key must be given together")
	}
	if err := o.overLoopback("--listen", o.Listen); err != nil {
		return err
	}
	if o.Cert != "" {
		if _, err := namedfile.KeyPair(o.Cert, o.Key); err != nil {
			return problem.Usage("load the TLS certificate: %v", err)
		}
	}
	if o.Config != nil {
		for _, l := range o.Config.File.Logins {
			if _, err := l.Secret(); err != nil {
				return problem.Usage("client_secret_file of identity provider %s: %v", l.Name, err)
			}
		}
		if _, err := o.backupBucket(); err != nil {
			return err
		}
		if err := o.checkPeer(); err != nil {
			return err
		}
		if err := o.checkClaimPages(); err != nil {
			return err
		}
		return o.checkNATS()
	}
	return nil
}

// overLoopback is an error if others could reach an address that has no TLS.
func (o *Options) overLoopback(flag, address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return problem.Usage("%s %s: must be HOST:PORT", flag, address)
	}
	if o.Cert == "" && !isLoopback(host) {
		return &problem.Problem{
			Exit: problem.ExitUsage, Code: "TLS_NEEDED", Message: flag + " " + address + " is not a loopback address",
			Why: "tokens and SMS codes would cross the network unencrypted",
			Try: "--tls-cert FILE --tls-key FILE, or a proxy with TLS in front of 127.0.0.1",
		}
	}
	return nil
}

func isLoopback(host string) bool {
	ip := net.ParseIP(host)
	return host == "localhost" || ip != nil && ip.IsLoopback()
}

// answer answers requests until the server is shut down.
func (o *Options) answer(srv *http.Server, l net.Listener) error {
	if o.Cert != "" {
		c := &renewedCert{cert: o.Cert, key: o.Key}
		if err := c.read(); err != nil {
			return err
		}
		srv.TLSConfig.GetCertificate = c.get
		return srv.ServeTLS(l, "", "")
	}
	return srv.Serve(l)
}

func (o *Options) httpServer(h http.Handler) *http.Server {
	return &http.Server{
		Handler: h, ReadHeaderTimeout: o.Config.Duration("serve.header_timeout"), IdleTimeout: o.Config.Duration("serve.idle_timeout"), MaxHeaderBytes: maxHeader,
		TLSConfig: &tls.Config{MinVersion: tls.VersionTLS12},
		ErrorLog:  errorLog(),
	}
}

// errorLog takes what net/http has to say of connections.
func errorLog() *stdlog.Logger { return slog.NewLogLogger(slog.Default().Handler(), slog.LevelInfo) }

// mostConnections leaves half of the files that the process may have open to the log,
// the views and whatever else it opens.
func mostConnections(files uint64) int {
	const unknown = 1_024 // what systems allow that say nothing
	if files == 0 {
		files = unknown
	}
	return int(min(files, 1<<20) / 2)
}
