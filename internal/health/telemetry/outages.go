package telemetry

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/sms"
)

const (
	// outageAfter is how many calls in a row fail before that is an outage, and not bad luck.
	outageAfter = 3
	// retriedWithin is longer than the pause between the calls of a payout that still waits.
	retriedWithin = 3 * raildispatch.DefaultAskMax
)

// Outages has what this node's calls show of the rails, the SMS provider and the log. A provider's
// outage ends only on evidence, so it outlasts a restart. The exported methods also work on nil,
// and may be called concurrently.
type Outages struct {
	fullAt    atomic.Pointer[time.Time]
	stillFull atomic.Bool

	mu       sync.Mutex
	rails    map[string]*railState
	sms      streak
	rejected []string             // the codes in sms that count only once
	worked   map[string]time.Time // the last payment of each rail, and under smsKey the last code

	files   Files
	shared  follow.Keeper // nil without a cluster
	saved   []byte
	started time.Time
}

// streak counts the failures since the last success.
type streak struct {
	Count int       `json:"count"`
	Last  time.Time `json:"last"`
	// Reference is that of the last order.
	Reference string `json:"reference,omitempty"`
	Why       string `json:"why,omitempty"`
}

func (s *streak) fail(reference string) {
	s.Count, s.Last, s.Reference = s.Count+1, time.Now(), reference
}

func (s *streak) failing() bool { return s.Count >= outageAfter }

// Refusal is a provider's response that holds for all payouts.
type Refusal struct {
	Code  string       `json:"code"`
	Cause domain.Cause `json:"cause,omitempty"`
	Why   string       `json:"why"`
	At    time.Time    `json:"at"`
}

// railState counts each kind of call apart, because a provider may answer one and fail another.
type railState struct {
	Orders  streak `json:"orders,omitzero"`
	Queries streak `json:"queries,omitzero"`
	Probes  streak `json:"probes,omitzero"`
	// ProbeRefused lasts until any call succeeds, and PayoutRefused until a payout is paid or awaits its payee.
	ProbeRefused  *Refusal `json:"probe_refused,omitempty"`
	PayoutRefused *Refusal `json:"payout_refused,omitempty"`

	rail    rails.Rail // nil if this process does not have it
	suspect bool       // another call has failed since the last probe
	probed  time.Time
}

func (s *railState) unreachable() bool {
	return s.Orders.failing() || s.Queries.failing() || s.Probes.failing()
}

// Outages returns those that the telemetry observes.
func (t *Telemetry) Outages() *Outages { return &t.outages }

// change applies a call's result to a rail, and stores it if a restart needs it.
func (o *Outages) change(rail string, apply func(*railState)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.rails == nil {
		o.rails = map[string]*railState{}
	}
	s := o.rails[rail]
	if s == nil {
		s = &railState{}
		o.rails[rail] = s
	}
	before := s.durable()
	apply(s)
	if s.durable() != before {
		o.save()
	}
}

// interrupted calls say nothing of the provider.
func interrupted(err error) bool {
	return errors.Is(err, rails.ErrNotBegun) || errors.Is(err, context.Canceled)
}

func (o *Outages) railCalled(rail, reference string, order bool, result rails.Result, err error) {
	if interrupted(err) {
		return
	}
	rejection, rejected := errors.AsType[*rails.Rejection](err)
	responded := err == nil || rejected || rails.TroubleOf(err) != nil
	o.change(rail, func(s *railState) {
		switch {
		case !responded && order:
			s.Orders.fail(reference)
		case !responded:
			s.Queries.fail("")
		case order:
			s.Orders, s.Queries = streak{}, streak{}
		default:
			s.Queries = streak{}
			if err == nil && result.State != rails.NotFound && reference == s.Orders.Reference { // only its response was lost
				s.Orders = streak{}
			}
		}
		if err == nil {
			o.responded(s)
		}
		switch {
		case rejected && rejection.Cause.OfPayer():
			s.PayoutRefused = payoutRefusal(rejection.Code, rejection.Cause)
		case err != nil:
		case result.State == rails.Failed && result.Cause.OfPayer():
			s.PayoutRefused = payoutRefusal(result.Code, result.Cause)
		case result.State == rails.Paid, order && (result.Confirming || result.Waits != ""): // the money is locked
			s.PayoutRefused = nil
			o.noteWorked(rail)
		}
	})
}

// payoutRefusal leaves out the provider's words, which may name the payee.
func payoutRefusal(code string, cause domain.Cause) *Refusal {
	return &Refusal{Code: rails.CodeText(code), Cause: cause, Why: "the provider refused a payout for a cause that affects all, and has paid none since", At: time.Now()}
}

// responded ends what any success disproves. That includes failures that no payout repeats, since
// their own kind of call may never be made again.
func (o *Outages) responded(s *railState) {
	s.Probes, s.ProbeRefused = streak{}, nil
	for _, calls := range []*streak{&s.Orders, &s.Queries} {
		if calls.Count > 0 && o.idle(calls) {
			*calls = streak{}
		}
	}
}

// idle reports whether nothing is being retried. After a restart, the retries get time to begin.
func (o *Outages) idle(s *streak) bool {
	return time.Since(s.Last) > retriedWithin && time.Since(o.started) > retriedWithin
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
		return s.rail == nil || !s.unreachable()
	})
}

// Refusals has, by rail, why providers would refuse a payout.
func (o *Outages) Refusals() map[string]Refusal {
	if o == nil {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	all := map[string]Refusal{}
	for name, s := range o.rails {
		switch {
		case s.rail == nil:
		case s.ProbeRefused != nil:
			all[name] = *s.ProbeRefused
		case s.PayoutRefused != nil && s.PayoutRefused.Cause.OfPayer(): // earlier releases stored other causes too
			all[name] = *s.PayoutRefused
		}
	}
	return all
}

func (o *Outages) smsCalled(m *sms.Message, err error) {
	if errors.Is(err, sms.ErrSoon) || errors.Is(err, context.Canceled) {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if err == nil {
		o.noteWorked(smsKey)
		o.endSMS()
		return
	}
	if aboutMessage(err) {
		if slices.Contains(o.rejected, m.Reference) {
			return
		}
		if len(o.rejected) < outageAfter {
			o.rejected = append(o.rejected, m.Reference)
		}
	}
	o.sms.fail("")
	o.sms.Why = sms.Redact(*m, err.Error())
	o.save()
}

// aboutMessage reports whether a gateway objects to one message. Its retries add no evidence.
func aboutMessage(err error) bool {
	var response interface{ StatusCode() int }
	if !errors.As(err, &response) {
		return errors.Is(err, sms.ErrRejected)
	}
	return slices.Contains([]int{http.StatusBadRequest, http.StatusConflict, http.StatusRequestEntityTooLarge}, response.StatusCode())
}

// endSMS needs o.mu.
func (o *Outages) endSMS() {
	if o.sms.Count > 0 {
		o.sms, o.rejected = streak{}, nil
		o.save()
	}
}

// SMS reports whether the latest codes could not be sent, and why.
func (o *Outages) SMS() (why string, failing bool) {
	if o == nil {
		return "", false
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.sms.Count > 0 && follows(o.files.lastSMSTest(), o.sms.Last) {
		o.endSMS()
	}
	return o.sms.Why, o.sms.failing()
}

// commandEnded notes whether the log is full. A command that may use its reserve proves no free space.
func (o *Outages) commandEnded(outcome *ledger.Outcome, mayUseReserve bool) {
	switch {
	case errors.Is(outcome.Err, eventstore.ErrFull):
		o.NoteFull()
	case mayUseReserve:
	case o.stillFull.Load() && outcome.Err == nil && !outcome.Receipt.Repeated && len(outcome.Receipt.Events) > 0:
		o.stillFull.Store(false)
	}
}

// NoteFull notes that a request was refused for lack of space, in the log or in another file.
func (o *Outages) NoteFull() {
	o.fullAt.Store(new(time.Now()))
	o.stillFull.Store(true)
}

// LogFull returns when a request was last refused for lack of space, or the zero time.
func (o *Outages) LogFull() (at time.Time, writtenSince bool) {
	if o == nil || o.fullAt.Load() == nil {
		return time.Time{}, false
	}
	return *o.fullAt.Load(), !o.stillFull.Load()
}
