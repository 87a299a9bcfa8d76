package runs

import (
	"bytes"
	"sort"

	"github.com/amends-ledger/amends/internal/storage/runs/hashsort"
)

// layer is a part of what waits in memory to be written: a table, or a batch.
type layer interface {
	get(k Key) (value []byte, removed, ok bool)
	take(g Group) source // the entries of a group, in order
	scan() source        // all, in order
	len() int
	groups() int // that are looked up together, about
	bytes() int
}

// Batch is entries of one group that one goroutine gathers while nobody waits.
type Batch struct {
	values
	slots []slot
}

// NewBatch makes room for about so many entries.
func NewBatch(entries int) *Batch { return &Batch{slots: make([]slot, 0, entries)} }

// Add adds an entry whose value is head and value, each key at most once. Nothing of it
// is kept by reference.
func (b *Batch) Add(k Key, head, value []byte, removed bool) {
	b.slots = append(b.slots, slot{k, b.add(head, value, removed)})
}

// Len is how many entries there are.
func (b *Batch) Len() int { return len(b.slots) }

// CopyTo puts the entries into a table.
func (b *Batch) CopyTo(t *Table) {
	for i := range b.slots {
		value, removed := b.at(b.slots[i].place)
		t.Put(b.slots[i].key, value, removed)
	}
}

// Sort puts the entries in order. spread is as package hashsort wants it.
func (b *Batch) Sort(spread func(*Key) uint64) {
	b.slots = hashsort.Sort(b.slots, func(s *slot) uint64 { return spread(&s.key) }, compareSlots)
}

// from is the place of the first entry whose key does not begin before p.
func (b *Batch) from(p []byte) int {
	return sort.Search(len(b.slots), func(i int) bool { return bytes.Compare(b.slots[i].key[:], p) >= 0 })
}

func (b *Batch) get(k Key) (value []byte, removed, ok bool) {
	i := b.from(k[:])
	if i == len(b.slots) || b.slots[i].key != k {
		return nil, false, false
	}
	value, removed = b.at(b.slots[i].place)
	return value, removed, true
}

func (b *Batch) take(g Group) source {
	rest := b.slots[b.from(g[:]):]
	n := sort.Search(len(rest), func(i int) bool { return rest[i].key.Group() != g })
	return &list{values: b.values, slots: rest[:n]}
}

func (b *Batch) scan() source { return &list{values: b.values, slots: b.slots} }
func (b *Batch) len() int     { return len(b.slots) }
func (b *Batch) groups() int  { return 1 }
func (b *Batch) bytes() int   { return b.size + len(b.slots)*(keySize+8) }

// list gives entries in the order of its slots.
type list struct {
	values
	slots []slot
	entry Entry
}

func (l *list) next() (*Entry, error) {
	if len(l.slots) == 0 {
		return nil, nil
	}
	l.entry.Key = l.slots[0].key
	l.entry.Value, l.entry.Removed = l.at(l.slots[0].place)
	l.slots = l.slots[1:]
	return &l.entry, nil
}

func compare(a, b *Key) int { return bytes.Compare(a[:], b[:]) }

func compareSlots(a, b slot) int { return bytes.Compare(a.key[:], b.key[:]) }
