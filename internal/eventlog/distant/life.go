// Package distant has what stores on other machines share: waiting for servers that are away,
// telling a write that may have happened from one that did not, finding a retry, and the
// notices of a subscription.
package distant

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock/backoff"
)

// ErrClosed says that the store was closed.
var ErrClosed = fmt.Errorf("the store is closed: %w", eventstore.ErrUnavailable)

const (
	firstPause = 5 * time.Millisecond
	// LastPause is the longest pause between two tries.
	LastPause = 250 * time.Millisecond
)

// Life is that of a store, from its opening to Close.
type Life struct {
	closing sync.Once
	ended   context.Context
	end     context.CancelFunc
	gate    sync.RWMutex // keeps End out while a writer begins
	writers sync.WaitGroup
}

// NewLife begins one.
func NewLife() *Life {
	l := &Life{}
	l.ended, l.end = context.WithCancel(context.Background())
	return l
}

// Open is nil unless ctx or the store has ended.
func (l *Life) Open(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	if l.ended.Err() != nil {
		return ErrClosed
	}
	return nil
}

// Ended is closed when the store is.
func (l *Life) Ended() <-chan struct{} { return l.ended.Done() }

// Enter lets a writer in, whom End waits for until it calls Leave.
func (l *Life) Enter(ctx context.Context) error {
	l.gate.RLock()
	defer l.gate.RUnlock()
	if err := l.Open(ctx); err != nil {
		return err
	}
	l.writers.Add(1)
	return nil
}

// Leave lets a writer out.
func (l *Life) Leave() { l.writers.Done() }

// End closes the store: it waits for writers, and then calls last, once.
func (l *Life) End(last func()) {
	l.closing.Do(func() {
		l.gate.Lock()
		l.end()
		l.gate.Unlock()
		l.writers.Wait()
		last()
	})
}

// Bound is ctx that ends with the store too.
func (l *Life) Bound(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	stop := context.AfterFunc(l.ended, cancel)
	return ctx, func() { stop(); cancel() }
}

// Pause waits between tries: each time longer, and with jitter, so that those who collided do
// not collide again. It returns false when ctx or the store ends.
func (l *Life) Pause(ctx context.Context, d *time.Duration) bool {
	*d = backoff.Next(*d, firstPause, LastPause)
	t := time.NewTimer(backoff.Jitter(*d))
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
	case <-l.ended.Done():
	}
	return false
}

// Patiently asks a question that changes nothing until it is answered, or fails for a reason
// that does not pass by itself, at most for so long.
func (l *Life) Patiently(ctx context.Context, most time.Duration, passing func(error) bool, ask func(context.Context) error) error {
	if err := l.Open(ctx); err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, most)
	defer cancel()
	limited, end := l.Bound(limited)
	defer end()
	var d time.Duration
	for {
		err := ask(limited)
		if err == nil {
			return nil
		}
		if ended := l.Open(ctx); ended != nil {
			return errors.Join(ended, err)
		}
		if !passing(err) {
			return err
		}
		if !l.Pause(limited, &d) {
			if ended := l.Open(ctx); ended != nil {
				return errors.Join(ended, err)
			}
			return err
		}
	}
}
