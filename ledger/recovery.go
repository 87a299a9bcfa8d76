package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/logindex"
)

// ErrRecovering is the error of a payout request or an expiry in recovery mode: the wallet may still hold
// money that was paid out. Nothing was done, and the same key is safe.
var ErrRecovering = errors.New("the ledger was restored and is in recovery mode")

// Recovery is the state of the latest recovery. It is zero if there was none.
type Recovery struct {
	Active     bool      // the ledger is in recovery mode
	Since      time.Time // events after this time may be lost
	StartedAt  time.Time
	VoidAccess bool // see domain.EndRecovery
	Complete   bool // the restore left no gap: see domain.StartRecovery
}

func (r Recovery) hasGap() bool { return !r.StartedAt.IsZero() && !r.Complete }

// gapSettles is how long the payments of a gap can take to appear in statements. A further restore
// within that time keeps looking for them.
const gapSettles = 7 * 24 * time.Hour

// recoveryState is the fold of the recovery stream.
type recoveryState struct {
	stale   atomic.Bool // the stream may have events that are not folded
	matters atomic.Bool // a payout request has to be checked against the state
	reading sync.Mutex  // held while the stream is read

	merchants merchantList

	mu       sync.RWMutex
	next     int64 // the first revision that is not folded
	latest   Recovery
	started  int64                              // revision of the latest RecoveryStarted
	breaks   map[string][]domain.BreakOpened    // open ones, by reference
	ofBreak  map[string]string                  // reference of each open break
	assigned map[string]domain.AssignLostPayout // by payout number
}

// readRecovery catches up with the recovery stream.
func (l *Ledger) readRecovery(ctx context.Context) error {
	s := &l.recovery
	s.reading.Lock()
	defer s.reading.Unlock()
	s.stale.Store(false)
	for rec, err := range l.o.Store.ReadStream(ctx, domain.RecoveryStream, s.next, eventstore.ReadOptions{}) {
		var e domain.Event
		if err == nil {
			e, err = domain.Decode(rec.Type, rec.Version, rec.Data)
		}
		if err != nil {
			s.stale.Store(true)
			return fmt.Errorf("read the recovery state: %w", err)
		}
		s.apply(e, &rec)
	}
	return nil
}

func (s *recoveryState) apply(e domain.Event, rec *eventstore.Recorded) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.breaks == nil {
		s.breaks, s.ofBreak, s.assigned = map[string][]domain.BreakOpened{}, map[string]string{}, map[string]domain.AssignLostPayout{}
	}
	switch e := e.(type) {
	case domain.RecoveryStarted:
		recentGap := !s.latest.Complete && e.Since.Sub(s.latest.StartedAt) < gapSettles
		unsettled := s.latest.Active || recentGap
		if unsettled && s.latest.Since.Before(e.Since) {
			e.Since = s.latest.Since
		}
		hadGap := s.latest.Active && !s.latest.Complete
		s.latest = Recovery{Active: true, Since: e.Since, StartedAt: rec.RecordedAt.UTC(), Complete: e.Complete && !hadGap}
		s.started = rec.Revision
	case domain.RecoveryEnded:
		s.latest.Active, s.latest.VoidAccess = false, e.VoidAccess
		s.latest.Complete = e.Complete
	case domain.BreakOpened:
		s.breaks[e.Reference], s.ofBreak[e.Break] = append(s.breaks[e.Reference], e), e.Reference
	case domain.BreakClosed:
		reference := s.ofBreak[e.Break]
		delete(s.ofBreak, e.Break)
		s.breaks[reference] = slices.DeleteFunc(s.breaks[reference], func(b domain.BreakOpened) bool { return b.Break == e.Break })
		if len(s.breaks[reference]) == 0 {
			delete(s.breaks, reference)
		}
	case domain.LostPayoutAssigned:
		s.assigned[e.Number] = domain.AssignLostPayout(e)
		s.latest.Complete = false // whatever the backup promised
	}
	s.next = rec.Revision + 1
	s.matters.Store(s.latest.Active || s.latest.hasGap() || len(s.breaks)+len(s.assigned) > 0)
}

// Recovery returns the state of the latest recovery.
func (l *Ledger) Recovery(ctx context.Context) (Recovery, error) {
	s := &l.recovery
	if s.stale.Load() || l.several != nil && s.state().Active { // another node may have resumed
		if err := l.readRecovery(ctx); err != nil {
			return Recovery{}, err
		}
	}
	return s.state(), nil
}

func (s *recoveryState) state() Recovery {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.latest
}

// checkResumed returns ErrRecovering in recovery mode.
func (l *Ledger) checkResumed(ctx context.Context) error {
	state, err := l.Recovery(ctx)
	if state.Active {
		return ErrRecovering
	}
	return err
}

// Resume ends recovery mode, if the ledger is in it. It assumes that the restore left a gap: see CheckGap.
func (l *Ledger) Resume(ctx context.Context, note string) error {
	return l.EndRecovery(ctx, domain.EndRecovery{Note: note})
}

// EndRecovery is Resume with all fields of the command.
func (l *Ledger) EndRecovery(ctx context.Context, c domain.EndRecovery) error {
	if err := l.readRecovery(ctx); err != nil {
		return err
	}
	s := &l.recovery
	s.mu.RLock()
	latest, started := s.latest, s.started
	s.mu.RUnlock()
	if !latest.Active {
		return nil
	}
	if err := l.tellMerchants(ctx, "renumber-links", latest, domain.RenumberClaimLinks{RestoredAt: latest.StartedAt}); err != nil {
		return err
	}
	if !c.Complete {
		if err := l.recordGap(ctx, latest); err != nil {
			return err
		}
	}
	_, err := l.doOnce(ctx, "resume:"+strconv.FormatInt(started, 10), byPlatform, c)
	return err
}

// merchantList finds the merchants in the log. A call that runs out of time leaves its progress to the next.
type merchantList struct {
	mu   sync.Mutex
	read eventstore.Position
	ids  []string
}

func (m *merchantList) list(ctx context.Context, store eventstore.Store) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for rec, err := range logindex.Continue(ctx, store, &m.read, []string{registered}) {
		if err != nil {
			return nil, fmt.Errorf("list the merchants: %w", err)
		}
		if merchant, ok := domain.MerchantOfStream(rec.Stream); ok {
			m.ids = append(m.ids, merchant)
		}
	}
	return m.ids, nil
}

// tellMerchants gives every merchant a command, once for each name and recovery.
func (l *Ledger) tellMerchants(ctx context.Context, name string, of Recovery, c domain.Command) error {
	merchants, err := l.recovery.merchants.list(ctx, l.o.Store)
	if err != nil {
		return err
	}
	key := name + ":" + strconv.FormatInt(of.StartedAt.UnixNano(), 10)
	for _, merchant := range merchants {
		r := Request{Merchant: merchant, Key: key, Actor: byPlatform, Command: c}
		if _, err := l.Do(ctx, withPersonOf(ctx, r)); err != nil {
			return fmt.Errorf("%s of merchant %s: %w", domain.CommandName(c), merchant, err)
		}
	}
	return nil
}

// UnassignedBreaks returns the open breaks that belong to no merchant, ordered by ID.
func (l *Ledger) UnassignedBreaks(ctx context.Context) ([]domain.BreakOpened, error) {
	if err := l.readRecovery(ctx); err != nil {
		return nil, err
	}
	s := &l.recovery
	s.mu.RLock()
	defer s.mu.RUnlock()
	all := slices.Concat(slices.Collect(maps.Values(s.breaks))...)
	slices.SortFunc(all, func(a, b domain.BreakOpened) int { return cmp.Compare(a.Break, b.Break) })
	return all, nil
}

// OpenUnassignedBreak opens a break for a transaction that belongs to no merchant. If the transaction
// was reported before, the receipt is that of the first report, and Repeated.
func (l *Ledger) OpenUnassignedBreak(ctx context.Context, by domain.Actor, c domain.OpenUnassignedBreak) (Receipt, error) {
	return l.doOnce(ctx, "open:"+c.Break(), by, c)
}

// CloseUnassignedBreak closes a break that belongs to no merchant. The receipt has no events if there
// never was such a break.
func (l *Ledger) CloseUnassignedBreak(ctx context.Context, c domain.CloseUnassignedBreak) (Receipt, error) {
	if opened, err := l.Lookup(ctx, domain.RecoveryStream, "open:"+c.Break); err != nil || !opened.Repeated {
		return Receipt{}, err
	}
	return l.doOnce(ctx, "close:"+c.Break, byPlatform, c)
}

var byPlatform = domain.Actor{Role: domain.RolePlatform}

// doOnce issues a command of the recovery stream. The first one with a key is final, whatever the
// details of later ones.
func (l *Ledger) doOnce(ctx context.Context, key string, by domain.Actor, c domain.Command) (Receipt, error) {
	receipt, err := l.Do(ctx, withPersonOf(ctx, Request{Key: key, Actor: by, Command: c}))
	if errors.Is(err, ErrKeyReused) {
		receipt, err = l.Lookup(ctx, domain.RecoveryStream, key)
	}
	if err != nil {
		l.recovery.stale.Store(true) // it may have been stored
		return receipt, err
	}
	return receipt, l.readRecovery(ctx)
}
