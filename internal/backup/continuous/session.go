package continuous

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

var errTakenOver = errors.New("another process has written to this backup series")

// session is the state of a Shipper between reading the head and the next failure.
type session struct {
	id        uint64
	head      head // as it is stored
	log, data streamWriter
	files     map[string]fileState // as of the last upload
	folders   map[string]string    // hashes of those that the data stream has
	next      *snapshot            // uploaded, but not yet in the head
	erased    bool                 // since the newest snapshot was started
	checked   time.Time            // when the writer was last read; zero after a write
	dirty     bool                 // write a restore point even if nothing has changed
	active    bool                 // a restore point was written since the last Maintain
}

// connect continues the ledger's series, or starts a new one.
func (s *Shipper) connect(ctx context.Context) (*session, error) {
	marked, err := s.archive.checkOwner(ctx)
	ofSandbox := s.o.ReplacesSandbox && errors.Is(err, errOtherLedger)
	if ofSandbox {
		err = s.archive.checkKey(ctx)
	}
	if err != nil {
		return nil, err
	}
	confirmed, err := s.archive.has(ctx, confirmedObject)
	if err != nil {
		return nil, err
	}
	if !marked && !confirmed && s.expected != ExpectNothing {
		return nil, s.archive.unconfirmed()
	}
	h, err := s.claim(ctx, marked, ofSandbox, confirmed)
	if err == nil && (ofSandbox || !marked) { // from now on, no copy of the sandbox can write here
		err = s.archive.writeMarker(ctx)
	}
	if err == nil && confirmed {
		err = s.archive.bucket.Delete(ctx, confirmedObject)
	}
	if err == nil {
		err = s.archive.forgetMove(ctx)
	}
	if err != nil {
		return nil, err
	}
	s.expected = ExpectSeries
	n := &session{
		id: randomID(), head: h, erased: h.Erased,
		log: streamWriter{archive: s.archive, dir: h.logDir(), end: h.Log}, data: streamWriter{archive: s.archive, dir: h.dataDir(), end: h.Data},
	}
	if h.Point != nil {
		n.folders = h.Point.Folders
	}
	return n, nil
}

// ownSeries reads the head of the stored series, if this ledger continues its history.
func (s *Shipper) ownSeries(ctx context.Context) (h head, ok bool, err error) {
	name, err := s.o.Series.Load()
	if errors.Is(err, follow.ErrDamaged) {
		return h, false, nil
	}
	if err != nil || name == nil || string(name) == s.abandoned {
		return h, false, err
	}
	if h, err = s.archive.readHead(ctx, string(name)); unreadable(err) {
		s.o.Log.Warn("backup: cannot continue the series", "error", err)
		return h, false, nil
	}
	if err != nil || h.Owner != s.o.Owner {
		return h, false, err
	}
	if s.datedAhead(&h) {
		s.o.Log.Warn("backup: a fast clock has dated the series in the future; replacing it", "series", h.Series)
		return h, false, nil
	}
	if h.LogEnd == 0 {
		return h, true, nil
	}
	e, err := eventstore.EventAt(ctx, s.o.Store, h.LogEnd)
	if errors.Is(err, eventstore.ErrPosition) {
		return h, false, nil
	}
	return h, h.endsWith(e), err
}

func (s *Shipper) startSeries(ctx context.Context, marked, confirmed bool) (head, error) {
	others, err := s.archive.allSeries(ctx)
	if err == nil && !confirmed {
		err = s.checkOwnSeries(others)
	}
	if err != nil {
		return head{}, err
	}
	h := head{Series: newSeriesName(s.seriesDate(others)), Owner: s.o.Owner, Replaces: map[string]uint64{}}
	for _, other := range others {
		if !marked && errors.Is(other.Err, errKey) { // another ledger's backup that has lost its marker
			return h, other.Err
		}
		h.Replaces[other.Name] = other.head.Revision
	}
	if !marked {
		if err := s.archive.writeMarker(ctx); err != nil {
			return h, err
		}
	}
	// The head comes first, so that a series without one is known to be damaged, and a stored name
	// without a series to be lost.
	if err := s.archive.writeHead(ctx, &h); err != nil {
		return h, err
	}
	if err := s.o.Series.Save([]byte(h.Series)); err != nil {
		return h, fmt.Errorf("save the name of the backup series: %w", err)
	}
	s.o.Log.Info("backup: starting a new series with a full upload", "to", s.archive.String(), "series", h.Series)
	return h, nil
}

// checkHead returns errTakenOver unless the stored head is h. It undoes a late write of this session.
func (s *Shipper) checkHead(ctx context.Context, h head) error {
	stored, err := s.archive.readHead(ctx, h.Series)
	if err == nil && stored.Revision != h.Revision && stored.Session == s.session.id {
		return s.archive.putHead(ctx, &h)
	}
	if unreadable(err) || err == nil && stored.Revision != h.Revision {
		return errTakenOver
	}
	return err
}

// commit replaces the head. Not every server has conditional writes, so two processes can pass the
// check at once. Either head is then complete, and the loser notices at its next commit.
func (s *Shipper) commit(ctx context.Context, h head) error {
	if err := s.checkHead(ctx, s.session.head); err != nil {
		return err
	}
	h.Session = s.session.id
	if err := s.archive.writeHead(ctx, &h); err != nil {
		return err
	}
	s.session.head, s.session.checked = h, time.Time{}
	return nil
}
