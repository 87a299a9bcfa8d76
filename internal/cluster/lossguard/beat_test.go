package lossguard

import (
	"context"
	"errors"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/pgrelay"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// beatingNode has beaten five times, through a relay.
func beatingNode(t *testing.T) (*Guard, GuardOptions, *pgrelay.Relay) {
	t.Helper()
	relay := pgrelay.New(t, projtest.PostgresURL(t))
	o := GuardOptions{Store: memoryLog(t), DB: openDatabase(t, relay.URL), Keeper: &follow.Memory{}}
	noError(t, note(t.Context(), o.Store, "a", -1))
	g, _, err := OpenGuard(t.Context(), o)
	noError(t, err)
	for range 4 {
		noError(t, g.poll(t.Context()))
	}
	return g, o, relay
}

func execute(t *testing.T, db *pgsql.Shared, statements string) {
	t.Helper()
	noError(t, db.Tx(t.Context(), func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, statements)
		return err
	}))
}

const (
	oneBeatBack = `UPDATE ~history SET beat = beat - 1;`
	reloadDump  = `CREATE TEMPORARY TABLE dump ON COMMIT DROP AS TABLE ~history; TRUNCATE ~history; INSERT INTO ~history TABLE dump;`
)

func TestFailedCommitIsNoBeat(t *testing.T) {
	t.Parallel()
	for name, arrives := range map[string]bool{"the commit is lost": false, "its response is lost": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, o, relay := beatingNode(t)
			outage, giveUp := context.WithCancel(t.Context())
			defer giveUp()
			relay.FailNextCommit(pgrelay.Fault{Arrives: arrives, Then: giveUp})
			if err := g.poll(outage); err == nil || IsMismatch(err) {
				t.Fatalf("the poll during the outage: %v", err)
			}
			if own, err := LoadMark(o.Keeper); err != nil || own.Beat != 5 || !own.Committed {
				t.Errorf("the directory has %+v (%v), want the committed beat 5", own, err)
			}
			noError(t, g.poll(t.Context()))
			_, _, err := OpenGuard(t.Context(), o)
			noError(t, err)

			execute(t, o.DB, oneBeatBack)
			if _, _, err := OpenGuard(t.Context(), o); !errors.Is(err, ErrDatabaseBehind) {
				t.Errorf("with an older database: %v", err)
			}
		})
	}
}

func TestMarkOfAnEarlierRelease(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		database string
		want     error
	}{
		"its last commit succeeded": {`SELECT`, nil},
		"its last commit failed":    {oneBeatBack, nil},
		"a current dump":            {reloadDump, nil},
		"a dump of the beat before": {oneBeatBack + reloadDump, ErrDatabaseBehind},
		"two beats are missing":     {oneBeatBack + oneBeatBack, ErrDatabaseBehind},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g, o, _ := beatingNode(t)
			g.mark.Committed = false
			noError(t, SaveMark(o.Keeper, g.mark))
			execute(t, o.DB, c.database)
			if _, _, err := OpenGuard(t.Context(), o); !errors.Is(err, c.want) {
				t.Fatalf("the first start: %v, want %v", err, c.want)
			}
			execute(t, o.DB, oneBeatBack)
			if _, _, err := OpenGuard(t.Context(), o); !errors.Is(err, ErrDatabaseBehind) {
				t.Errorf("the next start, a beat back: %v", err)
			}
		})
	}
}

// Accepting a loss must not take its own unconfirmed commit for another node's.
func TestEpochChangesDespiteALostResponse(t *testing.T) {
	t.Parallel()
	_, o, relay := beatingNode(t)
	relay.FailNextCommit(pgrelay.Fault{Arrives: true})
	if beat, err := WriteDatabaseMark(t.Context(), o.DB, "", Mark{Epoch: "second"}); err != nil || beat == 0 {
		t.Errorf("the new epoch: beat %d, %v", beat, err)
	}
	if beat, err := WriteDatabaseMark(t.Context(), o.DB, "", Mark{}); err != nil || beat != 0 {
		t.Errorf("a node of the old epoch: beat %d, %v", beat, err)
	}
}
