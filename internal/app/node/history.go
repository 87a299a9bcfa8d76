package node

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/storage/epochs"
	"github.com/amends-ledger/amends/internal/storage/moves"
	"github.com/amends-ledger/amends/internal/storage/safefile"
	"github.com/amends-ledger/amends/internal/vfs"
	"github.com/amends-ledger/amends/projections"
)

// The log, the shared database and the data directory can each be taken back in time on their own.
// The last two therefore store a historyMark, which is compared with the log at the start and
// while the node runs; see historyGuard. AcceptHistory is the way out of every mismatch.

const rollbackPage = ": docs/operating/recover.md"

var (
	errLogBehind = problem.Sentinel("the log has lost events", problem.ExitIntegrity, "LOG_BEHIND",
		"the lost events may include paid payouts, whose money would be spent again",
		"put the newest log back and restart; or stop all nodes and run amends history accept"+rollbackPage)
	errDatabaseBehind = problem.Sentinel("the shared database has lost changes", problem.ExitIntegrity, "DATABASE_BEHIND",
		"erased personal data and revoked tokens may be back",
		"put the newest database back and restart; or stop all nodes and run amends history accept"+rollbackPage)
	errDatabaseEpoch = problem.Sentinel("the shared database belongs to another epoch of the ledger", problem.ExitIntegrity, "DATABASE_OTHER_EPOCH",
		"a restored copy must not change the database of a ledger that may still be running",
		"check --store and --views; if this log replaces the ledger's, stop all nodes and run amends history accept"+rollbackPage)
	errDirectoryEpoch = problem.Sentinel("the data directory belongs to another epoch of the ledger", problem.ExitIntegrity, "DIRECTORY_OTHER_EPOCH",
		"the ledger was restored since this node started",
		"stop this node and run amends history accept on it"+rollbackPage)
	errOtherLedger = problem.Sentinel("the log belongs to another ledger", problem.ExitConflict, "OTHER_LEDGER",
		"the log, the shared database and the data directory must be those of one ledger", "check --home, --store and --views")
)

// historyFile has the data directory's historyMark.
const historyFile = "history.json"

// historyMark is what the data directory or the shared database has seen of the ledger. The zero
// value, which is what earlier releases have, fits every log.
type historyMark struct {
	Ledger  string    `json:"ledger,omitempty"` // projections.Origin
	Epoch   string    `json:"epoch,omitempty"`
	Started time.Time `json:"epoch_started_at,omitzero"`
	Event   eventMark `json:"event,omitzero"` // the newest
	// Beat counts the checks of the shared database by all nodes. It grows without events, as
	// revoking a token writes none.
	Beat int64 `json:"beat,omitempty"`
}

// eventMark names an event. Its ID alone does not: a request that is retried after a loss gets the same one.
type eventMark struct {
	moves.Bookmark
	RecordedAt int64 `json:"recorded_at"` // Unix nanoseconds
}

func markOf(e *eventstore.Recorded) eventMark {
	if e.Position == 0 {
		return eventMark{}
	}
	return eventMark{moves.Mark(e), e.RecordedAt.UnixNano()}
}

// find returns the mark with the event's current position, or errLogBehind. Neither read is
// served from a cache.
func (m eventMark) find(ctx context.Context, store eventstore.Store) (eventMark, error) {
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
	return m, fmt.Errorf("%w: event %s of %s, seen at position %d, is missing",
		errLogBehind, m.ID, time.Unix(0, m.RecordedAt).UTC().Format(time.RFC3339), m.Position)
}

// spanReader is a remote store that reads neighbouring events together, and from no cache.
type spanReader interface {
	Span(ctx context.Context, from, to eventstore.Position) ([]eventstore.Recorded, error)
}

// maxSpan is about how many events cost as much to read as another round trip.
const maxSpan = 32

// findAll returns errLogBehind unless the log has all marks. It overwrites the slice.
func findAll(ctx context.Context, store eventstore.Store, marks []eventMark) error {
	slices.SortFunc(marks, func(a, b eventMark) int { return cmp.Compare(a.Position, b.Position) })
	from, to := marks[0].Position, marks[len(marks)-1].Position
	if remote, ok := remoteEngine(store).(spanReader); ok && from > 0 && store.Caps().Between(from, to) <= maxSpan {
		events, err := remote.Span(ctx, from, to)
		if errors.Is(err, eventstore.ErrUnavailable) { // find explains any other failure
			return err
		}
		for _, e := range events {
			marks = slices.DeleteFunc(marks, func(m eventMark) bool { return m == markOf(&e) })
		}
	}
	for _, m := range marks {
		if _, err := m.find(ctx, store); err != nil {
			return err
		}
	}
	return nil
}

// identify returns the ledger and the epoch of a log.
func identify(ctx context.Context, store eventstore.Store) (log historyMark, err error) {
	if log.Ledger, err = projections.Origin(ctx, store); err != nil {
		return log, err
	}
	all, err := epochs.Read(ctx, store)
	log.Epoch, log.Started = all.Current().ID, all.Current().StartedAt
	return log, err
}

// compare returns why a log does not continue the mark. otherEpoch is the error for a log that
// was restored after it.
func (m historyMark) compare(ctx context.Context, store eventstore.Store, log historyMark, otherEpoch error) error {
	switch {
	case m.Ledger == "":
		return nil
	case log.Ledger == "":
		return fmt.Errorf("%w: it is empty", errLogBehind)
	case m.Ledger != log.Ledger:
		return errOtherLedger
	case m.Epoch != log.Epoch && m.Started.After(log.Started):
		return fmt.Errorf("%w: it is from before the restore of %s", errLogBehind, m.Started.UTC().Format(time.RFC3339))
	case m.Epoch != log.Epoch:
		return fmt.Errorf("%w: the log was restored at %s", otherEpoch, log.Started.UTC().Format(time.RFC3339))
	}
	_, err := m.Event.find(ctx, store)
	return err
}

// isMismatch tells a mismatch of histories from a failure to check for one.
func isMismatch(err error) bool {
	for _, mismatch := range []error{errLogBehind, errDatabaseBehind, errDatabaseEpoch, errDirectoryEpoch, errOtherLedger} {
		if errors.Is(err, mismatch) {
			return true
		}
	}
	return false
}

// plainFile is a follow.Keeper whose file people can read.
type plainFile string

// Load implements follow.Keeper.
func (f plainFile) Load() ([]byte, error) {
	b, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return b, err
}

// Save implements follow.Keeper.
func (f plainFile) Save(b []byte) error { return safefile.Write(vfs.OS, string(f), b) }

func (h Home) history() follow.Keeper { return plainFile(h.Path(historyFile)) }

func loadMark(k follow.Keeper) (m historyMark, err error) {
	b, err := k.Load()
	if err != nil || b == nil {
		return m, err
	}
	if err := json.Unmarshal(b, &m); err != nil {
		return m, &problem.Problem{
			Exit: problem.ExitIntegrity, Code: "HISTORY_DAMAGED", Message: historyFile + " is corrupt: " + err.Error(),
			Why: "the file detects a rollback of the log or the shared database", Try: "delete it, if neither was restored: it is rebuilt from the log",
		}
	}
	return m, nil
}

func saveMark(k follow.Keeper, m historyMark) error {
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	return k.Save(append(b, '\n'))
}

// StartEpoch starts an epoch in a log that was just restored, and records it in the data directory.
func (h Home) StartEpoch(ctx context.Context, store eventstore.Store, now time.Time) error {
	last, err := eventstore.Last(ctx, store)
	if err != nil {
		return err
	}
	if err := AppendEpoch(ctx, store, rand.Text(), domain.EpochRestored, &last, now); err != nil {
		return err
	}
	log, err := identify(ctx, store)
	if err != nil {
		return err
	}
	return saveMark(h.history(), log)
}

// AppendEpoch appends EpochStarted; common is the last event that survived. It bypasses the
// ledger, because a restore may lack the secrets that open one.
func AppendEpoch(ctx context.Context, store eventstore.Store, id string, cause domain.EpochCause, common *eventstore.Recorded, now time.Time) error {
	head, err := store.Head(ctx, domain.EpochStream)
	if err != nil {
		return err
	}
	meta := domain.Meta{Key: "epoch:" + id, Actor: domain.Actor{Role: domain.RolePlatform}, EffectiveAt: now.UTC()}
	s, err := domain.Encode(domain.EpochStarted{Epoch: id, Cause: cause, Common: int64(common.Position), CommonEvent: common.ID.String()}, meta, 0, 1)
	if err != nil {
		return err
	}
	e := eventstore.Event{
		ID: uuid.NewSHA1(uuid.NameSpaceOID, []byte(meta.Key)), Type: s.Type, Version: s.Version, RecordedAt: now.UTC().Round(0), Data: s.Data, Meta: s.Meta,
	}
	if _, err := store.Append(ctx, eventstore.Write{Stream: domain.EpochStream, Expect: eventstore.At(head), Events: []eventstore.Event{e}}); err != nil {
		return fmt.Errorf("start a new epoch: %w", err)
	}
	return nil
}

// CheckHistory returns the mismatch that would keep a node from starting. views is as of OpenShared.
func (h Home) CheckHistory(ctx context.Context, store eventstore.Store, views string) error {
	own, err := loadMark(h.history())
	if err != nil {
		return err
	}
	log, err := identify(ctx, store)
	if err != nil {
		return err
	}
	if err := own.compare(ctx, store, log, errDirectoryEpoch); err != nil {
		return err
	}
	if shares, err := h.Shares(); err != nil || !shares {
		return err
	}
	db, err := h.OpenShared(ctx, views)
	if err != nil {
		return err
	}
	shared, found, err := readDatabaseMark(ctx, db)
	if err == nil && found {
		err = checkDatabase(ctx, store, log, own, shared)
	}
	return errors.Join(err, db.Close())
}

// remoteEngine is the adapter of a log that servers keep, or nil.
func remoteEngine(log eventstore.Store) eventstore.Store {
	if l, ok := log.(interface{ Remote() eventstore.Store }); ok {
		return l.Remote()
	}
	return nil
}
