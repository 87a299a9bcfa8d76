package lossguard

import (
	"context"
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
)

// Writer is Reader for the ledger, whose acknowledged writes must never be lost.
func (g *Guard) Writer() eventstore.Store {
	if !g.store.Caps().Shared {
		return g.store
	}
	return watchedStore{checkedReads{g.store, g}}
}

// doubts counts the signs that the log may have gone back: see Guard.cleared.
func (g *Guard) doubts() uint64 {
	n := g.acks.signs.Load()
	if remote := RemoteEngine(g.store); remote != nil {
		n += remote.Interruptions()
	}
	return n
}

// checkIfInDoubt is CheckLog after such a sign. Otherwise it calls neither the store nor the database.
func (g *Guard) checkIfInDoubt(ctx context.Context) error {
	if g.cleared.Load() == g.doubts() {
		return g.Err()
	}
	err := g.CheckLog(ctx)
	if err != nil && !errors.Is(err, eventstore.ErrUnavailable) && !errors.Is(err, eventstore.ErrCorrupt) {
		return fmt.Errorf("check the log after an outage: %w: %w", eventstore.ErrUnavailable, err)
	}
	return err
}

// checkReusedPositions returns ErrLogBehind if the node has written to an older log. It needs the turn.
// No event may have moved: a repeat stores its events anew in an older log that lacks them.
func (g *Guard) checkReusedPositions(ctx context.Context, unchecked []EventMark, doubts uint64) error {
	writes := g.acks.atReusedPositions()
	if len(writes) == 0 {
		return nil
	}
	for _, seen := range append([]EventMark{g.newest}, unchecked...) {
		if err := seen.findInPlace(ctx, g.store); err != nil {
			return err
		}
	}
	for _, w := range writes {
		err := w.findInPlace(ctx, g.store)
		if errors.Is(err, ErrLogBehind) {
			return fmt.Errorf("%w: this node wrote event %s to an older log, at position %d; "+
				"the log has all other events that the node has seen, so restart the node; "+
				"if it has signed that event, it then reports CHECKPOINT_MISMATCH: see docs/operating/cluster.md", ErrLogBehind, w.ID, w.Position)
		}
		if err != nil {
			return err
		}
	}
	if g.doubts() == doubts { // else two logs may have responded, and the check is repeated
		g.acks.wereRepeats(len(writes))
	}
	return nil
}

// Explain checks the log after a reader has failed, which is how a rollback may first show.
func (g *Guard) Explain(ctx context.Context) error {
	g.acks.signs.Add(1)
	return g.CheckLog(ctx)
}

// watchedStore acknowledges a write only if the log continues what the node has seen.
type watchedStore struct{ checkedReads }

// Append implements eventstore.Store.
func (s watchedStore) Append(ctx context.Context, w eventstore.Write) (eventstore.Commit, error) {
	r := s.AppendBatch(ctx, []eventstore.Write{w})[0]
	return r.Commit, r.Err
}

// AppendBatch implements eventstore.Store. The check before each request keeps waiting writes out
// of an older log. The one afterwards covers a request that was itself the first to reach it.
func (s watchedStore) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	g := s.guard
	before := max(g.acks.position(), eventstore.Position(g.seen.Load()))
	results := s.Store.AppendBatch(remotelog.WithAdmission(ctx, g.checkIfInDoubt), ws)
	answered := false
	for i, r := range results {
		g.acks.add(&ws[i], r, before)
		answered = answered || r.Err == nil || errors.As(r.Err, new(*eventstore.Conflict))
	}
	err := g.Err()
	if answered { // else the store is away, and a check would only wait for it again
		err = g.checkIfInDoubt(ctx)
	}
	if err == nil {
		return results
	}
	for i, r := range results {
		mayBeStored := r.Err == nil || errors.Is(r.Err, eventstore.ErrUnknownOutcome)
		switch {
		case !mayBeStored:
			results[i].Err = err
		case IsMismatch(err):
			results[i] = eventstore.Result{Err: fmt.Errorf("%w: %w", eventstore.ErrUnknownOutcome, err)}
		default:
			results[i] = eventstore.Result{Err: distant.Outcome(true, err)}
		}
	}
	return results
}
