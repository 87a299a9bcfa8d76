package offsite

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/amends-ledger/amends/backup"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/follow"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/storage/backoff"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

const (
	// maxBackoff is the longest pause after failures, in intervals.
	maxBackoff = 8
	// finalTimeout limits the last upload at shutdown.
	finalTimeout = 5 * time.Second
	// maintainEvery is how often objects are merged and expired.
	maintainEvery = 5 * time.Minute
)

// Database is a SQLite database of the ledger.
type Database struct {
	Name, Path string // relative to the data directory, and complete
	Tables     rowlog.Options
	Personal   bool // overwritten rows are erasures, which must leave the backup
}

// Pinned is the ledger at one position of its log.
type Pinned struct {
	Position   eventstore.Position
	Events     int64
	Checkpoint []byte
	// Files are all backed-up files but the log and the databases. One is not read again while its
	// Tag stays the same.
	Files []backup.Item
}

// Options say what a Shipper backs up. All are required.
type Options struct {
	Store     eventstore.Store
	Pin       func(context.Context) (Pinned, error)
	Databases func() ([]Database, error)
	// Copy returns a consistent copy of a database.
	Copy func(context.Context, Database) backup.Item
	// Owner identifies this copy of the ledger. Only its owner continues a series.
	Owner string
	// Series stores the name of the series across restarts.
	Series follow.Keeper
	// Report receives the status after every attempt of Run.
	Report func(Status)

	Interval time.Duration // between uploads
	Keep     time.Duration // how long a restore point is retained
	Now      func() time.Time
	Log      *slog.Logger
}

// Status is the progress of a Shipper.
type Status struct {
	Running  bool
	Complete bool      // this process has seen the backup complete
	At       time.Time // when it last was; until then, when Run started
	Position eventstore.Position
	Events   int64
	Uploaded int64 // bytes
	Failures int64
	Err      error // of the last attempt
}

// Shipper uploads the changes of a ledger.
type Shipper struct {
	archive *Archive
	o       Options

	mu        sync.Mutex // held during an upload
	session   *session   // nil: the next upload reads the head first
	databases map[string]*database
	abandoned string // a series that must not be continued

	unusedSince map[string]time.Time // only Maintain uses it

	statusMu sync.Mutex
	status   Status
}

// NewShipper makes no request.
func NewShipper(a *Archive, o Options) *Shipper {
	return &Shipper{archive: a, o: o, databases: map[string]*database{}}
}

// Status never waits for an upload.
func (s *Shipper) Status() Status {
	s.statusMu.Lock()
	defer s.statusMu.Unlock()
	status := s.status
	status.Uploaded = s.archive.uploaded.Load()
	return status
}

func (s *Shipper) updateStatus(change func(*Status)) {
	s.statusMu.Lock()
	defer s.statusMu.Unlock()
	change(&s.status)
}

// Run uploads until ctx ends, and then once more. Failures are logged and retried: they never
// stop the ledger.
func (s *Shipper) Run(ctx context.Context) error {
	s.updateStatus(func(st *Status) { st.Running, st.Complete, st.At = true, false, s.o.Now() })
	defer s.updateStatus(func(st *Status) { st.Running = false })
	var maintenance sync.WaitGroup
	maintenance.Go(func() {
		for clock.Sleep(ctx, maintainEvery) == nil {
			if err := s.Maintain(ctx); err != nil && ctx.Err() == nil {
				s.updateStatus(func(st *Status) { st.Failures++ })
				s.o.Log.Warn("backup: maintenance failed; retrying", "to", s.archive.String(), "error", err)
			}
		}
	})
	// An upload in flight may finish: cancelling it would only make the final one repeat it.
	work, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	context.AfterFunc(ctx, func() { time.AfterFunc(finalTimeout, cancel) })
	for pause, last := s.o.Interval, false; ; {
		started := time.Now()
		switch err := s.Sync(work); {
		case err != nil && pause == s.o.Interval:
			s.o.Log.Error("backup: upload failed; retrying", "to", s.archive.String(), "error", err)
			fallthrough
		case err != nil:
			pause, started = backoff.Next(pause, s.o.Interval, maxBackoff*s.o.Interval), time.Now()
		case pause != s.o.Interval:
			s.o.Log.Info("backup: uploads resumed", "to", s.archive.String())
			pause = s.o.Interval
		}
		s.o.Report(s.Status())
		if last {
			break
		}
		last = clock.Sleep(ctx, pause-time.Since(started)) != nil
	}
	maintenance.Wait()
	return errors.Join(ctx.Err(), s.Close())
}

// Sync uploads what has changed, as a new restore point. If nothing has, it makes no request.
func (s *Shipper) Sync(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, err := s.upload(ctx)
	if errors.Is(err, errTakenOver) || errors.Is(err, rowlog.ErrReset) {
		s.session = nil
		at, err = s.upload(ctx)
	}
	if err != nil {
		s.session = nil // the head may or may not have been written
		s.updateStatus(func(st *Status) { st.Failures, st.Err = st.Failures+1, err })
		return err
	}
	p := s.session.head.Point
	s.updateStatus(func(st *Status) {
		st.Complete, st.At, st.Position, st.Events, st.Err = true, at, p.Position, p.Events, nil
	})
	return nil
}

// Close closes the databases. The next Sync opens them again.
func (s *Shipper) Close() (err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, db := range s.databases {
		err = errors.Join(err, db.changes.Close())
		delete(s.databases, name)
	}
	s.session = nil
	return err
}
