package webhooks

import (
	"slices"
	"strconv"
	"time"

	"github.com/amends-ledger/amends/internal/clock/backoff"
)

const (
	// retryFirst and retryMax bound the pause before an event is sent again; it doubles.
	retryFirst = 5 * time.Second
	retryMax   = 6 * time.Hour
	// slower is the least pause where a receiver says that it has too much to do.
	slower = time.Minute
	// longestAsked bounds what a receiver may ask for by Retry-After.
	longestAsked = 24 * time.Hour
	// giveUp is how long a receiver may take nothing: a long weekend, and a day to notice.
	giveUp = 5 * 24 * time.Hour
	// asideAfter is how often an event is refused before later ones get their turn: a
	// receiver that trips over one event is not without all others.
	asideAfter = 5
	// maxAside bounds events that wait beside the others. A receiver that refuses as many is
	// broken, and gets no more until it takes one.
	maxAside = 100
)

// place is how far a webhook is in its merchant's stream. It is kept as JSON.
type place struct {
	Next  int64     `json:"next"` // revision of the event whose turn it is
	Tries int       `json:"tries,omitempty"`
	Due   time.Time `json:"due,omitzero"`   // of its next try
	Since time.Time `json:"since,omitzero"` // its first try
	Aside []aside   `json:"aside,omitempty"`
	Took  time.Time `json:"took,omitzero"` // when it took an event last
	Ended State     `json:"ended,omitempty"`
	Why   string    `json:"why,omitempty"`
	// Restored is the time of the latest restore that stopped the webhook.
	Restored time.Time `json:"restored,omitzero"`
	// Creator is Wanted.Creator. It is stored here so that the tables keep their columns.
	Creator string `json:"creator,omitempty"`
	// Renewals are the hashed keys of the latest rotations of its secret, the newest last.
	Renewals []string `json:"renewals,omitempty"`
}

// aside is an event that was refused, while later ones go on.
type aside struct {
	Revision int64     `json:"revision"`
	Tries    int       `json:"tries"`
	Due      time.Time `json:"due"`
	Since    time.Time `json:"since"`
}

// turn tells what may be sent now: an event that waits beside the others, the next ones
// (aside < 0), or nothing for a while. No wait means that only news will change that.
func (p *place) turn(now time.Time) (aside int, ready bool, wait time.Duration) {
	if p.Ended != "" {
		return -1, false, 0
	}
	for i := range p.Aside {
		left := p.Aside[i].Due.Sub(now)
		if left <= 0 {
			return i, true, 0
		}
		if wait == 0 || left < wait {
			wait = left
		}
	}
	if left := p.Due.Sub(now); left > 0 {
		if wait == 0 || left < wait {
			wait = left
		}
		return -1, false, wait
	}
	return -1, true, wait
}

// result is what became of a delivery.
type result struct {
	status int
	err    string        // "": it was taken
	after  time.Duration // that the receiver asked for
}

// gone: the receiver wants no more.
func (r *result) gone() bool { return r.status == 410 }

// refused tells whether the receiver did not like this very event; else it takes none now.
func (r *result) refused() bool {
	switch r.status {
	case 400, 409, 413, 422, 500, 501:
		return true
	}
	return false
}

// pause is how long to wait after a try, from 1.
func (r *result) pause(key string, try int) time.Duration {
	wait := backoff.Keyed(key, try-1, retryFirst, retryMax)
	if r.status == 429 || r.status == 502 || r.status == 504 {
		wait = max(2*wait, slower)
	}
	return max(wait, min(r.after, longestAsked))
}

// took moves on behind an event that was taken; which is that of turn.
func (p *place) took(which int, revision int64, now time.Time) {
	p.Why, p.Took = "", now
	if which >= 0 {
		p.Aside = slices.Delete(p.Aside, which, which+1)
		return
	}
	p.Next, p.Tries, p.Due, p.Since = revision+1, 0, time.Time{}, time.Time{}
}

// failed notes that an event was not taken.
func (p *place) failed(key string, which int, revision int64, r *result, now time.Time) {
	p.Why = r.err
	if r.gone() {
		p.Ended = Gone
		return
	}
	if which >= 0 {
		a := &p.Aside[which]
		a.Tries++
		a.Due = now.Add(r.pause(key+strconv.FormatInt(revision, 10), a.Tries))
		switch {
		case now.Sub(a.Since) <= giveUp:
		case p.Took.Before(a.Since): // it is not this event: the receiver takes none
			p.Ended = Stopped
		default:
			p.Aside = slices.Delete(p.Aside, which, which+1)
		}
		return
	}
	p.Next = revision
	if p.Tries == 0 {
		p.Since = now
	}
	p.Tries++
	p.Due = now.Add(r.pause(key, p.Tries))
	switch {
	case r.refused() && p.Tries >= asideAfter && len(p.Aside) < maxAside:
		p.Aside = append(p.Aside, aside{revision, p.Tries, p.Due, p.Since})
		p.Next, p.Tries, p.Due, p.Since = revision+1, 0, time.Time{}, time.Time{}
	case now.Sub(p.Since) > giveUp:
		p.Ended = Stopped
	}
}

// from sets the place anew.
func (p *place) from(next int64) {
	kept := slices.DeleteFunc(slices.Clone(p.Aside), func(a aside) bool { return a.Revision >= next })
	*p = place{Next: next, Aside: kept, Took: p.Took, Restored: p.Restored, Creator: p.Creator, Renewals: p.Renewals}
}

// now lets everything that waits have its turn, and all of the receiver's patience again: somebody
// has looked at it.
func (p *place) now(at time.Time) {
	all := slices.Clone(p.Aside)
	for i := range all {
		all[i].Due, all[i].Since = time.Time{}, at
	}
	*p = place{Next: p.Next, Aside: all, Took: p.Took, Restored: p.Restored, Creator: p.Creator, Renewals: p.Renewals}
}
