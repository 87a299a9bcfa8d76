package sim

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"time"

	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/workers"
	"github.com/amends-ledger/amends/sms"
)

// Env is everything outside of itself that a process of the product touches.
type Env struct {
	FS    vfs.FS       // the log, the key index, the snapshots and the cursors
	Clock ledger.Clock // the wall clock, which may jump
	// Confirmed names the last confirmation of the wall clock by an operator.
	Confirmed func() string
	Rand      func() uint64   // numbers by which files are told apart
	Net       Net             // between callers and the ledger
	Rail      rails.Rail      // what pays
	Jobs      workers.Queue   // by which workers hear of payments; nil: there are none
	Places    int             // for calls of the rail at once, with Jobs
	Occupied  bool            // one of them, as long as the process lives
	SMS       sms.Sender      // what texts
	Vault     *vault.Vault    // durable on its own, as SQLite files are
	Key       *audit.Key      // of the checkpoints
	Views     *projections.DB // derived; may be older than the log, or new
	Log       *slog.Logger
}

// Net is what every command passes on its way into the ledger, and whatever else
// of a process must come in the same order in every run of a seed. who and what
// together are one of a kind.
type Net interface {
	// Pass returns when what may go on.
	Pass(ctx context.Context, who, what string) error
	// Enter is Pass for a command that goes into the ledger, until goOut.
	Enter(ctx context.Context, who, what string) (goOut func(), err error)
	// Compare is Pass for the second step of a confirmation.
	Compare(what string) error
	// Look is Pass for who wants to see a merchant's state; seen is for afterwards.
	Look(ctx context.Context, who, merchant string) (seen func(context.Context) error, err error)
	// Read is Pass for who reads the next event of the log.
	Read(ctx context.Context, who string) error
}

// settings are how a process is configured: sizes so small that everything that
// has a bound meets it.
type settings struct {
	SegmentBytes     int64
	Mirror           bool
	Reserve          int64
	Foreground       bool // full files are finished by the writer
	SealAfter        time.Duration
	RingBytes        int
	MemEntries       int // of the key index
	SnapshotEvery    time.Duration
	CachedRecords    int
	SnapshotBytes    int // in memory
	Loops            int
	CachedMerchants  int
	IdleRecords      int
	RailWorkers      int
	CallTimeout      time.Duration
	AskFirst, AskMax time.Duration
	SendTries        int
	Gather           time.Duration // of the views
	ViewsStandStill  bool
}

func drawSettings(r *rand.Rand) settings {
	s := settings{
		SegmentBytes:    pick[int64](r, 4<<10, 16<<10, 64<<10, 1<<20),
		Mirror:          chance(r, 30),
		Reserve:         pick[int64](r, -1, 8<<10, 64<<10),
		Foreground:      chance(r, 30),
		SealAfter:       pick(r, 0, 0, 0, 20*time.Millisecond, 5*time.Second, -1),
		RingBytes:       pick(r, 4<<10, 64<<10, 0),
		MemEntries:      pick(r, 3, 16, 64, 0),
		SnapshotBytes:   pick(r, 300, 4<<10, 0),
		SnapshotEvery:   pick(r, 10*time.Second, 0, 0),
		CachedRecords:   pick(r, 1, 20, 0),
		CachedMerchants: pick(r, 1, 2, 0),
		Loops:           pick(r, 1, 2, 3),
		IdleRecords:     pick(r, 2, 8, 0),
		RailWorkers:     pick(r, 1, 4, 0),
		CallTimeout:     pick(r, 2*time.Second, 10*time.Second, 0),
		AskFirst:        pick(r, 100*time.Millisecond, 0),
		AskMax:          pick(r, 5*time.Second, 30*time.Second, 0),
		SendTries:       pick(r, 1, 2, 0),
		Gather:          pick(r, -1, 0, time.Minute, time.Hour),
		ViewsStandStill: chance(r, 15),
	}
	if !s.Foreground {
		s.Reserve = -1 // it would be made in the background, which races with the next commit
	}
	if s.Loops > 1 {
		// What is written when memory is full would race with what other loops bring
		// into memory at that moment.
		s.MemEntries, s.SnapshotBytes = 0, 0
	}
	return s
}

// calm are the settings of the last process: it must be done with everything in
// a minute.
func (s settings) calm() settings {
	s.CallTimeout, s.AskFirst, s.AskMax, s.Gather, s.ViewsStandStill = 5*time.Second, time.Second, 10*time.Second, 0, false
	return s
}

// cursor is where a dispatcher keeps its checkpoint.
func (e *Env) cursor(name string) follow.Keeper {
	return follow.FSFile{FS: e.FS, Name: cursorDir + "/" + name}
}

// The directories of the simulated disk.
const (
	logDir       = "/log"
	mirrorDir    = "/mirror"
	checkDir     = "/checkpoints"
	treeDir      = "/merkle"
	keysDir      = "/keys"
	snapshotsDir = "/snapshots"
	cursorDir    = "/cursors"
)
