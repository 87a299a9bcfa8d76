package smsdispatch

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/text/oneline"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// Ledger is what the dispatcher needs of a *ledger.Ledger.
type Ledger interface {
	Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error)
	Check(ctx context.Context, r ledger.Request) (ledger.Receipt, error)
	Lookup(ctx context.Context, stream, key string) (ledger.Receipt, error)
	View(ctx context.Context, merchant string, look func(*domain.Merchant)) error
}

// Phones tells the number behind a pseudonym; see vault.Vault.
type Phones interface {
	Reveal(ctx context.Context, pseudonym string) (number string, salt []byte, err error)
}

// Options are the parts of a Dispatcher. The first six are required.
type Options struct {
	Ledger Ledger
	Store  eventstore.Store
	Keeper follow.Keeper // of the dispatcher's checkpoint
	Sender sms.Sender
	Codes  *sms.Codes
	Phones Phones

	// Mine tells whose payouts this dispatcher brings on their way, where several work; see
	// follow.Options.
	Mine func(stream string) bool
	// CountAll counts texts also for merchants that limit none: see SentTo.
	CountAll bool

	Workers     int           // messages under way at once; default follow.DefaultWorkers
	SendTimeout time.Duration // of one Send; default DefaultSendTimeout
	// Tries is how often a message is handed to the provider before its failure
	// is recorded; default DefaultTries. RetryFirst and RetryMax bound the delay
	// between two of them; defaults DefaultRetryFirst and DefaultRetryMax.
	Tries                int
	RetryFirst, RetryMax time.Duration
	Log                  *slog.Logger // default: none
	// Wrap puts something around every piece of work, for traces; default nothing.
	Wrap func(follow.Handler) follow.Handler
	// Clock is optional; see follow.Options.
	Clock clock.Clock
}

const (
	// DefaultSendTimeout: an operator who waits longer asks for another code.
	DefaultSendTimeout = 10 * time.Second
	// DefaultTries, with the delays between them, end well within a code's life
	// of five minutes: the operator learns soon that no code will come.
	DefaultTries      = 5
	DefaultRetryFirst = 500 * time.Millisecond // a provider's hiccup
	DefaultRetryMax   = 10 * time.Second       // a provider's restart

	// soonPause is between tries after ErrSoon: DefaultTries of them take more than a minute.
	soonPause = 20 * time.Second

	// ledgerTimeout bounds one command, which is given again under the same key.
	ledgerTimeout = 30 * time.Second
)

var sender = domain.Actor{Role: domain.RoleSender}

// Dispatcher follows the log from its own checkpoint and sends a code for every
// challenge that was issued, then reports by RecordSMSSent or RecordSMSFailed.
//
// Delivery is at least once: a crash after the provider took the message and
// before SMSSent is durable sends the same code again. A challenge that the log
// says was sent, confirmed, locked or replaced, or whose payout ended, is not
// sent, however old the checkpoint is. Nor is one that the phone's limits forbid:
// the payout stays as it is, with the time from which a code may be asked for. One
// whose life is over, as after a pause of the service, is reported as not sent.
type Dispatcher struct {
	o        Options
	follower *follow.Follower
	last     *request // that Read has seen
	limits   limitsCache
	taken    taken
}

// NewDispatcher is a dispatcher that is ready to Run.
func NewDispatcher(o Options) *Dispatcher {
	if o.SendTimeout <= 0 {
		o.SendTimeout = DefaultSendTimeout
	}
	if o.Tries <= 0 {
		o.Tries = DefaultTries
	}
	if o.RetryFirst <= 0 {
		o.RetryFirst = DefaultRetryFirst
	}
	if o.RetryMax <= 0 {
		o.RetryMax = DefaultRetryMax
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	d := &Dispatcher{o: o}
	var handler follow.Handler = d
	if o.Wrap != nil {
		handler = o.Wrap(d)
	}
	d.follower = follow.New(follow.Options{
		Name: "sms", Store: o.Store, Keeper: o.Keeper, Mine: o.Mine, Workers: o.Workers, Log: o.Log, Clock: o.Clock,
		Filter: eventstore.Filter{StreamPrefix: domain.MerchantStream(""), Types: followed},
	}, handler)
	return d
}

// Run dispatches until ctx ends or the store closes; see follow.Follower.Run.
func (d *Dispatcher) Run(ctx context.Context) error { return d.follower.Run(ctx) }

// Stats tells how far the dispatcher is.
func (d *Dispatcher) Stats() follow.Stats { return d.follower.Stats() }

// Handle implements follow.Handler: it sends the code of one challenge.
func (d *Dispatcher) Handle(ctx context.Context, w follow.Work) (follow.Answer, error) {
	m, err := d.message(ctx, &w.Event, w.Memo)
	if err != nil {
		return follow.Answer{}, err
	}
	if id, ok := d.taken.id(m.Reference); ok {
		return follow.Answer{}, d.reportSent(ctx, &w, m, id)
	}
	if m.Count > 1 {
		void, err := d.void(ctx, &m)
		if err != nil || void {
			return follow.Answer{}, err
		}
	}
	over, err := d.ended(ctx, &m, &w)
	if err != nil {
		return follow.Answer{}, err
	}
	if over { // before it counts as a text to the phone
		d.o.Log.Warn("sms: code no longer valid before it could be sent", "message", m, "attempt", w.Attempt)
		return follow.Answer{}, d.reportFailed(ctx, &w, &m, "the code ended before it could be sent")
	}
	if err = d.reveal(ctx, &m); err == nil {
		later, refused, fault := d.count(ctx, &m)
		if fault != nil {
			return follow.Answer{}, fault
		}
		if refused {
			return follow.Answer{}, d.report(ctx, &w, m, "sms-failed:", domain.RecordSMSFailed{
				Payout: m.Payout, Challenge: m.Challenge, Send: m.Send, Provider: d.o.Sender.Name(),
				Why: string(domain.RuleSMSLimitExceeded), RetryAt: later,
			})
		}
	}
	var id string
	if err == nil {
		id, err = d.send(ctx, &m)
	}
	if ctx.Err() != nil {
		return follow.Answer{}, ctx.Err()
	}
	if err != nil && w.Attempt+1 < d.o.Tries && !errors.Is(err, sms.ErrRejected) {
		d.o.Log.Warn("sms: sending failed; retrying", "message", m, "attempt", w.Attempt, "error", err)
		after := follow.Backoff(m.Reference, w.Attempt, d.o.RetryFirst, d.o.RetryMax)
		if errors.Is(err, sms.ErrSoon) {
			after = soonPause
		}
		return follow.Answer{Outcome: follow.Again, After: after}, nil
	}
	if err != nil {
		d.o.Log.Error("sms: sending failed", "message", m, "attempt", w.Attempt, "error", err)
		return follow.Answer{}, d.reportFailed(ctx, &w, &m, oneline.Printable(err.Error(), maxWhyBytes))
	}
	return follow.Answer{}, d.reportSent(ctx, &w, m, messageID(&m, id))
}

// reportSent records that the provider took a message. While the ledger can't, as with a full
// disk, the work comes again, and must not text again.
func (d *Dispatcher) reportSent(ctx context.Context, w *follow.Work, m sms.Message, id string) error {
	err := d.report(ctx, w, m, "sms-sent:", domain.RecordSMSSent{
		Payout: m.Payout, Challenge: m.Challenge, Send: m.Send, Provider: d.o.Sender.Name(), MessageID: id,
	})
	d.taken.note(m.Reference, id, err != nil)
	return err
}

// reportFailed records that no provider took a message. It may have been counted when it was tried.
func (d *Dispatcher) reportFailed(ctx context.Context, w *follow.Work, m *sms.Message, why string) error {
	err := d.report(ctx, w, *m, "sms-failed:", domain.RecordSMSFailed{
		Payout: m.Payout, Challenge: m.Challenge, Send: m.Send, Provider: d.o.Sender.Name(), Why: why,
	})
	if err == nil {
		if fault := d.uncount(ctx, m); fault != nil {
			d.o.Log.Warn("sms: cannot remove an unsent message from the phone's count", "message", *m, "error", fault)
		}
	}
	return err
}

// taken are the messages that the provider took and the ledger does not know of yet: their
// provider's numbers by reference. A restart forgets them, and texts those codes again.
type taken struct {
	mu  sync.Mutex
	ids map[string]string
}

// maxTaken is as much as can be open at once. Of a payout that ends meanwhile nobody asks again,
// so what is kept of those is dropped there.
const maxTaken = follow.DefaultMaxOpen

func (t *taken) id(reference string) (id string, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	id, ok = t.ids[reference]
	return id, ok
}

func (t *taken) note(reference, id string, unreported bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case !unreported:
		delete(t.ids, reference)
		return
	case t.ids == nil || len(t.ids) >= maxTaken:
		t.ids = map[string]string{}
	}
	t.ids[reference] = id
}

// void tells whether one of the payouts has changed that a code is for: then it would
// confirm nothing.
func (d *Dispatcher) void(ctx context.Context, m *sms.Message) (void bool, err error) {
	err = d.o.Ledger.View(ctx, m.Merchant, func(s *domain.Merchant) {
		p := s.Payouts[m.Payout]
		if void = p == nil || p.State != domain.AwaitingSMS || p.Challenge.ID != m.Challenge; !void {
			_, changed := s.Sharing(p)
			void = changed != ""
		}
	})
	return void, err
}

// shortestLife is the least that a policy can give a code.
const shortestLife = 30 * time.Second

// ended tells whether a code's life is over: the service stood still, or the provider was slow
// for very long. Its text would bring a code that is refused. The ledger's clock dated the event,
// so it says how old that is; effective times don't, which a backfill has in the past.
func (d *Dispatcher) ended(ctx context.Context, m *sms.Message, w *follow.Work) (bool, error) {
	if r, ok := w.Memo.(*request); ok && w.Fresh && time.Since(r.read) < shortestLife { // most are
		return false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	now, err := d.o.Ledger.Check(ctx, ledger.Request{Merchant: m.Merchant, Key: "code-age", Actor: sender, Command: domain.RecordSMSSent{
		Payout: m.Payout, Challenge: m.Challenge, Send: m.Send, Provider: d.o.Sender.Name(),
	}})
	if err != nil {
		return false, fmt.Errorf("check the age of a code: %w", err)
	}
	return now.RecordedAt.Sub(w.Event.RecordedAt) > m.ExpiresAt.Sub(m.IssuedAt), nil
}

// report records what became of a message. What another try recorded stands: the
// provider may have given it another number then.
func (d *Dispatcher) report(ctx context.Context, w *follow.Work, m sms.Message, key string, c domain.Command) error {
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	receipt, err := d.o.Ledger.Do(ctx, ledger.Request{
		Merchant: m.Merchant, Key: key + m.Reference, Actor: sender, EffectiveAt: follow.AnsweredAt(m.IssuedAt, w.Event.RecordedAt), Command: c,
	})
	if errors.Is(err, ledger.ErrKeyReused) {
		return nil
	}
	if err != nil {
		return err
	}
	if refusal := receipt.Refusal(); refusal != nil {
		d.o.Log.Error("sms: the ledger refused the send result", "message", m, "refusal", refusal.Error())
	}
	return nil
}
