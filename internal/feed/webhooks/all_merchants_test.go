package webhooks_test

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

// everyone is an endpoint for all merchants, added when m1 and m2 had two events each.
type everyone struct {
	*testing.T
	store      eventstore.Store
	receiver   *receiver
	id, secret string
	seen       int
}

func addForAll(t *testing.T, store eventstore.Store, s *webhooks.Sender) *everyone {
	e := &everyone{T: t, store: store, receiver: newReceiver(t)}
	e.register("m1")
	e.register("m2")
	w, secret, err := s.Add(t.Context(), "", webhooks.Wanted{Address: e.receiver.URL, Types: []string{"PayoutPaid"}})
	e.must(nil, err)
	e.id, e.secret = w.ID, secret
	e.receiver.set(nil, secret)
	return e
}

func (e *everyone) must(_ any, err error) {
	e.Helper()
	if err != nil {
		e.Fatal(err)
	}
}

func (e *everyone) register(merchant string) {
	write(e.T, e.store, merchant, "MerchantRegistered", 1)
	e.pay(merchant)
}

func (e *everyone) pay(merchant string) { write(e.T, e.store, merchant, "PayoutPaid", 1) }

// expect waits for the next deliveries, as MERCHANT/REVISION, and until they are stored.
func (e *everyone) expect(s *webhooks.Sender, want ...string) {
	e.Helper()
	var got []string
	for _, event := range e.receiver.wait(e.T, e.seen+len(want))[e.seen:] {
		got = append(got, fmt.Sprint(strings.TrimPrefix(event.Source, "/merchants/"), "/", event.Revision))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		e.Fatalf("got %v, want %v", got, want)
	}
	e.seen += len(want)
	poll.Until(e.T, "the deliveries are listed", func() bool {
		all, _ := s.Deliveries(e.Context(), "", e.id)
		return len(slices.DeleteFunc(all, func(d webhooks.Delivery) bool { return d.Error != "" })) == e.seen
	})
}

func TestEndpointForAllMerchants(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		ctx, store, file := t.Context(), newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
		s := open(t, store, file, where)
		stop, e := run(t, s), addForAll(t, store, s)
		e.pay("m1")
		e.register("m3")
		e.expect(s, "m1/2", "m3/1")
		for _, id := range []string{e.id, e.id + "/m1"} {
			if err := s.Remove(ctx, "m1", id); !errors.Is(err, webhooks.ErrUnknown) || len(s.List("m1")) > 0 {
				t.Errorf("a merchant can reach %s: %v", id, err)
			}
		}

		t.Log("another process continues, also with a merchant that came in between")
		stop()
		e.pay("m2")
		e.register("m4")
		s = open(t, store, file, where)
		run(t, s)
		e.expect(s, "m2/2", "m4/1")

		t.Log("one merchant's failure is shown, and stops no other")
		e.receiver.set(func(event bus.CloudEvent, try int) int {
			if event.Source == "/merchants/m1" && try == 1 {
				return http.StatusGone
			}
			return http.StatusOK
		}, e.secret)
		e.pay("m1")
		poll.Until(t, "the state is gone", func() bool { return s.List("")[0].State == webhooks.Gone })
		e.pay("m2")
		e.expect(s, "m2/3")
		e.must(s.Replay(ctx, "", e.id, nil))
		e.expect(s, "m1/3")

		e.receiver.set(nil, e.secret)
		e.must(s.Replay(ctx, "", e.id, new(eventstore.Position)))
		e.expect(s, "m1/1", "m1/2", "m1/3", "m2/1", "m2/2", "m2/3", "m3/1", "m4/1")
		if n := s.CountByState()[webhooks.Active]; n != 1 {
			t.Errorf("%d active endpoints", n)
		}
		if e.must(nil, s.Remove(ctx, "", e.id)); len(s.List("")) > 0 {
			t.Error("the endpoint is still listed")
		}
	})
}

func TestEndpointForAllMerchantsFromAnotherNode(t *testing.T) {
	store, db := newStore(t), database(t)
	sending, other := open(t, store, "", in(db)), open(t, store, "", in(db))
	run(t, sending)
	e := addForAll(t, store, other)
	e.pay("m1")
	e.register("m3")
	e.expect(other, "m1/2", "m3/1")
	e.must(other.Replay(t.Context(), "", e.id, new(eventstore.Position)))
	e.expect(other, "m1/1", "m1/2", "m2/1", "m3/1")
}

func TestEndpointForAllMerchantsAfterRestore(t *testing.T) {
	ctx, store, file := t.Context(), newStore(t), filepath.Join(t.TempDir(), "webhooks.db")
	s := open(t, store, file, nil)
	e := addForAll(t, store, s)
	e.must(nil, s.Close())
	e.must(nil, webhooks.Rewind(ctx, file, map[string]int64{domain.MerchantStream("m2"): 1}))
	s = open(t, store, file, nil)
	if e.must(nil, s.StopRestored(ctx, time.Now())); s.List("")[0].State != webhooks.Stopped {
		t.Errorf("the restored endpoint is %+v", s.List(""))
	}
	run(t, s)
	e.register("m3")
	e.must(s.Replay(ctx, "", e.id, nil))
	e.expect(s, "m2/1", "m3/1")
}
