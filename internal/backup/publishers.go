package backup

import "context"

// UnlessReplaced wraps a component that publishes events. Those of a replaced server belong to a
// lost history, and would undo its successor's at every consumer. So the component starts once
// the bucket has confirmed this server, or is overdue, and stops when another server takes over.
func (g *Gate) UnlessReplaced(run func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		starting, cancel := context.WithTimeout(ctx, g.wait)
		g.waitUntil(starting, func() bool { return g.ungated || g.uploaded > 0 })
		cancel()
		if g.ReplacedErr() == nil && ctx.Err() == nil {
			running, stop := context.WithCancel(ctx)
			defer stop()
			go func() {
				g.waitUntil(running, func() bool { return g.ReplacedErr() != nil })
				stop()
			}()
			if err := run(running); g.ReplacedErr() == nil {
				return err
			}
		}
		<-ctx.Done()
		return ctx.Err()
	}
}

// waitUntil returns when ctx ends, or when holds, which it calls under g.mu, is true.
func (g *Gate) waitUntil(ctx context.Context, holds func() bool) {
	for {
		g.mu.Lock()
		done, changed := holds(), g.changed
		g.mu.Unlock()
		if done {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}
