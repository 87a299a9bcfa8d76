// Package commandid derives a command's ID from its idempotency key, so that its sender can know it too.
package commandid

import (
	"crypto/sha1" // of UUIDs, where nothing depends on its strength

	"github.com/google/uuid"
)

// Space is the UUID namespace of command IDs.
var Space = uuid.MustParse("b7f0c2f4-93a5-4a0e-8d43-6f1f4a0c9e11")

// Of returns the UUID, version 5, of a stream and a key. It overwrites buf, which may be nil, and returns it
// for the next call.
func Of(buf []byte, stream, key string) (id uuid.UUID, _ []byte) {
	buf = append(append(append(append(buf[:0], Space[:]...), stream...), 0), key...)
	sum := sha1.Sum(buf)
	copy(id[:], sum[:])
	id[6] = id[6]&0x0f | 5<<4
	id[8] = id[8]&0x3f | 0x80
	return id, buf
}
