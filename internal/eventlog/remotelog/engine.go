package remotelog

import (
	"context"

	"github.com/amends-ledger/amends/eventstore"
)

// Engine is a remote store, with the methods that a node needs to detect a rollback of its log.
type Engine interface {
	eventstore.Store
	// Span reads neighbouring events together, and always queries the server.
	Span(ctx context.Context, from, to eventstore.Position) ([]eventstore.Recorded, error)
	// Interruptions changes whenever the server may have been restarted or replaced.
	Interruptions() uint64
	// Servers counts the servers that keep the log, including those that are down.
	Servers(context.Context) (int, error)
}
