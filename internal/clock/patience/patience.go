// Package patience says how long a caller waits for work that grows with the log. No fixed time
// limit fits such work: the caller either retries later, or waits for as long as it progresses.
package patience

import (
	"context"
	"errors"
	"io"
	"time"
)

type shortKey struct{}

// Short marks a caller that would rather retry than wait, because it holds a connection or a worker.
func Short(ctx context.Context) context.Context { return context.WithValue(ctx, shortKey{}, true) }

// Full undoes Short, for a step that nobody would retry.
func Full(ctx context.Context) context.Context { return context.WithValue(ctx, shortKey{}, false) }

// IsShort reports whether Short applies.
func IsShort(ctx context.Context) bool {
	short, _ := ctx.Value(shortKey{}).(bool)
	return short
}

// ErrStalled is the cause of a context that UntilStalled has ended.
var ErrStalled = errors.New("no progress")

// UntilStalled returns a context that ends when progressed has not been called for limit.
func UntilStalled(ctx context.Context, limit time.Duration) (_ context.Context, progressed, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(limit, func() { cancel(ErrStalled) })
	progressed = func() { timer.Reset(limit) }
	stop = func() {
		timer.Stop()
		cancel(nil)
	}
	return ctx, progressed, stop
}

// Writer reports each write as progress.
type Writer struct {
	To         io.Writer
	Progressed func()
}

func (w Writer) Write(b []byte) (int, error) {
	w.Progressed()
	return w.To.Write(b)
}
