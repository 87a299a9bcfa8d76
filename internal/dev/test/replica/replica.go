// Package replica gives a test further nodes on a ledger that is in one process.
package replica

import (
	"context"
	"errors"
	"sync"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/eventstore/segment"
	"github.com/amends-ledger/amends/internal/clock"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/sms"
)

// SharedLog is an embedded log that several ledgers write to, as they do to a log on servers.
type SharedLog struct{ *segment.Log }

// Caps implements eventstore.Store.
func (l SharedLog) Caps() eventstore.Caps {
	caps := l.Log.Caps()
	caps.Shared = true
	return caps
}

// Node is what a further node has of its own: its state in memory, its index of idempotency keys,
// and a runner that stands by while the first node writes the views.
type Node struct {
	Ledger *ledger.Ledger
	Past   *ledger.Past
	Runner *projections.Runner

	keys    *keyindex.Index
	stop    context.CancelFunc
	standby sync.WaitGroup
}

// Open starts a node. key is that of the first node's codes and fingerprints.
func Open(ctx context.Context, wall clock.Clock, log eventstore.Store, key []byte, db *projections.DB, views []*projections.View) (n *Node, err error) {
	n = &Node{}
	fs := vfs.NewMem()
	codes, err := sms.NewCodes(key)
	if err != nil {
		return nil, err
	}
	if n.Runner, err = projections.NewRunner(log, db, views, projections.RunnerOptions{}); err != nil {
		return nil, err
	}
	if n.keys, err = keyindex.Open(keyindex.Options{Dir: "/keys", FS: fs}); err != nil {
		return nil, err
	}
	if n.Ledger, err = ledger.Open(ctx, ledger.Options{Store: log, Keys: n.keys, Codes: codes, Clock: wall, FingerprintKey: key}); err != nil {
		return nil, errors.Join(err, n.keys.Close())
	}
	n.Past = ledger.NewPast(log, fs, "/past")
	ctx, n.stop = context.WithCancel(context.WithoutCancel(ctx))
	n.standby.Go(func() { _ = n.Runner.StandBy(ctx) }) // it ends with ctx
	return n, nil
}

// Close stops the node.
func (n *Node) Close() error {
	n.stop()
	n.standby.Wait()
	return errors.Join(n.Past.Close(), n.Ledger.Close(), n.keys.Close())
}
