package spool

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"

	"github.com/klauspost/compress/s2"

	"github.com/amends-ledger/amends/eventstore"
)

// file is a temporary file of compressed pages. One goroutine writes it, and any may read.
type file struct {
	data *os.File
	size int64
}

// extent is the location of a page in the file.
type extent struct {
	offset         int64
	size, checksum uint32
}

// createFile unlinks the file at once, so a crash leaves nothing behind.
func createFile(dir string) (*file, error) {
	data, err := os.CreateTemp(dir, "download-*.tmp")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(data.Name()); err != nil {
		return nil, errors.Join(err, data.Close())
	}
	return &file{data: data}, nil
}

// headerBytes precede each event's envelope: its position, and the envelope's length.
const headerBytes = 8 + 4

func appendEvent(b []byte, e eventstore.Recorded) []byte {
	b = binary.BigEndian.AppendUint64(b, uint64(e.Position))
	b = binary.BigEndian.AppendUint32(b, uint32(eventstore.EnvelopeSize(e.Stream, &e.Event)))
	return eventstore.AppendEnvelope(b, e)
}

// write appends events that appendEvent has encoded.
func (f *file) write(events []byte) (extent, error) {
	packed := s2.Encode(nil, events) //lint:ignore SA1019 the same codec as for snapshots
	at := extent{f.size, uint32(len(packed)), crc32.ChecksumIEEE(packed)}
	f.size += int64(len(packed))
	_, err := f.data.WriteAt(packed, at.offset)
	return at, err
}

func (f *file) read(at extent) ([]eventstore.Recorded, error) {
	packed := make([]byte, at.size)
	if _, err := f.data.ReadAt(packed, at.offset); err != nil {
		return nil, err
	}
	if crc32.ChecksumIEEE(packed) != at.checksum {
		return nil, fmt.Errorf("%s has a wrong checksum at offset %d", f.data.Name(), at.offset)
	}
	b, err := s2.Decode(nil, packed)
	if err != nil {
		return nil, err
	}
	events := make([]eventstore.Recorded, 0, pageEvents)
	for len(b) > 0 {
		position := eventstore.Position(binary.BigEndian.Uint64(b))
		end := headerBytes + binary.BigEndian.Uint32(b[8:])
		e, err := eventstore.ParseEnvelope(b[headerBytes:end])
		if err != nil {
			return nil, err
		}
		events = append(events, e.Recorded(position))
		b = b[end:]
	}
	return events, nil
}
