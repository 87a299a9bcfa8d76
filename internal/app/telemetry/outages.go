package telemetry

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

const (
	// outageAfter is how many calls in a row fail before that is an outage, and not bad luck.
	outageAfter = 3
	// railOutageFor is how long a rail's last failure counts. A payout that still waits is retried sooner.
	railOutageFor = 3 * rails.DefaultAskMax
)

// Outages has what this process's latest calls show of the rails, the SMS provider and the log.
// Its exported methods also work on nil, and may be called concurrently.
type Outages struct {
	fullAt    atomic.Pointer[time.Time]
	stillFull atomic.Bool

	mu        sync.Mutex
	rails     map[string]railStreak
	smsFailed int
	smsError  string
}

// railStreak counts orders apart, because a provider may answer queries while it takes no order.
type railStreak struct {
	orders, queries int
	last            time.Time
}

// Outages returns those that the telemetry observes.
func (t *Telemetry) Outages() *Outages { return &t.outages }

func (o *Outages) railCalled(rail string, order bool, result rails.Result, err error) {
	if errors.Is(err, rails.ErrNotBegun) || errors.Is(err, context.Canceled) {
		return
	}
	_, rejected := errors.AsType[*rails.Rejection](err)
	responded := err == nil || rejected || rails.TroubleOf(err) != nil
	o.mu.Lock()
	defer o.mu.Unlock()
	s := o.rails[rail]
	if time.Since(s.last) > railOutageFor {
		s = railStreak{}
	}
	switch {
	case !responded && order:
		s.orders, s.last = s.orders+1, time.Now()
	case !responded:
		s.queries, s.last = s.queries+1, time.Now()
	case !order && err == nil && result.State == rails.NotFound:
		s.queries = 0
	default:
		s = railStreak{}
	}
	if o.rails == nil {
		o.rails = map[string]railStreak{}
	}
	o.rails[rail] = s
}

// Rails lists the rails whose latest calls got no usable response.
func (o *Outages) Rails() []string {
	if o == nil {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(o.rails)), func(rail string) bool {
		s := o.rails[rail]
		return max(s.orders, s.queries) < outageAfter || time.Since(s.last) > railOutageFor
	})
}

func (o *Outages) smsCalled(m *sms.Message, err error) {
	if errors.Is(err, sms.ErrSoon) || errors.Is(err, context.Canceled) {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if err == nil {
		o.smsFailed = 0
		return
	}
	o.smsFailed++
	o.smsError = sms.Redact(*m, err.Error())
}

// SMS reports whether the latest codes could not be sent, and why.
func (o *Outages) SMS() (why string, failing bool) {
	if o == nil {
		return "", false
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.smsError, o.smsFailed >= outageAfter
}

func (o *Outages) commandEnded(outcome *ledger.Outcome) {
	switch {
	case errors.Is(outcome.Err, eventstore.ErrFull):
		o.fullAt.Store(new(time.Now()))
		o.stillFull.Store(true)
	case o.stillFull.Load() && outcome.Err == nil && !outcome.Receipt.Repeated && len(outcome.Receipt.Events) > 0:
		o.stillFull.Store(false)
	}
}

// LogFull returns when the log last refused a command for lack of space, or the zero time.
func (o *Outages) LogFull() (at time.Time, writtenSince bool) {
	if o == nil || o.fullAt.Load() == nil {
		return time.Time{}, false
	}
	return *o.fullAt.Load(), !o.stillFull.Load()
}
