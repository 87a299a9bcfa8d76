package ledger

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
)

// Clock is the wall clock; simulation has its own.
type Clock interface{ Now() time.Time }

// Codes derives the SMS code of a challenge. The code is never stored, so the
// ledger derives it again to compare.
type Codes interface {
	Code(c CodeInput) string
}

// CodeInput is all that a code is bound to: change one and the code is another.
type CodeInput struct {
	Merchant, Payout, Challenge string
	Send                        int
	Money                       domain.Money
	Customer                    string // pseudonym
	Digits                      int
	// Binding is what else the code confirms, where several payouts share it: see
	// domain.Binding.
	Binding string
	// IssuedAt selects the key in a log that replaced a sandbox's. The zero time selects the sandbox's.
	IssuedAt time.Time
}

// Options are the parts of a Ledger. Only Store is required.
type Options struct {
	Store eventstore.Store
	// Dir is a directory for the index of idempotency keys and for snapshots, so that a restart need not
	// read the whole log. Both can be rebuilt. Only one ledger may use it at a time. Default: they are in memory.
	Dir string
	// Keys replaces the index in Dir. Only Amends itself can make one.
	Keys *keyindex.Index
	// Codes derives SMS codes; see sms.NewCodes. Without it, ConfirmSMS returns an error.
	Codes Codes
	Clock Clock // default the system's
	// Guard says whether the clock can be believed; nothing is stamped while it
	// has an error, which callers get. Default none.
	Guard func() error
	// ExpiryGuard is Guard for domain.ExpirePayout alone. An expiry cannot be undone, so it may need
	// more proof of the time than other commands do. Default none.
	ExpiryGuard func() error
	// BeforeAnswer is called after Do has carried out a command. Do returns its error, although the
	// command stands. Default none.
	BeforeAnswer func(context.Context, domain.Command) error
	// FindPayment asks a merchant's rails about a payout number that a restore may have lost. The result
	// has no Rail if none is known to have paid it, and no Money if the rail states none. An error is
	// returned in place of a refusal. One that wraps ErrRecovering also keeps a waiting payout from
	// ending. Default: rails are not asked.
	FindPayment func(ctx context.Context, merchant, number string) (domain.AssignLostPayout, error)
	// FingerprintKey keys the hash of a request's content, so that the log tells
	// nothing of low-entropy values in it. Use the same 32 secret bytes for the life of
	// a log. By default the hash has no key.
	FingerprintKey []byte

	// Snapshots replaces the snapshots in Dir. Only Amends itself can make them.
	Snapshots *snapshot.Store

	// Forgotten tells whether the value behind a pseudonym was erased or lost. It is asked
	// when a key comes again that an earlier release answered. Default: none ever is.
	Forgotten func(ctx context.Context, pseudonym string) (bool, error)

	// Payable tells why a payout could never be paid, before it is asked for: a
	// domain.Invalid. It is not asked about what was answered before. Default: all can be.
	Payable func(ctx context.Context, merchant string, t *domain.PayoutTerms) error

	// Claims says what a requested payout's claim link is for, "" for no link. Default: no payout
	// has one.
	Claims func(ctx context.Context, t *domain.PayoutTerms) (domain.ClaimKind, error)
	// ClaimsAt restricts Claims to the merchants for which it is true. nil: all.
	ClaimsAt func(ctx context.Context, merchant string) (bool, error)
	// ClaimFor is Claims with the merchant. If it is set, Claims and ClaimsAt are not used.
	ClaimFor func(ctx context.Context, merchant string, t *domain.PayoutTerms) (domain.ClaimKind, error)

	// LiveIDs must be set for the life of a log that replaced a sandbox's. While it returns true, a
	// key gives other event IDs than it did in the sandbox, and the same payout number.
	LiveIDs func() bool

	// Permit may refuse decided events before they are stored. It is called on a loop, and only
	// while the ledger is below domain.Level. Default: all are permitted.
	Permit func(ctx context.Context, events []domain.Event) error

	Zones          func(name string) (*time.Location, error) // default time.LoadLocation
	Loops          int                                       // default GOMAXPROCS
	QueueLength    int                                       // per loop, default DefaultQueueLength
	CachedMerchant int                                       // per loop, default DefaultCachedMerchants
	CachedRecords  int                                       // per loop, default DefaultCachedRecords
	IdleRecords    int                                       // per merchant, default DefaultIdleRecords
	SnapshotEvery  int                                       // events, default DefaultSnapshotEvery
	Observer       Observer                                  // default none, which costs nothing
	// Yield is called when a caller was answered, and when a snapshot is being written
	// beside a loop. Default: chance decides who goes on first. A simulation returns when
	// nothing else moves, so that its seed decides.
	Yield func()

	batch int // of commands at once, default maxBatch; tests have less

	pointEvery int64 // 0 but in tests
}

const (
	// DefaultQueueLength bounds what may wait before a loop: at 100,000 commands
	// a second a full queue is 80 ms of work, after which callers are better
	// told to come back.
	DefaultQueueLength = 8_192
	// DefaultCachedMerchants bounds folded states per loop; a miss costs a fold.
	DefaultCachedMerchants = 16_384
	// DefaultCachedRecords bounds the payouts, orders and customers of all states of
	// a loop together, at about 400 bytes each: 50 MB.
	DefaultCachedRecords = 131_072
	// DefaultIdleRecords bounds the closed payouts, and the orders and customers
	// without an open one, that a merchant keeps in memory: about 20 MB. The rest
	// waits on disk, beside the snapshot.
	DefaultIdleRecords = 65_536
	// maxBatch bounds one append, so that the first caller of a full queue does
	// not wait for the last one's decision.
	maxBatch = 4_096
	// maxTries bounds deciding again after another writer was first.
	maxTries = 8
	// appendTimeout bounds one append. A disk that takes longer is broken.
	appendTimeout = 60 * time.Second
	// closeGrace is how long Close lets accepted commands wait for a remote store. While that is
	// unavailable, each of their requests would use up its own timeout, one after another.
	closeGrace = 10 * time.Second
	// queueWait is how long a caller waits for a place in a full queue.
	queueWait = 2 * time.Second
)

// Ledger takes commands. Its methods may be called concurrently.
type Ledger struct {
	o        Options
	loops    []*loop
	policies atomic.Pointer[map[string]*domain.PolicyPublished]
	level    atomic.Int64
	appended atomic.Int64 // events appended since Open
	zones    sync.Map     // name → *time.Location
	// calendars has the zone's name for each stream of a merchant that is in memory.
	calendars sync.Map

	writing sync.Mutex // held while a snapshot is written beside the loops

	orders atomic.Pointer[Orders] // see LookAgain

	defaults []io.Closer // the parts that Open created

	several *several // nil: nobody else writes to the store

	loader   *loader
	recovery recoveryState

	stampers sync.Pool // of *stamper
	tasks    sync.Pool // of *task

	work    context.Context // of the loops' calls to the store
	abandon context.CancelFunc
	closed  sync.Once
	drained sync.WaitGroup
}

// Open brings the key index up to the store's tail, folds the platform's
// policies and starts the loops.
func Open(ctx context.Context, o Options) (_ *Ledger, err error) {
	if o.Store == nil {
		return nil, errors.New("open ledger: Options.Store is required")
	}
	if o.Clock == nil {
		o.Clock = clock.Real{}
	}
	if o.Zones == nil {
		o.Zones = time.LoadLocation
	}
	if o.Loops <= 0 {
		o.Loops = runtime.GOMAXPROCS(0)
	}
	if o.QueueLength <= 0 {
		o.QueueLength = DefaultQueueLength
	}
	if o.CachedMerchant <= 0 {
		o.CachedMerchant = DefaultCachedMerchants
	}
	if o.CachedRecords <= 0 {
		o.CachedRecords = DefaultCachedRecords
	}
	if o.IdleRecords <= 0 {
		o.IdleRecords = DefaultIdleRecords
	}
	if o.SnapshotEvery <= 0 {
		o.SnapshotEvery = DefaultSnapshotEvery
	}
	if o.batch <= 0 {
		o.batch = maxBatch
	}
	l := &Ledger{}
	l.stampers.New = func() any { return newStamper(o.FingerprintKey) }
	defer func() {
		if err != nil {
			_ = l.closeDefaults() // they can be rebuilt
		}
	}()
	if err := l.openDefaults(&o); err != nil {
		return nil, fmt.Errorf("open ledger: %w", err)
	}
	l.o = o
	if o.Store.Caps().Shared {
		l.several = &several{began: time.Now()}
		refused, err := o.Store.Head(ctx, domain.UnroutedStream)
		if err != nil {
			return nil, fmt.Errorf("open ledger: %w", err)
		}
		l.several.next = refused + 1 // the others are read now
	}
	if err := l.replayKeys(ctx); err != nil {
		return nil, fmt.Errorf("open ledger: %w", err)
	}
	platform, err := l.fold(ctx, domain.PlatformStream)
	if err != nil {
		return nil, fmt.Errorf("open ledger: %w", err)
	}
	l.adopt(platform.m)
	if err := l.checkLevel(); err != nil {
		return nil, err
	}
	if err := l.readRecovery(ctx); err != nil {
		return nil, fmt.Errorf("open ledger: %w", err)
	}
	if l.several != nil {
		l.several.published = platform.m.Rev
		reading, stop := context.WithCancel(context.Background())
		l.several.stop = stop
		l.drained.Go(func() { l.keyReader(reading) })
	}
	l.loader = newLoader()
	l.work, l.abandon = context.WithCancel(context.Background())
	for range o.Loops {
		lp := newLoop(l)
		l.loops = append(l.loops, lp)
		l.drained.Go(func() {
			lp.run()
			lp.leaveAll()
		})
		l.drained.Go(lp.committer)
	}
	return l, nil
}

// Close answers what was accepted, takes snapshots of what has changed, and stops
// the loops. It closes neither the store nor the key index nor the snapshots: who
// opened them closes them, after the ledger. Commands that wait for a load get ErrClosed.
// Those that a remote store has not responded to within ten seconds fail as in any outage.
func (l *Ledger) Close() error {
	l.closed.Do(func() {
		l.loader.stop()
		if l.several != nil {
			l.several.stop()
		}
		for _, lp := range l.loops {
			lp.queue.close()
		}
	})
	if l.several != nil {
		defer time.AfterFunc(closeGrace, l.abandon).Stop()
	}
	l.drained.Wait()
	l.abandon()
	return l.closeDefaults()
}

func (l *Ledger) closeDefaults() (err error) {
	for _, part := range l.defaults {
		err = errors.Join(err, part.Close())
	}
	return err
}

// Appended is the number of events that this ledger appended since Open.
func (l *Ledger) Appended() int64 { return l.appended.Load() }

// replayKeys reads the log behind the key index's position. A crash loses only
// what the index had in memory; it comes back here.
func (l *Ledger) replayKeys(ctx context.Context) error {
	tail, err := l.o.Store.Tail(ctx)
	if err != nil {
		return fmt.Errorf("replay idempotency keys: %w", err)
	}
	own, err := l.ownKeys(ctx, tail)
	if err == nil && !own { // the index of another log, or of one that was longer
		err = l.o.Keys.Reset()
	}
	if err != nil {
		return fmt.Errorf("replay idempotency keys: %w", err)
	}
	read := l.o.Keys.Position()
	for rec, err := range l.o.Store.ReadAll(ctx, read, eventstore.Filter{}, 0) {
		if err != nil {
			return fmt.Errorf("replay idempotency keys: %w", err)
		}
		var entries []keyindex.Entry
		if domain.FirstOfCommand(rec.Meta) {
			entries = []keyindex.Entry{{ID: l.keyOf(rec.Stream, rec.ID), Revision: rec.Revision}}
		}
		if err := l.o.Keys.Add(entries, rec.Position); err != nil {
			return fmt.Errorf("replay idempotency keys: %w", err)
		}
		read = rec.Position
	}
	if l.several != nil {
		l.several.through.Store(uint64(read))
	}
	return nil
}

// adopt makes the platform's policies visible to every loop's next decision.
func (l *Ledger) adopt(platform *domain.Merchant) {
	latest := make(map[string]*domain.PolicyPublished, len(platform.Policies))
	for name, p := range maps.All(platform.Policies) {
		latest[name] = &p
	}
	l.level.Store(int64(platform.Level))
	l.policies.Store(&latest)
}

func (l *Ledger) policy(name string) *domain.PolicyPublished { return (*l.policies.Load())[name] }
