package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/bus/natstest"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/pgsql"
	"github.com/amends-ledger/amends/internal/storage/moves"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/projtest"
)

// MarkIsCurrent is a condition: the data directory's mark has the log's last event.
func (m *Node) MarkIsCurrent(h Home) func() error {
	return func() error {
		mark, err := loadMark(h.history())
		if err != nil {
			return err
		}
		tail, err := m.Store.Tail(context.Background())
		if err == nil && mark.Event.Position != tail {
			err = fmt.Errorf("the mark is at position %d of %d", mark.Event.Position, tail)
		}
		return err
	}
}

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func (h Home) refuses(t *testing.T, o Options, code string) {
	t.Helper()
	m, err := h.Open(t.Context(), o)
	if err == nil {
		m.Close()
		t.Fatalf("the ledger opened, want %s", code)
	}
	if got := problem.Of(err); got.Code != code || got.Try == "" {
		t.Fatalf("got %s (%v), want %s", got.Code, err, code)
	}
}

// acceptStopped is AcceptHistory where no node runs, so there is nothing to wait for.
func (h Home) acceptStopped(t *testing.T, o Options) Accepted {
	t.Helper()
	done, err := h.AcceptHistory(t.Context(), AcceptOptions{Store: o.Store, Views: o.Views, Now: time.Now(), Pause: func(context.Context) error { return nil }})
	noError(t, err)
	return done
}

// restoredCopy is what amends restore makes of a stopped ledger whose log is at an address.
func restoredCopy(t *testing.T, of Home, address string) Home {
	t.Helper()
	h := Home(t.TempDir())
	joins(t, of, h)
	from, err := OpenAnywhere(t.Context(), Engine{Address: address}, true)
	noError(t, err)
	to, err := OpenAnywhere(t.Context(), Engine{Address: string(h)}, false)
	noError(t, err)
	_, err = CopyLog(t.Context(), from, to, func(int64) {})
	noError(t, err, h.StartEpoch(t.Context(), to, time.Now()), from.Close(), to.Close())
	for _, name := range []string{"checkpoints/" + HadFile, "vault.db"} {
		if _, err := os.Stat(of.Path(name)); err == nil {
			noError(t, CopyPlain(of.Path(name), h.Path(name)))
		}
	}
	return h
}

// tokenKey is the ID of the key that signs a new token.
func (h Home) tokenKey(t *testing.T) string {
	t.Helper()
	ring, err := h.OpenRing(t.Context(), nil)
	noError(t, err)
	keys, err := ring.Keys()
	noError(t, err)
	return keys[len(keys)-1].ID
}

func exec(t *testing.T, db *pgsql.Shared, statement string) {
	t.Helper()
	noError(t, db.Repeat(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, statement)
		return err
	}))
}

func TestRestoredCopyBesideCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts NATS and PostgreSQL")
	}
	t.Parallel()
	h, store := Home(t.TempDir()), Engine{Address: natstest.New(t).URL}
	cluster := Options{Store: store, Views: projtest.PostgresURL(t)}
	h.with(t, cluster, func(m *Node) { noError(t, publish(m, "kept")) })
	h.with(t, cluster, func(*Node) {})
	originalKey := h.tokenKey(t)
	restored, alone := restoredCopy(t, h, store.Address), Options{Views: cluster.Views}

	h.with(t, cluster, func(m *Node) {
		noError(t, publish(m, "later"))
		restored.refuses(t, alone, "DATABASE_OTHER_EPOCH")
		_, err := restored.AcceptHistory(t.Context(), AcceptOptions{Store: alone.Store, Views: alone.Views, Now: time.Now(), Pause: func(ctx context.Context) error {
			before, _, err := readDatabaseMark(ctx, m.shared)
			poll.For(t, func() error {
				if now, _, err := readDatabaseMark(ctx, m.shared); err != nil || now.Beat == before.Beat {
					return errors.Join(err, errors.New("no beat yet"))
				}
				return nil
			})
			return err
		}})
		if err == nil || problem.Of(err).Code != "DATABASE_IN_USE" {
			t.Errorf("accept beside a running node: %v", err)
		}
		noError(t, publish(m, "last"))
		tail, err := m.Store.Tail(t.Context())
		noError(t, err, m.Runner.WaitFor(t.Context(), tail), m.HistoryErr(), m.Failure())
	})

	// The cluster is gone, and the copy replaces it. The old log can no longer use the database.
	if done := restored.acceptStopped(t, alone); done.Cause != "" || !done.Database {
		t.Errorf("accept: %+v", done)
	}
	restored.with(t, alone, func(m *Node) {
		noError(t, publish(m, "restored"))
		tail, err := m.Store.Tail(t.Context())
		noError(t, err, m.Runner.WaitFor(t.Context(), tail))
	})
	if restored.tokenKey(t) == originalKey {
		t.Error("the restored ledger signs tokens with the original's key")
	}
	h.refuses(t, cluster, "LOG_BEHIND")
	if _, err := h.OpenShared(t.Context(), ""); !errors.Is(err, errDirectoryEpoch) {
		t.Errorf("a subcommand on the old node: %v", err)
	}

	// The old directory joins the restored log on a new stream.
	cluster.Store.Address += "/RESTORED"
	copyTo(t, restored, cluster.Store.Address)
	h.refuses(t, cluster, "CHECKPOINT_MISMATCH")
	if done := h.acceptStopped(t, cluster); done.Cause != "" || done.Database || !done.Directory {
		t.Errorf("accept on the old node: %+v", done)
	}
	h.with(t, cluster, func(m *Node) {
		noError(t, publish(m, "rejoined"))
		if c, _ := m.Checkpoints.Latest(); len(c.Forks) != 1 {
			t.Errorf("the checkpoint records %d losses, want 1", len(c.Forks))
		}
	})
}

func TestDatabaseRolledBack(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts NATS and PostgreSQL")
	}
	t.Parallel()
	a, b := Home(t.TempDir()), Home(t.TempDir())
	o := Options{Store: Engine{Address: natstest.New(t).URL}, Views: projtest.PostgresURL(t)}
	a.with(t, o, func(m *Node) { noError(t, publish(m, "one")) })

	// Earlier releases left no marks.
	db, err := pgsql.OpenShared(t.Context(), o.Views)
	noError(t, err, os.Remove(a.Path(historyFile)))
	defer db.Close()
	exec(t, db, `DROP TABLE ~history`)
	restoredCopy(t, a, o.Store.Address).refuses(t, Options{Views: o.Views}, "DATABASE_OTHER_EPOCH")
	joins(t, a, b)
	b.with(t, o, func(*Node) {})

	a.with(t, o, func(m *Node) {
		exec(t, db, `UPDATE ~history SET beat = 0`)
		poll.For(t, func() error {
			if err := m.HistoryErr(); !errors.Is(err, errDatabaseBehind) {
				return fmt.Errorf("the node reports %v", err)
			}
			return nil
		})
		if err := publish(m, "two"); !errors.Is(err, eventstore.ErrUnavailable) {
			t.Errorf("a command after the rollback: %v", err)
		}
	})
	a.refuses(t, o, "DATABASE_BEHIND")
	if done := a.acceptStopped(t, o); done.Cause != domain.EpochDatabaseRestored || !done.Epoch.Lossless {
		t.Errorf("accept: %+v", done)
	}
	a.with(t, o, func(m *Node) {
		b.refuses(t, o, "DIRECTORY_OTHER_EPOCH")
		if done := b.acceptStopped(t, o); done.Cause != "" || done.Database || !done.Directory {
			t.Errorf("accept on the second node: %+v", done)
		}
		b.with(t, o, func(m *Node) { noError(t, publish(m, "two")) })
		noError(t, m.HistoryErr())
	})
}

// A single server may keep only its views in PostgreSQL.
func TestRestoredCopyAndViews(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	h, o := Home(t.TempDir()), Options{Views: projtest.PostgresURL(t)}
	update := func(m *Node) {
		tail, err := m.Store.Tail(t.Context())
		noError(t, err, m.Runner.WaitFor(t.Context(), tail))
	}
	h.with(t, o, func(m *Node) { noError(t, publish(m, "one")); update(m) })
	restored := restoredCopy(t, h, string(h))
	restored.with(t, o, func(m *Node) {
		<-m.failed
		if !errors.Is(m.Failure(), projections.ErrOtherEpoch) {
			t.Errorf("the copy ends with %v", m.Failure())
		}
	})
	if done := restored.acceptStopped(t, o); !done.Database {
		t.Errorf("accept: %+v", done)
	}
	restored.with(t, o, update)
}

// Commands that a node appended before it noticed a rollback are not part of the common history,
// and a retry of a lost command does not stand in for it.
func TestLastCommonEvent(t *testing.T) {
	t.Parallel()
	log, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	kept := eventstore.Event{ID: uuid.New(), Type: "Noted", Version: 1, RecordedAt: time.Unix(1, 0).UTC(), Data: []byte("{}")}
	retried := kept
	retried.ID, retried.RecordedAt = uuid.New(), time.Unix(2, 0).UTC()
	commit, err := log.Append(t.Context(), eventstore.Write{Stream: "s", Events: []eventstore.Event{kept, retried}})
	if err != nil {
		t.Fatal(err)
	}
	lost := eventMark{Bookmark: moves.Mark(&eventstore.Recorded{Event: retried, Stream: "s", Revision: commit.Revision, Position: commit.Position}), RecordedAt: kept.RecordedAt.UnixNano()}
	a := acceptance{store: log, own: historyMark{Event: lost}}
	if common, err := a.lastCommon(t.Context()); err != nil || common.ID != kept.ID {
		t.Errorf("the last common event is at %d (%v), want the first", common.Position, err)
	}
}
