package continuous

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/backup/fileset"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/clock/backoff"
	"github.com/amends-ledger/amends/internal/eventlog/consumer"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/storage/bucket"
	"github.com/amends-ledger/amends/internal/storage/rowlog"
)

const (
	// maxBackoff is the longest pause after failures, in intervals.
	maxBackoff = 8
	// uploadGap is the least time between two uploads, in which payments gather to share one. It is
	// also Cloudflare R2's limit on writes to one object.
	uploadGap = time.Second
	// fullBatch is how many waiting payments end that gap, so that it does not limit throughput.
	// It leaves room for those that arrive during the upload.
	fullBatch = consumer.MaxYielded / 4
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
	Files []fileset.Item
}

// Options say what a Shipper backs up.
type Options struct {
	Store     eventstore.Store
	Pin       func(context.Context) (Pinned, error)
	Databases func() ([]Database, error)
	// Copy returns a consistent copy of a database.
	Copy func(context.Context, Database) fileset.Item
	// Owner identifies this copy of the ledger. Only its owner continues a series.
	Owner string
	// IsCopy, if not nil, reports whether an owner is this ledger in another place, without a restore.
	IsCopy func(owner string) bool
	// Resumed, if not zero, lets a ledger that was restored and resumed take over from a series that
	// has not changed since then. TakeOver names a series that it may take over from if it has its events.
	Resumed  time.Time
	TakeOver string
	// Reserved and RestoredWriter are Origin.Reserved and Origin.Writer.
	Reserved, RestoredWriter string
	// UploadsFirst is recorded in every restore point.
	UploadsFirst Guarantee
	// Series stores the name of the series across restarts.
	Series follow.Keeper
	// Report receives the status after every attempt of Run.
	Report func(Status)
	// Expected is what the destination must hold, until somebody confirms it.
	Expected Expectation
	// ClockDoubts is nil if the clock is always trusted.
	ClockDoubts func() Doubts

	Interval time.Duration // between uploads
	Keep     time.Duration // how long a restore point is retained
	Clock    clock.Clock
	Log      *slog.Logger

	// ReplacesSandbox lets the ledger take over the backup of the sandbox that it was.
	ReplacesSandbox bool
}

// Status is the progress of a Shipper.
type Status struct {
	Running   bool
	Complete  bool      // this process has seen the backup complete
	At        time.Time // when it last was; until then, when Run started
	Position  eventstore.Position
	Events    int64
	Uploaded  int64 // bytes
	Failures  int64
	Versioned bool  // the bucket keeps overwritten and deleted objects
	Err       error // of the last attempt
}

// Shipper uploads the changes of a ledger.
type Shipper struct {
	archive *Archive
	o       Options

	mu        sync.Mutex // held during an upload
	session   *session   // nil: the next upload reads the head first
	databases map[string]*database
	abandoned string // a series that must not be continued
	expected  Expectation

	unusedSince map[string]time.Time // only Maintain uses it
	lastGap     string               // likewise

	wanted, full chan struct{} // see Hurry
	waiting      atomic.Int64  // calls of Hurry since the last upload began

	statusMu sync.Mutex
	status   Status
}

// NewShipper makes no request.
func NewShipper(a *Archive, o Options) *Shipper {
	return &Shipper{archive: a, o: o, expected: o.Expected, databases: map[string]*database{}, wanted: make(chan struct{}, 1), full: make(chan struct{}, 1)}
}

// Hurry asks Run for an upload, for which one more payment waits.
func (s *Shipper) Hurry() {
	signal := s.wanted
	if s.waiting.Add(1) == fullBatch {
		signal = s.full
	}
	select {
	case signal <- struct{}{}:
	default:
	}
}

// pause waits until an upload is due or wanted, and reports whether ctx has ended.
func (s *Shipper) pause(ctx context.Context, due, dueByClock, earliest time.Time) (ended bool) {
	timer := time.NewTimer(clock.Recheck(s.o.Clock, time.Until(due)))
	defer timer.Stop()
	for {
		select {
		case <-s.wanted:
			if earliest.Before(due) {
				due = earliest
			}
			timer.Reset(clock.Recheck(s.o.Clock, time.Until(due)))
			continue
		case <-s.full:
		case <-timer.C:
			if time.Now().Before(due) && !clock.MovedTo(s.o.Clock, dueByClock) {
				timer.Reset(clock.Recheck(s.o.Clock, time.Until(due)))
				continue
			}
		case <-ctx.Done():
		}
		select {
		case <-s.wanted: // this upload serves them too
		default:
		}
		s.waiting.Store(0)
		return ctx.Err() != nil
	}
}

// Status never waits for an upload.
func (s *Shipper) Status() Status {
	s.statusMu.Lock()
	defer s.statusMu.Unlock()
	status := s.status
	status.Uploaded, status.Versioned = s.archive.uploaded.Load(), bucket.Versioned(s.archive.bucket)
	return status
}

func (s *Shipper) updateStatus(change func(*Status)) {
	s.statusMu.Lock()
	defer s.statusMu.Unlock()
	change(&s.status)
}

// Run uploads until ctx ends, and then once more. Failures are logged and retried. After a
// *ReplacedError it only waits for ctx.
func (s *Shipper) Run(ctx context.Context) error {
	s.updateStatus(func(st *Status) { st.Running, st.Complete, st.At = true, false, s.o.Clock.Now() })
	defer s.updateStatus(func(st *Status) { st.Running = false })
	var maintenance sync.WaitGroup
	maintained := s.o.Clock.Now()
	maintenance.Go(func() {
		for clock.Pause(ctx, s.o.Clock, maintained, maintainEvery) == nil {
			maintained = s.o.Clock.Now()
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
	var earliest time.Time
	for pause, last := s.o.Interval, false; ; {
		started, before := time.Now(), s.archive.uploaded.Load()
		startedByClock := s.o.Clock.Now()
		err := s.Sync(work)
		if _, replaced := errors.AsType[*ReplacedError](err); replaced {
			s.o.Report(s.Status())
			<-ctx.Done()
			break
		}
		if err != nil || s.archive.uploaded.Load() != before {
			earliest = time.Now().Add(uploadGap)
		}
		switch {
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
		last = s.pause(ctx, started.Add(pause), startedByClock.Add(pause), earliest)
	}
	maintenance.Wait()
	return errors.Join(ctx.Err(), s.Close())
}

// Sync uploads what has changed, as a new restore point. It fails with a *ReplacedError unless this
// server is the writer. If nothing has changed, it writes nothing.
func (s *Shipper) Sync(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, err := s.uploadAsWriter(ctx)
	if errors.Is(err, errTakenOver) || errors.Is(err, rowlog.ErrReset) {
		s.session = nil
		at, err = s.uploadAsWriter(ctx)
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

func (s *Shipper) uploadAsWriter(ctx context.Context) (time.Time, error) {
	at, err := s.upload(ctx)
	if err == nil && s.o.Clock.Now().Sub(s.session.checked).Abs() >= writerEvery {
		idle := !s.session.checked.IsZero() // else commit has just checked the head
		if err = s.checkWriter(ctx); err == nil && idle {
			err = s.checkHead(ctx, s.session.head)
		}
	}
	return at, err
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
