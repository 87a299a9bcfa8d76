package server

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/app/members"
)

const (
	// leaveNotice is how long a stopping node fails /readyz before it closes its port: about twice
	// what deploy/haproxy.cfg needs to notice.
	leaveNotice = 4 * time.Second
	// lastRequests is how long accepted connections then have to send their request. Shutdown drops
	// one that it has not read yet, which a balancer cannot repeat as it does a refused connection.
	lastRequests = time.Second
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
	time.Sleep(lastRequests)
}
