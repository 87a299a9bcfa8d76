package node_test

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestNodeJoinsOnlyTheLastRelease(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several servers")
	}
	t.Parallel()
	for name, c := range map[string]struct {
		level         int // 0: the node writes none
		runs, refused bool
		nodes         int
	}{
		"the last release":         {level: 10, runs: true, nodes: 2},
		"an older release":         {level: 9, runs: true, refused: true},
		"a release without levels": {runs: true, refused: true},
		"a killed older node":      {level: 9, nodes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			home := datadir.Home(t.TempDir())
			o := node.Options{Store: datadir.Engine{Address: natstest.New(t).URL}, Views: projtest.PostgresURL(t), Me: members.Member{ID: "new"}}
			m, err := node.Open(t.Context(), home, o)
			if err == nil {
				err = m.Close()
			}
			if err != nil {
				t.Fatal(err)
			}
			listOldNode(t, o.Views, c.level, c.runs)

			m, err = node.Open(t.Context(), home, o)
			if err == nil {
				defer m.Close()
			}
			switch {
			case c.refused:
				if err == nil {
					t.Fatal("the node has joined")
				}
				if p := problem.Of(err); p.Code != "NODE_TOO_OLD" || !strings.Contains(p.Message, "old-node") || !strings.Contains(p.Try, "0.12.0") {
					t.Errorf("got %+v", p)
				}
			case err != nil:
				t.Fatal(err)
			case len(m.Members.Live()) != c.nodes:
				t.Errorf("the cluster has %+v, want %d nodes", m.Members.Live(), c.nodes)
			}
		})
	}
}

// listOldNode puts a node on the board as its release would, and renews the entry if it runs.
func listOldNode(t *testing.T, address string, level int, runs bool) {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	var beating sync.WaitGroup
	t.Cleanup(func() {
		beating.Wait()
		db.Close()
	})
	renew := func() {
		err := db.Repeat(t.Context(), func(ctx context.Context, l pgsql.Look) error {
			_, err := l.Exec(ctx, `WITH renewed AS (INSERT INTO ~nodes AS n VALUES ('old-node', '', 1) ON CONFLICT (id) DO UPDATE SET beat = n.beat + 1 RETURNING id, beat)
				INSERT INTO ~levels SELECT id, beat, $1::int FROM renewed WHERE $1::int > 0 ON CONFLICT (id) DO UPDATE SET beat = excluded.beat`, level)
			return err
		})
		if err != nil && t.Context().Err() == nil {
			t.Error(err)
		}
	}
	renew()
	if runs {
		beating.Go(func() {
			for range clock.Ticks(t.Context(), members.DefaultEvery/4) {
				renew()
			}
		})
	}
}
