package audit

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"strconv"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// stream is where a stream stands: its last revision, and the command whose events
// are being read.
type stream struct {
	revision int64
	command  uuid.UUID
	next     int // event of the command, from 0
	left     int
}

// commands checks I2 and the first half of I8, for all streams.
type commands struct {
	fail    func(e *eventstore.Recorded, i Invariant, format string, args ...any)
	streams map[string]*stream
	used    sketch
	again   map[uuid.UUID]bool // ids that the sketch knew: used twice, or mistaken
	index   *KeyIndex          // nil: none to compare with
	sums    sums
}

func (c *commands) add(e *eventstore.Recorded) {
	s := c.streams[e.Stream]
	if s == nil {
		s = &stream{revision: -1}
		c.streams[e.Stream] = s
	}
	if e.Revision != s.revision+1 {
		c.fail(e, I8, "revision %d follows revision %d", e.Revision, s.revision)
	}
	s.revision = e.Revision
	of, first := eventsOf(e.Meta)
	if !first {
		c.inside(e, s)
		return
	}
	if s.left > 0 {
		c.fail(e, I2, "a command starts while %d events of command %s are missing", s.left, s.command)
	}
	s.command, s.next, s.left = e.ID, 1, of-1
	if c.used.add(e.ID) {
		c.again[e.ID] = true
	}
	if c.index != nil && e.Position <= c.index.Position {
		key := c.sums.id(e.ID)
		c.sums.add(key, said{key: key, n: e.Revision})
	}
}

// inside takes an event that is not the first of its command.
func (c *commands) inside(e *eventstore.Recorded, s *stream) {
	if s.left == 0 {
		c.fail(e, I2, "the event belongs to no command")
		return
	}
	if want := (domain.Meta{ID: s.command}).EventID(s.next); e.ID != want {
		c.fail(e, I2, "event %s where %s of the same command was expected", e.ID, want)
	}
	s.next++
	s.left--
}

// end reports commands that the log breaks off.
func (c *commands) end() (open map[string]*stream) {
	for name, s := range c.streams {
		if s.left > 0 {
			if open == nil {
				open = map[string]*stream{}
			}
			open[name] = s
		}
	}
	return open
}

var eventsMember = []byte(`"events":`)

// eventsOf reads from an event's metadata how many events its command made; only
// the first of them says it. (See domain.FirstOfCommand.)
func eventsOf(meta []byte) (of int, first bool) {
	at := bytes.LastIndex(meta, eventsMember)
	if at < 0 {
		return 0, false
	}
	digits := meta[at+len(eventsMember):]
	n := 0
	for n < len(digits) && digits[n] >= '0' && digits[n] <= '9' {
		n++
	}
	of, err := strconv.Atoi(string(digits[:n]))
	return of, err == nil && of > 0
}

// sketch is a Bloom filter of command ids, in blocks of a cache line (Putze,
// Sanders, Singler: Cache-, Hash- and Space-Efficient Bloom Filters, 2007). With 16
// bits for each id, one in some thousand is taken for another; those are looked at
// again.
type sketch struct {
	seed   maphash.Seed
	blocks [][8]uint64
}

const (
	sketchBits   = 16 // for each event of the log
	sketchProbes = 6
)

func newSketch(events uint64) sketch {
	return sketch{maphash.MakeSeed(), make([][8]uint64, 1+events*sketchBits/512)}
}

// add tells whether id may have been added before.
func (s *sketch) add(id uuid.UUID) (known bool) {
	h := maphash.Bytes(s.seed, id[:])
	block := &s.blocks[h%uint64(len(s.blocks))]
	bits := maphash.Comparable(s.seed, h)
	known = true
	for range sketchProbes {
		word, bit := bits>>6&7, uint64(1)<<(bits&63)
		known = known && block[word]&bit != 0
		block[word] |= bit
		bits >>= 9
	}
	return known
}

// repeats finds among ids that may have been used twice those that were, by the
// first events of their commands, in the order of the log.
type repeats struct {
	ids        map[uuid.UUID]bool
	seen       map[uuid.UUID]use
	registered map[string]eventstore.Position // by merchants' streams
}

type use struct {
	key, fingerprint, stream string
	revision                 int64
	position                 eventstore.Position
}

var typeRegistered = domain.TypeName(domain.MerchantRegistered{})

// late tells whether a command was refused for a merchant that another node had just registered: the
// refusal was given to nobody, and the command decided in the merchant's stream.
func (r *repeats) late(a, b use) bool {
	if b.stream == domain.UnroutedStream {
		a, b = b, a
	}
	registered, ok := r.registered[b.stream]
	return ok && a.stream == domain.UnroutedStream && registered < a.position
}

// add tells what is wrong with the first event of a command, if its id was used
// before.
func (r *repeats) add(e *eventstore.Recorded) (wrong string) {
	if e.Type == typeRegistered {
		if r.registered == nil {
			r.registered = map[string]eventstore.Position{}
		}
		r.registered[e.Stream] = e.Position
	}
	if !r.ids[e.ID] {
		return ""
	}
	meta, _, err := domain.DecodeMeta(e.Meta)
	if err != nil {
		return ""
	}
	now := use{meta.Key, meta.Fingerprint, e.Stream, e.Revision, e.Position}
	before, ok := r.seen[e.ID]
	if !ok {
		r.seen[e.ID] = now
		return ""
	}
	if r.late(before, now) {
		return ""
	}
	if before.fingerprint != now.fingerprint {
		return fmt.Sprintf("key %q was used for another command, in %s revision %d", meta.Key, before.stream, before.revision)
	}
	return fmt.Sprintf("the command with key %q already exists, in %s revision %d", meta.Key, before.stream, before.revision)
}
