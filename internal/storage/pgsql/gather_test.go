package pgsql_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

var errBadText = errors.New("invalid text")

// gathering holds the first statement until release is closed, so that the next one gathers.
type gathering struct {
	*pgsql.Gatherer[string, string]
	release chan struct{}
	callers sync.WaitGroup

	mu         sync.Mutex
	statements []string
	results    map[string]error
}

func newGathering(t *testing.T, failure error) *gathering {
	g := &gathering{release: make(chan struct{}), results: map[string]error{}}
	g.Gatherer = pgsql.Gather(func(_ context.Context, questions []string) (answers []string, _ error) {
		<-g.release
		g.mu.Lock()
		defer g.mu.Unlock()
		g.statements = append(g.statements, strings.Join(questions, " "))
		if slices.Contains(questions, "bad") {
			return nil, failure
		}
		for _, q := range questions {
			answers = append(answers, q+"!")
		}
		return answers, nil
	})
	g.ask(t.Context(), "first")
	return g
}

func (g *gathering) ask(ctx context.Context, questions ...string) {
	for _, q := range questions {
		g.callers.Go(func() {
			answer, err := g.Ask(ctx, q)
			if err == nil && answer != q+"!" {
				err = errors.New("got the answer " + answer)
			}
			g.mu.Lock()
			defer g.mu.Unlock()
			g.results[q] = err
		})
		synctest.Wait()
	}
}

func (g *gathering) finish() {
	close(g.release)
	g.callers.Wait()
	time.Sleep(time.Second)
}

func TestWaitingCallersShareTheNextStatement(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := newGathering(t, nil)
		left, leave := context.WithCancel(t.Context())
		g.ask(t.Context(), "a")
		g.ask(left, "gone")
		g.ask(t.Context(), "b")
		leave()
		synctest.Wait()
		g.finish()
		if want := []string{"first", "a b"}; !slices.Equal(g.statements, want) {
			t.Errorf("statements %q, want %q", g.statements, want)
		}
		if errors.Join(g.results["first"], g.results["a"], g.results["b"]) != nil || !errors.Is(g.results["gone"], context.Canceled) {
			t.Errorf("results: %v", g.results)
		}
	})
}

func TestOnlyACrowdDelaysTheNextStatement(t *testing.T) {
	for callers, waits := range map[int]bool{3: false, 4: true} {
		synctest.Test(t, func(t *testing.T) {
			g := newGathering(t, nil)
			g.ask(t.Context(), strings.Split("abcd"[:callers], "")...)
			close(g.release)
			g.callers.Wait()
			began := time.Now()
			g.ask(t.Context(), "next")
			g.callers.Wait()
			if waited := time.Since(began) > 0; waited != waits {
				t.Errorf("after %d callers, the next waited: %t", callers, waited)
			}
		})
	}
}

func TestStalledStatementHoldsUpOnlyItsCallers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := pgsql.Gather(func(_ context.Context, takes []time.Duration) ([]bool, error) {
			time.Sleep(slices.Max(takes))
			return make([]bool, len(takes)), nil
		})
		var stalled sync.WaitGroup
		defer stalled.Wait()
		for range 2 {
			stalled.Go(func() { _, _ = g.Ask(t.Context(), 30*time.Second) })
			synctest.Wait()
			began := time.Now()
			if _, err := g.Ask(t.Context(), 0); err != nil || time.Since(began) > time.Second {
				t.Errorf("the next caller got %v after %v", err, time.Since(began))
			}
			synctest.Wait()
		}
	})
}

func TestOnlyAnOutageFailsAllCallers(t *testing.T) {
	for failure, want := range map[error]error{errBadText: nil, pgsql.ErrUnreachable: pgsql.ErrUnreachable} {
		synctest.Test(t, func(t *testing.T) {
			g := newGathering(t, failure)
			g.ask(t.Context(), "bad", "good")
			g.finish()
			if !errors.Is(g.results["bad"], failure) || !errors.Is(g.results["good"], want) {
				t.Errorf("after %q: %v", failure, g.results)
			}
		})
	}
}

func TestAwaitEndsWithItsPatience(t *testing.T) {
	for outage, want := range map[time.Duration]error{14 * time.Second: nil, time.Hour: pgsql.ErrUnreachable} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			err := pgsql.Await(t.Context(), func() error {
				if time.Since(began) < outage {
					return pgsql.ErrUnreachable
				}
				return nil
			})
			if took := time.Since(began); !errors.Is(err, want) || took > 16*time.Second {
				t.Errorf("an outage of %v: %v after %v", outage, err, took)
			}
		})
	}
}
