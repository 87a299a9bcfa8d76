package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// What nodes of one ledger share besides shared.go's: the demo rail's book, how far dispatchers are,
// and who is at work.

// OpenBook opens the demo rail.
func (m *Node) openBook(ctx context.Context, p Place) (err error) {
	switch {
	case p.Bank == nil:
	case m.shared != nil:
		m.Demo, err = p.SharedBook(ctx)
	default:
		if m.Bank, err = p.Bank(ctx, m.Store); err == nil {
			m.Demo = m.Bank
			m.Closing.Add("sandbox book", m.Bank.Close)
		}
	}
	return err
}

// Cursor keeps the place of a part that one node at a time runs.
func (m *Node) Cursor(h datadir.Home, name string) follow.Keeper {
	own := h.Cursor(name)
	if m.Members == nil {
		return own
	}
	return &cursor{db: m.shared, name: name, own: own}
}

// A node's rows in standby and levels count while they have its current beat. The first releases write no level.
const nodesTables = `CREATE TABLE IF NOT EXISTS ~nodes (id text COLLATE "C" PRIMARY KEY, address text NOT NULL, beat bigint NOT NULL);
CREATE TABLE IF NOT EXISTS ~standby (id text COLLATE "C" PRIMARY KEY REFERENCES ~nodes ON DELETE CASCADE, beat bigint NOT NULL);
CREATE TABLE IF NOT EXISTS ~levels (id text COLLATE "C" PRIMARY KEY REFERENCES ~nodes ON DELETE CASCADE, beat bigint NOT NULL, level int NOT NULL);
CREATE TABLE IF NOT EXISTS ~cursors (name text COLLATE "C" PRIMARY KEY, place bytea NOT NULL)`

// cursor is a place that whoever goes on finds. Any older one is as right, and only slower.
type cursor struct {
	db   *pgsql.Shared
	name string
	own  follow.Keeper // where the database does not answer
}

// cursorLimit bounds a question, for which a part's beginning or end waits.
const cursorLimit = 5 * time.Second

// Load implements follow.Keeper.
func (c *cursor) Load() ([]byte, error) {
	ctx, cancel := context.WithTimeout(context.Background(), cursorLimit)
	defer cancel()
	var place []byte
	err := c.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&place}, `SELECT place FROM ~cursors WHERE name = $1`, c.name)
		return err
	})
	if err != nil || place == nil {
		return c.own.Load()
	}
	return place, nil
}

// Save implements follow.Keeper.
func (c *cursor) Save(place []byte) error {
	ctx, cancel := context.WithTimeout(context.Background(), cursorLimit)
	defer cancel()
	return errors.Join(c.own.Save(place), c.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.Exec(ctx, `INSERT INTO ~cursors (name, place) VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET place = excluded.place`, c.name, place)
		return err
	}))
}

// board is where nodes see each other.
type board struct{ db *pgsql.Shared }

// Renew implements members.Board.
func (b board) Renew(ctx context.Context, me members.Member) (all []members.Entry, err error) {
	err = b.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if !me.Observer {
			if _, err := l.Exec(ctx, `WITH renewed AS (INSERT INTO ~nodes AS n (id, address, beat) VALUES ($1, $2, 1)
					ON CONFLICT (id) DO UPDATE SET address = excluded.address, beat = n.beat + 1 RETURNING id, beat)
				INSERT INTO ~levels SELECT id, beat, $3::int FROM renewed
				ON CONFLICT (id) DO UPDATE SET beat = excluded.beat, level = excluded.level`, me.ID, me.Address, me.Level); err != nil {
				return err
			}
		}
		if me.Standby {
			if _, err := l.Exec(ctx, `INSERT INTO ~standby SELECT id, beat FROM ~nodes WHERE id = $1
				ON CONFLICT (id) DO UPDATE SET beat = excluded.beat`, me.ID); err != nil {
				return err
			}
		}
		all = nil
		var e members.Entry
		return l.Each(ctx, []any{&e.ID, &e.Address, &e.Beat, &e.Standby, &e.Level}, func() error { all = append(all, e); return nil },
			`SELECT id, address, beat, s.id IS NOT NULL, coalesce(l.level, 0)
				FROM ~nodes LEFT JOIN ~standby s USING (id, beat) LEFT JOIN ~levels l USING (id, beat)`)
	})
	return all, err
}

// Remove implements members.Board.
func (b board) Remove(ctx context.Context, all ...members.Entry) error {
	return b.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		for _, e := range all {
			if _, err := l.Exec(ctx, `DELETE FROM ~nodes WHERE id = $1 AND beat = $2`, e.ID, e.Beat); err != nil {
				return err
			}
		}
		return nil
	})
}

// checkCluster is level.CheckCluster. It runs before the node changes anything that others read.
func (m *Node) checkCluster(ctx context.Context) error {
	formed := false
	err := m.shared.Read(ctx, func(ctx context.Context, l pgsql.Look) (err error) {
		formed, err = l.Has(ctx, "nodes")
		return err
	})
	if err != nil || !formed {
		return err
	}
	if err := m.shared.Make(ctx, nodesTables); err != nil { // the first releases lack some of them
		return err
	}
	return level.CheckCluster(ctx, board{m.shared})
}

// join makes the node known to the others.
func (m *Node) join(ctx context.Context, me members.Member) error {
	if me.ID == "" { // a verb that does its work itself
		host, err := os.Hostname()
		if err != nil {
			return err
		}
		me.ID = fmt.Sprintf("%s, process %d", host, os.Getpid())
	}
	me.Observer, me.Level = len(m.unresolved) > 0, domain.Level
	err := m.shared.Make(ctx, nodesTables)
	if err != nil {
		return err
	}
	fit := func(ctx context.Context) error {
		if err := cmp.Or(m.HistoryErr(), m.Clock()); err != nil { // it decides nothing
			return err
		}
		if _, err := m.Store.Tail(ctx); err != nil {
			return err
		}
		if err := m.checkViewRelease(ctx); err != nil {
			return err
		}
		return m.Live.Refresh(ctx)
	}
	standby := func() bool {
		m.Live.ReportMissing()
		return len(m.Missing()) > 0 || m.otherViews.Load() || m.preloading.Load()
	}
	m.Members, err = members.Join(ctx, members.Options{Board: board{m.shared}, Me: me, Log: slog.Default(), Fit: fit, Standby: standby})
	if err != nil {
		return fmt.Errorf("join the cluster: %w", err)
	}
	m.Level.Members = m.Members
	m.Start("membership", m.Members.Run)
	return nil
}

// ForMerchant is what a node is asked for that decides the commands of a merchant, brings its payouts
// on their way and ends those that wait too long: so nobody else writes to the merchant's stream.
func ForMerchant(id string) string { return "merchant " + id }

// Mine tells whose payouts this node's dispatchers look after; nil: everybody's.
func (m *Node) Mine() func(stream string) bool {
	if m.Members == nil {
		return nil
	}
	return func(stream string) bool {
		id, _ := domain.MerchantOfStream(stream)
		return m.Members.Mine(ForMerchant(id))
	}
}

// StartOne starts a part that one node at a time runs: any of them, and another when that one goes.
func (m *Node) StartOne(name string, run func(context.Context) error) {
	m.Start(name, m.Members.Only(name, run, nil))
}
