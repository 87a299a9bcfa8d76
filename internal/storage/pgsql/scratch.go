package pgsql

import (
	"context"
	"fmt"
	"time"
)

const scratchTable = `CREATE TABLE IF NOT EXISTS ~scratch (
	id      text COLLATE "C" PRIMARY KEY,
	expires timestamptz NOT NULL,
	content bytea NOT NULL
)`

// Scratch holds values that one node writes and any node may read for a short time. It encrypts nothing.
type Scratch struct {
	s    *Shared
	room int
}

// Scratch returns the store. Beyond room bytes, the oldest values are deleted early.
func (s *Shared) Scratch(room int) *Scratch { return &Scratch{s, room} }

// Put stores a value under a new ID, and deletes those that have expired or no longer fit.
func (c *Scratch) Put(ctx context.Context, id string, content []byte, life time.Duration) error {
	if err := c.s.Make(ctx, scratchTable); err != nil {
		return fmt.Errorf("create the scratch table: %w", err)
	}
	err := c.s.Repeat(ctx, func(ctx context.Context, l Look) error {
		if err := l.Lock(ctx, "scratch"); err != nil { // else two deletions could deadlock
			return err
		}
		if _, err := l.Exec(ctx, `INSERT INTO ~scratch (id, expires, content)
			VALUES ($1, clock_timestamp() + make_interval(secs => $2), $3) ON CONFLICT DO NOTHING`, id, life.Seconds(), content); err != nil {
			return err
		}
		_, err := l.Exec(ctx, `DELETE FROM ~scratch WHERE id IN (SELECT id FROM (
			SELECT id, expires, sum(octet_length(content)) OVER (ORDER BY expires DESC, id) AS used FROM ~scratch
		) AS newest WHERE expires <= clock_timestamp() OR used > $1)`, c.room)
		return err
	})
	if err != nil {
		return fmt.Errorf("store a scratch value in the database: %w", err)
	}
	return nil
}

// Get returns nil if the value is gone.
func (c *Scratch) Get(ctx context.Context, id string) (content []byte, err error) {
	err = c.s.Read(ctx, func(ctx context.Context, l Look) error {
		_, err := l.One(ctx, []any{&content}, `SELECT content FROM ~scratch WHERE id = $1`, id)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read a scratch value in the database: %w", err)
	}
	return content, nil
}
