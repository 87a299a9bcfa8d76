package jetstream

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/storetest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

func TestMain(m *testing.M) { natstest.Main(m) }

// harness keeps each store in a stream of its own on servers that all checks share.
type harness struct {
	servers []*natstest.Server
	url     string
	stream  string
	wire    wire
	backups []string
}

var streams atomic.Int64

func newHarness(url string, servers ...*natstest.Server) *harness {
	return &harness{servers: servers, url: url, stream: fmt.Sprintf("T%d", streams.Add(1))}
}

func (h *harness) options() Options {
	return Options{Stream: h.stream, Connect: func(o ...nats.Option) (*nats.Conn, error) {
		return nats.Connect(h.url, append(o, nats.SetCustomDialer(&h.wire))...)
	}}
}

func (h *harness) Open(ctx context.Context) (eventstore.Store, error) { return Open(ctx, h.options()) }

func (h *harness) LoseNextAck(*testing.T) { h.wire.lose.Store(true) }

func (h *harness) Stop(*testing.T) {
	for _, s := range h.servers {
		s.Kill()
	}
}

func (h *harness) Start(*testing.T) { natstest.StartAll(h.servers...) }

// Crash ends all servers at once, as a power failure does to processes.
func (h *harness) Crash(t *testing.T) { h.Stop(t); h.Start(t) }

func (h *harness) Backup(t *testing.T) {
	h.Stop(t)
	for _, s := range h.servers {
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS(s.Dir())); err != nil {
			t.Fatal(err)
		}
		h.backups = append(h.backups, dir)
	}
	h.Start(t)
}

func (h *harness) Restore(t *testing.T) {
	h.Stop(t)
	for i, s := range h.servers {
		if err := os.RemoveAll(s.Dir()); err != nil {
			t.Fatal(err)
		}
		if err := os.CopyFS(s.Dir(), os.DirFS(h.backups[i])); err != nil {
			t.Fatal(err)
		}
	}
	h.Start(t)
}

// Fill lets the stream take no byte more than it has.
func (h *harness) Fill(t *testing.T) {
	h.limit(t, func(i *jetstream.StreamInfo) int64 { return int64(i.State.Bytes) })
}
func (h *harness) Free(t *testing.T) { h.limit(t, func(*jetstream.StreamInfo) int64 { return -1 }) }

func (h *harness) limit(t *testing.T, bytes func(*jetstream.StreamInfo) int64) {
	t.Helper()
	admin(t, h.url, func(ctx context.Context, js jetstream.JetStream) error {
		s, err := js.Stream(ctx, h.stream)
		if err != nil {
			return err
		}
		c := s.CachedInfo().Config
		c.MaxBytes = bytes(s.CachedInfo())
		_, err = js.UpdateStream(ctx, c)
		return err
	})
}

func admin(t *testing.T, url string, do func(context.Context, jetstream.JetStream) error) {
	t.Helper()
	conn, err := nats.Connect(url, nats.Timeout(poll.Timeout))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	if err := do(ctx, js); err != nil {
		t.Fatal(err)
	}
}

// wire can lose an answer: it lets an append reach the server, and cuts the connection
// before anything comes back.
type wire struct{ lose atomic.Bool }

func (w *wire) Dial(network, address string) (net.Conn, error) {
	c, err := net.Dial(network, address)
	if err != nil {
		return nil, err
	}
	return &cutConn{Conn: c, wire: w}, nil
}

type cutConn struct {
	net.Conn
	wire *wire
	cut  atomic.Bool
}

func (c *cutConn) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte("HPUB ")) && c.wire.lose.CompareAndSwap(true, false) {
		c.cut.Store(true)
		time.AfterFunc(100*time.Millisecond, func() { c.Conn.Close() })
	}
	return c.Conn.Write(b)
}

func (c *cutConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.cut.Load() {
		return 0, io.EOF
	}
	return n, err
}

// One server, which syncs always.
func TestConformance(t *testing.T) {
	t.Parallel()
	server := natstest.NewDurable(t)
	storetest.Run(t, func(*testing.T) storetest.Harness { return newHarness(server.URL, server) })
}

// Three servers on loopback, each a process.
func TestConformanceCluster(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("SKIPPED: with -short one server is enough")
	}
	c := natstest.NewCluster(t, 3)
	storetest.Run(t, func(*testing.T) storetest.Harness { return newHarness(c.URL(), c.Servers...) })
}
