// Package lossguard detects that the log, the shared database or the data directory went back in time.
package lossguard

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
)

// The log, the shared database and the data directory can each be taken back in time on their own.
// The last two therefore store a Mark, which is compared with the log at the start and
// while the node runs; see Guard. rollback.Accept is the way out of every mismatch.

// SeeManual ends the advice for a mismatch.
const SeeManual = ": docs/operating/recover.md"

// The mismatches of a log with a mark.
var (
	ErrLogBehind = problem.Sentinel("the log has lost events", problem.ExitIntegrity, "LOG_BEHIND",
		"the lost events may include paid payouts, whose money would be spent again",
		"put the newest log back, or on a cluster wait a minute for a former leader to step down; if there is no newer log, stop all nodes and run amends history accept"+SeeManual)
	ErrDatabaseBehind = problem.Sentinel("the shared database has lost changes", problem.ExitIntegrity, "DATABASE_BEHIND",
		"erased personal data and revoked tokens may be back",
		"put the newest database back and restart; or stop all nodes and run amends history accept"+SeeManual)
	errDatabaseEpoch = problem.Sentinel("the shared database belongs to another epoch of the ledger", problem.ExitIntegrity, "DATABASE_OTHER_EPOCH",
		"a restored copy must not change the database of a ledger that may still be running",
		"check --store and --views; if this log replaces the ledger's, stop all nodes and run amends history accept"+SeeManual)
	ErrDirectoryEpoch = problem.Sentinel("the data directory belongs to another epoch of the ledger", problem.ExitIntegrity, "DIRECTORY_OTHER_EPOCH",
		"the ledger was restored since this node started",
		"stop this node and run amends history accept on it"+SeeManual)
	ErrOtherLedger = problem.Sentinel("the log belongs to another ledger", problem.ExitConflict, "OTHER_LEDGER",
		"the log, the shared database and the data directory must be those of one ledger", "check --home, --store and --views")
)

// File has the data directory's Mark.
const File = "history.json"

// Mark is what the data directory or the shared database has seen of the ledger. The zero
// value, which is what earlier releases have, fits every log.
type Mark struct {
	Ledger  string    `json:"ledger,omitempty"` // projections.Origin
	Epoch   string    `json:"epoch,omitempty"`
	Started time.Time `json:"epoch_started_at,omitzero"`
	Event   EventMark `json:"event,omitzero"` // the newest
	// Beat counts the checks of the shared database by all nodes. It grows without events, as
	// revoking a token writes none.
	Beat int64 `json:"beat,omitempty"`
	// Committed is set in the data directory if the database has confirmed Beat; see hasReached.
	Committed bool `json:"beat_committed,omitempty"`

	beatenHere bool // of the database's mark: its row has changed since it was inserted or loaded
}

// EventMark names an event. Its ID alone does not: a request that is retried after a loss gets the same one.
type EventMark struct {
	moves.Bookmark
	RecordedAt int64 `json:"recorded_at"` // Unix nanoseconds
}

func markOf(e *eventstore.Recorded) EventMark {
	if e.Position == 0 {
		return EventMark{}
	}
	return EventMark{moves.Mark(e), e.RecordedAt.UnixNano()}
}

// Find returns the mark with the event's current position, or ErrLogBehind. Both reads ask
// the store, never just a cache.
func (m EventMark) Find(ctx context.Context, store eventstore.Store) (EventMark, error) {
	if m.Stream == "" {
		return m, nil
	}
	e, err := eventstore.EventAt(ctx, store, m.Position)
	if err == nil && markOf(&e) == m {
		return m, nil
	}
	if err != nil && !errors.Is(err, eventstore.ErrPosition) {
		return m, err
	}
	for e, err := range store.ReadStream(ctx, m.Stream, m.Revision, eventstore.ReadOptions{}) { // the log may have moved
		if err != nil {
			return m, err
		}
		if e.ID == m.ID && e.RecordedAt.UnixNano() == m.RecordedAt {
			return markOf(&e), nil
		}
		break
	}
	return m, m.missing()
}

// findInPlace is Find for an event that must not have moved.
func (m EventMark) findInPlace(ctx context.Context, store eventstore.Store) error {
	found, err := m.Find(ctx, store)
	if err == nil && found != m {
		return m.missing()
	}
	return err
}

func (m EventMark) missing() error {
	return fmt.Errorf("%w: event %s of %s, seen at position %d, is missing",
		ErrLogBehind, m.ID, time.Unix(0, m.RecordedAt).UTC().Format(time.RFC3339), m.Position)
}

// maxSpan is about how many events cost as much to read as another round trip.
const maxSpan = 32

// findAll returns ErrLogBehind unless the log has all marks. It overwrites the slice.
func findAll(ctx context.Context, store eventstore.Store, marks []EventMark) error {
	slices.SortFunc(marks, func(a, b EventMark) int { return cmp.Compare(a.Position, b.Position) })
	from, to := marks[0].Position, marks[len(marks)-1].Position
	if remote := RemoteEngine(store); remote != nil && from > 0 && store.Caps().Between(from, to) <= maxSpan {
		events, err := remote.Span(ctx, from, to)
		if errors.Is(err, eventstore.ErrUnavailable) { // find explains any other failure
			return err
		}
		for _, e := range events {
			marks = slices.DeleteFunc(marks, func(m EventMark) bool { return m == markOf(&e) })
		}
	}
	for _, m := range marks {
		if _, err := m.Find(ctx, store); err != nil {
			return err
		}
	}
	return nil
}

// Identify returns the ledger and the epoch of a log.
func Identify(ctx context.Context, store eventstore.Store) (log Mark, err error) {
	if log.Ledger, err = projections.Origin(ctx, store); err != nil {
		return log, err
	}
	all, err := epochs.Read(ctx, store)
	log.Epoch, log.Started = all.Current().ID, all.Current().StartedAt
	return log, err
}

// Compare returns why a log does not continue the mark. otherEpoch is the error for a log that
// was restored after it.
func (m Mark) Compare(ctx context.Context, store eventstore.Store, log Mark, otherEpoch error) error {
	switch {
	case m.Ledger == "":
		return nil
	case log.Ledger == "":
		return fmt.Errorf("%w: it is empty", ErrLogBehind)
	case m.Ledger != log.Ledger:
		return ErrOtherLedger
	case m.Epoch != log.Epoch && m.Started.After(log.Started):
		return fmt.Errorf("%w: it is from before the restore of %s", ErrLogBehind, m.Started.UTC().Format(time.RFC3339))
	case m.Epoch != log.Epoch:
		return fmt.Errorf("%w: the log was restored at %s", otherEpoch, log.Started.UTC().Format(time.RFC3339))
	}
	_, err := m.Event.Find(ctx, store)
	return err
}

// IsMismatch tells a mismatch of histories from a failure to check for one.
func IsMismatch(err error) bool {
	for _, mismatch := range []error{ErrLogBehind, ErrDatabaseBehind, errDatabaseEpoch, ErrDirectoryEpoch, ErrOtherLedger} {
		if errors.Is(err, mismatch) {
			return true
		}
	}
	return false
}

// LoadMark returns the zero Mark if none is stored.
func LoadMark(k follow.Keeper) (m Mark, err error) {
	b, err := k.Load()
	if err != nil || b == nil {
		return m, err
	}
	if err := json.Unmarshal(b, &m); err != nil {
		return m, &problem.Problem{
			Exit: problem.ExitIntegrity, Code: "HISTORY_DAMAGED", Message: File + " is corrupt: " + err.Error(),
			Why: "the file detects a rollback of the log or the shared database", Try: "delete it, if neither was restored: it is rebuilt from the log",
		}
	}
	return m, nil
}

// SaveMark stores a mark as readable JSON.
func SaveMark(k follow.Keeper, m Mark) error {
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	return k.Save(append(b, '\n'))
}

// RemoteEngine is the adapter of a log that servers keep, or nil.
func RemoteEngine(log eventstore.Store) remotelog.Engine {
	if l, ok := log.(interface{ Remote() remotelog.Engine }); ok {
		return l.Remote()
	}
	return nil
}
