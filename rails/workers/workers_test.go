package workers_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/railtest"
	"github.com/amends-ledger/amends/rails/sandbox"
	"github.com/amends-ledger/amends/rails/workers"
)

func startNATS(t *testing.T) *embedded.Server {
	t.Helper()
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	return server
}

// line is a connection of its own, as a process has it.
func line(t *testing.T, server *embedded.Server) (*workers.NATS, *nats.Conn) {
	t.Helper()
	conn, err := server.Connect()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	q, err := workers.OverNATS(conn, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return q, conn
}

// share is a rail as the service has it, whose calls workers hear of.
func share(t *testing.T, server *embedded.Server, r rails.Rail, l workers.Limits) *workers.Shared {
	t.Helper()
	q, conn := line(t, server)
	go q.Keep([]string{r.Name()})
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	poll.Until(t, "the queue is there", func() bool { _, err := js.Consumer(t.Context(), workers.Jobs, r.Name()); return err == nil })
	shared := workers.Share(r, l)
	if err := shared.With(q); err != nil {
		t.Fatal(err)
	}
	return shared
}

// work runs a worker; stop ends it in order.
func work(t *testing.T, server *embedded.Server, r rails.Rail, l workers.Limits) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	bench, _ := line(t, server)
	go func() {
		defer close(ended)
		workers.Work(ctx, bench, r, l, slog.New(slog.DiscardHandler))
	}()
	stop = func() { cancel(); <-ended }
	t.Cleanup(stop)
	return stop
}

// counted counts the calls that come to a rail here.
type counted struct {
	rails.Rail
	calls, queries atomic.Int64
	hold           chan struct{} // Pay waits for it; nil: it does not
}

func (c *counted) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	c.calls.Add(1)
	if c.hold != nil {
		<-c.hold
	}
	return c.Rail.Pay(ctx, p)
}

func (c *counted) Query(ctx context.Context, reference string) (rails.Result, error) {
	c.queries.Add(1)
	return c.Rail.Query(ctx, reference)
}

func bank(t *testing.T) rails.Rail {
	t.Helper()
	b, err := sandbox.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { b.Close() })
	return b
}

// A rail whose calls are made here and at two workers keeps all that a rail promises.
func TestConformance(t *testing.T) {
	server := startNATS(t)
	railtest.Run(t, railtest.Target{New: func(t *testing.T) rails.Rail {
		provider := bank(t)
		shared := share(t, server, provider, workers.Limits{AtOnce: 1})
		work(t, server, provider, workers.Limits{AtOnce: 2})
		work(t, server, provider, workers.Limits{AtOnce: 2})
		return shared
	}})
}

func payment(no string) rails.Payment {
	return rails.Payment{
		Reference: no, Merchant: "m1", Money: domain.Money{Minor: 1230, Currency: "CNY"}, Payee: "pa_1", Note: "sorry",
		Account: rails.Account{Kind: "bank", ID: "6222021234567890123", Name: "Li Si"},
	}
}

// busy is a rail whose one place here is taken until free.
func busy(t *testing.T, server *embedded.Server, provider rails.Rail) (shared *workers.Shared, here *counted, free func()) {
	t.Helper()
	here = &counted{Rail: provider, hold: make(chan struct{})}
	shared = share(t, server, here, workers.Limits{AtOnce: 1})
	first := make(chan error, 1)
	go func() { _, err := shared.Pay(context.Background(), payment("P1")); first <- err }()
	poll.Until(t, "the place is taken", func() bool { return here.calls.Load() > 0 })
	var once atomic.Bool
	free = func() {
		if once.CompareAndSwap(false, true) {
			close(here.hold)
			if err := <-first; err != nil {
				t.Error(err)
			}
		}
	}
	t.Cleanup(free)
	return shared, here, free
}

// What has no place here waits for one or for a worker, whichever comes first.
func TestSharing(t *testing.T) {
	server, provider := startNATS(t), bank(t)
	shared, here, free := busy(t, server, provider)

	// A loaded machine can use up the remaining time, but not on every try.
	poll.For(t, func() error {
		ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		defer cancel()
		if _, err := shared.Query(ctx, "P2"); !errors.Is(err, rails.ErrNotBegun) || ctx.Err() != nil {
			return fmt.Errorf("without a worker and a place: %v; the context: %v", err, ctx.Err())
		}
		return nil
	})
	there := &counted{Rail: provider}
	stop := work(t, server, there, workers.Limits{})
	if got, err := shared.Pay(t.Context(), payment("P2")); err != nil || got.State != rails.Paid || there.calls.Load() != 1 || here.calls.Load() != 1 {
		t.Errorf("%+v, %v; %d calls here, %d at the worker", got, err, here.calls.Load(), there.calls.Load())
	}
	if there.queries.Load() != 0 {
		t.Error("a worker asks for what nobody waits for any more")
	}
	stop()
	later := make(chan error, 1)
	go func() {
		got, err := shared.Query(context.Background(), "P2")
		if err == nil && got.State != rails.Paid {
			err = errors.New(got.State.String())
		}
		later <- err
	}()
	free()
	if err := <-later; err != nil {
		t.Errorf("without the worker: %v", err)
	}
}

// dying takes hints and calls, makes payments, and tells nobody.
type dying struct {
	*workers.NATS
	conn *nats.Conn
}

func (d *dying) Say(ctx context.Context, rail string, said []byte) ([]byte, error) {
	answer, err := d.NATS.Say(ctx, rail, said)
	d.conn.Close() // what it says from now on reaches nobody
	return answer, err
}

// A call whose worker died goes to another one, which asks the rail before it pays.
func TestWorkerDies(t *testing.T) {
	if testing.Short() {
		t.Skip("long: waits for a redelivery")
	}
	t.Parallel()
	server, provider := startNATS(t), bank(t)
	shared, _, _ := busy(t, server, provider)
	bench, conn := line(t, server)
	ctx, cancel := context.WithCancel(context.Background())
	first, ended := &counted{Rail: provider}, make(chan struct{})
	go func() {
		defer close(ended)
		workers.Work(ctx, &dying{bench, conn}, first, workers.Limits{AtOnce: 1}, slog.New(slog.DiscardHandler))
	}()
	defer func() { cancel(); <-ended }()
	paid := make(chan rails.Result, 1)
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		got, err := shared.Pay(ctx, payment("P2"))
		if err != nil {
			t.Error(err)
		}
		paid <- got
	}()
	poll.Until(t, "the first worker pays", func() bool { return first.calls.Load() == 1 })
	second := &counted{Rail: provider}
	work(t, server, second, workers.Limits{})
	if got := <-paid; got.State != rails.Paid || second.queries.Load() != 1 || second.calls.Load() != 0 {
		t.Errorf("%+v; the second worker asks %d times and pays %d times", got, second.queries.Load(), second.calls.Load())
	}
}

// Nothing that the NATS server stores names an account, a person or an amount.
func TestNothingPersonalIsStored(t *testing.T) {
	server, provider := startNATS(t), bank(t)
	shared, _, free := busy(t, server, provider)
	done := make(chan error, 1)
	go func() { _, err := shared.Pay(context.Background(), payment("P2")); done <- err }()
	_, conn := line(t, server)
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	stream, err := js.Stream(t.Context(), workers.Jobs)
	if err != nil {
		t.Fatal(err)
	}
	var m *jetstream.RawStreamMsg
	poll.Until(t, "the hint is stored", func() bool {
		m, err = stream.GetLastMsgForSubject(t.Context(), workers.JobsPrefix+provider.Name())
		return err == nil
	})
	if text := string(m.Data); text != m.Header.Get(jetstream.MsgIDHeader) || !strings.HasPrefix(text, "P2.") || len(text) > 40 {
		t.Errorf("it stores %q", text)
	}
	free()
	if err := <-done; err != nil {
		t.Error(err)
	}
}

// sick is a rail that somebody has to look after.
type sick struct{ rails.Rail }

func (sick) Pay(context.Context, rails.Payment) (rails.Result, error) {
	return rails.Result{}, &rails.Trouble{Code: "NO_AUTH", Do: "sign the contract"}
}

func (sick) Query(context.Context, string) (rails.Result, error) { panic("a bug of the rail") }

// What is wrong at a worker is told here, and ends no payout.
func TestTroubleAtWorker(t *testing.T) {
	server, provider := startNATS(t), bank(t)
	shared, _, _ := busy(t, server, provider)
	work(t, server, sick{provider}, workers.Limits{})
	if _, err := shared.Pay(t.Context(), payment("P2")); rails.TroubleOf(err) == nil || rails.TroubleOf(err).Code != "NO_AUTH" {
		t.Errorf("pay: %v", err)
	}
	var names []string
	poll.Until(t, "its heartbeat", func() bool { names = shared.Workers(); return len(names) == 1 })
	if got, err := shared.Query(t.Context(), "P1"); err == nil || !strings.Contains(err.Error(), names[0]) {
		t.Errorf("query at %s: %+v, %v", names, got, err)
	}
}

// Two services have one queue, as the nodes of a ledger do: each call is made once, and the answer
// comes to who waits for it.
func TestTwoServices(t *testing.T) {
	t.Parallel()
	server, provider := startNATS(t), bank(t)
	shared, _, _ := busy(t, server, provider)
	other := share(t, server, provider, workers.Limits{AtOnce: 1})
	there := &counted{Rail: provider}
	work(t, server, there, workers.Limits{})
	for n := range 20 { // either service may be the first to hear
		ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
		got, err := shared.Pay(ctx, payment(fmt.Sprint("Q", n)))
		cancel()
		if err != nil || got.State != rails.Paid || there.calls.Load() != int64(n+1) {
			t.Fatalf("payment %d: %+v, %v; %d calls at the worker", n, got, err, there.calls.Load())
		}
	}
	poll.Until(t, "both count the worker", func() bool { return len(shared.Workers()) == 1 && len(other.Workers()) == 1 })
	if got, err := other.Query(t.Context(), "Q1"); err != nil || got.State != rails.Paid {
		t.Errorf("the other service: %+v, %v", got, err)
	}
}

// A worker that the server does not let in says so.
func TestWorkerSaysWhy(t *testing.T) {
	t.Parallel()
	server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Listen: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	conn, err := bus.Cluster{URLs: server.URL()}.Stay(nats.Token("wrong"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	var said lines
	log := slog.New(slog.NewTextHandler(&said, nil))
	bench, err := workers.OverNATS(conn, log)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() { defer close(ended); workers.Work(ctx, bench, bank(t), workers.Limits{}, log) }()
	defer func() { cancel(); <-ended }()
	poll.Until(t, "it says why", func() bool { return strings.Contains(said.String(), "Authorization Violation") })
}

// lines are what is logged.
type lines struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lines) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *lines) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// of is a rail with an account of its own at the provider.
type of struct {
	rails.Rail
	account string
}

func (o of) Source() string { return rails.SourceOf("test", o.account) }

// A worker whose settings name another account than the service's pays nothing from it.
func TestWorkerOfAnotherAccount(t *testing.T) {
	server := startNATS(t)
	bank, err := sandbox.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer bank.Close()
	hold := make(chan struct{})
	here, there := &counted{Rail: bank, hold: hold}, &counted{Rail: bank}
	shared := share(t, server, of{here, "a"}, workers.Limits{AtOnce: 1})
	money := domain.Money{Minor: 100, Currency: "CNY"}
	first := make(chan error)
	go func() { // it has the service's only place
		_, err := shared.Pay(t.Context(), rails.Payment{Reference: "P1", Merchant: "m", Money: money})
		first <- err
	}()
	poll.Until(t, "the first call", func() bool { return here.calls.Load() == 1 })
	work(t, server, of{there, "b"}, workers.Limits{})
	_, err = shared.Pay(t.Context(), rails.Payment{Reference: "P2", Merchant: "m", Money: money})
	if trouble := rails.TroubleOf(err); trouble == nil || trouble.Code != "OTHER_ACCOUNT" || there.calls.Load()+there.queries.Load() > 0 {
		t.Errorf("the worker made %d calls: %v", there.calls.Load(), err)
	}
	close(hold)
	if err := <-first; err != nil {
		t.Error(err)
	}
}
