package continuous

import (
	"bufio"
	"context"
	"encoding/json"
	"time"
)

const (
	movedObject = "moved"
	// lastUploads is how long after a move the other nodes of a cluster may finish theirs. A later
	// restore point means that the destination is in use again.
	lastUploads = time.Minute
)

// Move says that a ledger has gone on without a destination, whose backup is therefore outdated.
type Move struct {
	To         string    `json:"to,omitempty"` // without credentials; "" if the backup was turned off
	LastActive time.Time `json:"last_active"`  // of the backup that was left
}

// Leave records that the ledger's backup continues at another address, or at none. It changes nothing
// unless owner is the writer, or from, which may be nil, shows that the writer is its predecessor.
func (a *Archive) Leave(ctx context.Context, to, owner string, from *Origin) error {
	marked, err := a.checkOwner(ctx)
	if err != nil {
		return err
	}
	if !marked { // its disk may not be mounted
		return a.unconfirmed()
	}
	w, lastActive, err := a.lastWriter(ctx)
	if err != nil {
		return err
	}
	succeeds := from != nil && (w.Series == from.Reserved || from.covers(w.Series, lastActive))
	if w.Series == "" || w.Owner != owner && !succeeds {
		return nil
	}
	text, err := json.Marshal(Move{To: to, LastActive: lastActive})
	if err != nil {
		return err
	}
	_, err = a.putBytes(ctx, movedObject, text)
	return err
}

// Moved returns nil unless the ledger has left this destination.
func (a *Archive) Moved(ctx context.Context) (*Move, error) {
	var m Move
	err := a.get(ctx, movedObject, func(r *bufio.Reader) error { return json.NewDecoder(r).Decode(&m) })
	if unreadable(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	_, lastActive, err := a.lastWriter(ctx)
	if err != nil || lastActive.Sub(m.LastActive) > lastUploads { // an earlier release leaves the object in place
		return nil, err
	}
	return &m, nil
}

// lastWriter returns the writer, and when its series last changed.
func (a *Archive) lastWriter(ctx context.Context) (writer, time.Time, error) {
	w, err := a.readWriter(ctx)
	if err == nil && w.Series == "" {
		w, err = a.inferWriter(ctx, "")
	}
	if err != nil || w.Series == "" {
		return w, time.Time{}, err
	}
	h, err := a.newestHead(ctx, w.Series)
	if err != nil && !unreadable(err) {
		return w, time.Time{}, err
	}
	h.Series = w.Series
	return w, h.lastActive(), nil
}

// forgetMove is for the writer, whose uploads show that the destination is in use.
func (a *Archive) forgetMove(ctx context.Context) error {
	moved, err := a.has(ctx, movedObject)
	if !moved {
		return err
	}
	return a.bucket.Delete(ctx, movedObject)
}
