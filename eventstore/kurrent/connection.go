package kurrent

import (
	"context"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/EventStore/EventStore-Client-Go/v4/esdb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"

	"github.com/amends-ledger/amends/internal/eventlog/distant"
)

const (
	// largestAnswer is more than an event with all that belongs to it.
	largestAnswer = 17 << 20
	// callsPerConnection stays below the server's limit of 100, beyond which a call would wait
	// for another to end.
	callsPerConnection = 80
	// defaultKeepalive is the official clients' interval and timeout of pings.
	defaultKeepalive = 10 * time.Second
)

// lane is a kind of call. Each has connections of its own, so that a write never waits behind the
// traffic of reads or subscriptions.
type lane int

const (
	writeLane lane = iota
	readLane
	subscriptionLane
	lanes
)

// remote finds the leader, and finds it again when the link to it is dropped.
type remote struct {
	single string   // the only host of the address; "" if there are seeds
	seeds  []string // hosts that are asked for the leader
	user   string
	probe  string      // a stream that is never written: reading it shows whether a server is the leader
	tls    *tls.Config // nil: no TLS
	dial   []grpc.DialOption
	header metadata.MD

	interruptions atomic.Uint64 // see Store.Interruptions

	turn    chan struct{} // held while a caller looks for the leader
	mu      sync.Mutex
	link    *link    // nil: none
	hint    string   // the leader that a server named
	members []string // the cluster's servers, as they last listed themselves
	shut    bool
}

// link is the set of connections to one server. Its fields are guarded by remote.mu.
type link struct {
	address, version string
	pools            [lanes][]*pooled
	calls            int
	stopWatching     context.CancelFunc
}

type pooled struct {
	conn  *grpc.ClientConn
	calls int
}

// newRemote reads an address, and connects nowhere.
func newRemote(address, name, ca string) (*remote, error) {
	c, err := parse(address)
	if err != nil {
		return nil, err
	}
	r := &remote{user: c.Username, probe: name + ".probe", turn: make(chan struct{}, 1), header: metadata.Pairs("requires-leader", "true")}
	for _, e := range c.GossipSeeds {
		r.seeds = append(r.seeds, net.JoinHostPort(e.Host, strconv.Itoa(int(e.Port))))
	}
	if c.DnsDiscover && c.Address != "" {
		r.seeds = append(r.seeds, c.Address)
	} else {
		r.single = c.Address
	}
	if c.Username != "" {
		r.header.Set("authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(c.Username+":"+c.Password)))
	}
	if r.tls, err = tlsConfig(c, ca); err != nil {
		return nil, err
	}
	transport := insecure.NewCredentials()
	if r.tls != nil {
		transport = credentials.NewTLS(r.tls)
	}
	transport = countingTransport{transport, &r.interruptions}
	r.dial = []grpc.DialOption{
		grpc.WithTransportCredentials(transport), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(largestAnswer)),
		grpc.WithKeepaliveParams(keepaliveOf(c)),
	}
	return r, nil
}

// keepaliveOf never disables the keepalive, as -1 does in the official clients: it is what ends a read
// from a dead server. With a negative timeout, gRPC would close each connection at its first ping.
func keepaliveOf(c *esdb.Configuration) keepalive.ClientParameters {
	p := keepalive.ClientParameters{Time: max(c.KeepAliveInterval, defaultKeepalive), Timeout: c.KeepAliveTimeout, PermitWithoutStream: true}
	if p.Timeout < 0 {
		p.Timeout = defaultKeepalive
	}
	return p
}

// connected returns the link to a server that has responded. One caller at a time looks for it;
// the others wait no longer than their ctx.
func (r *remote) connected(ctx context.Context) (*link, error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return nil, fmt.Errorf("%w: %w", errNotSent, ctx.Err())
	}
	r.mu.Lock()
	l, hint, shut := r.link, r.hint, r.shut
	r.hint = ""
	r.mu.Unlock()
	if shut {
		return nil, distant.ErrClosed
	}
	if l != nil {
		return l, nil
	}
	l, err := r.discover(ctx, hint)
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	var watching context.Context
	watching, l.stopWatching = context.WithCancel(context.Background())
	if r.shut {
		l.close()
		return nil, distant.ErrClosed
	}
	r.link = l
	go r.watch(watching, l)
	return l, nil
}

// call is a slot on a connection.
type call struct {
	*pooled
	remote *remote
	link   *link
	lane   lane
	stream string // for error messages
}

// begin takes a slot, on a new connection if those of the lane are full.
func (r *remote) begin(ctx context.Context, kind lane, stream string) (*call, error) {
	l, err := r.connected(ctx)
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.link != l {
		return nil, fmt.Errorf("%w: the connection to %s was closed", errNotSent, l.address)
	}
	i := slices.IndexFunc(l.pools[kind], func(p *pooled) bool { return p.calls < callsPerConnection })
	if i < 0 {
		conn, err := grpc.NewClient(l.address, r.dial...)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", errNotSent, err)
		}
		i, l.pools[kind] = len(l.pools[kind]), append(l.pools[kind], &pooled{conn: conn})
	}
	c := &call{pooled: l.pools[kind][i], remote: r, link: l, lane: kind, stream: stream}
	c.calls++
	l.calls++
	return c, nil
}

func (c *call) end() {
	c.remote.mu.Lock()
	defer c.remote.mu.Unlock()
	c.calls--
	c.link.calls--
}

// with adds the credentials, and that only the leader may respond.
func (r *remote) with(ctx context.Context) context.Context {
	return metadata.NewOutgoingContext(ctx, r.header)
}

// drop closes a link, which ends its calls and subscriptions. The next call looks for the leader,
// first at hint if that is not empty.
func (r *remote) drop(l *link, hint string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.link == l {
		r.interruptions.Add(1)
		r.link, r.hint = nil, hint
		l.close()
	}
}

func (l *link) close() {
	l.stopWatching()
	for _, pool := range l.pools {
		for _, p := range pool {
			p.conn.Close()
		}
	}
}

func (r *remote) close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.shut = true
	if r.link != nil {
		r.link.close()
		r.link = nil
	}
}
