package runs

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
	"slices"

	"github.com/amends-ledger/amends/internal/storage/runs/hashsort"
)

// Table is what waits in memory to be written: the newest entry of each key. It is a
// hash table of our own, since nothing is ever taken out.
type Table struct {
	values
	slots []slot
	index []uint32        // by hash: 1 + the place in slots, 0 for none; see find. A power of two, at most two thirds in use
	open  map[Group][]Key // those that are looked up together
}

const minIndex = 256

// seed keeps others from choosing keys that meet in one place.
var seed = maphash.MakeSeed()

// newTable makes room for so many entries.
func newTable(entries int) *Table {
	size := minIndex
	for room(size) < entries {
		size *= 2
	}
	return &Table{slots: make([]slot, 0, room(size)), index: make([]uint32, size), open: map[Group][]Key{}}
}

// room is how many slots an index of a size is for.
func room(size int) int { return size / 3 * 2 }

// find is the slot of k; nil if there is none. at is where in the index it is, or would
// be, and tag what stands there above the slot's number: part of the hash, so that few
// slots are looked at in vain.
func (t *Table) find(k *Key) (s *slot, at int, tag uint32) {
	hash, mask := maphash.Bytes(seed, k[groupSize:]), uint32(len(t.index)-1)
	tag = uint32(hash>>32) &^ mask
	for at := uint32(hash) & mask; ; at = (at + 1) & mask {
		n := t.index[at]
		if n == 0 {
			return nil, int(at), tag
		}
		if n&^mask == tag {
			if s := &t.slots[n&mask-1]; s.key == *k {
				return s, int(at), tag
			}
		}
	}
}

// Put sets the value of k, or marks k as not there any more.
func (t *Table) Put(k Key, value []byte, removed bool) {
	s, at, tag := t.find(&k)
	if s == nil {
		if len(t.slots) == cap(t.slots) {
			t.grow()
			_, at, tag = t.find(&k)
		}
		t.slots = append(t.slots, slot{key: k})
		t.index[at] = tag | uint32(len(t.slots))
		s = &t.slots[len(t.slots)-1]
		if k[0] == Grouped {
			t.open[k.Group()] = append(t.open[k.Group()], k)
		}
	}
	s.place = t.add(nil, value, removed)
}

func (t *Table) grow() {
	t.index = make([]uint32, 2*len(t.index))
	t.slots = append(make([]slot, 0, room(len(t.index))), t.slots...)
	for i := range t.slots {
		_, at, tag := t.find(&t.slots[i].key)
		t.index[at] = tag | uint32(i+1)
	}
}

// get finds k. What it returns stays as it is, whatever is put later.
func (t *Table) get(k Key) (value []byte, removed, ok bool) {
	s, _, _ := t.find(&k)
	if s == nil {
		return nil, false, false
	}
	value, removed = t.at(s.place)
	return value, removed, true
}

// slotBytes is a slot with its part of the index.
const slotBytes = keySize + 8 + 8

// BytesOf is about what an entry takes in memory whose value has so many bytes.
func BytesOf(value int) int { return slotBytes + 1 + value }

func (t *Table) bytes() int { return t.size + slotBytes*len(t.slots) }

func (t *Table) len() int { return len(t.slots) }

func (t *Table) groups() int { return len(t.open) }

// scan puts the entries in order. The table must not change any more.
func (t *Table) scan() source {
	// Keys begin with as many zeros as they like; what comes then is spread evenly.
	at, used := 0, t.used(0)
	if used == 0 {
		at, used = groupSize, t.used(groupSize)
	}
	zeros := bits.LeadingZeros64(used)
	spread := func(s *slot) uint64 { return binary.BigEndian.Uint64(s.key[at:]) << zeros }
	return &list{values: t.values, slots: hashsort.Sort(t.slots, spread, compareSlots)}
}

// used has the bits that are 1 in any key's eight bytes at at.
func (t *Table) used(at int) (used uint64) {
	for i := range t.slots {
		used |= binary.BigEndian.Uint64(t.slots[i].key[at:])
	}
	return used
}

// take gives the entries of a group, in order, as they are now.
func (t *Table) take(g Group) source {
	slots := make([]slot, len(t.open[g]))
	for i := range slots {
		s, _, _ := t.find(&t.open[g][i])
		slots[i] = *s
	}
	slices.SortFunc(slots, compareSlots)
	return &list{values: t.values.now(), slots: slots}
}
