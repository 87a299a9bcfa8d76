package raildispatch

import (
	"context"
	"time"
)

// crewIdle is how long a goroutine of a crew waits for more work.
const crewIdle = 100 * time.Millisecond

// crew starts functions as the go statement does, but reuses goroutines under load: a new one would grow its stack
// again for every payout.
type crew chan func()

func (c crew) start(ctx context.Context, task func()) {
	select {
	case c <- task:
	default:
		go c.work(ctx, task)
	}
}

func (c crew) work(ctx context.Context, task func()) {
	task()
	idle := time.NewTimer(crewIdle)
	for {
		select {
		case task = <-c:
			task()
			idle.Reset(crewIdle)
		case <-idle.C:
			return
		case <-ctx.Done():
			return
		}
	}
}
