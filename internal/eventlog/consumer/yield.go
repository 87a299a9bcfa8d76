package consumer

import "context"

// MaxYielded is how many jobs of one consumer may wait without a worker slot. Further ones keep theirs.
const MaxYielded = 4096

type yieldKey struct{}

// WithYield returns a context for jobs, in which Yield calls yield.
func WithYield(ctx context.Context, yield func() (resume func())) context.Context {
	return context.WithValue(ctx, yieldKey{}, yield)
}

// Yield frees the worker slot of the calling job for a wait that many jobs can share. The job must
// call resume, which waits for a slot, before it continues. Outside a job, both do nothing.
func Yield(ctx context.Context) (resume func()) {
	if yield, ok := ctx.Value(yieldKey{}).(func() func()); ok {
		return yield()
	}
	return func() {}
}
