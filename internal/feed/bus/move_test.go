package bus_test

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/moves"
	"github.com/amends-ledger/amends/internal/eventlog/moves/movestest"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
)

// After a move the feed publishes exactly what the stream lacks. The old position is a valid one
// of another event, or past the end of the log.
func TestFeedAfterMove(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from, to         eventstore.Position // distance between positions
		purged, released bool
	}{
		"to higher positions":          {from: 1, to: 3},
		"to lower positions":           {from: 1024, to: 1},
		"messages expired":             {from: 1, to: 3, purged: true},
		"cursor of an earlier release": {from: 1, to: 3, purged: true, released: true},
	} {
		t.Run(name, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			server, err := embedded.Start(embedded.Options{Dir: t.TempDir(), Stream: bus.Stream})
			must(err)
			defer server.Close()
			from, to, keeper := movestest.NewLog(c.from), movestest.NewLog(c.to), &follow.Memory{}
			for n := range 6 {
				must(write(from, "m1", n))
			}
			o := bus.Options{Store: from, Dial: server.Dial, Keeper: keeper}
			f, stop := run(t, o)
			reaches(t, f, from)
			stop()
			must(write(from, "m2", 6))
			dir := t.TempDir()
			movestest.Move(t, dir, from, to)
			must(write(to, "m1", 7))

			conn, want := connect(t, server.Dial), logged(t, to)
			if c.purged {
				js, err := jetstream.New(conn)
				must(err)
				s, err := js.Stream(t.Context(), bus.Stream)
				must(err)
				must(s.Purge(t.Context()))
				want = want[6:]
			}
			if c.released {
				var note map[string]json.RawMessage
				text, _ := keeper.Load()
				must(json.Unmarshal(text, &note))
				delete(note, "event")
				text, _ = json.Marshal(note)
				must(keeper.Save(text))
				o.Moves = moves.NewTable(dir, to)
			}
			o.Store = to
			f, stop = run(t, o)
			defer stop()
			reaches(t, f, to)
			if ids, _ := consume(t, conn); !cmp.Equal(want, ids) {
				t.Errorf("events of the stream (-want +got):\n%s", cmp.Diff(want, ids))
			}
		})
	}
}
