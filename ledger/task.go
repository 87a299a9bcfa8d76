package ledger

import (
	"context"
	"sync/atomic"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// task is one command on its way through a loop. The loop's last act on it is
// finish; then it is the caller's again.
type task struct {
	merchant string // as the request named it
	stream   string
	command  domain.Command // nil: only look, or with recall look up the key
	said     *string        // as in Request
	again    Remaker
	meta     domain.Meta
	bindKey  bool // as in Request
	dry      bool // decide only
	recall   bool // with dry: not even that, only look for the key's answer
	unrouted bool // the merchant is not known; refuse it in this stream
	booked   bool // its reference was booked before, by the event at earlier
	earlier  int64
	tries    int
	look     func(*domain.Merchant)      // of a View; must not keep or change the state
	needed   func(*domain.Merchant) bool // see ViewIf
	reads    []domain.Command            // of a look: what they read is in memory for it
	records  []domain.ColdKey            // of a look: these are too

	ctx    context.Context        // the caller's, only for its values
	parked atomic.Pointer[parked] // its latest wait for a load, if the caller may end that

	decided decision
	result  Result
	done    chan struct{} // holds one; never blocks the loop
	then    func(*task)   // gets the task back in place of done; see DoLater
	left    bool          // the caller did not wait for it; the loop does not look at this

	yield func()         // of Options; nil: none
	told  func(*Outcome) // of an Observer; nil: nobody asks, and no time is taken
	times Times
}

// decision is what a task led to, before it is stored.
type decision struct {
	st     *state
	meta   domain.Meta
	events []domain.Event
	first  int64 // revision of the first event
	err    error // or why there are none

	repeated bool // another ledger had stored the very same events
}

// newTask is a task with nothing but a way to answer it. It comes from the
// ledger's own pool: a task has a channel, which must not leave the bubble of
// testing/synctest that its ledger lives in.
func (l *Ledger) newTask() *task {
	if t, ok := l.tasks.Get().(*task); ok {
		return t
	}
	return &task{done: make(chan struct{}, 1), yield: l.o.Yield}
}

// recycle is for a caller who is done with a task. One that the caller did not wait
// for is left to the garbage collector: the loop still has it.
func (l *Ledger) recycle(t *task) {
	if t.left {
		return
	}
	*t = task{done: t.done, yield: t.yield}
	l.tasks.Put(t)
}

// finish gives the caller a result, and the task back.
func (t *task) finish(r Result) {
	t.result = r
	t.giveBack()
}

func (t *task) giveBack() {
	yield := t.yield // the task may be in use again behind this
	if t.then != nil {
		t.then(t)
	} else {
		t.done <- struct{}{}
	}
	if yield != nil {
		yield()
	}
}

// goesOn tells whether the answer calls for more than telling it: see conclude.
func (t *task) goesOn() bool {
	_, confirms := t.command.(domain.ConfirmSMS)
	return confirms || t.booked || t.result.Err == errUnknownMerchant || t.stream == domain.PlatformStream
}

func (t *task) name() string {
	if t.command == nil {
		return "read " + t.stream
	}
	return domain.CommandName(t.command) + " for " + t.stream
}

// answer gives the receipt of a decision that is stored, or that needs no storing.
func (t *task) answer(pos eventstore.Position) {
	d := &t.decided
	if d.err != nil {
		t.finish(Result{Err: d.err})
		return
	}
	last := d.first + int64(len(d.events)) - 1
	if len(d.events) == 0 {
		last = -1
	}
	t.result.Err = nil
	t.result.Receipt = Receipt{
		Merchant: t.merchant, Stream: t.stream, ID: t.meta.ID,
		First: d.first, Last: last, Position: pos, Events: d.events, Repeated: d.repeated,
		EffectiveAt: d.meta.EffectiveAt, RecordedAt: d.meta.RecordedAt,
	}
	t.result.Receipt.hideMarker()
	t.giveBack()
}
