package kurrent_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func asPlainUser(f *kurrenttest.Fake) string {
	return strings.Replace(f.URL(), kurrenttest.User+":", kurrenttest.PlainUser+":", 1)
}

// appendTo appends events after a revision, and returns the position of the last one.
func appendTo(t *testing.T, s *kurrent.Store, stream string, after int64, ns ...byte) eventstore.Position {
	t.Helper()
	w := write(after, ns...)
	w.Stream = stream
	c, err := s.Append(t.Context(), w)
	if err != nil {
		t.Fatal(err)
	}
	return c.Position
}

// subscribe returns the positions of the events after a position. It ends with the test.
func subscribe(t *testing.T, s *kurrent.Store, after eventstore.Position) <-chan eventstore.Position {
	positions := make(chan eventstore.Position, 1000)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() {
		err := s.Subscribe(t.Context(), after, eventstore.Filter{}, func(_ context.Context, n eventstore.Notice) error {
			if n.Kind == eventstore.EventNotice {
				positions <- n.Position
			}
			return nil
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("the subscription ended: %v", err)
		}
		close(positions)
	})
	return positions
}

func wantEvent(t *testing.T, positions <-chan eventstore.Position, want eventstore.Position) {
	t.Helper()
	select {
	case got := <-positions:
		if got != want {
			t.Fatalf("the subscriber got position %d, want %d", got, want)
		}
	case <-time.After(time.Minute):
		t.Fatalf("the subscriber never got position %d", want)
	}
}

func awaitSubscriptions(t *testing.T, f *kurrenttest.Fake, want int) {
	t.Helper()
	poll.For(t, func() error {
		if n := f.Counts().Subscriptions; n != want {
			return fmt.Errorf("the server has %d subscriptions, want %d", n, want)
		}
		return nil
	})
}

func TestAddresses(t *testing.T) {
	t.Parallel()
	f, plaintext := kurrenttest.New(t, 1), kurrenttest.NewWithoutTLS(t, 1)
	f.SetVersion("22.6.0")
	for name, address := range map[string]string{
		"kurrentdb":               strings.Replace(f.URL(), "esdb", "kurrentdb", 1),
		"kurrentdb with discover": strings.Replace(f.URL(), "esdb", "kurrentdb+discover", 1),
		"a password without TLS":  plaintext.URL(),
	} {
		t.Run(name, func(t *testing.T) {
			if !kurrent.IsAddress(address) {
				t.Error("the address is not recognized")
			}
			appendTo(t, open(t, address), "s", -1, 1)
		})
	}
}

// The server allows 100 calls on a connection.
func TestManySubscriptionsDelayNothing(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 1)
	s := open(t, f.URL())
	var all []<-chan eventstore.Position
	for range 256 {
		all = append(all, subscribe(t, s, 0))
	}
	awaitSubscriptions(t, f, len(all))
	at := appendTo(t, s, "s", -1, 1)
	for _, positions := range all {
		wantEvent(t, positions, at)
	}
}

func TestSubscriptionLeavesAFormerLeader(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 3)
	positions := subscribe(t, open(t, f.URL()), 0)
	awaitSubscriptions(t, f, 1)
	f.Nodes[0].CutOff.Store(true)
	f.Lead(1)
	other := open(t, f.URL())
	wantEvent(t, positions, appendTo(t, other, "s", -1, 1))
	wantEvent(t, positions, appendTo(t, other, "s", 0, 2))
}

// The frozen fake still responds to keepalives, so only the other servers can reveal the change.
func TestFrozenLeaderIsLeft(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 3)
	s := open(t, f.URL())
	positions := subscribe(t, s, 0)
	wantEvent(t, positions, appendTo(t, s, "s", -1, 1))
	f.Nodes[0].Frozen.Store(true)
	f.Lead(2)
	wantEvent(t, positions, appendTo(t, s, "s", 0, 2))
}

// The server rejects an append for a revision that readers do not see yet.
func TestConflictWithAnUnreadableRevision(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 1)
	a, b := open(t, f.URL()), open(t, f.URL())
	appendTo(t, a, "s", -1, 1)
	appendTo(t, b, "s", 0, 2)
	f.LagReads(3)
	_, err := a.Append(t.Context(), write(0, 3))
	if c := (*eventstore.Conflict)(nil); !errors.As(err, &c) || c.Actual != 1 {
		t.Errorf("got %v, want a conflict at revision 1", err)
	}
}

// Each write of a batch gets its own position, and no event is fetched twice for that.
func TestBatchPositions(t *testing.T) {
	t.Parallel()
	f := kurrenttest.New(t, 1)
	s := open(t, f.URL())
	s.SetArrivalTimeout(time.Minute)
	batch := func(after int64) (sent int) {
		t.Helper()
		n, before := byte(after+1), f.Counts().EventsSent
		results := s.AppendBatch(t.Context(), []eventstore.Write{write(after, n+1, n+2), write(after+2, n+3), write(after+3, n+4, n+5)})
		sent = f.Counts().EventsSent - before
		for _, r := range results {
			if e, err := s.EventAt(t.Context(), r.Position); r.Err != nil || err != nil || e.Revision != r.Revision {
				t.Errorf("commit %+v: its position has revision %d, %v", r, e.Revision, err)
			}
		}
		return sent
	}
	if sent := batch(-1); sent != 2 {
		t.Errorf("without a subscription, %d events were read back, want those whose position is unknown, 2", sent)
	}
	tail, err := s.Tail(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	subscribe(t, s, tail)
	awaitSubscriptions(t, f, 1)
	if sent := batch(4); sent != 5 {
		t.Errorf("with a subscription, the server sent %d events for 5", sent)
	}
}

func TestServersOfAClusterThatTheAddressOmits(t *testing.T) {
	t.Parallel()
	for _, want := range []int{1, 3} {
		address := regexp.MustCompile(`,[^?]*`).ReplaceAllString(kurrenttest.New(t, want).URL(), "")
		if got, err := open(t, address).Servers(t.Context()); err != nil || got != want {
			t.Errorf("%d servers, %v; want %d", got, err, want)
		}
	}
}
