package audit

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	spoolBuffer = 64 << 10
	// spoolHeader is an event's position and the length of its envelope.
	spoolHeader = 8 + 4
)

// spool keeps events in a temporary file until their part is checked.
type spool struct {
	file *os.File // nil once it has failed or is closed
	out  *bufio.Writer
}

func newSpool() *spool {
	file, err := os.CreateTemp("", "amends-check-")
	if err != nil {
		return &spool{}
	}
	_ = os.Remove(file.Name()) // so that an interrupted check leaves nothing; on Windows, close does it
	return &spool{file: file, out: bufio.NewWriterSize(file, spoolBuffer)}
}

func (s *spool) add(e *eventstore.Recorded) {
	if s.file == nil {
		return
	}
	b := binary.BigEndian.AppendUint64(s.out.AvailableBuffer(), uint64(e.Position))
	b = binary.BigEndian.AppendUint32(b, uint32(eventstore.EnvelopeSize(e.Stream, &e.Event)))
	if _, err := s.out.Write(eventstore.AppendEnvelope(b, *e)); err != nil {
		s.close() // frees the disk for others
	}
}

// complete ends writing, and reports whether the file has all events.
func (s *spool) complete() bool { return s.file != nil && s.out.Flush() == nil }

// each visits the events in order. Their bytes are valid during the call.
func (s *spool) each(visit func(*eventstore.Recorded) error) error {
	if _, err := s.file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	in := bufio.NewReaderSize(s.file, spoolBuffer)
	var header [spoolHeader]byte
	var b []byte
	var e eventstore.Recorded
	for {
		_, err := io.ReadFull(in, header[:])
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		size := int(binary.BigEndian.Uint32(header[8:]))
		b = slices.Grow(b[:0], size)[:size]
		if _, err := io.ReadFull(in, b); err != nil {
			return err
		}
		envelope, err := eventstore.ParseEnvelope(b)
		if err != nil { // not wrapped: ErrCorrupt would blame the log
			return fmt.Errorf("temporary file %s: %s", s.file.Name(), err.Error())
		}
		e = envelope.Recorded(eventstore.Position(binary.BigEndian.Uint64(header[:])))
		if err := visit(&e); err != nil {
			return err
		}
	}
}

func (s *spool) close() {
	if s.file == nil {
		return
	}
	_ = s.file.Close() // its content is not needed any more
	_ = os.Remove(s.file.Name())
	s.file = nil
}
