// Package timers ends payouts that waited too long, so that nothing reserves
// money for ever: one that awaits its SMS code, its approval, or a submission
// that never came. It also records the reminders of payouts and disputes.
//
// A deadline is part of the merchant's folded state, so no timer is kept here
// that a restart could lose: the log says which payouts are open, and the state
// says until when. Whether a payout is really due is decided by the ledger, as
// every other command is (see domain.ExpirePayout).
package timers

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
)

// Ledger takes the commands of the clock and shows states; see ledger.Ledger.
type Ledger interface {
	Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error)
	View(ctx context.Context, merchant string, look func(*domain.Merchant)) error
}

// Owner tells whether a merchant's stream is this process's to look after; see follow.Options.
type Owner interface{ Mine(stream string) bool }

// OwnerFunc is a function that is an Owner.
type OwnerFunc func(stream string) bool

// Mine calls the function.
func (f OwnerFunc) Mine(stream string) bool { return f(stream) }

// Clock is the wall clock.
type Clock interface{ Now() time.Time }

// Options are the parts of a Dispatcher; all but the last three are required.
type Options struct {
	Ledger Ledger
	Store  eventstore.Store
	Keeper follow.Keeper // of the dispatcher's checkpoint
	Clock  Clock
	Log    *slog.Logger // default: none

	// Mine tells whose payouts this dispatcher looks after, where several work. Default: everybody's.
	Mine Owner
	// StartSpread is the time over which the first looks at what was open when Run
	// began are spread; default startSpread.
	StartSpread time.Duration
}

const (
	// maxOpen bounds the payouts that are open at one time, a hundred
	// bytes each. Beyond it reading pauses, and timers are late but not lost.
	maxOpen = 1_000_000
	// maxSleep bounds one wait, so that a wall clock that was set forward is
	// noticed within the hour.
	maxSleep = time.Hour
	// maxBatch bounds the payouts of one merchant that are looked up at once.
	maxBatch = 256
	// lookAgain is the pause after a deadline that was moved just then.
	lookAgain = time.Second
	// afterReminder is the pause before the state shows whether a reminder was recorded, and what
	// comes next. It keeps the retries rare while a cluster is being upgraded.
	afterReminder = time.Minute
	// ledgerTimeout bounds one command; it is given again under the same key.
	ledgerTimeout = 30 * time.Second
	// firstLook is the shortest time in which a payout can expire: the unit of every
	// limit. Until then nobody looks, and most payouts are over by then.
	firstLook = time.Minute
	// startSpread spreads the first looks at what was open when the process began, so
	// that the states of all merchants are not made at once, beside their commands.
	startSpread = 10 * time.Second
)

var clockActor = domain.Actor{Role: domain.RoleClock}

// Dispatcher follows the log and gives ExpirePayout for each payout whose
// deadline has passed, and RemindPayout for each that has waited for long.
type Dispatcher struct {
	o        Options
	follower *follow.Follower
	others   *sync.Map // keys of the work that Stats leaves out
}

// New makes a dispatcher. It does nothing before Run.
func New(o Options) *Dispatcher {
	if o.StartSpread <= 0 {
		o.StartSpread = clock.Recheck(o.Clock, startSpread) // a test may have moved its clock before the start
	}
	d := &Dispatcher{o: o, others: new(sync.Map)}
	var mine func(string) bool
	if o.Mine != nil {
		mine = o.Mine.Mine
	}
	d.follower = follow.New(follow.Options{
		Name: "timers", Store: o.Store, Keeper: o.Keeper, Mine: mine, MaxOpen: maxOpen, Log: o.Log, Clock: o.Clock,
		Filter: eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: followed},
	}, d)
	return d
}

// Run works until ctx ends or the store closes; see follow.Follower.Run.
func (d *Dispatcher) Run(ctx context.Context) error { return d.follower.Run(ctx) }

// Stats is how far it is. It counts the payouts that can expire, not disputes, payouts at their
// provider or failed ones whose locked money is awaited. It may be called at any time.
func (d *Dispatcher) Stats() follow.Stats {
	s := d.follower.Stats()
	for key := range d.others.Range {
		if d.follower.Has(key.(string)) {
			s.Active = max(s.Active-1, 0)
		} else {
			d.others.Delete(key)
		}
	}
	return s
}

var (
	// waiting are the events after which a payout can expire. A claim can also follow a submission,
	// if the account was rejected.
	waiting = []string{
		domain.TypeName(domain.PayoutRequested{}), domain.TypeName(domain.ApprovalRequested{}), domain.TypeName(domain.PayoutAuthorized{}),
		domain.TypeName(domain.ClaimOpened{}),
	}
	// atProvider are those after which its provider may owe an outcome or the locked money.
	atProvider = []string{domain.TypeName(domain.PayoutSubmitted{}), domain.TypeName(domain.ReturnAwaited{}), domain.TypeName(domain.ReturnNoted{})}
	opening    = slices.Concat(waiting, atProvider)
	closing    = domain.EffectEnd.Types()
	followed   = slices.Concat(opening, closing, disputeTypes)
)

// Read implements follow.Handler: a payout is watched from its request until it
// is over, and again while its locked money is due back.
func (d *Dispatcher) Read(e *eventstore.Recorded) (follow.Change, error) {
	if slices.Contains(disputeTypes, e.Type) {
		change, _, err := readDispute(e)
		return change, err
	}
	payout, err := domain.PayoutOf(e.Data)
	if err != nil {
		return follow.Change{}, err
	}
	d.classify(payout, e.Type)
	if slices.Contains(closing, e.Type) {
		return follow.Change{Op: follow.Close, Key: payout}, nil
	}
	return follow.Change{Op: follow.Open, Key: payout, After: firstLook}, nil
}

// classify notes whether Stats counts the work under a key, by the type of its latest event.
func (d *Dispatcher) classify(key, eventType string) {
	if slices.Contains(atProvider, eventType) || slices.Contains(disputeTypes, eventType) {
		d.others.Store(key, nil)
	} else {
		d.others.Delete(key)
	}
}

// Handle implements follow.Handler: expire the payout, record its reminder, or sleep until one of
// them may be due. The deadline moves when a code is sent again, so it is read anew each time.
func (d *Dispatcher) Handle(ctx context.Context, w follow.Work) (follow.Answer, error) {
	merchant, ok := domain.MerchantOfStream(w.Event.Stream)
	if !ok {
		return follow.Answer{}, fmt.Errorf("stream %s is not a merchant stream", w.Event.Stream)
	}
	d.classify(w.Key, w.Event.Type) // work from the checkpoint has not passed through Read
	if !w.Fresh && w.Attempt == 0 {
		if wait := d.spread(w.Key); wait > 0 {
			return follow.Answer{Outcome: follow.Again, After: wait}, nil
		}
	}
	if slices.Contains(disputeTypes, w.Event.Type) {
		return d.remind(ctx, merchant, w)
	}
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	var deadline time.Time
	var reminder domain.Reminder
	var reminds bool
	now := d.o.Clock.Now()
	if err := d.o.Ledger.View(ctx, merchant, func(m *domain.Merchant) {
		if p := m.Payouts[w.Key]; p != nil {
			deadline = p.Deadline
			reminder, reminds = m.NextReminder(p, now)
		}
	}); err != nil {
		return follow.Answer{}, err
	}
	sleep := maxSleep
	if !deadline.IsZero() {
		sleep = min(sleep, deadline.Sub(now))
	}
	switch {
	case deadline.IsZero() && !reminds: // nothing is due before its next event
		return follow.Answer{}, nil
	case sleep <= 0:
		expired, err := expire(ctx, d.o.Ledger, merchant, w.Key, deadline)
		if err == nil && !expired { // the deadline was moved since we looked
			return follow.Answer{Outcome: follow.Again, After: lookAgain}, nil
		}
		return follow.Answer{}, err
	case !reminds:
	case now.Before(reminder.At):
		sleep = min(sleep, reminder.At.Sub(now))
	default:
		if err := d.remindPayout(ctx, merchant, w.Key, reminder, now); err != nil {
			return follow.Answer{}, err
		}
		sleep = min(sleep, afterReminder)
	}
	return follow.Answer{Outcome: follow.Again, After: sleep}, nil
}

// spread is some time from 0 to the spread of a start, the same for the same payout.
func (d *Dispatcher) spread(payout string) time.Duration {
	h := fnv.New32a()
	h.Write([]byte(payout))
	return time.Duration(int64(h.Sum32()>>16) * int64(d.o.StartSpread) >> 16)
}

// FireDue expires every payout of a merchant whose deadline is now or before, and
// returns how many. It is for a process that does not stay: one that runs for
// long has a Dispatcher. Nothing is due while the ledger distrusts its clock or is in recovery mode.
func FireDue(ctx context.Context, l Ledger, merchant string, now time.Time) (fired int, err error) {
	for {
		var due []string
		deadlines := map[string]time.Time{}
		if err := l.View(ctx, merchant, func(m *domain.Merchant) {
			due = m.Due(now, maxBatch)
			for _, no := range due {
				deadlines[no] = m.Payouts[no].Deadline
			}
		}); err != nil {
			return fired, err
		}
		if len(due) == 0 {
			return fired, nil
		}
		for _, no := range due {
			_, err := expire(ctx, l, merchant, no, deadlines[no])
			if errors.Is(err, clock.ErrJumped) || errors.Is(err, ledger.ErrRecovering) {
				return fired, nil
			}
			if err != nil {
				return fired, err
			}
			fired++
		}
	}
}

// expire gives the command at the deadline that it answers, and tells whether it
// was due. The key names that deadline: one that was moved meanwhile makes the
// command do nothing, and the next deadline is another command.
func expire(ctx context.Context, l Ledger, merchant, payout string, deadline time.Time) (expired bool, err error) {
	receipt, err := l.Do(ctx, ledger.Request{
		Merchant: merchant, Key: fmt.Sprintf("expire:%s:%d", payout, deadline.UnixNano()), Actor: clockActor,
		EffectiveAt: deadline, Command: domain.ExpirePayout{Payout: payout},
	})
	if err != nil {
		return false, fmt.Errorf("expire payout %s: %w", payout, err)
	}
	if no := receipt.Refusal(); no != nil {
		return false, fmt.Errorf("expire payout %s: %w", payout, no)
	}
	return len(receipt.Events) > 0, nil
}
