package workers

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/rails"
)

const (
	// longest bounds a call whose asker does not say how long it waits.
	longest = 30 * time.Second
	// asking bounds one word with the service, and retryFirst and retryMax the pause after a
	// fault of the queue.
	asking               = 5 * time.Second
	retryFirst, retryMax = 100 * time.Millisecond, 5 * time.Second
)

// Work makes a rail's calls for the service until ctx ends; those under way are answered first.
// A queue that is away is waited for. Any number of workers may do it: each call goes to one of
// them, and none takes more than its limits let it begin.
func Work(ctx context.Context, bench Bench, r rails.Rail, l Limits, log *slog.Logger) {
	name := bench.NewName()
	log = log.With("worker", name)
	w := &worker{name: name, bench: bench, rail: r, log: log}
	stop := w.startHeartbeat()
	defer stop()
	places, faults, told := newGate(l), 0, map[string]bool{}
	var calls sync.WaitGroup
	for places.enter(ctx, false) == nil {
		id, done, err := bench.Take(ctx, r.Name())
		if err != nil {
			places.leave(false)
			if ctx.Err() != nil {
				break
			}
			if !told[err.Error()] { // the first one may not know its cause yet
				log.Warn("worker: cannot fetch jobs; retrying", "rail", r.Name(), "error", err)
				told[err.Error()] = true
			}
			_ = clock.Sleep(ctx, backoff.Keyed(r.Name(), faults, retryFirst, retryMax)) // the loop ends with ctx
			faults++
			continue
		}
		faults = 0
		clear(told)
		calls.Go(func() {
			defer places.leave(false)
			done(w.do(id))
		})
	}
	calls.Wait()
	log.Info("stopped", "rail", r.Name(), "calls", w.made.Load())
}

type worker struct {
	name  string
	bench Bench
	rail  rails.Rail
	log   *slog.Logger
	made  atomic.Int64
}

// do makes a call and reports what came of it; false where another worker should.
func (w *worker) do(id string) bool {
	q, err := w.take(id)
	if errors.Is(err, errGone) {
		return true // it was made
	}
	if err != nil {
		w.log.Warn("worker: cannot claim a job", "rail", w.rail.Name(), "error", err)
		return false
	}
	w.made.Add(1)
	ctx, cancel := context.WithTimeout(context.Background(), min(max(q.Within, 0), longest))
	defer cancel()
	a := w.call(ctx, &q)
	if a.Error != "" {
		w.log.Warn("worker: rail call failed", "rail", w.rail.Name(), "call", q.Call, "payout", q.Reference, "error", q.withoutPayee(a.Error))
	} else {
		w.log.Info("worker: rail call made", "rail", w.rail.Name(), "call", q.Call, "payout", q.Reference, "state", a.Result.State.String())
	}
	for attempt := 0; ; attempt++ {
		if _, err = w.say(ctx, said{ID: id, Answer: &a}); err == nil || ctx.Err() != nil {
			break
		}
		time.Sleep(backoff.Keyed(q.Reference, attempt, retryFirst, retryMax))
	}
	if err != nil { // who asked has given up, and asks the rail itself
		w.log.Warn("worker: cannot report a result", "rail", w.rail.Name(), "payout", q.Reference, "error", err)
	}
	return true
}

// take asks for a call.
func (w *worker) take(id string) (q question, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), asking)
	defer cancel()
	text, err := w.say(ctx, said{ID: id})
	if err != nil {
		return q, err
	}
	if err := json.Unmarshal(text, &q); err != nil {
		return q, fmt.Errorf("read a call: %w", err)
	}
	if q.Call == "" {
		return q, errGone
	}
	return q, nil
}

func (w *worker) say(ctx context.Context, word said) ([]byte, error) {
	word.Worker = w.name
	text, err := json.Marshal(word)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, asking)
	defer cancel()
	answer, err := w.bench.Say(ctx, addressOf(w.rail.Name(), word.ID), text)
	if errors.Is(err, nats.ErrNoResponders) { // that service has ended
		return w.bench.Say(ctx, w.rail.Name(), text)
	}
	return answer, err
}

func (w *worker) call(ctx context.Context, q *question) (a answer) {
	defer func() {
		if p := recover(); p != nil { // the rail's code is somebody else's
			w.log.Error("rail: panic", "rail", w.rail.Name(), "call", q.Call, "payout", q.Reference, "panic", q.withoutPayee(fmt.Sprint(p)))
			a = answer{Error: "the rail's code panicked at a worker"}
		}
	}()
	if err := rails.CheckSource(w.rail, q.Source); err != nil {
		return answerOf(rails.Result{}, fmt.Errorf("a worker's settings are not the service's: %w", err))
	}
	if q.Call == query || q.Call == pay && q.Again {
		result, err := w.rail.Query(ctx, q.Reference)
		if q.Call == query || err != nil || result.State != rails.NotFound {
			return answerOf(result, err)
		}
	}
	if q.Call != pay {
		return answer{Error: "unknown call: the worker and the service run different releases"}
	}
	return answerOf(w.rail.Pay(ctx, q.payment()))
}
