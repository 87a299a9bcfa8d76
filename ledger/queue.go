package ledger

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

// queue is what waits before a loop. Unlike a channel it gives all of it at once:
// one lock for a batch instead of one for each task.
type queue struct {
	limit  int
	filled chan struct{} // holds one: something waits, a load has ended, or the queue was closed

	mu      sync.Mutex
	waiting []*task
	closed  bool
	room    chan struct{} // closed when there is room again; nil if nobody waits for that
}

func newQueue(limit int) *queue {
	return &queue{limit: limit, filled: make(chan struct{}, 1)}
}

// put waits a bounded time for a place. A task that has one is carried out, whatever
// becomes of its caller.
func (q *queue) put(ctx context.Context, t *task) error {
	room, err := q.tryPut(t)
	if room == nil {
		return err
	}
	timer := time.NewTimer(queueWait)
	defer timer.Stop()
	for room != nil {
		select {
		case <-room:
		case <-timer.C:
			return ErrBusy
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", ErrBusy, ctx.Err())
		}
		room, err = q.tryPut(t)
	}
	return err
}

// tryPut returns a channel to wait on when the queue is full.
func (q *queue) tryPut(t *task) (room chan struct{}, err error) {
	q.mu.Lock()
	if q.closed {
		q.mu.Unlock()
		return nil, ErrClosed
	}
	n := len(q.waiting)
	if n >= q.limit {
		if q.room == nil {
			q.room = make(chan struct{})
		}
		room = q.room
		q.mu.Unlock()
		return room, nil
	}
	q.waiting = append(q.waiting, t)
	q.mu.Unlock()
	if n == 0 {
		q.wake()
	}
	return nil, nil
}

const (
	// leastPart is how many tasks are worth a round of their own: deciding them takes
	// as long as waking those who store them.
	leastPart = 16
	// mostPart bounds what is decided before somebody looks whether it could be stored:
	// about a millisecond.
	mostPart = 256
)

// take moves up to limit tasks, in order, to the end of batch. Of many it takes half, so
// that these can be stored while the others are decided. open is false when there will
// be no more.
func (q *queue) take(batch []*task, limit int) (_ []*task, open bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	n := min(len(q.waiting), max(len(q.waiting)/2, leastPart), mostPart, limit)
	batch = append(batch, q.waiting[:n]...)
	rest := copy(q.waiting, q.waiting[n:])
	clear(q.waiting[rest:])
	q.waiting = q.waiting[:rest]
	if q.room != nil {
		close(q.room)
		q.room = nil
	}
	return batch, !q.closed || n > 0
}

// putBack returns tasks to the front, even of a queue that is full or closed.
func (q *queue) putBack(tasks []*task) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = slices.Insert(q.waiting, 0, tasks...)
}

// len is how many tasks wait.
func (q *queue) len() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.waiting)
}

// close lets nothing more in. What waits is still given out.
func (q *queue) close() {
	q.mu.Lock()
	q.closed = true
	if q.room != nil {
		close(q.room)
		q.room = nil
	}
	q.mu.Unlock()
	q.wake()
}

func (q *queue) wake() {
	select {
	case q.filled <- struct{}{}:
	default:
	}
}
