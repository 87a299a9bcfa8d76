package conditions

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

// checkEvery is the time between two rounds of checks.
const checkEvery = 5 * time.Second

// Monitor keeps checking a service. It is safe for concurrent use.
type Monitor struct {
	source  *Source
	journal *Journal
	clock   clock.Clock

	round   sync.Mutex          // so that an older round never overwrites a newer one
	seen    eventstore.Position // the log's end at the last round
	recheck map[string]chan struct{}

	mu    sync.Mutex
	found [][]Finding // of the last round, in the order of Table
}

// NewMonitor returns a monitor that is ready to Run. source must have a node.
func NewMonitor(source *Source) *Monitor {
	m := source.Node
	journal := NewJournal(source.Home.Cursor(journalName), m.Time)
	if m.Members != nil {
		journal.Shared = func(ctx context.Context, change func([]byte, time.Time) []byte) error {
			return m.UpdateShared(ctx, journalName, change)
		}
		journal.Rank = m.Rank
	}
	return &Monitor{source: source, journal: journal, clock: m.Time, found: make([][]Finding, len(Table)), recheck: newRechecks()}
}

// Journal has what the monitor has found, for the notifications.
func (m *Monitor) Journal() *Journal { return m.journal }

// Run makes rounds until ctx ends.
func (m *Monitor) Run(ctx context.Context) error {
	for {
		began := m.clock.Now()
		m.Round(ctx)
		if err := clock.Pause(ctx, m.clock, began, checkEvery); err != nil {
			return err
		}
	}
}

// Round runs all checks, and records their findings.
func (m *Monitor) Round(ctx context.Context) {
	m.round.Lock()
	defer m.round.Unlock()
	results := m.source.checkAll(ctx)
	if ctx.Err() != nil { // the checks were interrupted, and nothing is wrong
		return
	}
	m.mu.Lock()
	for i, r := range results {
		if r.err == nil {
			m.found[i] = r.found
		}
	}
	all := slices.Concat(m.found...)
	m.mu.Unlock()
	m.journal.Observe(ctx, all)
	m.signalRechecks(ctx, all)
}

// Check runs all checks now, and adds what only other nodes know.
func (m *Monitor) Check(ctx context.Context) []Finding {
	_, _ = m.source.Node.Settings.Unapplied() // several checks read its result; settingsUnapplied reports its error
	return m.withOthers(m.source.Check(ctx))
}

// latest is Check for frequent callers: the findings of slow checks are those of the last round.
func (m *Monitor) latest(ctx context.Context) []Finding {
	m.mu.Lock()
	found := slices.Clone(m.found)
	m.mu.Unlock()
	for i, r := range Table {
		if !r.instant {
			continue
		}
		if now := m.source.check(ctx, r); now.err == nil {
			found[i] = now.found
		}
	}
	return m.withOthers(slices.Concat(found...))
}

func (m *Monitor) withOthers(own []Finding) []Finding {
	for _, other := range m.journal.Others() {
		if !slices.ContainsFunc(own, func(f Finding) bool { return f.key() == other.key() }) {
			own = append(own, other)
		}
	}
	return own
}

// ForStaff lists what the users of a merchant see, or for "" those of all merchants. It has no
// details, which may concern other merchants.
func (m *Monitor) ForStaff(ctx context.Context, merchant string) (all []types.Condition) {
	for _, f := range m.latest(ctx) {
		if !Named(f.Name).ForStaff() || f.Early || !m.affects(&f, merchant) {
			continue
		}
		c := f.Condition()
		c.Subject, c.Detail, c.Fix = "", "", ""
		if !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

func (m *Monitor) affects(f *Finding, merchant string) bool {
	switch {
	case merchant == "":
		return true
	case len(f.Merchants) > 0:
		return slices.Contains(f.Merchants, merchant)
	}
	return f.Rail == "" || m.source.Node.MayUse(merchant, f.Rail)
}

var metric = prometheus.NewDesc("amends_condition",
	"1 while a condition is present, otherwise 0. See the reference of conditions.", []string{"condition", "severity", "stops"}, nil)

// Describe implements prometheus.Collector.
func (m *Monitor) Describe(out chan<- *prometheus.Desc) { out <- metric }

// Collect implements prometheus.Collector.
func (m *Monitor) Collect(out chan<- prometheus.Metric) {
	present := map[string]float64{}
	for _, f := range m.latest(context.Background()) {
		present[f.Name] = 1
	}
	for _, r := range Table {
		out <- prometheus.MustNewConstMetric(metric, prometheus.GaugeValue, present[r.Name], r.Name, r.Severity(), r.Stops)
	}
}
