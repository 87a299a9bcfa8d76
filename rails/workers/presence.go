package workers

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"sync"
	"time"
)

const (
	heartbeatEvery = 3 * time.Second
	// goneAfter allows for a few lost heartbeats.
	goneAfter = 5 * heartbeatEvery
	// maxWorkers and maxNameBytes limit the memory for a rail's workers.
	maxWorkers   = 1024
	maxNameBytes = 100
)

// NewName implements Bench with HOST:PID:SUFFIX. Containers can share the first two.
func (*NATS) NewName() string {
	host, _ := os.Hostname() // the name is unique without it
	return cleanName(fmt.Sprintf("%.64s:%d:%.4s", cmp.Or(host, "unknown"), os.Getpid(), rand.Text()))
}

var notInName = regexp.MustCompile(`[^\w.:-]`)

// cleanName makes a name safe for logs and terminals.
func cleanName(name string) string {
	return notInName.ReplaceAllString(name[:min(len(name), maxNameBytes)], "_")
}

// startHeartbeat lets the services know of this worker, which may be idle for weeks.
func (w *worker) startHeartbeat() (stop func()) {
	send := func(leaves bool) {
		text, _ := json.Marshal(said{Worker: w.name, Leaves: leaves}) // plain values
		_ = w.bench.Broadcast(w.rail.Name(), text)                    // Work reports a queue that is unavailable
	}
	stopped := make(chan struct{})
	var sending sync.WaitGroup
	sending.Go(func() {
		defer send(true)
		for {
			send(false)
			select {
			case <-time.After(heartbeatEvery):
			case <-stopped:
				return
			}
		}
	})
	return func() {
		close(stopped)
		sending.Wait()
	}
}

// noteHeartbeat needs the lock.
func (s *Shared) noteHeartbeat(word *said) {
	delete(s.heard, word.Worker)
	if word.Leaves || word.Worker == "" {
		return
	}
	if len(s.heard) == maxWorkers {
		s.forgetGone()
	}
	if len(s.heard) < maxWorkers {
		s.heard[word.Worker] = time.Now()
	}
}

// forgetGone needs the lock.
func (s *Shared) forgetGone() {
	maps.DeleteFunc(s.heard, func(_ string, at time.Time) bool { return time.Since(at) > goneAfter })
}

// Workers returns the sorted names of the workers that serve the rail.
func (s *Shared) Workers() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.forgetGone()
	return slices.Sorted(maps.Keys(s.heard))
}
