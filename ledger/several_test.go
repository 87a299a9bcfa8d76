package ledger

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/audit"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/storage/vfs"
)

// common is a store that other ledgers write to.
type common struct{ eventstore.Store }

func (c common) Caps() eventstore.Caps {
	caps := c.Store.Caps()
	caps.Shared = true
	return caps
}

// beside opens another ledger on the store of h, with files of its own.
func (h *harness) beside(name string) *Ledger {
	h.t.Helper()
	return h.besideOn(h.store, name)
}

func (h *harness) besideOn(store eventstore.Store, name string) *Ledger {
	h.t.Helper()
	keys, err := keyindex.Open(keyindex.Options{FS: h.fs, Dir: "/keys-" + name})
	if err != nil {
		h.t.Fatal(err)
	}
	snaps, err := snapshot.Open(snapshot.Options{FS: h.fs, Dir: "/snapshots-" + name, Shape: domain.Shape()})
	if err != nil {
		h.t.Fatal(err)
	}
	l, err := Open(h.t.Context(), Options{
		Store: store, Keys: keys, Snapshots: snaps, Codes: testCodes{}, Clock: testClock{}, FingerprintKey: []byte("a key of thirty-two bytes, or so"), Loops: 2,
	})
	if err != nil {
		h.t.Fatal(err)
	}
	h.t.Cleanup(func() {
		if err := errors.Join(l.Close(), snaps.Close(), keys.Close()); err != nil {
			h.t.Error(err)
		}
	})
	return l
}

func newShared(t *testing.T) *harness {
	h := &harness{t: t, fs: vfs.NewMem(), wrap: func(s eventstore.Store) eventstore.Store { return common{s} }}
	h.open()
	t.Cleanup(h.shut)
	return h
}

// TestOthersWrite has a ledger answer from what another one wrote: a state, a key, a policy.
func TestOthersWrite(t *testing.T) {
	h := newShared(t)
	other := h.beside("other")
	h.merchant("m", 1_000_00, 100_00)
	see := func(l *Ledger) (w domain.Wallet) {
		t.Helper()
		if err := l.View(t.Context(), "m", func(m *domain.Merchant) { w = m.Wallet }); err != nil {
			t.Fatal(err)
		}
		return w
	}
	for n := range 5 {
		first, again := h.Ledger, other
		if n%2 == 1 {
			first, again = again, first
		}
		r := payout("m", fmt.Sprint("p", n), 10_00)
		one, err := first.Do(t.Context(), r)
		if err != nil || one.Refusal() != nil {
			t.Fatalf("payout %d: %+v, %v", n, one, err)
		}
		if a, b := see(h.Ledger), see(other); a != b || a.Held != int64(n+1)*10_00 {
			t.Errorf("after payout %d the ledgers see %+v and %+v", n, a, b)
		}
		if two, err := again.Do(t.Context(), r); err != nil || !two.Repeated || two.First != one.First {
			t.Errorf("the same payout elsewhere: %+v, %v, want the answer at revision %d", two, err, one.First)
		}
		if _, err := again.Do(t.Context(), payout("m", r.Key, 20_00)); !errors.Is(err, ErrKeyReused) {
			t.Errorf("the key for another payout elsewhere: %v", err)
		}
	}
	limit := cny(5_00)
	if _, err := other.Do(t.Context(), Request{Key: "stricter", Actor: platform, Command: domain.PublishPolicy{
		Name: "test", Policy: domain.Policy{AmountMax: &limit, AgreementVersion: "v1"},
	}}); err != nil {
		t.Fatal(err)
	}
	if r, err := h.Do(t.Context(), payout("m", "over", 10_00)); err != nil || r.Refusal() == nil {
		t.Errorf("a payout over the limit that another ledger has published: %+v, %v", r, err)
	}
}

// meeting is a store that calls another ledger while it appends refusals of unknown merchants.
type meeting struct {
	eventstore.Store
	before, after func()
}

func (m *meeting) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	refuses := slices.ContainsFunc(ws, func(w eventstore.Write) bool { return w.Stream == domain.UnroutedStream })
	if refuses && m.before != nil {
		m.before()
	}
	done := m.Store.AppendBatch(ctx, ws)
	if refuses && m.after != nil {
		m.after()
	}
	return done
}

func register(t *testing.T, l *Ledger, merchant string) {
	t.Helper()
	if r, err := l.Do(context.Background(), Request{
		Merchant: merchant, Key: "register", Actor: platform, Command: domain.RegisterMerchant{
			Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY"}, Owner: domain.Operator{ID: "boss", Phone: domain.Subject{Pseudonym: "ph"}},
		},
	}); err != nil || r.Refusal() != nil {
		t.Errorf("register %s: %+v, %v", merchant, r, err)
	}
}

// TestRegisteredMeanwhile has one ledger register a merchant at each moment at which another one
// refuses a payout of it. A refusal counts if it is stored before the registration, and all
// ledgers give the same answer.
func TestRegisteredMeanwhile(t *testing.T) {
	for name, c := range map[string]struct {
		when func(m *meeting, register func())
		want string
	}{
		"before the refusal is stored":                   {func(m *meeting, register func()) { m.before = register }, domain.MerchantStream("m")},
		"between the refusal and its answer":             {func(m *meeting, register func()) { m.after = register }, domain.UnroutedStream},
		"before the payout, unknown to whom it is asked": {func(_ *meeting, register func()) { register() }, domain.MerchantStream("m")},
	} {
		t.Run(name, func(t *testing.T) {
			h := newShared(t)
			store := &meeting{Store: h.store}
			asked := h.besideOn(store, "asked")
			if err := asked.View(t.Context(), "m", func(*domain.Merchant) {}); err != nil { // it remembers that there is none
				t.Fatal(err)
			}
			registered := 0
			c.when(store, func() {
				if registered++; registered == 1 {
					register(t, h.Ledger, "m")
				}
			})
			first, err := asked.Do(t.Context(), payout("m", "p", 100))
			if err != nil || first.Stream != c.want || registered == 0 {
				t.Fatalf("%+v, %v; want an answer in %s", first, err, c.want)
			}
			for _, l := range []*Ledger{h.Ledger, asked, h.beside("late")} {
				if again, err := l.Do(t.Context(), payout("m", "p", 100)); err != nil || !again.Repeated || again.Stream != first.Stream || again.First != first.First {
					t.Errorf("the same payout again: %+v, %v; it was answered in %s at %d", again, err, first.Stream, first.First)
				}
			}
			if found, err := audit.Check(t.Context(), h.store, audit.CheckOptions{}); err != nil || len(found.First) > 0 {
				t.Errorf("the log breaks a rule: %+v, %v", found.First, err)
			}
		})
	}
}

// TestRegisteredElsewhere has clients ask for payouts of a merchant while another ledger registers
// it, at whatever moments come: what a key was answered first, it is answered by all.
func TestRegisteredElsewhere(t *testing.T) {
	h := newShared(t)
	ledgers := []*Ledger{h.Ledger, h.beside("a"), h.beside("b")}
	for round := range 40 {
		merchant := fmt.Sprint("m", round)
		const keys = 12
		var answers [keys][]Receipt
		ask := func(by, key int) {
			r, err := ledgers[by%3].Do(context.Background(), payout(merchant, fmt.Sprint(key), 100))
			if errors.Is(err, ErrBusy) {
				return
			}
			if err != nil {
				t.Errorf("%s %d: %v", merchant, key, err)
				return
			}
			answers[key] = append(answers[key], r)
		}
		const early, late = 0, keys - 1 // asked before anybody registers the merchant, and after that
		ask(round+1, early)
		var all sync.WaitGroup
		all.Go(func() { register(t, ledgers[round%3], merchant) })
		for k := range late {
			all.Go(func() {
				for try := range 6 {
					ask(k+try, k)
				}
			})
		}
		all.Wait()
		for by := range 3 {
			ask(round+by, early)
			ask(round+by, late)
		}
		for k, got := range answers {
			if i := slices.IndexFunc(got, func(r Receipt) bool { return r.Stream != got[0].Stream || r.First != got[0].First }); i > 0 {
				t.Fatalf("%s, key %d: first %s %d, then %s %d", merchant, k, got[0].Stream, got[0].First, got[i].Stream, got[i].First)
			}
		}
		for k, want := range map[int]string{early: domain.UnroutedStream, late: domain.MerchantStream(merchant)} {
			if got := answers[k]; len(got) < 3 || got[0].Stream != want {
				t.Errorf("%s, key %d: %+v, want answers in %s", merchant, k, got, want)
			}
		}
	}
	if found, err := audit.Check(t.Context(), h.store, audit.CheckOptions{}); err != nil || len(found.First) > 0 {
		t.Errorf("the log breaks a rule: %+v, %v", found.First, err)
	}
}

func TestFollowerKeepsItsSnapshotCurrent(t *testing.T) {
	h := newShared(t)
	other := h.beside("other")
	h.merchant("m", 1_000_00, 100_00)
	look := func() {
		if err := other.View(t.Context(), "m", func(*domain.Merchant) {}); err != nil {
			t.Fatal(err)
		}
	}
	look()
	for n := range 2 * followedSnapshotEvery {
		key := fmt.Sprint("top-up-", n)
		if _, err := h.Do(t.Context(), Request{Merchant: "m", Key: key, Actor: platform, Command: domain.CreditWallet{Money: cny(1), Reference: key}}); err != nil {
			t.Fatal(err)
		}
	}
	poll.Until(t, "the follower's snapshot", func() bool {
		look()
		stored, _, found, err := other.o.Snapshots.Load(domain.MerchantStream("m"))
		return err == nil && found && stored.Revision > followedSnapshotEvery
	})
}
