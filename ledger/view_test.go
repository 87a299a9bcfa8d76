package ledger

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// Who was just answered sees it at once, also while the loop has not noticed yet that it is
// stored: a confirmation looks at its payout then.
func TestAnsweredCallerSeesItAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newGated(t)
		h.give(credit("first", 1))
		h.append()
		other := h.newTask()
		other.look = func(*domain.Merchant) {} // so that the same loop has more to do
		for n := 0; other.stream == "" || h.loopOf(other.stream) != h.loopOf("merchant-m"); n++ {
			other.stream = fmt.Sprint("merchant-n", n)
		}
		seen := make(chan error, 1)
		var looks atomic.Bool
		h.o.Yield = func() { // behind the second's answer, before its committer tells the loop
			if !looks.CompareAndSwap(false, true) {
				return // behind that of the look itself
			}
			ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
			defer cancel()
			seen <- h.View(ctx, "m", func(m *domain.Merchant) {
				if m.Wallet.Credited != 100_00+1+2 {
					t.Errorf("%d credited", m.Wallet.Credited)
				}
			})
		}
		h.give(credit("second", 2))
		if err := h.enqueue(t.Context(), other); err != nil {
			t.Fatal(err)
		}
		h.verdict(nil)
		h.append()
		h.verdict(nil)
		h.result("second")
		if err := <-seen; err != nil {
			t.Errorf("it waits for the loop: %v", err)
		}
	})
}

// A view shows what is durable, and waits for that.
func TestViewWaitsForWhatItShows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newGated(t)
		h.aloft()
		var seen domain.Wallet
		done := make(chan error, 1)
		task := h.newTask()
		task.merchant, task.stream, task.look = "m", "merchant-m", func(m *domain.Merchant) { seen = m.Wallet }
		if err := h.enqueue(t.Context(), task); err != nil {
			t.Fatal(err)
		}
		go func() { done <- h.await(context.Background(), task).Err }()
		h.verdict(eventstore.ErrFull) // second
		h.append()                    // of third, which is refused now
		h.verdict(nil)
		h.append() // of fourth, while the loop looks at the view
		synctest.Wait()
		select {
		case err := <-done:
			t.Fatalf("the view was answered before what it shows was stored: %v", err)
		default:
		}
		h.verdict(nil)
		select {
		case err := <-done:
			if err != nil {
				t.Fatal(err)
			}
		case <-time.After(poll.Timeout):
			t.Fatal("the view has no answer")
		}
		if seen.Available != 100_00+1+2 {
			t.Errorf("%d available in the view", seen.Available)
		}
		for _, k := range []string{"second", "third", "fourth"} {
			h.result(k)
		}
		h.gate.open = true
	})
}

func TestViewIfWaitsOnlyIfNeeded(t *testing.T) {
	for _, needed := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			h := newGated(t)
			h.give(credit("first", 1))
			h.append()
			h.give(credit("second", 2))
			var looked atomic.Bool
			done := make(chan error, 1)
			go func() {
				done <- h.ViewIf(t.Context(), "m", func(*domain.Merchant) bool { return needed }, func(*domain.Merchant) { looked.Store(true) })
			}()
			synctest.Wait()
			h.verdict(nil)
			h.append() // of second, while the loop goes on to the view
			synctest.Wait()
			if waits := len(done) == 0; waits != needed || looked.Load() {
				t.Errorf("needed %t: before the commit, waits is %t and looked is %t", needed, waits, looked.Load())
			}
			h.verdict(nil)
			if err := <-done; err != nil || looked.Load() != needed {
				t.Errorf("needed %t: looked is %t, error %v", needed, looked.Load(), err)
			}
		})
	}
}
