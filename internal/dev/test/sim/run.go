package sim

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/projections"
)

// Options of a run.
type Options struct {
	// Acts is how often somebody acts, 0 for what the seed draws.
	Acts int
	// Replay has the views compared with a replay from scratch as well, not only
	// with their evaluators.
	Replay bool
	// Basic leaves out features.go, so that a seed from before it has the story that found its bug.
	Basic bool
	// Story, if set, is called with every step, for people.
	Story func(line string)
}

// Result is what a run came to.
type Result struct {
	Seed       uint64
	Root       [32]byte // over all events of the log, in order
	Story      uint64   // over everything that happened before the rollbacks, in order
	Stats      Stats
	Violations []Violation
	Trace      string          // the last steps
	Reached    map[string]bool // policy keys, commands and events
}

// Report is a run for people: what was broken, and how to see it again.
func (r Result) Report() string {
	text := fmt.Sprintf("seed %d: replay it with make sim SEED=%d\n", r.Seed, r.Seed)
	for _, v := range r.Violations {
		text += "  " + v.String() + "\n"
	}
	return text + "the last steps:\n" + r.Trace
}

// Run lives through one seed, in a bubble of time of its own.
func Run(t *testing.T, seed uint64, o Options) (res Result) {
	alarm := time.AfterFunc(realLimit, func() {
		panic(fmt.Sprintf("sim: seed %d stands still: something waits for what is no channel, and the time of its bubble does not go on", seed))
	})
	defer alarm.Stop()
	synctest.Test(t, func(t *testing.T) { res = run(t, seed, o) })
	return res
}

// realLimit is far beyond the real time that a seed takes.
const realLimit = 3 * time.Minute

func run(t *testing.T, seed uint64, o Options) Result {
	w, err := newWorld(seed)
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	w.trace.tell, w.basic = o.Story, o.Basic
	w.menu = drawMenu(w)
	w.set = drawSettings(w.rng)
	w.hireSome()
	w.start()
	w.story(o)
	w.end(o)
	w.leave()
	story := w.trace.sum // goBack has no gate, so its steps can differ between runs
	w.goBack()
	w.stats.Seeds, w.stats.Events = 1, len(w.observer.seen)
	reached := map[string]bool{}
	for name := range w.reached.Range {
		reached[name.(string)] = true
	}
	return Result{seed, w.observer.root, story, w.stats, w.found, w.trace.String(), reached}
}

// story is everything but the end: merchants open one after the other, people
// act, time passes, things go wrong.
func (w *world) story(o Options) {
	acts := o.Acts
	if acts == 0 {
		acts = 20 + w.rng.IntN(60)
	}
	w.open(w.cast.shops[0])
	for n := range acts {
		if w.broken() {
			return
		}
		if n > 0 && n%7 == 0 && n/7 < len(w.cast.shops) {
			w.open(w.cast.shops[n/7])
		}
		if chance(w.rng, w.menu.often) {
			pick(w.rng, w.menu.kinds...)(w)
		}
		w.act()
		w.passSome()
	}
}

// maxWaitSteps ends a long wait early. A stuck payout is queried throughout, and a day of that
// takes longer than realLimit on a busy machine.
const maxWaitSteps = 10_000

// passSome lets some time pass: mostly next to none, so that things meet.
func (w *world) passSome() {
	r := w.rng
	w.pass(pick(r,
		0, between(r, 0, time.Millisecond), between(r, 0, 10*time.Millisecond), between(r, 0, 100*time.Millisecond),
		between(r, 0, 5*time.Second), between(r, 0, 5*time.Second), between(r, 0, time.Minute), between(r, 0, 5*time.Minute),
	))
	if chance(r, 3) {
		longest := 30 * time.Hour
		if _, disputed := w.reached.Load(domain.TypeName(domain.DisputeOpened{})); !w.basic && !disputed && chance(r, 85) { // long waits are costly, but reminders need them
			longest = 3 * time.Hour
		}
		until, first := time.Now().Add(between(r, time.Hour, longest)), w.trace.steps
		w.advance(until, func() bool { return !w.basic && w.trace.steps-first > maxWaitSteps })
	}
}

// open brings a merchant to where it can pay.
func (w *world) open(s *shop) {
	deeds := append([]deed{{byPlatform, domain.PublishPolicy{Name: s.policy, Policy: w.policyFor(s)}}}, w.opening(s)...)
	for _, d := range deeds {
		c := w.asked(s, d)
		c.tries = stubborn
		w.send(c)
		if !w.advance(time.Now().Add(time.Hour), c.isOver) && !w.broken() {
			w.violate("I12", "%s of %s has no answer after an hour", domain.CommandName(d.c), s.id)
		}
	}
}

// end is the end of all faults: a minute later everything is done.
func (w *world) end(o Options) {
	if w.broken() {
		return
	}
	w.trace.add("the faults stop")
	w.plan, w.menu, w.ending = plan{}, menu{}, true
	w.bank.SetDown(false)
	w.carrier.setDown(false)
	w.gate.hurry() // what would be delivered in a month is delivered now
	w.pass(time.Second)
	if !w.stop() {
		return
	}
	w.set = w.set.calm()
	w.start()
	w.confirmClock()
	w.gate.hurry()
	w.pass(quiet)
	if n := w.unanswered(); n > 0 {
		w.violate("I12", "%d calls have no answer %v after the last fault", n, quiet)
	}
	w.check()
	w.closeBooks()
	w.checkDone()
	w.checkAudit()
	w.checkViews(o.Replay)
	w.stop()
	if !w.broken() {
		w.checkSecrets()
	}
}

// quiet is the simulated minute after which nothing may be open.
const quiet = time.Minute

// unanswered counts the calls that are still under way.
func (w *world) unanswered() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.stats.Commands - w.stats.Over
}

// leave ends everything that is left, so that the bubble can end.
func (w *world) leave() {
	if w.life != nil {
		w.bury(w.life)
	}
	w.gate.close()
	for _, stop := range w.dismiss {
		stop()
	}
	w.going.Wait()
	w.close()
}

// newViews gives the next process an empty database of views.
func (w *world) newViews() {
	w.views.Close()
	var err error
	if w.views, err = projections.OpenMemory(projections.Options{}); err != nil {
		w.violate("sim", "%v", err)
	}
}
