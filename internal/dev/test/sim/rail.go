package sim

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// bank is the rail: the sandbox's book, behind a network that loses and delays,
// with a mind of its own about when it calls back. The book outlives processes.
type bank struct {
	w *world
	*sandbox.Bank
	payees  sync.Map // of the orders that arrived, by reference
	bounced sync.Map // references whose payment came back
}

// fate is what a payment meets. It follows from its reference alone.
type fate struct {
	fault     sandbox.Fault
	late      bool          // the request arrives although its sender died meanwhile
	paid      bool          // how a held payment is settled
	settle    time.Duration // after how long
	callbacks []time.Duration
}

func (b *bank) fate(reference string) fate {
	r := source(b.w.seed, "fate of "+reference)
	f := fate{late: chance(r, 50), paid: chance(r, 70), settle: between(r, time.Second, 2*time.Minute)}
	switch n := r.IntN(100); {
	case n < 45 && !(n >= 15 && b.w.hasClaims()): // customers mistype their accounts
	case n < 55:
		f.fault = sandbox.Fault{Kind: sandbox.Fail, Code: "PAYEE_ACCOUNT_CLOSED", Why: "the account is closed"}
	case n < 65:
		f.fault.Kind = sandbox.LosePaid
	case n < 72:
		f.fault.Kind = sandbox.LoseFailed
	case n < 79:
		f.fault.Kind = sandbox.LoseRequest
	case n < 84:
		f.fault.Kind = sandbox.Panic
	case n < 94:
		f.fault.Kind = sandbox.Hold
		if b.LocksOnOrder() {
			f.fault = sandbox.Fault{Kind: sandbox.Ask, Why: "https://shop.example/confirm"}
		}
	default:
		f.fault.Delay = between(r, time.Second, 20*time.Second)
	}
	for range r.IntN(4) {
		f.callbacks = append(f.callbacks, pick(r,
			between(r, 0, time.Millisecond), // before the answer
			between(r, 0, 5*time.Second), between(r, time.Minute, time.Hour), between(r, 24*time.Hour, 40*24*time.Hour)))
	}
	return f
}

// refusals is how many orders under a reference the bank refuses before one meets its fate.
func (b *bank) refusals(reference string) int {
	return max(0, source(b.w.seed, "refusals of "+reference).IntN(20)-16)
}

// line is the connection of one process to the bank.
type line struct {
	*bank
	l *life
}

// Pay implements rails.Rail: the request travels, is booked or not, and the
// answer travels back.
func (x line) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if err := x.travel(ctx, "pay", p.Reference); err != nil {
		if errors.Is(err, errDead) && x.fate(p.Reference).late {
			name := "late payment " + p.Reference
			x.w.later(name, x.w.delay(name, 0, 3*time.Minute), func() { x.arriveLate(p) })
		}
		return rails.Result{}, err
	}
	res, err := x.arrive(ctx, p)
	if errBack := x.travel(ctx, "answer", p.Reference); errBack != nil {
		return rails.Result{}, errBack
	}
	return x.withRecord(p.Reference, res), err
}

// Query implements rails.Rail.
func (x line) Query(ctx context.Context, reference string) (rails.Result, error) {
	if err := x.travel(ctx, "query", reference); err != nil {
		return rails.Result{}, err
	}
	res, err := x.Bank.Query(ctx, reference)
	if errBack := x.travel(ctx, "answer", reference); errBack != nil {
		return rails.Result{}, errBack
	}
	return x.withRecord(reference, res), err
}

func (x line) travel(ctx context.Context, what, reference string) error {
	label := fmt.Sprintf("%d rail %s %s", x.l.n, what, reference)
	return x.w.gate.enter(ctx, &waiter{label: label, of: x.l}, x.w.delay(label, 100*time.Microsecond, 300*time.Millisecond))
}

// arrive is a request for a payment at the bank. A scripted panic of the bank's
// code goes through to the caller.
func (b *bank) arrive(ctx context.Context, p rails.Payment) (rails.Result, error) {
	b.w.count(func(s *Stats) { s.Payments++ })
	if b.w.gate.nth("ordered "+p.Reference) <= b.refusals(p.Reference) {
		return rails.Result{}, &rails.Trouble{Code: "EMPTY", Do: "top up", Cause: domain.CauseFunds, Refused: true}
	}
	f := b.fate(p.Reference)
	if b.w.gate.nth("arrived "+p.Reference) == 1 {
		b.Script(p.Reference, f.fault)
		b.payees.Store(p.Reference, p.Payee)
	}
	res, err := b.Bank.Pay(ctx, p)
	known, errKnown := b.Bank.Query(context.Background(), p.Reference)
	if errKnown == nil && known.State != rails.NotFound && b.w.gate.nth("booked "+p.Reference) == 1 {
		b.booked(p, f)
	}
	return res, err
}

// arriveLate is a request whose sender is dead: nobody hears the answer.
func (b *bank) arriveLate(p rails.Payment) {
	defer func() { _ = recover() }() // the bank's code may break, by script
	_, _ = b.arrive(context.Background(), p)
}

// booked lets the bank call back about a payment in its book: early, late, twice.
// What is pending is settled sooner or later.
func (b *bank) booked(p rails.Payment, f fate) {
	if f.fault.Kind == sandbox.Hold || f.fault.Kind == sandbox.Ask {
		b.w.later("settle "+p.Reference, f.settle, func() {
			if _, err := b.Settle(context.Background(), p.Reference, f.paid); err != nil {
				b.w.violate("sim", "settle %s: %v", p.Reference, err)
			}
		})
	}
	for n, after := range f.callbacks {
		for copies := range 1 + int(p.Reference[len(p.Reference)-1]+byte(n))%2 {
			name := fmt.Sprintf("callback %s %d.%d", p.Reference, n, copies)
			b.w.later(name, after+b.w.delay(name, 0, time.Second), func() { b.callBack(p, n) })
		}
	}
}

// callBack reports a payment to the ledger as the bank's webhook would: what the
// book says at that moment.
func (b *bank) callBack(p rails.Payment, n int) {
	res, err := b.Bank.Query(context.Background(), p.Reference)
	if err != nil {
		return // the bank is down, and so are its callbacks
	}
	var commands []domain.Command
	no, transfer := domain.ParseReference(p.Reference)
	differs, is := raildispatch.Mismatch(line{bank: b}, p, b.withRecord(p.Reference, res))
	switch m := b.mishap(p.Reference, p.Payee); {
	case is:
		commands = append(commands, differs)
	case res.State == rails.Failed:
		commands = append(commands, domain.RecordFailed{Payout: no, Transfer: transfer, Code: res.Code, Why: res.Why, Cause: res.Cause, Correctable: res.Correctable()})
	case res.State != rails.Paid:
	case n > 0 && (m == paidTwice || m == paidTwiceOneBack):
		commands = append(commands, domain.RecordPaid{Payout: no, Transfer: transfer, RailID: res.RailID}, domain.RecordPaid{Payout: no, Transfer: transfer, RailID: "second " + p.Reference})
		if m == paidTwiceOneBack {
			commands = append(commands, domain.RecordReturned{Payout: no, Transfer: transfer, RailID: "second " + p.Reference})
		}
	default:
		commands = append(commands, domain.RecordPaid{Payout: no, Transfer: transfer, RailID: res.RailID})
	}
	for i, c := range commands { // each may be lost, or overtake the one before
		b.w.count(func(s *Stats) { s.Callbacks++ })
		b.w.send(&call{tries: 3, req: ledger.Request{
			Merchant: p.Merchant, Key: fmt.Sprintf("callback:%s:%d.%d", p.Reference, n, i),
			Actor: domain.Actor{Role: domain.RoleProcessor}, Command: c,
		}})
	}
}
