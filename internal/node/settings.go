package node

import (
	"context"

	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/config/settings"
)

// loadSettings is Place.Settings. A service first shares its own values, and then inherits the others.
func loadSettings(ctx context.Context, h datadir.Home, m *Node, secrets datadir.Secrets, o Options) (s *settings.Snapshot, err error) {
	if m.shared != nil {
		if err := joinFiles(ctx, h, m, secrets, o.Idle); err != nil {
			return nil, err
		}
	}
	if o.Serves && o.Reopens == nil {
		if err := applyStagedBucket(h); err != nil {
			return nil, err
		}
	}
	cluster := m.files != nil && m.Store.Caps().Shared
	if o.Config != nil {
		if err = o.Config.Export(string(h), cluster); err == nil && m.files != nil {
			err = replication.Sync(ctx, m.files)
		}
	}
	if o.Reopens != nil {
		s = o.Reopens.Reload()
	} else {
		s = settings.Load(string(h))
	}
	if o.Config != nil && err == nil {
		err = o.Config.Inherit(s, cluster, o.Clock)
	}
	return s, err
}
