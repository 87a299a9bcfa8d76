package node

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/backup"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/cluster/members"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/health/telemetry"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/internal/privacy/vault"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/sms"
)

// Opener opens a node somewhere.
type Opener func(context.Context) (*Node, error)

// Place is where the parts of a node keep their things, and what they work with.
type Place struct {
	Home datadir.Home // "" in memory
	Options
	Log     segment.Options
	Store   func(context.Context) (datadir.Log, error) // opens the log where it is not files; nil: Log says where
	Keys    keyindex.Options
	Snaps   snapshot.Options
	Secrets func(logIsEmpty bool) (datadir.Secrets, error)
	Codes   *sms.Codes // nil: those of the secrets
	// Vault opens the personal values; nil: Tune gives phones to who texts.
	Vault func(key []byte, logIsEmpty bool) (*vault.Vault, error)
	// Bank opens the demo rail; nil: Tune gives another one.
	Bank func(context.Context, eventstore.Store) (*sandbox.Bank, error)
	// Shared is where the vault is, if several nodes have it, and SharedBook opens the demo rail's book
	// there.
	Shared     func() *pgsql.Shared
	SharedBook func(context.Context) (*sandbox.Shared, error)
	// Settings reads the ledger's settings; nil: it has none.
	Settings func(*Node, datadir.Secrets) (*settings.Snapshot, error)
	// Leveled says that other releases may open the ledger, so that it has to record its level.
	Leveled bool
	// Attachments is the database of attached files, unless nodes share one; "" for none.
	Attachments string
	// LegacyRails is the file in which earlier releases listed the real rails.
	LegacyRails string
	// Program returns what an embedding program has supplied. It may be nil.
	Program func() (datadir.Program, error)
	// Views opens the read models; nil: nothing follows the log for readers.
	Views     func() (*projections.DB, error)
	ViewsStay bool                      // they are open for longer than the node
	Runner    projections.RunnerOptions // of the views
	Cursor    func(name string) follow.Keeper
	// ViewsCopy is the file for a node's own views during a cluster's upgrade.
	ViewsCopy string
	// History keeps what the node has seen of the log and the shared database; nil: it is kept in memory.
	History follow.Keeper
	// Backup reads the recorded state of the continuous backup; nil: there is none.
	Backup func() (backup.State, error)
	// Checkpoints opens what signs the log, and refuses one that is not what was
	// signed; nil: nothing is signed.
	Checkpoints func(context.Context, eventstore.Store, datadir.Secrets) (*audit.Checkpoints, error)

	Elapsed   func() time.Duration        // what the clock is compared with; nil: the machine's, if the clock is
	Confirmed func() datadir.Confirmation // of the clock, without ClockHome; nil: nobody can
	ClockHome datadir.Home                // stores what is known of the clock
	Patience  time.Duration               // with the end of each part; 0: half a minute
	Tune      Tune
}

// Tune changes the options of parts before they start: for a simulation, which stands
// between them, and makes everything that has a bound so small that it is met.
type Tune struct {
	Ledger func(*ledger.Options)
	SMS    func(*smsdispatch.Options)
	Rails  func(*raildispatch.Options)
}

func tuned[O any](o O, tune func(*O)) O {
	if tune != nil {
		tune(&o)
	}
	return o
}

func (p *Place) openLog(ctx context.Context) (datadir.Log, error) {
	if p.Store != nil {
		return p.Store(ctx)
	}
	return datadir.OpenSegments(ctx, p.Log)
}

// Options are what a node needs to know beside its folder.
type Options struct {
	Clock  clock.Clock          // nil: the machine's
	Store  datadir.Engine       // where the log is; none: where the folder says
	Views  string               // the address of a PostgreSQL database; "" is a file in the folder
	Me     members.Member       // who this is among the ledger's nodes, if it may have several
	Pours  bool                 // events come as fast as they can be decided, and nobody reads
	Idle   bool                 // somebody looks, and that is all: nothing is signed, texted or paid meanwhile
	Serves bool                 // this is a service, whose start takes the ledger live with the providers that it has
	Watch  *telemetry.Telemetry // nil: nobody asks
	NoRail bool                 // tests: as if the process died before the payout dispatcher did anything

	// Inspects, with Idle, also opens the checkpoint signer, the sandbox's book and the limits on SMS. None writes to the log.
	Inspects bool

	// Rail and SMS are the providers of a program that embeds the ledger; nil for none.
	Rail rails.Rail
	SMS  sms.Sender

	// BacksUp holds payments until StartBackup or Uploader.TurnOff is called.
	BacksUp bool
	// BackupTo is the setting backup.to of a command, which has no Config.
	BackupTo string
	// BackupHolder is backups.State.Holder of the previous opening. Going live deletes the recorded one.
	BackupHolder string
	// AwaitsOrders holds late submissions until OrdersReady is called.
	AwaitsOrders bool
	// TakeOver names a series of the continuous backup whose writer this ledger replaces.
	TakeOver string
	// Config is a service's own configuration, which opening merges with the shared settings.
	Config *settings.Config
	// Reopen is called when a setting changes that applies without a restart. The next opening passes the old snapshot as Reopens.
	Reopen  func()
	Reopens *settings.Snapshot

	ClaimURL string // public base URL of claim links; "" disables claims
	// SandboxClaimURL stands in for it on the sandbox, where a policy asks for claim links.
	SandboxClaimURL string
	// PublicURL does so with real rails too, if it is HTTPS.
	PublicURL string
}

// Open opens the ledger in a folder, or begins one there.
func Open(ctx context.Context, h datadir.Home, o Options) (*Node, error) {
	if err := h.FinishGoingLive(ctx); err != nil {
		return nil, err
	}
	had, err := h.HadLedger()
	if err != nil {
		return nil, err
	}
	if err := checkNewLedger(ctx, h, o, had); err != nil { // before anything is created that would hinder a restore
		return nil, err
	}
	for _, dir := range []string{string(h), h.Cursors(), h.Sandbox()} { // nobody else's business
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, err
		}
	}
	var shared *pgsql.Shared
	var log datadir.Log
	// Of a thousand merchants each has rows of its own to change: while views are behind, fewer
	// and larger batches get more done.
	runner := projections.RunnerOptions{Batch: 2 * projections.DefaultBatch}
	if o.Pours {
		runner = pouring
	}
	runner.Log = CommandViewsLog()
	if o.Serves {
		runner.Log = slog.Default()
	}
	p := Place{
		Home: h,
		Log:  segment.Options{Dir: h.Log(), MustExist: had},
		Store: func(ctx context.Context) (_ datadir.Log, err error) {
			log, err = h.OpenOrCreateLog(ctx, o.Store, had)
			return log, err
		},
		Secrets: h.LoadSecrets, Checkpoints: h.OpenCheckpoints,
		Keys:  keyindex.Options{FS: vfs.OS, Dir: h.Keys()},
		Snaps: snapshot.Options{FS: vfs.OS, Dir: h.Snapshots()},
		Vault: func(key []byte, logIsEmpty bool) (v *vault.Vault, err error) {
			v, shared, err = openVault(ctx, h, o, log, key, logIsEmpty)
			return v, err
		},
		Shared:     func() *pgsql.Shared { return shared },
		SharedBook: func(ctx context.Context) (*sandbox.Shared, error) { return h.SharedBook(ctx, shared) },
		Options:    o, Leveled: true,
		Settings:    func(m *Node, s datadir.Secrets) (*settings.Snapshot, error) { return loadSettings(ctx, h, m, s, o) },
		Bank:        h.OpenBook,
		LegacyRails: h.LegacyRails(), Program: h.Program, Attachments: h.AttachmentsFile(),
		Views:  func() (*projections.DB, error) { return h.OpenViews(ctx, o.Views, projections.Options{Renew: true}) },
		Runner: runner, ViewsCopy: h.Views(),
		Cursor: h.Cursor, History: h.History(),
		Backup:    func() (backup.State, error) { return backup.ReadState(h) },
		ClockHome: h,
	}
	if o.Idle && !o.Inspects {
		p.Bank = nil
		p.Checkpoints = func(ctx context.Context, store eventstore.Store, s datadir.Secrets) (*audit.Checkpoints, error) {
			return nil, h.CompareLog(ctx, store, s)
		}
	}
	m, err := OpenAt(ctx, p)
	if err != nil {
		return nil, err
	}
	m.formerSettings = o.Reopens
	if err := replicate(ctx, h, m); err != nil {
		return nil, errors.Join(err, m.Close())
	}
	return m, nil
}

// OpenMemory opens a ledger that lives as long as the process: the same parts, and
// nothing on any disk.
func OpenMemory(ctx context.Context) (*Node, error) {
	fs := vfs.NewMem()
	return OpenAt(ctx, Place{
		Log:     segment.Options{Dir: "/log", FS: fs},
		Keys:    keyindex.Options{Dir: "/keys", FS: fs},
		Snaps:   snapshot.Options{Dir: "/snapshots", FS: fs},
		Secrets: func(bool) (datadir.Secrets, error) { return datadir.NewSecrets(), nil },
		Vault:   func(key []byte, _ bool) (*vault.Vault, error) { return vault.OpenMemory(key, nil) },
		Bank:    func(context.Context, eventstore.Store) (*sandbox.Bank, error) { return sandbox.OpenMemory() },
		Views:   func() (*projections.DB, error) { return projections.OpenMemory(projections.Options{}) },
		Runner:  pouring,
		Cursor:  func(string) follow.Keeper { return &follow.Memory{} },
	})
}
