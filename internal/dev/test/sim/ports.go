package sim

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// gatedLedger is the ledger as a dispatcher has it.
type gatedLedger struct {
	*ledger.Ledger
	net Net
	who string
}

func (l gatedLedger) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	goOut, err := l.net.Enter(ctx, l.who, r.Merchant+" "+r.Phone+" "+r.Key)
	if err != nil {
		return ledger.Receipt{}, err
	}
	defer goOut()
	receipt, err := l.Ledger.Do(ctx, r)
	if process, ok := l.net.(*life); ok && err == nil && len(receipt.Events) > 0 && receipt.Refusal() == nil {
		process.w.reach(domain.CommandName(r.Command))
	}
	return receipt, err
}

// View waits before and after, so that what the caller makes of what it saw does
// not race with the log's next events.
func (l gatedLedger) View(ctx context.Context, merchant string, look func(*domain.Merchant)) error {
	seen, err := l.net.Look(ctx, l.who, merchant)
	if err != nil {
		return err
	}
	err = l.Ledger.View(ctx, merchant, look)
	return errors.Join(err, seen(ctx))
}

// Check waits as View does.
func (l gatedLedger) Check(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	seen, err := l.net.Look(ctx, l.who, r.Merchant)
	if err != nil {
		return ledger.Receipt{}, err
	}
	receipt, err := l.Ledger.Check(ctx, r)
	return receipt, errors.Join(err, seen(ctx))
}

// gatedCodes are the codes as the ledger has them: it asks for one right after
// an attempt is durable and before it compares.
type gatedCodes struct {
	*sms.Codes
	net Net

	mu    sync.Mutex
	asked map[string]int // by challenge
}

func newGatedCodes(c *sms.Codes, net Net) *gatedCodes {
	return &gatedCodes{Codes: c, net: net, asked: map[string]int{}}
}

// Code implements ledger.Codes. No two confirmations come here at the same moment
// (see call.alone), so counting them is repeatable.
func (c *gatedCodes) Code(in ledger.CodeInput) string {
	c.mu.Lock()
	c.asked[in.Challenge]++
	n := c.asked[in.Challenge]
	c.mu.Unlock()
	// A process that died has nobody to answer: what is compared then is lost.
	_ = c.net.Compare(fmt.Sprintf("%s #%d", in.Challenge, n))
	return c.Codes.Code(in)
}

// life is one process: from its start to its kill or its clean end.
type life struct {
	process
	w    *world
	n    int
	dead bool // guarded by the gate

	looking map[string]int // guarded by the world

	opened chan struct{} // closed when open has returned
	err    error         // of open
}

// Pass implements Net.
func (l *life) Pass(ctx context.Context, who, what string) error { return l.pass(ctx, who, what, nil) }

func (l *life) pass(ctx context.Context, who, what string, when func() bool) error {
	label := fmt.Sprintf("%d %s %s", l.n, who, what)
	return l.w.gate.enter(ctx, &waiter{label: label, of: l, when: when}, l.w.delay(label, 0, 2*time.Millisecond))
}

// Enter implements Net.
func (l *life) Enter(ctx context.Context, who, what string) (goOut func(), err error) {
	if err := l.pass(ctx, who, what, func() bool { return l.w.mayEnter(false) }); err != nil {
		return nil, err
	}
	return l.w.goIn(false).goOut, nil
}

// Compare implements Net. The first step of a confirmation is done: it goes out, and in
// again like anybody else. Its second step would race with the first of the next one.
func (l *life) Compare(what string) error {
	if l.w.gate.isDead(l) {
		return errDead
	}
	confirming := l.w.whoIsAlone()
	confirming.goOut()
	defer confirming.goIn(false)
	return l.pass(context.Background(), "compares", what, func() bool { return l.w.mayEnter(false) })
}

// Look implements Net. Those who look at the same merchant at the same moment can't
// be told apart: they go in one by one, and go on together when all have looked.
func (l *life) Look(ctx context.Context, who, merchant string) (seen func(context.Context) error, err error) {
	label := fmt.Sprintf("%d %s looks at %s", l.n, who, merchant)
	l.looks(label, 1)
	if err := l.w.gate.enter(ctx, &waiter{label: label, of: l, one: true}, 0); err != nil {
		l.looks(label, -1)
		return nil, err
	}
	return func(ctx context.Context) error {
		l.looks(label, -1)
		all := func() bool { return l.looks(label, 0) == 0 }
		return l.w.gate.enter(ctx, &waiter{label: label + " and goes on", of: l, when: all}, 0)
	}, nil
}

// looks counts who looks at something and has not seen it.
func (l *life) looks(label string, more int) int {
	l.w.mu.Lock()
	defer l.w.mu.Unlock()
	if l.looking == nil {
		l.looking = map[string]int{}
	}
	l.looking[label] += more
	return l.looking[label]
}

// Read implements Net.
func (l *life) Read(ctx context.Context, who string) error {
	return l.w.gate.enter(ctx, &waiter{label: fmt.Sprintf("%d %s reads on", l.n, who), of: l}, 0)
}
