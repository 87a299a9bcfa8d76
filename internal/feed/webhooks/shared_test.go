package webhooks_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
	"github.com/amends-ledger/amends/internal/storage/pgsql"
)

func TestMain(m *testing.M) {
	code := m.Run()
	projtest.StopPostgres()
	os.Exit(code)
}

// eachPlace runs a test of what webhooks do wherever they are kept.
func eachPlace(t *testing.T, test func(t *testing.T, where func(*webhooks.Options))) {
	t.Run("file", func(t *testing.T) { test(t, func(*webhooks.Options) {}) })
	t.Run("shared", func(t *testing.T) { test(t, in(database(t))) })
}

func database(t *testing.T) *pgsql.Shared {
	t.Helper()
	db, err := pgsql.OpenShared(t.Context(), projtest.PostgresURL(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

func in(db *pgsql.Shared) func(*webhooks.Options) {
	return func(o *webhooks.Options) { o.Shared = db }
}

// One node sends what another was told to, and shows how far that is; when it goes, the other
// goes on where it was.
func TestNodes(t *testing.T) {
	store, db := newStore(t), database(t)
	r, elsewhere := newReceiver(t), newReceiver(t)
	a, b := open(t, store, "", in(db)), open(t, store, "", in(db))
	stop := run(t, a)
	w, secret, err := b.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL})
	if err != nil {
		t.Fatal(err)
	}
	r.set(nil, secret)
	write(t, store, "m1", "PayoutPaid", 5)
	r.wait(t, 5)
	at := func(s *webhooks.Sender, next int64) func() bool {
		return func() bool {
			w, err := s.Get("m1", w.ID)
			return err == nil && w.Next == next
		}
	}
	poll.Until(t, "the other node shows how far it is", at(b, 5))
	if all, err := b.Deliveries(t.Context(), "m1", w.ID); err != nil || len(all) != 5 {
		t.Errorf("the other node lists %d deliveries, %v", len(all), err)
	}

	stop()
	stop = run(t, b)
	write(t, store, "m1", "PayoutPaid", 5)
	if got := revisions(r.wait(t, 10)); !slices.Equal(got, []int64{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}) {
		t.Errorf("after the other took over, these have come: %v", got)
	}
	poll.Until(t, "it is noted", at(a, 10))

	// Whoever does not send changes it, and the one who sends follows.
	if _, err := a.Change(t.Context(), "m1", w.ID, webhooks.Wanted{Address: elsewhere.URL}); err != nil {
		t.Fatal(err)
	}
	poll.Until(t, "the node that sends knows the new address", func() bool {
		w, err := b.Get("m1", w.ID)
		return err == nil && w.Address == elsewhere.URL
	})
	write(t, store, "m1", "PayoutPaid", 1)
	if got := elsewhere.wait(t, 1); got[0].Revision != 10 {
		t.Errorf("the new address gets %v", revisions(got))
	}
	poll.Until(t, "it is noted", at(a, 11))
	stop()
	run(t, a) // which was further behind when it sent last
	write(t, store, "m1", "PayoutPaid", 1)
	if got := revisions(elsewhere.wait(t, 2)); !slices.Equal(got, []int64{10, 11}) {
		t.Errorf("the new address gets %v", got)
	}
	if err := b.Remove(t.Context(), "m1", w.ID); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Get("m1", w.ID); !errors.Is(err, webhooks.ErrUnknown) {
		t.Errorf("what the other node removed is there: %v", err)
	}
	if got := len(r.wait(t, 10)); got != 10 {
		t.Errorf("the old address got %d events", got)
	}
}

// Webhooks of a file go on in a database, where they were.
func TestHandOver(t *testing.T) {
	store, file, r := newStore(t), filepath.Join(t.TempDir(), "webhooks.db"), newReceiver(t)
	write(t, store, "m1", "PayoutPaid", 3)
	s := open(t, store, file, nil)
	w, secret, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL, Types: []string{"PayoutPaid"}})
	if err != nil {
		t.Fatal(err)
	}
	r.set(nil, secret)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	db := database(t)
	for range 2 {
		if err := webhooks.HandOver(t.Context(), db, file); err != nil {
			t.Fatal(err)
		}
	}
	s = open(t, store, "", in(db))
	if got := s.List("m1"); len(got) != 1 || got[0].ID != w.ID || !slices.Equal(got[0].Types, w.Types) || got[0].Next != 3 {
		t.Errorf("it was %+v and is %+v", w, got)
	}
	run(t, s)
	write(t, store, "m1", "PayoutPaid", 1)
	if got := revisions(r.wait(t, 1)); !slices.Equal(got, []int64{3}) {
		t.Errorf("these come: %v", got)
	}
}
