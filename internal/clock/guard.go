package clock

import (
	"errors"
	"fmt"
	"sync"
	"time"
)

// ErrJumped: the wall clock can't be believed until an operator confirms it.
var ErrJumped = errors.New("the system clock jumped")

const (
	// MaxJump is how far a clock may be from where it is expected. Time
	// synchronisation that works steps by less; limits of a day, and codes that are
	// valid for five minutes, can't be decided by a clock that is further off.
	MaxJump = time.Minute
	// slew is how fast synchronisation moves a clock that does not jump: 500 parts
	// in a million at the most (ntpd, chrony by default), and as much again in
	// reserve. Small steps that add up to more are a jump.
	slew = 1_000
	// askEvery is how often a guard looks for a confirmation, which is a file.
	askEvery = time.Second
)

// Guard compares the wall clock with the monotonic one, which nobody sets: where
// they part by more than MaxJump, it says so until somebody confirms the wall
// clock. A machine that slept is such a case: its monotonic clock stood still.
// A Guard is safe for concurrent use.
type Guard struct {
	o GuardOptions

	mu     sync.Mutex
	base   time.Time     // expected wall clock, less what has elapsed
	at     time.Duration // elapsed at the last look
	why    error         // of the refusal; nil: all is well
	seen   string        // last confirmation
	looked time.Duration // elapsed when it was looked for last
}

// GuardOptions are the parts of a Guard. Clock is required.
type GuardOptions struct {
	Clock Clock
	// Elapsed is monotonic time since some moment; see Monotonic. With nil the
	// clock is one that a test moves by hand, and does not jump.
	Elapsed func() time.Duration
	// Confirmed names the last confirmation that an operator left; another name
	// than before is a new one. With nil only Confirm confirms.
	Confirmed func() string
}

// Monotonic is the time that has passed since it was called, by a clock that
// nobody sets.
func Monotonic() func() time.Duration {
	start := time.Now()
	return func() time.Duration { return time.Since(start) }
}

// NewGuard takes the clock as it is now for right.
func NewGuard(o GuardOptions) *Guard {
	if o.Confirmed == nil {
		o.Confirmed = func() string { return "" }
	}
	g := &Guard{o: o, seen: o.Confirmed()}
	g.trust()
	return g
}

func (g *Guard) elapsed() time.Duration {
	if g.o.Elapsed == nil {
		return 0
	}
	return g.o.Elapsed()
}

// trust begins anew with the clock as it is.
func (g *Guard) trust() {
	g.at = g.elapsed()
	g.base, g.why = g.o.Clock.Now().Round(0).Add(-g.at), nil
	g.looked = g.at - askEvery
}

// Behind says when something was recorded last: a clock that is more than MaxJump
// before that is wrong, or was.
func (g *Guard) Behind(last time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if by := last.Sub(g.o.Clock.Now().Round(0)); by > MaxJump && g.why == nil {
		g.why = fmt.Errorf("%w: %v behind the last recorded time, %s", ErrJumped,
			by.Round(time.Second), last.UTC().Format(time.RFC3339))
	}
}

// Check is nil while the clock can be believed, else an ErrJumped that says why.
func (g *Guard) Check() error {
	g.mu.Lock()
	defer g.mu.Unlock()
	elapsed := g.elapsed()
	if g.why == nil && g.o.Elapsed != nil {
		g.compare(elapsed)
	}
	if g.o.Elapsed == nil && g.why == nil || g.o.Elapsed != nil && elapsed-g.looked < askEvery {
		return g.why
	}
	// Also while all is well: what somebody confirms then must not be left over for
	// the next jump.
	g.looked = elapsed
	if id := g.o.Confirmed(); id != g.seen {
		g.seen = id
		g.trust()
	}
	return g.why
}

// compare looks where the wall clock is and where it should be. Round(0) takes the
// monotonic reading off a time, which would otherwise be compared with itself.
func (g *Guard) compare(elapsed time.Duration) {
	off := g.o.Clock.Now().Round(0).Sub(g.base.Add(elapsed))
	if off > MaxJump || off < -MaxJump {
		g.why = fmt.Errorf("%w by %v relative to the monotonic clock", ErrJumped, off.Round(time.Second))
		return
	}
	may := (elapsed - g.at) / slew
	g.base, g.at = g.base.Add(max(-may, min(off, may))), elapsed
}
