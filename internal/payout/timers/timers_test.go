package timers

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

type world struct {
	t     *testing.T
	store *segment.Log
	clock *clock.Manual
	*ledger.Ledger
}

type noCodes struct{}

func (noCodes) Code(ledger.CodeInput) string { return "123456" }

func newWorld(t *testing.T) *world {
	fs := vfs.NewMem()
	store, err := segment.Open(t.Context(), segment.Options{Dir: "/log", FS: fs})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	keys, err := keyindex.Open(keyindex.Options{FS: fs, Dir: "/keys"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { keys.Close() })
	w := &world{t: t, store: store, clock: clock.NewManual(noon)}
	w.Ledger, err = ledger.Open(t.Context(), ledger.Options{
		Store: store, Keys: keys, Codes: noCodes{}, Clock: w.clock,
		FingerprintKey: []byte("a key of thirty-two bytes, or so"),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.Ledger.Close() })
	w.do("policy", "", domain.RolePlatform, domain.PublishPolicy{Name: "test", Policy: domain.Policy{}})
	w.do("register", "m", domain.RolePlatform, domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "UTC", Currency: "CNY", Policy: "test"},
		Owner:   domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph_1"}},
	})
	w.do("open", "m", domain.RoleOwner, domain.OpenService{Agreement: "v1"})
	w.do("credit", "m", domain.RolePlatform, domain.CreditWallet{Money: domain.Money{Minor: 100_00, Currency: "CNY"}, Reference: "bank"})
	return w
}

func (w *world) do(key, merchant string, role domain.Role, c domain.Command) ledger.Receipt {
	w.t.Helper()
	actor := domain.Actor{Role: role}
	if role == domain.RoleOwner {
		actor.ID = "boss"
	}
	r, err := w.Do(w.t.Context(), ledger.Request{Merchant: merchant, Key: key, Actor: actor, Command: c})
	if err != nil {
		w.t.Fatal(err)
	}
	if no := r.Refusal(); no != nil {
		w.t.Fatalf("%s: %+v", key, no)
	}
	return r
}

func (w *world) request(key string) (payout string) {
	w.t.Helper()
	return w.do(key, "m", domain.RoleOwner, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: domain.Money{Minor: 10_00, Currency: "CNY"}, Reason: "shipping", Entry: "cli",
	}}).Payout()
}

func (w *world) look(payout string) (state domain.PayoutState, at time.Time, held int64) {
	w.t.Helper()
	if err := w.View(w.t.Context(), "m", func(m *domain.Merchant) {
		state, at, held = m.Payouts[payout].State, m.Payouts[payout].ChangedAt, m.Wallet.Held
	}); err != nil {
		w.t.Fatal(err)
	}
	return state, at, held
}

// A payout whose code was not handed in for half an hour expires at its deadline,
// not at the later moment when somebody looked, and releases its money.
func TestFireDue(t *testing.T) {
	w := newWorld(t)
	first := w.request("a")
	w.clock.Advance(10 * time.Minute)
	second := w.request("b")
	w.clock.Set(noon.Add(29 * time.Minute))
	if n, err := FireDue(t.Context(), w, "m", w.clock.Now()); n != 0 || err != nil {
		t.Fatalf("before the deadline: %d expired, %v", n, err)
	}
	w.clock.Set(noon.Add(35 * time.Minute))
	if n, err := FireDue(t.Context(), w, "m", w.clock.Now()); n != 1 || err != nil {
		t.Fatalf("after the first deadline: %d expired, %v", n, err)
	}
	if state, at, held := w.look(first); state != domain.Expired || !at.Equal(noon.Add(30*time.Minute)) || held != 10_00 {
		t.Errorf("the first is %s at %v, %d held", state, at, held)
	}
	if state, _, _ := w.look(second); state != domain.AwaitingSMS {
		t.Errorf("the second is %s", state)
	}
	if n, err := FireDue(t.Context(), w, "m", w.clock.Now()); n != 0 || err != nil {
		t.Errorf("again: %d expired, %v", n, err)
	}
}

// A dispatcher that starts after the deadline finds the payout in the log, and
// leaves alone what is over.
func TestDispatcherAfterARestart(t *testing.T) {
	w := newWorld(t)
	due, cancelled := w.request("a"), w.request("b")
	w.do("cancel", "m", domain.RoleOwner, domain.CancelPayout{Payout: cancelled})
	w.clock.Advance(time.Hour)
	ctx, stop := context.WithTimeout(t.Context(), 30*time.Second)
	defer stop()
	expired := make(chan string, 8)
	d := New(Options{Ledger: watched{w.Ledger, expired}, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock, StartSpread: time.Millisecond})
	ended := make(chan error, 1)
	go func() { ended <- d.Run(ctx) }()
	select {
	case no := <-expired:
		if no != due {
			t.Errorf("expired %s, want %s", no, due)
		}
	case <-ctx.Done():
		t.Fatal("nothing expired")
	}
	if state, _, held := w.look(due); state != domain.Expired || held != 0 {
		t.Errorf("the payout is %s, %d held", state, held)
	}
	if state, _, _ := w.look(cancelled); state != domain.Cancelled {
		t.Errorf("the cancelled payout is %s", state)
	}
	stop()
	<-ended
	if len(expired) > 0 {
		t.Errorf("%s was given as well", <-expired)
	}
}

// watched tells which payouts were given ExpirePayout, after it was carried out.
type watched struct {
	*ledger.Ledger
	expired chan<- string
}

func (w watched) Do(ctx context.Context, r ledger.Request) (ledger.Receipt, error) {
	receipt, err := w.Ledger.Do(ctx, r)
	if c, ok := r.Command.(domain.ExpirePayout); ok && err == nil {
		w.expired <- c.Payout
	}
	return receipt, err
}

// No state is looked at for a payout that can't be due yet: most are over by then.
func TestFirstLookIsWorthIt(t *testing.T) {
	w := newWorld(t)
	payout := w.request("a")
	looked := &looks{Ledger: w.Ledger}
	d := New(Options{Ledger: looked, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock})
	work := follow.Work{Key: payout, Fresh: true}
	work.Event.Stream, work.Event.RecordedAt = domain.MerchantStream("m"), w.clock.Now()
	handle := func(least, most time.Duration) {
		t.Helper()
		answer, err := d.Handle(t.Context(), work)
		if err != nil || answer.Outcome != follow.Again || answer.After < least || answer.After > most {
			t.Errorf("%+v, %v; want to wait %v to %v", answer, err, least, most)
		}
	}
	for e, err := range w.store.ReadStream(t.Context(), work.Event.Stream, 0, eventstore.ReadOptions{}) {
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Contains(opening, e.Type) {
			continue
		}
		if change, err := d.Read(&e); err != nil || change.Op != follow.Open || change.After != time.Minute {
			t.Errorf("%s changes %+v, %v; want a look after a minute", e.Type, change, err)
		}
	}
	w.clock.Advance(time.Minute)
	handle(20*time.Minute, 30*time.Minute)
	work.Attempt = 1
	handle(20*time.Minute, 30*time.Minute)
	if looked.n != 2 {
		t.Errorf("%d looks at the state, want 2", looked.n)
	}
	// What was open when the process began is looked at within the spread.
	work.Fresh, work.Attempt = false, 0
	handle(0, startSpread)
	spread := map[time.Duration]bool{}
	for i := range 1_000 {
		at := d.spread(fmt.Sprint(i))
		if at < 0 || at > startSpread {
			t.Fatalf("payout %d after %v", i, at)
		}
		spread[at/time.Second] = true
	}
	if len(spread) < 10 {
		t.Errorf("all first looks are in %d of 10 seconds", len(spread))
	}
}

type looks struct {
	*ledger.Ledger
	n int
}

func (l *looks) View(ctx context.Context, merchant string, look func(*domain.Merchant)) error {
	l.n++
	return l.Ledger.View(ctx, merchant, look)
}

// Locked money that does not come back opens a break by the clock, with no further statement.
func TestOverdueReturn(t *testing.T) {
	w := newWorld(t)
	no := w.request("a")
	w.do("confirm", "m", domain.RoleOwner, domain.ConfirmSMS{Payout: no, Code: "123456"})
	w.do("submit", "m", domain.RoleProcessor, domain.SubmitPayout{Payout: no, Rail: "wechat", Locks: true})
	w.do("statement", "m", domain.RolePlatform, domain.ImportStatement{
		Statement: "s", Rail: "wechat", From: noon, To: noon.Add(time.Hour), Currency: "CNY",
		Lines: []domain.StatementLine{{Reference: no, Money: domain.Money{Minor: 10_00, Currency: "CNY"}, Outcome: domain.LinePaid}},
	})
	w.do("fail", "m", domain.RoleProcessor, domain.RecordFailed{Payout: no, Code: "OVERDUE_CLOSE"})
	w.clock.Advance(7*24*time.Hour - time.Second)
	if n, err := FireDue(t.Context(), w, "m", w.clock.Now()); n != 0 || err != nil {
		t.Fatalf("before it is due: %d fired, %v", n, err)
	}
	w.clock.Advance(time.Second)
	ctx, stop := context.WithTimeout(t.Context(), 30*time.Second)
	defer stop()
	fired := make(chan string, 8)
	d := New(Options{Ledger: watched{w.Ledger, fired}, Store: w.store, Keeper: &follow.Memory{}, Clock: w.clock, StartSpread: time.Millisecond})
	ended := make(chan error, 1)
	go func() { ended <- d.Run(ctx) }()
	select {
	case <-fired:
	case <-ctx.Done():
	}
	stop()
	<-ended
	if err := w.View(t.Context(), "m", func(m *domain.Merchant) {
		if b := m.Breaks[domain.BreakID(no, 1)]; b.Kind != domain.BreakNotReturned || m.Payouts[no].State != domain.Failed || !m.Payouts[no].Deadline.IsZero() {
			t.Errorf("breaks %v, payout %+v", m.Breaks, m.Payouts[no])
		}
	}); err != nil {
		t.Fatal(err)
	}
}
