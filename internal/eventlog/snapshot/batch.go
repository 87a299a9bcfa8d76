package snapshot

import (
	"encoding/binary"

	"github.com/amends-ledger/amends/internal/storage/runs"
)

// Batch is what changed of the records of one state. One goroutine fills it, while
// nobody waits, and gives it to PutBatch.
type Batch struct {
	at      Place
	entries *runs.Batch
	head    []byte // room
}

// NewBatch makes room for about so many records of a stream's generation.
func NewBatch(stream string, generation uint64, records int) *Batch {
	return &Batch{at: PlaceOf(stream, generation), entries: runs.NewBatch(records + records/8 + 1)}
}

// Add adds a record, each at most once. Nothing of it is kept by reference.
func (b *Batch) Add(r *Record) {
	if r.Open {
		b.head = r.appendHead(b.head[:0])
		b.entries.Add(b.at.record(openClass, r.Kind, r.ID), b.head, r.Data, false)
		return
	}
	b.entries.Add(b.at.record(restClass, r.Kind, r.ID), nil, r.Data, false)
	if r.WasOpen {
		b.entries.Add(b.at.record(openClass, r.Kind, r.ID), nil, nil, true)
	}
}

// spread is a key's place among those of one stream.
func spread(k *runs.Key) uint64 {
	return uint64(k[0])<<62 | binary.BigEndian.Uint64(k[8:])>>2
}
