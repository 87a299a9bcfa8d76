package pgsql

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"time"
)

const (
	// MaxShared is how many keys one caller may add to a shared statement. An import asks alone, or it
	// would delay payouts.
	MaxShared = 64
	// After a statement for a crowd, the next grows for gatherPause. Callers who come one by one never wait.
	crowd       = 4
	gatherPause = 8 * time.Millisecond
	// stallLimit is how long a statement may hold up the next, since its connection may have gone silent.
	stallLimit = 200 * time.Millisecond
)

// Gatherer lets concurrent callers share a statement, which costs the server about as much for
// fifty rows as for one. Nothing is cached: a caller's statement begins after its call.
type Gatherer[Q, A any] struct {
	ask func(context.Context, []Q) ([]A, error)

	mu      sync.Mutex
	waiting []*call[Q, A]
	serving bool
}

type call[Q, A any] struct {
	ctx      context.Context
	question Q
	answer   A
	done     chan error // buffered, since the caller may have left
}

// errNotShared tells a caller to ask by itself.
var errNotShared = errors.New("the shared statement failed")

// Gather returns a Gatherer. ask answers questions in their order, and may be called again for one.
func Gather[Q, A any](ask func(context.Context, []Q) ([]A, error)) *Gatherer[Q, A] {
	return &Gatherer[Q, A]{ask: ask}
}

// Ask waits for a question's answer. If ctx ends first, the question may still be asked.
func (g *Gatherer[Q, A]) Ask(ctx context.Context, question Q) (answer A, err error) {
	c := &call[Q, A]{ctx: ctx, question: question, done: make(chan error, 1)}
	g.mu.Lock()
	g.waiting = append(g.waiting, c)
	if !g.serving {
		g.serving = true
		go g.serve()
	}
	g.mu.Unlock()
	select {
	case err = <-c.done:
	case <-ctx.Done():
		return answer, Unavailable(ctx.Err())
	}
	if errors.Is(err, errNotShared) {
		return g.AskAlone(ctx, question)
	}
	return c.answer, err
}

// AskAlone is Ask with a statement of its own.
func (g *Gatherer[Q, A]) AskAlone(ctx context.Context, question Q) (answer A, _ error) {
	answers, err := g.ask(ctx, []Q{question})
	if err != nil {
		return answer, err
	}
	return answers[0], nil
}

// serve runs one statement at a time, so that the next gathers meanwhile. If one stalls, a successor takes over.
func (g *Gatherer[Q, A]) serve() {
	for calls := g.take(); len(calls) > 0; calls = g.take() {
		successor := time.AfterFunc(stallLimit, g.serve)
		g.answer(calls)
		if !successor.Stop() {
			return
		}
		if len(calls) >= crowd {
			time.Sleep(gatherPause)
		}
	}
}

func (g *Gatherer[Q, A]) answer(calls []*call[Q, A]) {
	questions := make([]Q, len(calls))
	for i, c := range calls {
		questions[i] = c.question
	}
	answers, err := g.ask(context.Background(), questions)
	if err != nil && len(calls) > 1 && !errors.Is(err, ErrUnreachable) { // one caller's text must not fail the others
		err = errNotShared
	}
	for i, c := range calls {
		if err == nil {
			c.answer = answers[i]
		}
		c.done <- err
	}
}

// take returns the calls that still wait. If there are none, serve must end.
func (g *Gatherer[Q, A]) take() []*call[Q, A] {
	runtime.Gosched() // callers that are ready to run join this statement
	g.mu.Lock()
	defer g.mu.Unlock()
	calls := slices.DeleteFunc(g.waiting, func(c *call[Q, A]) bool { return c.ctx.Err() != nil })
	g.waiting, g.serving = nil, len(calls) > 0
	return calls
}
