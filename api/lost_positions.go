package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/storage/epochs"
)

// A restored log gives the positions of its lost events to new ones, and nobody knows how many
// were lost. A position after a restore therefore needs evidence that it is from the new history:
// the caller's epoch, the ID of its event, or this server's record of having returned it.

const (
	// firstEpoch stands in the Ledger-Epoch header for the epoch "" of a ledger that was never restored.
	firstEpoch = "0"
	// currentEpoch is sent by a caller that has just read its position from this server.
	currentEpoch = "current"
	// lostReach is how long after a restore, beyond the length of its gap, the log may still be
	// reusing lost positions. Later positions need no evidence.
	lostReach = 30 * 24 * time.Hour
)

// resumer is one caller on one route.
type resumer struct {
	name  string // of its record
	epoch string // from the Ledger-Epoch header
}

func resumerOf(c *call, route string) resumer {
	p := &c.principal
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{string(p.Role), p.Merchant, p.Subject, c.merchant, route}))
	return resumer{fmt.Sprintf("reader-%x", sum[:12]), c.epoch}
}

// readerRecord is what a resumer has received since the latest restore.
type readerRecord struct {
	Epoch string `json:"epoch"`
	// Returned has the positions with which its last response ended. Callers may share a token, so
	// having read past the restore does not vouch for other positions.
	Returned [2]eventstore.Position `json:"returned"`
	// Resumed says that it came back with one of them. From then on, every later position is its own.
	Resumed bool `json:"resumed,omitempty"`
}

// restores knows the log's epochs, which do not change while a server runs, and its readers.
type restores struct {
	store  eventstore.Store
	keeper func(name string) follow.Keeper // nil: records are only in memory

	reading sync.Mutex
	read    bool
	all     epochs.List

	mu      sync.Mutex
	records map[string]readerRecord
	unsaved map[string]bool
}

func (r *restores) list(ctx context.Context) (_ epochs.List, err error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if !r.read {
		r.all, err = epochs.Locate(ctx, r.store)
		r.read = err == nil
	}
	return r.all, err
}

// record prefers the stored record, which another node may have written. An unreadable one is
// none: the caller is then asked for evidence.
func (r *restores) record(name string) readerRecord {
	r.mu.Lock()
	record, unsaved := r.records[name], r.unsaved[name]
	r.mu.Unlock()
	if unsaved || record.Resumed || r.keeper == nil {
		return record
	}
	var stored readerRecord
	if b, err := r.keeper(name).Load(); err != nil || json.Unmarshal(b, &stored) != nil {
		return record
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.unsaved[name] {
		r.records[name] = stored
	}
	return r.records[name]
}

// change changes a record of the current epoch in memory.
func (r *restores) change(all epochs.List, name string, change func(*readerRecord)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	was := r.records[name]
	record := was
	if record.Epoch != all.Current().ID {
		record = readerRecord{Epoch: all.Current().ID}
	}
	if change(&record); record != was {
		r.records[name], r.unsaved[name] = record, true
	}
}

// returned notes that a response may end at these positions.
func (r *restores) returned(all epochs.List, name string, at, or eventstore.Position) {
	if len(all) == 0 || name == "" {
		return
	}
	r.change(all, name, func(record *readerRecord) {
		if !record.Resumed {
			record.Returned = [2]eventstore.Position{at, or}
		}
	})
}

// saveReader stores a record that has changed. Without it the caller only has to resume from further back.
func (s *Server) saveReader(name string) {
	r := s.restores
	r.mu.Lock()
	record, unsaved := r.records[name], r.unsaved[name]
	delete(r.unsaved, name)
	r.mu.Unlock()
	if !unsaved || r.keeper == nil {
		return
	}
	b, err := json.Marshal(record)
	if err == nil {
		err = r.keeper(name).Save(b)
	}
	if err != nil {
		s.o.Log.Warn("api: cannot save a reader's position", "error", err)
	}
}

// returned is restores.returned for a response that is complete.
func (s *Server) returned(ctx context.Context, name string, at, or eventstore.Position) error {
	all, err := s.restores.list(ctx)
	if err == nil && len(all) > 0 && name != "" {
		s.restores.record(name)
		s.restores.returned(all, name, at, or)
		s.saveReader(name)
	}
	return err
}

// resume resolves the position that a caller continues from, and refuses one that a restore has lost.
// resolve is givenPosition.exact or bound.
func (s *Server) resume(ctx context.Context, who resumer, g givenPosition, resolve func(givenPosition) (eventstore.Position, error)) (eventstore.Position, error) {
	at, err := resolve(g)
	p, _ := errors.AsType[*problem](err)
	if g.at == 0 || err != nil && (p == nil || p.Code == "POSITION_MOVED") {
		return at, err
	}
	all, failed := s.restores.list(ctx)
	if failed != nil {
		return 0, failed
	}
	if err != nil {
		at = g.at
	}
	loss, after := all.LastLoss(at)
	if !after {
		return at, err
	}
	if who.epoch != "" && who.epoch != currentEpoch {
		if first, lost := all.FirstLoss(who.epoch); lost && at > first.Common {
			return 0, positionLost(g.at, first)
		}
	}
	if who.epoch != "" {
		return at, err
	}
	record := s.restores.record(who.name)
	first, outdated := all.FirstLoss(record.Epoch)
	if outdated = outdated && at > first.Common; outdated {
		loss = first
	}
	switch {
	case err != nil || at > g.tail:
		return 0, positionLost(g.at, loss)
	case g.identified:
		s.restores.change(all, who.name, func(*readerRecord) {})
	case !outdated && record.Resumed && at >= min(record.Returned[0], record.Returned[1]):
	case !outdated && slices.Contains(record.Returned[:], at):
		_, lostLater := all.FirstLoss(loss.ID)
		s.restores.change(all, who.name, func(r *readerRecord) { r.Returned, r.Resumed = [2]eventstore.Position{at, at}, !lostLater })
	default:
		if beyond, err := s.beyondLoss(ctx, all, at); err != nil || beyond {
			return at, err
		}
		return 0, positionLost(g.at, loss)
	}
	s.saveReader(who.name)
	return at, nil
}

// beyondLoss tells whether an event is so much newer than the last restore that no lost event had its position.
func (s *Server) beyondLoss(ctx context.Context, all epochs.List, at eventstore.Position) (bool, error) {
	loss, _ := all.LastLoss(at)
	e, err := eventstore.EventAt(ctx, s.o.Store, at)
	if err != nil || e.RecordedAt.Sub(loss.StartedAt) <= lostReach || loss.Common == 0 {
		return false, err
	}
	common, err := eventstore.EventAt(ctx, s.o.Store, loss.Common)
	return err == nil && e.RecordedAt.Sub(loss.StartedAt)-lostReach > loss.StartedAt.Sub(common.RecordedAt), err
}

func positionLost(at eventstore.Position, loss epochs.Epoch) *problem {
	p := newProblem(http.StatusConflict, "POSITION_LOST",
		fmt.Sprintf("the ledger was restored at %s, and position %d may belong to an event that was lost; the last common position is %d",
			loss.StartedAt.UTC().Format(time.RFC3339), at, loss.Common),
		fmt.Sprintf("discard what you received after position %d and resume from there; if you read the position after the restore, send its event's ID with it", loss.Common))
	common := int64(loss.Common)
	p.LastCommonPosition = &common
	return p
}

// epochHeader is the value of Ledger-Epoch in responses.
func epochHeader(all epochs.List) string { return cmp.Or(all.Current().ID, firstEpoch) }
