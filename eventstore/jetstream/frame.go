package jetstream

import (
	"encoding/binary"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	// perMessage is how many positions each message has, and so the most events of one.
	perMessage = 1024
	lastPlace  = perMessage - 1
	// lengthBytes are before each envelope.
	lengthBytes = 4
	// headerRevisions says which events of its subject a message has.
	headerRevisions = "Amends-Revisions"
)

// frame is a message: some events of one stream that follow each other.
type frame struct {
	seq    uint64
	stream string
	first  int64 // revision
	events []eventstore.Envelope

	storedAt time.Time // by the server; zero if unknown
}

func (f *frame) last() int64 { return f.first + int64(len(f.events)) - 1 }

// position of event i of a message that has n.
func position(seq uint64, i, n int) eventstore.Position {
	return eventstore.Position(seq*perMessage + uint64(perMessage-n+i))
}

// endOf is the position of a message's last event, 0 for no message.
func endOf(seq uint64) eventstore.Position {
	if seq == 0 {
		return 0
	}
	return eventstore.Position(seq*perMessage + lastPlace)
}

// sequence is the message that has a position, 0 for none.
func sequence(p eventstore.Position) uint64 { return uint64(p) / perMessage }

func (f *frame) recorded(i int) eventstore.Recorded {
	return f.events[i].Recorded(position(f.seq, i, len(f.events)))
}

// appendRecord appends an event as messages have it.
func appendRecord(dst []byte, r eventstore.Recorded) []byte {
	at := len(dst)
	dst = eventstore.AppendEnvelope(append(dst, 0, 0, 0, 0), r)
	binary.BigEndian.PutUint32(dst[at:], uint32(len(dst)-at-lengthBytes))
	return dst
}

func revisions(first, last int64) string { return fmt.Sprintf("%d-%d", first, last) }

// parse reads a message. Whatever is not exactly what Append writes is ErrCorrupt.
func parse(seq uint64, stream, says string, data []byte) (*frame, error) {
	f := &frame{seq: seq, stream: stream}
	wrong := func(format string, a ...any) (*frame, error) {
		return nil, fmt.Errorf("message %d of %s: %s: %w", seq, stream, fmt.Sprintf(format, a...), eventstore.ErrCorrupt)
	}
	for len(data) > 0 {
		if len(data) < lengthBytes {
			return wrong("truncated frame")
		}
		n := binary.BigEndian.Uint32(data)
		data = data[lengthBytes:]
		if uint64(n) > uint64(len(data)) {
			return wrong("truncated frame")
		}
		e, err := eventstore.ParseEnvelope(data[:n])
		if err != nil {
			return wrong("%v", err)
		}
		data = data[n:]
		if len(f.events) == 0 {
			f.first = e.Revision
		}
		if string(e.Stream) != stream || e.Revision != f.first+int64(len(f.events)) {
			return wrong("unexpected revision %d of %s at index %d of a frame that starts at revision %d", e.Revision, e.Stream, len(f.events), f.first)
		}
		f.events = append(f.events, e)
	}
	if len(f.events) == 0 || len(f.events) > perMessage {
		return wrong("frame has %d events", len(f.events))
	}
	if want := revisions(f.first, f.last()); says != want {
		return wrong("header lists revisions %q, but the frame has %s", says, want)
	}
	return f, nil
}
