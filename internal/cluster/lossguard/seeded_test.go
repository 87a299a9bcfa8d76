package lossguard

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

// seededRun draws what a node does, and what happens to it.
type seededRun struct {
	*guarded
	random  *rand.Rand
	inDoubt []eventstore.Write // stored in the newest log, without a response
}

// work runs while the server has the newest log.
func (r *seededRun) work() {
	for range 1 + r.random.IntN(3) {
		switch r.random.IntN(4) {
		case 0:
			r.server.loseResponse.Store(true) // the client retries by itself
			noError(r.t, r.write(r.newWrite()))
		case 1:
			w := r.secondWrite()
			r.writeInDoubt(w, timeOut)
			r.inDoubt = append(r.inDoubt, w)
			noError(r.t, r.write(r.newWrite())) // other merchants go on
		case 2:
			noError(r.t, note(r.t.Context(), r.server, r.newWrite().Stream, -1)) // another node
		case 3:
			r.check(r.t.Context())
		}
		if r.random.IntN(2) == 0 {
			r.repeat()
		}
	}
	if !r.pays() {
		r.t.Fatalf("with the newest log: %v", r.Err())
	}
}

// repeat resolves the doubts, as the ledger does. A repeat may lose its response too.
func (r *seededRun) repeat() {
	for _, w := range r.inDoubt {
		r.server.loseResponse.Store(r.random.IntN(2) == 0)
		noError(r.t, r.write(w))
		r.server.loseResponse.Store(false)
	}
	r.inDoubt = nil
}

// meetOlderLog has a write, a check or a payment be the first to reach it. Nothing is written there.
func (r *seededRun) meetOlderLog() {
	switch r.random.IntN(3) {
	case 0:
		w := r.secondWrite()
		r.writeInDoubt(w, r.depose)
		r.inDoubt = append(r.inDoubt, w)
	case 1:
		r.server.swap("newest", "older")
		r.check(r.t.Context())
	case 2:
		r.server.swap("newest", "older")
	}
	if r.pays() {
		r.t.Fatal("the node pays although the log is older")
	}
	for _, w := range append([]eventstore.Write{r.newWrite()}, r.inDoubt...) {
		if err := r.write(w); !errors.Is(err, ErrLogBehind) {
			r.t.Fatalf("a write while the log is older: %v", err)
		}
	}
	if r.check(r.t.Context()); r.pays() {
		r.t.Fatal("the node resumes although the log is older")
	}
}

// outlastStaleLeader ends with a node that pays again.
func (r *seededRun) outlastStaleLeader() {
	r.server.swap("older", "older")
	noError(r.t, r.write(r.newWrite()))
	r.work()
	r.meetOlderLog()
	r.server.swap("older", "newest")
	back := time.Now()
	if !r.resumes() {
		r.t.Fatalf("with the newest log back: %v", r.Err())
	}
	r.t.Logf("resuming took %d ms, without the pauses between checks", time.Since(back).Milliseconds())
	r.repeat()
}

// writeToStaleLeader ends with one that never does.
func (r *seededRun) writeToStaleLeader() {
	if err := r.writeToOlderLog(r.newWrite()); !errors.Is(err, ErrLogBehind) || r.pays() {
		r.t.Fatalf("a write to the older log returned %v; the node reports %v", err, r.Err())
	}
	if r.server.swap("older", "newest"); r.resumes() {
		r.t.Error("the node resumes although it wrote to the older log")
	}
}

func runSeeds(t *testing.T, first, end uint64, start func(*testing.T) *faulty) {
	for seed := first; seed < end; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			r := &seededRun{guarded: openGuarded(t, start(t)), random: rand.New(rand.NewPCG(seed, 0))}
			r.outlastStaleLeader()
			if seed%4 == 0 {
				r.writeToStaleLeader()
			}
		})
	}
}

func TestStaleLeaders(t *testing.T) {
	t.Parallel()
	runSeeds(t, 0, 4, faultyKurrent("26.1.0"))
	runSeeds(t, 4, 8, faultyKurrent("23.10.8"))
}
