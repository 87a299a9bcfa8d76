// Package logcopy copies a log between event stores, and compares the copy with its source.
package logcopy

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"iter"
	"runtime"
	"sync"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/ledger"
)

const (
	// BatchEvents and copyBytes are how much is copied at once.
	BatchEvents = 2_000
	copyBytes   = 4 << 20
	// copyTries bounds how often a copy goes on behind what its target has, after an answer
	// got lost.
	copyTries = 5
)

var (
	errOtherLog = problem.Sentinel("the destination contains events that are not from this log", problem.ExitConflict, "OTHER_LOG",
		"a copy resumes after the destination's last event, and that event is not in the log", "give --to an empty stream or directory")
	errCopyDiffers = problem.Sentinel("the copy differs from the source", problem.ExitIntegrity, "COPY_DIFFERS",
		"another process is writing to one of them, or a disk is damaged", "copy again to an empty destination")
)

// Copy copies the events that to lacks, in their order, and returns how many there were. It
// goes on where an earlier copy has stopped. told learns of events as they are copied.
func Copy(ctx context.Context, from, to eventstore.Store, told func(int64)) (added int64, err error) {
	if err := checkDestination(ctx, to); err != nil {
		return 0, err
	}
	for try := 1; ; try++ {
		after, err := LastCopied(ctx, from, to)
		if err != nil {
			return added, err
		}
		n, err := copyBehind(ctx, from, to, after, told)
		added += n
		if err == nil || try == copyTries || !errors.Is(err, eventstore.ErrUnknownOutcome) {
			return added, err
		}
	}
}

// checkDestination refuses a log with a deleted or truncated stream. Until the next scavenge it would
// compare as equal.
func checkDestination(ctx context.Context, to eventstore.Store) error {
	store, ok := to.(*kurrent.Store)
	if !ok {
		return nil
	}
	health, err := store.Check(ctx)
	if len(health.Damaged) > 0 {
		return &problem.Problem{
			Exit: problem.ExitIntegrity, Code: "LOG_CORRUPT", Message: "the destination is damaged: " + health.Damaged[0].Error(),
			Try: "copy to a new name, as in --to kurrentdb://HOST:2113/NAME",
		}
	}
	return err
}

// LastCopied is where the last event of a copy is in the log that it was made from.
func LastCopied(ctx context.Context, from, to eventstore.Store) (eventstore.Position, error) {
	last, err := eventstore.Last(ctx, to)
	if err != nil || last.Position == 0 {
		return 0, err
	}
	for e, err := range from.ReadStream(ctx, last.Stream, last.Revision, eventstore.ReadOptions{Limit: 1}) {
		if err != nil {
			return 0, err
		}
		if audit.LeafHash(&e) == audit.LeafHash(&last) { // IDs derive from keys, so two ledgers can share one
			return e.Position, nil
		}
	}
	return 0, fmt.Errorf("copy the log: %w: the last event is %s, revision %d of %s", errOtherLog, last.ID, last.Revision, last.Stream)
}

func copyBehind(ctx context.Context, from, to eventstore.Store, after eventstore.Position, told func(int64)) (added int64, err error) {
	var batch []eventstore.Recorded
	size := 0
	flush := func() error {
		if err := Import(ctx, to, batch); err != nil {
			return fmt.Errorf("copy the log: %w", err)
		}
		added += int64(len(batch))
		told(int64(len(batch)))
		batch, size = batch[:0], 0
		return nil
	}
	for e, err := range from.ReadAll(ctx, after, eventstore.Filter{}, 0) {
		if err != nil {
			return added, fmt.Errorf("copy the log: %w", err)
		}
		e.Data, e.Meta = append([]byte(nil), e.Data...), append([]byte(nil), e.Meta...) // the store's until the next one
		batch = append(batch, e)
		if size += len(e.Data) + len(e.Meta); len(batch) == BatchEvents || size >= copyBytes {
			if err := flush(); err != nil {
				return added, err
			}
		}
	}
	if len(batch) == 0 {
		return added, nil
	}
	return added, flush()
}

// Import appends events in their order.
func Import(ctx context.Context, to eventstore.Store, events []eventstore.Recorded) error {
	if i, ok := to.(eventstore.Importer); ok {
		return i.Import(ctx, events)
	}
	var ws []eventstore.Write
	for _, e := range events {
		if n := len(ws); n > 0 && ws[n-1].Stream == e.Stream && len(ws[n-1].Events) < eventstore.MaxEventsPerWrite {
			ws[n-1].Events = append(ws[n-1].Events, e.Event)
			continue
		}
		ws = append(ws, eventstore.Write{Stream: e.Stream, Expect: eventstore.At(e.Revision - 1), Events: []eventstore.Event{e.Event}})
	}
	for _, r := range to.AppendBatch(ctx, ws) {
		if r.Err != nil {
			return r.Err
		}
	}
	return nil
}

// SameLog is what two logs have in common, which is everything.
type SameLog struct {
	Events  int64
	Streams int
	Root    tlog.Hash
}

// Compare holds a copy against its log: the same events in the same order, the same Merkle
// root, and the same states folded from them.
func Compare(ctx context.Context, from, to eventstore.Store, told func(int64)) (same SameLog, err error) {
	next, stop := iter.Pull2(to.ReadAll(ctx, 0, eventstore.Filter{}, 0))
	defer stop()
	trees := [2]*audit.Tree{audit.NewTree(from), audit.NewTree(to)}
	for a, err := range from.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return same, err
		}
		b, err, more := next()
		if err != nil {
			return same, err
		}
		if !more || audit.LeafHash(&a) != audit.LeafHash(&b) {
			return same, fmt.Errorf("%w: event %d, revision %d of %s", errCopyDiffers, same.Events+1, a.Revision, a.Stream)
		}
		if err := errors.Join(trees[0].Add(&a), trees[1].Add(&b)); err != nil {
			return same, err
		}
		if same.Events++; same.Events%BatchEvents == 0 {
			told(BatchEvents)
		}
	}
	if _, err, more := next(); more || err != nil {
		return same, errors.Join(fmt.Errorf("%w: the copy has more than %d events", errCopyDiffers, same.Events), err)
	}
	var roots [2]tlog.Hash
	var states [2]map[string][sha256.Size]byte
	for i, s := range []eventstore.Store{from, to} {
		if roots[i], err = trees[i].Root(ctx, same.Events); err != nil {
			return same, err
		}
		if states[i], err = foldedStates(ctx, s); err != nil {
			return same, err
		}
	}
	same.Root, same.Streams = roots[0], len(states[0])
	if roots[0] != roots[1] || len(states[0]) != len(states[1]) {
		return same, errCopyDiffers
	}
	for stream, sum := range states[0] {
		if states[1][stream] != sum {
			return same, fmt.Errorf("%w: %s folds to a different state", errCopyDiffers, stream)
		}
	}
	return same, nil
}

// foldedStates are the hashes of what each stream folds to.
func foldedStates(ctx context.Context, s eventstore.Store) (map[string][sha256.Size]byte, error) {
	sums := map[string][sha256.Size]byte{}
	var mu sync.Mutex
	_, err := ledger.FoldAll(ctx, s, runtime.GOMAXPROCS(0), func(stream string, m *domain.Merchant) error {
		sum := sha256.Sum256(fmt.Appendf(m.AppendCore(nil), "%d records", m.Records()))
		mu.Lock()
		defer mu.Unlock()
		sums[stream] = sum
		return m.Check()
	})
	return sums, err
}
