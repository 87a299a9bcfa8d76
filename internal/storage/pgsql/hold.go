package pgsql

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/clock"
)

const (
	// maxHeld bounds the connections that hold locks, so that the work under them finds one too.
	maxHeld = maxConns / 4

	// HoldWait is how long Hold waits for a lock. Work under a lock must take less.
	HoldWait = 6 * time.Minute
	// holdLease is how long a node that is paused or cut off keeps its locks. A running node renews them.
	holdLease = 2 * time.Minute

	// The pause between two tries for a lock doubles: most are held for a request, a few for an erasure.
	firstPoll = 5 * time.Millisecond
	lastPoll  = 250 * time.Millisecond
)

// ErrBusy means that a lock of Hold did not become free in time. Nothing was done.
var ErrBusy = errors.New("another operation, such as an erasure, is still running; try again")

// Hold takes a lock that all nodes respect, until release is called or the node falls silent for
// holdLease. It waits until ctx ends, at most for HoldWait, and then returns ErrBusy.
//
// It polls, because a statement that waits for a lock cannot be told from a silent connection, and
// would occupy one meanwhile.
func (s *Shared) Hold(ctx context.Context, name string) (release func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, HoldWait)
	defer cancel()
	for delay := firstPoll; ; delay = min(2*delay, lastPoll) {
		release, err = s.tryHold(ctx, name)
		if release != nil {
			return release, nil
		}
		endedWhileWaiting := delay > firstPoll && ctx.Err() != nil
		if err != nil && !endedWhileWaiting {
			return nil, fmt.Errorf("take a lock in the database: %w", err)
		}
		if err := clock.Sleep(ctx, delay); err != nil {
			return nil, fmt.Errorf("take a lock in the database: %w (%w)", ErrBusy, err)
		}
	}
}

// tryHold returns neither release nor an error if the lock is taken, or no slot became free.
func (s *Shared) tryHold(ctx context.Context, name string) (release func(), err error) {
	select {
	case s.held <- struct{}{}:
	case <-ctx.Done():
		return nil, nil
	}
	err = s.again(ctx, ResponseLimit, true, func(ctx context.Context) error {
		life, end := context.WithCancel(context.WithoutCancel(ctx)) // the lock outlives this try
		defer context.AfterFunc(ctx, end)()
		tx, err := s.db.BeginTx(life, nil)
		if err != nil {
			end()
			return errors.Join(err, ctx.Err()) // a timeout of this try arrives as a cancellation
		}
		unlock := func() {
			_ = tx.Rollback() // a broken connection holds no lock either
			end()
		}
		var taken bool
		_, err = tx.ExecContext(ctx, fmt.Sprint("SET LOCAL idle_in_transaction_session_timeout = ", s.lease.Milliseconds()))
		if err == nil {
			err = tx.QueryRowContext(ctx, "SELECT pg_try_advisory_xact_lock($1)", s.lockOf(name)).Scan(&taken)
		}
		if err == nil {
			err = ctx.Err() // its end has rolled back
		}
		if err != nil || !taken {
			unlock()
			return err
		}
		go s.renew(life, tx)
		release = func() {
			unlock()
			<-s.held
		}
		return nil
	})
	if release == nil {
		<-s.held
	}
	return release, err
}

// renew keeps the server from ending the transaction as idle.
func (s *Shared) renew(ctx context.Context, tx *sql.Tx) {
	for range clock.Ticks(ctx, s.lease/8) {
		if _, err := tx.ExecContext(ctx, "SELECT 1"); err != nil {
			return
		}
	}
}
