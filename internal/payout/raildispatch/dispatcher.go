package raildispatch

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// Ledger is what the dispatcher needs of a *ledger.Ledger.
type Ledger interface {
	Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error)
	View(ctx context.Context, merchant string, look func(*domain.Merchant)) error
	ViewIf(ctx context.Context, merchant string, needed func(*domain.Merchant) bool, look func(*domain.Merchant)) error
	ViewPayouts(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error
	RuleAgainstRetry(ctx context.Context, merchant, payout string) (domain.Rule, error)
}

// Options are the parts of a Dispatcher. The first four are required.
type Options struct {
	Ledger Ledger
	Store  eventstore.Store
	Keeper follow.Keeper // of the dispatcher's checkpoint
	Rail   rails.Rail    // new payouts go to it

	// Later gives a command without waiting for its receipt, which then gets: it is
	// ledger.Ledger.DoLater. Default: Ledger.Do, waited for.
	Later func(ctx context.Context, r ledger.Request, then func(ledger.Receipt, error))
	// Others are rails that payouts were submitted to earlier; they are finished
	// there, under the reference that they have there.
	Others []rails.Rail
	// Own are the rails of merchants that have another one than Rail, by their id.
	Own map[string]rails.Rail
	// Mine tells whose payouts this dispatcher brings on their way, where several work; see
	// follow.Options.
	Mine func(stream string) bool
	// Payees knows where money goes. nil: rails pay whoever a payment names.
	Payees Payees
	// Claimed returns the name of the rail that a payout's customer chose, "" for none. It is asked
	// when a payout that was held back resumes. nil: such a payout resumes only on the merchant's rail.
	Claimed func(ctx context.Context, merchant, payout string) (string, error)
	// Choose, if not nil, replaces Claimed, and is also asked when a payout is authorized or claimed. It
	// lets a merchant have a rail for each kind of account. With a *Trouble as its error, the payout waits
	// and the named rail reports why. A submitted payout stays with its rail; if that has refused every
	// order and is no longer the choice, the payout fails.
	Choose func(ctx context.Context, merchant, payout string) (string, error)
	// OrdersReady, if not nil, is closed once the ledger can look orders up. Late submissions and retries wait for it.
	OrdersReady <-chan struct{}
	// BeforePay, if not nil, may delay or refuse each payment. It gets the position of the payout's
	// PayoutSubmitted or TransferRetried. An error that wraps ErrNotBegun records nothing, and the payment is tried again.
	BeforePay func(ctx context.Context, submitted eventstore.Position) error

	Now         func() time.Time // default time.Now: see Forgetful
	Workers     int              // payouts worked on at once; default follow.DefaultWorkers
	CallTimeout time.Duration    // of one call of a rail; default DefaultCallTimeout
	// AskFirst and AskMax bound the delay before a rail is asked again for an
	// outcome; it doubles from one to the other. Defaults DefaultAskFirst and
	// DefaultAskMax.
	AskFirst, AskMax time.Duration
	Log              *slog.Logger // default: none
	// Wrap puts something around every piece of work, for traces; default nothing.
	Wrap func(follow.Handler) follow.Handler
	// Clock is optional; see follow.Options.
	Clock clock.Clock
}

// Payees knows the accounts behind pseudonyms.
type Payees interface {
	// Account is the account that a pseudonym stands for, the zero Account if it stands for
	// something else, and ErrForgotten if it was erased.
	Account(ctx context.Context, pseudonym string) (rails.Account, error)
	// At returns the accounts that a merchant may pay: it may have erased one that others have not.
	At(merchant string) Payees
}

// ErrForgotten: somebody asked for a person to be forgotten, and nobody knows any more where
// their money was to go.
var ErrForgotten = errors.New("the payee's account was erased")

const (
	// DefaultCallTimeout is longer than any payment API takes when it works.
	DefaultCallTimeout = 30 * time.Second
	// DefaultAskFirst: most lost answers are known a second later.
	DefaultAskFirst = time.Second
	// DefaultAskMax: a rail that was down for hours is asked soon after it is
	// back, and is not kept busy by payouts that it can't tell of.
	DefaultAskMax = 5 * time.Minute

	// ledgerTimeout bounds a command that is waited for. One that takes longer is given again
	// under the same key.
	ledgerTimeout = 30 * time.Second
	// lateAfter is how long the facts of a decision count as current. A backlog rarely lasts as long,
	// and looking its orders up would make it worse.
	lateAfter = time.Minute
)

// processor is whom the dispatcher acts as.
var processor = domain.Actor{Role: domain.RoleProcessor}

// Dispatcher follows the log from its own checkpoint and brings every authorised
// payout to its rail: PayoutAuthorized is answered by SubmitPayout, and only when
// PayoutSubmitted is durable is the rail called; its answer goes back as
// RecordPaid, RecordFailed or RecordUnknown. It reports by commands alone, whose
// keys follow from the payout, so whatever it does twice counts once.
//
// A payout stays open work from PayoutAuthorized until the log has its end. A
// crash at any moment therefore leaves one of these:
//
//   - before PayoutSubmitted is durable: the rail was not called, SubmitPayout is
//     given again;
//   - after it: the rail may have been called. The next process asks it first,
//     and pays only under the same reference, which a rail pays once.
//
// A verified refusal goes back as RecordRefused. Each order after it is preceded by RetryTransfer, so
// that the log knows whether every order was refused; see domain.Attempts.
//
// Before a replacement is sent or sent again, the open transfers of its promise are queried, and
// cancelled where that is possible. It waits while their provider could still pay one.
//
// A payout that is held back waits, as a pointer into the log, for a change of its merchant's
// arrears, service, profile or policy. One that waits for its customer's account is no work
// from ClaimOpened until ClaimAccepted, which names its rail.
//
// Handle does the work of one event. Begin is Handle without a wait.
type Dispatcher struct {
	o          Options
	started    time.Time
	rails      map[string]rails.Rail
	troubles   troubles
	proofs     accountProofs
	tickets    payoutMap[ticket]
	pauses     payoutMap[pause]
	payments   map[string]*atomic.Int64 // made by each rail, for this process
	confirming payoutSet                // payouts that wait for their payees
	follower   *follow.Follower
	crew       crew // calls the rails
}

// NewDispatcher is a dispatcher that is ready to Run.
func NewDispatcher(o Options) *Dispatcher {
	if o.CallTimeout <= 0 {
		o.CallTimeout = DefaultCallTimeout
	}
	if o.AskFirst <= 0 {
		o.AskFirst = DefaultAskFirst
	}
	if o.AskMax <= 0 {
		o.AskMax = DefaultAskMax
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Choose != nil {
		o.Claimed = o.Choose
	}
	if o.Later == nil {
		o.Later = waitFor(o.Ledger)
	}
	d := &Dispatcher{o: o, started: o.Now(), crew: make(crew), rails: make(map[string]rails.Rail), payments: make(map[string]*atomic.Int64)}
	for _, r := range slices.Concat(o.Others, slices.Collect(maps.Values(o.Own)), []rails.Rail{o.Rail}) {
		d.rails[r.Name()], d.payments[r.Name()] = r, new(atomic.Int64)
	}
	var handler follow.Handler = d
	if o.Wrap != nil {
		handler = o.Wrap(d)
	}
	d.follower = follow.New(follow.Options{
		Name: "rails", Store: o.Store, Keeper: o.Keeper, Mine: o.Mine, Workers: o.Workers, Log: o.Log, Clock: o.Clock,
		Filter: eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: followed},
	}, handler)
	return d
}

// waitFor makes Options.Later of a Ledger.
func waitFor(l Ledger) func(context.Context, ledger.Request, func(ledger.Receipt, error)) {
	return func(ctx context.Context, r ledger.Request, then func(ledger.Receipt, error)) {
		go func() {
			ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
			defer cancel()
			then(l.Do(ctx, r))
		}()
	}
}

// Run dispatches until ctx ends or the store closes; see follow.Follower.Run.
func (d *Dispatcher) Run(ctx context.Context) error { return d.follower.Run(ctx) }

// Stats tells how far the dispatcher is. Parked payouts are held back, and polled ones wait at their provider.
func (d *Dispatcher) Stats() follow.Stats { return d.follower.Stats() }

// Confirming is how many of the active payouts wait for their payees to confirm.
func (d *Dispatcher) Confirming() int { return d.confirming.len() }

// Handle implements follow.Handler.
func (d *Dispatcher) Handle(ctx context.Context, w follow.Work) (answer follow.Answer, err error) {
	answered := make(chan struct{})
	d.Begin(ctx, w, func(a follow.Answer, fault error) {
		answer, err = a, fault
		close(answered)
	})
	<-answered
	return answer, err
}

// Begin implements follow.Beginner: of a payout on its way only the call of its rail has a
// goroutine.
func (d *Dispatcher) Begin(ctx context.Context, w follow.Work, answer func(follow.Answer, error)) {
	merchant, ok := domain.MerchantOfStream(w.Event.Stream)
	if !ok {
		answer(follow.Answer{}, fmt.Errorf("stream %s is not a merchant stream", w.Event.Stream))
		return
	}
	meta, _, err := domain.DecodeMeta(w.Event.Meta)
	if err != nil {
		answer(follow.Answer{}, err)
		return
	}
	j := job{d: d, payout: w.Key, merchant: merchant, at: follow.AnsweredAt(meta.EffectiveAt, w.Event.RecordedAt)}
	switch w.Event.Type {
	case typeAuthorized:
		j.submitToChosen(ctx, d.o.Choose, "submit:"+w.Key, w, answer)
		return
	case typeAccepted, typeCleared, typeResumed, typeProfile, typePolicy:
		j.submitAfter(ctx, w, answer)
		return
	}
	e, err := domain.Decode(w.Event.Type, w.Event.Version, w.Event.Data)
	if err != nil {
		answer(follow.Answer{}, err)
		return
	}
	submitted, ok := e.(domain.PayoutSubmitted)
	if !ok {
		answer(follow.Answer{}, fmt.Errorf("event %s requires no action", w.Event.Type))
		return
	}
	d.crew.start(ctx, func() { j.settle(ctx, submitted, w, answer) })
}

// job is the work on one event of a payout.
type job struct {
	d         *Dispatcher
	payout    string
	merchant  string
	standing  *standing // known once the rail is asked
	reference string    // known once the rail is asked
	payee     string    // by pseudonym; known once the rail is asked
	transfer  int       // as in domain.RecordPaid; known once the rail is asked
	at        time.Time // effective time of everything that answers the event, see follow.AnsweredAt
}

// submit asks the ledger for the right to call the rail, and calls it with the right that it has
// just got. Else the log says what came of it, and the next event is the next work.
func (j job) submit(ctx context.Context, rail rails.Rail, key string, w follow.Work, answer func(follow.Answer, error)) {
	if closed, ok := rails.As[rails.Closed](rail); ok {
		j.tell(rail, rails.Trouble{Code: codeClosed, Do: closed.Closed().Error()}, false)
		answer(j.askAgain(w.Attempt), nil)
		return
	}
	submit := domain.SubmitPayout{Payout: j.payout, Rail: rail.Name(), Source: rails.SourceFrom(rail), Unasked: true}
	if configured, ok := rails.As[rails.Configured](rail); ok {
		submit.Settings = configured.OrderSettings()
	}
	if locker, ok := rails.As[rails.Locker](rail); ok {
		submit.Locks = locker.LocksOnOrder()
	}
	resumed := w.Event.Type != typeAuthorized && w.Event.Type != typeAccepted
	// What was authorized before this process started may have been decided without its order source.
	inherited := w.Event.RecordedAt.Before(j.d.started)
	submit.Late = resumed || inherited || j.d.o.Now().Sub(w.Event.RecordedAt) > lateAfter
	if submit.Late {
		go j.sendSubmit(ctx, key, submit, w, answer) // the ledger looks the order up, and the caller must not wait
		return
	}
	j.sendSubmit(ctx, key, submit, w, answer)
}

// awaitOrders waits until the ledger can look orders up.
func (d *Dispatcher) awaitOrders(ctx context.Context) error {
	if d.o.OrdersReady == nil {
		return nil
	}
	select {
	case <-d.o.OrdersReady:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (j job) sendSubmit(ctx context.Context, key string, submit domain.SubmitPayout, w follow.Work, answer func(follow.Answer, error)) {
	if submit.Late {
		if err := j.d.awaitOrders(ctx); err != nil {
			answer(follow.Answer{}, err)
			return
		}
	}
	goOn, attempt := w.GoOn, w.Attempt // or the closure would move w to the heap
	j.do(ctx, key, submit, func(receipt ledger.Receipt, err error) {
		switch {
		case errors.Is(err, ledger.ErrKeyReused): // submitted already, to the rail that was in use then
			answer(follow.Answer{}, nil)
			return
		case err != nil:
			answer(follow.Answer{}, err)
			return
		case len(receipt.Events) == 0 && submit.Unasked:
			go j.submitAfterAsking(ctx, key, submit, follow.Work{GoOn: goOn, Attempt: attempt}, answer)
			return
		case len(receipt.Events) == 0: // nothing new: it is still held back
			answer(follow.Answer{Outcome: follow.Aside}, nil)
			return
		}
		last := len(receipt.Events) - 1
		submitted, ok := receipt.Events[last].(domain.PayoutSubmitted)
		if ok && !receipt.Repeated && j.d.shared() {
			j.d.tickets.put(j.payout, ticket{attempt: 1})
		}
		if !ok || receipt.Repeated || !goOn { // cancelled meanwhile, held back or rejected; or somebody may have called the rail
			answer(follow.Answer{}, nil)
			return
		}
		j.at = follow.AnsweredAt(receipt.EffectiveAt, receipt.RecordedAt)
		w := follow.Work{Key: j.payout, Event: eventstore.Recorded{Event: eventstore.Event{RecordedAt: receipt.RecordedAt}, Position: receipt.Position}, Fresh: true}
		also := receipt.Last
		j.d.crew.start(ctx, func() {
			j.settle(ctx, submitted, w, func(a follow.Answer, err error) {
				a.Also = also
				answer(a, err)
			})
		})
	})
}

// rail is where the merchant's new payouts go.
func (j job) rail() rails.Rail {
	if own := j.d.o.Own[j.merchant]; own != nil {
		return own
	}
	return j.d.o.Rail
}

// do gives a command. then gets the receipt and must return soon.
func (j job) do(ctx context.Context, key string, c domain.Command, then func(ledger.Receipt, error)) {
	j.d.o.Later(ctx, ledger.Request{
		Merchant: j.merchant, Key: key, Actor: processor, EffectiveAt: j.at, Command: c,
	}, then)
}
