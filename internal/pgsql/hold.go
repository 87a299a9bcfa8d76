package pgsql

import (
	"context"
	"fmt"
)

// maxHeld bounds the connections that hold locks, so that the work under them finds one too.
const maxHeld = maxConns / 4

// limitHeld is LimitIdle for a lock that is held across a whole request.
const limitHeld = "SET LOCAL idle_in_transaction_session_timeout = '2min'"

// Hold takes a lock that all nodes respect, until release is called, the process dies or limitHeld
// expires. It waits for as long as ctx allows.
func (s *Shared) Hold(ctx context.Context, name string) (release func(), err error) {
	select {
	case s.held <- struct{}{}:
	case <-ctx.Done():
		return nil, fmt.Errorf("take a lock in the database: %w", ctx.Err())
	}
	err = s.again(ctx, statementLimit, true, func(ctx context.Context) error {
		life, end := context.WithCancel(context.WithoutCancel(ctx)) // the lock outlives this try
		defer context.AfterFunc(ctx, end)()
		tx, err := s.db.BeginTx(life, nil)
		if err == nil {
			_, err = tx.ExecContext(life, limitHeld)
		}
		if err == nil {
			err = Look{s, tx}.Lock(ctx, name)
		}
		if err != nil {
			end() // rolls back
			return err
		}
		release = func() {
			_ = tx.Rollback() // a broken connection holds no lock either
			end()
			<-s.held
		}
		return nil
	})
	if err != nil {
		<-s.held
		return nil, fmt.Errorf("take a lock in the database: %w", err)
	}
	return release, nil
}
