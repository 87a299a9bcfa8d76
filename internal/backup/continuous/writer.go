package continuous

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/eventstore"
)

const (
	writerObject = "writer"
	// reservedOwner is no server's Options.Owner.
	reservedOwner = "reserved"
	// writerEvery is how soon an idle server learns that it was replaced.
	writerEvery = 5 * time.Second
)

// writer names the series of the one server that may pay.
//
// A successor writes it and then reads its predecessor's head. A server writes its head and then
// reads this object, before it pays. So one of the two always sees the other, without conditional
// writes, which not every bucket has.
type writer struct {
	Series   string `json:"series"`
	Owner    string `json:"owner"`
	Previous string `json:"previous,omitempty"` // the series that it took over from
}

// ReplacedError reports that the backup belongs to another copy of the ledger.
type ReplacedError struct {
	Series string
	Behind bool // this copy lacks events of the backup, so only a restore helps
}

func (e *ReplacedError) Error() string {
	return "another copy of this ledger writes the continuous backup, as series " + e.Series
}

// readWriter returns the zero writer if the backup has none that is readable.
func (a *Archive) readWriter(ctx context.Context) (w writer, err error) {
	err = a.get(ctx, writerObject, func(r *bufio.Reader) error { return json.NewDecoder(r).Decode(&w) })
	if unreadable(err) {
		return writer{}, nil
	}
	return w, err
}

func (a *Archive) writeWriter(ctx context.Context, w writer) error {
	text, err := json.Marshal(w)
	if err == nil {
		_, err = a.putBytes(ctx, writerObject, text)
	}
	return err
}

// Reserve stops the server that a ledger was restored from, before its successor runs. It fails with
// a *ReplacedError if that server has uploaded since. save must store Origin.Reserved durably.
func (a *Archive) Reserve(ctx context.Context, from Origin, now time.Time, save func(series string) error) error {
	w, err := a.readWriter(ctx)
	if err != nil || w.Series == "" || w.Series == from.Reserved {
		return err
	}
	last, err := a.newestHead(ctx, w.Series)
	if err != nil && !unreadable(err) {
		return err
	}
	last.Series = w.Series
	if !from.covers(w.Series, last.lastActive()) {
		return &ReplacedError{Series: w.Series, Behind: true}
	}
	if later := from.LastActive.Add(time.Second); now.Before(later) { // or another copy of the same point could follow it
		now = later
	}
	h := head{Series: newSeriesName(now), Owner: reservedOwner}
	if err := save(h.Series); err != nil {
		return err
	}
	if err := a.writeHead(ctx, &h); err != nil {
		return err
	}
	return a.writeWriter(ctx, writer{Series: h.Series, Owner: h.Owner, Previous: w.Series})
}

// Writer returns the series of the server that may pay; "" if the backup names none.
func (a *Archive) Writer(ctx context.Context) (string, error) {
	w, err := a.readWriter(ctx)
	return w.Series, err
}

// inferWriter finds the writer of a backup that does not name one, as those of older releases.
func (a *Archive) inferWriter(ctx context.Context, own string) (w writer, err error) {
	all, err := a.List(ctx)
	for _, s := range all {
		if !s.Replaced && s.Err == nil && (w.Series == "" || w.Series != own) {
			w = writer{Series: s.Name, Owner: s.head.Owner}
		}
	}
	return w, err
}

// claim makes this server the writer, and returns the head of its series.
func (s *Shipper) claim(ctx context.Context, marked, ofSandbox, confirmed bool) (head, error) {
	h, continues, err := s.ownSeries(ctx)
	if err != nil {
		return h, err
	}
	stored, err := s.archive.readWriter(ctx)
	w := stored
	if w.Series != "" && w.Series == s.o.Reserved {
		w = writer{Series: w.Previous, Owner: reservedOwner}
	}
	if err == nil && w.Series == "" {
		w, err = s.archive.inferWriter(ctx, h.Series)
	}
	if err != nil {
		return h, err
	}
	if ofSandbox { // its writer paid nothing
		w = writer{}
	}
	if !continues || w.Series != "" && w.Series != h.Series {
		if err := s.mayFollow(ctx, w.Series, w.Owner); err != nil {
			return h, err
		}
		if h, err = s.startSeries(ctx, marked, confirmed); err != nil {
			return h, err
		}
		w.Previous = w.Series
		if w.Owner == s.o.Owner {
			w.Previous = ""
		}
	}
	if w.Series, w.Owner = h.Series, h.Owner; w != stored {
		if err := s.archive.writeWriter(ctx, w); err != nil {
			return h, err
		}
	}
	if h.Point == nil { // the predecessor may have paid just before it could see the claim
		err = s.mayFollow(ctx, w.Previous, "")
	}
	return h, err
}

// mayFollow returns a *ReplacedError unless this ledger may take over from a series.
func (s *Shipper) mayFollow(ctx context.Context, series, owner string) error {
	if series == "" {
		return nil
	}
	h, err := s.archive.newestHead(ctx, series)
	if err != nil && !unreadable(err) {
		return err
	}
	h.Series = series
	restored := Origin{LastActive: s.o.Resumed, Writer: s.o.RestoredWriter}
	switch {
	case !s.o.Resumed.IsZero() && restored.covers(series, h.lastActive()):
		return nil
	case h.LogEnd == 0 && owner == s.o.Owner: // its own, empty or damaged
		return nil
	case h.LogEnd > 0 && (s.o.IsCopy == nil || !s.o.IsCopy(h.Owner)):
		if found, err := hasLastEvent(ctx, s.o.Store, h); found || err != nil {
			return err
		}
	}
	behind, err := s.archive.IsAheadOf(ctx, s.o.Store, series)
	if err != nil {
		return err
	}
	if series == s.o.TakeOver && !behind {
		return nil
	}
	return &ReplacedError{Series: series, Behind: behind}
}

// IsAheadOf reports whether a log lacks the last event of a series. One that has no restore point yet
// stands for those that a restore would use.
func (a *Archive) IsAheadOf(ctx context.Context, log eventstore.Store, series string) (bool, error) {
	h, err := a.newestHead(ctx, series)
	if err != nil && !unreadable(err) {
		return false, err
	}
	heads := []head{h}
	if h.Point == nil {
		all, err := a.List(ctx)
		if err != nil {
			return false, err
		}
		for _, s := range all {
			if !s.Replaced && s.Err == nil {
				heads = append(heads, s.head)
			}
		}
	}
	for _, h := range heads {
		if h.LogEnd == 0 {
			continue
		}
		if found, err := hasLastEvent(ctx, log, h); !found {
			return err == nil, err
		}
	}
	return false, nil
}

// hasLastEvent scans the log if it must: a move to another store changes positions.
func hasLastEvent(ctx context.Context, log eventstore.Store, h head) (bool, error) {
	e, err := eventstore.EventAt(ctx, log, h.LogEnd)
	if err == nil && h.endsWith(e) || err != nil && !errors.Is(err, eventstore.ErrPosition) {
		return err == nil, err
	}
	for e, err := range log.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil || h.endsWith(e) {
			return err == nil, err
		}
	}
	return false, nil
}

// checkWriter returns errTakenOver unless this server is still the writer.
func (s *Shipper) checkWriter(ctx context.Context) error {
	w, err := s.archive.readWriter(ctx)
	if err != nil {
		return err
	}
	if w.Series != s.session.head.Series {
		return errTakenOver
	}
	s.session.checked = s.o.Clock.Now()
	return nil
}

// expireReplaced deletes the series that this one replaced more than Keep ago: they hold personal
// data that erasures do not reach.
func (s *Shipper) expireReplaced(ctx context.Context, h head) error {
	limit := s.o.Clock.Now().Add(-s.o.Keep)
	if seriesStart(h.Series).After(limit) || !s.mayExpire() {
		return nil
	}
	all, err := s.archive.List(ctx)
	if err != nil {
		return err
	}
	for _, other := range all {
		if other.Name == h.Series && other.Replaced {
			return nil
		}
	}
	for _, other := range all {
		recent := other.Newest.After(limit) && !s.datedAhead(&other.head)
		if !other.Replaced || errors.Is(other.Err, errKey) || recent {
			continue
		}
		if err := s.archive.deleteAll(ctx, seriesDir+other.Name+"/"); err != nil {
			return fmt.Errorf("delete the replaced series %s: %w", other.Name, err)
		}
		s.o.Log.Info("backup: replaced series deleted", "series", other.Name)
	}
	return nil
}
