package follow

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

type state uint8

const (
	ready    state = iota // in the queue of the workers, or about to be
	running               // a worker has it
	waiting               // among openSet.waits, until it is due
	parked                // waits for a Release
	deferred              // a poll that is due, among openSet.polls
)

// item is the work under one key.
type item struct {
	key, tag string
	stream   string
	revision int64 // of the event that calls for the work
	position eventstore.Position
	next     int64                // revision of a Release that came while it was not parked; 0: none
	event    *eventstore.Recorded // nil: read it back first
	memo     any
	fresh    bool
	attempt  int

	class   class
	hasTurn bool // counted in openSet.turns

	state state
	due   time.Time // while waiting
	place int       // in openSet.waits, while waiting
	// dueByClock is due on a movable clock. It counts from the event or from the start of the last
	// try, so that no jump after those is missed.
	dueByClock time.Time
	// What the log said while a worker had the item: it counts when the worker
	// is done, which then has an answer to an older event.
	changed, parkNext, closed bool
	// answer is the worker's, if it is about an event that the reader has not come to yet:
	// until then the item stays as if a worker had it.
	answer *Answer
	ended  time.Time // when it was given
}

// openSet is the fold: all open work, by key. Its methods need the follower's
// lock and do not block.
type openSet struct {
	items map[string]*item
	idle  int // items that are parked
	early int // items whose answer waits for the reader
	queue queue
	waits waits
	live  bool // the log was read to its end once: work may be done

	classes [classCount]int // active items of each class but the ordinary one
	polls   []*item         // due, and waiting for a turn in the queue
	turns   int             // polls that are queued or running
}

// active counts the work that is queued, under way, or to be tried again.
func (s *openSet) active() int { return len(s.items) - s.idle - s.early }

// apply folds one event.
func (s *openSet) apply(e *eventstore.Recorded, c Change) {
	switch c.Op {
	case Open:
		s.open(e, c)
	case Park:
		s.park(e, c)
	case Close:
		if it := s.items[c.Key]; it != nil && (c.Tag == "" || c.Tag == it.tag) {
			s.close(it)
		}
	case Release:
		s.release(e)
	}
}

func (s *openSet) open(e *eventstore.Recorded, c Change) {
	it := s.items[c.Key]
	if it == nil {
		it = &item{key: c.Key, state: parked}
		s.items[c.Key] = it
		s.idle++
	}
	it.tag, it.next, it.attempt, it.fresh = c.Tag, 0, 0, s.live
	it.callFor(e)
	it.closed, it.parkNext = false, false
	s.classify(it, ordinary)
	if s.live && c.After > 0 && it.state != running {
		it.dueByClock = e.RecordedAt.Add(c.After)
		s.later(it, c.After)
		return
	}
	if s.live { // while the log is folded most work is over soon: keep pointers only
		it.event, it.memo = clone(e), c.Memo
	}
	s.start(it)
}

// later lets work wait that a worker need not look at yet.
func (s *openSet) later(it *item, after time.Duration) {
	switch it.state {
	case parked:
		s.idle--
	case waiting:
		s.stopWaiting(it)
	}
	s.wait(it, time.Now().Add(after))
}

func (it *item) callFor(e *eventstore.Recorded) {
	it.stream, it.revision, it.position = e.Stream, e.Revision, e.Position
	it.event, it.memo = nil, nil
}

// start queues it, unless a worker has it: then it runs again afterwards.
func (s *openSet) start(it *item) {
	switch it.state {
	case running:
		it.changed = true
		s.take(it)
		return
	case ready:
		return
	case parked:
		s.idle--
	case waiting:
		s.stopWaiting(it)
	}
	it.state = ready
	if s.live {
		s.queue.push(it)
	}
}

func (s *openSet) park(e *eventstore.Recorded, c Change) {
	it := s.items[c.Key]
	if it == nil {
		it = &item{key: c.Key, state: ready}
		s.items[c.Key] = it
	}
	it.tag, it.next, it.attempt = c.Tag, 0, 0
	it.callFor(e)
	if it.state == running {
		it.changed, it.parkNext, it.closed = true, true, false
		s.take(it)
		return
	}
	s.aside(it)
}

func (s *openSet) aside(it *item) {
	switch it.state {
	case parked:
	case waiting:
		s.stopWaiting(it)
		fallthrough
	default:
		s.idle++
	}
	it.state, it.event, it.memo, it.attempt = parked, nil, nil, 0
	s.classify(it, ordinary)
}

func (s *openSet) close(it *item) {
	if it.state == running {
		it.changed, it.closed = true, true
		s.take(it)
		return
	}
	switch it.state {
	case parked:
		s.idle--
	case waiting:
		s.stopWaiting(it)
	}
	s.drop(it)
}

// release opens parked work of e's stream. Work of that stream that is not parked
// keeps e in mind, should it come out that it must be put aside.
func (s *openSet) release(e *eventstore.Recorded) {
	var released []*item
	for _, it := range s.items {
		switch {
		case it.stream != e.Stream:
		case it.state == parked || it.state == running && it.parkNext:
			released = append(released, it)
		default:
			it.next = e.Revision
		}
	}
	slices.SortFunc(released, byPosition)
	for _, it := range released {
		it.callFor(e)
		it.next, it.fresh, it.parkNext = 0, s.live, false
		s.start(it)
	}
}

// begin takes the next piece of work, or nil.
func (s *openSet) begin() *item {
	for s.queue.size > 0 {
		it := s.queue.pop()
		if it.closed || it.state != ready {
			s.endTurn(it)
			continue // ended or put aside by the log while it waited for a worker
		}
		it.state, it.changed = running, false
		return it
	}
	return nil
}

// take ends an item whose answer was early, once the reader is there.
func (s *openSet) take(it *item) {
	if a := it.answer; a != nil && (it.closed || it.parkNext || it.revision >= a.Also) {
		it.answer = nil
		s.early--
		s.end(it, *a, it.ended)
	}
}

// end puts away an item after a worker's answer.
func (s *openSet) end(it *item, a Answer, now time.Time) {
	s.endTurn(it)
	if a.Also > it.revision && !it.closed && !it.parkNext {
		it.answer, it.ended = &a, now
		it.event, it.memo = nil, nil // the reader may take its time
		s.classify(it, ordinary)
		s.early++
		return
	}
	if a.Also > 0 && a.Also == it.revision {
		it.changed = false
	}
	switch {
	case it.closed:
		s.drop(it)
	case it.parkNext:
		it.changed, it.parkNext = false, false
		s.aside(it)
	case it.changed:
		s.again(it)
	case a.Outcome == Aside && it.next > 0:
		it.revision, it.next, it.attempt, it.event, it.memo = it.next, 0, 0, nil, nil
		s.again(it)
	case a.Outcome == Aside:
		s.aside(it)
	case a.Outcome == Again:
		it.attempt++
		it.dueByClock = it.dueByClock.Add(a.After)
		s.wait(it, now.Add(a.After))
	default:
		s.drop(it)
	}
}

func (s *openSet) drop(it *item) {
	it.closed = true // should it be in the queue, a worker passes over it
	s.classify(it, ordinary)
	delete(s.items, it.key)
}

func (s *openSet) again(it *item) {
	if it.class&polled != 0 {
		it.state = deferred
		s.polls = append(s.polls, it)
		s.queuePolls()
		return
	}
	it.state = ready
	s.queue.push(it)
}

// goLive queues what the fold left open, oldest first.
func (s *openSet) goLive() {
	s.live = true
	for _, it := range slices.SortedFunc(maps.Values(s.items), byPosition) {
		if it.state == ready {
			s.again(it)
		}
	}
}

func byPosition(a, b *item) int {
	return cmp.Or(cmp.Compare(a.position, b.position), cmp.Compare(a.key, b.key))
}

func clone(e *eventstore.Recorded) *eventstore.Recorded {
	c, room := *e, slices.Concat(e.Data, e.Meta)
	data := len(e.Data)
	c.Data, c.Meta = room[:data:data], room[data:]
	return &c
}

// pointer is open work as the checkpoint has it.
type pointer struct {
	Key      string              `json:"key"`
	Tag      string              `json:"tag,omitempty"`
	Stream   string              `json:"stream"`
	Revision int64               `json:"revision"`
	Position eventstore.Position `json:"position"`
	Next     int64               `json:"next,omitempty"`
	Parked   bool                `json:"parked,omitempty"`
	Polled   bool                `json:"polled,omitempty"`
}

// lastEvent names the last event that was folded, so that a checkpoint is not
// used with another log.
type lastEvent struct {
	Stream   string    `json:"stream"`
	Revision int64     `json:"revision"`
	ID       uuid.UUID `json:"id"`
}

// pointers are in no order.
func (s *openSet) pointers() []pointer {
	ps := make([]pointer, 0, len(s.items))
	for _, it := range s.items {
		if it.closed { // a worker still has it, but no later event would close it again
			continue
		}
		ps = append(ps, pointer{
			Key: it.key, Tag: it.tag, Stream: it.stream, Revision: it.revision, Position: it.position,
			Next: it.next, Parked: it.state == parked || it.parkNext, Polled: it.class&polled != 0,
		})
	}
	return ps
}

func newOpenSet(ps []pointer) *openSet {
	s := &openSet{items: make(map[string]*item, len(ps))}
	for _, p := range ps {
		it := &item{key: p.Key, tag: p.Tag, stream: p.Stream, revision: p.Revision, position: p.Position, next: p.Next}
		if p.Parked {
			it.state = parked
			s.idle++
		} else if p.Polled {
			s.classify(it, polled)
		}
		s.items[p.Key] = it
	}
	return s
}
