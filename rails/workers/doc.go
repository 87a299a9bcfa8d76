// Package workers lets more processes pay by one rail. A call that the service has no place for
// waits for one, and for a worker: whoever has a place first makes it.
//
// Workers hear of calls by a work queue. It holds hints alone: that a call waits, and its
// number. Whoever takes a hint asks the service for the call and reports what came of it. The
// log stays the truth: a hint that is lost, late or doubled does no harm, since the service
// gives each call away once at a time, and a payment whose answer is lost is asked about under
// its reference.
package workers

import (
	"context"
	"errors"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails"
)

// Queue is the service's end of the way to workers.
type Queue interface {
	// Offer puts up a hint. It does not wait, and may fail without a word.
	Offer(rail, id string)
	// Hear has f answer what workers ask about a rail's calls.
	Hear(rail string, f func(said []byte) (answer []byte)) error
}

// Bench is a worker's end.
type Bench interface {
	// Take waits for a hint. It comes again, to whoever takes one then, if this process dies
	// before done, and at done with false.
	Take(ctx context.Context, rail string) (id string, done func(ok bool), err error)
	// Say asks the service, and tells it.
	Say(ctx context.Context, rail string, said []byte) (answer []byte, err error)
	// Broadcast sends a message to all services, and expects no response.
	Broadcast(rail string, said []byte) error
	// NewName returns a name for a worker that starts. Errors, and so events, may include it.
	NewName() string
}

// Calls of a rail.
const (
	pay   = "pay"
	query = "query"
)

// question is a call to make. It names an account: it is told to who takes the call, and
// stored nowhere. The zero question: nobody waits for it any more.
type question struct {
	Call string `json:"call,omitempty"`
	// Again: another worker may have begun, so the rail is asked first.
	Again     bool          `json:"again,omitempty"`
	Reference string        `json:"reference,omitempty"`
	Within    time.Duration `json:"within,omitempty"` // in nanoseconds: whoever asks waits no longer
	Merchant  string        `json:"merchant,omitempty"`
	Money     *domain.Money `json:"money,omitempty"`
	Payee     string        `json:"payee,omitempty"`
	Note      string        `json:"note,omitempty"`
	Kind      string        `json:"account_kind,omitempty"`
	Account   string        `json:"account,omitempty"`
	Name      string        `json:"account_name,omitempty"`
	Settings  string        `json:"settings,omitempty"`
	Reason    string        `json:"reason,omitempty"`
	// Source is the account that the service's rail has; see rails.Sourced.
	Source string `json:"source,omitempty"`
}

func questionOf(p rails.Payment) question {
	return question{
		Call: pay, Reference: p.Reference, Merchant: p.Merchant, Money: &p.Money, Payee: p.Payee, Note: p.Note,
		Kind: p.Account.Kind, Account: p.Account.ID, Name: p.Account.Name, Settings: p.Settings, Reason: p.Reason,
	}
}

func (q *question) payment() rails.Payment {
	p := rails.Payment{
		Reference: q.Reference, Merchant: q.Merchant, Payee: q.Payee, Note: q.Note, Account: rails.Account{Kind: q.Kind, ID: q.Account, Name: q.Name},
		Settings: q.Settings, Reason: q.Reason,
	}
	if q.Money != nil {
		p.Money = *q.Money
	}
	return p
}

// withoutPayee is what a rail says as a worker may log it. A query does not name the account, and an
// answer to it may.
func (q *question) withoutPayee(text string) string {
	if q.Account == "" {
		return rails.PlainText(text)
	}
	return q.payment().Account.Hide(text)
}

// said is what a worker says of a call: that it takes it, or what came of it. Without an ID, it is a heartbeat.
type said struct {
	ID     string  `json:"id"`
	Answer *answer `json:"answer,omitempty"`
	// Worker is its name; an older worker has none.
	Worker string `json:"worker,omitempty"`
	// Leaves marks the last heartbeat.
	Leaves bool `json:"leaves,omitempty"`
}

// answer is what came of a call. An older worker states no cause, and marks no Trouble as Refused: the
// outcome of its order is then unknown.
type answer struct {
	Result    rails.Result     `json:"result"`
	Error     string           `json:"error,omitempty"`
	Trouble   *rails.Trouble   `json:"trouble,omitempty"`
	Rejection *rails.Rejection `json:"rejection,omitempty"`

	worker string // set by the service
}

func answerOf(result rails.Result, err error) answer {
	if err == nil {
		return answer{Result: result}
	}
	rejection, _ := errors.AsType[*rails.Rejection](err)
	return answer{Error: err.Error(), Trouble: rails.TroubleOf(err), Rejection: rejection}
}

// unverify makes a refusal say nothing about what became of the payment.
func (a *answer) unverify() {
	if r := a.Rejection; r != nil {
		a.Rejection, a.Trouble = nil, &rails.Trouble{Code: r.Code, Do: r.Why, Cause: r.Cause}
	}
	if a.Trouble != nil {
		a.Trouble.Refused = false
	}
}

func (a *answer) result() (rails.Result, error) {
	switch {
	case a.Rejection != nil:
		return rails.Result{}, a.Rejection
	case a.Trouble != nil:
		return rails.Result{}, a.Trouble
	case a.Error != "":
		return rails.Result{}, errors.New(a.Error)
	}
	return a.Result, nil
}
