package raildispatch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/network/failedcall"
	"github.com/amends-ledger/amends/rails"
)

// exchange makes the calls of one attempt. The provider is queried before an order is sent, unless
// none can have been sent yet.
func (j job) exchange(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, w follow.Work) (rails.Result, error) {
	if err := rails.CheckSource(rail, e.Source); err != nil {
		return rails.Result{}, err
	}
	s := j.standing
	if s.first {
		return j.pay(ctx, rail, e, w)
	}
	result, err := j.query(ctx, rail, e)
	switch {
	case err != nil:
		return rails.Result{}, err
	case result.State == rails.NotFound && s.allRefused: // no account has the payment, so any may make it
		return j.pay(ctx, rail, e, w)
	case result.State == rails.NotFound:
		if err := j.checkAccount(ctx, rail, e); err != nil {
			return rails.Result{}, err
		}
		return j.pay(ctx, rail, e, w)
	case result.State == rails.Pending && s.needless:
		return j.cancel(ctx, rail, e, result)
	case result.State == rails.Pending && result.Repeat:
		return j.repeat(ctx, rail, e, w, result)
	}
	return result, nil
}

// repeat sends the order of a transfer that the provider has, and that goes on only then.
func (j job) repeat(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, w follow.Work, queried rails.Result) (rails.Result, error) {
	again, err := j.pay(ctx, rail, e, w)
	if _, differs := errors.AsType[*mismatchError](err); err == nil || differs {
		return again, err
	}
	if trouble := rails.TroubleOf(j.discreet(ctx, err)); trouble != nil { // the query's result stands until somebody looks
		j.tell(rail, *trouble, false)
	}
	return queried, nil
}

func (j job) query(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted) (rails.Result, error) {
	result, err := j.call(ctx, rail, "query", func(ctx context.Context) (rails.Result, error) { return rail.Query(ctx, e.Reference) })
	if err != nil || result.State == rails.NotFound {
		return result, err
	}
	j.keepTicket(false)
	j.standing.allRefused, j.standing.found = false, true
	if rails.CredentialsChanged(rail, e.Settings) {
		j.d.proofs.add(e)
	}
	p := PaymentOf(j.merchant, e)
	if result.Record != (rails.Record{}) && p.Payee != "" && j.d.o.Payees != nil {
		// The account of an erased customer cannot be compared; the other fields can.
		if p.Account, err = j.d.o.Payees.Account(ctx, p.Payee); err != nil && !errors.Is(err, ErrForgotten) {
			return rails.Result{}, fmt.Errorf("find the account of %s: %w", p.Payee, err)
		}
	}
	return compared(rail, p, result)
}

// mismatchError says that the provider's record is not the order.
type mismatchError struct{ domain.RecordMismatch }

func (e *mismatchError) Error() string { return e.trouble().Error() }

func (e *mismatchError) trouble() *rails.Trouble {
	if e.Fields == "" {
		return rails.TroubleOf(rails.ErrOtherAmount)
	}
	return &rails.Trouble{Code: codeOtherRecord, Do: "the provider's transfer under this reference differs from the order in " + e.Fields + ": look it up there and resolve the payout"}
}

func (e *mismatchError) outcome() outcome {
	return outcome{name: keyOf("mismatch", fmt.Sprint(e.RecordMismatch)), command: e.RecordMismatch}
}

func compared(rail rails.Rail, p rails.Payment, result rails.Result) (rails.Result, error) {
	if c, differs := Mismatch(rail, p, result); differs {
		return rails.Result{}, &mismatchError{c}
	}
	return result, nil
}

// beforePay keeps the ticket if the order has to wait.
func (j job) beforePay(ctx context.Context, recorded eventstore.Position) error {
	if j.d.o.BeforePay == nil {
		return nil
	}
	began := j.d.o.Now()
	err := j.d.o.BeforePay(ctx, recorded)
	if err == nil && j.d.o.Now().Sub(began) > standingLife {
		err = j.checkStanding(ctx)
	}
	if err != nil {
		j.keepTicket(true)
	}
	return err
}

// standingLife is how long a payout's standing counts as current. It spares the payouts that did not wait a read.
const standingLife = 20 * time.Millisecond

// checkStanding stops an order whose payout was ended, closed or replaced since its standing was read.
func (j job) checkStanding(ctx context.Context) error {
	if j.plainlyStands(ctx) {
		return nil
	}
	now, err := j.stand(ctx, nil, domain.PayoutSubmitted{Reference: j.reference}, follow.Work{})
	if err != nil || now.ended || now.stopped != j.standing.stopped || now.needless != j.standing.needless {
		return errors.Join(errNotRecorded, err)
	}
	return nil
}

// plainlyStands is the fast path of checkStanding, for an open payout that is a promise by itself.
func (j job) plainlyStands(ctx context.Context) bool {
	doubtful := func(m *domain.Merchant) bool {
		p := m.Payouts[j.payout]
		return p == nil || !p.IsOpen() || p.Reference() != j.reference || p.Promise != nil || !m.MayResend(p)
	}
	stands := true
	err := j.d.o.Ledger.ViewIf(ctx, j.merchant, doubtful, func(m *domain.Merchant) { stands = !doubtful(m) })
	return err == nil && stands
}

// pay sends the order. A payment that the rail cannot make fails only if no earlier order can have
// created a transfer.
func (j job) pay(ctx context.Context, rail rails.Rail, e domain.PayoutSubmitted, w follow.Work) (rails.Result, error) {
	s := j.standing
	if err := j.beforePay(ctx, max(w.Event.Position, s.ticket.at)); err != nil {
		return rails.Result{}, err
	}
	p := PaymentOf(j.merchant, e)
	if c, ok := rails.As[rails.Credentialed](rail); ok { // the account is the same, and a worker must use it too
		p.Settings = c.OrderSettings()
	}
	if f, ok := rails.As[rails.Forgetful](rail); ok && !s.allRefused && j.d.o.Now().Sub(cmp.Or(s.SentAt, w.Event.RecordedAt)) >= f.Remembers() {
		return rails.Result{}, &rails.Trouble{Code: codeForgot, Do: "the payment is too old for the rail to report and will not be resent: find it in a statement and record the outcome"}
	}
	code, err := j.findAccount(ctx, rail, &p)
	switch {
	case code != "" && s.unsent():
		if j.d.o.Mine != nil { // another dispatcher may have begun
			before, lost := j.query(ctx, rail, e)
			if lost != nil || before.State != rails.NotFound {
				return before, lost
			}
		}
		s.byRefusal = true
		failed := rails.Result{State: rails.Failed, Code: code, Why: err.Error()} // a Checker does not say what is at fault
		if code == rails.CodeForgotten {
			failed.Cause = domain.CauseStopped
		}
		return failed, nil
	case code != "":
		return rails.Result{}, &rails.Trouble{Code: code, Do: "look the payment up at the rail and record what you see: " + err.Error()}
	case err != nil:
		return rails.Result{}, err
	}
	if err := j.askBeforeResending(ctx); err != nil {
		return rails.Result{}, err
	}
	if err := j.announce(ctx, rail); err != nil {
		return rails.Result{}, err
	}
	result, err := j.call(ctx, rail, "pay", func(ctx context.Context) (rails.Result, error) { return rail.Pay(ctx, p) })
	if r, final := refusalOf(err); r != nil {
		return j.refused(ctx, rail, e, r, final)
	}
	j.keepTicket(errors.Is(err, rails.ErrNotBegun))
	switch {
	case err != nil:
		return rails.Result{}, err
	case result.State == rails.NotFound:
		return rails.Result{}, fmt.Errorf("rail %s: pay %s: the rail reports an unknown payment", rail.Name(), e.Reference)
	}
	return compared(rail, p, result)
}

// Codes of payments that a rail is never asked for.
const (
	codeCant   = "CANT_BE_PAID" // the rail says so before: it was connected after the request
	codeForgot = "TOO_OLD"      // the rail may have made it, and forgotten
)

// Codes of rails that payments wait for.
const (
	codeNotConnected = "NOT_CONNECTED" // its settings are gone
	codeOtherRecord  = "OTHER_RECORD"  // the provider's transfer is not the one that was ordered
	codeNotResent    = "NOT_RESENT"    // an order that had no answer, or was refused, may not be sent now
	codeLongLink     = "LINK_TOO_LONG"
	codeClosed       = "CLOSED" // and no other one pays
)

// findAccount says where the money goes, of a rail that pays accounts. With a code, err is why
// that rail will never make the payment.
func (j job) findAccount(ctx context.Context, rail rails.Rail, p *rails.Payment) (code string, err error) {
	checker, ok := rails.As[rails.Checker](rail)
	if !ok || j.d.o.Payees == nil {
		return "", nil
	}
	if p.Payee != "" {
		p.Account, err = j.d.o.Payees.At(j.merchant).Account(ctx, p.Payee)
		if errors.Is(err, ErrForgotten) {
			return rails.CodeForgotten, err
		}
		if err != nil {
			return "", fmt.Errorf("find the account of %s: %w", p.Payee, err)
		}
	}
	if err := checker.Check(*p); err != nil {
		return codeCant, err
	}
	return "", nil
}

// call calls a rail, whose code is somebody else's: it may be slow, and it may
// panic. Both leave the outcome unknown.
func (j job) call(ctx context.Context, rail rails.Rail, what string, f func(context.Context) (rails.Result, error)) (result rails.Result, err error) {
	ctx, cancel := context.WithTimeout(ctx, j.d.o.CallTimeout)
	defer cancel()
	defer func() {
		if p := recover(); p != nil {
			hide, _ := j.withoutPayee(ctx)
			said := hide(fmt.Sprint(p))
			j.d.o.Log.Error("rail: panic", "rail", rail.Name(), "call", what, "payout", j.payout, "panic", said, "stack", string(debug.Stack()))
			err = fmt.Errorf("rail %s: %s %s: panic: %s", rail.Name(), what, j.payout, said)
		}
	}()
	result, err = f(failedcall.About(ctx, j.reference, func(text string) string {
		hide, _ := j.withoutPayee(ctx)
		return hide(text)
	}))
	if err != nil {
		return rails.Result{}, fmt.Errorf("rail %s: %s %s: %w", rail.Name(), what, j.payout, err)
	}
	if result.State < rails.Pending || result.State > rails.NotFound {
		return rails.Result{}, fmt.Errorf("rail %s: %s %s: response has %s", rail.Name(), what, j.payout, result.State)
	}
	return result, nil
}
