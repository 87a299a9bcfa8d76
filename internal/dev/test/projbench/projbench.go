// Package projbench measures how fast views are built, and how late they are while events come in.
package projbench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
)

// Build brings views in an empty database up to the end of a log, as the first start
// after the database was deleted does, and tells how long it took: every event is
// read, decoded and applied, and all indexes are there at its end. Whoever wants
// processor time takes it around the call: nothing else runs in it.
func Build(ctx context.Context, store eventstore.Store, db *projections.DB, views []*projections.View) (time.Duration, error) {
	tail, err := store.Tail(ctx)
	if err != nil {
		return 0, err
	}
	began := time.Now()
	err = run(ctx, store, db, views, func(ctx context.Context, r *projections.Runner) error { return r.WaitFor(ctx, tail) })
	if err != nil {
		return 0, fmt.Errorf("build views: %w", err)
	}
	return time.Since(began), nil
}

// run keeps a runner at work while fn waits for something.
func run(ctx context.Context, store eventstore.Store, db *projections.DB, views []*projections.View, fn func(context.Context, *projections.Runner) error) error {
	r, err := projections.NewRunner(store, db, views, projections.RunnerOptions{})
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- r.Run(ctx)
		stop()
	}()
	err = fn(ctx, r)
	stop()
	return errors.Join(err, <-ended)
}

// Lags tell how long after an event was acknowledged the views showed it.
type Lags struct {
	P50, P99, Max time.Duration
	PerSecond     float64 // events that were really appended
}

// tick is how often events are appended and the views looked at.
const tick = time.Millisecond

// Lag appends the events of one log to an empty one, so many a second, while views
// follow it in an empty database, and tells how late they are.
func Lag(ctx context.Context, from, live eventstore.Store, db *projections.DB, views []*projections.View, perSecond int) (lags Lags, err error) {
	var writes []eventstore.Write
	for e, err := range from.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return lags, err
		}
		e.Event.Data, e.Event.Meta = slices.Clone(e.Event.Data), slices.Clone(e.Event.Meta)
		writes = append(writes, eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}})
	}
	err = run(ctx, live, db, views, func(ctx context.Context, r *projections.Runner) error {
		lags, err = measure(ctx, live, r, writes, perSecond)
		return err
	})
	return lags, err
}

// waiting is what was appended at one time and is not in all views yet.
type waiting struct {
	to eventstore.Position
	at time.Time
}

func measure(ctx context.Context, live eventstore.Store, r *projections.Runner, writes []eventstore.Write, perSecond int) (Lags, error) {
	var open []waiting
	var all []time.Duration
	began, sent := time.Now(), 0
	var over time.Duration
	for sent < len(writes) || len(open) > 0 {
		due := min(int(time.Since(began).Seconds()*float64(perSecond)), len(writes))
		if due > sent {
			to, err := appendAll(ctx, live, writes[sent:due])
			if err != nil {
				return Lags{}, err
			}
			open = append(open, waiting{to, time.Now()})
			if sent = due; sent == len(writes) {
				over = time.Since(began)
			}
		}
		status, err := r.Status(ctx)
		if err != nil {
			return Lags{}, err
		}
		now, least := time.Now(), status[0].Position
		for _, s := range status {
			least = min(least, s.Position)
		}
		for len(open) > 0 && open[0].to <= least {
			all, open = append(all, now.Sub(open[0].at)), open[1:]
		}
		select {
		case <-time.After(tick):
		case <-ctx.Done():
			return Lags{}, ctx.Err()
		}
	}
	if len(all) == 0 {
		return Lags{}, errors.New("measure the lag: the log is empty")
	}
	slices.Sort(all)
	return Lags{all[len(all)/2], all[len(all)*99/100], all[len(all)-1], float64(sent) / over.Seconds()}, nil
}

// appendAll appends writes, those of one stream in order, and tells the last position.
func appendAll(ctx context.Context, live eventstore.Store, writes []eventstore.Write) (last eventstore.Position, err error) {
	for _, res := range live.AppendBatch(ctx, joined(writes)) {
		if res.Err != nil {
			return 0, fmt.Errorf("append events: %w", res.Err)
		}
		last = max(last, res.Commit.Position)
	}
	return last, nil
}

// joined makes one write of those of the same stream.
func joined(writes []eventstore.Write) (out []eventstore.Write) {
	place := map[string]int{}
	for _, w := range writes {
		i, ok := place[w.Stream]
		if !ok {
			place[w.Stream] = len(out)
			out = append(out, w)
			continue
		}
		out[i].Events = append(out[i].Events, w.Events...)
	}
	return out
}
