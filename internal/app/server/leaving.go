package server

import (
	"context"
	"log/slog"
	"time"

	"github.com/amends-ledger/amends/internal/app/members"
)

// leaveNotice is how long a stopping node fails /readyz before it closes its listeners. A load
// balancer that probes every second, and acts on the second failure, has a second to spare.
const leaveNotice = 3 * time.Second

// leaveBalancer fails /readyz, and keeps serving until a load balancer has had time to notice.
// A node without peers does not wait, because its requests have nowhere else to go.
func (d *door) leaveBalancer(ctx context.Context, nodes *members.Group) {
	d.leave()
	if nodes.HasPeers(ctx) {
		slog.Info("cluster: leaving the load balancer before stopping", "wait", leaveNotice)
		time.Sleep(leaveNotice)
	}
}
