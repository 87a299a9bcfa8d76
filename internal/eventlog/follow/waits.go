package follow

import (
	"container/heap"
	"slices"
	"time"
)

// waits is the work that is to be tried again, the earliest first: one timer is
// enough for all of it.
type waits []*item

func (w waits) Len() int           { return len(w) }
func (w waits) Less(i, j int) bool { return w[i].due.Before(w[j].due) }

func (w waits) Swap(i, j int) {
	w[i], w[j] = w[j], w[i]
	w[i].place, w[j].place = i, j
}

// Push implements heap.Interface.
func (w *waits) Push(x any) {
	it := x.(*item)
	it.place = len(*w)
	*w = append(*w, it)
}

// Pop implements heap.Interface.
func (w *waits) Pop() any {
	n := len(*w) - 1
	it := (*w)[n]
	(*w)[n] = nil
	*w = (*w)[:n]
	return it
}

// wait puts an item aside until due. It keeps no more of it than a pointer: what
// waits may be very much, and for long.
func (s *openSet) wait(it *item, due time.Time) {
	it.state, it.due = waiting, due
	it.event, it.memo = nil, nil
	heap.Push(&s.waits, it)
}

// stopWaiting takes an item that waits out of those that do.
func (s *openSet) stopWaiting(it *item) { heap.Remove(&s.waits, it.place) }

// ripenByClock queues what is due when a movable clock shows now, the earliest first.
func (s *openSet) ripenByClock(now time.Time) {
	var due []*item
	for _, it := range s.waits {
		if !it.dueByClock.After(now) {
			due = append(due, it)
		}
	}
	slices.SortFunc(due, func(a, b *item) int { return a.dueByClock.Compare(b.dueByClock) })
	for _, it := range due {
		s.stopWaiting(it)
		s.again(it)
	}
}

// ripen queues what is due.
func (s *openSet) ripen(now time.Time) {
	for len(s.waits) > 0 && !s.waits[0].due.After(now) {
		s.again(heap.Pop(&s.waits).(*item))
	}
}
