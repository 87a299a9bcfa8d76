package sim

import (
	"crypto/sha256"
	"fmt"
	"math/bits"

	"github.com/amends-ledger/amends/internal/audit"
)

// witness is what somebody outside keeps who looks at every checkpoint that a process
// shows: each must cover what was signed before, and have the root of the events that
// everybody was shown (I9).
type witness struct {
	leaves [][sha256.Size]byte // by position, from 1
	size   int64               // of the last checkpoint
}

// add takes in the next event's envelope.
func (t *witness) add(envelope []byte) {
	t.leaves = append(t.leaves, sha256.Sum256(append([]byte{0}, envelope...)))
}

// root is the Merkle tree hash of RFC 6962, section 2.1, written down as it is defined
// there. It shares nothing with package audit, which keeps most of the tree.
func root(leaves [][sha256.Size]byte) [sha256.Size]byte {
	switch len(leaves) {
	case 0:
		return sha256.Sum256(nil)
	case 1:
		return leaves[0]
	}
	k := 1 << (bits.Len(uint(len(leaves)-1)) - 1) // the largest power of two below
	left, right := root(leaves[:k]), root(leaves[k:])
	return sha256.Sum256(append(append([]byte{1}, left[:]...), right[:]...))
}

// checkWitness looks at the checkpoint that the process shows now. The observer has
// seen all that the log has.
func (w *world) checkWitness() {
	l, t := w.life, &w.observer.witness
	if l == nil || l.Node == nil {
		return
	}
	shown, ok := l.Checkpoints.Latest()
	if !ok {
		return
	}
	w.count(func(s *Stats) { s.Checkpoints++ })
	signed, err := w.key.Public.Checkpoint(shown.Signed)
	if err != nil {
		w.violate("I9", "a checkpoint over %d events that its own key does not open: %v", shown.Size, err)
	} else if wrong := t.wrong(shown, signed); wrong != "" {
		w.violate("I9", "%s", wrong)
	}
}

// wrong is what is wrong with a checkpoint and what is signed of it, "" if nothing is.
func (t *witness) wrong(shown, signed audit.Checkpoint) string {
	switch {
	case signed.Size != shown.Size || signed.Root != shown.Root:
		return fmt.Sprintf("a checkpoint says %d events and %v, what is signed %d and %v", shown.Size, shown.Root, signed.Size, signed.Root)
	case signed.Size < t.size:
		return fmt.Sprintf("a checkpoint over %d events comes after one over %d", signed.Size, t.size)
	case signed.Size > int64(len(t.leaves)):
		return fmt.Sprintf("a checkpoint over %d events, of which %d were shown", signed.Size, len(t.leaves))
	case signed.Root != root(t.leaves[:signed.Size]):
		return fmt.Sprintf("the checkpoint over %d events has another root than they have", signed.Size)
	}
	t.size = signed.Size
	return ""
}
