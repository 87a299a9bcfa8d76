package domain

import (
	"iter"
	"sync"
)

// Keeping is what changed of a merchant's records between two moments, as it was at
// the second. Another goroutine may write it down while events are applied to the
// merchant: Apply writes down at once what it is about to change.
type Keeping struct {
	number uint32 // of the moment

	mu    sync.Mutex // everything below, and resident.kept and open of what is marked
	marks []mark
	early []Kept // what Apply wrote
}

// Kept is a record as it is to be kept.
type Kept struct {
	ColdKey
	Data    []byte
	Open    bool // with the snapshot: it can't be missing from memory
	WasOpen bool // the last time: it is not any more, unless Open
}

// mark is a record that is not kept as it is now.
type mark struct {
	ColdKey
	record
}

// Mark notes, after e was applied, what of the records it may have changed. They do
// not leave memory until they are kept.
func (m *Merchant) Mark(e Event) {
	_, addsAccount := e.(PayoutClaimed)
	if no := e.spec().payout; no != "" && !addsAccount {
		if p := m.Payouts[no]; p != nil && p.marked == m.moment+1 && p.IsOpen() && p.Promise == nil {
			return // so are its order and its customer, which can't have been missing
		}
	}
	var room [4]ColdKey
	for _, k := range m.AppendAffected(room[:0], e) {
		if r := m.find(k); r != nil && r.at().marked != m.moment+1 { // one that is not in memory is as it was
			r.at().marked = m.moment + 1
			m.marks = append(m.marks, mark{k, r})
		}
	}
}

// Marked is how many records changed since the last Keep.
func (m *Merchant) Marked() int { return len(m.marks) }

// Keep begins to keep what is marked, as it is now. All of it is to be kept together,
// with the core of now; then EndKeep says that it is. If that fails, the state must be
// folded again. There is no other Keep before EndKeep.
func (m *Merchant) Keep() *Keeping {
	m.moment++
	m.keeping = &Keeping{number: m.moment, marks: m.marks}
	m.marks = m.spare
	m.spare = nil
	return m.keeping
}

// EndKeep says that everything is kept that was marked when Keep was called. What did
// not change since then may leave memory.
func (m *Merchant) EndKeep() {
	if last := m.keeping.marks; len(last) >= cap(last)/4 { // or less room will do
		clear(last)
		m.spare = last[:0]
	}
	m.keeping = nil
}

// isKept says whether the record is kept as it is now.
func (m *Merchant) isKept(r *resident) bool {
	if m.keeping != nil {
		return r.marked < m.keeping.number
	}
	return r.marked <= m.moment
}

// All writes the records down, once. Data is good until the next one.
func (k *Keeping) All() iter.Seq[Kept] {
	return func(yield func(Kept) bool) {
		var room []byte
		for i := range k.marks {
			k.mu.Lock()
			kept, ok := k.write(room[:0], &k.marks[i])
			k.mu.Unlock()
			if !ok {
				continue
			}
			room = kept.Data
			if !yield(kept) {
				return
			}
		}
		for _, kept := range k.early { // there will be no more
			if !yield(kept) {
				return
			}
		}
	}
}

// Records is how many there are.
func (k *Keeping) Records() int { return len(k.marks) }

// write writes a record down behind b, unless it is already.
func (k *Keeping) write(b []byte, c *mark) (kept Kept, ok bool) {
	at := c.at()
	if at.kept == k.number {
		return Kept{}, false
	}
	kept = Kept{ColdKey: c.ColdKey, Data: packRecord(b, c.Kind, c.record), Open: c.isOpen(), WasOpen: at.open}
	at.kept, at.open = k.number, kept.Open
	return kept, true
}

// before writes down what e is about to change.
func (k *Keeping) before(m *Merchant, e Event) {
	var room [4]ColdKey
	for _, key := range m.AppendAffected(room[:0], e) {
		r := m.find(key)
		if r == nil || r.at().marked != k.number {
			continue
		}
		k.mu.Lock()
		if kept, ok := k.write(nil, &mark{key, r}); ok {
			k.early = append(k.early, kept)
		}
		k.mu.Unlock()
	}
}
