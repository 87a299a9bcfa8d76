package conditions

import (
	"context"
	"log/slog"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
)

// Some conditions are the stored result of a job that runs hourly. When the log shows that somebody may
// have removed the cause, that job runs again at once.

// Recheck signals when the job behind a condition should run again. Every node signals its own job, so
// it does not matter which of them runs it.
func (m *Monitor) Recheck(condition string) <-chan struct{} { return m.recheck[condition] }

func newRechecks() map[string]chan struct{} {
	all := map[string]chan struct{}{}
	for _, r := range Table {
		if r.fixedBy != nil {
			all[r.Name] = make(chan struct{}, 1)
		}
	}
	return all
}

// signalRechecks reads the events since the last round, but only for a condition that is present.
func (m *Monitor) signalRechecks(ctx context.Context, found []Finding) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	tail, err := m.source.Store.Tail(ctx)
	if err != nil { // logUnavailable reports it
		return
	}
	since := m.seen
	m.seen = tail
	if since == 0 || since == tail {
		return
	}
	for name, signal := range m.recheck {
		present := slices.ContainsFunc(found, func(f Finding) bool { return f.Name == name })
		if !present || !m.happened(ctx, since, Named(name).fixedBy) {
			continue
		}
		select {
		case signal <- struct{}{}:
		default: // the job has yet to take the last signal
		}
	}
}

func (m *Monitor) happened(ctx context.Context, after eventstore.Position, types []string) bool {
	for _, err := range m.source.Store.ReadAll(ctx, after, eventstore.Filter{Types: types}, 1) {
		if err != nil {
			slog.Debug("conditions: cannot read the latest events; the next scheduled check will tell", "error", err)
		}
		return err == nil
	}
	return false
}
