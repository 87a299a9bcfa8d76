package server

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/amends-ledger/amends/internal/cluster/members"
)

const (
	// leaveNotice is how long a stopping node fails /readyz before it closes its port: about twice
	// what deploy/haproxy.cfg needs to notice.
	leaveNotice = 4 * time.Second
	// lastRequests limits how long accepted connections then have to send their first request.
	lastRequests = 5 * time.Second
	// unreadPoll is how often those connections are counted.
	unreadPoll = 100 * time.Millisecond
)

// leaveBalancer fails /readyz, and keeps serving until a load balancer has had time to notice.
// A node without peers does not wait, because its requests have nowhere else to go.
func (d *door) leaveBalancer(ctx context.Context, nodes *members.Group, listener io.Closer) {
	d.leave()
	if !nodes.HasPeers(ctx) {
		return
	}
	slog.Info("cluster: leaving the load balancer before stopping")
	time.Sleep(leaveNotice)
	_ = listener.Close() // the service ends either way
	d.unread.wait()
}

// unreadConns are the connections whose first request has not been read. Shutdown would drop that
// request, which a balancer cannot repeat as it does after a refused connection.
type unreadConns struct {
	mu  sync.Mutex
	all map[net.Conn]bool
}

// track is a ConnState of an http.Server.
func (u *unreadConns) track(conn net.Conn, state http.ConnState) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if state == http.StateNew {
		u.all[conn] = true
	} else {
		delete(u.all, conn)
	}
}

// wait returns a moment after there are none, so that the last request has reached its handler.
func (u *unreadConns) wait() {
	for range lastRequests / unreadPoll {
		u.mu.Lock()
		none := len(u.all) == 0
		u.mu.Unlock()
		time.Sleep(unreadPoll)
		if none {
			return
		}
	}
}
