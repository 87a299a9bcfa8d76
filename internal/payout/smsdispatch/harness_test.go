package smsdispatch_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/inbox"
	"github.com/amends-ledger/amends/internal/payout/smsdispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/sms"
)

// world is a real ledger with an inbox for its codes.
type world struct {
	*ledgertest.World
	codes *sms.Codes
	inbox *inbox.Inbox
}

func newWorld(t *testing.T) *world {
	t.Helper()
	codes, err := sms.NewCodes([]byte(ledgertest.Key))
	if err != nil {
		t.Fatal(err)
	}
	w := &world{World: ledgertest.New(t, codes), codes: codes}
	w.inbox = inbox.New(w.book(), 0)
	return w
}

func (w *world) book() smsdispatch.Codebook {
	return smsdispatch.Codebook{Store: w.Store, Codes: w.codes}
}

// phones is a vault for one kind of value.
type phones struct{}

func (phones) Reveal(_ context.Context, pseudonym string) (string, []byte, error) {
	switch pseudonym {
	case "ph_gone":
		return "", nil, errors.New("personal value was erased")
	case "ph_short":
		return "138-0013-8000", nil, nil
	case "ph_long":
		return "+86 138 0013 8000", nil, nil
	}
	return "+86138" + pseudonym, nil, nil
}

var (
	platform, owner = ledgertest.Platform, ledgertest.Owner
	cny, day        = ledgertest.CNY, ledgertest.Day
)

// merchant sets one up whose payouts need a code, which goes to this phone.
func (w *world) merchant(id, phone string) {
	w.T.Helper()
	w.Open(id, phone, domain.Policy{SMSTries: 1})
}

// confirm hands in a code and tells the type of the last event that it led to.
func (w *world) confirm(merchant, payout, code string) string {
	w.T.Helper()
	receipt, err := w.Ledger.Do(context.Background(), ledger.Request{
		Merchant: merchant, Key: "confirm " + payout + code, Actor: owner, EffectiveAt: day(1), Command: domain.ConfirmSMS{Payout: payout, Code: code},
	})
	if err != nil {
		w.T.Fatal(err)
	}
	name, _ := domain.EventName(receipt.Events[len(receipt.Events)-1])
	return name
}

// options are a dispatcher's, with delays for tests.
func (w *world) options() smsdispatch.Options {
	return smsdispatch.Options{
		Ledger: w.Ledger, Store: w.Store, Keeper: &follow.Memory{}, Sender: w.inbox, Codes: w.codes, Phones: phones{},
		RetryFirst: time.Millisecond, RetryMax: 5 * time.Millisecond, Log: slog.New(slog.NewTextHandler(w.Log, nil)),
	}
}

// dispatch runs a dispatcher until stop is called or the test ends.
func (w *world) dispatch(o smsdispatch.Options) (d *smsdispatch.Dispatcher, stop func()) {
	d = smsdispatch.NewDispatcher(o)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		d.Run(ctx)
	}()
	stop = func() {
		cancel()
		<-ended
	}
	w.T.Cleanup(stop)
	return d, stop
}

// idle waits until a dispatcher has read the whole log and done all of its work.
func (w *world) idle(d *smsdispatch.Dispatcher) {
	w.T.Helper()
	w.Eventually(func() string { return fmt.Sprintf("no open work: %+v", d.Stats()) }, func() bool {
		tail, _ := w.Store.Tail(context.Background())
		return d.Stats() == follow.Stats{Position: tail}
	})
}

// script is a sender that notes what it is given and answers as it is told; with
// nothing left to tell, it takes the message.
type script struct {
	mu      sync.Mutex
	sent    []sms.Message
	answers []func(context.Context, sms.Message) (string, error)
}

func (s *script) Name() string { return "script" }

func (s *script) Send(ctx context.Context, m sms.Message) (string, error) {
	s.mu.Lock()
	s.sent = append(s.sent, m)
	answer := func(context.Context, sms.Message) (string, error) { return "id of " + m.Reference, nil }
	if len(s.answers) > 0 {
		answer, s.answers = s.answers[0], s.answers[1:]
	}
	s.mu.Unlock()
	return answer(ctx, m)
}

func (s *script) all() []sms.Message {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]sms.Message(nil), s.sent...)
}
