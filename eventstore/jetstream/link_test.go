package jetstream

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"net"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// jam dials connections that receive nothing more once they have asked for a page of the log.
type jam struct {
	pages atomic.Int64
	clear chan struct{}
}

func (j *jam) Dial(network, address string) (net.Conn, error) {
	c, err := net.Dial(network, address)
	if err != nil {
		return nil, err
	}
	return &jammedConn{Conn: c, jam: j}, nil
}

type jammedConn struct {
	net.Conn
	jam    *jam
	jammed atomic.Bool
}

func (c *jammedConn) Write(b []byte) (int, error) {
	if n := bytes.Count(b, []byte(`"batch":512`)); n > 0 {
		c.jammed.Store(true)
		c.jam.pages.Add(int64(n))
	}
	return c.Conn.Write(b)
}

func (c *jammedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.jammed.Load() {
		<-c.jam.clear
	}
	return n, err
}

func TestWritesDoNotWaitForReads(t *testing.T) {
	t.Parallel()
	url, j := listening(t, server.Options{}), &jam{clear: make(chan struct{})}
	s, err := Open(t.Context(), Options{Connect: func(o ...nats.Option) (*nats.Conn, error) {
		return nats.Connect(url, append(o, nats.SetCustomDialer(j))...)
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if _, err := s.Append(t.Context(), write("a", -1, 1)); err != nil {
		t.Fatal(err)
	}
	var readers sync.WaitGroup
	defer readers.Wait()
	defer close(j.clear)
	for range 256 {
		readers.Go(func() {
			if err := s.readAll(t.Context(), 0, 1, batchMessages, func(eventstore.Recorded) bool { return true }); err != nil {
				t.Error(err)
			}
		})
	}
	poll.Until(t, "reads to fill their lane", func() bool { return j.pages.Load() >= logReads })
	// A new stream, a known one, and a retry, which has to read what is stored.
	for _, w := range []eventstore.Write{write("b", -1, 2), write("a", 0, 3), write("a", -1, 1)} {
		if _, err := s.Append(t.Context(), w); err != nil {
			t.Errorf("append while reads are stuck: %v", err)
		}
	}
}

func wantPermanent(t *testing.T, what string, err, want error) {
	t.Helper()
	if !errors.Is(err, want) || errors.Is(err, eventstore.ErrUnavailable) {
		t.Errorf("%s: got %v, want %v and no outage", what, err, want)
	}
}

func TestChangedStreamIsNoOutage(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	for name, c := range map[string]struct {
		change func(*jetstream.StreamConfig) // nil deletes the stream
		want   error
	}{
		"SEALED":  {func(c *jetstream.StreamConfig) { c.Sealed = true }, eventstore.ErrDenied},
		"SMALL":   {func(c *jetstream.StreamConfig) { c.MaxMsgSize = 16 }, eventstore.ErrTooLarge},
		"DELETED": {nil, eventstore.ErrCorrupt},
	} {
		s := mustOpen(t, url+"/"+name)
		if _, err := s.Append(t.Context(), write("a", -1, 1)); err != nil {
			t.Fatal(err)
		}
		admin(t, url, func(ctx context.Context, js jetstream.JetStream) error {
			if c.change == nil {
				return js.DeleteStream(ctx, name)
			}
			config := s.wanted(false)
			c.change(&config)
			_, err := js.UpdateStream(ctx, config)
			return err
		})
		_, err := s.Append(t.Context(), write("a", 0, 2))
		wantPermanent(t, name, err, c.want)
		if c.change == nil {
			err = s.Subscribe(t.Context(), 0, eventstore.Filter{}, func(context.Context, eventstore.Notice) error { return nil })
			wantPermanent(t, name+", subscription", err, c.want)
		}
	}
}

func TestWrongSettingsAreNoOutage(t *testing.T) {
	t.Parallel()
	url := listening(t, server.Options{})
	plain, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, NoLog: true, NoSigs: true})
	if err != nil {
		t.Fatal(err)
	}
	plain.Start()
	defer plain.Shutdown()
	if !plain.ReadyForConnections(poll.Timeout) {
		t.Fatal("the server does not start")
	}
	absent := filepath.Join(t.TempDir(), "absent")
	for name, c := range map[string]struct {
		o    Options
		want error
	}{
		"no JetStream":   {Options{Address: plain.ClientURL()}, ErrUnfit},
		"no TLS":         {Options{Address: strings.Replace(url, "nats:", "tls:", 1)}, eventstore.ErrInvalid},
		"no credentials": {Options{Address: url, Credentials: absent}, eventstore.ErrInvalid},
		"no CA":          {Options{Address: url, CA: absent}, eventstore.ErrInvalid},
	} {
		_, err := Open(t.Context(), c.o)
		if wantPermanent(t, name, err, c.want); errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: %v reads as a missing stream", name, err)
		}
	}
}
