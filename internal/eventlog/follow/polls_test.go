package follow

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// poller finishes the keys that begin with "work", and polls the others every hour.
type poller struct {
	*Follower
	stop            func() error
	polls, finished atomic.Int64
}

// startPoller needs a synctest bubble. Each poll takes a second.
func startPoller(t *testing.T, o Options) *poller {
	p, started := &poller{}, make(chan struct{})
	p.Follower, p.stop = start(t, o, newDesk(func(_ context.Context, w Work) (Answer, error) {
		<-started
		if strings.HasPrefix(w.Key, "work") {
			p.finished.Add(1)
			return Answer{}, nil
		}
		if !w.Fresh || w.Attempt > 0 {
			time.Sleep(time.Second)
			p.polls.Add(1)
		}
		p.MarkPolled(w.Key)
		return Answer{Outcome: Again, After: time.Hour}, nil
	}))
	close(started)
	synctest.Wait()
	return p
}

func addMany(t *testing.T, store *fake, typ, prefix string, n int) {
	for i := range n {
		add(t, store, prefix, typ, fmt.Sprint(prefix, i))
	}
	synctest.Wait()
}

func wantStats(t *testing.T, f *Follower, want Stats) {
	t.Helper()
	got := f.Stats()
	got.Position = 0
	if got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestPolledWorkHasItsOwnLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newFake()
		p := startPoller(t, Options{Store: store, MaxOpen: 2})
		addMany(t, store, asked, "poll", 20)
		addMany(t, store, asked, "work", 5)
		if n := p.finished.Load(); n != 5 {
			t.Errorf("%d of 5 jobs were done", n)
		}
		wantStats(t, p.Follower, Stats{Active: 20, Polled: 20})
		addMany(t, store, answered, "poll", 5)
		addMany(t, store, held, "poll", 10)
		p.MarkPolled("poll0")
		wantStats(t, p.Follower, Stats{Active: 10, Polled: 10, Parked: 10})
		addMany(t, store, asked, "more", 100)
		wantStats(t, p.Follower, Stats{Active: 22, Polled: 20, Parked: 10, WaitingFor: Limit{PolledLimit, 20}})
	})
}

// After a restart, all polls are due at once.
func TestPollsGiveWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const polls, ended = 10 * maxTurns, 2 * maxTurns
		store := newFake()
		o := Options{Store: store, Keeper: &Memory{}, MaxOpen: polls / 2, Workers: maxTurns + 1}
		p := startPoller(t, o)
		addMany(t, store, asked, "poll", polls)
		p.stop()

		p = startPoller(t, o)
		addMany(t, store, asked, "work", 5)
		if n := p.finished.Load(); n != 5 {
			t.Errorf("%d of 5 jobs were done while the polls were due", n)
		}
		addMany(t, store, answered, "poll", ended) // half of them are running
		time.Sleep(time.Minute)
		if n := p.polls.Load(); n != polls-maxTurns {
			t.Errorf("%d polls were made, want %d", n, polls-maxTurns)
		}
		wantStats(t, p.Follower, Stats{Active: polls - ended, Polled: polls - ended})
	})
}

func TestPollThatEndsInTheQueueReturnsItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newFake()
		o := Options{Store: store, Keeper: &Memory{}, Workers: 1}
		p := startPoller(t, o)
		addMany(t, store, asked, "poll", 2*maxTurns)
		p.stop()
		p = startPoller(t, o)
		addMany(t, store, answered, "poll", maxTurns)
		time.Sleep(time.Minute)
		p.stop()
		if p.set.turns != 0 || p.polls.Load() != maxTurns+1 {
			t.Errorf("%d turns are taken after %d polls", p.set.turns, p.polls.Load())
		}
	})
}

func TestForeignWorkDoesNotPauseReading(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newFake()
		p := startPoller(t, Options{Store: store, MaxOpen: 2, Mine: func(stream string) bool { return stream == "work" }})
		addMany(t, store, asked, "theirs", 50)
		addMany(t, store, asked, "work", 5)
		if n := p.finished.Load(); n != 5 {
			t.Errorf("%d of 5 jobs were done", n)
		}
		p.MarkPolled("theirs0")
		wantStats(t, p.Follower, Stats{Active: 50, Polled: 1})
		addMany(t, store, asked, "theirs", 1)
		wantStats(t, p.Follower, Stats{Active: 50})
		addMany(t, store, answered, "theirs", 50)
		wantStats(t, p.Follower, Stats{})
	})
}

func TestStatsNameTheLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, release := newFake(), make(chan struct{})
		f, _ := start(t, Options{Store: store, Workers: 2, MaxOpen: 4}, newDesk(func(context.Context, Work) (Answer, error) {
			<-release
			return Answer{}, nil
		}))
		synctest.Wait()
		addMany(t, store, asked, "a", 2)
		wantStats(t, f, Stats{Active: 2})
		addMany(t, store, asked, "b", 2)
		wantStats(t, f, Stats{Active: 4, WaitingFor: Limit{WorkersLimit, 2}})
		addMany(t, store, asked, "c", 1)
		wantStats(t, f, Stats{Active: 4, WaitingFor: Limit{OpenLimit, 4}})
		close(release)
		synctest.Wait()
		wantStats(t, f, Stats{})
	})
}
