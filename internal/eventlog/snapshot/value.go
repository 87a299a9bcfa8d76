package snapshot

import (
	"encoding/binary"
	"fmt"
	"time"

	"github.com/google/uuid"
)

// Snapshot is the state of a stream at a revision, without its records.
type Snapshot struct {
	// Generation tells the records that belong to it from those of an earlier
	// fold from the first event.
	Generation uint64
	Revision   int64
	EventID    uuid.UUID // of the event at Revision
	RecordedAt time.Time // of that event
	Open       int       // records that are loaded with it
	Rest       bool      // there are others
	Core       []byte    // opaque here
}

// Record is a part of a state that is kept by itself. Data is opaque here.
type Record struct {
	Kind, ID string // Kind has less than 256 bytes
	Data     []byte
	Open     bool // it is loaded with the snapshot; the others are looked up
	WasOpen  bool // at the last Put; so it has to be taken off that list, unless Open
}

const coreHeader = 8 + 8 + 16 + 8 + 8 + 1

func (s *Snapshot) encode() []byte {
	b := make([]byte, 0, coreHeader+len(s.Core))
	b = binary.LittleEndian.AppendUint64(b, s.Generation)
	b = binary.LittleEndian.AppendUint64(b, uint64(s.Revision))
	b = append(b, s.EventID[:]...)
	b = binary.LittleEndian.AppendUint64(b, uint64(s.RecordedAt.UnixNano()))
	b = binary.LittleEndian.AppendUint64(b, uint64(s.Open))
	rest := byte(0)
	if s.Rest {
		rest = 1
	}
	return append(append(b, rest), s.Core...)
}

func decodeSnapshot(b []byte) (s Snapshot, err error) {
	if len(b) < coreHeader {
		return s, fmt.Errorf("core of %d bytes: %w", len(b), ErrDamaged)
	}
	return Snapshot{
		Generation: binary.LittleEndian.Uint64(b),
		Revision:   int64(binary.LittleEndian.Uint64(b[8:])),
		EventID:    uuid.UUID(b[16:32]),
		RecordedAt: time.Unix(0, int64(binary.LittleEndian.Uint64(b[32:]))).UTC(),
		Open:       int(binary.LittleEndian.Uint64(b[40:])),
		Rest:       b[48] > 0,
		Core:       b[coreHeader:],
	}, nil
}

// appendHead writes what stands before the data of an open record: unlike the others
// it is found without its name.
func (r *Record) appendHead(b []byte) []byte {
	b = append(append(b, byte(len(r.Kind))), r.Kind...)
	return append(binary.AppendUvarint(b, uint64(len(r.ID))), r.ID...)
}

func decodeOpen(b []byte) (r Record, err error) {
	if len(b) > 0 && len(b) > int(b[0]) {
		end := 1 + int(b[0])
		r.Kind, b = string(b[1:end]), b[end:]
		if n, size := binary.Uvarint(b); size > 0 && n <= uint64(len(b)-size) {
			r.ID, r.Data = string(b[size:size+int(n)]), b[size+int(n):]
			r.Open, r.WasOpen = true, true
			return r, nil
		}
	}
	return r, fmt.Errorf("open record: %w", ErrDamaged)
}
