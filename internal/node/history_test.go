package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cluster/logcopy"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/projections"
)

// MarkIsCurrent is a condition: the data directory's mark has the log's last event.
func (m *Node) MarkIsCurrent(h datadir.Home) func() error {
	return func() error {
		mark, err := lossguard.LoadMark(h.History())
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

func refuses(t *testing.T, h datadir.Home, o Options, code string) {
	t.Helper()
	m, err := Open(t.Context(), h, o)
	if err == nil {
		m.Close()
		t.Fatalf("the ledger opened, want %s", code)
	}
	if got := problem.Of(err); got.Code != code || got.Try == "" {
		t.Fatalf("got %s (%v), want %s", got.Code, err, code)
	}
}

// acceptStopped is rollback.Accept where no node runs, so there is nothing to wait for.
func acceptStopped(t *testing.T, h datadir.Home, o Options) rollback.Accepted {
	t.Helper()
	done, err := rollback.Accept(t.Context(), h, rollback.Options{Store: o.Store, Views: o.Views, Now: time.Now(), Pause: func(context.Context) error { return nil }})
	noError(t, err)
	return done
}

// restoredCopy is what amends restore makes of a stopped ledger whose log is at an address.
func restoredCopy(t *testing.T, of datadir.Home, address string) datadir.Home {
	t.Helper()
	h := datadir.Home(t.TempDir())
	joins(t, of, h)
	from, err := datadir.OpenAnywhere(t.Context(), datadir.Engine{Address: address}, true)
	noError(t, err)
	to, err := datadir.OpenAnywhere(t.Context(), datadir.Engine{Address: string(h)}, false)
	noError(t, err)
	_, err = logcopy.Copy(t.Context(), from, to, func(int64) {})
	noError(t, err, rollback.StartEpoch(t.Context(), h, to, time.Now()), from.Close(), to.Close())
	for _, name := range []string{"checkpoints/" + datadir.HadFile, "vault.db"} {
		if _, err := os.Stat(of.Path(name)); err == nil {
			noError(t, datadir.CopyPlain(of.Path(name), h.Path(name)))
		}
	}
	return h
}

// tokenKey is the ID of the key that signs a new token.
func tokenKey(t *testing.T, h datadir.Home) string {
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
	h, store := datadir.Home(t.TempDir()), datadir.Engine{Address: natstest.New(t).URL}
	cluster := Options{Store: store, Views: projtest.PostgresURL(t)}
	with(t, h, cluster, func(m *Node) { noError(t, publish(m, "kept")) })
	with(t, h, cluster, func(*Node) {})
	originalKey := tokenKey(t, h)
	restored, alone := restoredCopy(t, h, store.Address), Options{Views: cluster.Views}

	with(t, h, cluster, func(m *Node) {
		noError(t, publish(m, "later"))
		refuses(t, restored, alone, "DATABASE_OTHER_EPOCH")
		_, err := rollback.Accept(t.Context(), restored, rollback.Options{Store: alone.Store, Views: alone.Views, Now: time.Now(), Pause: func(ctx context.Context) error {
			before, _, err := lossguard.ReadDatabaseMark(ctx, m.shared)
			poll.For(t, func() error {
				if now, _, err := lossguard.ReadDatabaseMark(ctx, m.shared); err != nil || now.Beat == before.Beat {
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
	if done := acceptStopped(t, restored, alone); done.Cause != "" || !done.Database {
		t.Errorf("accept: %+v", done)
	}
	with(t, restored, alone, func(m *Node) {
		noError(t, publish(m, "restored"))
		tail, err := m.Store.Tail(t.Context())
		noError(t, err, m.Runner.WaitFor(t.Context(), tail))
	})
	if tokenKey(t, restored) == originalKey {
		t.Error("the restored ledger signs tokens with the original's key")
	}
	refuses(t, h, cluster, "LOG_BEHIND")
	if _, err := h.OpenShared(t.Context(), ""); !errors.Is(err, lossguard.ErrDirectoryEpoch) {
		t.Errorf("a subcommand on the old node: %v", err)
	}

	// The old directory joins the restored log on a new stream.
	cluster.Store.Address += "/RESTORED"
	copyTo(t, restored, cluster.Store.Address)
	refuses(t, h, cluster, "DIRECTORY_OTHER_EPOCH")
	if done := acceptStopped(t, h, cluster); done.Cause != "" || done.Database || !done.Directory {
		t.Errorf("accept on the old node: %+v", done)
	}
	with(t, h, cluster, func(m *Node) {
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
	a, b := datadir.Home(t.TempDir()), datadir.Home(t.TempDir())
	o := Options{Store: datadir.Engine{Address: natstest.New(t).URL}, Views: projtest.PostgresURL(t)}
	with(t, a, o, func(m *Node) { noError(t, publish(m, "one")) })

	// Earlier releases left no marks.
	db, err := pgsql.OpenShared(t.Context(), o.Views)
	noError(t, err, os.Remove(a.Path(lossguard.File)))
	defer db.Close()
	exec(t, db, `DROP TABLE ~history`)
	refuses(t, restoredCopy(t, a, o.Store.Address), Options{Views: o.Views}, "DATABASE_OTHER_EPOCH")
	joins(t, a, b)
	with(t, b, o, func(*Node) {})

	with(t, a, o, func(m *Node) {
		exec(t, db, `UPDATE ~history SET beat = 0`)
		poll.For(t, func() error {
			if err := m.HistoryErr(); !errors.Is(err, lossguard.ErrDatabaseBehind) {
				return fmt.Errorf("the node reports %v", err)
			}
			return nil
		})
		if err := publish(m, "two"); !errors.Is(err, eventstore.ErrUnavailable) {
			t.Errorf("a command after the rollback: %v", err)
		}
	})
	refuses(t, a, o, "DATABASE_BEHIND")
	if done := acceptStopped(t, a, o); done.Cause != domain.EpochDatabaseRestored || !done.Epoch.Lossless {
		t.Errorf("accept: %+v", done)
	}
	with(t, a, o, func(m *Node) {
		refuses(t, b, o, "DIRECTORY_OTHER_EPOCH")
		if done := acceptStopped(t, b, o); done.Cause != "" || done.Database || !done.Directory {
			t.Errorf("accept on the second node: %+v", done)
		}
		with(t, b, o, func(m *Node) { noError(t, publish(m, "two")) })
		noError(t, m.HistoryErr())
	})
}

// A single server may keep only its views in PostgreSQL.
func TestRestoredCopyAndViews(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	h, o := datadir.Home(t.TempDir()), Options{Views: projtest.PostgresURL(t)}
	update := func(m *Node) {
		tail, err := m.Store.Tail(t.Context())
		noError(t, err, m.Runner.WaitFor(t.Context(), tail))
	}
	with(t, h, o, func(m *Node) { noError(t, publish(m, "one")); update(m) })
	restored := restoredCopy(t, h, string(h))
	with(t, restored, o, func(m *Node) {
		<-m.failed
		if !errors.Is(m.Failure(), projections.ErrOtherEpoch) {
			t.Errorf("the copy ends with %v", m.Failure())
		}
	})
	if done := acceptStopped(t, restored, o); !done.Database {
		t.Errorf("accept: %+v", done)
	}
	with(t, restored, o, update)
}
