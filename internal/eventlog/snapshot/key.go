package snapshot

import (
	"crypto/sha256"
	"encoding/binary"

	"github.com/amends-ledger/amends/internal/storage/runs"
)

// class is the first byte of a key.
type class byte

const (
	coreClass class = 1            // of a stream: one entry
	openClass class = runs.Grouped // records that are loaded with it, by class and place
	restClass class = 3            // records that are looked up
)

// Place names the records of one generation of one stream.
type Place struct {
	hash  [16]byte
	since uint64 // the first flush that may have some of them
}

// PlaceOf is the place of a stream's generation.
func PlaceOf(stream string, generation uint64) Place {
	b := binary.LittleEndian.AppendUint64(make([]byte, 0, 128), generation)
	sum := sha256.Sum256(append(b, stream...))
	return Place{hash: [16]byte(sum[:])}
}

func coreKey(stream string) (k runs.Key) {
	sum := sha256.Sum256(append(append(make([]byte, 0, 128), byte(coreClass)), stream...))
	copy(k[:], sum[:])
	k[0] = byte(coreClass)
	return k
}

func (p Place) group(c class) (g runs.Group) {
	copy(g[:], p.hash[:])
	g[0] = byte(c)
	return g
}

// record is the key of a record; the length of kind tells where id begins.
func (p Place) record(c class, kind, id string) (k runs.Key) {
	b := append(make([]byte, 0, 128), p.hash[:]...)
	b = append(b, byte(c), byte(len(kind)))
	b = append(append(b, kind...), id...)
	sum := sha256.Sum256(b)
	g := p.group(c)
	copy(k[copy(k[:], g[:]):], sum[:])
	return k
}
