package sim

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/epochs"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/restore/rollback"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

const (
	// rollbackRounds is how often the log of a seed goes back in time.
	rollbackRounds = 3
	// noticeLimit is how long a node may take to notice.
	noticeLimit = 3 * time.Second
)

// rollbacks is the second part of a seed: a ledger on a remote store, which is restored or rolled
// back. It has a ledger of its own, since losing acknowledged events is what the first part forbids.
// It has no gate: a submission races with the node's detection of a rollback, and either order is valid.
type rollbacks struct {
	w     *world
	rng   *rand.Rand
	store *remoteLog
	node  *node.Node
	mark  follow.Keeper // the data directory's
	base  int           // writes that open the merchant, which are never lost
	keys  int

	lost atomic.Bool // the log lacks acknowledged events, and no operator has accepted that

	mu   sync.Mutex
	paid map[string]bool

	read []readEvent // by consumers
}

// readEvent is an event that a consumer may resume from, with the epoch in which it was read.
type readEvent struct {
	eventstore.Recorded
	epoch string
}

// goBack checks I13: from a loss until its acceptance nothing is paid, no node is ready or starts,
// and afterwards consumers are told exactly which positions were lost.
func (w *world) goBack() {
	if w.broken() {
		return
	}
	log, err := openMemoryLog()
	r := &rollbacks{w: w, rng: source(w.seed, "rollbacks"), store: &remoteLog{log: log}, mark: &follow.Memory{}, paid: map[string]bool{}}
	if err == nil {
		err = r.run()
		r.stop()
		r.store.current().Close()
	}
	if err != nil {
		w.violate("I13", "%v", err)
	}
}

func (r *rollbacks) run() error {
	if err := r.start(); err != nil {
		return err
	}
	if err := r.openMerchant(); err != nil {
		return err
	}
	for range rollbackRounds {
		for range 1 + r.rng.IntN(2) {
			if err := r.pay(); err != nil {
				return err
			}
		}
		if err := pick(r.rng, r.underNode, r.duringPayout, r.whileStopped, r.restore)(); err != nil {
			return err
		}
		r.mark = &follow.Memory{} // the node gets an empty directory
		r.lost.Store(false)
		if err := r.start(); err != nil {
			return fmt.Errorf("start in the new epoch: %w", err)
		}
		if err := r.checkConsumers(); err != nil {
			return err
		}
	}
	return r.pay()
}

func (r *rollbacks) start() (err error) {
	disk := vfs.NewMem()
	r.node, err = node.OpenAt(context.Background(), node.Place{
		Store:   func(context.Context) (datadir.Log, error) { return r.store, nil },
		Keys:    keyindex.Options{FS: disk, Dir: keysDir},
		Snaps:   snapshot.Options{FS: disk, Dir: snapshotsDir},
		Secrets: func(bool) (datadir.Secrets, error) { return datadir.Secrets{Fingerprint: []byte(fingerprintKey)}, nil },
		Codes:   r.w.codes, History: r.mark,
		Cursor:  func(string) follow.Keeper { return &follow.Memory{} },
		Options: node.Options{Clock: clock.Real{}}, Elapsed: clock.Monotonic(),
		Tune: node.Tune{Rails: func(o *raildispatch.Options) { o.Rail, o.Log = r, slog.New(slog.DiscardHandler) }},
	})
	synctest.Wait()
	return err
}

func (r *rollbacks) stop() {
	if r.node != nil {
		_ = r.node.Close() // its parts may have failed on the shorter log
		r.node = nil
	}
}

func (r *rollbacks) do(by domain.Actor, c domain.Command) (ledger.Receipt, error) {
	r.keys++
	request := ledger.Request{Merchant: "shop", Key: fmt.Sprint(r.keys), Actor: by, Command: c}
	if _, is := c.(domain.PublishPolicy); is {
		request.Merchant = ""
	}
	receipt, err := r.node.Ledger.Do(context.Background(), request)
	if refusal := receipt.Refusal(); err == nil && refusal != nil {
		err = refusal
	}
	time.Sleep(time.Millisecond) // of the bubble: everything that follows from the command is done
	return receipt, err
}

func (r *rollbacks) openMerchant() error {
	s := &shop{id: "shop", zone: zones[0], policy: "policy", currency: "CNY"}
	plenty := s.money(1_000_000)
	for _, d := range []deed{
		{byPlatform, domain.PublishPolicy{Name: s.policy, Policy: domain.Policy{AgreementVersion: "1", SMSExemptMax: &plenty}}},
		{byPlatform, domain.RegisterMerchant{Profile: s.profile(), Owner: domain.Operator{ID: byOwner.ID, Phone: r.w.cast.phones[0]}}},
		{byOwner, domain.OpenService{Agreement: "1"}},
		{byPlatform, domain.CreditWallet{Money: plenty, Reference: "first"}},
		{byOwner, domain.SetSMSExemption{Max: plenty}},
	} {
		if _, err := r.do(d.by, d.c); err != nil {
			return fmt.Errorf("%s: %w", domain.CommandName(d.c), err)
		}
	}
	r.base = r.store.writes()
	return nil
}

func (r *rollbacks) request() (ledger.Receipt, error) {
	return r.do(byOwner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: domain.Money{Minor: 100, Currency: "CNY"}, Reason: "shipping", Entry: "api", OrderNo: fmt.Sprint("O", r.keys), Customer: &r.w.cast.customers[0],
	}})
}

// pay makes a payout, and has a consumer read the log.
func (r *rollbacks) pay() error {
	receipt, err := r.request()
	if err != nil {
		return fmt.Errorf("request a payout: %w", err)
	}
	if got, _ := r.Query(context.Background(), receipt.Payout()); got.State != rails.Paid {
		return fmt.Errorf("payout %s is not paid, although the log is intact", receipt.Payout())
	}
	all, err := epochs.Read(context.Background(), r.store)
	if err != nil {
		return err
	}
	last, err := eventstore.Last(context.Background(), r.store)
	r.read = append(r.read, readEvent{last, all.Current().ID})
	return err
}

// lose takes some of the latest writes away. It never takes an epoch, whose consumers cannot be
// told an exact position.
func (r *rollbacks) lose() error {
	kept := r.base + r.rng.IntN(r.store.writes()-r.base)
	r.w.trace.add("the log goes back from %d writes to %d", r.store.writes(), kept)
	r.lost.Store(true)
	return r.store.rollBack(kept)
}

// underNode rolls the store back, and requests a payout before the node's periodic check.
func (r *rollbacks) underNode() error {
	r.w.count(func(s *Stats) { s.RollbacksUnderNode++ })
	if err := r.lose(); err != nil {
		return err
	}
	common, err := eventstore.Last(context.Background(), r.store)
	if err != nil {
		return err
	}
	_, _ = r.request() // it may be accepted, but not paid
	return r.stopsAndAccept(&common)
}

// duringPayout rolls the store back right after it has acknowledged a request or its submission.
func (r *rollbacks) duringPayout() (err error) {
	r.w.count(func(s *Stats) { s.RollbacksInPayout++ })
	var common eventstore.Recorded
	left := 1 + r.rng.IntN(2)
	r.store.mu.Lock()
	r.store.appended = func() {
		if left--; left != 0 {
			return
		}
		time.Sleep(time.Nanosecond) // of the bubble: subscribers have done all they can before it
		if err = r.lose(); err == nil {
			common, err = eventstore.Last(context.Background(), r.store)
		}
	}
	r.store.mu.Unlock()
	_, _ = r.request() // as in underNode
	if synctest.Wait(); err != nil {
		return err
	}
	return r.stopsAndAccept(&common)
}

func (r *rollbacks) stopsAndAccept(common *eventstore.Recorded) error {
	time.Sleep(noticeLimit)
	if err := r.node.HistoryErr(); err == nil {
		return fmt.Errorf("the node has not noticed the rollback after %v", noticeLimit)
	}
	if _, err := r.request(); err == nil {
		return fmt.Errorf("the node accepts a payout %v after the rollback", noticeLimit)
	}
	r.stop()
	return r.accept(domain.EpochLogRolledBack, common)
}

func (r *rollbacks) whileStopped() error {
	r.w.count(func(s *Stats) { s.RollbacksWhileStopped++ })
	common, err := r.stopAndLose()
	if err == nil {
		err = r.refusesStart("LOG_BEHIND")
	}
	if err != nil {
		return err
	}
	return r.accept(domain.EpochLogRolledBack, &common)
}

// restore replaces the log by a backup, which the old data directory must not use.
func (r *rollbacks) restore() error {
	r.w.count(func(s *Stats) { s.Restores++ })
	common, err := r.stopAndLose()
	if err == nil {
		err = r.accept(domain.EpochRestored, &common)
	}
	if err != nil {
		return err
	}
	return r.refusesStart("DIRECTORY_OTHER_EPOCH")
}

func (r *rollbacks) stopAndLose() (common eventstore.Recorded, err error) {
	r.stop()
	if err := r.lose(); err != nil {
		return common, err
	}
	return eventstore.Last(context.Background(), r.store)
}

func (r *rollbacks) refusesStart(code string) error {
	if err := r.start(); err == nil || problem.Of(err).Code != code {
		return fmt.Errorf("a start after the loss ends with %v, want %s", err, code)
	}
	return nil
}

func (r *rollbacks) accept(cause domain.EpochCause, common *eventstore.Recorded) error {
	r.w.trace.add("an epoch starts after position %d: %s", common.Position, cause)
	err := rollback.AppendEpoch(context.Background(), r.store, fmt.Sprint("epoch-", r.keys), cause, common, time.Now())
	r.base = r.store.writes()
	return err
}

// checkConsumers compares what the epochs say of each position that was read with the log.
func (r *rollbacks) checkConsumers() error {
	all, err := epochs.Locate(context.Background(), r.store)
	if err != nil {
		return err
	}
	for _, e := range r.read {
		now, err := eventstore.EventAt(context.Background(), r.store, e.Position)
		kept := err == nil && now.ID == e.ID && now.RecordedAt.Equal(e.RecordedAt)
		if loss, found := all.FirstLoss(e.epoch); kept == (found && e.Position > loss.Common) {
			return fmt.Errorf("position %d of epoch %q: kept is %v, but the last common position is %d", e.Position, e.epoch, kept, loss.Common)
		}
	}
	return nil
}

// Name implements rails.Rail.
func (*rollbacks) Name() string { return "bank" }

// Pay implements rails.Rail.
func (r *rollbacks) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if r.lost.Load() {
		r.w.violate("I13", "payout %s is paid although the log has lost events", p.Reference)
	}
	r.mu.Lock()
	r.paid[p.Reference] = true
	r.mu.Unlock()
	return r.Query(ctx, p.Reference)
}

// Query implements rails.Rail.
func (r *rollbacks) Query(_ context.Context, reference string) (rails.Result, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.paid[reference] {
		return rails.Result{State: rails.Paid, RailID: "B" + reference}, nil
	}
	return rails.Result{State: rails.NotFound}, nil
}
