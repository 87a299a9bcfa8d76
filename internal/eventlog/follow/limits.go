package follow

// Limit is a limit of a follower that work is waiting for.
type Limit struct {
	Kind LimitKind
	Size int
}

// LimitKind says what a Limit counts.
type LimitKind uint8

// The kinds of Limit.
const (
	NoLimit      LimitKind = iota
	WorkersLimit           // Options.Workers: work is queued
	OpenLimit              // Options.MaxOpen: reading has paused
	PolledLimit            // reading has paused, because not all polled work is exempt from MaxOpen
)

func (f *Follower) maxPolled() int { return polledPerOpen * f.o.MaxOpen }

// full reports whether MaxOpen is reached. It needs the lock.
func (f *Follower) full() bool {
	n := &f.set.classes
	exempt := n[foreign] + n[foreign|polled] + min(n[polled], f.maxPolled())
	return f.set.active()-exempt >= f.o.MaxOpen
}

// waitingFor needs the lock.
func (f *Follower) waitingFor() Limit {
	busy := f.workers - f.resting
	if f.beginner != nil {
		busy = f.begun + f.resuming
	}
	switch {
	case f.stopping:
	case f.paused && f.set.classes[polled] > f.maxPolled():
		return Limit{PolledLimit, f.maxPolled()}
	case f.paused:
		return Limit{OpenLimit, f.o.MaxOpen}
	case f.set.queue.size > 0 && busy >= f.o.Workers:
		return Limit{WorkersLimit, f.o.Workers}
	}
	return Limit{}
}
