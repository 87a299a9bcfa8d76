package exhaustive

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// rarity is what an action takes of a trace's budget of rare actions.
type rarity uint8

const (
	common rarity = 0
	rare   rarity = 1
)

// action is something that a person, the bank or the clock does. run reports whether it happened; if
// not, the world is discarded.
type action struct {
	name      string
	rarity    rarity
	cause     string // actions with the same cause are alike when findings are compared
	perPayout bool
	run       func(w *world, payout int) bool
}

// noCause marks the actions that only move a payout along.
const noCause = "-"

func once(name string, r rarity, run func(*world) bool) action {
	return action{name: name, rarity: r, cause: name, run: func(w *world, _ int) bool { return run(w) }}
}

func each(name string, r rarity, run func(*world, int) bool) action {
	return action{name: name, rarity: r, cause: name, perPayout: true, run: run}
}

func (a action) like(cause string) action {
	a.cause = cause
	return a
}

// step is an action with its payout.
type step struct {
	*action
	payout int
}

func (s step) String() string {
	if s.perPayout {
		return fmt.Sprintf("%s P%d", s.name, s.payout+1)
	}
	return s.name
}

func (c *configuration) steps() (all []step) {
	for i := range c.actions {
		a := &c.actions[i]
		all = append(all, step{a, 0})
		for payout := 1; a.perPayout && payout < c.maxPayouts; payout++ {
			all = append(all, step{a, payout})
		}
	}
	return all
}

// after returns the world after a step, or nil if the step is not possible.
func (w *world) after(s step) *world {
	if s.perPayout && s.payout >= w.count {
		return nil
	}
	next := w.fork()
	next.now = next.now.Add(pause)
	if !s.run(next, s.payout) {
		return nil
	}
	return next
}

// trace is a sequence of steps, the last one first. Traces that begin alike share their steps.
type trace struct {
	last     step
	previous *trace
}

func (t *trace) steps() []step {
	if t == nil {
		return nil
	}
	return append(t.previous.steps(), t.last)
}

// finding is a violation with a shortest trace that leads to it.
type finding struct {
	violation violation
	steps     []step
}

func (f finding) String() string {
	names := make([]string, len(f.steps))
	for i, s := range f.steps {
		names[i] = s.String()
	}
	return fmt.Sprintf("%s: %s", f.violation, strings.Join(names, "; "))
}

// explains reports whether a later finding is this one with further actions, or in another order.
func (f finding) explains(later finding) bool {
	spare := map[string]int{}
	for _, s := range later.steps {
		spare[s.cause]++
	}
	for _, s := range f.steps {
		spare[s.cause]--
		if s.cause != noCause && spare[s.cause] < 0 {
			return false
		}
	}
	return f.violation == later.violation
}

// result is what a search has seen.
type result struct {
	findings            []finding
	states, transitions int
	depth               int
	closed              bool // no state within the bounds is left
}

func (r *result) note(f finding, report func(...any)) {
	explained := slices.ContainsFunc(r.findings, func(earlier finding) bool { return earlier.explains(f) })
	if !explained && f.violation != unasked {
		r.findings = append(r.findings, f)
		report(f)
	}
}

// node is a world that waits for its turn. Its state is folded again then, which saves most of the memory.
type node struct {
	world *world
	trace *trace
	spent rarity
}

// search explores breadth first, so the first trace to a state is a shortest one. What follows a
// violation is not explored. maxStates is 0 for no limit. report gets each finding at once, and the progress.
func (c *configuration) search(maxStates int, report func(...any)) (r result) {
	steps, root := c.steps(), newWorld(c)
	keys := root.keys
	cheapest := map[uint64]rarity{keys.keyOf(root): 0} // the least budget that has reached each state
	limit := cmp.Or(maxStates, 1<<30)

	expand := func(n node, queue []node) []node {
		n.world.state = fold(n.world.last)
		for _, s := range steps {
			spent := n.spent + s.rarity
			if spent > c.maxRare {
				continue
			}
			next := n.world.after(s)
			if next == nil {
				continue
			}
			r.transitions++
			if next.violation == "" { // one that was found on the way belongs to the step, not to the state
				key := keys.keyOf(next)
				if least, seen := cheapest[key]; seen && least <= spent {
					continue
				}
				cheapest[key] = spent
			}
			path := &trace{s, n.trace}
			if v := next.check(); v != "" {
				r.note(finding{v, path.steps()}, report)
				continue
			}
			next.state = nil
			queue = append(queue, node{next, path, spent})
		}
		return queue
	}

	level := []node{{world: root}}
	for len(level) > 0 {
		var next []node
		for i, n := range level {
			if len(cheapest) >= limit {
				r.states = len(cheapest)
				return r
			}
			next = expand(n, next)
			level[i] = node{}
		}
		if len(next) > 0 {
			r.depth++
			report("depth", r.depth, "has", len(cheapest), "states")
		}
		level = next
	}
	r.states, r.closed = len(cheapest), true
	return r
}
