package webhooks_test

import (
	"errors"
	"net/http"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/webhooks"
)

func renew(t *testing.T, s *webhooks.Sender, id, key string) string {
	t.Helper()
	_, secret, err := s.Renew(t.Context(), "m1", id, key)
	if err != nil {
		t.Fatal(err)
	}
	return secret
}

func TestRetryOfARotationChangesNothing(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		ctx, s, r := t.Context(), open(t, newStore(t), ":memory:", where), newReceiver(t)
		w, first, err := s.Add(ctx, "m1", webhooks.Wanted{Address: r.URL})
		if err != nil {
			t.Fatal(err)
		}
		tests := 0
		wantSigned := func(secrets ...string) {
			t.Helper()
			r.set(nil, secrets...)
			if _, err := s.Test(ctx, "m1", w.ID); err != nil {
				t.Fatal(err)
			}
			tests++
			r.wait(t, tests)
		}
		second := renew(t, s, w.ID, "a")
		if _, err := s.Replay(ctx, "m1", w.ID, nil); err != nil { // which sets the place anew
			t.Fatal(err)
		}
		if renew(t, s, w.ID, "a") != second {
			t.Error("the retry has another secret")
		}
		wantSigned(first, second)

		third := renew(t, s, w.ID, "b")
		if _, secret, err := s.Renew(ctx, "m1", w.ID, "a"); !errors.Is(err, webhooks.ErrRenewedSince) || secret != "" {
			t.Errorf("a retry after another rotation: %v", err)
		}
		wantSigned(second, third)
		if fourth := renew(t, s, w.ID, ""); third == second || fourth == third || renew(t, s, w.ID, "") == fourth {
			t.Error("a rotation with another key, or without one, kept the secret")
		}
	})
}

func TestDeliveryInFlightKeepsTheKeyOfARotation(t *testing.T) {
	eachPlace(t, func(t *testing.T, where func(*webhooks.Options)) {
		store, r := newStore(t), newReceiver(t)
		s := open(t, store, ":memory:", where)
		w, _, err := s.Add(t.Context(), "m1", webhooks.Wanted{Address: r.URL})
		if err != nil {
			t.Fatal(err)
		}
		arrived, rotated := make(chan struct{}, 1), make(chan struct{})
		release := sync.OnceFunc(func() { close(rotated) })
		defer release()
		r.set(func(bus.CloudEvent, int) int {
			arrived <- struct{}{}
			<-rotated
			return http.StatusNoContent
		})
		write(t, store, "m1", "PayoutPaid", 1)
		run(t, s)
		<-arrived
		secret := renew(t, s, w.ID, "a")
		release()
		poll.Until(t, "the delivery is noted", func() bool {
			now, err := s.Get("m1", w.ID)
			return err == nil && now.Next > w.Next
		})
		if renew(t, s, w.ID, "a") != secret {
			t.Error("the retry has another secret")
		}
	})
}

func TestAnotherNodeAnswersTheRetryOfARotation(t *testing.T) {
	store, shared := newStore(t), in(database(t))
	a, b := open(t, store, "", shared), open(t, store, "", shared)
	w, _, err := a.Add(t.Context(), "m1", webhooks.Wanted{Address: newReceiver(t).URL})
	if err != nil {
		t.Fatal(err)
	}
	if first := renew(t, a, w.ID, "a"); renew(t, b, w.ID, "a") != first {
		t.Error("the retry has another secret")
	}
}
