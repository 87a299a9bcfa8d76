package lossguard

import (
	"errors"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

func openDatabase(t *testing.T, address string) *pgsql.Shared {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), address)
	noError(t, err)
	t.Cleanup(func() { db.Close() })
	noError(t, db.Make(t.Context(), Table))
	return db
}

// No periodic check runs on the node that lags: it has to ask the database by itself.
func TestNodeThatMissedTheLostEvents(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts NATS and PostgreSQL")
	}
	t.Parallel()
	for engine, start := range servers {
		for _, outage := range []string{"restart", "restore"} {
			t.Run(engine+", "+outage, func(t *testing.T) {
				s, db := start(t), openDatabase(t, projtest.PostgresURL(t))
				noError(t, note(t.Context(), s.log, "a", -1))
				lagging, _, err := OpenGuard(t.Context(), GuardOptions{Store: s.log, DB: db})
				noError(t, err)
				s.stop()
				s.copy()
				s.start()
				noError(t, note(t.Context(), s.log, "b", -1))
				_, _, err = OpenGuard(t.Context(), GuardOptions{Store: s.log, DB: db}) // another node records that event
				noError(t, err)

				s.stop()
				wantErr, wantHead := error(nil), int64(1)
				if outage == "restore" {
					s.restore()
					wantErr, wantHead = ErrLogBehind, 0
				}
				s.start()

				if err := note(t.Context(), lagging.Writer(), "a", 0); !errors.Is(err, wantErr) || !errors.Is(lagging.Err(), wantErr) {
					t.Errorf("the write returned %v and the guard %v, want %v", err, lagging.Err(), wantErr)
				}
				if head, err := s.log.Head(t.Context(), "a"); err != nil || head != wantHead {
					t.Errorf("the stream is at revision %d (%v), want %d", head, err, wantHead)
				}
			})
		}
	}
}

func TestDatabaseIsNeededOnlyInDoubt(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	address, store := projtest.PostgresURL(t), &failover{memoryLog(t)}
	g, _, err := OpenGuard(t.Context(), GuardOptions{Store: store, DB: openDatabase(t, address)})
	noError(t, err, g.db.Close())
	noError(t, note(t.Context(), g.Writer(), "a", -1), g.CheckLog(t.Context()))

	g.acks.signs.Add(1)
	if err := g.CheckLog(t.Context()); !errors.Is(err, eventstore.ErrUnavailable) {
		t.Errorf("a payment's check without the database: %v", err)
	}
	if err := note(t.Context(), g.Writer(), "a", 0); !errors.Is(err, eventstore.ErrUnknownOutcome) {
		t.Errorf("a write without the database: %v", err)
	}

	g.db = openDatabase(t, address)
	noError(t, note(t.Context(), g.Writer(), "b", -1), g.Err())
}

// A poll may wait through an outage between reading the shared mark and writing it.
func TestSlowPollKeepsTheNewerMark(t *testing.T) {
	if testing.Short() {
		t.Skip("long: starts PostgreSQL")
	}
	t.Parallel()
	db := openDatabase(t, projtest.PostgresURL(t))
	for _, step := range []struct {
		name           string
		readAt         int64
		position, want eventstore.Position
	}{
		{"the first mark", 0, 9, 9},
		{"a newer one", 1, 20, 20},
		{"a slow poll with an older one", 1, 9, 20},
		{"a slow poll with a newer one", 1, 30, 30},
		{"the log has moved", 4, 5, 5},
	} {
		_, err := WriteDatabaseMark(t.Context(), db, "", Mark{Beat: step.readAt, Event: EventMark{Bookmark: moves.Bookmark{Position: step.position}}})
		noError(t, err)
		got, _, err := ReadDatabaseMark(t.Context(), db)
		if err != nil || got.Event.Position != step.want {
			t.Errorf("%s: the mark is at position %d (%v), want %d", step.name, got.Event.Position, err, step.want)
		}
	}
}

func memoryLog(t *testing.T) eventstore.Store {
	t.Helper()
	log, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: vfs.NewMem()})
	noError(t, err)
	t.Cleanup(func() { log.Close() })
	return log
}
