package sim

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/workers"
)

// jobs is the queue between the service and its workers, in memory: a stand-in for the NATS
// server, which can't live in a bubble of time. It loses, delays, doubles and mixes up hints
// and words as the seed says, and a dead worker's hints come again.
type jobs struct {
	w *world

	mu      sync.Mutex
	hints   []string
	held    map[*life][]string // by workers
	service *life              // that answers workers; its process may be dead
	hear    func([]byte) []byte
}

// errLost is a word that did not arrive, or whose answer did not.
var errLost = errors.New("the simulated queue lost it")

// numbered is the part of a call's number that is the same in every run of a seed.
func numbered(id string) string { return id[:max(0, strings.LastIndexByte(id, '.'))] }

// put brings a hint into the queue, some time later.
func (j *jobs) put(id string, after time.Duration) {
	name := "hint " + numbered(id)
	j.w.later(name, after+j.w.delay(name, 0, 20*time.Millisecond), func() {
		j.mu.Lock()
		defer j.mu.Unlock()
		j.hints = append(j.hints, id)
	})
}

// office is a service's end of the queue.
type office struct {
	*jobs
	l *life
}

// Offer implements workers.Queue.
func (o office) Offer(_, id string) {
	if o.w.gate.isDead(o.l) {
		return
	}
	o.w.count(func(s *Stats) { s.Hints++ })
	r := source(o.w.seed, fmt.Sprintf("way of hint %d %s", o.l.n, numbered(id)))
	if lost := chance(r, 10); lost && !o.w.ending {
		return
	}
	o.put(id, 0)
	if chance(r, 10) {
		o.put(id, between(r, 0, 10*time.Second))
	}
}

// Hear implements workers.Queue.
func (o office) Hear(_ string, f func([]byte) []byte) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.service, o.hear = o.l, f
	return nil
}

// bench is a worker's end.
type bench struct {
	*jobs
	l    *life
	stop func() // ends the worker
}

// Take implements workers.Bench: any hint that is there, not the first.
func (b bench) Take(ctx context.Context, _ string) (id string, done func(bool), err error) {
	some := func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		return len(b.hints) > 0
	}
	label := fmt.Sprintf("worker %d takes a hint", b.l.n)
	if err := b.w.gate.enter(ctx, &waiter{label: label, of: b.l, when: some}, 0); err != nil {
		return "", nil, err
	}
	r := source(b.w.seed, fmt.Sprint(label, b.w.gate.nth(label)))
	if soon := between(r, 0, time.Second); chance(r, 15) {
		b.w.later(fmt.Sprint("worker ", b.l.n, " dies"), soon, b.die)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	i := r.IntN(len(b.hints))
	id = b.hints[i]
	b.hints = slices.Delete(b.hints, i, i+1)
	b.held[b.l] = append(b.held[b.l], id)
	return id, func(ok bool) { b.done(id, ok) }, nil
}

func (b bench) done(id string, ok bool) {
	if b.w.gate.isDead(b.l) {
		return // then it comes again by itself
	}
	b.mu.Lock()
	if i := slices.Index(b.held[b.l], id); i >= 0 {
		b.held[b.l] = slices.Delete(b.held[b.l], i, i+1)
	}
	b.mu.Unlock()
	if !ok {
		b.put(id, 0)
	}
}

// Broadcast implements workers.Bench. Every heartbeat is lost: no payment may depend on one.
func (bench) Broadcast(string, []byte) error { return nil }

// NewName implements workers.Bench. Workers are anonymous: a random name would make a seed's events differ between runs.
func (bench) NewName() string { return "" }

// Say implements workers.Bench: the word travels, is heard or not, once or twice, and so does
// the answer.
func (b bench) Say(ctx context.Context, _ string, said []byte) ([]byte, error) {
	var word struct {
		ID     string          `json:"id"`
		Answer json.RawMessage `json:"answer"`
	}
	if err := json.Unmarshal(said, &word); err != nil {
		return nil, err
	}
	what := "takes"
	if word.Answer != nil {
		what = "reports"
	}
	label := fmt.Sprintf("worker %d %s %s", b.l.n, what, numbered(word.ID))
	r := source(b.w.seed, fmt.Sprint("way of ", label, b.w.gate.nth(label+" at all")))
	fate, late := r.IntN(100), between(r, time.Second, 20*time.Second)
	if b.w.ending {
		fate = 99
	}
	travel := b.w.delay(label, 0, 50*time.Millisecond)
	if fate < 5 {
		travel += late
	}
	if err := b.w.gate.enter(ctx, &waiter{label: label, of: b.l}, travel); err != nil {
		return nil, err
	}
	if fate >= 5 && fate < 12 {
		return nil, errLost
	}
	b.mu.Lock()
	service, hear := b.service, b.hear
	b.mu.Unlock()
	if service == nil || b.w.gate.isDead(service) {
		return nil, errors.New("no service listens")
	}
	answer := hear(said)
	if word.Answer == nil && len(answer) > len("{}") {
		b.w.count(func(s *Stats) { s.WorkerCalls++ })
	}
	if word.Answer != nil && fate < 30 {
		hear(said)
	}
	if err := b.w.gate.enter(ctx, &waiter{label: label + " and hears", of: b.l}, 0); err != nil {
		return nil, err
	}
	if fate >= 12 && fate < 20 {
		return nil, errLost
	}
	return answer, nil
}

// firstWorker is more than processes of the service have as numbers.
const firstWorker = 1_000

// hireSome gives most seeds workers, and the service so few places that it needs them.
func (w *world) hireSome() {
	r := source(w.seed, "workers")
	if !chance(r, 70) {
		return
	}
	w.jobs, w.places = &jobs{w: w, held: map[*life][]string{}}, pick(r, 1, 1, 2, 4)
	for range 1 + r.IntN(3) {
		w.hire()
	}
}

// hire starts a worker.
func (w *world) hire() {
	ctx, stop := context.WithCancel(context.Background())
	w.mu.Lock()
	w.dismiss = append(w.dismiss, stop)
	l := &life{w: w, n: firstWorker + len(w.dismiss)}
	w.mu.Unlock()
	r := source(w.seed, fmt.Sprint("worker ", l.n))
	w.going.Go(func() {
		log := slog.New(slog.NewTextHandler(w.log, nil))
		workers.Work(ctx, bench{w.jobs, l, stop}, line{w.bank, l}, workers.Limits{AtOnce: pick(r, 1, 2, 8)}, log)
	})
}

// die is the death of a worker, with what it has under way. Another one follows.
func (b bench) die() {
	if b.w.ending || b.w.gate.isDead(b.l) {
		return
	}
	b.w.count(func(s *Stats) { s.WorkerKills++ })
	b.w.gate.kill(b.l)
	b.stop()
	b.mu.Lock()
	lost := b.held[b.l]
	delete(b.held, b.l)
	b.mu.Unlock()
	for _, id := range lost {
		b.put(id, 5*time.Second)
	}
	b.w.hire()
}

// rail is what pays, as the service has it. free ends the call that occupies a place.
func (e *Env) rail() (r rails.Rail, free func()) {
	if e.Jobs == nil {
		return e.Rail, func() {}
	}
	shared := workers.Share(slow{e.Rail}, workers.Limits{AtOnce: e.Places})
	if err := shared.With(e.Jobs); err != nil {
		panic(err) // the simulated queue takes everybody
	}
	ctx, free := context.WithCancel(context.Background())
	if e.Occupied {
		go func() { _, _ = shared.Query(ctx, endless) }()
	}
	return callsInOrder{shared, e.Net}, free
}

// endless is what a rail never answers.
const endless = "endless"

// slow is a rail that can be so slow that workers have to do everything.
type slow struct{ rails.Rail }

func (s slow) Unwrap() rails.Rail { return s.Rail }

func (s slow) Query(ctx context.Context, reference string) (rails.Result, error) {
	if reference == endless {
		<-ctx.Done()
		return rails.Result{}, ctx.Err()
	}
	return s.Rail.Query(ctx, reference)
}

// callsInOrder are a service's calls of the rail, one at a time as far as it matters who gets a
// place.
type callsInOrder struct {
	*workers.Shared
	net Net
}

func (c callsInOrder) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if err := c.net.Pass(ctx, "rails", "wants to pay "+p.Reference); err != nil {
		return rails.Result{}, err
	}
	return c.Shared.Pay(ctx, p)
}

func (c callsInOrder) Query(ctx context.Context, reference string) (rails.Result, error) {
	if err := c.net.Pass(ctx, "rails", "wants to ask for "+reference); err != nil {
		return rails.Result{}, err
	}
	return c.Shared.Query(ctx, reference)
}
