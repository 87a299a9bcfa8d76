package limit

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var start = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)

func TestRate(t *testing.T) {
	l := NewLimiter(Rate{Count: 10, Per: time.Second, Burst: 3}, 0)
	for _, tt := range []struct {
		at, want time.Duration
		cost     int
	}{
		{0, 0, 1},
		{0, 0, 1},
		{0, 0, 1}, // the burst
		{0, 100 * time.Millisecond, 1},
		{40 * time.Millisecond, 60 * time.Millisecond, 1},
		{100 * time.Millisecond, 0, 1},
		{100 * time.Millisecond, 100 * time.Millisecond, 1},
		{300 * time.Millisecond, 100 * time.Millisecond, 3}, // all or nothing
		{300 * time.Millisecond, 0, 2},
		{time.Hour, 0, 3}, // a pause saves a burst and no more
		{time.Hour, 100 * time.Millisecond, 1},
		{2 * time.Hour, 0, 100}, // more than a burst: when nothing is owed, then a pause
		{2*time.Hour + 5*time.Second, 4800 * time.Millisecond, 1},
		{2*time.Hour + 9700*time.Millisecond, 100 * time.Millisecond, 1},
		{2*time.Hour + 9800*time.Millisecond, 0, 1},
		{2*time.Hour + 9800*time.Millisecond, 0, 0}, // nothing costs nothing
	} {
		if tt.cost > 0 {
			if got := l.Wait("k", start.Add(tt.at)); tt.cost == 1 && got != tt.want {
				t.Errorf("at %v it would wait %v, want %v", tt.at, got, tt.want)
			}
		}
		if got := l.Allow("k", tt.cost, start.Add(tt.at)); got != tt.want {
			t.Errorf("at %v for %d: wait %v, want %v", tt.at, tt.cost, got, tt.want)
		}
	}
	if l.Allow("other", 1, start) != 0 {
		t.Error("another key waits")
	}
	for range 1000 {
		if NewLimiter(Rate{}, 0).Allow("k", 1, start) != 0 {
			t.Fatal("no limit says no")
		}
	}
}

// TestNeverOver tries requests at random times: in no span of time are more let
// through than a burst and what the rate allows.
func TestNeverOver(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 50 {
		rate := Rate{Count: 1 + r.IntN(20), Per: time.Second, Burst: 1 + r.IntN(10)}
		l := NewLimiter(rate, 0)
		var at time.Duration
		var let []time.Duration
		for range 400 {
			at += time.Duration(r.Int64N(int64(100 * time.Millisecond)))
			wait := l.Allow("k", 1, start.Add(at))
			if wait == 0 {
				let = append(let, at)
			} else if l.Wait("k", start.Add(at+wait)) != 0 || wait > 1 && l.Wait("k", start.Add(at+wait-1)) == 0 {
				t.Fatalf("%+v: to wait %v is not it", rate, wait)
			}
		}
		if len(let) < rate.Burst {
			t.Fatalf("%+v: only %d let through", rate, len(let))
		}
		for i := range let {
			for j := i; j < len(let); j++ {
				most := rate.Burst + int((let[j]-let[i])*time.Duration(rate.Count)/rate.Per)
				if n := j - i + 1; n > most {
					t.Fatalf("%+v: %d in %v, at most %d", rate, n, let[j]-let[i], most)
				}
			}
		}
	}
}

// Concurrent requests read the clock in one order, and reach the limiter in another.
func TestTimesOutOfOrderEarnNothing(t *testing.T) {
	l := NewLimiter(Rate{Count: 10, Per: time.Second, Burst: 10}, 0)
	let := 0
	for i := range 1000 {
		if l.Allow("k", 1, start.Add(time.Duration(i%2)*300*time.Millisecond)) == 0 {
			let++
		}
	}
	if let < 10 || let > 13 {
		t.Errorf("%d let through in 300 ms, want the burst and at most 3 more", let)
	}
}

func TestWaitCountsFromTheCallersTime(t *testing.T) {
	l := NewLimiter(Rate{Count: 1, Per: time.Second, Burst: 1}, 0)
	l.Allow("k", 1, start.Add(time.Minute))
	if wait := l.Allow("k", 1, start); wait != time.Minute+time.Second {
		t.Errorf("wait %v", wait)
	}
}

// A refund comes after the request has run, and may be of more than a burst.
func TestLateRefundFillsOneBurstAtMost(t *testing.T) {
	for _, cost := range []int{1, 3, 10} {
		l := NewLimiter(Rate{Count: 1, Per: time.Minute, Burst: 3}, 0)
		l.Allow("k", cost, start)
		later := start.Add(time.Second)
		l.giveBack("k", cost, later)
		if first, next := l.Allow("k", 3, later), l.Wait("k", later); first != 0 || next != time.Minute {
			t.Errorf("cost %d: a burst waits %v, the next request %v", cost, first, next)
		}
	}
}

// TestKeysAreBounded: made-up keys take no more memory than there is for them, and
// the one who owes most is not forgotten for them.
func TestKeysAreBounded(t *testing.T) {
	const most = 64 * shards
	l := NewLimiter(Rate{Count: 1, Per: time.Minute, Burst: 100}, most)
	for range 100 {
		l.Allow("greedy", 1, start)
	}
	for i := range 20 * most {
		l.Allow(fmt.Sprint("made up ", i), 1, start)
		if i%1000 == 0 {
			l.Allow("greedy", 1, start)
		}
	}
	if n := l.Keys(); n > most || n < most/2 {
		t.Errorf("%d keys, at most %d", n, most)
	}
	if l.Allow("greedy", 1, start) == 0 {
		t.Error("the greedy one was forgotten")
	}
	// Those that owe nothing any more go first.
	later := start.Add(200 * time.Minute)
	for i := range 10 * most {
		l.Allow(fmt.Sprint("new ", i), 1, later)
	}
	if n := l.Keys(); n > most {
		t.Errorf("%d keys", n)
	}
}

func TestConcurrent(t *testing.T) {
	l := NewLimiter(Rate{Count: 1, Per: time.Hour, Burst: 100}, 0)
	var let atomic.Int64
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for range 100 {
				if l.Allow("k", 1, start) == 0 {
					let.Add(1)
				}
			}
		})
	}
	wg.Wait()
	if let.Load() != 100 {
		t.Errorf("%d let through, want 100", let.Load())
	}
}

func BenchmarkAllow(b *testing.B) {
	l := New(Config{
		Person: Rate{1e9, time.Second, 1e9}, Merchant: Rate{1e9, time.Second, 1e9}, Routes: map[string]Rate{"r": {1e9, time.Second, 1e9}},
	})
	b.ReportAllocs()
	r := Request{Actor: "agent m1/amy", Merchant: "m1", Operation: "r"}
	for b.Loop() {
		l.Allow(r, start)
	}
}
