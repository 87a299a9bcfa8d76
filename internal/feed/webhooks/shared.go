package webhooks

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

// Several nodes have the same webhooks. One of them sends, and knows how far each is; what others
// change it reads within a second. The others read a merchant's webhooks when somebody asks.

const sharedTables = `CREATE TABLE IF NOT EXISTS ~webhooks (
	id text COLLATE "C" PRIMARY KEY, merchant text COLLATE "C" NOT NULL, address text NOT NULL, types text NOT NULL, created bigint NOT NULL,
	secret bytea NOT NULL, before bytea, until bigint NOT NULL, place text NOT NULL,
	version bigint NOT NULL, -- drawn anew with each change, but for how far it is
	UNIQUE (merchant, address)
);
CREATE TABLE IF NOT EXISTS ~deliveries (
	n bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, webhook text COLLATE "C" NOT NULL, event text NOT NULL, type text NOT NULL, position bigint NOT NULL,
	revision bigint NOT NULL, at bigint NOT NULL, took bigint NOT NULL, try bigint NOT NULL, status bigint NOT NULL, error text NOT NULL
);
CREATE INDEX IF NOT EXISTS deliveries_of ON ~deliveries (webhook, n)`

const (
	// sharedPart is what the database calls webhooks.
	sharedPart = "webhooks"
	// lookEvery is how soon the node that sends learns what another one has changed.
	lookEvery = time.Second
	// lookLimit bounds a look at the database, for which somebody waits who can do without.
	lookLimit = 2 * time.Second
)

var errChanged = errors.New("the webhook was modified concurrently")

// shared keeps webhooks in a database. Times are in nanoseconds since 1970.
type shared struct{ db *pgsql.Shared }

func openShared(ctx context.Context, db *pgsql.Shared) (*shared, error) {
	return &shared{db}, db.Make(ctx, sharedTables)
}

// HandOver gives the webhooks in a file to a database that nodes share, once; "" is no file.
// Nobody else may have it open.
func HandOver(ctx context.Context, db *pgsql.Shared, file string) (err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("migrate webhooks %s: %w", file, err)
		}
	}()
	s, err := openShared(ctx, db)
	if err != nil {
		return err
	}
	if file == "" {
		return db.Begin(ctx, sharedPart)
	}
	t, err := openTable(ctx, file)
	if err != nil {
		return err
	}
	all, err := t.all(ctx, "")
	if err = errors.Join(err, t.close()); err != nil {
		return err
	}
	if len(all) == 0 {
		return db.Begin(ctx, sharedPart)
	}
	return db.Take(ctx, sharedPart, all[0].id, func(ctx context.Context, l pgsql.Look, _ int64) (int64, bool, error) {
		for _, h := range all {
			if err := s.insert(ctx, l, h); err != nil {
				return 0, false, err
			}
		}
		return 0, true, nil
	})
}

func (s *shared) close() error { return nil }

func (s *shared) state(ctx context.Context) (state string, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		_, err := l.One(ctx, []any{&state}, `SELECT coalesce(sum(version), 0)::text FROM ~webhooks`)
		return err
	})
	return state, err
}

func (s *shared) all(ctx context.Context, merchant string) (all []*hook, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil
		var r hookRow
		var version int64
		return l.Each(ctx, append(r.fields(), &version), func() error {
			h, err := r.hook()
			if err != nil {
				return err
			}
			h.version = version
			all = append(all, h)
			return nil
		}, `SELECT `+hookColumns+`, version FROM ~webhooks WHERE $1 IN ('', merchant) ORDER BY created, id`, merchant)
	})
	return all, err
}

func (s *shared) insert(ctx context.Context, l pgsql.Look, h *hook) error {
	row, err := h.row()
	if err != nil {
		return err
	}
	version := draw()
	n, err := l.Exec(ctx, `INSERT INTO ~webhooks (`+hookColumns+`, version) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
		ON CONFLICT DO NOTHING`, append(row, version)...)
	if err == nil && n == 0 {
		err = ErrTaken
	}
	if err == nil {
		h.version = version
	}
	return err
}

// draw is a version: among 10,000 webhooks no two sums of them are ever the same.
func draw() int64 { return 1 + rand.Int64N(math.MaxInt64) }

func (s *shared) put(ctx context.Context, h *hook) error {
	if h.version == 0 {
		return s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error { return s.insert(ctx, l, h) })
	}
	row, err := h.row()
	if err != nil {
		return err
	}
	version := draw()
	err = s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		n, err := l.Exec(ctx, `UPDATE ~webhooks SET (address, types, created, secret, before, until, place, version) = ($3, $4, $5, $6, $7, $8, $9, $10)
			WHERE id = $1 AND merchant = $2 AND version = $11`, append(row, version, h.version)...)
		if err == nil && n == 0 {
			err = errChanged
		}
		return err
	})
	if err == nil {
		h.version, h.saved = version, h.place.Next
	}
	return err
}

func (s *shared) remove(ctx context.Context, id string) error {
	return s.db.Repeat(ctx, func(ctx context.Context, l pgsql.Look) error {
		if _, err := l.Exec(ctx, `DELETE FROM ~deliveries WHERE webhook = $1`, id); err != nil {
			return err
		}
		_, err := l.Exec(ctx, `DELETE FROM ~webhooks WHERE id = $1`, id)
		return err
	})
}

func (s *shared) note(ctx context.Context, id string, version int64, at *place, all []Delivery) error {
	return s.db.Tx(ctx, func(ctx context.Context, l pgsql.Look) error {
		if at != nil {
			row, err := (&hook{place: *at}).row()
			if err != nil {
				return err
			}
			if _, err := l.Exec(ctx, `UPDATE ~webhooks SET place = $3 WHERE id = $1 AND version = $2`, id, version, row[len(row)-1]); err != nil {
				return err
			}
		}
		for _, d := range all {
			if _, err := l.Exec(ctx, `INSERT INTO ~deliveries (webhook, event, type, position, revision, at, took, try, status, error)
				VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)`,
				endpointID(id), d.Event, d.Type, int64(d.Position), d.Revision, d.At.UnixNano(), int64(d.Took), d.Try, d.Status, d.Error); err != nil {
				return err
			}
		}
		_, err := l.Exec(ctx, `DELETE FROM ~deliveries WHERE webhook = $1 AND n <= (SELECT n FROM ~deliveries WHERE webhook = $1 ORDER BY n DESC LIMIT 1 OFFSET $2)`, endpointID(id), keptDeliveries)
		return err
	})
}

func (s *shared) deliveries(ctx context.Context, id string) (all []Delivery, err error) {
	err = s.db.Read(ctx, func(ctx context.Context, l pgsql.Look) error {
		all = nil
		var d Delivery
		var position, at, took int64
		return l.Each(ctx, []any{&d.Event, &d.Type, &position, &d.Revision, &at, &took, &d.Try, &d.Status, &d.Error}, func() error {
			d.Position, d.At, d.Took = eventstore.Position(position), time.Unix(0, at).UTC(), time.Duration(took)
			all = append(all, d)
			return nil
		}, `SELECT event, type, position, revision, at, took, try, status, error FROM ~deliveries WHERE webhook = $1 ORDER BY n DESC`, id)
	})
	return all, err
}

// look reads a merchant's webhooks for somebody who only looks: without the database it is told
// what was known last.
func (s *Sender) look(merchant string) {
	ctx, cancel := context.WithTimeout(context.Background(), lookLimit)
	defer cancel()
	s.turn.Lock()
	defer s.turn.Unlock()
	if err := s.refresh(ctx, merchant); err != nil {
		s.o.Log.Warn("webhooks: cannot reload endpoints; showing cached state", "error", err)
	}
}

// refresh brings a merchant's webhooks, or with "" all, up to what other nodes have made of them.
// How far one is, the node knows best that sends. It needs its turn.
func (s *Sender) refresh(ctx context.Context, merchant string) error {
	if s.o.Shared == nil {
		return nil
	}
	all, err := s.table.all(ctx, merchant)
	if err != nil {
		return err
	}
	for _, h := range s.merge(merchant, all) {
		s.rouse(h)
	}
	return nil
}

// merge takes over what was read, and returns what has changed.
func (s *Sender) merge(merchant string, all []*hook) (changed []*hook) {
	s.mu.Lock()
	defer s.mu.Unlock()
	there := map[string]bool{}
	for _, n := range all {
		there[n.id] = true
		h := s.hooks[n.id]
		if h == nil {
			s.add(n)
			changed = append(changed, n)
			continue
		}
		h.mu.Lock()
		if s.life == nil || h.version != n.version {
			h.address, h.types, h.secrets, h.place, h.saved, h.version = n.address, n.types, n.secrets, n.place, n.saved, n.version
			h.epoch++
			changed = append(changed, h)
		}
		h.mu.Unlock()
	}
	for id, h := range s.hooks {
		if (merchant == "" || h.merchant == merchant) && !there[id] {
			h.mu.Lock()
			s.forget(h)
			h.mu.Unlock()
		}
	}
	return changed
}

// awaitFirst waits until there is a webhook: most ledgers have none, and follow nothing for it.
func (s *Sender) awaitFirst(ctx context.Context) error {
	var look <-chan time.Time
	if s.o.Shared != nil {
		every := time.NewTicker(lookEvery)
		defer every.Stop()
		look = every.C
	}
	for {
		s.follows(ctx)
		s.mu.RLock()
		n := len(s.hooks)
		s.mu.RUnlock()
		if n > 0 {
			return nil
		}
		select {
		case <-s.first:
		case <-look:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// watch follows what other nodes change, until ctx ends.
func (s *Sender) watch(ctx context.Context) {
	if s.o.Shared == nil {
		return
	}
	for range clock.Ticks(ctx, lookEvery) {
		s.follows(ctx)
	}
}

// follows reads all webhooks if any of them has changed, or if this node did not send until now.
func (s *Sender) follows(ctx context.Context) {
	s.turn.Lock()
	defer s.turn.Unlock()
	state, err := s.table.state(ctx)
	s.mu.RLock()
	begins := s.life == nil
	s.mu.RUnlock()
	if err == nil && (begins || state != s.state) {
		err = s.refresh(ctx, "")
	}
	if err == nil {
		s.state = state
	} else if ctx.Err() == nil {
		s.o.Log.Warn("webhooks: cannot reload endpoints; changes from other nodes are delayed", "error", err)
	}
}
