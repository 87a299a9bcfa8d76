package natstest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// Cluster is some servers that replicate streams. Each syncs whatever it acknowledges.
type Cluster struct {
	Servers []*Server
	t       testing.TB
}

// NewCluster starts n servers that know of each other, and waits until they keep streams.
func NewCluster(t testing.TB, n int) *Cluster {
	t.Helper()
	ports := FreePorts(t, 2*n)
	c := &Cluster{t: t}
	for i := range n {
		s := &Server{t: t, URL: fmt.Sprintf("nats://127.0.0.1:%d", ports[i]), spec: spec{
			Dir: t.TempDir(), Port: ports[i], Durable: true, Name: fmt.Sprintf("n%d", i), Routes: ports[n+i], Peers: ports[n:],
		}}
		t.Cleanup(s.Kill)
		s.launch()
		c.Servers = append(c.Servers, s)
	}
	c.Wait()
	return c
}

// URL has the addresses of all servers.
func (c *Cluster) URL() string {
	urls := make([]string, len(c.Servers))
	for i, s := range c.Servers {
		urls[i] = s.URL
	}
	return strings.Join(urls, ",")
}

// Wait waits until a stream can be had on all servers.
func (c *Cluster) Wait() {
	c.t.Helper()
	poll.For(c.t, c.try)
}

func (c *Cluster) try() error {
	conn, err := nats.Connect(c.URL())
	if err != nil {
		return err
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	if _, err := js.CreateOrUpdateStream(ctx, jetstream.StreamConfig{Name: "READY", Subjects: []string{"ready"}, Replicas: len(c.Servers)}); err != nil {
		return err
	}
	return js.DeleteStream(ctx, "READY")
}

// Leader is the server that leads a stream, as soon as all others have what it has: a
// cluster survives the loss of one server, not of one while another is late.
func (c *Cluster) Leader(stream string) *Server {
	c.t.Helper()
	conn, err := nats.Connect(c.URL(), nats.Timeout(poll.Timeout))
	if err != nil {
		c.t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		c.t.Fatal(err)
	}
	var leader *Server
	poll.Until(c.t, "an agreed leader of stream "+stream, func() bool {
		if s, err := js.Stream(context.Background(), stream); err == nil && s.CachedInfo().Cluster != nil {
			leader = c.leading(s.CachedInfo().Cluster)
		}
		return leader != nil
	})
	return leader
}

func (c *Cluster) leading(info *jetstream.ClusterInfo) *Server {
	if len(info.Replicas) != len(c.Servers)-1 {
		return nil
	}
	for _, r := range info.Replicas {
		if !r.Current || r.Offline {
			return nil
		}
	}
	for _, s := range c.Servers {
		if s.spec.Name == info.Leader {
			return s
		}
	}
	return nil
}
