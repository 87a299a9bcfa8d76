package server

import (
	"context"
	"io/fs"
	"path/filepath"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/network/limit"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// gauges are the machine's figures, read when they are asked for.
type gauges struct {
	m     *node.Node
	home  datadir.Home
	gate  *limit.Gate
	conns *limit.Connections

	version string // of the program

	mu      sync.Mutex
	measure time.Time // when the log's size was measured last
	bytes   float64
}

var (
	buildInfo     = prometheus.NewDesc("amends_build_info", "Always 1; the label is the program's version.", []string{"version"}, nil)
	appendedTotal = prometheus.NewDesc("amends_events_appended_total", "Events that this process appended.", nil, nil)
	nodes         = prometheus.NewDesc("amends_nodes", "Active nodes that this node sees, including itself; 1 if the store does not support several nodes.", nil, nil)
	queued        = prometheus.NewDesc("amends_queue_commands", "Commands waiting to be processed.", nil, nil)
	tailPosition  = prometheus.NewDesc("amends_log_position", "Position of the last durable event.", nil, nil)
	logPoisoned   = prometheus.NewDesc("amends_log_failed", "1 if the log has failed and accepts no more writes.", nil, nil)
	clockJumped   = prometheus.NewDesc("amends_clock_jumped", "1 if commands are suspended because the system clock jumped or is behind the log.", nil, nil)
	recoveryMode  = prometheus.NewDesc("amends_recovery_mode", "1 if the ledger was restored and sends nothing until amends recover --resume.", nil, nil)
	logBytes      = prometheus.NewDesc("amends_log_bytes", "Size of the log's files in bytes, measured once a minute.", nil, nil)
	diskFree      = prometheus.NewDesc("amends_disk_free_bytes", "Free bytes on the file system of the data directory.", nil, nil)
	viewPosition  = prometheus.NewDesc("amends_view_position", "Position of the last event applied to a view.", []string{"view"}, nil)
	viewLag       = prometheus.NewDesc("amends_view_lag_events", "Lag of a view behind the log, in events.", []string{"view"}, nil)
	viewLagTime   = prometheus.NewDesc("amends_view_lag_seconds", "Age of the last event applied to a view; 0 if the view is up to date.", []string{"view"}, nil)
	viewStopped   = prometheus.NewDesc("amends_view_stopped", "1 if a view stopped at an event that it cannot apply.", []string{"view"}, nil)
	workLag       = prometheus.NewDesc("amends_dispatcher_lag_events", "Events that a dispatcher has not read yet.", []string{"dispatcher"}, nil)
	workOpen      = prometheus.NewDesc("amends_dispatcher_open", "Jobs of a dispatcher that are queued, running or waiting for a retry.", []string{"dispatcher"}, nil)
	openPayouts   = prometheus.NewDesc("amends_open_payouts", "Open payouts: before_rail (waiting for a code, an approval or submission), at_rail (authorised, not yet final) or held_back (arrears or a suspended service).", []string{"state"}, nil)
	awaitingPayee = prometheus.NewDesc("amends_payouts_awaiting_customer", "Payouts at a rail that are waiting for the customer to confirm.", nil, nil)
	unpaidPayouts = prometheus.NewDesc("amends_unpaid_payouts", "Payouts whose customer is still unpaid, at all merchants. Every node reports the whole ledger.", nil, nil)
	unpaidAge     = prometheus.NewDesc("amends_unpaid_oldest_seconds", "Time since the oldest unpaid payout became unpaid; 0 if there is none.", nil, nil)
	railTrouble   = prometheus.NewDesc("amends_rail_trouble", "1 if a rail needs operator action, such as funds, a key or a contract. See the log or amends rails ls.", []string{"rail"}, nil)
	railWorkers   = prometheus.NewDesc("amends_rail_workers", "Payout workers that serve a rail. Every node reports all that share its NATS server.", []string{"rail"}, nil)
	inFlight      = prometheus.NewDesc("amends_http_in_flight", "Requests in flight, excluding event feeds.", nil, nil)
	waiting       = prometheus.NewDesc("amends_http_waiting", "Requests waiting in the queue.", nil, nil)
	connections   = prometheus.NewDesc("amends_http_connections", "Open connections.", nil, nil)
	connsClosed   = prometheus.NewDesc("amends_http_connections_closed_total", "Idle connections closed because of the connection limit.", nil, nil)
	shed          = prometheus.NewDesc("amends_http_shed_total", "Requests rejected because of overload.", nil, nil)
)

// Describe implements prometheus.Collector.
func (g *gauges) Describe(out chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{
		buildInfo, appendedTotal, nodes, queued, tailPosition, logPoisoned, clockJumped, recoveryMode, logBytes, diskFree, viewPosition, viewLag, viewLagTime, viewStopped,
		workLag, workOpen, openPayouts, awaitingPayee, unpaidPayouts, unpaidAge, railTrouble, railWorkers, inFlight, waiting, shed, connections, connsClosed,
	} {
		out <- d
	}
}

const (
	// scrapeTimeout bounds what a scrape asks of the views.
	scrapeTimeout = 2 * time.Second
	// measureEvery is how often the log's files are counted: there may be thousands.
	measureEvery = time.Minute
)

// Collect implements prometheus.Collector.
func (g *gauges) Collect(out chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	gauge := func(d *prometheus.Desc, v float64, labels ...string) {
		out <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, labels...)
	}
	total := func(d *prometheus.Desc, v float64) {
		out <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, v)
	}
	gauge(buildInfo, 1, g.version)
	total(appendedTotal, float64(g.m.Ledger.Appended()))
	gauge(nodes, float64(max(1, len(g.m.Members.Live()))))
	gauge(queued, float64(g.m.Ledger.Waiting()))
	gauge(logPoisoned, one(g.m.Store.Err() != nil))
	gauge(clockJumped, one(g.m.Clock() != nil))
	if state, err := g.m.Ledger.Recovery(ctx); err == nil {
		gauge(recoveryMode, one(state.Active))
	}
	gauge(logBytes, g.logSize())
	if free, err := node.FreeBytes(string(g.home)); err == nil {
		gauge(diskFree, float64(free))
	}
	stats := g.gate.Stats()
	gauge(inFlight, float64(stats.InFlight))
	gauge(waiting, float64(stats.Waiting))
	total(shed, float64(stats.Shed))
	open, closed := g.conns.Stats()
	gauge(connections, float64(open))
	total(connsClosed, float64(closed))
	if tail, err := g.m.Unchecked.Tail(ctx); err == nil {
		gauge(tailPosition, float64(tail))
		g.dispatchers(gauge, tail)
	}
	for rail, trouble := range g.m.Troubles() {
		gauge(railTrouble, one(trouble != ""), rail)
	}
	for _, rail := range g.m.SharedRails() {
		gauge(railWorkers, float64(len(rail.Workers())), rail.Name())
	}
	views := workflow.Reader{Store: g.m.Store, Views: g.m.DB, Runner: g.m.Runner}
	defer g.unpaid(ctx, views, gauge) // last, so that a slow query cannot cost the state of the views
	all, err := g.m.ViewStatus(ctx)
	if err != nil {
		return // the scrape has the rest
	}
	for _, s := range all {
		gauge(viewPosition, float64(s.Position), s.View)
		gauge(viewLag, float64(s.Lag()), s.View)
		gauge(viewLagTime, s.Behind.Seconds(), s.View)
		gauge(viewStopped, one(s.State == projections.Stopped), s.View)
	}
}

// unpaid reads the records view, which has the whole ledger on every node. While that is behind or
// cannot be read, the metrics are absent rather than too low.
func (g *gauges) unpaid(ctx context.Context, views workflow.Reader, gauge func(*prometheus.Desc, float64, ...string)) {
	if err := views.WaitForTail(ctx, records.Name); err != nil {
		return
	}
	now := g.m.Time.Now()
	count, oldest, err := records.CountUnpaid(ctx, views.Views, records.Filter{Now: now})
	if err != nil {
		return
	}
	var age time.Duration
	if count > 0 {
		age = max(0, now.Sub(oldest))
	}
	gauge(unpaidPayouts, float64(count))
	gauge(unpaidAge, age.Seconds())
}

// dispatchers tells how far each is. They hold the payouts that are open.
func (g *gauges) dispatchers(gauge func(*prometheus.Desc, float64, ...string), tail eventstore.Position) {
	for _, f := range g.m.Followers {
		if !g.m.AtWork(f) {
			continue
		}
		s := f.Stats()
		gauge(workLag, float64(g.m.Store.Caps().Between(s.Position, tail)), f.Name)
		gauge(workOpen, float64(s.Active), f.Name)
		switch f.Name {
		case "timers":
			gauge(openPayouts, float64(s.Active+s.Parked), "before_rail")
		case "rails":
			gauge(openPayouts, float64(s.Active), "at_rail")
			gauge(openPayouts, float64(s.Parked), "held_back")
			gauge(awaitingPayee, float64(g.m.Payer.Confirming()))
		}
	}
}

func (g *gauges) logSize() float64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.measure.IsZero() && time.Since(g.measure) < measureEvery {
		return g.bytes
	}
	var sum float64
	_ = filepath.WalkDir(g.home.Log(), func(_ string, d fs.DirEntry, err error) error { // what goes meanwhile is not counted
		if err == nil && d.Type().IsRegular() {
			if info, err := d.Info(); err == nil {
				sum += float64(info.Size())
			}
		}
		return nil
	})
	g.bytes, g.measure = sum, time.Now()
	return sum
}

func one(yes bool) float64 {
	if yes {
		return 1
	}
	return 0
}
