package fraud

import (
	"container/list"
	"slices"
	"time"
)

// mark is one payout, or what stands for it, in a series.
type mark struct {
	At     time.Time
	Payout string
	Who    string // account or merchant
	Amount int64
	Total  int64 // of its order
}

// series is what happened lately about one thing.
type series struct {
	Key   string
	Marks []mark
	Quiet time.Time // nothing is told before: it was told already
}

// memory has the series that were touched last.
type memory struct {
	max  int
	by   map[string]*list.Element
	last *list.List // the latest first
}

func newMemory(max int) *memory {
	return &memory{max: max, by: map[string]*list.Element{}, last: list.New()}
}

// add puts a mark behind the others of a series, and drops those that are too old.
func (m *memory) add(key string, k mark, within time.Duration) *series {
	s := m.get(key)
	if s == nil {
		s = &series{Key: key}
		m.by[key] = m.last.PushFront(s)
		if m.last.Len() > m.max {
			oldest := m.last.Back()
			delete(m.by, oldest.Value.(*series).Key)
			m.last.Remove(oldest)
		}
	}
	s.drop(k.At.Add(-within))
	if len(s.Marks) == maxMarks {
		s.Marks = append(s.Marks[:0], s.Marks[1:]...)
	}
	s.Marks = append(s.Marks, k)
	return s
}

// get is a series that is remembered, or nil.
func (m *memory) get(key string) *series {
	el := m.by[key]
	if el == nil {
		return nil
	}
	m.last.MoveToFront(el)
	return el.Value.(*series)
}

// markUnpaid remembers that a payout ended without paying.
func (m *memory) markUnpaid(payout string) { m.add(unpaidKey(payout), mark{}, 0) }

// dropUnpaid is for detectors that add up money paid. Others count requests, however they end.
func (m *memory) dropUnpaid(s *series) {
	s.Marks = slices.DeleteFunc(s.Marks, func(k mark) bool { return m.get(unpaidKey(k.Payout)) != nil })
}

// markVoided remembers that a payout was a test, which no detector counts.
func (m *memory) markVoided(payout string) {
	m.markUnpaid(payout)
	m.add(key("voided", payout), mark{}, 0)
}

func (m *memory) dropVoided(s *series) {
	s.Marks = slices.DeleteFunc(s.Marks, func(k mark) bool { return m.get(key("voided", k.Payout)) != nil })
}

func unpaidKey(payout string) string { return key("unpaid", payout) }

func (s *series) drop(before time.Time) {
	n := 0
	for n < len(s.Marks) && s.Marks[n].At.Before(before) {
		n++
	}
	s.Marks = append(s.Marks[:0], s.Marks[n:]...)
}

// tell says whether a hit is news, and keeps quiet about the same for as long as it lasts.
func (s *series) tell(at time.Time, within time.Duration) bool {
	if at.Before(s.Quiet) {
		return false
	}
	s.Quiet = at.Add(within)
	return true
}

func (s *series) payouts() []string {
	all := make([]string, len(s.Marks))
	for i := range s.Marks {
		all[i] = s.Marks[i].Payout
	}
	return all
}

func (s *series) sum() (minor int64) {
	for i := range s.Marks {
		minor += s.Marks[i].Amount
	}
	return minor
}

// whos is how many different accounts or merchants the marks name.
func (s *series) whos() int {
	seen := map[string]bool{}
	for i := range s.Marks {
		seen[s.Marks[i].Who] = true
	}
	return len(seen)
}
