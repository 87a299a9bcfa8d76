package audit

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// SignAfter is how old the newest checkpoint may get while events come: what a
	// thief of the log's end can cut off unnoticed.
	SignAfter = 10 * time.Second
	// SignEvents is how many events are signed before that: hashing so many takes
	// a tenth of a second, so that a close or a crash is never far behind.
	SignEvents = 100_000
	// lookEvery is how often the tail is looked at: it costs nothing.
	lookEvery = time.Second
	// closeBudget bounds the last checkpoint: a log that was never hashed, of an
	// earlier release, is hashed in the background or over several runs.
	closeBudget = 2 * time.Second
)

// Run signs the log as it grows, until ctx ends or the store closes. An error
// means that the log is no longer the one that was signed. What keeps a checkpoint
// from being stored, such as a full disk, is logged and tried again.
func (c *Checkpoints) Run(ctx context.Context) error {
	if err := c.tree.Sync(); err != nil { // else a crash before the next event would lose what Open has hashed
		c.o.Log.Warn("audit: cannot store the Merkle tree", "error", err)
	}
	signed := time.Now()
	for range clock.Ticks(ctx, lookEvery) {
		tail, err := c.o.Store.Tail(ctx)
		if err != nil {
			return err
		}
		waiting := c.o.Store.Caps().Between(c.tree.Position(), tail)
		if waiting == 0 || waiting < SignEvents && time.Since(signed) < SignAfter {
			continue
		}
		if _, err := c.Sign(ctx); err != nil {
			if errors.Is(err, eventstore.ErrCorrupt) || errors.Is(err, eventstore.ErrUnavailable) || ctx.Err() != nil {
				return err
			}
			c.o.Log.Warn("audit: cannot sign a checkpoint", "error", err)
		}
		signed = time.Now()
	}
	return ctx.Err()
}

// Close signs what the log has and closes the files. The store must still be open.
// What keeps a checkpoint from being stored, such as a full disk, is logged and no
// error: the events are durable, who asked for them must not be told otherwise, and
// the next run signs them. An error means that the log is not the one that was
// signed.
func (c *Checkpoints) Close() error {
	ctx, cancel := context.WithTimeout(context.Background(), closeBudget)
	defer cancel()
	_, err := c.Sign(ctx)
	if err != nil && !errors.Is(err, eventstore.ErrCorrupt) {
		if !errors.Is(err, eventstore.ErrUnavailable) { // a store that has failed says so itself
			c.o.Log.Warn("audit: cannot sign a checkpoint", "error", err)
		}
		err = nil
	}
	return errors.Join(err, c.tree.Close())
}

// Leave closes the files and signs nothing: for those who only looked.
func (c *Checkpoints) Leave() error { return c.tree.Close() }
