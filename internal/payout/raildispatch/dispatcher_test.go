package raildispatch_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/rails"
	"github.com/amends-ledger/amends/rails/sandbox"
)

func TestAuthorisedPayoutsArePaid(t *testing.T) {
	w := newWorld(t)
	rail := &calls{Rail: w.bank}
	o := w.options()
	o.Rail = rail
	w.dispatch(o)
	var merchants []string
	payouts := map[string]string{}
	for m := range 5 {
		id := fmt.Sprint("merchant no. ", m)
		merchants = append(merchants, id)
		w.merchant(id)
		for n := range 20 {
			payouts[w.Request(id, fmt.Sprint(n), int64(100*m+n+1))] = id
		}
	}
	for payout, id := range payouts {
		w.Wait(id, payout, "PayoutPaid")
		types, key := w.Story(id, payout)
		if diff := cmp.Diff([]string{"PayoutRequested", "PayoutAuthorized", "PayoutSubmitted", "PayoutPaid"}, types); diff != "" {
			t.Fatalf("story (-want +got):\n%s", diff)
		}
		if want := "outcome:" + payout + ":paid"; key != want {
			t.Errorf("the outcome has key %q, want %q", key, want)
		}
	}
	w.agree(merchants...)
	if n := len(rail.all()); n != len(payouts) {
		t.Errorf("%d payouts took %d calls of the rail", len(payouts), n)
	}
	for e, err := range w.bank.Entries(t.Context()) {
		if err != nil {
			t.Fatal(err)
		}
		p := w.State(e.Merchant).Payouts[e.Reference]
		if p == nil || e.Money != p.Money || e.Payee != p.Customer.Pseudonym || !strings.HasPrefix(e.Note, "note ") {
			t.Fatalf("the book has %+v, the ledger %+v", e, p)
		}
	}
}

// slowly is a rail that needs its time.
type slowly struct {
	rails.Rail
	pass func()
}

func (s slowly) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	s.pass()
	return s.Rail.Pay(ctx, p)
}

// Who is paid a day later is paid then, and not when the rail was asked.
func TestOutcomeOfTheNextDay(t *testing.T) {
	w := newWorld(t)
	o := w.options()
	o.Rail = slowly{w.bank, func() { w.Clock.Advance(20 * time.Hour) }}
	w.dispatch(o)
	w.merchant("m")
	payout := w.Give("m", "a", ledgertest.Owner, time.Time{}, domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: cny(100), Reason: "shipping", Entry: "cli", Customer: &domain.Subject{Pseudonym: "cu_a"},
	}}).Payout()
	w.Wait("m", payout, "PayoutPaid")
	if p := w.State("m").Payouts[payout]; !p.RequestedAt.Equal(day(40)) || !p.ClosedAt.Equal(day(40).Add(20*time.Hour)) {
		t.Errorf("asked for at %v, paid at %v", p.RequestedAt, p.ClosedAt)
	}
}

// What follows from a payout of the past carries the effective time of what it follows from.
func TestAnswersRunOnEffectiveTime(t *testing.T) {
	w := newWorld(t)
	w.dispatch(w.options())
	w.merchant("m")
	payout := w.Request("m", "a", 100)
	w.Wait("m", payout, "PayoutPaid")
	for e := range w.Store.ReadStream(t.Context(), "merchant-m", 0, eventstore.ReadOptions{}) {
		meta, _, err := domain.DecodeMeta(e.Meta)
		if err != nil {
			t.Fatal(err)
		}
		switch e.Type {
		case "PayoutSubmitted", "PayoutPaid":
			if !meta.EffectiveAt.Equal(day(1)) || !e.RecordedAt.Equal(day(40)) || meta.Actor.Role != domain.RoleProcessor {
				t.Errorf("%s is effective at %v, recorded at %v, by %v", e.Type, meta.EffectiveAt, e.RecordedAt, meta.Actor)
			}
		}
	}
}

func TestOutcomes(t *testing.T) {
	const (
		submitted = "PayoutSubmitted"
		unknown   = "PayoutOutcomeUnknown"
		paid      = "PayoutPaid"
		failed    = "PayoutFailed"
	)
	for _, tt := range []struct {
		name   string
		faults []sandbox.Fault
		story  []string
		calls  string
	}{
		{"paid", nil, []string{submitted, paid}, "pay"},
		{"slow", []sandbox.Fault{{Delay: 20 * time.Millisecond}}, []string{submitted, paid}, "pay"},
		{"failed", []sandbox.Fault{{Kind: sandbox.Fail, Code: "ACCOUNT\nCLOSED", Why: strings.Repeat("長い", 400)}}, []string{submitted, failed}, "pay"},
		{"time-out, then paid", []sandbox.Fault{{Kind: sandbox.LosePaid}}, []string{submitted, unknown, paid}, "pay query"},
		{"time-out, then failed", []sandbox.Fault{{Kind: sandbox.LoseFailed}}, []string{submitted, unknown, failed}, "pay query"},
		{
			"request lost twice",
			[]sandbox.Fault{{Kind: sandbox.LoseRequest}, {Kind: sandbox.LoseRequest}},
			[]string{submitted, unknown, paid},
			"pay query pay query pay",
		},
		{"answer comes after the deadline", []sandbox.Fault{{Delay: time.Hour}}, []string{submitted, unknown, paid}, "pay query"},
		{"panic", []sandbox.Fault{{Kind: sandbox.Panic}}, []string{submitted, unknown, paid}, "pay query pay"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				rail := &calls{Rail: w.bank}
				o := w.options()
				o.Rail, o.CallTimeout = rail, 200*time.Millisecond
				w.bank.Script("", tt.faults...)
				w.dispatch(o)
				w.merchant("m")
				payout := w.Request("m", "a", 1234)
				w.Wait("m", payout, tt.story[len(tt.story)-1])
				types, _ := w.Story("m", payout)
				if diff := cmp.Diff(append([]string{"PayoutRequested", "PayoutAuthorized"}, tt.story...), types); diff != "" {
					t.Errorf("story (-want +got):\n%s", diff)
				}
				if got := strings.ReplaceAll(strings.Join(rail.all(), " "), " "+payout, ""); got != tt.calls {
					t.Errorf("the rail was asked: %s; want: %s", got, tt.calls)
				}
				w.agree("m")
			})
		})
	}
}

// crowded is a rail that has no place for its first calls.
type crowded struct {
	rails.Rail
	full atomic.Int32
}

func (c *crowded) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	if c.full.Add(-1) >= 0 {
		return rails.Result{}, fmt.Errorf("%w: wait for a place: %w", rails.ErrNotBegun, context.DeadlineExceeded)
	}
	return c.Rail.Pay(ctx, p)
}

// A call that was not begun leaves nothing unknown: it is made later.
func TestCallsNotBegunComeLater(t *testing.T) {
	w := newWorld(t)
	rail := &crowded{Rail: w.bank}
	rail.full.Store(3)
	o := w.options()
	o.Rail = rail
	w.dispatch(o)
	w.merchant("m")
	payout := w.Request("m", "a", 100)
	w.Wait("m", payout, "PayoutPaid")
	types, _ := w.Story("m", payout)
	if diff := cmp.Diff([]string{"PayoutRequested", "PayoutAuthorized", "PayoutSubmitted", "PayoutPaid"}, types); diff != "" {
		t.Errorf("story (-want +got):\n%s", diff)
	}
	if left := rail.full.Load(); left != -1 {
		t.Errorf("the rail is called until %d", left)
	}
}

// A payment that the rail has not decided stays submitted: its outcome is not
// unknown, it is not there yet.
func TestPendingStaysSubmitted(t *testing.T) {
	w := newWorld(t)
	w.bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	rail := &calls{Rail: w.bank}
	o := w.options()
	o.Rail = rail
	w.dispatch(o)
	w.merchant("m")
	payout := w.Request("m", "a", 1234)
	w.Eventually(func() string { return "some questions" }, func() bool { return len(rail.all()) > 5 })
	if types, _ := w.Story("m", payout); types[len(types)-1] != "PayoutSubmitted" {
		t.Errorf("meanwhile: %v", types)
	}
	if held := w.State("m").Wallet.Held; held != 1234 {
		t.Errorf("the wallet holds %d", held)
	}
	if _, err := w.bank.Settle(t.Context(), payout, true); err != nil {
		t.Fatal(err)
	}
	w.Wait("m", payout, "PayoutPaid")
	w.agree("m")
	if list := rail.all(); slices.Contains(list[1:], "pay "+payout) {
		t.Errorf("it was paid again: %v", list)
	}
}

// While a rail is down, everything that was submitted keeps its hold, and is paid
// once when the rail is back.
func TestOutageReleasesNothing(t *testing.T) {
	w := newWorld(t)
	w.bank.SetDown(true)
	_, stop := w.dispatch(w.options())
	w.merchant("m")
	var payouts []string
	for n := range 20 {
		payouts = append(payouts, w.Request("m", fmt.Sprint(n), 100))
	}
	for _, p := range payouts {
		w.Wait("m", p, "PayoutOutcomeUnknown")
	}
	if held := w.State("m").Wallet.Held; held != 2000 {
		t.Errorf("the wallet holds %d", held)
	}
	stop() // and the process does not outlive the outage either
	w.dispatch(w.options())
	w.bank.SetDown(false)
	for _, p := range payouts {
		w.Wait("m", p, "PayoutPaid")
		if types, _ := w.Story("m", p); len(types) != 5 {
			t.Errorf("story %v", types)
		}
	}
	w.agree("m")
}

// A payout that is held back goes on when the reason has ended, also when there
// are two reasons, one after the other, and restarts in between.
func TestHeldBackPayoutsGoOn(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	w.merchant("other")
	first, second := w.Request("m", "a", 100), w.Request("m", "b", 200)
	elsewhere := w.Request("other", "a", 400)
	w.Give("m", "arrears", ledgertest.Platform, day(2), domain.RecordArrears{Money: cny(35_00), Reference: "ar-1"})
	w.Give("other", "arrears", ledgertest.Platform, day(2), domain.RecordArrears{Money: cny(35_00), Reference: "ar-1"})
	o := w.options()
	d, stop := w.dispatch(o)
	for merchant, payouts := range map[string][]string{"m": {first, second}, "other": {elsewhere}} {
		for _, p := range payouts {
			w.Wait(merchant, p, "PayoutHeldBack")
		}
	}
	w.Eventually(func() string { return fmt.Sprintf("three held back: %+v", d.Stats()) }, func() bool {
		return d.Stats() == follow.Stats{Position: d.Stats().Position, Parked: 3}
	})

	w.Give("m", "suspend", ledgertest.Owner, day(3), domain.SuspendService{})
	w.Give("m", "cleared", ledgertest.Platform, day(4), domain.ClearArrears{Reference: "ar-1"})
	w.Eventually(func() string { return fmt.Sprintf("still held back, by the other reason: %+v", d.Stats()) }, func() bool {
		tail, _ := w.Store.Tail(context.Background())
		return d.Stats() == follow.Stats{Position: tail, Parked: 3}
	})
	stop()
	if types, _ := w.Story("m", first); types[len(types)-1] != "PayoutHeldBack" || len(types) != 3 {
		t.Errorf("held back twice: %v", types)
	}

	_, stop = w.dispatch(o)
	w.Give("m", "resume", ledgertest.Owner, day(5), domain.ResumeService{})
	w.Wait("m", first, "PayoutPaid")
	w.Wait("m", second, "PayoutPaid")
	stop()
	if types, _ := w.Story("other", elsewhere); types[len(types)-1] != "PayoutHeldBack" {
		t.Errorf("another merchant's payout went on: %v", types)
	}
	if at := w.State("m").Payouts[first].ChangedAt; !at.Equal(day(5)) {
		t.Errorf("it went on at %v, not when the service was resumed", at)
	}

	// Without any checkpoint the next life finds the one that is still waiting.
	o.Keeper = &follow.Memory{}
	w.dispatch(o)
	w.Give("other", "cleared", ledgertest.Platform, day(6), domain.ClearArrears{Reference: "ar-1"})
	w.Wait("other", elsewhere, "PayoutPaid")
	w.agree("m", "other")
}

func TestCancelledPayoutsAreNotSubmitted(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	payout := w.Request("m", "a", 100)
	w.Give("m", "cancel", ledgertest.Owner, day(1), domain.CancelPayout{Payout: payout})
	rail := &calls{Rail: w.bank}
	o := w.options()
	o.Rail = rail
	w.dispatch(o)
	w.Wait("m", w.Request("m", "b", 100), "PayoutPaid")
	if types, _ := w.Story("m", payout); types[len(types)-1] != "PayoutCancelled" || len(rail.all()) != 1 {
		t.Errorf("story %v, the rail was asked %v", types, rail.all())
	}
}

// old is the sandbox under an earlier name.
type old struct{ rails.Rail }

func (old) Name() string { return "old-bank" }

// A payout is finished on the rail that it was submitted to, whatever rail is in
// use by then; and is not lost while that rail is not connected, which somebody is told.
func TestPayoutsStayWithTheirRail(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	o := w.options()
	o.Rail = old{w.bank}
	w.bank.Script("", sandbox.Fault{Kind: sandbox.Hold})
	_, stop := w.dispatch(o)
	payout := w.Request("m", "a", 100)
	w.Wait("m", payout, "PayoutSubmitted")
	w.Eventually(func() string { return "the payment at the old bank" }, func() bool {
		there, err := w.bank.Query(t.Context(), payout)
		return err == nil && there.State == rails.Pending
	})
	stop()

	other, err := sandbox.OpenMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	o.Rail = other
	_, stop = w.dispatch(o)
	w.Wait("m", w.Request("m", "b", 100), "PayoutPaid")
	w.Eventually(func() string { return "a complaint" }, func() bool {
		return strings.Contains(w.Log.String(), "rail=old-bank code=NOT_CONNECTED")
	})
	stop()

	o.Others = []rails.Rail{old{w.bank}}
	w.dispatch(o)
	if _, err := w.bank.Settle(t.Context(), payout, true); err != nil {
		t.Fatal(err)
	}
	w.Wait("m", payout, "PayoutPaid")
}

// shut is a rail that gets nothing new.
type shut struct{ rails.Rail }

func (shut) Closed() error { return errors.New("it is closed") }

// What was authorised when its rail was closed waits, and somebody is told.
func TestClosedRailGetsNothing(t *testing.T) {
	w := newWorld(t)
	w.merchant("m")
	o, to := w.options(), &calls{Rail: w.bank}
	o.Rail = shut{to}
	d, stop := w.dispatch(o)
	payout := w.Request("m", "a", 100)
	w.Eventually(func() string { return "a complaint" }, func() bool { return d.Trouble(w.bank.Name()) != nil })
	if types, _ := w.Story("m", payout); types[len(types)-1] != "PayoutAuthorized" || len(to.all()) > 0 {
		t.Errorf("story %v, the rail was asked %v", types, to.all())
	}
	stop()
	o.Rail = to
	w.dispatch(o)
	w.Wait("m", payout, "PayoutPaid")
}
