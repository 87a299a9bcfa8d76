// Package ledgertest is a real ledger on files in memory, for the tests of what
// stands around a ledger: dispatchers that follow its log and report back.
package ledgertest

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
)

// Key is what tests hash and derive with.
const Key = "a key of thirty-two bytes, or so"

// World is a ledger, its store, and a log for those who work with it.
type World struct {
	T      testing.TB
	Store  eventstore.Store
	Ledger *ledger.Ledger
	Clock  *clock.Manual // the ledger's; it stands at Day(40)
	Log    *Log
}

// New opens an empty ledger, which is closed when the test ends: after everything that
// the test has closed by a Cleanup of its own later.
func New(t testing.TB, codes ledger.Codes) *World {
	t.Helper()
	w := &World{T: t, Clock: clock.NewManual(Day(40)), Log: &Log{}}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	fs := vfs.NewMem()
	var err error
	w.Store, err = segment.Open(t.Context(), segment.Options{Dir: "/log", FS: fs})
	must(err)
	keys, err := keyindex.Open(keyindex.Options{FS: fs, Dir: "/keys"})
	must(err)
	w.Ledger, err = ledger.Open(t.Context(), ledger.Options{
		Store: w.Store, Keys: keys, Codes: codes, Clock: w.Clock, FingerprintKey: []byte(Key),
	})
	must(err)
	t.Cleanup(func() {
		for _, c := range []interface{ Close() error }{w.Ledger, keys, w.Store} {
			if err := c.Close(); err != nil {
				t.Error(err)
			}
		}
	})
	return w
}

// Log is a log that tests look into.
type Log struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *Log) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// Who acts in tests.
var (
	Platform = domain.Actor{Role: domain.RolePlatform}
	Owner    = domain.Actor{Role: domain.RoleOwner, ID: "boss"}
)

// CNY is so many fen.
func CNY(minor int64) domain.Money { return domain.Money{Minor: minor, Currency: "CNY"} }

// Day is noon UTC of the n-th day of the tests' calendar.
func Day(n int) time.Time { return time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC).AddDate(0, 0, n) }

// Give hands in a command that must be accepted.
func (w *World) Give(merchant, key string, by domain.Actor, at time.Time, c domain.Command) ledger.Receipt {
	w.T.Helper()
	receipt, err := w.Ledger.Do(context.Background(), ledger.Request{Merchant: merchant, Key: key, Actor: by, EffectiveAt: at, Command: c})
	if err == nil && receipt.Refusal() != nil {
		err = receipt.Refusal()
	}
	if err != nil {
		w.T.Fatalf("%s %s: %v", domain.CommandName(c), key, err)
	}
	return receipt
}

// Open sets up a merchant whose service is open, with a million in its wallet.
func (w *World) Open(merchant, phone string, policy domain.Policy) {
	w.T.Helper()
	policy.AgreementVersion = "v1"
	w.Give("", "policy", Platform, Day(0), domain.PublishPolicy{Name: "test", Policy: policy})
	w.Give(merchant, "register", Platform, Day(0), domain.RegisterMerchant{
		Profile: domain.Profile{Zone: "Asia/Shanghai", Currency: "CNY", Policy: "test", WalletOpen: true, SelfAfterSales: true},
		Owner:   domain.Operator{ID: Owner.ID, Phone: domain.Subject{Pseudonym: phone}},
	})
	w.Give(merchant, "open", Owner, Day(0), domain.OpenService{Agreement: "v1"})
	w.Give(merchant, "credit", Platform, Day(0), domain.CreditWallet{Money: CNY(1_000_000_00), Reference: "bank-1"})
}

// Request asks for a payout of its own order and customer, and tells its number.
func (w *World) Request(merchant, key string, minor int64) string {
	w.T.Helper()
	return w.Give(merchant, key, Owner, Day(1), domain.RequestPayout{PayoutTerms: domain.PayoutTerms{
		Money: CNY(minor), Reason: "shipping", Entry: "cli", OrderNo: "o-" + key, RailNote: "note " + key,
		Customer: &domain.Subject{Pseudonym: "cu_" + key},
	}}).Payout()
}

// events calls each with all that a merchant's stream has.
func (w *World) events(merchant string, each func(eventstore.Recorded, domain.Meta)) {
	w.T.Helper()
	for e, err := range w.Store.ReadStream(context.Background(), domain.MerchantStream(merchant), 0, eventstore.ReadOptions{}) {
		if err != nil {
			w.T.Fatal(err)
		}
		meta, _, err := domain.DecodeMeta(e.Meta)
		if err != nil {
			w.T.Fatal(err)
		}
		each(e, meta)
	}
}

// Story is all that the log says of a payout: types of events, in order, and the
// key of the command behind the last.
func (w *World) Story(merchant, payout string) (types []string, lastKey string) {
	w.T.Helper()
	w.events(merchant, func(e eventstore.Recorded, meta domain.Meta) {
		if strings.Contains(string(e.Data), payout) {
			types, lastKey = append(types, e.Type), meta.Key
		}
	})
	return types, lastKey
}

// State folds a merchant's stream.
func (w *World) State(merchant string) *domain.Merchant {
	w.T.Helper()
	m := domain.NewMerchant(merchant)
	w.events(merchant, func(e eventstore.Recorded, meta domain.Meta) {
		decoded, err := domain.Decode(e.Type, e.Version, e.Data)
		if err != nil {
			w.T.Fatal(err)
		}
		domain.Apply(m, decoded, meta, e.Revision)
	})
	return m
}

// Wait waits until the last event of a payout has this type.
func (w *World) Wait(merchant, payout, typ string) {
	w.T.Helper()
	last := ""
	w.Eventually(func() string { return fmt.Sprintf("payout %s to be %s; it is %s", payout, typ, last) }, func() bool {
		types, _ := w.Story(merchant, payout)
		last = types[len(types)-1]
		return last == typ
	})
}

// Eventually waits until something is so.
func (w *World) Eventually(what func() string, ok func() bool) {
	w.T.Helper()
	poll.For(w.T, func() error {
		if ok() {
			return nil
		}
		return fmt.Errorf("waiting for %s\n%s", what(), w.Log)
	})
}

// Recorded are events as a store has them, in one stream, the first thing in its log.
func Recorded(t testing.TB, events ...domain.Event) []eventstore.Recorded {
	t.Helper()
	var all []eventstore.Recorded
	for n, e := range events {
		s, err := domain.Encode(e, domain.Meta{EffectiveAt: Day(1), Actor: Owner, Key: "k"}, n, len(events))
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, eventstore.Recorded{
			Event:  eventstore.Event{Type: s.Type, Version: s.Version, Data: s.Data, Meta: s.Meta},
			Stream: "merchant-m", Revision: int64(n), Position: eventstore.Position(n + 1),
		})
	}
	return all
}
