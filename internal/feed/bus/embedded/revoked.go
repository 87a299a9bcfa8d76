package embedded

import (
	"context"
	"time"
)

// revokedInterval is how often the token of an open connection is checked again.
const revokedInterval = time.Second

// watch disconnects a client whose token is revoked. It returns when the client is gone.
func (d *door) watch(id uint64, token string) {
	tick := time.NewTicker(revokedInterval)
	defer tick.Stop()
	for range tick.C {
		if !d.of.server.Running() || d.of.server.GetClient(id) == nil {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), askPatience)
		revoked := d.Revoked(ctx, token)
		cancel()
		if revoked {
			_ = d.of.server.DisconnectClientByID(id) // it fails only if the client is gone
			return
		}
	}
}
