package raildispatch

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/workers"
)

// silentBank accepts payments, and hangs on queries until a time.
type silentBank struct {
	now   func() time.Time
	until time.Time

	mu    sync.Mutex
	fates []rails.State // of the next orders, whose answers are lost
	book  map[string]rails.State
}

func (*silentBank) Name() string { return "bank" }

func (b *silentBank) Pay(_ context.Context, p rails.Payment) (rails.Result, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.fates) > 0 {
		b.book[p.Reference], b.fates = b.fates[0], b.fates[1:]
		return rails.Result{}, errDown
	}
	b.book[p.Reference] = rails.Paid
	return isPaid, nil
}

func (b *silentBank) Query(ctx context.Context, reference string) (rails.Result, error) {
	if b.now().Before(b.until) {
		<-ctx.Done()
		return rails.Result{}, ctx.Err()
	}
	return rails.Result{State: b.state(reference)}, nil
}

func (b *silentBank) state(reference string) rails.State {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.book[reference]
}

func (b *silentBank) loseAnswer(fate rails.State) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.fates = append(b.fates, fate)
}

// outage is a shop with a running dispatcher, in simulated time.
type outage struct {
	*ledgertest.World
	bank   *silentBank
	serial int
}

func newOutage(t *testing.T, length time.Duration) *outage {
	o := &outage{World: ledgertest.New(t, sameCodes{})}
	limit := ledgertest.CNY(100_00)
	o.Open("m1", "ph_1", domain.Policy{SMSExemptMax: &limit})
	o.give(ledgertest.Owner, domain.SetSMSExemption{Max: limit})
	o.bank = &silentBank{now: o.Clock.Now, until: o.Clock.Now().Add(length), book: map[string]rails.State{}}
	d := NewDispatcher(Options{
		Ledger: o.Ledger, Later: o.Ledger.DoLater, Store: o.Store, Keeper: &follow.Memory{}, Rail: workers.Share(o.bank, workers.Limits{}),
	})
	var running sync.WaitGroup
	running.Go(func() { _ = d.Run(t.Context()) })
	t.Cleanup(running.Wait)
	return o
}

func (o *outage) give(by domain.Actor, c domain.Command) string {
	o.serial++
	no := o.Give("m1", fmt.Sprint("step ", o.serial), by, time.Time{}, c).Payout()
	synctest.Wait()
	return no
}

func (o *outage) request(order, replaces string) string {
	facts := domain.OrderFacts{ID: order, State: "completed", Total: ledgertest.CNY(100_00)}
	terms := domain.PayoutTerms{Money: fiveYuan, Reason: "quality", Entry: "cli", OrderNo: order, Order: &facts, Replaces: replaces}
	return o.give(ledgertest.Owner, domain.RequestPayout{PayoutTerms: terms})
}

func (o *outage) pass(d time.Duration) {
	time.Sleep(d)
	o.Clock.Advance(d)
	synctest.Wait()
}

func TestBankThatHangsOnQueriesPaysNobodyTwice(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const length, step = 10 * time.Minute, 5 * time.Second
		// The transfers and their replacements together outnumber the dispatcher's workers.
		const promises = follow.DefaultWorkers * 5 / 8
		o := newOutage(t, length)
		fates := []rails.State{rails.Paid, rails.Failed, rails.NotFound, rails.Pending}
		replacements := map[string]string{}
		for i := range promises {
			order := fmt.Sprint("O", i)
			o.bank.loseAnswer(fates[i%len(fates)])
			first := o.request(order, "")
			o.pass(time.Millisecond)
			second := o.request(order, first)
			o.give(ledgertest.Platform, domain.ApprovePayout{Payout: second})
			o.give(ledgertest.Owner, domain.ConfirmSMS{Payout: second, Code: anyCode})
			replacements[first] = second
		}

		for o.Clock.Now().Before(o.bank.until) {
			other := o.request(fmt.Sprint("N", o.serial), "")
			o.pass(100 * time.Millisecond)
			equal(t, "another payout, at the bank", o.bank.state(other), rails.Paid)
			if o.Clock.Now().Add(step).Before(o.bank.until) {
				for _, second := range replacements {
					equal(t, "a replacement, at the bank", o.bank.state(second), 0)
				}
			}
			if t.Failed() {
				return
			}
			o.pass(step)
		}

		o.pass(2 * DefaultCallTimeout)
		m := o.State("m1")
		for first, second := range replacements {
			fate, replacement := o.bank.state(first), m.Payouts[second]
			want := map[rails.State]domain.PayoutState{
				rails.Paid: domain.Rejected, rails.Failed: domain.Paid, rails.NotFound: domain.Paid, rails.Pending: domain.Authorized,
			}[fate]
			equal(t, "the replacement of a transfer that is "+fate.String(), replacement.State, want)
			equal(t, "paid by the bank", o.bank.state(second) == rails.Paid, want == domain.Paid)
			equal(t, "listed as waiting", Awaited(m, replacement) != nil, fate == rails.Pending)
			equal(t, "customer paid", m.PromiseOf(replacement).Standing(o.Clock.Now()) == domain.StandingPaid, fate != rails.Pending)
		}
		equal(t, "breaks, for the transfers that the bank does not know", len(m.Breaks), promises/len(fates))
	})
}
