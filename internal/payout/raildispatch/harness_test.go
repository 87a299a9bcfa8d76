package raildispatch_test

import (
	"context"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// world is a real ledger with the sandbox bank beside it.
type world struct {
	*ledgertest.World
	bank *sandbox.Bank
}

func newWorld(t *testing.T) *world {
	t.Helper()
	bank, err := sandbox.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := bank.Close(); err != nil {
			t.Error(err)
		}
	})
	return &world{World: ledgertest.New(t, noCodes{}), bank: bank}
}

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "" }

var cny, day = ledgertest.CNY, ledgertest.Day

// merchant sets one up that may pay without SMS.
func (w *world) merchant(id string) {
	w.T.Helper()
	limit := cny(1_000_00)
	w.Open(id, "ph_1", domain.Policy{SMSExemptMax: &limit})
	w.Give(id, "exempt", ledgertest.Owner, day(0), domain.SetSMSExemption{Max: limit})
}

// options are a dispatcher's, with delays for tests.
func (w *world) options() raildispatch.Options {
	return raildispatch.Options{
		Ledger: w.Ledger, Later: w.Ledger.DoLater, Store: w.Store, Keeper: &follow.Memory{}, Rail: w.bank,
		AskFirst: time.Millisecond, AskMax: 5 * time.Millisecond, Log: slog.New(slog.NewTextHandler(w.Log, nil)),
	}
}

// dispatch runs a dispatcher until stop is called or the test ends.
func (w *world) dispatch(o raildispatch.Options) (d *raildispatch.Dispatcher, stop func()) {
	d = raildispatch.NewDispatcher(o)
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

// agree compares the bank's book with the wallets, to the cent.
func (w *world) agree(merchants ...string) {
	w.T.Helper()
	var wallets domain.Wallet
	for _, id := range merchants {
		m := w.State(id)
		wallets.Paid += m.Wallet.Paid
		wallets.Held += m.Wallet.Held
	}
	totals, err := w.bank.Totals(context.Background())
	if err != nil {
		w.T.Fatal(err)
	}
	if wallets.Held != 0 || totals["CNY"].Minor != wallets.Paid {
		w.T.Errorf("the wallets paid %d and hold %d, the bank's book has %d", wallets.Paid, wallets.Held, totals["CNY"].Minor)
	}
}

// calls is a rail that notes what it is asked.
type calls struct {
	rails.Rail
	mu   sync.Mutex
	list []string
}

func (c *calls) note(s string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.list = append(c.list, s)
}

func (c *calls) all() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]string(nil), c.list...)
}

func (c *calls) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	c.note("pay " + p.Reference)
	return c.Rail.Pay(ctx, p)
}

func (c *calls) Query(ctx context.Context, reference string) (rails.Result, error) {
	c.note("query " + reference)
	return c.Rail.Query(ctx, reference)
}
