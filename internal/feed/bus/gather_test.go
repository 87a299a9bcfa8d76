package bus

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/uuid"

	"github.com/amends-ledger/amends/eventstore"
)

// A subscription that is faster than the server waits; everything goes out once, in order,
// and no bundle is larger than it may be.
func TestGathering(t *testing.T) {
	const events = 3*bundleMessages + 7
	g := newGathering()
	rec := func(n int) *eventstore.Recorded {
		return &eventstore.Recorded{
			Event: eventstore.Event{
				ID: uuid.NewSHA1(uuid.Nil, fmt.Append(nil, n)), Type: "PayoutPaid", Version: 1,
				Data: fmt.Appendf(nil, `{"payout_no":"P%d","note":"%s"}`, n, strings.Repeat("x", n%5*1000)), Meta: []byte(`{"effective_at":"2026-12-01T08:00:00Z","actor":"processor"}`),
			},
			Stream: fmt.Sprint("merchant-m", n%3), Position: eventstore.Position(n + 1),
		}
	}
	added := make(chan error, 1)
	go func() {
		var err error
		for n := 0; n < events && err == nil; n++ {
			err = g.add(t.Context(), rec(n), nil)
		}
		added <- err
	}()
	for n := 0; n < events; {
		<-g.more
		b := g.take()
		if len(b.messages) > bundleMessages || len(b.text) > bundleBytes+8<<10 {
			t.Fatalf("a bundle has %d messages and %d bytes", len(b.messages), len(b.text))
		}
		for i, m := range b.messages {
			want, err := Encode(rec(n))
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), string(b.event(i))); diff != "" {
				t.Fatalf("event %d (-want +got):\n%s", n, diff)
			}
			if m.subject != fmt.Sprintf("amends.events.m%d.PayoutPaid", n%3) || string(m.id[:]) != rec(n).ID.String() || m.position != rec(n).Position {
				t.Fatalf("event %d: %+v", n, m)
			}
			n++
		}
	}
	if err := <-added; err != nil {
		t.Fatal(err)
	}

	ctx, stop := context.WithCancelCause(t.Context())
	stopped := errors.New("the server is away")
	stop(stopped)
	for n := 0; ; n++ {
		if err := g.add(ctx, rec(n), nil); err != nil {
			if !errors.Is(err, stopped) || n == 0 {
				t.Errorf("event %d: %v", n, err)
			}
			break
		}
		if n > bundleMessages {
			t.Fatal("nobody takes anything, and there is room for ever")
		}
	}
}
