//go:build long

package cli

import (
	"context"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/domain"
)

// look asks again for everything that the last life answered or did not, and for some
// of what earlier ones did.
func (c *crowd) look() {
	c.t.Helper()
	c.mu.Lock()
	keys := append(slices.Collect(maps.Keys(c.open)), c.recent...)
	answered := len(c.answers)
	for key := range c.answers { // in no order: any few of them
		if len(keys) >= answered || len(keys) > len(c.recent)+len(c.open)+5 {
			break
		}
		keys = append(keys, key)
	}
	c.recent = nil
	c.mu.Unlock()
	var callers sync.WaitGroup
	next := make(chan string)
	for range killCallers {
		callers.Go(func() {
			for key := range next {
				if !c.ask(context.Background(), key) {
					c.t.Errorf("key %s has no answer from a process that lives", key)
				}
				c.all.again.Add(1)
			}
		})
	}
	for _, key := range keys {
		next <- key
	}
	close(next)
	callers.Wait()
	if c.t.Failed() {
		c.t.FailNow()
	}
}

// end compares everything that was ever told with what the ledger has.
func (c *crowd) end() {
	c.t.Helper()
	s := c.start()
	c.serving(s)
	c.look()
	c.mu.Lock()
	for key := range c.answers {
		c.recent = append(c.recent, key)
	}
	c.mu.Unlock()
	c.look()
	if err := s.cmd.Process.Signal(os.Interrupt); err != nil {
		c.t.Fatal(err)
	}
	for range s.ready {
	}
	if err := s.cmd.Wait(); err != nil {
		c.t.Fatalf("amends serve ends with %v: %s", err, s.said)
	}
	var wallets []balance
	if err := json.Unmarshal([]byte(c.amends("wallet", "show", "-o", "json")), &wallets); err != nil || len(wallets) != 1 {
		c.t.Fatalf("wallets: %v, %v", wallets, err)
	}
	var sum int64
	for _, text := range []string{wallets[0].Paid, wallets[0].Held} {
		m, err := domain.ParseMoney(text, "CNY")
		if err != nil {
			c.t.Fatal(err)
		}
		sum += m.Minor
	}
	if sum != c.accepted {
		c.t.Errorf("the wallet paid and holds %d minor units, callers were told %d in %d payouts", sum, c.accepted, c.payouts)
	}
	c.amends("fsck")
}
