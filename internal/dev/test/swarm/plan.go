package swarm

import (
	"fmt"
	"math/rand/v2"
)

// setup is how a seed's ledger begins.
type setup struct {
	console     bool   // set up and administered in the console; otherwise on the command line
	payeeSource string // how customers are paid
	claimPage   bool
	logins      bool // staff log in; otherwise they have tokens
	shops       int
	ownRail     bool // the second shop pays from another bank
	orderSource bool
	backup      backupKind
	live        bool // from the start
	upgrade     bool // begins on an earlier release, if the run has one

	builtInPolicy bool // for the shops that the backend registers
	platformHook  bool // one more endpoint, for all shops
	oneOwner      bool // the administrator owns the second shop too
}

func (s setup) String() string {
	type fields setup
	return fmt.Sprintf("%+v", fields(s))
}

type backupKind string

const (
	manualBackups   backupKind = "manual"
	bucketBySetting backupKind = "backup.to"
	bucketByConsole backupKind = "connection"
)

// step is one drawn action. Its number seeds its choices, so they survive the removal of other steps.
type step struct {
	number int
	action *action
}

type plan struct {
	seed  uint64
	setup setup
	steps []step
}

// planSteps is how many actions a seed draws. Many find nothing to act on, and are skipped.
const planSteps = 220

// draw leaves out a random part of the actions. Some faults show only when an action that would
// hide them is absent, and the others then meet more often.
func draw(seed uint64, recent bool) plan {
	d := newDice(seed, -1)
	p := plan{seed: seed, setup: setup{
		console: d.chance(40), payeeSource: pick(d, "order", "typed", "claim", "claim"), logins: d.chance(25),
		shops: pick(d, 1, 2), orderSource: d.chance(20), backup: pick(d, manualBackups, bucketBySetting, bucketByConsole),
		live: d.chance(35), upgrade: d.chance(15), claimPage: d.chance(60),
	}}
	p.setup.claimPage = p.setup.claimPage || p.setup.payeeSource == "claim"
	p.setup.ownRail = p.setup.shops > 1 && d.chance(75)
	if recent && !p.setup.upgrade {
		p.setup.builtInPolicy, p.setup.platformHook = d.chance(40), d.chance(50)
		p.setup.oneOwner = p.setup.console && p.setup.shops > 1 && seed%2 == 0
	}
	var urn []*action
	for _, a := range actions() {
		if (recent || !a.recent) && (a.always || d.chance(60)) {
			for range a.weight {
				urn = append(urn, &a)
			}
		}
	}
	for n := range planSteps {
		p.steps = append(p.steps, step{n + 1, pick(d, urn...)})
	}
	return p
}

type dice struct{ *rand.Rand }

func newDice(seed uint64, purpose int) dice {
	mixed := rand.NewPCG(seed, uint64(purpose)) // neighbouring states begin alike
	return dice{rand.New(rand.NewPCG(mixed.Uint64(), mixed.Uint64()))}
}

func (d dice) chance(percent int) bool { return d.IntN(100) < percent }

func pick[T any](d dice, all ...T) T { return all[d.IntN(len(all))] }

// origin is the number of the step that made something.
type origin int

func (o origin) madeAt() int { return int(o) }

// choose draws one of the things that fit, or skips the step. It ranks them by their origin, so a
// reduced plan chooses the same one as long as it exists.
func choose[T interface{ madeAt() int }](w *world, all []T, fits func(T) bool) (chosen T) {
	salt, best := w.Uint64(), uint64(0)
	for _, candidate := range all {
		if rank := newDice(salt, candidate.madeAt()).Uint64(); rank > best && fits(candidate) {
			chosen, best = candidate, rank
		}
	}
	w.need(best > 0)
	return chosen
}
