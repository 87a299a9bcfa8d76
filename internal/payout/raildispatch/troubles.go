package raildispatch

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"github.com/amends-ledger/amends/rails"
)

// Obstacle is a Trouble with what it holds up.
type Obstacle struct {
	rails.Trouble
	Rail string
	// Payout is "" if the rail has stopped for all payouts.
	Payout string
}

// troubles is what this process has seen go wrong on each rail.
type troubles struct {
	mu     sync.Mutex
	byRail map[string]*railTroubles
}

type railTroubles struct {
	latest *troubled // of any kind, until the next payment
	stop   *troubled // concerns every payout, until the next payment
	// stuck are the open payouts that have a trouble of their own.
	stuck map[string]rails.Trouble
	// metBy has, for each code of unknown cause, the first payee who met it since the rail last accepted an order.
	metBy map[string]string
}

// troubled is a Trouble that is over when its payout has ended: what still waits will bring it again.
type troubled struct {
	rails.Trouble
	payout string // "" if the payout failed for it, so that its end says nothing
}

// sighting is a Trouble that a payout has met.
type sighting struct {
	rails.Trouble
	payout string
	payee  string // if the provider has refused its order
	ended  bool   // the payout failed for it
}

// concernsAll reports whether a trouble says by itself that no payout will get through.
func concernsAll(t *rails.Trouble) bool { return t.Cause.OfPayer() || t.Code == codeClosed }

func (t *troubles) note(rail string, s sighting) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.byRail == nil {
		t.byRail = map[string]*railTroubles{}
	}
	r := t.byRail[rail]
	if r == nil {
		r = &railTroubles{stuck: map[string]rails.Trouble{}, metBy: map[string]string{}}
		t.byRail[rail] = r
	}
	r.latest = &troubled{s.Trouble, s.payout}
	if s.ended {
		r.latest.payout = ""
	}
	if concernsAll(&s.Trouble) || r.metBySeveral(s) {
		r.stop = r.latest
	}
	if concernsAll(&s.Trouble) || s.ended {
		delete(r.stuck, s.payout)
	} else {
		r.stuck[s.payout] = s.Trouble
	}
}

// metBySeveral counts a sighting, and reports whether another payee has met its code too.
func (r *railTroubles) metBySeveral(s sighting) bool {
	_, repeated := r.stuck[s.payout]
	if s.Cause != "" || s.payee == "" || repeated {
		return false
	}
	r.metBy[s.Code] = cmp.Or(r.metBy[s.Code], s.payee)
	return r.metBy[s.Code] != s.payee
}

// accepted notes that the rail has taken a payout's order, and whether it had the money for it.
func (t *troubles) accepted(rail, payout string, funded bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	r := t.byRail[rail]
	if r == nil {
		return
	}
	delete(r.stuck, payout)
	clear(r.metBy)
	if funded {
		r.latest, r.stop = nil, nil
	}
}

// currentTroubles returns the troubles, without those of payouts that have ended. It needs the lock.
func (d *Dispatcher) currentTroubles() map[string]*railTroubles {
	isOver := func(t *troubled) bool { return t != nil && t.payout != "" && !d.follower.Has(t.payout) }
	for _, r := range d.troubles.byRail {
		if isOver(r.latest) {
			r.latest = nil
		}
		if isOver(r.stop) {
			r.stop = nil
		}
		maps.DeleteFunc(r.stuck, func(payout string, _ rails.Trouble) bool { return !d.follower.Has(payout) })
	}
	return d.troubles.byRail
}

// Troubled are the names of rails that may have a Trouble, also of those that are no longer
// connected.
func (d *Dispatcher) Troubled() (names []string) {
	d.troubles.mu.Lock()
	defer d.troubles.mu.Unlock()
	for name, r := range d.troubles.byRail {
		if r.latest != nil || r.stop != nil {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Trouble is what a person has to do about a rail, nil if it pays. It may concern a single payout:
// see Obstacles.
func (d *Dispatcher) Trouble(rail string) *rails.Trouble {
	d.troubles.mu.Lock()
	defer d.troubles.mu.Unlock()
	r := d.currentTroubles()[rail]
	if r == nil || cmp.Or(r.stop, r.latest) == nil {
		return nil
	}
	return new(cmp.Or(r.stop, r.latest).Trouble)
}

// Obstacles lists the rails that have stopped, and the payouts that are stuck on the others. A rail
// has stopped if a trouble's cause is the payer's, or if several payees have met the same unknown code
// with no order accepted in between.
func (d *Dispatcher) Obstacles() (all []Obstacle) {
	d.troubles.mu.Lock()
	defer d.troubles.mu.Unlock()
	byRail := d.currentTroubles()
	for _, rail := range slices.Sorted(maps.Keys(byRail)) {
		r := byRail[rail]
		if r.stop != nil {
			all = append(all, Obstacle{Trouble: r.stop.Trouble, Rail: rail})
			continue
		}
		for _, payout := range slices.Sorted(maps.Keys(r.stuck)) {
			all = append(all, Obstacle{r.stuck[payout], rail, payout})
		}
	}
	return all
}
