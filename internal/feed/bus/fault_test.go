package bus_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/feed/bus"
	"github.com/amends-ledger/amends/internal/feed/bus/embedded"
)

// listening is a server of somebody else's, with settings of his own.
func listening(t *testing.T, o *server.Options) (dial func(context.Context) (*nats.Conn, error)) {
	t.Helper()
	o.Host, o.Port, o.StoreDir, o.NoLog, o.NoSigs = "127.0.0.1", server.RANDOM_PORT, t.TempDir(), true, true
	s, err := server.NewServer(o)
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() { s.Shutdown(); s.WaitForShutdown() })
	if !s.ReadyForConnections(time.Minute) {
		t.Fatal("NATS takes no connections")
	}
	return func(context.Context) (*nats.Conn, error) {
		return nats.Connect(s.ClientURL(), nats.Timeout(poll.Timeout), nats.NoReconnect(), nats.UserInfo("amends", "right"))
	}
}

func streamsOf(t *testing.T, conn *nats.Conn) jetstream.JetStream {
	t.Helper()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	return js
}

// Whatever of a server keeps events from it is named, soon, with what to change.
func TestFeedSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	user := func(publish, subscribe string) *server.Options {
		return &server.Options{JetStream: true, Users: []*server.User{{Username: "amends", Password: "right", Permissions: &server.Permissions{
			Publish: &server.SubjectPermission{Allow: strings.Fields(publish)}, Subscribe: &server.SubjectPermission{Allow: []string{subscribe}},
		}}}}
	}
	for name, c := range map[string]struct {
		server *server.Options
		made   *jetstream.StreamConfig // before
		want   string
	}{
		"no JetStream":        {&server.Options{}, nil, "JetStream is not enabled"},
		"may not publish":     {user("$JS.API.>", "_INBOX.>"), nil, `nats: permissions violation: Permissions Violation for Publish to "amends.events.m1.PayoutPaid"`},
		"may not make it":     {user("amends.> $JS.API.STREAM.INFO.*", "_INBOX.>"), nil, `"$JS.API.STREAM.CREATE.AMENDS_EVENTS"`},
		"may not be answered": {user("amends.> $JS.API.>", "amends.>"), nil, `Subscription to "_INBOX.`},
		"small payload":       {&server.Options{JetStream: true, MaxPayload: 500}, nil, "max_payload of 500"},
		"little room":         {&server.Options{JetStream: true, JetStreamMaxStore: 1 << 20}, nil, "64 MB"},
		"other subjects": {
			&server.Options{JetStream: true}, &jetstream.StreamConfig{Name: bus.Stream, Subjects: []string{"amends.platform.*"}},
			"publish to amends.events.m1.PayoutPaid: stream AMENDS_EVENTS",
		},
		"no answers": {&server.Options{JetStream: true}, &jetstream.StreamConfig{Name: bus.Stream, Subjects: []string{"amends.>"}, NoAck: true}, "no_ack"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store := newStore(t)
			if err := write(store, "m1", 1); err != nil {
				t.Fatal(err)
			}
			dial := listening(t, c.server)
			if c.made != nil {
				if _, err := streamsOf(t, connect(t, dial)).CreateStream(t.Context(), *c.made); err != nil {
					t.Fatal(err)
				}
			}
			f, _ := run(t, bus.Options{Store: store, Dial: dial, Keeper: &follow.Memory{}, Bytes: 64 << 20})
			poll.For(t, func() error {
				if err := f.Fault(); err == nil || !strings.Contains(err.Error(), c.want) {
					return fmt.Errorf("got %v, want it to say %s", err, c.want)
				}
				return nil
			})
		})
	}
}

// A server inside this process that could not write goes on when it can.
func TestFeedAfterFailedWrite(t *testing.T) {
	t.Parallel()
	store, dir := newStore(t), t.TempDir()
	server, err := embedded.Start(embedded.Options{Dir: dir, Stream: bus.Stream})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	f, _ := run(t, bus.Options{Store: store, Dial: server.Dial, Keeper: &follow.Memory{}, Bytes: 100_000}) // so each file of it is small
	if err := write(store, "m1", 0); err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	files, err := filepath.Glob(filepath.Join(dir, "jetstream", "*", "streams", bus.Stream, "msgs"))
	if err != nil || len(files) != 1 {
		t.Fatalf("%v, %v", files, err)
	}
	inTheWay := filepath.Join(files[0], "2.blk") // where the next file would be
	if err := os.MkdirAll(filepath.Join(inTheWay, "x"), 0o700); err != nil {
		t.Fatal(err)
	}
	for n := range 200 {
		if err := write(store, "m1", n+1); err != nil {
			t.Fatal(err)
		}
	}
	poll.Until(t, "a failed write", func() bool { return f.Fault() != nil })
	if err := os.RemoveAll(inTheWay); err != nil {
		t.Fatal(err)
	}
	reaches(t, f, store)
	ids, _ := consume(t, connect(t, server.Dial))
	all := logged(t, store)
	if diff := cmp.Diff(all[len(all)-len(ids):], ids); len(ids) < 50 || diff != "" {
		t.Errorf("%d events; of the log, of the stream (-log +stream):\n%s", len(ids), diff)
	}
}

// A copy of the stream that lacks its last event does not make the feed publish it again.
func TestFeedBesideLateCopy(t *testing.T) {
	t.Parallel()
	store, dial := newStore(t), listening(t, &server.Options{JetStream: true})
	for n := range 3 {
		if err := write(store, "m1", n); err != nil {
			t.Fatal(err)
		}
	}
	f, stop := run(t, bus.Options{Store: store, Dial: dial, Keeper: &follow.Memory{}})
	reaches(t, f, store)
	stop()
	conn := connect(t, dial)
	copied, err := streamsOf(t, conn).CreateStream(t.Context(), jetstream.StreamConfig{
		Name: "COPY", Mirror: &jetstream.StreamSource{Name: bus.Stream}, MirrorDirect: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	poll.For(t, func() error { return copied.DeleteMsg(t.Context(), 3) })
	for range 10 { // either of the two may be asked
		f, stop = run(t, bus.Options{Store: store, Dial: dial, Keeper: &follow.Memory{}})
		reaches(t, f, store)
		stop()
	}
	ids, _ := consume(t, conn)
	if diff := cmp.Diff(logged(t, store), ids); diff != "" {
		t.Errorf("events of the log, of the stream (-log +stream):\n%s", diff)
	}
}

// Where the stream has no message any more, the feed's note counts, even if it is older than the
// stream's end, or newer than what the server still knows.
func TestFeedCountsFromItsNote(t *testing.T) {
	t.Parallel()
	for name, noted := range map[string]int{"as it is": 5, "older": 2, "newer": 8} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			store, dial := newStore(t), listening(t, &server.Options{JetStream: true})
			var note struct {
				Stream   time.Time `json:"stream"`
				Seq      int       `json:"seq"`
				Position uint64    `json:"position"`
			}
			var keeper follow.Memory
			f, stop := run(t, bus.Options{Store: store, Dial: dial, Keeper: &keeper})
			for n := range 10 {
				if n == 5 {
					reaches(t, f, store)
					stop()
				}
				if err := write(store, "m1", n); err != nil {
					t.Fatal(err)
				}
				if tail, err := store.Tail(t.Context()); err != nil {
					t.Fatal(err)
				} else if n+1 == noted {
					note.Position = uint64(tail)
				}
			}
			conn := connect(t, dial)
			s, err := streamsOf(t, conn).Stream(t.Context(), bus.Stream)
			if err != nil {
				t.Fatal(err)
			}
			if err := s.Purge(t.Context()); err != nil {
				t.Fatal(err)
			}
			note.Stream, note.Seq = s.CachedInfo().Created, noted
			text, err := json.Marshal(note)
			if err != nil {
				t.Fatal(err)
			}
			if err := keeper.Save(text); err != nil {
				t.Fatal(err)
			}
			f, _ = run(t, bus.Options{Store: store, Dial: dial, Keeper: &keeper})
			reaches(t, f, store)
			ids, _ := consume(t, conn)
			if diff := cmp.Diff(logged(t, store)[5:], ids); diff != "" {
				t.Errorf("events of the log, of the stream (-log +stream):\n%s", diff)
			}
		})
	}
}

// A connection that stays outlives a server that lets nobody in for a while.
func TestStayIsLetInLater(t *testing.T) {
	t.Parallel()
	var asked atomic.Int64
	server, err := embedded.Start(embedded.Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: bus.Stream, Reader: func(context.Context, string) (time.Time, error) {
			if asked.Add(1) < 5 {
				return time.Time{}, errors.New("the identity provider is away")
			}
			return time.Now().Add(time.Hour), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	conn, err := bus.Cluster{URLs: server.URL()}.Stay(nats.Token("good"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	poll.Until(t, "the connection is made or given up", func() bool { return conn.IsConnected() || conn.IsClosed() })
	if conn.IsClosed() {
		t.Fatalf("closed after %d tries: %v", asked.Load(), conn.LastError())
	}
}
