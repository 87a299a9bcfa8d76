// Package remotelog has the append and read loops of the event stores that run on other machines.
// A store supplies the requests to its server.
package remotelog

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

// maxLostRaces limits how often a run is retried because another writer was first.
const maxLostRaces = 100

// Run is the writes of a batch to one stream, in order.
type Run struct {
	Stream  string
	Writes  []*eventstore.Write
	Results []*eventstore.Result
	Done    int // the writes before this index have their results
	Sent    int // the writes before this index may have been stored by a request that got no response
}

// AppendBatch validates ws, groups the valid writes by stream, and has store fill in their results.
// Closing life waits for store.
func AppendBatch(ctx context.Context, life *distant.Life, ws []eventstore.Write, store func([]*Run)) []eventstore.Result {
	results := make([]eventstore.Result, len(ws))
	streams := map[string]*Run{}
	var runs []*Run
	invalid := false
	for i := range ws {
		results[i].Err = ws[i].Validate()
		if results[i].Err == nil && invalid && eventstore.Baseless(ws, results, i) {
			results[i].Err = baseless(&ws[i], -1)
		}
		if results[i].Err != nil {
			invalid = true
			continue
		}
		r := streams[ws[i].Stream]
		if r == nil {
			r = &Run{Stream: ws[i].Stream}
			streams[r.Stream] = r
			runs = append(runs, r)
		}
		r.Writes, r.Results = append(r.Writes, &ws[i]), append(r.Results, &results[i])
	}
	if len(runs) == 0 {
		return results
	}
	if err := life.Enter(ctx); err != nil {
		for _, r := range runs {
			r.Fail(len(r.Writes), err)
		}
		return results
	}
	defer life.Leave()
	store(runs)
	return results
}

// baseless is the error of a write whose predecessor in the batch was not stored.
func baseless(w *eventstore.Write, head int64) error {
	return &eventstore.Conflict{Stream: w.Stream, Expected: w.Expect, Actual: head}
}

// Each calls do for the unfinished runs, at most limit at a time.
func Each(runs []*Run, limit int, do func(*Run)) {
	if len(runs) == 1 {
		do(runs[0])
		return
	}
	var wg sync.WaitGroup
	slots := make(chan struct{}, limit)
	for _, r := range runs {
		if r.Done == len(r.Writes) {
			continue
		}
		slots <- struct{}{}
		wg.Go(func() {
			do(r)
			<-slots
		})
	}
	wg.Wait()
}

// Fail finishes the writes from Done up to end with err.
func (r *Run) Fail(end int, err error) {
	for ; r.Done < end; r.Done++ {
		if c := (*eventstore.Conflict)(nil); errors.As(err, &c) {
			r.Results[r.Done].Err = err
		} else {
			r.Results[r.Done].Err = fmt.Errorf("append to %s: %w", r.Stream, err)
		}
	}
}

// Attempt is the result of Writer.Write.
type Attempt int

const (
	Stored   Attempt = iota // the next writes are stored, and Done has moved past them
	Rejected                // they have failed, and Done has moved past them; later ones may succeed
	Misfit                  // the next write does not follow the head; nothing was sent
	LostRace                // the stream has moved past the head
)

// Writer appends one Run to its stream.
type Writer interface {
	// Head is the stream's last revision as far as the writer knows. Other writers may have moved it.
	Head() int64
	// Refresh asks the server for the head.
	Refresh(context.Context) error
	// Write sends as many writes from Done on as follow the head and each other.
	Write(context.Context) (Attempt, error)
	// Resolve returns the commit of a write that does not follow the head if it is a retry, or else a conflict.
	Resolve(context.Context, *eventstore.Write) (eventstore.Commit, error)
	// BackOff pauses after a lost race.
	BackOff(context.Context)
}

// Append stores the run through w, whose head is cached if known is set. After an error, the
// caller must fail the writes from Done on.
func (r *Run) Append(ctx context.Context, w Writer, known bool) error {
	confirmed, lost := false, 0 // a conflict is reported only against a head that came from the server
	for r.Done < len(r.Writes) {
		i := r.Done
		if i > 0 && r.Writes[i].Follows && r.Results[i-1].Err != nil {
			r.Fail(i+1, baseless(r.Writes[i], w.Head()))
			continue
		}
		if !known {
			if err := w.Refresh(ctx); err != nil {
				return err
			}
			known, confirmed = true, true
		}
		switch attempt, err := w.Write(ctx); {
		case err != nil:
			return err
		case attempt == Stored:
			confirmed = true
		case attempt == LostRace:
			if lost++; lost > maxLostRaces {
				return fmt.Errorf("conflicted with concurrent writers %d times: %w", lost, eventstore.ErrUnavailable)
			}
			w.BackOff(ctx)
			known = false
		case attempt == Misfit && !confirmed:
			known = false
		case attempt == Misfit:
			if r.Results[i].Commit, err = w.Resolve(ctx, r.Writes[i]); err != nil {
				r.Fail(i+1, err)
			} else if i < r.Sent {
				r.Results[i].Replayed = false // this call wrote it
			}
			r.Done = i + 1
		}
	}
	return nil
}
