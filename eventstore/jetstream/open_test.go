package jetstream

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func event(n byte) eventstore.Event {
	return eventstore.Event{ID: uuid.UUID{15: n}, Type: "T", Version: 1, RecordedAt: time.Unix(int64(n), 0), Data: []byte{n}}
}

func write(stream string, after int64, ns ...byte) eventstore.Write {
	w := eventstore.Write{Stream: stream, Expect: eventstore.At(after)}
	for _, n := range ns {
		w.Events = append(w.Events, event(n))
	}
	return w
}

// listening starts a server inside the test, on a loopback address.
func listening(t *testing.T, o server.Options) string {
	t.Helper()
	o.Host, o.Port, o.StoreDir = "127.0.0.1", server.RANDOM_PORT, t.TempDir()
	o.JetStream, o.NoLog, o.NoSigs, o.SyncAlways = true, true, true, true
	s, err := server.NewServer(&o)
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() { s.Shutdown(); s.WaitForShutdown() })
	if !s.ReadyForConnections(poll.Timeout) {
		t.Fatal("the server does not start")
	}
	return "nats://" + s.Addr().String()
}

// Each stream that can't keep a ledger is refused with the reason.
func TestUnfitStreams(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	for name, c := range map[string]struct {
		change func(*jetstream.StreamConfig)
		why    string
	}{
		"MEMORY": {func(c *jetstream.StreamConfig) { c.Storage = jetstream.MemoryStorage }, "storage is memory"},
		"QUEUE":  {func(c *jetstream.StreamConfig) { c.Retention = jetstream.WorkQueuePolicy }, "retention"},
		"AGE":    {func(c *jetstream.StreamConfig) { c.MaxAge = time.Hour }, "max_age is 1h0m0s"},
		"SIZE":   {func(c *jetstream.StreamConfig) { c.MaxBytes, c.Discard = 1<<20, jetstream.DiscardOld }, "discard"},
		"FEW":    {func(c *jetstream.StreamConfig) { c.MaxMsgsPerSubject = 10 }, "max_msgs_per_subject"},
		"DELETE": {func(c *jetstream.StreamConfig) { c.DenyDelete = false }, "deny_delete"},
		"PURGE":  {func(c *jetstream.StreamConfig) { c.DenyPurge = false }, "deny_purge"},
		"EXPIRE": {func(c *jetstream.StreamConfig) { c.AllowMsgTTL = true }, "allow_msg_ttl"},
		"SILENT": {func(c *jetstream.StreamConfig) { c.NoAck = true }, "no_ack"},
		"ASYNC": {func(c *jetstream.StreamConfig) {
			c.PersistMode, c.AllowAtomicPublish = jetstream.AsyncPersistMode, false
		}, "persist_mode"},
		"PIECES":   {func(c *jetstream.StreamConfig) { c.AllowAtomicPublish = false }, "allow_atomic"},
		"INDIRECT": {func(c *jetstream.StreamConfig) { c.AllowDirect = false }, "allow_direct"},
		"SUBJECTS": {func(c *jetstream.StreamConfig) { c.Subjects = append(c.Subjects, "others") }, "subjects are"},
		"SMALL":    {func(c *jetstream.StreamConfig) { c.Compression = jetstream.S2Compression }, "compression is on"},
		"FOREIGN":  {func(c *jetstream.StreamConfig) { c.Metadata = nil }, "not created by Amends"},
		"LATER":    {func(c *jetstream.StreamConfig) { c.Metadata[formatKey] = "2" }, `format "2"`},
	} {
		config := (&Store{o: Options{Stream: name}}).wanted(false)
		c.change(&config)
		admin(t, url, func(ctx context.Context, js jetstream.JetStream) error {
			_, err := js.CreateStream(ctx, config)
			return err
		})
		s, err := Open(t.Context(), Options{Address: url + "/" + name})
		if err == nil {
			s.Close()
		}
		if !errors.Is(err, ErrUnfit) || !strings.Contains(err.Error(), c.why) {
			t.Errorf("%s: got %v, want it to say %q", name, err, c.why)
		}
	}
}

// A server that does not take the largest event is refused before there is one.
func TestSmallPayload(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{MaxPayload: 64 << 10})
	if s, err := Open(t.Context(), Options{Address: url}); !errors.Is(err, ErrUnfit) {
		if err == nil {
			s.Close()
		}
		t.Errorf("got %v", err)
	}
}

// Who only looks makes no stream.
func TestMustExist(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	for range 2 {
		if _, err := Open(t.Context(), Options{Address: url, MustExist: true}); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("got %v, want that it does not exist", err)
		}
	}
}

// A user who may not connect or write gets ErrDenied, and not a timeout.
func TestDenied(t *testing.T) {
	t.Parallel()
	user := func(name string, publish ...string) *server.User {
		u := &server.User{Username: name, Password: "right"}
		if len(publish) > 0 {
			u.Permissions = &server.Permissions{Publish: &server.SubjectPermission{Allow: publish}}
		}
		return u
	}
	url := listening(t, server.Options{Users: []*server.User{
		user("all"), user("nothing", "other"), user("reader", "$JS.API.STREAM.INFO.AMENDS", "$JS.API.STREAM.MSG.GET.AMENDS", "$JS.API.DIRECT.GET.AMENDS"),
	}})
	as := func(user, password string) string {
		return strings.Replace(url, "nats://", "nats://"+user+":"+password+"@", 1)
	}
	denied := func(what string, do func() error) {
		t.Helper()
		if err := do(); !errors.Is(err, eventstore.ErrDenied) || errors.Is(err, context.DeadlineExceeded) || strings.Contains(err.Error(), "wrong") {
			t.Errorf("%s: got %v, want it denied, without a password", what, err)
		}
	}
	open := func(address string) error {
		s, err := Open(t.Context(), Options{Address: address})
		if err == nil {
			s.Close()
		}
		return err
	}
	denied("a wrong password", func() error { return open(as("all", "wrong")) })
	denied("no user", func() error { return open(url) })
	denied("a user who may do nothing", func() error { return open(as("nothing", "right")) })
	if err := open(as("all", "right")); err != nil {
		t.Fatal(err)
	}
	s, err := Open(t.Context(), Options{Address: as("reader", "right")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	denied("a reader who writes", func() error { _, err := s.Append(t.Context(), write("s", -1, 1)); return err })
	if head, err := s.Head(t.Context(), "s"); head != -1 || err != nil {
		t.Errorf("head %d, %v", head, err)
	}
}

func TestAddresses(t *testing.T) {
	t.Parallel()
	const invalid = "invalid"
	for address, want := range map[string]string{
		"nats://a:4222":                         "[nats://a:4222] AMENDS",
		"nats://me:secret@a:4222,b:4222/LEDGER": "[nats://me:secret@a:4222 nats://me:secret@b:4222] LEDGER",
		"tls://a, tls://b/X":                    "[tls://a tls://b] X",
		"http://a":                              invalid,
		"nats://":                               invalid,
		"nats://a/A.B":                          invalid,
		"nats://a:secret@%zz":                   invalid,
		"nats://secret@a:4222":                  "[nats://secret@a:4222] AMENDS",
		"nats://secret@a:4222?tls=true":         invalid,
		"nats://a:4/secret@b":                   invalid,
	} {
		servers, stream, err := split(address)
		got := fmt.Sprintf("%s %s", servers, stream)
		if err != nil {
			got = invalid
			if strings.Contains(err.Error(), "secret") {
				t.Error(err)
			}
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", address, got, want)
		}
	}
}

// A message that is not what Append writes is noticed by every reader.
func TestDamagedMessage(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	s, err := Open(t.Context(), Options{Address: url})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if _, err := s.Append(t.Context(), write("s", -1, 1, 2)); err != nil {
		t.Fatal(err)
	}
	conn, err := nats.Connect(url, nats.Timeout(poll.Timeout))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	good := appendRecord(nil, eventstore.Recorded{Event: event(3), Stream: "s", Revision: 3}) // 2 would follow
	if _, err := conn.RequestMsg(&nats.Msg{Subject: "AMENDS.log.s", Header: nats.Header{headerRevisions: {"3-3"}}, Data: good}, poll.Timeout); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		var got error
		for _, err := range s.ReadStream(t.Context(), "s", 0, eventstore.ReadOptions{}) {
			got = err
		}
		if !errors.Is(got, eventstore.ErrCorrupt) {
			t.Errorf("a revision is missing: got %v", got)
		}
	}
	if _, err := parse(1, "s", "3-3", good[:len(good)-1]); !errors.Is(err, eventstore.ErrCorrupt) {
		t.Errorf("cut: got %v", err)
	}
	if _, err := parse(1, "t", "3-3", good); !errors.Is(err, eventstore.ErrCorrupt) {
		t.Errorf("of another stream: got %v", err)
	}
	if _, err := parse(1, "s", "3-4", good); !errors.Is(err, eventstore.ErrCorrupt) {
		t.Errorf("another header: got %v", err)
	}
}
