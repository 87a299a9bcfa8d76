package follow

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
)

// starter is a desk that works on each piece beside its caller.
type starter struct {
	*desk
	under, most atomic.Int64
}

func (s *starter) Begin(ctx context.Context, w Work, answer func(Answer, error)) {
	if n := s.under.Add(1); n > s.most.Load() { // one caller at a time
		s.most.Store(n)
	}
	go func() {
		a, err := s.Handle(ctx, w)
		s.under.Add(-1)
		answer(a, err)
	}()
}

// As many pieces are under way as there may be, and one that takes its time holds up nobody.
func TestBeginner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := newStore(t)
		const keys, workers = 200, 4
		add(t, store, "s", asked, "slow") // from before: it has to be read back
		letGo := make(chan struct{})
		s := &starter{desk: newDesk(func(ctx context.Context, w Work) (Answer, error) {
			if w.Key == "slow" {
				select {
				case <-letGo:
				case <-ctx.Done():
				}
				return Answer{}, nil
			}
			time.Sleep(100 * time.Microsecond)
			if w.Attempt == 0 && w.Key == "7" {
				return Answer{Outcome: Again}, nil
			}
			if w.Attempt == 0 && w.Key == "8" {
				return Answer{}, fmt.Errorf("not now")
			}
			return Answer{}, nil
		})}
		f, stop := start(t, Options{Store: store, Workers: workers}, s)
		poll.Until(t, "live", func() bool { return isLive(f) })
		for k := range keys {
			add(t, store, "s", asked, fmt.Sprint(k))
		}
		s.wait(t, keys+2)
		if got := s.most.Load(); got != workers {
			t.Errorf("%d pieces were under way at once, of %d", got, workers)
		}
		if s.twice != "" {
			t.Errorf("%s was worked on twice at a time", s.twice)
		}
		poll.Until(t, "the slow one alone is open", func() bool { return f.Stats().Active == 1 })
		close(letGo)
		s.wait(t, 1)
		poll.Until(t, "nothing is open", func() bool { return f.Stats().Active == 0 })
		stop()
	})
}

// Many jobs share a wait, and afterwards no more of them run at once than there are workers.
func TestYield(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const keys, workers = consumer.MaxYielded + 20, 4
		store, shared, finish := newStore(t), make(chan struct{}), make(chan struct{})
		var running atomic.Int64
		s := &starter{desk: newDesk(func(ctx context.Context, _ Work) (Answer, error) {
			resume := consumer.Yield(ctx)
			<-shared
			resume()
			running.Add(1)
			<-finish
			running.Add(-1)
			return Answer{}, nil
		})}
		for k := range keys {
			add(t, store, "s", asked, fmt.Sprint(k))
		}
		_, stop := start(t, Options{Store: store, Workers: workers}, s)
		if synctest.Wait(); s.under.Load() != consumer.MaxYielded+workers {
			t.Errorf("%d jobs share the wait", s.under.Load())
		}
		close(shared)
		for left := int64(keys); left > 0; left-- {
			if synctest.Wait(); running.Load() != min(left, workers) {
				t.Errorf("%d of %d jobs run", running.Load(), left)
			}
			finish <- struct{}{}
			s.wait(t, 1)
		}
		stop()
	})
}
