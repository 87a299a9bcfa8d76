package workers

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/amends-ledger/amends/rails"
)

// Shared is a rail whose calls this process makes as far as its limits allow, and workers
// beyond them. Where no worker takes one, it waits here for a place.
type Shared struct {
	rails.Rail
	gate *gate
	life string // tells its calls from those of the process before it

	mu      sync.Mutex
	queue   Queue
	waiting map[string]*waiting
	calls   int
	heard   map[string]time.Time // the last heartbeat of each worker
}

// waiting is a call that has no place yet, or that a worker has.
type waiting struct {
	question question
	until    time.Time
	takes    int    // by workers
	worker   string // the last of them
	taken    func() // ends the wait for a place here
	answered chan answer
}

// Share puts limits around a rail. Workers hear of its calls from With on.
func Share(r rails.Rail, l Limits) *Shared {
	return &Shared{Rail: r, gate: newGate(l), life: rand.Text(), waiting: map[string]*waiting{}, heard: map[string]time.Time{}}
}

// With says by which queue workers hear of calls.
//
// Several services may have one queue, such as the nodes of a ledger, and each knows its own calls
// alone. So each hears of them at an address of its own, since whoever asks takes the first
// answer; what everybody hears is for a worker whose service has ended.
func (s *Shared) With(q Queue) error {
	for _, address := range []string{s.Name(), addressOf(s.Name(), s.life)} {
		if err := q.Hear(address, s.hear); err != nil {
			return fmt.Errorf("subscribe to the workers of rail %s: %w", s.Name(), err)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queue = q
	return nil
}

// addressOf is where the service hears of a call that has this id; it ends with the service's life.
func addressOf(rail, id string) string { return rail + "." + id[strings.LastIndexByte(id, '.')+1:] }

// Unwrap makes what the rail offers beyond rails.Rail found; see rails.As.
func (s *Shared) Unwrap() rails.Rail { return s.Rail }

// Pay implements rails.Rail.
func (s *Shared) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	return s.call(ctx, questionOf(p), func() (rails.Result, error) { return s.Rail.Pay(ctx, p) })
}

// Query implements rails.Rail.
func (s *Shared) Query(ctx context.Context, reference string) (rails.Result, error) {
	return s.call(ctx, question{Call: query, Reference: reference}, func() (rails.Result, error) { return s.Rail.Query(ctx, reference) })
}

func (s *Shared) call(ctx context.Context, q question, here func() (rails.Result, error)) (rails.Result, error) {
	isQuery := q.Call == query
	if s.gate.try(isQuery) {
		defer s.gate.leave(isQuery)
		return here()
	}
	place, taken := s.patience(ctx)
	defer taken()
	id, w := s.post(ctx, q, taken)
	defer s.forget(id)
	err := s.gate.enter(place, isQuery)
	switch begun := s.withdraw(id); {
	case !begun && err == nil:
		defer s.gate.leave(isQuery)
		return here()
	case !begun:
		return rails.Result{}, fmt.Errorf("%w: wait for a place: %w", rails.ErrNotBegun, err)
	case err == nil: // a worker was as fast
		s.gate.leave(isQuery)
	}
	select {
	case a := <-w.answered:
		result, err := a.result()
		return result, s.atWorker(ctx, a.worker, &q, err)
	case <-ctx.Done(): // the outcome is unknown: it may have called the rail
		s.mu.Lock()
		worker := w.worker
		s.mu.Unlock()
		return rails.Result{}, s.atWorker(ctx, worker, &q, fmt.Errorf("a worker took the call but did not respond: %w", ctx.Err()))
	}
}

// atWorker names the worker of a failed call in its error, and also in the log, because the dispatcher
// keeps only the provider's words of a refusal. The log omits those, which may name the payee.
func (s *Shared) atWorker(ctx context.Context, worker string, q *question, err error) error {
	if err == nil || worker == "" {
		return err
	}
	slog.WarnContext(ctx, "workers: call failed", "rail", s.Name(), "worker", worker, "call", q.Call, "payout", q.Reference)
	return fmt.Errorf("worker %s: %w", worker, err)
}

// patience is how long a call waits for a place or a worker: half of the time that is left,
// since it needs the other half.
func (s *Shared) patience(ctx context.Context) (context.Context, context.CancelFunc) {
	if end, ok := ctx.Deadline(); ok {
		return context.WithTimeout(ctx, time.Until(end)/2)
	}
	return context.WithCancel(ctx)
}

// post lets workers have a call.
func (s *Shared) post(ctx context.Context, q question, taken func()) (id string, w *waiting) {
	w = &waiting{question: q, taken: taken, answered: make(chan answer, 1), until: time.Now().Add(longest)}
	if end, ok := ctx.Deadline(); ok {
		w.until = end
	}
	s.mu.Lock()
	s.calls++
	id = fmt.Sprintf("%s.%d.%s", q.Reference, s.calls, s.life)
	s.waiting[id] = w
	queue := s.queue
	s.mu.Unlock()
	if queue != nil {
		queue.Offer(s.Name(), id)
	}
	return id, w
}

// withdraw keeps workers from beginning with a call; begun says that one has it.
func (s *Shared) withdraw(id string) (begun bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if begun = s.waiting[id].takes > 0; !begun {
		delete(s.waiting, id)
	}
	return begun
}

func (s *Shared) forget(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.waiting, id)
}

// hear answers a worker: with the call that it takes, or with nothing where nobody waits for
// it any more.
func (s *Shared) hear(text []byte) []byte {
	var word said
	if err := json.Unmarshal(text, &word); err != nil {
		return nil
	}
	word.Worker = cleanName(word.Worker)
	s.mu.Lock()
	defer s.mu.Unlock()
	if word.ID == "" {
		s.noteHeartbeat(&word)
	}
	w := s.waiting[word.ID]
	if w == nil {
		return []byte("{}")
	}
	if word.Answer != nil {
		word.Answer.worker = word.Worker
		if w.takes > 1 { // the order of the worker before may still arrive
			word.Answer.unverify()
		}
		select {
		case w.answered <- *word.Answer:
		default: // the first one counts
		}
		return []byte("{}")
	}
	q := w.question
	q.Source = rails.SourceFrom(s.Rail)
	q.Again, q.Within = w.takes > 0, time.Until(w.until)
	w.takes++
	w.worker = word.Worker
	w.taken()
	out, err := json.Marshal(q)
	if err != nil {
		return nil
	}
	return out
}

// errGone: nobody waits for a call any more.
var errGone = errors.New("the caller has stopped waiting")
