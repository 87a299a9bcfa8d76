package swarm

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
)

// Swarm runs seeds, also concurrently, and adds up what they tried.
type Swarm struct {
	Programs
	// Reruns is how many runs may be spent on reducing the first finding of each kind.
	Reruns int
	// Recent says that the binary is newer than release 0.4.0.
	Recent bool
	// Story logs every action of every seed.
	Story bool

	mu                     sync.Mutex
	seeds, steps, payments int
	tried                  map[string]bool
	pairs                  map[[2]string]bool  // of actions, the second directly after the first
	kinds                  map[string][]uint64 // the seeds of each kind of finding
}

// Run fails the test with each promise that a seed breaks.
func (s *Swarm) Run(t *testing.T, seed uint64) {
	p := draw(seed, s.Recent)
	result := run(t, s.Programs, p)
	if s.Story {
		t.Log("every action of this seed:\n" + story(result.log, planSteps+1))
	}
	isNew := s.count(seed, result)
	for _, f := range result.findings {
		listing := ""
		if isNew[f.kind] && s.Reruns > 0 {
			shortest := reduce(result, f.kind, s.Reruns, func(steps []step) outcome { return run(t, s.Programs, plan{seed, p.setup, steps}) })
			f = *shortest.find(f.kind)
			listing = "these actions suffice (the missing numbers were left out):\n" + story(shortest.log, f.step)
		}
		t.Errorf("seed %d breaks the promise: %s\n%s, noticed at step %d: %s\n%sto repeat: make swarm SEEDS=1 FROM=%[1]d, with the same BINARY and UPGRADE",
			seed, f.promise, f.kind, f.step, f.detail, listing)
	}
}

func story(log []*entry, last int) string {
	var text strings.Builder
	for _, e := range log {
		if e.number <= last {
			fmt.Fprintln(&text, e)
		}
	}
	return text.String()
}

// reduce leaves out steps for as long as the same kind of finding remains: first those about other
// payouts, then ever smaller stretches.
func reduce(best outcome, kind string, reruns int, rerun func([]step) outcome) outcome {
	drawn := func() []*entry {
		last := min(best.find(kind).step, planSteps)
		return slices.DeleteFunc(slices.Clone(best.log), func(e *entry) bool { return e.number == 0 || e.number > last })
	}
	suffices := func(kept []*entry) bool {
		var steps []step
		for _, e := range kept {
			steps = append(steps, e.step)
		}
		reruns--
		result := rerun(steps)
		if result.find(kind) == nil {
			return false
		}
		best = result
		return true
	}
	culprit := best.find(kind).about
	suffices(slices.DeleteFunc(drawn(), func(e *entry) bool { return e.about != nil && e.about != culprit }))
	for size := len(drawn()); size > 1; {
		size = (size + 1) / 2
		for end := len(drawn()); end > 0 && reruns > 0; end = min(end-size, len(drawn())) {
			suffices(slices.Delete(drawn(), max(0, end-size), end))
		}
	}
	return best
}

// count adds a run to the totals, and returns the kinds of findings that no other seed has had.
func (s *Swarm) count(seed uint64, result outcome) (isNew map[string]bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seeds == 0 {
		s.tried, s.pairs, s.kinds = map[string]bool{}, map[[2]string]bool{}, map[string][]uint64{}
	}
	s.seeds++
	s.payments += result.payments
	for i, e := range result.log {
		if e.number == 0 || e.number > planSteps {
			continue
		}
		s.steps++
		if s.tried[e.action.name] = true; i > 1 {
			s.pairs[[2]string{result.log[i-1].action.name, e.action.name}] = true
		}
	}
	isNew = map[string]bool{}
	for _, f := range result.findings {
		isNew[f.kind] = s.kinds[f.kind] == nil
		s.kinds[f.kind] = append(s.kinds[f.kind], seed)
	}
	return isNew
}

// Summary lists the findings by kind, and what was and was not tried.
func (s *Swarm) Summary() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var text strings.Builder
	for _, kind := range slices.Sorted(maps.Keys(s.kinds)) {
		fmt.Fprintf(&text, "%s: seeds %v\n", kind, slices.Sorted(slices.Values(s.kinds[kind])))
	}
	var untried []string
	all := actions()
	for _, a := range all {
		if !s.tried[a.name] {
			untried = append(untried, a.name)
		}
	}
	if len(untried) > 0 {
		fmt.Fprintf(&text, "not tried: %s\n", strings.Join(untried, "; "))
	}
	fmt.Fprintf(&text, "%d seeds, %d actions, %d payments, %d of %d pairs of consecutive actions", s.seeds, s.steps, s.payments, len(s.pairs), len(all)*len(all))
	return text.String()
}
