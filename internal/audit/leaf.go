package audit

import (
	"crypto/sha256"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/amends-ledger/amends/eventstore"
)

// LeafHash is the RFC 6962 hash of an event: SHA-256(0x00 ‖ canonical envelope).
func LeafHash(e *eventstore.Recorded) tlog.Hash {
	var h leafHasher
	return h.hash(e)
}

// leafHasher keeps the room for an envelope.
type leafHasher struct{ buf []byte }

func (h *leafHasher) hash(e *eventstore.Recorded) tlog.Hash {
	h.buf = append(h.buf[:0], 0)
	h.buf = eventstore.AppendEnvelope(h.buf, *e)
	return sha256.Sum256(h.buf)
}

// fold is the root of a full subtree of hashes, whose number is a power of two. It
// overwrites them.
func fold(hashes []tlog.Hash) tlog.Hash {
	for n := len(hashes); n > 1; n /= 2 {
		for i := range n / 2 {
			hashes[i] = tlog.NodeHash(hashes[2*i], hashes[2*i+1])
		}
	}
	return hashes[0]
}
