package projtest

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/projections"
)

// errKilled stands for the end of the process.
var errKilled = errors.New("killed")

// Kill checks that a runner that is killed at a statement goes on to the right
// rows. It tries each kind of statement so many times, the first occurrence and
// then random ones, or, if times is 0, every statement there is. One database is killed
// once at each kind, and each time the next runner goes on with what is there.
func Kill(t *testing.T, log *Log, views []*projections.View, open func(testing.TB) Opener, seed uint64, times int) {
	// Four times as many go at a time of what is in the log already: seven batches, so
	// that rows are changed that an earlier one wrote. Of a long log they are folded
	// into all views at the same time.
	o := projections.RunnerOptions{Batch: max(1, log.Len()/28), Gather: -1}
	var texts []string
	whole := open(t)(t, projections.Options{Statement: func(sql string) error { texts = append(texts, sql); return nil }})
	Run(t, log, whole, views, o)
	kills := killPoints(texts, seed, times)
	rounds := roundsOf(kills)
	t.Logf("%d events, %d statements of %d kinds, killed at %d, in %d databases", log.Len(), len(texts), kinds(texts), len(kills), len(rounds))
	reached := 0
	for _, r := range rounds {
		again := open(t)
		for killAt(t, log, again, views, o, r) {
			db := again(t, projections.Options{})
			whole := sameSoFar(t, log, db, views)
			db.Close()
			if !whole {
				t.Fatalf("after kills at statements %v", r.done)
			}
		}
		db := again(t, projections.Options{})
		Same(t, log, db, views)
		db.Close()
		if reached += len(r.done); t.Failed() {
			t.Fatalf("after kills at statements %v", r.done)
		}
	}
	// How events fall into batches differs from run to run, and with it how many
	// statements there are; nearly all places exist in all of them.
	if reached < len(kills)*9/10 {
		t.Errorf("only %d of %d kills happened", reached, len(kills))
	}
}

// round is what one database is killed at: a statement of each kind.
type round struct {
	left             map[string]int // kind to number
	done             []killPoint
	count, committed map[string]int // statements that ran so far, by kind
}

// roundsOf divides kills so that none has two of a kind.
func roundsOf(kills []killPoint) (out []*round) {
	of := map[string]int{}
	for _, k := range kills {
		n := of[k.kind]
		if of[k.kind]++; n == len(out) {
			out = append(out, &round{left: map[string]int{}, count: map[string]int{}, committed: map[string]int{}})
		}
		out[n].left[k.kind] = k.nth
	}
	return out
}

// here tells of each statement that runs whether the process ends at it. What is rolled
// back then does not count: it runs again.
func (r *round) here(sql string) bool {
	k := kind(sql)
	n := r.count[k]
	r.count[k]++
	if sql == "COMMITTED" {
		r.committed = maps.Clone(r.count)
	}
	if nth, ok := r.left[k]; !ok || n < nth {
		return false
	}
	delete(r.left, k)
	r.done, r.count = append(r.done, killPoint{k, n}), maps.Clone(r.committed)
	return true
}

// killAt tells whether the runner was killed before all was done.
func killAt(t *testing.T, log *Log, open Opener, views []*projections.View, o projections.RunnerOptions, at *round) bool {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	killed := false
	db := open(t, projections.Options{Statement: func(sql string) error {
		if killed = killed || at.here(sql); killed {
			cancel()
			return errKilled
		}
		return nil
	}})
	r, err := projections.NewRunner(log, db, views, o)
	if err != nil {
		t.Fatal(err)
	}
	tail, _ := log.Tail(ctx)
	go func() {
		if r.WaitFor(ctx, tail) == nil {
			cancel()
		}
	}()
	if err := r.Run(ctx); err != nil {
		t.Fatal(err)
	}
	db.Close()
	return killed
}

// sameSoFar compares the rows that a kill left with what the evaluators compute up to
// where the views say that they are. A view that was killed before it was there has none.
func sameSoFar(t *testing.T, log *Log, db *projections.DB, views []*projections.View) bool {
	t.Helper()
	found, err := projections.Inspect(t.Context(), db, views, 0)
	if err != nil {
		t.Fatal(err)
	}
	for i, v := range views {
		if found[i].State == projections.Unbuilt {
			continue
		}
		got, asOf, err := db.Rows(t.Context(), v)
		if err != nil {
			t.Fatal(err)
		}
		want, err := projections.Evaluate(t.Context(), log, v, asOf)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range projections.Compare(v, got, want) {
			t.Errorf("at position %d: %s", asOf, d)
			return false
		}
	}
	return true
}

// KillRebuild checks that a rebuild that is killed at a statement leaves the old
// rows or the new ones, whole, and that the next run goes on from them. It tries
// statements as Kill does, all in one database.
func KillRebuild(t *testing.T, log *Log, view *projections.View, open func(testing.TB) Opener, seed uint64, times int) {
	views, opener := []*projections.View{view}, open(t)
	var texts []string
	rebuild(t, log, views, opener, func(sql string) error { texts = append(texts, sql); return nil })
	kills := killPoints(texts, seed, times)
	t.Logf("%d events, %d statements of %d kinds, killed at %d", log.Len(), len(texts), kinds(texts), len(kills))
	for _, k := range kills {
		here, killed := k.reached(), false
		rebuild(t, log, views, opener, func(sql string) error {
			if killed = killed || here(sql); killed {
				return errKilled
			}
			return nil
		})
		db := opener(t, projections.Options{})
		Same(t, log, db, views) // as the kill left it: the next rebuild begins with a run
		db.Close()
		if t.Failed() || !killed {
			t.Fatalf("after a kill at statement %s (it happened: %t)", k, killed)
		}
	}
	db := opener(t, projections.Options{})
	Run(t, log, db, views, projections.RunnerOptions{})
	Same(t, log, db, views)
}

// rebuild fills the views and rebuilds the first, under statement.
func rebuild(t *testing.T, log *Log, views []*projections.View, open Opener, statement func(string) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	armed := false
	var mu sync.Mutex
	db := open(t, projections.Options{Statement: func(sql string) error {
		mu.Lock()
		defer mu.Unlock()
		if !armed {
			return nil
		}
		return statement(sql)
	}})
	defer db.Close()
	r, stop := Start(t, log, db, views, projections.RunnerOptions{Batch: max(1, log.Len()/7)})
	defer stop()
	tail, err := log.Tail(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if err := r.WaitFor(ctx, tail); err != nil {
		t.Fatal(err)
	}
	mu.Lock()
	armed = true
	mu.Unlock()
	if err := r.Rebuild(ctx, views[0].Name); err != nil && !errors.Is(err, errKilled) {
		t.Fatal(err)
	}
}

// number is that of a generation, in the name of a table.
var number = regexp.MustCompile(`_g[0-9]+`)

// kind is what statements are told apart by: their text, whatever generation it is
// about, or for those that make and drop tables what they do.
func kind(sql string) string {
	words := strings.Fields(sql)
	if words[0] == "CREATE" || words[0] == "DROP" {
		return words[0] + " " + words[1]
	}
	return number.ReplaceAllString(sql, "_g")
}

func kinds(texts []string) int {
	seen := map[string]bool{}
	for _, s := range texts {
		seen[kind(s)] = true
	}
	return len(seen)
}

// killPoint is the nth statement of a kind, from 0. Views that are folded at the same
// time have their statements in another order each time, and each kind of them in the
// same.
type killPoint struct {
	kind string
	nth  int
}

func (k killPoint) String() string { return fmt.Sprintf("%d of %q", k.nth+1, k.kind) }

// reached tells of each statement that runs whether it is the one.
func (k killPoint) reached() func(sql string) bool {
	n := -1
	return func(sql string) bool {
		if kind(sql) == k.kind {
			n++
		}
		return n == k.nth
	}
}

// killPoints are so many of each kind among statements that ran, the first and then
// random ones, or all if times is 0.
func killPoints(texts []string, seed uint64, times int) (out []killPoint) {
	rnd := rand.New(rand.NewPCG(seed, 3))
	count := map[string]int{}
	for _, s := range texts {
		count[kind(s)]++
	}
	for _, k := range slices.Sorted(maps.Keys(count)) { // the same seed chooses the same
		n := count[k]
		if times == 0 {
			for i := range n {
				out = append(out, killPoint{k, i})
			}
			continue
		}
		out = append(out, killPoint{k, 0})
		for _, i := range rnd.Perm(n - 1)[:min(times, n)-1] {
			out = append(out, killPoint{k, i + 1})
		}
	}
	return out
}
