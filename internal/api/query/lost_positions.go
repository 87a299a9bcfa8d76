package query

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/api/route"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
)

// A restored log gives the positions of its lost events to new ones, and nobody knows how many
// were lost. A position after a restore therefore needs evidence that it is from the new history:
// the caller's epoch, the ID of its event, or this server's record of having returned it.

const (
	// FirstEpoch stands in the Ledger-Epoch header for the epoch "" of a ledger that was never restored.
	FirstEpoch = "0"
	// CurrentEpoch is sent by a caller that has just read its position from this server.
	CurrentEpoch = "current"
	// LostReach is how long after a restore, beyond the length of its gap, the log may still be
	// reusing lost positions. Later positions need no evidence.
	LostReach = 30 * 24 * time.Hour
)

// Resumer is one caller on one route.
type Resumer struct {
	Name  string // of its record
	Epoch string // from the Ledger-Epoch header
}

// ResumerOf identifies a caller on a route.
func ResumerOf(c *route.Call, route string) Resumer {
	p := &c.Principal
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", []string{string(p.Role), p.Merchant, p.Subject, c.Merchant, route}))
	return Resumer{fmt.Sprintf("reader-%x", sum[:12]), c.Epoch}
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

// Restores knows the log's epochs, which do not change while a server runs, and its readers.
type Restores struct {
	store  eventstore.Store
	log    *slog.Logger
	keeper func(name string) follow.Keeper // nil: records are only in memory

	reading sync.Mutex
	read    bool
	all     epochs.List

	saving sync.Mutex // a Keeper takes one writer at a time

	mu      sync.Mutex
	records map[string]readerRecord
	unsaved map[string]bool
}

// NewRestores returns the Restores of a log. keeper may be nil.
func NewRestores(store eventstore.Store, keeper func(name string) follow.Keeper, log *slog.Logger) *Restores {
	return &Restores{store: store, keeper: keeper, log: log, records: map[string]readerRecord{}, unsaved: map[string]bool{}}
}

// List returns the log's epochs.
func (r *Restores) List(ctx context.Context) (_ epochs.List, err error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if !r.read {
		r.all, err = epochs.ForConsumers(ctx, r.store)
		r.read = err == nil
	}
	return r.all, err
}

// Record prefers the stored record, which another node may have written. An unreadable one is
// none: the caller is then asked for evidence.
func (r *Restores) Record(name string) readerRecord {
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
func (r *Restores) change(all epochs.List, name string, change func(*readerRecord)) {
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

// Returned notes that a response may end at these positions.
func (r *Restores) Returned(all epochs.List, name string, at, or eventstore.Position) {
	if len(all.Affecting(min(at, or))) == 0 || name == "" {
		return
	}
	r.change(all, name, func(record *readerRecord) {
		if !record.Resumed {
			record.Returned = [2]eventstore.Position{at, or}
		}
	})
}

// SaveReader stores a record that has changed. Without it the caller only has to resume from further back.
func (s *Reader) SaveReader(name string) {
	r := s.Restores
	r.saving.Lock()
	defer r.saving.Unlock()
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
		r.log.Warn("api: cannot save a reader's position", "error", err)
	}
}

// NoteReturned is restores.returned for a response that is complete.
func (s *Reader) NoteReturned(ctx context.Context, name string, at, or eventstore.Position) error {
	all, err := s.Restores.List(ctx)
	if err == nil && len(all) > 0 && name != "" {
		s.Restores.Record(name)
		s.Restores.Returned(all, name, at, or)
		s.SaveReader(name)
	}
	return err
}

// resume resolves the position that a caller continues from, and refuses one that a restore has lost.
// resolve is givenPosition.exact or bound.
func (s *Reader) resume(ctx context.Context, who Resumer, g givenPosition, resolve func(givenPosition) (eventstore.Position, error)) (eventstore.Position, error) {
	at, err := resolve(g)
	p, _ := errors.AsType[*route.Problem](err)
	if g.Position == 0 || err != nil && (p == nil || p.Code == "POSITION_MOVED") {
		return at, err
	}
	all, failed := s.Restores.List(ctx)
	if failed != nil {
		return 0, failed
	}
	if err != nil {
		at = g.Position
	}
	all = all.Affecting(g.Position)
	loss, after := all.LastLoss(at)
	if !after {
		return at, err
	}
	if who.Epoch != "" && who.Epoch != CurrentEpoch {
		if first, lost := all.FirstLoss(who.Epoch); lost && at > first.Common {
			return 0, positionLost(g.Position, first)
		}
	}
	if who.Epoch != "" {
		return at, err
	}
	record := s.Restores.Record(who.Name)
	first, outdated := all.FirstLoss(record.Epoch)
	if outdated = outdated && at > first.Common; outdated {
		loss = first
	}
	switch {
	case err != nil || at > g.Tail:
		return 0, positionLost(g.Position, loss)
	case g.Identified:
		s.Restores.change(all, who.Name, func(*readerRecord) {})
	case !outdated && record.Resumed && at >= min(record.Returned[0], record.Returned[1]):
	case !outdated && slices.Contains(record.Returned[:], at):
		_, lostLater := all.FirstLoss(loss.ID)
		s.Restores.change(all, who.Name, func(r *readerRecord) { r.Returned, r.Resumed = [2]eventstore.Position{at, at}, !lostLater })
	default:
		if beyond, err := s.beyondLoss(ctx, all, at); err != nil || beyond {
			return at, err
		}
		return 0, positionLost(g.Position, loss)
	}
	s.SaveReader(who.Name)
	return at, nil
}

// beyondLoss tells whether an event is so much newer than the last restore that no lost event had its position.
func (s *Reader) beyondLoss(ctx context.Context, all epochs.List, at eventstore.Position) (bool, error) {
	if all[0].WentLive() { // its reach is known exactly, and does not expire
		return false, nil
	}
	loss, _ := all.LastLoss(at)
	e, err := eventstore.EventAt(ctx, s.Store, at)
	if err != nil || e.RecordedAt.Sub(loss.StartedAt) <= LostReach || loss.Common == 0 {
		return false, err
	}
	common, err := eventstore.EventAt(ctx, s.Store, loss.Common)
	return err == nil && e.RecordedAt.Sub(loss.StartedAt)-LostReach > loss.StartedAt.Sub(common.RecordedAt), err
}

func positionLost(at eventstore.Position, loss epochs.Epoch) *route.Problem {
	p := route.NewProblem(http.StatusConflict, "POSITION_LOST",
		fmt.Sprintf("the ledger was restored at %s, and position %d may belong to an event that was lost; the last common position is %d",
			loss.StartedAt.UTC().Format(time.RFC3339), at, loss.Common),
		// Going back to the common position is not enough for a table: a lost event may have overwritten an older row.
		"empty your copy and start again, with a full export or from position 0; if you read the position since then, send its event's ID with it")
	if loss.WentLive() {
		p.Detail = fmt.Sprintf("the ledger went live at %s, and position %d may be from the sandbox; the last common position is %d",
			loss.StartedAt.UTC().Format(time.RFC3339), at, loss.Common)
	}
	common := int64(loss.Common)
	p.LastCommonPosition = &common
	return p
}

// EpochHeader is the value of Ledger-Epoch in responses.
func EpochHeader(all epochs.List) string { return cmp.Or(all.Current().ID, FirstEpoch) }
