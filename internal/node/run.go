package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/books/funds"
	"github.com/amends-ledger/amends/internal/claims"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/filesync"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/cluster/lossguard"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/dispute/attachment"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/node/clockwatch"
	"github.com/amends-ledger/amends/internal/node/live"
	"github.com/amends-ledger/amends/internal/node/receipts"
	"github.com/amends-ledger/amends/internal/node/simulated"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// Node is a ledger at work: this file lists what the product is made of, and
// in which order it starts. It ends in the opposite order.
type Node struct {
	Store  datadir.Log // unavailable while it is behind
	Ledger *ledger.Ledger
	Past   *ledger.Past // of merchants
	Keys   *keyindex.Index
	Vault  *vault.Vault
	Time   clock.Clock // of the ledger and of all its scheduled jobs
	// StatementKey encrypts the originals of statements.
	StatementKey []byte
	Claims       *claims.Service // nil: claims are not enabled
	// PublicClaimPage says that the claim page has an address that also works once the ledger is live.
	PublicClaimPage bool
	hasClaimPage    bool          // the operator has given it an address
	shared          *pgsql.Shared // has the vault and what else nodes share; nil: the folder has it
	Clock           func() error  // why nothing is decided: the machine's clock jumped
	home            datadir.Home  // "" in memory
	inbox           *inbox.Inbox
	texter          sms.Sender           // nil: the inbox
	Book            smsdispatch.Codebook // of the codes that were texted
	Sender          *smsdispatch.Dispatcher
	Payer           *raildispatch.Dispatcher // nil: nothing is paid
	ordersReady     func()                   // nil unless late submissions wait for it
	Bank            *sandbox.Bank            // nil: nobody has one, or all nodes the same
	Demo            simulated.Bank           // whichever it is
	Connected       connected
	strays          atomic.Pointer[UnknownMerchants] // nil unless a connected rail names one
	Live            *live.State
	identity        *live.Identity // nil unless the log replaced a sandbox's
	guard           *lossguard.Guard
	BackupGate      *backup.Gate
	ClockWatch      *clockwatch.Watch  // nil: the ledger is in memory
	Calls           *telemetry.Outages // nil unless it is observed
	Settings        settings.Watcher
	Level           level.Gate
	DB              *projections.DB
	Runner          *projections.Runner

	Unchecked   datadir.Log        // Store as it is, for diagnosis
	Index       *logindex.Index    // Store, with an index of rare events
	Members     *members.Group     // the nodes at work; nil: there can be no other
	Checkpoints *audit.Checkpoints // nil: the log is in memory
	Followers   []Follower         // the dispatchers at work
	Attachments *attachment.Store  // nil: the ledger is in memory

	smsSettings *connection.Connection // that texter was opened with
	files       *filesync.Dir          // nil unless the node shares files with a cluster
	unresolved  []string               // secrets that this node of a cluster lacks, and therefore takes no work

	funds     *funds.Checker
	fundsOnce sync.Once

	receipts     *receipts.Fetcher
	receiptsOnce sync.Once

	backlog backlog
	status  recentStatus

	serves, idle bool                // see Options
	startTail    eventstore.Position // the log's tail when the node was opened
	otherViews   atomic.Bool         // the shared views may be those of another release
	viewsStarted atomic.Bool         // see viewsStarting
	preloading   atomic.Bool         // see startPreload

	Closing Closers
	failed  chan struct{} // closed when a part has ended by itself
	failure error
	once    sync.Once

	formerSettings *settings.Snapshot // see Options.Reopens
}

// OpenAt starts all parts. The log comes first, since its lock keeps other
// processes out of everything else.
func OpenAt(ctx context.Context, p Place) (_ *Node, err error) {
	if p.Clock == nil {
		p.Clock = clock.Real{}
	}
	m := &Node{Time: p.Clock, serves: p.Serves, idle: p.Idle, failed: make(chan struct{}), Closing: Closers{patience: p.Patience}}
	defer func() {
		if err != nil {
			err = errors.Join(err, m.Close())
		}
	}()
	store, err := p.openLog(ctx)
	if err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("open %s: %w", p.Log.Dir, datadir.ErrLogLost)
		}
		return nil, err
	}
	m.Store, m.Unchecked = store, store
	m.Closing.Add("log", m.Store.Close)
	tail, err := m.Store.Tail(ctx)
	if err != nil {
		return nil, err
	}
	m.startTail = tail
	s, err := p.Secrets(tail == 0)
	if err != nil {
		return nil, err
	}
	m.StatementKey, m.home = s.Vault, p.Home
	if p.Vault != nil {
		if m.Vault, err = p.Vault(s.Vault, tail == 0); err != nil {
			return nil, err
		}
		m.Closing.Add("vault", m.Vault.Close)
		if p.Shared != nil {
			m.shared = p.Shared()
		}
	}
	clustered := m.shared != nil && m.Store.Caps().Shared && !p.Idle
	if clustered {
		if err := m.checkCluster(ctx); err != nil {
			return nil, err
		}
	}
	if m.Settings.Snapshot = new(settings.Snapshot); p.Settings != nil {
		if m.Settings.Snapshot, err = p.Settings(m, s); err != nil {
			return nil, err
		}
	}
	if p.ClaimURL, err = m.Settings.ClaimURL(p.ClaimURL); err != nil {
		return nil, err
	}
	if err := m.openAttachments(p, s); err != nil {
		return nil, err
	}
	if m.texter, m.smsSettings, err = texter(m.Settings.Snapshot); err != nil {
		return nil, err
	}
	if m.Connected, err = connect(m.Settings.Snapshot); err != nil {
		return nil, err
	}
	if err := errors.Join(m.Connected.useProgramRail(p.Rail, m), m.useProgramSender(p.SMS)); err != nil {
		return nil, err
	}
	if p.Checkpoints != nil {
		if m.Checkpoints, err = p.Checkpoints(ctx, m.Store, s); err != nil {
			return nil, err
		}
		if m.Checkpoints != nil {
			m.Closing.Add("checkpoints", m.closeCheckpoints) // behind everybody who writes
		}
	}
	if err := m.openGuards(ctx, p); err != nil {
		return nil, err
	}
	codes := p.Codes
	if codes == nil {
		if codes, err = sms.NewCodes(s.SMS); err != nil {
			return nil, err
		}
	}
	if m.identity, err = live.ReadIdentity(ctx, m.Store, len(m.Connected.all) > 0); err != nil {
		return nil, err
	}
	if m.identity != nil {
		codes = codes.AfterSandbox(m.identity.SeparateAt)
	}
	if err := m.openLedger(ctx, p, s.Fingerprint, codes); err != nil {
		return nil, err
	}
	watchesClock := m.ClockWatch != nil && !p.Idle
	if watchesClock {
		m.ClockWatch.Start(ctx)
	}
	if err := m.openLive(ctx, p); err != nil {
		return nil, err
	}
	if p.Views != nil {
		if err := m.openViews(p); err != nil {
			return nil, err
		}
	}
	if clustered {
		m.otherViews.Store(m.DB != nil && p.Options.Views != "")
		if p.Serves {
			m.findUnresolved()
			m.planPreload()
		}
		if err := m.join(ctx, p.Me); err != nil {
			return nil, err
		}
	}
	if watchesClock { // after joining: a correction must not shut out a running node of an older release
		m.ClockWatch.Correct(ctx)
		m.Start("clock watch", m.ClockWatch.Run)
	}
	if !p.Idle { // after joining too: voiding needs this release on every node
		m.goLive(ctx)
	}
	if m.identity != nil {
		m.Live.ReplacedAt = m.identity.ReplacedAt
		m.identity.Follow(&m.Level)
	}
	// Before a separate log hands anything out, and before a command pays real money. Other services upgrade once they serve.
	if !p.Idle && (m.identity != nil || !p.Serves && m.HasRealRail()) {
		m.Upgrade(ctx)
	}
	if err := m.openBook(ctx, p); err != nil {
		return nil, err
	}
	m.openClaims(p, s)
	m.Book = smsdispatch.Codebook{Store: m.Store, Codes: codes}
	m.inbox = inbox.New(m.Book, 0)
	switch {
	case m.Runner == nil:
	case p.Options.Views != "": // all nodes have the same, and one of them keeps them up to date
		if err := m.bridgeViews(p.ViewsCopy); err != nil {
			return nil, err
		}
		m.Start("views", m.Members.Only("views", m.Runner.Run, m.Runner.StandBy))
	default:
		m.Start("views", m.Runner.Run)
	}
	m.startPreload()
	if m.Checkpoints != nil {
		m.Start("checkpoint signer", m.Checkpoints.Run)
	}
	if !p.Idle {
		m.BackupGate.Enforce() // stops a replaced server, now that opening has written what it must
		if err := m.announceRecovery(ctx, p.Serves); err != nil {
			return nil, err
		}
		if p.Serves && p.Settings != nil {
			m.Settings.Await = m.Live.Await
			_, _ = m.Settings.Unapplied() // bars the sandbox before the dispatchers start
			m.Start("settings watcher", func(ctx context.Context) error { return m.Settings.Run(ctx, m.Members != nil, p.Reopen) })
		}
	}
	if !p.Idle || p.Inspects {
		m.dispatch(p, codes)
	}
	return m, nil
}

func (m *Node) openViews(p Place) (err error) {
	if m.DB, err = p.Views(); err != nil {
		return err
	}
	if !p.ViewsStay {
		m.Closing.Add("views", m.DB.Close)
	}
	if p.Watch != nil {
		p.Runner.Applied = p.Watch.Applied
	}
	m.Runner, err = projections.NewRunner(m.Store, m.DB, Views(), p.Runner)
	return err
}

func (m *Node) openLedger(ctx context.Context, p Place, fingerprint []byte, codes *sms.Codes) error {
	keys, err := keyindex.Open(p.Keys)
	if err != nil {
		return err
	}
	m.Keys = keys
	m.Closing.Add("key index", keys.Close)
	p.Snaps.Shape = domain.Shape()
	snapshots, err := snapshot.Open(p.Snaps)
	if err != nil {
		return err
	}
	m.Closing.Add("snapshots", snapshots.Close)
	if err := m.guardClock(ctx, p); err != nil {
		return err
	}
	o := ledger.Options{
		Guard: func() error { return cmp.Or(m.HistoryErr(), m.Clock()) }, ExpiryGuard: m.checkExpiry, BeforeAnswer: m.awaitBackup,
		FindPayment: m.findPayment,
		Store:       m.guard.Writer(), Keys: keys, Snapshots: snapshots, Codes: codes, Clock: p.Clock, FingerprintKey: fingerprint,
		CachedRecords: cachedRecords, IdleRecords: idleRecords,
	}
	if m.Vault != nil {
		o.Forgotten = m.Vault.Forgotten
	}
	if m.identity != nil {
		o.LiveIDs = m.identity.Separate
	}
	if p.Leveled {
		m.Level.Clock, m.Level.Store, m.Level.Keys, o.Permit = p.Clock, o.Store, keys, m.Level.Permit
	}
	if p.Watch != nil {
		o.Observer = p.Watch
	}
	if m.Ledger, err = ledger.Open(ctx, tuned(o, p.Tune.Ledger)); err != nil {
		return err
	}
	m.Level.Ledger = m.Ledger
	m.Closing.Add("ledger", m.Ledger.Close)
	m.Past = ledger.NewPast(m.Store, p.Snaps.FS, filepath.Join(filepath.Dir(p.Snaps.Dir), "past"))
	m.Past.Follow(m.Ledger)
	m.Closing.Add("past", m.Past.Close)
	return nil
}

// What the service keeps of the ledger's records in memory: a quarter of what the package does
// by itself. To get one back from disk takes microseconds, but the garbage collector looks at
// whatever stays again and again, and requests wait for processors then. With 512 MB of memory
// a service of ten busy merchants gets a fifth more done so.
const (
	cachedRecords = ledger.DefaultCachedRecords / 4
	idleRecords   = ledger.DefaultIdleRecords / 4
)
