package vault

import (
	"context"
	"runtime"
	"sync"

	"github.com/amends-ledger/amends/domain"
)

// task is what a caller asks of the writer: subjects for values, or an erasure.
type task struct {
	kind     Kind
	values   []typed
	subjects []domain.Subject // the answer, when done

	erase   string   // a pseudonym; empty: issue
	unknown bool     // the answer to erase: there is no such pseudonym
	erased  whom     // whom its row was about
	names   []string // all pseudonyms that were erased with it

	done chan error // buffered: the writer never waits for a caller
}

// line is where callers wait until somebody does what they ask for, many at once.
type line struct {
	queue   chan *task
	closing chan struct{}
	closed  sync.Once
	ended   chan struct{} // nobody does anything any more
}

func newLine() line {
	return line{queue: make(chan *task, maxQueued), closing: make(chan struct{}), ended: make(chan struct{})}
}

// end tells who works to end, and waits for that.
func (v *line) end() {
	v.closed.Do(func() { close(v.closing) })
	<-v.ended
}

// do hands a task over and waits for its answer.
func (v *line) do(ctx context.Context, t *task) error {
	select {
	case v.queue <- t:
	case <-v.closing:
		return ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case err := <-t.done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	case <-v.ended: // it may have answered before
	}
	select {
	case err := <-t.done:
		return err
	default:
		return ErrClosed
	}
}

// gather drains the queue. Yielding first lets callers that are about to ask get
// into this batch instead of waiting for its sync.
func (v *line) gather(batch []*task) []*task {
	for range 3 {
		runtime.Gosched()
	}
	for size := len(batch[0].values); size < maxBatch; {
		select {
		case t := <-v.queue:
			batch = append(batch, t)
			size += 1 + len(t.values)
		default:
			return batch
		}
	}
	return batch
}
