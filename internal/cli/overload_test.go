//go:build long

package cli

import (
	"context"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

const (
	overloadPlaces  = 4  // at work, and as many waiting
	overloadCallers = 80 // ten times as many
	overloadKills   = 3
)

// TestKilledUnderOverload kills amends serve while ten times as many callers ask it
// as it takes: most are turned away with 503, and come back. Whatever was accepted or
// refused meanwhile is there in the next life, with the same answer.
func TestKilledUnderOverload(t *testing.T) {
	if testing.Short() {
		t.Skip("long: several processes")
	}
	t.Setenv("AMENDS_GATE_IN_FLIGHT", strconv.Itoa(overloadPlaces))
	t.Setenv("AMENDS_GATE_WAITING", strconv.Itoa(overloadPlaces))
	t.Setenv("AMENDS_GATE_WAIT", "20ms")
	seed := uint64(time.Now().UnixNano())
	t.Logf("seed %d", seed)
	var all killTally
	c := newCrowd(t, seed, &all)
	c.client.Transport = &http.Transport{MaxIdleConnsPerHost: overloadCallers}
	for range overloadKills {
		s := c.start()
		c.serving(s)
		c.look()
		answered, shed := all.answers.Load(), all.shed.Load()
		ctx, stop := context.WithCancel(context.Background())
		var callers sync.WaitGroup
		for range overloadCallers {
			rng := rand.New(rand.NewPCG(c.rng.Uint64(), 0))
			callers.Go(func() { c.call(ctx, rng) })
		}
		poll.Until(t, "both responses and rejections", func() bool {
			return all.answers.Load() >= answered+overloadCallers && all.shed.Load() > shed
		})
		c.kill(s)
		stop()
		callers.Wait()
		c.client.CloseIdleConnections()
	}
	c.end()
	t.Logf("%d answers, %d turned away with 429 or 503, %d calls without an answer, %d looked at again after a kill; lost 0, other answers 0",
		all.answers.Load(), all.shed.Load(), all.cut.Load(), all.again.Load())
	if all.answers.Load() == 0 || all.shed.Load() == 0 || all.cut.Load() == 0 || all.again.Load() == 0 {
		t.Error("the kills did not meet an overload")
	}
}
