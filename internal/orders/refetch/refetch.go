// Package refetch fetches recently paid orders from their source again, so that a refund after a
// payout is noticed although nobody opens the order.
package refetch

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

const day = 24 * time.Hour

// ages are how long after a payment its order is fetched. Most refunds follow within days.
var ages = []time.Duration{0, time.Hour, 6 * time.Hour, day, 2 * day, 4 * day, 7 * day, 14 * day, 21 * day, 30 * day}

const (
	// Interval is the time between passes.
	Interval = 10 * time.Minute
	// lookBack covers the last age of a payout that waited as long for its approval or claim.
	lookBack = 62 * day
	// maxFetches limits one merchant's fetches in a pass. They are made one after the other.
	maxFetches = 300
	// maxTurn keeps a slow source from holding up the other merchants.
	maxTurn = time.Minute
	// maxFailures in a row mean that the source is down, and not that it fails on one order.
	maxFailures = 3
	// giveUpAfter keeps orders that always fail from blocking the rest. Their later ages remain.
	giveUpAfter = day
)

// Job has the inputs of a pass. Run it on one node at a time.
type Job struct {
	// Merchants returns those that have an order source.
	Merchants func(ctx context.Context) ([]string, error)
	// EachPayment visits a merchant's paid payouts that were requested from a time on.
	EachPayment func(ctx context.Context, merchant string, from time.Time, visit func(orderNo string, paidAt time.Time)) error
	// Fetch fetches an order, unless that has happened after a time, and reports whether it asked
	// the source. After an error it is tried again.
	Fetch func(ctx context.Context, merchant, orderNo string, since time.Time) (asked bool, err error)
	// Cursors stores how far each merchant has come, where all nodes find it.
	Cursors follow.Keeper
	Clock   clock.Clock
	Log     *slog.Logger
}

// cursor is a place in a merchant's schedule, which is sorted by time and order.
type cursor struct {
	At    time.Time `json:"at"`
	Order string    `json:"order"`
}

func (c cursor) compare(to cursor) int {
	return cmp.Or(c.At.Compare(to.At), cmp.Compare(c.Order, to.Order))
}

// check is a due fetch. However many of an order's times have passed, one fetch serves them all.
type check struct {
	cursor           // the first of those times
	latest time.Time // the last
}

// Pass makes the fetches that are due.
func (j *Job) Pass(ctx context.Context) error {
	merchants, err := j.Merchants(ctx)
	if err != nil || len(merchants) == 0 {
		return err
	}
	cursors, err := j.load()
	if err != nil {
		return err
	}
	for _, merchant := range merchants {
		now, from := j.Clock.Now(), cursors[merchant]
		if from.At.After(now) { // the clock was ahead
			from = cursor{}
		}
		due, err := j.due(ctx, merchant, from, now)
		if err != nil {
			return fmt.Errorf("list the paid orders of %s: %w", merchant, err)
		}
		done := j.fetch(ctx, merchant, due, now)
		if done == 0 {
			continue
		}
		cursors[merchant] = due[done-1].cursor
		if err := j.save(cursors); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// due returns the checks after a cursor, oldest first.
func (j *Job) due(ctx context.Context, merchant string, after cursor, now time.Time) ([]check, error) {
	byOrder := map[string]check{}
	err := j.EachPayment(ctx, merchant, now.Add(-lookBack), func(orderNo string, paidAt time.Time) {
		for _, age := range ages {
			at := cursor{paidAt.Add(age), orderNo}
			if at.At.After(now) || at.compare(after) <= 0 {
				continue
			}
			c, known := byOrder[orderNo]
			if !known || at.At.Before(c.At) {
				c.cursor = at
			}
			if at.At.After(c.latest) {
				c.latest = at.At
			}
			byOrder[orderNo] = c
		}
	})
	return slices.SortedFunc(maps.Values(byOrder), func(a, b check) int { return a.compare(b.cursor) }), err
}

// fetch returns how many of the checks need no further attempt.
func (j *Job) fetch(ctx context.Context, merchant string, due []check, now time.Time) (done int) {
	fetches, failures := 0, 0
	for i, c := range due {
		if ctx.Err() != nil || fetches == maxFetches || failures == maxFailures || j.Clock.Now().Sub(now) > maxTurn {
			j.Log.WarnContext(ctx, "refetch: some paid orders wait for the next pass", "merchant", merchant, "orders", len(due)-done)
			break
		}
		asked, err := j.Fetch(ctx, merchant, c.Order, c.latest)
		if asked {
			fetches++
		}
		switch {
		case err != nil:
			failures++
			if ctx.Err() == nil && done == i && now.Sub(c.At) > giveUpAfter {
				done++
			}
		case asked || failures == 0:
			failures, done = 0, i+1
		}
	}
	return done
}

// load starts again if the cursors are damaged, which only repeats some fetches.
func (j *Job) load() (map[string]cursor, error) {
	data, err := j.Cursors.Load()
	if err != nil && !errors.Is(err, follow.ErrDamaged) {
		return nil, fmt.Errorf("load the refetch cursors: %w", err)
	}
	var cursors map[string]cursor
	if json.Unmarshal(data, &cursors) != nil || cursors == nil {
		return map[string]cursor{}, nil
	}
	return cursors, nil
}

func (j *Job) save(cursors map[string]cursor) error {
	data, err := json.Marshal(cursors)
	if err == nil {
		err = j.Cursors.Save(data)
	}
	if err != nil {
		return fmt.Errorf("save the refetch cursors: %w", err)
	}
	return nil
}
