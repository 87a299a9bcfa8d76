package jetstream

import (
	"bytes"
	"context"
	"errors"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// heldPing is a connection that, once armed, holds its next ping back.
type heldPing struct {
	net.Conn
	armed   atomic.Bool
	release chan struct{}
}

func (c *heldPing) Dial(network, address string) (_ net.Conn, err error) {
	c.Conn, err = net.Dial(network, address)
	return c, err
}

func (c *heldPing) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte("PING")) && c.armed.Swap(false) {
		<-c.release
	}
	return c.Conn.Write(b)
}

func TestAttemptLastsUntilTheConnectionIsDrained(t *testing.T) {
	t.Parallel()
	held := &heldPing{release: make(chan struct{})}
	conn, err := nats.Connect(listening(t, server.Options{}), nats.SetCustomDialer(held), nats.PingInterval(time.Hour), nats.Timeout(poll.Timeout))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	held.armed.Store(true)
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	err = (&link{conn: conn}).briefly(ctx, new(int), func(ctx context.Context) error {
		poll.Until(t, "the attempt's time to be over", func() bool { return !held.armed.Load() })
		if ctx.Err() != nil {
			t.Error("the attempt ended while its response could still be queued")
		}
		close(held.release)
		<-ctx.Done()
		return context.Cause(ctx)
	})
	if !errors.Is(err, errNoAnswer) {
		t.Errorf("got %v, want errNoAnswer", err)
	}
}
