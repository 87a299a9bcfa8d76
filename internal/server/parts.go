package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/audit/witness"
	"github.com/amends-ledger/amends/internal/auth/identity"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/health/doctor"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/receipts"
	"github.com/amends-ledger/amends/internal/node/simulated"
	"github.com/amends-ledger/amends/internal/payout/timers"
	"github.com/amends-ledger/amends/internal/policy/agreement"
	"github.com/amends-ledger/amends/internal/problem"
)

// parts are what the service has beside the node.
type parts struct {
	metrics *prometheus.Registry
	watch   *telemetry.Telemetry
	conns   *limit.Connections
	owned   http.Handler // the API for who has the folder

	accepting context.Context // ends when new requests are no longer accepted
}

// observe sets up metrics and traces.
func (o *Options) observe(ctx context.Context) (*parts, error) {
	sample, err := strconv.ParseFloat(o.Config.Text("trace.sample"), 64)
	if err != nil {
		return nil, problem.Usage("trace.sample: %v", err)
	}
	p := &parts{metrics: prometheus.NewRegistry()}
	p.watch, err = telemetry.New(ctx, telemetry.Options{
		Registry: p.metrics, Exporter: o.Config.Text("trace.exporter"), Endpoint: o.Config.Text("trace.endpoint"), Sample: sample,
		Out: o.Out, Version: o.Version,
	})
	if err != nil {
		return nil, err
	}
	p.watch.Outages().Restore(telemetry.Files{Own: o.Home.Cursor(telemetry.OutagesCursor), SMSTest: o.Home.Cursor(telemetry.SMSTestCursor)})
	return p, nil
}

// logHandler writes the log as the settings say.
func (o *Options) logHandler(w io.Writer) slog.Handler {
	var level slog.Level
	if err := level.UnmarshalText([]byte(o.Config.Text("log.level"))); err != nil {
		panic("amends: setting log.level was not checked: " + err.Error())
	}
	how := &slog.HandlerOptions{Level: level}
	if o.Config.Text("log.format") == "json" {
		return telemetry.Logs(slog.NewJSONHandler(w, how))
	}
	return telemetry.Logs(slog.NewTextHandler(w, how))
}

// assemble puts together what answers requests.
func (o *Options) assemble(ctx context.Context, s *Service, p *parts) (http.Handler, error) {
	h, m := s.Home, s.Node
	wall := m.Time
	var err error
	if s.Orders, err = m.OpenOrders(ctx, h); err != nil {
		return nil, err
	}
	if h.LostKeys() {
		slog.Warn(datadir.KeysLost)
	}
	ring, err := m.OpenRing(ctx, h, wall)
	if err != nil {
		return nil, err
	}
	if err := m.RevokeRestoredTokens(ctx, ring); err != nil {
		return nil, err
	}
	s.ring = ring
	providers := o.Config.File.Providers
	tokens, err := identity.NewVerifier(identity.Options{Ring: ring, Providers: providers, Clock: wall})
	if err != nil {
		return nil, err
	}
	guard, err := m.OpenFactors(ctx, h, wall)
	if err != nil {
		return nil, err
	}
	if err := noneLost(ctx, guard); err != nil {
		return nil, err
	}
	due := timers.Options{
		Ledger: m.Ledger, Store: m.Store, Keeper: follow.File(filepath.Join(h.Cursors(), "timers.cursor")), Clock: wall, Log: slog.Default(),
	}
	if mine := m.Mine(); mine != nil {
		due.Mine = timers.OwnerFunc(mine)
	}
	clocked := timers.New(due)
	m.Follow("timers", m.AfterRecovery(m.AfterClockCheck(clocked.Run)), clocked.Stats)
	gate := limit.NewGate(o.Config.Count("gate.in_flight"), o.Config.Count("gate.waiting"), o.Config.Duration("gate.wait"))
	p.metrics.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}),
		&gauges{m: m, home: h, gate: gate, conns: p.conns, version: o.Version})
	hooks, err := o.webhooks(ctx, m, h, ring, wall)
	if err != nil {
		return nil, err
	}
	panel, err := o.witnesses(m, h, p.metrics)
	if err != nil {
		return nil, err
	}
	if err := o.continuousBackup(ctx, m, h, p.metrics); err != nil {
		return nil, err
	}
	parts := partsOf(m, h, wall, &s.channels)
	if parts.Cluster, err = openCluster(ctx, m, h); err != nil {
		return nil, err
	}
	parts.Witnesses, parts.PublicURL, parts.ListenURL = panel, o.Config.PublicURL(), o.address(s.host.listener)
	parts.PanelOrigins = s.panelOrigins
	expiring := &conditions.Tokens{Verifier: tokens, Ring: ring, Clock: wall}
	parts.Orders, parts.Tokens, parts.Factors, parts.StepUp = s.Orders, expiring, guard, ring.StepUp
	parts.Users = func(ctx context.Context) (api.UserStores, error) {
		stores, err := m.OpenUsers(ctx, h, ring)
		return api.UserStores(stores), err
	}
	parts.Limits, parts.Gate, parts.Metrics, parts.Behind, parts.Webhooks = limit.New(o.rates()), gate, p.metrics, m.Behind, hooks
	m.TolerateElections()
	parts.Ready = func(ctx context.Context) []types.Check {
		return slices.Concat(m.Ready(ctx), s.feedReady(), providersReady(ctx, providers))
	}
	p.metrics.MustRegister(healthGauges{m: m, home: h, ready: parts.Ready, hooks: hooks})
	parts.Log, parts.Version, parts.Timeout = slog.Default(), o.Version, o.Config.Duration("serve.request_timeout")
	parts.ExportFormats, parts.OrderSource, parts.Shop = o.ExportFormats, o.OrderSource, shopsOf(m)
	parts.Upkeep.CheckupIn = func(ctx context.Context, lang string) types.Checkup {
		return doctor.Language(lang).Served(ctx, m, h, wall.Now(), s.conditions.Check(ctx))
	}
	parts.Upkeep.DiskFull = p.watch.Outages().NoteFull
	parts.Upkeep.Connections = &connector{Service: s, config: o.Config}
	parts.Upkeep.Health = func(ctx context.Context) (types.Health, error) {
		return s.health(ctx, hooks, o.Version, wall.Now()), nil
	}
	parts.Upkeep.Copy = func(ctx context.Context, views bool) (string, error) {
		name, err := m.Backups(h).FreezeWithin(ctx, views && o.Open.Views == "")
		return name, problem.Saying(err)
	}
	parts.Upkeep.Backfill = func(ctx context.Context, plan types.Backfill, told func(done, of int)) (json.RawMessage, error) {
		result, err := m.FillFrom(ctx, h, plan, told)
		return result, problem.Saying(err)
	}
	if err := h.NoteProgram(o.program()); err != nil {
		return nil, err
	}
	server := api.New(parts)
	m.OrdersReady()
	if err := repeatErasures(ctx, m, server); err != nil {
		return nil, errors.Join(err, server.Close())
	}
	o.retention(m, server, wall)
	refetchOrders(m, h, server, wall)
	s.SetUpPath = server.SetUpPath
	p.owned = p.watch.HTTP(server.Owned())
	m.AtEnd("exports", server.Close)
	feed := o.feed(s, server, p.metrics)
	o.watchConditions(s, &conditions.Source{
		Orders: s.Orders, Calls: p.watch.Outages(), Tokens: expiring, Channels: &s.channels, Ready: parts.Ready,
		Feed:     feed,
		Webhooks: func() (*webhooks.Sender, bool) { return hooks, m.Members.Mine(webhooksPart) },
	}, p.metrics)
	s.tellPeople(o.Config.PublicURL())
	o.detectors(m, h)
	m.StartOne("receipts", m.AfterRecovery(func(ctx context.Context) error { return m.Receipts(h).Run(ctx, m.Cursor(h, receipts.Cursor)) }))
	p.metrics.MustRegister(fundsGauges{m.Funds(h)})
	if len(m.Funds(h).Accounts) > 0 {
		began := wall.Now() // a test may move its clock before the goroutine runs
		recheck := s.conditions.Recheck(conditions.FundsShort)
		m.StartOne("funds check", m.AfterRecovery(func(ctx context.Context) error { return m.Funds(h).Run(ctx, began, recheck) }))
	}
	m.Start("event index", m.Index.Run)
	context.AfterFunc(p.accepting, server.Drain) // feeds last for minutes; an orderly end does not wait for them
	door := forwarding(m.Members, tokens, peerPatience, p.watch.HTTP(server))
	if o.Front == nil {
		return door, nil
	}
	return o.Front(s, door)
}

// repeatErasures waits for the views without a time limit, so it must end if they fail.
func repeatErasures(ctx context.Context, m *node.Node, server *api.Server) error {
	ctx, unbind := m.Bound(ctx)
	defer unbind()
	if err := server.RepeatErasures(ctx); err != nil {
		return cmp.Or(m.Failure(), err)
	}
	return nil
}

// openCluster opens what the APIs of all nodes share; nil if there can be no other node.
func openCluster(ctx context.Context, m *node.Node, h datadir.Home) (*api.Cluster, error) {
	if m.Members == nil {
		return nil, nil
	}
	secrets, err := h.ReadSecrets()
	if err != nil {
		return nil, err
	}
	return api.OpenCluster(ctx, m.Shared(), secrets.Vault)
}

// partsOf are the parts of a node that its API works with, wherever it is. Queries read the log
// through Index. Store is unchecked, so that people can log in and open Health while the log is behind.
func partsOf(m *node.Node, h datadir.Home, wall clock.Clock, channels *conditions.Channels) api.Options {
	o := api.Options{
		Ledger: m.Ledger, Past: m.Past, Store: m.Unchecked, Index: m.Index, Views: m.DB, Runner: m.Runner, Vault: m.Vault, Rails: m.Rails, Rail: m.Connected.Rail, Texted: simulated.Inbox{Book: m.Book}.Texted, Sandbox: m.Live.Sandbox,
		Exports: filepath.Join(string(h), "exports"), Jumped: m.Clock, Clock: wall, Checkpoints: m.Checkpoints, Agreements: agreement.New(os.DirFS(filepath.Join(string(h), "agreements"))),
	}
	o.StatementFiles, o.StatementKey, o.SyncFiles = h.StatementFiles(), m.StatementKey, m.SyncFiles
	o.Projections = m.ViewStatus
	o.Attachments, o.FetchReceipt = m.Attachments, m.Receipts(h).Fetch
	o.Readers = func(name string) follow.Keeper { return m.Cursor(h, name) }
	o.LastErasure = h.LastErasure()
	if db := m.Shared(); db != nil {
		o.ErasureLock = func(ctx context.Context) (func(), error) { return db.Hold(ctx, "erasure") }
	}
	o.RequireUpgrade = m.Level.Require
	o.Moves, o.Chart = h.Moves(m.Store), h.Path(datadir.ChartFile)
	if m.Claims != nil {
		o.ClaimURL = m.Claims.URL
	}
	if texts, ok := m.Texts(); ok {
		o.Texts = texts
	}
	o.Simulated, o.PayeeKinds, o.PayoutRouter = m.Simulated, m.PayeeKinds, m.PayoutRouter()
	o.Upkeep = api.Upkeep{CancelAtRail: m.CancelAtRail, VoidTests: m.VoidTests, Messaging: messaging{m, h, channels}}
	o.Upkeep.TryRails = func(ctx context.Context, rail string) ([]types.RailTrial, error) { return m.TryRails(ctx, h, rail) }
	o.Upkeep.Funds, o.Upkeep.CheckFunds = m.Funds(h).Last, m.Funds(h).Check
	o.Upkeep.SameAccount = func(rail string) []string { return node.SameAccount(h, rail) }
	if m.Demo != nil {
		o.Upkeep.DemoRail = simulated.Rail{Bank: m.Demo}
	}
	if m.Checkpoints != nil {
		o.Countersigned = func() (audit.Checkpoint, bool, error) {
			return witness.Read(nil, h.Checkpoints(), m.Checkpoints.Key().Public)
		}
	}
	if m.Sender != nil {
		o.NextSend, o.SendVerdict = m.Sender.NextSend, m.Sender.SendVerdict
		o.Due = func(ctx context.Context, merchant string) error {
			if !m.Advances(merchant) {
				return nil
			}
			_, err := timers.FireDue(ctx, m.Ledger, merchant, wall.Now())
			return err
		}
	}
	return o
}

// noneLost is an error if an owner has a second factor whose record was lost: it would
// count for nothing.
func noneLost(ctx context.Context, guard *totp.Guard) error {
	lost, err := guard.Lost(ctx)
	if err != nil || len(lost) == 0 {
		return err
	}
	return fmt.Errorf("%w: affects %s", totp.ErrLost, datadir.SomeOf(lost))
}

// providersReady tells which identity providers' tokens can be checked.
func providersReady(ctx context.Context, providers []*identity.Provider) (checks []types.Check) {
	for _, p := range providers {
		c := types.Check{Name: "identity provider " + p.Name(), OK: true}
		if err := p.Ready(ctx); err != nil {
			c = types.Check{Name: c.Name, Detail: fmt.Sprintf("%v", err)}
		}
		checks = append(checks, c)
	}
	return checks
}
