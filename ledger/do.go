package ledger

import (
	"cmp"
	"context"
	"fmt"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
)

// Do carries out one command. When it returns a receipt, the events in it are
// durable. When ctx ends first, the outcome is unknown (ErrUnknownOutcome): call
// again with the same key and get the answer. If it ends while the merchant is being
// loaded, the error is ErrLoading instead.
func (l *Ledger) Do(ctx context.Context, r Request) (Receipt, error) {
	t, err := l.hand(ctx, r, nil)
	if err != nil {
		return Receipt{}, err
	}
	res := l.finish(ctx, &r, t)
	if res.Err != nil || l.o.BeforeAnswer == nil || res.Receipt.Refusal() != nil {
		return res.Receipt, res.Err
	}
	return res.Receipt, l.o.BeforeAnswer(ctx, r.Command)
}

// DoLater is Do for a caller who does not wait for the answer: then gets it, once. It is
// called by a goroutine that others wait for, so it must return soon and must not give
// commands itself. It saves a goroutine that is woken for each answer.
func (l *Ledger) DoLater(ctx context.Context, r Request, then func(Receipt, error)) {
	_, err := l.hand(ctx, r, func(t *task) {
		if t.goesOn() {
			go func() {
				res := l.conclude(ctx, &r, t, t.result)
				then(res.Receipt, res.Err)
			}()
			return
		}
		res := t.result
		t.tell(res)
		l.recycle(t)
		then(res.Receipt, res.Err)
	})
	if err != nil {
		then(Receipt{}, err)
	}
}

// DoBatch carries out commands with independent outcomes, those of one merchant
// in the order given. All of them share appends, and so syncs.
func (l *Ledger) DoBatch(ctx context.Context, rs []Request) []Result {
	results := make([]Result, len(rs))
	tasks := make([]*task, len(rs))
	for i, r := range rs {
		tasks[i], results[i].Err = l.hand(ctx, r, nil)
	}
	for i, t := range tasks {
		if t != nil {
			results[i] = l.finish(ctx, &rs[i], t)
		}
	}
	return results
}

// Check is the dry run: the same decision on the same state, and nothing is
// recorded. The receipt has no position.
func (l *Ledger) Check(ctx context.Context, r Request) (Receipt, error) {
	if err := l.addCurrentOrders(ctx, &r); err != nil {
		return Receipt{}, err
	}
	if err := l.payable(ctx, &r); err != nil {
		return Receipt{}, err
	}
	t, err := l.stamp(r)
	if err != nil {
		return Receipt{}, err
	}
	t.dry = true
	res := l.carryOut(ctx, t)
	return res.Receipt, res.Err
}

// Recall is the stored answer to r, whose receipt is Repeated, if its key has one; else
// nothing is decided. Who has to ask something before Do can leave a repeat to it.
func (l *Ledger) Recall(ctx context.Context, r Request) (Receipt, error) {
	t, err := l.stamp(r)
	if err != nil {
		return Receipt{}, err
	}
	t.dry, t.recall = true, true
	res := l.carryOut(ctx, t)
	return res.Receipt, res.Err
}

// Lookup is the stored answer to a key in a stream, whatever command it was used for. The
// receipt is Repeated if there is one.
func (l *Ledger) Lookup(ctx context.Context, stream, key string) (Receipt, error) {
	t := l.newTask()
	t.stream, t.dry, t.recall = stream, true, true
	t.merchant, _ = domain.MerchantOfStream(stream)
	st := l.stampers.Get().(*stamper)
	t.meta = domain.Meta{ID: st.id(stream, key), Key: key}
	l.stampers.Put(st)
	res := l.carryOut(ctx, t)
	return res.Receipt, res.Err
}

// View calls look with the folded state of a merchant, between two decisions.
// look must return soon and must not keep or change what it sees. A merchant
// that does not exist shows as not registered.
func (l *Ledger) View(ctx context.Context, merchant string, look func(*domain.Merchant)) error {
	return l.view(ctx, merchant, look)
}

// ViewIf is View for a frequent question whose answer is usually empty. While commands are being
// stored, View waits for them and holds up later ones. ViewIf then first shows needed the state
// that they will lead to, and returns without calling look if it reports false.
func (l *Ledger) ViewIf(ctx context.Context, merchant string, needed func(*domain.Merchant) bool, look func(*domain.Merchant)) error {
	t := l.newTask()
	t.merchant, t.stream, t.look = merchant, domain.MerchantStream(merchant), look
	if !l.o.Store.Caps().Shared { // else that state may lack another node's events
		t.needed = needed
	}
	return l.carryOut(ctx, t).Err
}

// Zone is the name of a merchant's time zone, "" if it is not registered. Unlike View it
// seldom waits for a turn: of a zone that was changed a moment ago it may tell the old one.
func (l *Ledger) Zone(ctx context.Context, merchant string) (zone string, err error) {
	if known, ok := l.calendars.Load(domain.MerchantStream(merchant)); ok {
		return known.(string), nil
	}
	err = l.View(ctx, merchant, func(m *domain.Merchant) { zone = m.Profile.Zone })
	return zone, err
}

// ViewPayouts is View with these payouts, their promises, their orders and the other payouts of those loaded into memory.
func (l *Ledger) ViewPayouts(ctx context.Context, merchant string, payouts []string, look func(*domain.Merchant)) error {
	reads := make([]domain.Command, len(payouts))
	for i, no := range payouts {
		reads[i] = domain.CloseUnpaid{Payouts: &[]string{no}} // reads all of those
	}
	return l.view(ctx, merchant, look, reads...)
}

// ViewDisputes is ViewPayouts for one payout, with the record of its cases.
func (l *Ledger) ViewDisputes(ctx context.Context, merchant, payout string, look func(*domain.Merchant)) error {
	return l.view(ctx, merchant, look, domain.RecordRecovery{Payout: payout})
}

// ViewOrder is View with an order loaded into memory, if the merchant has it.
func (l *Ledger) ViewOrder(ctx context.Context, merchant, order string, look func(*domain.Merchant)) error {
	return l.view(ctx, merchant, look, domain.ObserveRefund{OrderNo: order})
}

// ViewOrders is ViewOrder for several orders at once.
func (l *Ledger) ViewOrders(ctx context.Context, merchant string, orders []string, look func(*domain.Merchant)) error {
	reads := make([]domain.Command, len(orders))
	for i, no := range orders {
		reads[i] = domain.ObserveRefund{OrderNo: no}
	}
	return l.view(ctx, merchant, look, reads...)
}

// view is View with what some commands read brought back to memory.
func (l *Ledger) view(ctx context.Context, merchant string, look func(*domain.Merchant), reads ...domain.Command) error {
	t := l.newTask()
	t.merchant, t.stream, t.look, t.reads = merchant, domain.MerchantStream(merchant), look, reads
	return l.carryOut(ctx, t).Err
}

// hand stamps a request and gives it to its loop. then gets the task back; nil: it is waited for.
func (l *Ledger) hand(ctx context.Context, r Request, then func(*task)) (*task, error) {
	if err := l.addCurrentOrders(ctx, &r); err != nil {
		return nil, err
	}
	if err := l.checkNotSandboxCode(ctx, &r); err != nil {
		return nil, err
	}
	if err := l.checkZone(r.Command); err != nil {
		return nil, err
	}
	veto := l.payable(ctx, &r)
	if _, ok := r.Command.(domain.CompareSMS); ok {
		return nil, &domain.Invalid{Field: "command", Why: "CompareSMS is internal to the ledger and cannot be submitted"}
	}
	t, err := l.stamp(r)
	if err != nil {
		return nil, cmp.Or(veto, err)
	}
	answer, err := l.admit(ctx, &r)
	if answer == nil && err == nil { // no veto holds against a payment that was made
		err = veto
	}
	if err != nil {
		l.recycle(t)
		return nil, err
	}
	l.observe(ctx, t)
	t.then = then
	if answer != nil {
		t.finish(Result{Receipt: *answer})
		return t, nil
	}
	if err := l.enqueue(ctx, t); err != nil {
		t.tell(Result{Err: err})
		l.recycle(t)
		return nil, err
	}
	return t, nil
}

// finish waits for a task that was handed over.
func (l *Ledger) finish(ctx context.Context, r *Request, t *task) Result {
	return l.conclude(ctx, r, t, l.await(ctx, t))
}

// conclude ends a task that is answered, and gives the commands that a first answer may call
// for: see goesOn.
func (l *Ledger) conclude(ctx context.Context, r *Request, t *task, res Result) Result {
	if r.Merchant != "" && res.Err == errUnknownMerchant {
		res = l.refuse(ctx, r, t.meta)
	}
	if res.Err == nil && t.booked {
		res = l.firstBooking(ctx, t, res)
	}
	l.awaitPolicy(ctx, t, res)
	t.tell(res)
	if confirm, ok := t.command.(domain.ConfirmSMS); ok {
		res = l.compare(ctx, t, confirm, res)
	}
	l.recycle(t)
	return res
}

// refuseUnrouted decides a command for a merchant that does not exist, in the
// stream that is there for such refusals: a made-up name must not open a stream.
func (l *Ledger) refuseUnrouted(ctx context.Context, r *Request, meta domain.Meta) Result {
	t := l.newTask()
	t.merchant, t.stream, t.unrouted = r.Merchant, domain.UnroutedStream, true
	t.command, t.said, t.again, t.meta = r.Command, r.Said, r.Again, meta
	return l.carryOut(ctx, t)
}

// shardOf spreads streams over loops, and over those who fold: FNV-1a, the same in
// each process, so that a simulation repeats itself.
func shardOf(stream string) uint32 {
	h := uint32(2166136261)
	for i := 0; i < len(stream); i++ {
		h = (h ^ uint32(stream[i])) * 16777619
	}
	return h ^ h>>16
}

func (l *Ledger) loopOf(stream string) *loop {
	return l.loops[shardOf(stream)%uint32(len(l.loops))]
}

func (l *Ledger) enqueue(ctx context.Context, t *task) error {
	t.ctx = ctx
	return l.loopOf(t.stream).queue.put(ctx, t)
}

// await takes the result of a task, or gives it up when ctx ends.
func (l *Ledger) await(ctx context.Context, t *task) Result {
	if ctx.Done() == nil { // as cheap as waiting gets
		<-t.done
		return t.result
	}
	select {
	case <-t.done:
		return t.result
	case <-ctx.Done():
		t.left = true
		if p := t.parked.Load(); p != nil && p.claim() {
			return Result{Err: fmt.Errorf("%w: %w", p.load.rejection(), ctx.Err())}
		}
		return Result{Err: fmt.Errorf("%s: %w: %w", t.name(), eventstore.ErrUnknownOutcome, ctx.Err())}
	}
}

// carryOut hands a task to its loop, waits, and recycles it.
func (l *Ledger) carryOut(ctx context.Context, t *task) Result {
	if err := l.enqueue(ctx, t); err != nil {
		res := Result{Err: err}
		t.tell(res)
		l.recycle(t)
		return res
	}
	res := l.await(ctx, t)
	t.tell(res)
	l.recycle(t)
	return res
}
