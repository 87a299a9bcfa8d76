package domain

import (
	"encoding/binary"
	"errors"
	"fmt"
)

// A part of a state is its core with some of its records: enough to fold the events that
// read and change no others. It has the form of snapshots, and their Shape.

// AppendRecord appends one record of the state behind b, for UnpackPart. ok is false where it is
// not in memory.
func (m *Merchant) AppendRecord(b []byte, k ColdKey) (_ []byte, ok bool) {
	r := m.find(k)
	if r == nil {
		return b, false
	}
	data := packRecord(nil, k.Kind, r)
	for _, s := range [...]string{k.Kind, k.ID} {
		b = append(binary.AppendUvarint(b, uint64(len(s))), s...)
	}
	return append(binary.AppendUvarint(b, uint64(len(data))), data...), true
}

// errPart: the bytes are not what AppendCore and AppendRecord wrote.
var errPart = errors.New("corrupt part in state snapshot")

// UnpackPart makes a state of a core and of records that stand behind each other.
func UnpackPart(core, records []byte) (*Merchant, error) {
	m, err := UnpackCore(core)
	if err != nil {
		return nil, err
	}
	for len(records) > 0 {
		var field [3][]byte
		for i := range field {
			n, size := binary.Uvarint(records)
			if size <= 0 || n > uint64(len(records)-size) {
				return nil, fmt.Errorf("merchant %s: %w", m.ID, errPart)
			}
			field[i], records = records[size:size+int(n)], records[size+int(n):]
		}
		if err := m.Recall(Cold{Kind: string(field[0]), ID: string(field[1]), Data: field[2]}); err != nil {
			return nil, err
		}
	}
	return m, nil
}
