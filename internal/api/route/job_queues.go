package route

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/jobs"
)

// Queues are the jobs of one kind: those that only this server knows, and those of its cluster.
type Queues[T any] struct {
	Local  *jobs.Queue[T]
	Shared *jobs.Queue[T] // nil without a cluster
}

// Public is the queue for callers whose next request may reach another server.
func (q Queues[T]) Public() *jobs.Queue[T] { return cmp.Or(q.Shared, q.Local) }

// visibleTo hides from such callers what another server would not find.
func (q Queues[T]) visibleTo(c *Call) []*jobs.Queue[T] {
	if c.Owned && q.Shared != nil {
		return []*jobs.Queue[T]{q.Local, q.Shared}
	}
	return []*jobs.Queue[T]{q.Public()}
}

// List returns jobs, the oldest first.
func (q Queues[T]) List(ctx context.Context, c *Call) (all []jobs.Job[T], err error) {
	for _, queue := range q.visibleTo(c) {
		some, err := queue.List(ctx)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	slices.SortStableFunc(all, func(a, b jobs.Job[T]) int { return a.CreatedAt.Compare(b.CreatedAt) })
	return all, nil
}

// Get returns a job and its queue, or jobs.ErrNotFound.
func (q Queues[T]) Get(ctx context.Context, c *Call, id string) (j jobs.Job[T], queue *jobs.Queue[T], err error) {
	for _, queue = range q.visibleTo(c) {
		if j, err = queue.Get(ctx, id); !errors.Is(err, jobs.ErrNotFound) {
			break
		}
	}
	return j, queue, err
}

func (q Queues[T]) Close() error {
	if q.Shared == nil {
		return q.Local.Close()
	}
	return errors.Join(q.Local.Close(), q.Shared.Close())
}

// JobRetrySeconds is when to come back, in seconds: exports take as long.
const JobRetrySeconds = 10
