package clock

import (
	"errors"
	"strings"
	"sync"
	"testing"
	"time"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

// bench is a machine whose two clocks a test moves.
type bench struct {
	wall *Manual
	mono time.Duration
	note string
	*Guard
}

func newBench() *bench {
	b := &bench{wall: NewManual(noon)}
	b.Guard = NewGuard(GuardOptions{
		Clock: b.wall, Elapsed: func() time.Duration { return b.mono }, Confirmed: func() string { return b.note },
	})
	return b
}

// pass lets time go by on both clocks, on the wall clock some more or less.
func (b *bench) pass(d, jump time.Duration) error {
	b.mono += d
	b.wall.Advance(d + jump)
	return b.Check()
}

// confirm leaves a new note, as the operator does, and lets the guard read it.
func (b *bench) confirm() {
	b.note += "+"
	b.pass(askEvery, 0)
}

func TestGuard(t *testing.T) {
	for name, c := range map[string]struct {
		jump time.Duration
		want string
	}{
		"none":              {0, ""},
		"a minute":          {time.Minute, ""},
		"more":              {time.Minute + 1, "the system clock jumped by 1m0s relative to the monotonic clock"},
		"a minute back":     {-time.Minute, ""},
		"further back":      {-time.Minute - 1, "the system clock jumped by -1m0s relative to the monotonic clock"},
		"another time zone": {8 * time.Hour, "the system clock jumped by 8h0m0s relative to the monotonic clock"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench()
			err := b.pass(10*time.Second, c.jump)
			if c.want == "" {
				if err != nil {
					t.Fatal(err)
				}
				return
			}
			if !errors.Is(err, ErrJumped) || err.Error() != c.want {
				t.Fatalf("%v, want %s", err, c.want)
			}
			// It does not get well by itself, not even when the clock comes back.
			if err := b.pass(time.Hour, -c.jump); err == nil || err.Error() != c.want {
				t.Fatalf("an hour later: %v", err)
			}
			b.confirm()
			if err := b.pass(time.Hour, 0); err != nil {
				t.Fatalf("after it was confirmed: %v", err)
			}
			if err := b.pass(time.Second, 2*c.jump); err == nil {
				t.Error("the next jump is passed over")
			}
		})
	}
}

// Synchronisation that moves the clock slowly is no jump, however far it gets;
// small steps are one as soon as they come to more than a minute.
func TestGuardSlew(t *testing.T) {
	b := newBench()
	for hour := range 24 * 365 {
		if err := b.pass(time.Hour, time.Hour/2_000); err != nil {
			t.Fatalf("slewed for %d hours: %v", hour, err)
		}
	}
	b = newBench()
	steps := 0
	for b.pass(time.Minute, 10*time.Second) == nil {
		if steps++; steps > 10 {
			t.Fatal("ten steps of ten seconds each, a minute apart, are no jump")
		}
	}
	if steps < 5 {
		t.Errorf("%d steps of ten seconds are one jump", steps)
	}
}

// A start with a clock that is behind the log.
func TestGuardBehind(t *testing.T) {
	for by, fine := range map[time.Duration]bool{0: true, time.Minute: true, time.Minute + 1: false, time.Hour: false, -time.Hour: true} {
		b := newBench()
		b.Behind(noon.Add(by))
		err := b.Check()
		if (err == nil) != fine {
			t.Errorf("%v behind: %v", by, err)
		}
		if err != nil && !strings.Contains(err.Error(), "behind the last recorded time, "+noon.Add(by).Format(time.RFC3339)) {
			t.Errorf("%v behind: %v", by, err)
		}
		b.confirm()
		if err := b.Check(); err != nil {
			t.Errorf("confirmed: %v", err)
		}
	}
}

// A confirmation that an operator leaves for the process is taken once, and only
// if it is newer than the process.
func TestGuardTakesAConfirmation(t *testing.T) {
	b := newBench()
	b.note = "from before"
	b.Guard = NewGuard(b.o)
	if err := b.pass(time.Second, time.Hour); err == nil {
		t.Fatal("no jump")
	}
	if err := b.pass(2*askEvery, 0); err == nil {
		t.Fatal("an old confirmation counts")
	}
	b.note = "new"
	if err := b.pass(askEvery/2, 0); err == nil {
		t.Fatal("it looks more often than it should")
	}
	if err := b.pass(askEvery, 0); err != nil {
		t.Fatalf("a new confirmation: %v", err)
	}
	if err := b.pass(time.Second, time.Hour); err == nil {
		t.Fatal("the next jump is confirmed by the same note")
	}
}

// What somebody confirms while all is well is no confirmation of a later jump.
func TestGuardKeepsNoConfirmation(t *testing.T) {
	b := newBench()
	if err := b.pass(time.Minute, 0); err != nil {
		t.Fatal(err)
	}
	b.note = "to be on the safe side"
	if err := b.pass(askEvery, 0); err != nil {
		t.Fatal(err)
	}
	if err := b.pass(time.Minute, time.Hour); err == nil {
		t.Fatal("the jump is confirmed by what was said before it")
	}
}

// A clock that a test moves by hand has no monotonic one beside it.
func TestGuardOfAManualClock(t *testing.T) {
	m := NewManual(noon)
	note := ""
	g := NewGuard(GuardOptions{Clock: m, Confirmed: func() string { return note }})
	m.Advance(24 * time.Hour)
	if err := g.Check(); err != nil {
		t.Fatal(err)
	}
	g.Behind(m.Now().Add(time.Hour))
	if err := g.Check(); !errors.Is(err, ErrJumped) {
		t.Fatal(err)
	}
	note = "yes"
	if err := g.Check(); err != nil {
		t.Fatalf("confirmed: %v", err)
	}
}

// The machine's own clocks go together; many ask at once.
func TestGuardOfTheMachine(t *testing.T) {
	g := NewGuard(GuardOptions{Clock: Real{}, Elapsed: Monotonic()})
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			for range 1_000 {
				if err := g.Check(); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	wg.Wait()
}

func BenchmarkGuard(b *testing.B) {
	g := NewGuard(GuardOptions{Clock: Real{}, Elapsed: Monotonic()})
	for b.Loop() {
		if err := g.Check(); err != nil {
			b.Fatal(err)
		}
	}
}
