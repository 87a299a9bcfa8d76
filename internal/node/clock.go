package node

import (
	"context"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/node/clockwatch"
	"github.com/amends-ledger/amends/internal/storage/bucket"
)

// guardClock sets m.Clock. Without a data directory nothing is remembered or compared.
func (m *Node) guardClock(ctx context.Context, p Place) error {
	if _, real := p.Clock.(clock.Real); real && p.Elapsed == nil {
		p.Elapsed = clock.Monotonic()
	}
	last, tail, err := datadir.LastRecorded(ctx, m.Store)
	if err != nil {
		return err
	}
	if p.ClockHome != "" {
		m.ClockWatch = clockwatch.New(clockwatch.Options{
			Home: p.ClockHome, Clock: p.Clock, Elapsed: p.Elapsed, LastRecorded: last, Tail: tail, Cluster: m.Store.Caps().Shared,
			References: func(ctx context.Context) []clockwatch.Reference { return m.otherClocks(ctx, p) },
			Correct:    func(ctx context.Context) error { return m.Ledger.CorrectTime(ctx) },
		})
		m.Clock = m.ClockWatch.Check
		return nil
	}
	o := clock.GuardOptions{Clock: p.Clock, Elapsed: p.Elapsed}
	if p.Confirmed != nil {
		o.Confirmed = func() string { return p.Confirmed().ID }
	}
	guard := clock.NewGuard(o)
	guard.Behind(last)
	m.Clock = guard.Check
	return nil
}

func (m *Node) otherClocks(ctx context.Context, p Place) (all []clockwatch.Reference) {
	if _, real := p.Clock.(clock.Real); !real {
		return nil
	}
	if m.shared != nil && m.Store.Caps().Shared { // a single node's database is often on its own machine
		all = append(all, clockwatch.Database(m.shared))
	}
	if recovery, err := m.Ledger.Recovery(ctx); err != nil || recovery.Active { // a drill calls nobody
		return all
	}
	for _, l := range m.Connected.all {
		if address := l.RailAddress(); address != "" && !l.Closed {
			all = append(all, clockwatch.Server(l.Client().Transport, address))
		}
	}
	destination, _ := m.BackupDestination(ctx, p.Config) // starting the backup reports it
	if transport, address := bucket.Server(destination.To); address != "" {
		all = append(all, clockwatch.Server(transport, address))
	}
	return all
}

// expiryPoll is how often the timers look whether the clock was vouched for.
const expiryPoll = 500 * time.Millisecond

// checkExpiry is ledger.Options.ExpiryGuard. Only real payouts need a verified clock.
func (m *Node) checkExpiry() error {
	if m.ClockWatch == nil || len(m.Connected.all) == 0 {
		return nil
	}
	return m.ClockWatch.CheckVerified()
}

// AfterClockCheck spares the timers their retries while the ledger refuses to expire payouts.
func (m *Node) AfterClockCheck(run func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		for m.checkExpiry() != nil {
			if err := clock.Sleep(ctx, expiryPoll); err != nil {
				return err
			}
		}
		return run(ctx)
	}
}
