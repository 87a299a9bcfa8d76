package sim

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// world is one run of one seed: the process of the moment, and everything around
// it that a crash of the process leaves alone.
type world struct {
	seed  uint64
	began time.Time
	rng   *rand.Rand // of what happens next
	sched *rand.Rand // of who goes on

	basic   bool     // see Options
	reached sync.Map // see reach

	gate  *gate
	disk  *vfs.Mem
	life  *life // nil: none
	lives int
	set   settings

	vault     *vault.Vault
	bank      *bank
	carrier   *carrier
	jobs      *jobs    // nil: there are no workers
	places    int      // of a service, where workers are
	dismiss   []func() // ends a worker each
	old       *vfs.Mem // the disk at rest some time ago; nil: none yet
	views     *projections.DB
	codes     *sms.Codes
	key       *audit.Key
	confirmed int           // confirmations of the clock by an operator
	doubted   bool          // the clock has jumped, and nobody has confirmed it yet
	ahead     time.Duration // of the wall clock before the world's own

	cast     *cast
	history  *history
	observer *observer
	log      *canaries
	plan     plan
	menu     menu
	ending   bool // nothing takes long any more
	excused  bool // the process may fail: it met an error of the log's disk
	bruised  bool // it may complain at its end: it met an error beside the log

	going sync.WaitGroup // calls and errands under way
	mu    sync.Mutex
	door  door
	lone  *visit // who was the last that must be alone
	stats Stats
	found []Violation
	trace trace
}

// Violation is a promise that was broken.
type Violation struct {
	Invariant string // I1 … I13, or what else
	What      string
	At        time.Duration // since the beginning, in simulated time
}

func (v Violation) String() string { return fmt.Sprintf("%s at %v: %s", v.Invariant, v.At, v.What) }

// maxViolations is as many as a run notes: the first are the ones that tell.
const maxViolations = 20

func (w *world) violate(invariant, format string, args ...any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.found) < maxViolations {
		w.found = append(w.found, Violation{invariant, fmt.Sprintf(format, args...), time.Since(w.began)})
	}
}

// broken tells whether a violation was found: there is no point in going on then.
func (w *world) broken() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.found) > 0
}

func (w *world) count(f func(*Stats)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f(&w.stats)
}

// later runs f when some time is over, whatever becomes of processes meanwhile.
func (w *world) later(name string, after time.Duration, f func()) {
	if w.ending {
		after = min(after, hurried)
	}
	label := "later " + name
	label = fmt.Sprintf("%s ~%d", label, w.gate.nth(label))
	w.going.Go(func() {
		if w.gate.enter(context.Background(), &waiter{label: label}, after) == nil {
			f()
		}
	})
}

// hurried is how long errands take when the world ends.
const hurried = time.Second

// newWorld makes everything that outlives processes.
func newWorld(seed uint64) (*world, error) {
	w := &world{
		seed: seed, began: time.Now(), rng: source(seed, "what happens"), sched: source(seed, "who goes on"),
		gate: newGate(), disk: vfs.NewCrashMem(), log: &canaries{},
	}
	w.trace.began = w.began
	w.history = &history{w: w, slots: map[string]*slot{}}
	w.observer = newObserver(w)
	w.carrier = newCarrier(w)
	var err error
	if w.codes, err = sms.NewCodes([]byte("32 bytes that codes derive from.")); err != nil {
		return nil, err
	}
	text, err := audit.NewKey(stream(seed, "key"))
	if err != nil {
		return nil, err
	}
	if w.key, err = audit.ParseKey(text); err != nil {
		return nil, err
	}
	if w.vault, err = vault.OpenMemory([]byte("32 bytes that key values' hashes"), stream(seed, "vault")); err != nil {
		return nil, err
	}
	book, err := sandbox.OpenMemory()
	if err != nil {
		return nil, err
	}
	w.bank = &bank{w: w, Bank: book}
	if w.views, err = projections.OpenMemory(projections.Options{}); err != nil {
		return nil, err
	}
	if w.cast, err = newCast(w); err != nil {
		return nil, err
	}
	if w.hasClaims() {
		w.cast.claimHours = 1
	}
	w.ahead = w.cast.begin.Sub(w.began)
	return w, nil
}

// close ends what newWorld made.
func (w *world) close() {
	w.vault.Close()
	w.bank.Close()
	w.views.Close()
}

// Now implements ledger.Clock: the wall clock, which is not the world's own.
func (w *world) Now() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return time.Now().Add(w.ahead)
}

// env is what process l touches.
func (w *world) env(l *life) Env {
	r := source(w.seed, fmt.Sprintf("numbers of files %d", l.n))
	e := Env{
		FS: w.disk, Clock: w, Confirmed: w.confirmation, Rand: r.Uint64, Net: l, Key: w.key, Rail: line{w.bank, l}, SMS: gateway{w.carrier, l},
		Vault: w.vault, Views: w.views, Log: slog.New(slog.NewTextHandler(w.log, nil)),
	}
	if w.jobs != nil {
		e.Jobs, e.Places = office{w.jobs, l}, w.places
		e.Occupied = w.places == 1
		if w.ending {
			e.Places, e.Occupied = 0, false // as many as there are by default: all is done within a minute
		}
	}
	return e
}

// confirmation names the operator's last one.
func (w *world) confirmation() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return fmt.Sprint(w.confirmed)
}

// confirmClock is what an operator does who has looked at the clock.
func (w *world) confirmClock() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.confirmed++
}

// canaries is where the product's own log goes, to be looked through for what
// must not be in it.
type canaries struct {
	mu   sync.Mutex
	text strings.Builder
}

func (c *canaries) Write(b []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.text.Write(b)
}

func (c *canaries) String() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.text.String()
}

// trace is the story of a run: its last steps for people, and a sum over all of
// them, which is the same in every run of a seed.
type trace struct {
	began time.Time
	last  []string
	steps int
	sum   uint64
	tell  func(line string) // nil, or who wants to know every step
}

// traceSteps is how much of a story a failure shows.
const traceSteps = 60

func (t *trace) add(format string, args ...any) {
	line := fmt.Sprintf("%12v  ", time.Since(t.began)) + fmt.Sprintf(format, args...)
	t.steps++
	if t.tell != nil {
		t.tell(line)
	}
	const prime = 1099511628211 // FNV-1a
	if t.sum == 0 {
		t.sum = 14695981039346656037
	}
	for _, c := range []byte(line) {
		t.sum = (t.sum ^ uint64(c)) * prime
	}
	if t.last = append(t.last, line); len(t.last) > 2*traceSteps {
		t.last = append(t.last[:0], t.last[traceSteps:]...)
	}
}

func (t *trace) String() string { return strings.Join(t.last[max(0, len(t.last)-traceSteps):], "\n") }
