package embedded

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

func TestRevokedTokenIsDisconnected(t *testing.T) {
	t.Parallel()
	var revoked atomic.Bool
	s, err := Start(Options{
		Dir: t.TempDir(), Listen: "127.0.0.1:0", Stream: "EVENTS",
		Reader:  func(context.Context, string) (time.Time, error) { return time.Now().Add(time.Hour), nil },
		Revoked: func(_ context.Context, token string) bool { return token == "leaked" && revoked.Load() },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	connect := func(token string) *nats.Conn {
		conn, err := nats.Connect(s.URL(), nats.Token(token), nats.NoReconnect(), nats.Timeout(poll.Timeout))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(conn.Close)
		return conn
	}
	kept, leaked := connect("kept"), connect("leaked")
	revoked.Store(true)
	poll.Until(t, "the connection of the revoked token is closed", leaked.IsClosed)
	if err := kept.FlushTimeout(poll.Timeout); err != nil {
		t.Errorf("the other connection: %v", err)
	}
}
