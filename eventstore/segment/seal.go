package segment

import (
	"errors"
	"fmt"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// errUnsealed is a seal that a full disk did not take.
var errUnsealed = errors.New("seal")

// sealIdle writes a seal if there is something to seal. A disk that is too full
// for that does no harm: the slot that may be torn now is the one that is written
// next time, and the other one is as good as it was.
func (w *writer) sealIdle() error {
	if w.log.Err() != nil || w.sealed() >= w.tail {
		return nil
	}
	err := w.seal()
	if errors.Is(err, errUnsealed) {
		return fmt.Errorf("%w: %w", eventstore.ErrFull, err)
	}
	if err != nil {
		w.log.poison(err)
	}
	return nil
}

// sealAsked writes a seal if a request wants one.
func (w *writer) sealAsked() {
	for _, r := range w.reqs {
		if r.seal {
			r.sealErr = w.sealIdle()
		}
	}
}

func (w *writer) sealed() uint64 { return max(w.seals[0], w.seals[1]) }

// seal writes down, apart from the frames, that everything so far is durable.
// Should the last frame rot, the seal proves that it was there: without it, the
// damage would look like an interrupted commit and be cut off. There are two
// slots and the older one is overwritten, so that a crash here spoils at most
// that one.
func (w *writer) seal() error {
	if w.sealed() >= w.tail {
		return nil
	}
	slot := 0
	if w.seals[1] < w.seals[0] {
		slot = 1
	}
	hdr := w.seg.file
	if _, err := w.file.WriteAt(encodeSeal(hdr, w.tail), hdr.offsetOf(firstSeal+slot)); err != nil {
		if vfs.IsFull(err) {
			return fmt.Errorf("%w %s: %w", errUnsealed, w.seg.name, err)
		}
		return fmt.Errorf("seal %s: %w", w.seg.name, err)
	}
	if err := w.file.Sync(); err != nil {
		return fmt.Errorf("seal %s: %w", w.seg.name, err)
	}
	w.seals[slot] = w.tail
	return nil
}
