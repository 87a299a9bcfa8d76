// Package idlenode opens a node on a test's own log, so that the API's growth test can count what
// the application reads. The node pays nothing.
package idlenode

import (
	"context"

	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/eventlog/follow"
	"github.com/amends-ledger/amends/internal/eventlog/keyindex"
	"github.com/amends-ledger/amends/internal/eventlog/snapshot"
	"github.com/amends-ledger/amends/internal/health/conditions"
	"github.com/amends-ledger/amends/internal/health/doctor"
	"github.com/amends-ledger/amends/internal/node"
	"github.com/amends-ledger/amends/internal/node/simulated"
	"github.com/amends-ledger/amends/internal/storage/vfs"
	"github.com/amends-ledger/amends/projections"
)

// DemoRail is the sandbox as a node gives it to the API.
type DemoRail = simulated.Rail

// Node has only its secrets on disk. Close it.
type Node struct {
	*node.Node
	home datadir.Home
}

// Open starts a node with new views. Closing the node closes log.
func Open(ctx context.Context, dir string, log datadir.Log, views projections.Options) (Node, error) {
	home, fs := datadir.Home(dir), vfs.NewMem()
	n, err := node.OpenAt(ctx, node.Place{
		Options: node.Options{Idle: true, Clock: clocktest.Clock{}},
		Keys:    keyindex.Options{Dir: "/keys", FS: fs}, Snaps: snapshot.Options{Dir: "/snapshots", FS: fs},
		Store:   func(context.Context) (datadir.Log, error) { return log, nil },
		Secrets: func(bool) (datadir.Secrets, error) { return home.LoadSecrets(true) },
		Views:   func() (*projections.DB, error) { return projections.OpenMemory(views) },
		Cursor:  func(string) follow.Keeper { return &follow.Memory{} },
	})
	return Node{n, home}, err
}

// Doctor runs the checks of amends doctor, and discards their results.
func (n Node) Doctor(ctx context.Context) {
	source := conditions.Source{Home: n.home, Now: clocktest.Now, Node: n.Node, Store: n.Store, Views: n.DB}
	doctor.Language("en").Served(ctx, n.Node, n.home, clocktest.Now(), source.Check(ctx))
}
