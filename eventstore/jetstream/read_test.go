package jetstream

import (
	"context"
	"errors"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
)

// largeEvent is far more than the status requests of an idle store download during a test.
const largeEvent = 60 << 10

// appendLarge stores a message of two events, of which the second is large.
func appendLarge(t *testing.T, s *Store, stream string, n byte) {
	t.Helper()
	w := write(stream, -1, n, n+100)
	w.Events[1].Data = make([]byte, largeEvent)
	if _, err := s.Append(t.Context(), w); err != nil {
		t.Fatal(err)
	}
}

// largeDownloads counts the large events that the store has received.
func largeDownloads(s *Store) uint64 { return s.readLink.conn.Stats().InBytes / largeEvent }

func TestReadAllDownloadsWhatItsLimitNeeds(t *testing.T) {
	t.Parallel()
	s := mustOpen(t, listening(t, server.Options{}))
	for n, stream := range "abcdefgh" {
		appendLarge(t, s, string(stream), byte(n+1))
	}
	read := func(f eventstore.Filter, limit int) (streams string) {
		for e, err := range s.ReadAll(t.Context(), 0, f, limit) {
			if err != nil {
				t.Fatal(err)
			}
			streams += e.Stream
		}
		return streams
	}
	before := largeDownloads(s)
	if got := read(eventstore.Filter{}, 1); got != "a" {
		t.Errorf("the first event: got %q", got)
	}
	if n := largeDownloads(s) - before; n >= 8 { // a request that stalls is repeated, so it may be more than one
		t.Errorf("downloaded %d messages for one event", n)
	}
	if got := read(eventstore.Filter{}, 5); got != "aabbc" {
		t.Errorf("five events: got %q", got)
	}
	if got := read(eventstore.Filter{StreamPrefix: "h"}, 1); got != "h" {
		t.Errorf("a match after the first batch: got %q", got)
	}
}

func TestLastMessageIsCachedUntilItChanges(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	s := mustOpen(t, url)
	wantLast := func(stream string) {
		t.Helper()
		e, err := eventstore.Last(t.Context(), s)
		if err != nil || e.Stream != stream || e.Data[0] != 0 {
			t.Fatalf("the last event is of %q, %v; want that of %q, unchanged", e.Stream, err, stream)
		}
		e.Data[0] = 1
	}
	appendLarge(t, s, "a", 1)
	const reads = 8
	for range reads {
		wantLast("a")
	}
	if n := largeDownloads(s); n >= reads {
		t.Errorf("downloaded the last message %d times", n)
	}

	// Another history, of the same length.
	admin(t, url, func(ctx context.Context, js jetstream.JetStream) error { return js.DeleteStream(ctx, s.o.Stream) })
	other := mustOpen(t, url)
	appendLarge(t, other, "b", 2)
	wantLast("b")
	appendLarge(t, other, "c", 3)
	wantLast("c")
	both, err := s.Span(t.Context(), endOf(1), endOf(2))
	if err != nil || len(both) != 3 {
		t.Errorf("a span that ends in the last message has %d events, %v; want 3", len(both), err)
	}
}

func TestOlderLogIsSearchedOnce(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	s, watcher := mustOpen(t, url), mustOpen(t, url).link.conn
	searches, err := watcher.SubscribeSync("$JS.API.STREAM.MSG.GET." + s.o.Stream)
	if err := errors.Join(err, watcher.Flush()); err != nil {
		t.Fatal(err)
	}
	tailSearches := func() bool {
		t.Helper()
		before, _, _ := searches.Pending()
		tail, err := s.Tail(t.Context())
		if err := errors.Join(err, s.readLink.conn.Flush(), watcher.Flush()); err != nil || tail != endOf(0) {
			t.Fatalf("tail of an empty log: got %d, %v", tail, err)
		}
		after, _, _ := searches.Pending()
		return after > before
	}
	for seq := range uint64(2) {
		s.grown.raise(seq + 1) // as if the server had lost that message
		if !tailSearches() {
			t.Errorf("message %d was not searched for", seq+1)
		}
		if tailSearches() {
			t.Errorf("message %d was searched for again", seq+1)
		}
	}
}
