package limit

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestGateDefaults(t *testing.T) {
	if g := NewGate(0, 0, 0); cap(g.places) != DefaultInFlight || g.most != DefaultWaiting || g.wait != DefaultWait {
		t.Errorf("%d places, %d wait for %v", cap(g.places), g.most, g.wait)
	}
	if NewLimiter(Rate{}, 0).most*shards != DefaultKeys {
		t.Error("a limiter has another number of keys")
	}
}

func TestGate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewGate(2, 3, time.Second)
		ctx := context.Background()
		for range 2 {
			if err := g.Enter(ctx); err != nil {
				t.Fatal(err)
			}
		}
		type answer struct {
			who  int
			err  error
			took time.Duration
		}
		answers := make(chan answer, 4)
		began := time.Now()
		for who := range 3 {
			go func() { answers <- answer{who, g.Enter(ctx), time.Since(began)} }()
			synctest.Wait() // so that they stand in this order
		}
		if err := g.Enter(ctx); !errors.Is(err, ErrOverload) || time.Since(began) != 0 {
			t.Errorf("one too many waited %v: %v", time.Since(began), err)
		}
		if s := g.Stats(); s != (GateStats{InFlight: 2, Waiting: 3, Shed: 1}) {
			t.Errorf("%+v", s)
		}
		time.Sleep(400 * time.Millisecond)
		g.Leave()
		if a := <-answers; a.who != 0 || a.err != nil || a.took != 400*time.Millisecond {
			t.Errorf("the first to wait: %+v", a)
		}
		g.Leave()
		if a := <-answers; a.who != 1 || a.err != nil {
			t.Errorf("the second to wait: %+v", a)
		}
		if a := <-answers; a.who != 2 || !errors.Is(a.err, ErrOverload) || a.took != time.Second {
			t.Errorf("the third waited in vain: %+v", a)
		}
		short, cancel := context.WithTimeout(ctx, 10*time.Millisecond)
		defer cancel()
		if err := g.Enter(short); !errors.Is(err, ErrOverload) || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("with a deadline of its own: %v", err)
		}
		g.Leave()
		g.Leave()
		if s := g.Stats(); s != (GateStats{Shed: 3}) {
			t.Errorf("at the end: %+v", s)
		}
		defer func() {
			if recover() == nil {
				t.Error("who did not enter left")
			}
		}()
		g.Leave()
	})
}

// TestOverload sends ten times what can be done. As much is done as without the
// overload, what is let in waits no longer than it may, and the rest is told at once
// or soon.
func TestOverload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const places, takes = 10, 10 * time.Millisecond // a thousand a second
		g := NewGate(places, 50, 100*time.Millisecond)
		var done, shed int
		var longest, slowestNo time.Duration
		results := make(chan func(), 20_000)
		began := time.Now()
		for range 10_000 { // in one second
			time.Sleep(100 * time.Microsecond)
			go func() {
				came := time.Now()
				err := g.Enter(context.Background())
				waited := time.Since(came)
				if err != nil {
					results <- func() { shed++; slowestNo = max(slowestNo, waited) }
					return
				}
				time.Sleep(takes)
				g.Leave()
				results <- func() { done++; longest = max(longest, waited) }
			}()
		}
		for range 10_000 {
			(<-results)()
		}
		if took := time.Since(began); took > 1200*time.Millisecond {
			t.Errorf("it took %v", took)
		}
		if done < 990 || done+shed != 10_000 {
			t.Errorf("%d done, %d shed", done, shed)
		}
		if longest > 100*time.Millisecond || slowestNo > 100*time.Millisecond {
			t.Errorf("who was let in waited up to %v, who was not up to %v", longest, slowestNo)
		}
		if s := g.Stats(); s.Shed != int64(shed) || s.InFlight != 0 || s.Waiting != 0 {
			t.Errorf("%+v", s)
		}
	})
}
