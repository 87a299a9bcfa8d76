package webhooks_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// Events of the merchant and the wanted types come signed, in order, from the moment that the
// webhook was made; and what happened while nobody sent comes afterwards.
func TestDeliveries(t *testing.T) {
	store, file := newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
	write(t, store, "m1", "PayoutPaid", 3)
	s, r := open(t, store, file, nil), newReceiver(t)
	w, secret, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL + "/hooks?k=1", Types: []string{"payoutpaid", "PayoutFailed"}})
	if err != nil {
		t.Fatal(err)
	}
	r.set(nil, secret)
	stop := run(t, s)
	write(t, store, "m1", "PayoutRequested", 5)
	write(t, store, "m2", "PayoutPaid", 5)
	write(t, store, "m1", "PayoutPaid", 40)
	got := r.wait(t, 40)
	want := []int64{}
	for i := range 40 {
		want = append(want, int64(8+i))
	}
	if !slices.Equal(revisions(got), want) || got[0].Type != "io.amends.PayoutPaid.v1" || got[0].Source != "/merchants/m1" {
		t.Errorf("revisions %v, first %+v", revisions(got), got[0])
	}
	poll.Until(t, "the position is stored, or deliveries would repeat", func() bool {
		if w, err = s.Get("m1", w.ID); err != nil {
			t.Fatal(err)
		}
		return w.Next == 48
	})
	stop()
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	write(t, store, "m1", "PayoutFailed", 2)

	s = open(t, store, file, nil)
	run(t, s)
	got = r.wait(t, 42)
	if last := revisions(got)[len(got)-2:]; !slices.Equal(last, []int64{48, 49}) {
		t.Errorf("after a restart came %v", last)
	}
	poll.For(t, func() error {
		all, err := s.Deliveries(t.Context(), "m1", w.ID)
		if err != nil {
			t.Fatal(err)
		}
		if len(all) != 42 || all[0].Revision != 49 || all[0].Type != "PayoutFailed" || all[0].Status != 204 || all[0].Error != "" || all[0].Try != 1 {
			return fmt.Errorf("%d deliveries, the last %+v", len(all), all[:min(1, len(all))])
		}
		return nil
	})
	for _, name := range []string{file, file + "-wal"} {
		content, err := os.ReadFile(name)
		if err != nil || bytes.Contains(content, []byte(secret)) || bytes.Contains(content, []byte(strings.TrimPrefix(secret, "whsec_"))) {
			t.Errorf("%s: %v, or the secret is in it", name, err)
		}
		if info, err := os.Stat(name); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v, %v", name, info.Mode(), err)
		}
	}
}

// While a receiver does not answer, others get what is theirs.
func TestSlowReceiver(t *testing.T) {
	store := newStore(t)
	s, quick := open(t, store, ":memory:", nil), newReceiver(t)
	held, release := make(chan struct{}), make(chan struct{})
	once := sync.OnceFunc(func() { close(held) })
	slow := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { once(); <-release }))
	defer slow.Close()
	defer close(release)
	for _, at := range []string{slow.URL, quick.URL} {
		if _, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: at}); err != nil {
			t.Fatal(err)
		}
	}
	run(t, s)
	write(t, store, "m1", "PayoutPaid", 1)
	<-held
	write(t, store, "m1", "PayoutPaid", 99)
	quick.wait(t, 100)
}

// A new secret is told once, and the old one signs too for a day.
func TestRenew(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		store := newStore(t)
		s, r := open(t, store, ":memory:", where), newReceiver(t)
		w, first, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL})
		if err != nil {
			t.Fatal(err)
		}
		_, second, err := s.Renew(t.Context(), "m1", w.ID, "")
		if err != nil || first == second {
			t.Fatalf("%v, or the same secret", err)
		}
		r.set(nil, first, second)
		d, err := s.Test(t.Context(), "m1", w.ID)
		if err != nil || d.Status != 204 || d.Error != "" || d.Type != webhooks.TestType {
			t.Errorf("%+v, %v", d, err)
		}
		if got := r.wait(t, 1); got[0].Type != "io.amends.WebhookTested.v1" || got[0].Revision != -1 {
			t.Errorf("the test sends %+v", got[0])
		}
		if all, err := s.Deliveries(t.Context(), "m1", w.ID); err != nil || len(all) != 1 || all[0] != d {
			t.Errorf("deliveries %+v, %v; want %+v", all, err, d)
		}
	})
}

// Events are sent again from a position on, and only those.
func TestReplay(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		store := newStore(t)
		s, r := open(t, store, ":memory:", where), newReceiver(t)
		write(t, store, "m1", "PayoutPaid", 4)
		write(t, store, "m2", "PayoutPaid", 4)
		w, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL})
		if err != nil {
			t.Fatal(err)
		}
		run(t, s)
		write(t, store, "m1", "PayoutPaid", 2)
		r.wait(t, 2)
		position := eventstore.Position(4) // of revision 3
		if w, err = s.Replay(t.Context(), "m1", w.ID, &position); err != nil || w.Next != 3 {
			t.Fatalf("%+v, %v", w, err)
		}
		if got := revisions(r.wait(t, 5)); !slices.Equal(got, []int64{4, 5, 3, 4, 5}) {
			t.Errorf("revisions %v", got)
		}
		position = 1_000 // of nothing yet: what comes next is not left out
		if w, err = s.Replay(t.Context(), "m1", w.ID, &position); err != nil || w.Next > 6 {
			t.Errorf("%+v, %v", w, err)
		}
	})
}

// What can't be a webhook is refused, with why; nobody is called.
func TestRefused(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		store := newStore(t)
		s := open(t, store, ":memory:", func(o *webhooks.Options) { where(o); o.Guard = nil })
		add := func(merchant, address string, types ...string) error {
			_, _, err := s.Add(t.Context(), merchant, webhooks.Wanted{Address: address, Types: types})
			return err
		}
		for _, tt := range []struct {
			address string
			types   []string
			says    string
		}{
			{"http://shop.example/", nil, "https"},
			{"https://192.168.1.1/", nil, "private"},
			{"https://localhost/", nil, "private"},
			{"shop.example", nil, "invalid URL"},
			{"https://shop.example/", []string{"PayoutPayed"}, `"PayoutPayed"`},
		} {
			if err := add("m1", tt.address, tt.types...); !errors.Is(err, webhooks.ErrInvalid) || !strings.Contains(err.Error(), tt.says) {
				t.Errorf("%s %v: %v", tt.address, tt.types, err)
			}
		}
		for i := range webhooks.MaxEach {
			if err := add("m1", fmt.Sprintf("https://shop.example/%d", i)); err != nil {
				t.Fatal(err)
			}
		}
		if err := add("m1", "https://shop.example/0"); !errors.Is(err, webhooks.ErrTaken) {
			t.Errorf("the same address: %v", err)
		}
		if err := add("m1", "https://shop.example/more"); !errors.Is(err, webhooks.ErrFull) {
			t.Errorf("one too many: %v", err)
		}
		if err := add("m2", "https://shop.example/0"); err != nil {
			t.Errorf("another merchant's: %v", err)
		}
		all := s.List("m1")
		if _, err := s.Get("m2", all[0].ID); !errors.Is(err, webhooks.ErrUnknown) {
			t.Errorf("another merchant sees it: %v", err)
		}
		if err := s.Remove(t.Context(), "m2", all[0].ID); !errors.Is(err, webhooks.ErrUnknown) {
			t.Errorf("another merchant removes it: %v", err)
		}
		if err := s.Remove(t.Context(), "m1", all[0].ID); err != nil || len(s.List("m1")) != webhooks.MaxEach-1 {
			t.Errorf("remove: %v", err)
		}
		if _, err := s.Change(t.Context(), "m1", all[1].ID, webhooks.Wanted{Address: all[2].Address}); !errors.Is(err, webhooks.ErrTaken) {
			t.Errorf("change to another's address: %v", err)
		}
	})
}

// However often the process ends, every event comes, and none before an earlier one has come.
func TestRestarts(t *testing.T) {
	store, file := newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
	r := newReceiver(t)
	s := open(t, store, file, nil)
	if _, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL}); err != nil {
		t.Fatal(err)
	}
	for i := range 10 {
		stop := run(t, s)
		write(t, store, "m1", "PayoutPaid", 20)
		r.wait(t, 20*i+7)
		stop()
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		s = open(t, store, file, nil)
	}
	run(t, s)
	next := int64(0)
	for n := 200; next < 200; n++ {
		next = 0
		for _, e := range r.wait(t, n) {
			switch {
			case e.Revision == next:
				next++
			case e.Revision > next:
				t.Fatalf("revision %d came before %d", e.Revision, next)
			}
		}
	}
}
