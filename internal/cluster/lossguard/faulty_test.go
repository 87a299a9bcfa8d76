package lossguard

import (
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/nats-io/nats.go"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/jetstream"
	"github.com/amends-ledger/amends/eventstore/kurrent"
	"github.com/amends-ledger/amends/eventstore/kurrent/kurrenttest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/eventlog/remotelog"
	"github.com/amends-ledger/amends/internal/feed/bus/natstest"
)

// faulty is the real client of a server that loses responses, and serves copies of its log.
type faulty struct {
	remoteLog
	loseResponse *atomic.Bool // of the next append, which the server carries out; that clears it
	// swap restarts the server. It saves the log under one name, and then serves the copy of another.
	swap func(out, in string)
	// admit, unless nil, runs in place of the guard's check before each request of an append.
	admit func(guard func() error) error
}

func (f *faulty) AppendBatch(ctx context.Context, ws []eventstore.Write) []eventstore.Result {
	if f.admit == nil {
		return f.Engine.AppendBatch(ctx, ws)
	}
	return f.Engine.AppendBatch(remotelog.WithAdmission(ctx, func(context.Context) error {
		return f.admit(func() error { return remotelog.Admit(ctx) })
	}), ws)
}

func faultyKurrent(version string) func(*testing.T) *faulty {
	return func(t *testing.T) *faulty {
		fake := kurrenttest.NewWithoutTLS(t, 1)
		fake.SetVersion(version)
		store, err := kurrent.Open(t.Context(), kurrent.Options{Address: fake.URL(), Patience: poll.Timeout})
		noError(t, err)
		t.Cleanup(func() { store.Close() })
		copies := map[string]kurrenttest.Copy{}
		return &faulty{
			remoteLog:    remoteLog{store},
			loseResponse: &fake.Nodes[0].LoseAnswer,
			swap: func(out, in string) {
				fake.Stop()
				copies[out] = fake.Copy()
				fake.Restore(copies[in])
				fake.Start()
			},
		}
	}
}

func faultyJetStream(t *testing.T) *faulty {
	server, copies, dialer := natstest.NewDurable(t), t.TempDir(), &lossyDialer{}
	store, err := jetstream.Open(t.Context(), jetstream.Options{Patience: poll.Timeout, Connect: func(o ...nats.Option) (*nats.Conn, error) {
		return nats.Connect(server.URL, append(o, nats.SetCustomDialer(dialer))...)
	}})
	noError(t, err)
	t.Cleanup(func() { store.Close() })
	return &faulty{
		remoteLog:    remoteLog{store},
		loseResponse: &dialer.armed,
		swap: func(out, in string) {
			out, in = filepath.Join(copies, out), filepath.Join(copies, in)
			server.Kill()
			noError(t, os.RemoveAll(out), os.CopyFS(out, os.DirFS(server.Dir())))
			noError(t, os.RemoveAll(server.Dir()), os.CopyFS(server.Dir(), os.DirFS(in)))
			server.Start()
		},
	}
}

// lossyDialer makes connections to NATS that end in place of the response to an append, once it is armed.
type lossyDialer struct{ armed atomic.Bool }

func (d *lossyDialer) Dial(network, address string) (net.Conn, error) {
	conn, err := net.Dial(network, address)
	if err != nil {
		return nil, err
	}
	return &lossyConn{conn, d}, nil
}

type lossyConn struct {
	net.Conn
	dialer *lossyDialer
}

func (c *lossyConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	acknowledges := bytes.Contains(p[:n], []byte(`"stream":"`+jetstream.DefaultStream+`"`))
	if acknowledges && c.dialer.armed.CompareAndSwap(true, false) {
		c.Close()
		return 0, io.EOF
	}
	return n, err
}
