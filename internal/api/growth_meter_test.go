package api

import (
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/eventlog/distant"
	"github.com/amends-ledger/amends/internal/storage/lite"
)

// cost is what an operation has read.
type cost struct {
	own, others int // events of m1, and of other streams
	steps       int // of SQLite in the views: some for each row visited, whatever the table
}

// meter is a log that counts the events read, including those that a filter drops.
type meter struct {
	*segment.Log
	views    string // path of their database
	caughtUp atomic.Bool

	mu      sync.Mutex
	cost    cost
	queries []viewQuery
}

type viewQuery struct {
	sql  string
	args []any
}

func (m *meter) count(stream string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if stream == domain.MerchantStream("m1") {
		m.cost.own++
	} else {
		m.cost.others++
	}
}

func (m *meter) counted(events iter.Seq2[eventstore.Recorded, error], f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return func(yield func(eventstore.Recorded, error) bool) {
		matched := 0
		for e, err := range events {
			if m.count(e.Stream); err == nil && !distant.Matches(f, &e) {
				continue
			}
			if matched++; !yield(e, err) || matched == limit {
				return
			}
		}
	}
}

func (m *meter) ReadAll(ctx context.Context, after eventstore.Position, f eventstore.Filter, limit int) iter.Seq2[eventstore.Recorded, error] {
	return m.counted(m.Log.ReadAll(ctx, after, eventstore.Filter{}, 0), f, limit)
}

func (m *meter) ReadStream(ctx context.Context, stream string, from int64, o eventstore.ReadOptions) iter.Seq2[eventstore.Recorded, error] {
	return m.counted(m.Log.ReadStream(ctx, stream, from, o), eventstore.Filter{}, 0)
}

func (m *meter) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	return m.Log.Subscribe(ctx, after, eventstore.Filter{}, func(ctx context.Context, n eventstore.Notice) error {
		if n.Kind == eventstore.EventNotice {
			if m.count(n.Event.Stream); !distant.Matches(f, &n.Event) {
				return nil
			}
		}
		if n.Kind == eventstore.CaughtUpNotice {
			m.caughtUp.Store(true)
		}
		return h(ctx, n)
	})
}

// query notes a query, unless it only opens a view: that fixed cost would hide growth.
func (m *meter) query(sql string, args []any) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !strings.Contains(sql, "projection_generations") && !strings.Contains(sql, "sqlite_") {
		m.queries = append(m.queries, viewQuery{sql, slices.Clone(args)})
	}
}

func (m *meter) reset() (c cost, queries []viewQuery) {
	m.mu.Lock()
	defer m.mu.Unlock()
	c, queries, m.cost, m.queries = m.cost, m.queries, cost{}, nil
	return c, queries
}

// measure runs an operation, and then its queries again to count their steps.
func (m *meter) measure(t testing.TB, run func()) cost {
	m.reset()
	run()
	c, queries := m.reset()
	conn, err := lite.Open(lite.URI(m.views))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	waitErr := conn.Exec("PRAGMA " + lite.BusyTimeout)
	for _, q := range queries {
		statement, err := conn.Prepare(q.sql)
		if err == nil {
			_, err = statement.Exec(q.args...)
			c.steps += statement.Steps()
			statement.Close()
		}
		if err = errors.Join(waitErr, err); err != nil {
			t.Fatalf("%s: %v", q.sql, err)
		}
	}
	return c
}
