// Package tune adapts the Go runtime to a process that keeps a ledger. Such a process
// differs from the servers that Go's own settings are made for in two ways: most of
// its memory stays, and some of its goroutines always wait for the disk in the kernel.
// Go's own environment variables override these settings.
package tune

import (
	"context"
	"sync"
	"time"
)

// Process sets the memory limit and the processors; further calls do nothing. env
// tells what the user has decided: GOGC, GOMEMLIMIT, GOMAXPROCS.
func Process(env func(string) string) {
	process.Do(func() {
		collector(env, Memory())
		processors(env)
	})
}

// Follow keeps what Process has set in step with the process's share of the machine and with
// what it has in memory. It is for a process that stays, and returns with ctx.
func Follow(ctx context.Context) {
	look, heap := time.NewTicker(lookEvery), time.NewTicker(weighEvery)
	defer look.Stop()
	defer heap.Stop()
	if more == 0 {
		look.Stop()
	}
	if mostMemory == 0 {
		heap.Stop()
	}
	for {
		select {
		case <-ctx.Done():
			return
		case <-look.C:
			share()
		case <-heap.C:
			weigh()
		}
	}
}

var process sync.Once
