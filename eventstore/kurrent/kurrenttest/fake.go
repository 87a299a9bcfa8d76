// Package kurrenttest is a fake of KurrentDB for tests. It speaks the server's protocol over real
// gRPC, with the official client's messages.
//
// Each rule names its source. "Recorded" is a case in ../testdata/recorded.jsonl, the responses
// of KurrentDB 26.1.0, which TestRecordedResponses replays against the fake. A file name refers
// to the server's source (kurrent-io/KurrentDB 44996ed, src/KurrentDB.Core) or its manual.
package kurrenttest

import (
	"crypto/tls"
	"fmt"
	"net"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/gossip"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/serverfeatures"
	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"github.com/amends-ledger/amends/internal/dev/test/poll"
	"github.com/amends-ledger/amends/internal/dev/test/selfsigned"
	"github.com/amends-ledger/amends/internal/network/port"
)

// The fake's users. Both have the same password.
const (
	User      = "admin" // a member of $admins
	PlainUser = "plain" // in no group
	Password  = "changeit"
)

// maxCalls is how many calls one connection carries at a time; further ones wait in the client.
// It is the default of the server's HTTP library (Kestrel, MaxStreamsPerConnection).
const maxCalls = 100

// Fake is one server, or several with the same events, of which one is the leader.
type Fake struct {
	Nodes []*Node
	CA    string // a file with the certificate to trust

	t       testing.TB
	creds   credentials.TransportCredentials
	mu      sync.Mutex
	log     *log
	grown   chan struct{} // closed when the log grows
	version string
	counts  Counts
	lag     int // the number of stream reads that still miss the newest record

	reads, metadataReads int

	stall atomic.Pointer[stall]
}

// Counts is the work that a fake has done since it started.
type Counts struct {
	EventsSent    int // in reads and subscriptions
	RecordsPassed int // records of $all that a filter examined and did not match
	Appends       int // requests, whether or not they stored anything
	Subscriptions int // open now
}

// Counts returns the totals of all servers.
func (f *Fake) Counts() Counts {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.counts
}

// Reads counts the requests to read a stream or $all, without subscriptions, and those among
// them for a stream's metadata.
func (f *Fake) Reads() (all, metadata int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.reads, f.metadataReads
}

// Node is one server of a fake.
type Node struct {
	streams.UnimplementedStreamsServer
	serverfeatures.UnimplementedServerFeaturesServer

	fake   *Fake
	port   int
	leads  atomic.Bool
	server *grpc.Server
	conns  *conns

	// Faults. Each is of the next append alone, but for Delay and Denied.
	LoseAnswer atomic.Bool  // it is stored, and the connection ends without an answer
	Disconnect atomic.Bool  // the connection ends before it is stored
	Delay      atomic.Int64 // nanoseconds before each answer
	Denied     atomic.Bool  // nobody may do anything
	Unsaid     atomic.Bool  // the answer is neither yes nor no

	// Lasting faults.
	Frozen atomic.Bool // calls are accepted and never answered
	CutOff atomic.Bool // open subscriptions stay open and receive nothing
}

// New starts a fake with so many servers, the first of which leads. It ends with the test.
func New(t testing.TB, nodes int) *Fake {
	t.Helper()
	dir := t.TempDir()
	ca, key := filepath.Join(dir, "cert.pem"), filepath.Join(dir, "key.pem")
	selfsigned.Write(t, ca, key)
	cert, err := tls.LoadX509KeyPair(ca, key)
	if err != nil {
		t.Fatal(err)
	}
	return start(t, nodes, ca, credentials.NewTLS(&tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{cert}}))
}

// NewWithoutTLS is New for servers that check passwords but do not encrypt (KurrentDB's setting
// DisableTls).
func NewWithoutTLS(t testing.TB, nodes int) *Fake {
	t.Helper()
	return start(t, nodes, "", insecure.NewCredentials())
}

func start(t testing.TB, nodes int, ca string, creds credentials.TransportCredentials) *Fake {
	t.Helper()
	f := &Fake{t: t, CA: ca, creds: creds, log: newLog(), grown: make(chan struct{}), version: "26.1.0"}
	for range nodes {
		n := &Node{fake: f, port: port.Of(t).Port} // held, so that no other server gets it during a Stop
		f.Nodes = append(f.Nodes, n)
		n.Start()
	}
	f.Nodes[0].leads.Store(true)
	t.Cleanup(f.Stop)
	return f
}

// URL is the address of all servers, with a user who may do everything.
func (f *Fake) URL() string {
	hosts := ""
	for i, n := range f.Nodes {
		if i > 0 {
			hosts += ","
		}
		hosts += fmt.Sprintf("127.0.0.1:%d", n.port)
	}
	settings := "tlsCaFile=" + f.CA
	if f.CA == "" {
		settings = "tls=false"
	}
	return fmt.Sprintf("esdb://%s:%s@%s?%s", User, Password, hosts, settings)
}

// Lead makes another server the leader.
func (f *Fake) Lead(node int) {
	for i, n := range f.Nodes {
		n.leads.Store(i == node)
	}
}

// Stop ends all servers as kill -9 does. What was acknowledged stays.
func (f *Fake) Stop() {
	for _, n := range f.Nodes {
		n.Stop()
	}
}

// Start starts all servers again.
func (f *Fake) Start() {
	for _, n := range f.Nodes {
		n.Start()
	}
}

// Start listens, on the same port as before.
func (n *Node) Start() {
	n.fake.t.Helper()
	var l net.Listener
	poll.For(n.fake.t, func() (err error) {
		l, err = net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", n.port))
		return err
	})
	n.conns = &conns{Listener: l}
	n.server = grpc.NewServer(
		grpc.Creds(n.fake.creds), grpc.MaxConcurrentStreams(maxCalls),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: time.Second, PermitWithoutStream: true}),
	)
	streams.RegisterStreamsServer(n.server, n)
	gossip.RegisterGossipServer(n.server, &gossipNode{Node: n})
	serverfeatures.RegisterServerFeaturesServer(n.server, n)
	go func() { _ = n.server.Serve(n.conns) }() // until Stop
}

// Stop ends a server.
func (n *Node) Stop() {
	n.conns.cut()
	n.server.Stop()
}

// conns knows the connections of a server, to cut them.
type conns struct {
	net.Listener
	mu   sync.Mutex
	open []net.Conn
}

func (c *conns) Accept() (net.Conn, error) {
	conn, err := c.Listener.Accept()
	if err == nil {
		c.mu.Lock()
		c.open = append(c.open, conn)
		c.mu.Unlock()
	}
	return conn, err
}

func (c *conns) cut() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, conn := range c.open {
		conn.Close()
	}
	c.open = nil
}
