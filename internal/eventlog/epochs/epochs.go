// Package epochs reads the restores that a log has been through.
//
// A restored log gives the positions of the events that it lost to new events. Each restore
// therefore appends an event that starts an epoch, and a position means something only together
// with the epoch in which it was read. A log that was never restored is in the epoch "".
package epochs

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// The stream and the type of domain.EpochStarted, which this layer cannot import.
const (
	stream    = "epochs"
	eventType = "EpochStarted"
)

// Headers that tell consumers of the latest restore.
const (
	Header       = "Ledger-Epoch"
	CommonHeader = "Ledger-Last-Common-Position"
)

// Epoch is the history of a ledger from one restore to the next.
type Epoch struct {
	ID        string
	Cause     string
	StartedAt time.Time
	Common    eventstore.Position // of the last event that survived
	// CommonEvent is the ID of that event.
	CommonEvent uuid.UUID
	// Lossless says that the log lost nothing: only the shared database was restored.
	Lossless bool
	// SandboxEnd is set if the epoch began with going live: it is the sandbox's last position.
	SandboxEnd eventstore.Position
}

// List has the epochs of a log, oldest first.
type List []Epoch

// Read lists the epochs of a log.
func Read(ctx context.Context, store eventstore.Store) (all List, err error) {
	for e, err := range store.ReadStream(ctx, stream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			return nil, fmt.Errorf("read the epochs of the log: %w", err)
		}
		if e.Type != eventType {
			continue
		}
		var data struct {
			Epoch  string              `json:"epoch"`
			Cause  string              `json:"cause"`
			Common eventstore.Position `json:"last_common_position"`
			Event  uuid.UUID           `json:"last_common_event"`
		}
		if err := json.Unmarshal(e.Data, &data); err != nil {
			return nil, fmt.Errorf("read the epoch at position %d: %w", e.Position, err)
		}
		all = append(all, Epoch{
			ID: data.Epoch, Cause: data.Cause, StartedAt: e.RecordedAt, Common: data.Common, CommonEvent: data.Event, Lossless: data.Cause == "database_restore",
		})
	}
	return all, nil
}

// Locate is Read for those who use Common. The stored value is a position of the log in which
// the epoch started; after a move to another engine, it takes a scan to translate.
func Locate(ctx context.Context, store eventstore.Store) (List, error) {
	all, err := Read(ctx, store)
	if err != nil {
		return nil, err
	}
	for i := range all {
		if all[i].Common, err = all[i].locate(ctx, store); err != nil {
			return nil, fmt.Errorf("find the last event before epoch %s: %w", all[i].ID, err)
		}
	}
	return all, nil
}

func (e Epoch) locate(ctx context.Context, store eventstore.Store) (eventstore.Position, error) {
	if e.Common == 0 {
		return 0, nil
	}
	rec, err := eventstore.EventAt(ctx, store, e.Common)
	if err == nil && rec.ID == e.CommonEvent || err != nil && !errors.Is(err, eventstore.ErrPosition) {
		return e.Common, err
	}
	for rec, err := range store.ReadAll(ctx, 0, eventstore.Filter{}, 0) {
		if err != nil || rec.ID == e.CommonEvent {
			return rec.Position, err
		}
	}
	return 0, fmt.Errorf("event %s is missing: %w", e.CommonEvent, eventstore.ErrCorrupt)
}

// Current is the latest epoch, or the zero Epoch.
func (l List) Current() Epoch {
	if len(l) == 0 {
		return Epoch{}
	}
	return l[len(l)-1]
}

// FirstLoss returns the first restore after the given epoch that may have lost events. An epoch
// that the log does not have was itself lost, so every restore counts.
func (l List) FirstLoss(after string) (Epoch, bool) {
	for _, e := range l[slices.IndexFunc(l, func(e Epoch) bool { return e.ID == after })+1:] {
		if !e.Lossless {
			return e, true
		}
	}
	return Epoch{}, false
}

// LastLoss returns the latest restore that may have lost an event at the given position.
func (l List) LastLoss(at eventstore.Position) (Epoch, bool) {
	for _, e := range slices.Backward(l) {
		if !e.Lossless && e.Common < at {
			return e, true
		}
	}
	return Epoch{}, false
}

// Announce sets the headers of a pushed message, if its event is newer than a restore.
func (l List) Announce(at eventstore.Position, set func(name, value string)) {
	if e, found := l.LastLoss(at); found {
		set(Header, e.ID)
		set(CommonHeader, strconv.FormatUint(uint64(e.Common), 10))
	}
}
