package rollback

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/internal/storage/vfs/overlay"
)

// ErrNoTail means that a surviving log cannot be appended whole. Nothing was changed.
var ErrNoTail = errors.New("its events cannot be appended whole")

// Tail is what a surviving log has beyond a restored one.
type Tail struct {
	Events int // that the restored log lacked
	// Whole means that the source is a data directory whose log was read to its end.
	Whole bool
}

// AppendTail appends the events that a restore lost, byte for byte, from the data directory or
// backup old, with the databases that they refer to. The ledger must be closed and in recovery
// mode. An interrupted call can be repeated.
func AppendTail(ctx context.Context, h datadir.Home, old datadir.Home, dryRun bool) (tail Tail, err error) {
	if conn, err := h.DialSocket(ctx); err != nil {
		return tail, err
	} else if conn != nil {
		_ = conn.Close() // nothing was sent
		return tail, fmt.Errorf("%w while the service runs; to leave no gap, restore into a new directory, and run amends recover before amends serve", ErrNoTail)
	}
	store, err := datadir.InTurn(ctx, h.OpenLog)
	if err != nil {
		return tail, err
	}
	defer func() { err = errors.Join(err, store.Close()) }()
	source, err := segment.Open(ctx, segment.Options{Dir: old.Log(), FS: overlay.New(), MustExist: true, SealAfter: -1, Uncompressed: true})
	if err != nil {
		return tail, fmt.Errorf("%w: %w", ErrNoTail, err)
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	lost, since, err := divergence(ctx, store, source)
	if err != nil {
		return tail, err
	}
	if err := checkSigned(ctx, h, old, source); err != nil {
		return tail, err
	}
	if i := slices.IndexFunc(lost, isRestore); i >= 0 { // the rest is the history of another restore
		lost = lost[:i]
	} else if _, err := os.Stat(old.Path(lossguard.File)); err == nil { // a backup has no such file
		tail.Whole = true
	}
	if lost, err = unappended(lost, since); err != nil {
		return Tail{}, err
	}
	if tail.Events = len(lost); dryRun || len(lost) == 0 {
		return tail, nil
	}
	if err := takeDatabases(ctx, h, old); err != nil {
		return Tail{}, err
	}
	return tail, appendCommands(ctx, store, lost)
}

func isRestore(e eventstore.Recorded) bool {
	return e.Stream == domain.EpochStream || e.Type == domain.TypeName(domain.RecoveryStarted{})
}

// divergence returns the events of each log after those that they share. It proves that source is
// this ledger's: every event before the restore must have the same hash in both.
func divergence(ctx context.Context, own, source eventstore.Store) (lost, since []eventstore.Recorded, err error) {
	keep := func(all *[]eventstore.Recorded, e eventstore.Recorded) {
		e.Data, e.Meta = slices.Clone(e.Data), slices.Clone(e.Meta) // the store reuses them
		*all = append(*all, e)
	}
	next, stop := iter.Pull2(source.ReadAll(ctx, 0, eventstore.Filter{}, 0))
	defer stop()
	for e, err := range own.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil {
			return nil, nil, err
		}
		if since == nil {
			theirs, err, more := next()
			switch {
			case err != nil:
				return nil, nil, fmt.Errorf("%w: %w", ErrNoTail, err)
			case more && audit.LeafHash(&e) == audit.LeafHash(&theirs):
				continue
			case !isRestore(e):
				return nil, nil, fmt.Errorf("%w: its log does not continue the restored one", ErrNoTail)
			case more:
				keep(&lost, theirs)
			}
		}
		keep(&since, e)
	}
	for e, err, more := next(); more; e, err, more = next() {
		if err != nil {
			return nil, nil, fmt.Errorf("%w: %w", ErrNoTail, err)
		}
		keep(&lost, e)
	}
	is := func(of domain.Event) func(eventstore.Recorded) bool {
		return func(e eventstore.Recorded) bool { return e.Type == domain.TypeName(of) }
	}
	if !slices.ContainsFunc(since, is(domain.RecoveryStarted{})) || slices.ContainsFunc(since, is(domain.RecoveryEnded{})) {
		return nil, nil, fmt.Errorf("%w outside recovery mode", ErrNoTail)
	}
	return lost, since, nil
}

// checkSigned compares a surviving log with its checkpoint, which this ledger's key must have signed.
func checkSigned(ctx context.Context, h datadir.Home, old datadir.Home, source eventstore.Store) error {
	s, err := h.ReadSecrets()
	if err != nil {
		return err
	}
	key, err := s.SigningKey()
	if err != nil {
		return err
	}
	c, found, err := audit.ReadLatest(overlay.New(), old.Checkpoints(), key.Public)
	if err == nil && found {
		tree := audit.NewTree(source)
		if err = tree.Extend(ctx, -1); err == nil {
			err = tree.Matches(ctx, c)
		}
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoTail, err)
	}
	return nil
}

// unappended drops the lost events that an earlier call has appended. A decision that was made
// since the restore did not know the others, so they cannot follow it.
func unappended(lost, since []eventstore.Recorded) ([]eventstore.Recorded, error) {
	type id struct{ stream, event string }
	have := map[id]eventstore.Recorded{}
	for _, e := range since {
		have[id{e.Stream, e.ID.String()}] = e
	}
	lost = slices.DeleteFunc(lost, func(e eventstore.Recorded) bool {
		own, found := have[id{e.Stream, e.ID.String()}]
		if found && audit.LeafHash(&own) == audit.LeafHash(&e) {
			delete(have, id{e.Stream, e.ID.String()})
		}
		return found
	})
	for _, e := range since {
		_, isNew := have[id{e.Stream, e.ID.String()}]
		_, ofMerchant := domain.MerchantOfStream(e.Stream)
		decides := ofMerchant || e.Stream == domain.SharedOrdersStream || e.Type == domain.TypeName(domain.PolicyPublished{})
		if isNew && decides && len(lost) > 0 {
			return nil, fmt.Errorf("%w: stream %s has changed since the restore", ErrNoTail, e.Stream)
		}
	}
	return lost, nil
}

// takeDatabases replaces the restored databases with the surviving ones, which have the customers,
// accounts and orders that the lost events name. Webhooks stay: their cursors are positions.
func takeDatabases(ctx context.Context, h datadir.Home, old datadir.Home) (err error) {
	if shares, err := h.Shares(); err != nil || shares {
		return err
	}
	dir, err := h.NewCopies()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	var copies [][2]string
	for _, p := range h.Parts() {
		if p.SQLite == nil || h.Path(p.Name) == h.Webhooks() {
			continue
		}
		if gone, err := datadir.Emptied(old.Path(p.Name)); err == nil && gone {
			if gone, err = datadir.Emptied(h.Path(p.Name)); err == nil && gone {
				continue
			}
			return fmt.Errorf("%w: it has no %s", ErrNoTail, p.Name)
		}
		own, err := os.MkdirTemp(dir, "")
		if err != nil {
			return err
		}
		copied, err := datadir.CopiedSQLite(ctx, old.Path(p.Name), own)
		if err == nil {
			err = datadir.CopySQLite(ctx, copied, copied+".whole") // reads every page, and leaves no journal
		}
		if err != nil {
			return fmt.Errorf("%w: %s: %w", ErrNoTail, p.Name, err)
		}
		copies = append(copies, [2]string{copied + ".whole", h.Path(p.Name)})
	}
	for _, c := range copies {
		for _, journal := range []string{"-wal", "-shm"} {
			if err := os.Remove(c[1] + journal); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		f, err := os.OpenFile(c[0], os.O_RDWR, 0)
		if err != nil {
			return err
		}
		if err := errors.Join(f.Chmod(0o600), f.Sync(), f.Close()); err != nil {
			return err
		}
		if err := os.Rename(c[0], c[1]); err != nil {
			return err
		}
	}
	return vfs.SyncDir(string(h))
}

// appendCommands writes each command's events together, so that a crash never leaves half of one.
func appendCommands(ctx context.Context, store eventstore.Store, events []eventstore.Recorded) error {
	var writes []eventstore.Write
	heads := map[string]int64{}
	for _, e := range events {
		head, known := heads[e.Stream]
		_, count, err := domain.DecodeMeta(e.Meta)
		if err == nil && !known {
			head, err = store.Head(ctx, e.Stream)
		}
		if err != nil {
			return err
		}
		if n := len(writes) - 1; count == 0 && n >= 0 && writes[n].Stream == e.Stream {
			writes[n].Events = append(writes[n].Events, e.Event)
		} else {
			writes = append(writes, eventstore.Write{Stream: e.Stream, Expect: eventstore.At(head), Events: []eventstore.Event{e.Event}})
		}
		heads[e.Stream] = head + 1
	}
	for batch := range slices.Chunk(writes, logcopy.BatchEvents/10) {
		for _, r := range store.AppendBatch(ctx, batch) {
			if r.Err != nil {
				return fmt.Errorf("append the surviving events: %w", r.Err)
			}
		}
	}
	return nil
}
