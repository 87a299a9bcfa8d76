package sim

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/internal/payout/timers"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/sms"
)

// process is the running product, as internal/node starts it, with the timers that a
// process has which stays.
type process struct {
	*node.Node // nil until it has opened
	timers     *timers.Dispatcher

	mu      sync.Mutex
	failure error // why a part has ended by itself
}

// open starts all parts. After an error none is left.
func (p *process) open(ctx context.Context, e Env, s settings, codes *sms.Codes) error {
	// Nothing is filled with zeros ahead: how far that is when a commit comes is a
	// race between two goroutines, which the log's own crash tests try.
	log := segment.Options{
		Dir: logDir, FS: e.FS, SegmentBytes: s.SegmentBytes, ZeroAhead: -1, Reserve: s.Reserve, Foreground: s.Foreground,
		SealAfter: s.SealAfter, RingBytes: s.RingBytes, Random: e.Rand,
	}
	if s.Mirror {
		log.Mirror = mirrorDir
	}
	rail, free := e.rail()
	place := node.Place{
		Log:  log,
		Keys: keyindex.Options{FS: e.FS, Dir: keysDir, MemEntries: s.MemEntries},
		Snaps: snapshot.Options{
			FS: e.FS, Dir: snapshotsDir, MemBytes: s.SnapshotBytes, FlushEvery: s.SnapshotEvery, Inline: s.Loops == 1, Random: e.Rand,
		},
		Secrets: func(bool) (datadir.Secrets, error) { return datadir.Secrets{Fingerprint: []byte(fingerprintKey)}, nil },
		Codes:   codes,
		Checkpoints: func(ctx context.Context, store eventstore.Store, _ datadir.Secrets) (*audit.Checkpoints, error) {
			return audit.Open(ctx, audit.Options{Store: store, FS: e.FS, Dir: checkDir, Tree: treeDir, Key: e.Key, Log: e.Log})
		},
		Runner:  projections.RunnerOptions{Gather: s.Gather},
		Cursor:  e.cursor,
		Options: node.Options{Clock: e.Clock}, Elapsed: clock.Monotonic(), Confirmed: func() datadir.Confirmation { return datadir.Confirmation{ID: e.Confirmed()} },
		Patience: closeLimit,
		Tune: node.Tune{
			Ledger: func(o *ledger.Options) {
				o.Store, o.Codes = gatedStore{o.Store.(*segment.Log), e.Net}, newGatedCodes(codes, e.Net)
				o.Yield = func() { time.Sleep(time.Nanosecond) } // time goes on when nothing else moves
				o.Loops, o.CachedMerchant, o.CachedRecords, o.IdleRecords = s.Loops, s.CachedMerchants, s.CachedRecords, s.IdleRecords
			},
			SMS: func(o *smsdispatch.Options) {
				o.Ledger, o.Store = gatedLedger{o.Ledger.(*ledger.Ledger), e.Net, "sms"}, readStore{o.Store.(*segment.Log), e.Net, "sms"}
				o.Sender, o.Phones, o.Tries, o.Log = e.SMS, e.Vault, s.SendTries, e.Log
			},
			Rails: func(o *raildispatch.Options) {
				o.Ledger, o.Store = gatedLedger{o.Ledger.(*ledger.Ledger), e.Net, "rails"}, readStore{o.Store.(*segment.Log), e.Net, "rails"}
				o.Later, o.Claimed = nil, nil // the gate is in Do, and there is one rail
				o.Rail, o.Workers, o.CallTimeout, o.AskFirst, o.AskMax, o.Log = rail, s.RailWorkers, s.CallTimeout, s.AskFirst, s.AskMax, e.Log
				// A payout that pauses after a refusal wakes at a fraction of AskMax, and makes no call. At whole
				// seconds it would tie with the checkpoint's timer, and the scheduler would decide the order.
				o.AskMax = cmp.Or(o.AskMax, raildispatch.DefaultAskMax) + time.Millisecond
			},
		},
	}
	if !s.ViewsStandStill {
		place.Views, place.ViewsStay = func() (*projections.DB, error) { return e.Views, nil }, true
	}
	n, err := node.OpenAt(ctx, place)
	if err != nil {
		free()
		return err
	}
	n.AtEnd("the rail's place", func() error { free(); return nil })
	p.timers = timers.New(timers.Options{
		Ledger: gatedLedger{n.Ledger, e.Net, "timers"}, Store: readStore{n.Store.(*segment.Log), e.Net, "timers"}, Keeper: e.cursor("timers"), Clock: e.Clock, Log: e.Log,
	})
	n.Follow("timers", p.timers.Run, p.timers.Stats)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.Node = n
	return nil
}

// fingerprintKey keys the hash of requests' content.
const fingerprintKey = "32 bytes that key a fingerprint."

// failed is why the process must end, or nil.
func (p *process) failed() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.failure == nil && p.Node != nil {
		p.failure = p.Failure()
	}
	return p.failure
}

// close ends all parts in the opposite order.
func (p *process) close() error {
	if p.Node == nil {
		return nil
	}
	return p.Close()
}

// readStore is the log as a dispatcher reads it: event by event, so that its
// workers begin on one before it has read the next.
type readStore struct {
	*segment.Log
	net Net
	who string
}

// Subscribe lets history through: nothing is begun before its end.
func (s readStore) Subscribe(ctx context.Context, after eventstore.Position, f eventstore.Filter, h eventstore.Handler) error {
	live := false
	return s.Log.Subscribe(ctx, after, f, func(ctx context.Context, n eventstore.Notice) error {
		live = live || n.Kind == eventstore.CaughtUpNotice
		if live && n.Kind == eventstore.EventNotice {
			if err := s.net.Read(ctx, s.who); err != nil {
				return err
			}
		}
		return h(ctx, n)
	})
}

// gatedStore lets appends of several loops come in a repeatable order.
type gatedStore struct {
	*segment.Log
	net Net
}

func (s gatedStore) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	if err := s.net.Pass(ctx, "append", ws[0].Stream); err != nil {
		out := make([]eventstore.Result, len(ws))
		for i := range out {
			out[i].Err = fmt.Errorf("%w: %w", eventstore.ErrUnavailable, err)
		}
		return out
	}
	return s.Log.AppendBatch(ctx, ws)
}
