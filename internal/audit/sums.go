package audit

import (
	"encoding/binary"
	"hash/maphash"

	"github.com/google/uuid"
)

// buckets is how many sums a comparison keeps: 128 KiB, whatever there is to
// compare.
const buckets = 1 << 14

// sums compare two sets that are too large to be kept: the hashes of one are added,
// those of the other taken away, in one of many buckets by their key. Equal sets
// leave zeros, and others, but for a chance in 2⁶⁴, do not. Then only what is in the
// buckets that differ has to be looked at one by one.
type sums struct {
	seed maphash.Seed
	sum  [buckets]uint64
	look [buckets]bool // also if its sum is zero
}

// said is what a set says of one of its keys.
type said struct {
	key  uint64
	what string
	n    int64
}

func (s *sums) text(key string) uint64  { return maphash.String(s.seed, key) }
func (s *sums) id(key uuid.UUID) uint64 { return maphash.Bytes(s.seed, key[:]) }

func (s *sums) add(key uint64, v said)  { s.sum[key%buckets] += maphash.Comparable(s.seed, v) }
func (s *sums) take(key uint64, v said) { s.sum[key%buckets] -= maphash.Comparable(s.seed, v) }
func (s *sums) lookAt(key uint64)       { s.look[key%buckets] = true }
func (s *sums) looksAt(key uint64) bool { return s.look[key%buckets] }
func (s *sums) hash(n int64, texts ...string) uint64 {
	var h maphash.Hash
	h.SetSeed(s.seed)
	var b [8]byte
	binary.BigEndian.PutUint64(b[:], uint64(n))
	h.Write(b[:])
	for _, t := range texts {
		h.WriteString(t)
		h.WriteByte(0)
	}
	return h.Sum64()
}

// differ tells whether any bucket must be looked at, and marks those that must.
func (s *sums) differ() (any bool) {
	for i := range s.sum {
		s.look[i] = s.look[i] || s.sum[i] != 0
		any = any || s.look[i]
	}
	return any
}
