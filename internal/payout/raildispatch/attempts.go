package raildispatch

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
)

// ticket is this process's sole right to an attempt that the log has without an answer. It holds
// while none of the orders that were sent under it can have created a transfer.
type ticket struct {
	attempt int
	at      eventstore.Position // of its TransferRetried; 0 for the first attempt
	// report is a refusal that may or may not have been stored. Nothing is sent until that is settled.
	report *domain.RecordRefused
	// unproved is set until a query has found no transfer behind that refusal, which is not stored before.
	unproved bool
}

// standing is what is known of a payout's attempts.
type standing struct {
	domain.Attempts
	ticket     ticket // zero unless it is for the last attempt
	first      bool   // nobody can have sent an order yet
	allRefused bool
	heldBack   bool // with allRefused: no order may be sent now
	ended      bool
	stopped    bool // no further order may be sent: see domain.Merchant.MayResend
	found      bool // a query has just found the transfer
	// beside are the open transfers of its promise's other payouts, and needless is set if one has arrived.
	beside   []otherTransfer
	needless bool
	// byRefusal is set when the only proof of a failure is that no attempt was accepted.
	byRefusal bool
}

// unsent reports whether no order so far can have created a transfer.
func (s *standing) unsent() bool { return s.allRefused || s.ticket.attempt > 0 }

// errNotRecorded: the log does not allow an order now. Nothing was sent, and the next try reads why.
var errNotRecorded = fmt.Errorf("%w: the attempt is not in the log", rails.ErrNotBegun)

// stand finds the payout's standing. The first attempt of a new payout reads nothing.
func (j job) stand(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, w follow.Work) (*standing, error) {
	s := &standing{Attempts: domain.Attempts{Last: 1}}
	held, holds := j.d.tickets.get(j.payout)
	if w.Fresh && w.Attempt == 0 && (holds || !j.d.shared()) {
		s.first = !rails.CredentialsChanged(rail, e.Settings)
		if s.first {
			s.ticket = ticket{attempt: 1}
		} else {
			j.d.tickets.delete(j.payout)
		}
		return s, nil
	}
	no, reference := j.payout, e.Reference // or the closure would move j and e to the heap for every payout
	hasOthers := false
	look := func(m *domain.Merchant) {
		p := m.Payouts[no]
		s.ended = p == nil || !p.IsOpen() || p.Reference() != reference
		if !s.ended {
			s.Attempts, s.allRefused = p.AttemptsSoFar(), p.AllRefused()
			s.stopped, hasOthers = !m.MayResend(p), p.Promise != nil
			s.beside, s.needless = transfersBeside(m, p, p.Rail), m.PaidByAnother(p)
			s.heldBack = s.allRefused && m.HeldBackBy() != nil
		}
	}
	err := j.d.o.Ledger.View(ctx, j.merchant, look)
	if hasOthers && err == nil {
		err = j.d.o.Ledger.ViewPayouts(ctx, j.merchant, []string{no}, look)
	}
	if err != nil {
		return nil, fmt.Errorf("read the attempts of payout %s: %w", j.payout, err)
	}
	if held.attempt == s.Last && !s.InDoubt && !s.Refused {
		s.ticket = held
	}
	return s, nil
}

// shared reports whether another process may work on the same payout at the same time. Only the one
// that stored PayoutSubmitted may then send the first order without recording it.
func (d *Dispatcher) shared() bool { return d.o.Mine != nil }

// keepTicket keeps the ticket for the next try, or gives it up.
func (j job) keepTicket(keep bool) {
	if keep && j.standing.ticket.attempt > 0 {
		j.d.tickets.put(j.payout, j.standing.ticket)
		return
	}
	j.standing.ticket = ticket{}
	j.d.tickets.delete(j.payout)
}

// announce records an order before it is sent, if the log could otherwise say that every order was refused.
func (j job) announce(ctx context.Context, rail rails.Rail) error {
	s := j.standing
	switch {
	case s.ended:
		return errNotRecorded
	case !s.first && !s.allRefused && !s.found: // after refusals alone, the ledger decides below
		if err := j.checkResend(ctx); err != nil {
			return err
		}
	}
	switch {
	case s.ticket.attempt > 0, s.InDoubt, s.found:
		return nil
	case s.Code == "" && !j.d.shared(): // the only process that could record a refusal of the first attempt is gone
		return nil
	}
	retry, err := j.retry(ctx, rail)
	if err != nil {
		return errors.Join(errNotRecorded, err)
	}
	receipt, err := j.doAndWait(ctx, fmt.Sprintf("retry:%s:%d", j.reference, retry.Attempt), retry)
	if err != nil || receipt.Repeated || len(receipt.Events) == 0 {
		return errors.Join(errNotRecorded, err)
	}
	retried, ok := receipt.Events[0].(domain.TransferRetried)
	if !ok { // it has failed instead
		return errNotRecorded
	}
	s.Last, s.Refused, s.InDoubt, s.allRefused = retried.Attempt, false, retried.InDoubt, false
	if !retried.InDoubt {
		s.ticket = ticket{attempt: retried.Attempt, at: receipt.Position}
	}
	return j.beforePay(ctx, receipt.Position)
}

// retry is the command that asks to send the order again.
func (j job) retry(ctx context.Context, rail rails.Rail) (domain.RetryTransfer, error) {
	s := j.standing
	retry := domain.RetryTransfer{Payout: j.payout, Transfer: j.transfer, Attempt: s.Last + 1, AfterRefusals: s.allRefused}
	if c, ok := rails.As[rails.Credentialed](rail); ok {
		retry.Settings = c.OrderSettings()
	}
	if !s.allRefused {
		return retry, nil
	}
	if j.d.o.Choose != nil {
		name, err := j.d.o.Choose(ctx, j.merchant, j.payout)
		_, noRail := errors.AsType[*rails.Trouble](err)
		if err != nil && !noRail {
			return retry, err
		}
		retry.Closed = noRail || name != "" && name != rail.Name()
	}
	return retry, j.d.awaitOrders(ctx)
}

func (j job) doAndWait(ctx context.Context, key string, c domain.Command) (receipt ledger.Receipt, err error) {
	ctx, cancel := context.WithTimeout(ctx, ledgerTimeout)
	defer cancel()
	return j.d.o.Ledger.Do(ctx, ledger.Request{Merchant: j.merchant, Key: key, Actor: processor, EffectiveAt: j.at, Command: c})
}

// refusalError is a verified refusal that does not end the payout.
type refusalError struct {
	rails.Rejection
	// found is the transfer that the provider has nevertheless; else no order has created one.
	found *rails.Result
	// unproved is set if the query failed, so that there may be one.
	unproved bool
}

func (e *refusalError) Error() string { return e.trouble().Error() }

func (e *refusalError) trouble() *rails.Trouble {
	return &rails.Trouble{Code: e.Code, Do: e.Why, Cause: e.Cause}
}

// refusalOf returns the verified refusal in an error of Pay, or nil. A final one cannot succeed later.
func refusalOf(err error) (r *rails.Rejection, final bool) {
	if r, ok := errors.AsType[*rails.Rejection](err); ok {
		return r, true
	}
	if t := rails.TroubleOf(err); t != nil && t.Refused {
		return &rails.Rejection{Code: t.Code, Why: t.Do, Cause: t.Cause, Look: true}, false
	}
	return nil, false
}

// refused decides what a refused order means. The payout has failed only if no earlier order can
// still arrive, the refusal is final or has lasted too long, and a query finds no transfer.
func (j job) refused(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, r *rails.Rejection, final bool) (rails.Result, error) {
	s := j.standing
	if !s.unsent() {
		why := r.Why
		if final {
			why += "; an earlier attempt may have been accepted: check at the provider, then resolve the payout"
		}
		return rails.Result{}, &rails.Trouble{Code: r.Code, Do: why, Cause: r.Cause}
	}
	j.keepTicket(true)
	overdue := !s.Until.IsZero() && !j.d.o.Now().Before(s.Until)
	result, err := j.query(ctx, rail, e)
	switch {
	case err == nil && result.State == rails.Pending && !final:
		return rails.Result{}, &refusalError{Rejection: *r, found: &result}
	case err == nil && result.State != rails.NotFound, !s.unsent():
		return result, err
	case err != nil:
		return rails.Result{}, &refusalError{Rejection: *r, unproved: !refusesCaller(r, err)}
	case !final && !overdue:
		return rails.Result{}, &refusalError{Rejection: *r}
	}
	s.byRefusal = true
	return rails.Result{State: rails.Failed, Code: r.Code, Why: r.Why, Look: r.Look, Cause: r.Cause}, nil
}

// refusesCaller reports whether a query was refused like its order, because of the key or the address.
// The provider then reads no request, so the order has created no transfer. The words must match too,
// because WeChat has one code for many causes.
func refusesCaller(order *rails.Rejection, queryErr error) bool {
	t := rails.TroubleOf(queryErr)
	return t != nil && order.Cause == domain.CauseSettings && t.Code == order.Code && t.Do == order.Why
}

// refusal is the outcome of an order that was refused and will be sent again.
func (j job) refusal(ctx context.Context, rail rails.Rail, r *refusalError, w follow.Work) (outcome, error) {
	code, why := j.words(ctx, r.Code, r.Why)
	if r.Look || r.Cause.OfPayer() {
		j.tell(rail, rails.Trouble{Code: code, Do: why, Cause: r.Cause}, false)
	}
	report := domain.RecordRefused{Payout: j.payout, Transfer: j.transfer, Cause: known(r.Cause), Code: code, Why: why}
	if r.found == nil {
		report.Attempt = j.standing.Last
	}
	switch {
	case r.unproved:
		j.standing.ticket.report, j.standing.ticket.unproved = &report, true
		j.keepTicket(true)
		return j.unknown(code+": "+why, w), nil
	case r.found == nil:
		return j.recordRefusal(ctx, rail, report, w)
	}
	out := j.pending(rail, *r.found, w)
	if !r.found.AwaitsCustomer() {
		out.name, out.command = keyOf("stalled", string(report.Cause)), report
	}
	return out, nil
}

// proveRefusal repeats the query that failed after a refusal. Until it gets an answer, the payout's
// outcome is unknown.
func (j job) proveRefusal(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, w follow.Work) (outcome, error) {
	s := j.standing
	report := *s.ticket.report
	result, err := rails.Result{}, rails.CheckSource(rail, e.Source)
	if err == nil {
		result, err = j.query(ctx, rail, e)
	}
	if err == nil && result.State == rails.NotFound {
		err = j.checkAccount(ctx, rail, e)
	}
	switch {
	case s.found: // the ticket is gone, and the next try takes the transfer for what it is
		return outcome{then: j.askAgain(0)}, nil
	case err != nil:
		return j.unknown(report.Code+": "+report.Why, w), nil
	}
	s.ticket.unproved = false
	return j.recordRefusal(ctx, rail, report, w)
}

// recordRefusal stores the refusal of the ticket's attempt. Where that is not possible, the outcome
// counts as unknown, and only this process knows better.
func (j job) recordRefusal(ctx context.Context, rail rails.Rail, report domain.RecordRefused, w follow.Work) (outcome, error) {
	s := j.standing
	unknown := j.unknown(report.Code+": "+report.Why, w)
	s.ticket.report = &report
	j.keepTicket(true)
	receipt, err := j.doAndWait(ctx, fmt.Sprintf("outcome:%s:refused:%d", j.reference, report.Attempt), report)
	if err != nil {
		return outcome{}, err
	}
	s.ticket.report = nil
	stored := len(receipt.Events) > 0
	if j.keepTicket(!stored); !stored {
		return unknown, nil
	}
	wait := follow.Backoff(j.payout, 2*(report.Attempt-1), j.d.o.AskFirst, refusedFactor*j.d.o.AskMax)
	p := pause{length: wait, began: time.Now(), due: j.d.o.Now().Add(wait), rail: rail.Name(), prompt: report.Attempt < maxPromptRetries}
	p.payments = j.d.payments[p.rail].Load()
	j.d.pauses.put(j.payout, p)
	return outcome{then: j.d.lookAgain(wait)}, nil
}

// Each attempt after a refusal costs two events, so they are much rarer than queries.
const (
	// refusedFactor times AskMax is the longest pause, an hour by default. The pause grows fourfold.
	refusedFactor = 12
	// looksPerAsk is how often in AskMax a paused payout looks whether its rail has paid another.
	looksPerAsk = 10
	// maxPromptRetries limits the attempts that other payouts can cause: a busy rail may refuse just this one.
	maxPromptRetries = 20
)

// pause is the wait after a refusal. It is kept in memory, so that a restart or new settings end it.
type pause struct {
	length   time.Duration
	began    time.Time // on the machine's clock
	due      time.Time // on Options.Now, which may jump or stand still
	rail     string
	payments int64 // that the rail had made when it began
	prompt   bool  // another payment ends it
}

// paused returns when to look again at a payout that still waits after a refusal.
func (j job) paused() (_ follow.Answer, is bool) {
	p, ok := j.d.pauses.get(j.payout)
	if !ok {
		return follow.Answer{}, false
	}
	left := min(p.length-time.Since(p.began), p.due.Sub(j.d.o.Now()))
	if left > 0 && (!p.prompt || j.d.payments[p.rail].Load() == p.payments) {
		return j.d.lookAgain(left), true
	}
	j.d.pauses.delete(j.payout)
	return follow.Answer{}, false
}

func (d *Dispatcher) lookAgain(left time.Duration) follow.Answer {
	return follow.Answer{Outcome: follow.Again, After: min(left, d.o.AskMax/looksPerAsk)}
}

// known drops a cause that the ledger would refuse, such as one of a newer worker.
func known(c domain.Cause) domain.Cause {
	if !c.Valid() {
		return ""
	}
	return c
}
