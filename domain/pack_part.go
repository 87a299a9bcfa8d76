package domain

import "encoding/binary"

// A part of a state is its core with some of its records: enough to fold the events that
// read and change no others. It has the form of snapshots, and their Shape.

// AppendRecord appends one record of the state to b: its kind, ID and data, each after its length. ok is
// false where it is not in memory.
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
