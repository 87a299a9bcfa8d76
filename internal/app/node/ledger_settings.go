package node

import (
	"context"
	"maps"

	"github.com/amends-ledger/amends/internal/app/datadir"
	"github.com/amends-ledger/amends/internal/app/replication"
	"github.com/amends-ledger/amends/internal/app/settings"
)

// ledgerSettings are those that a node was opened with.
type ledgerSettings struct {
	file   string // "" without a data directory
	values map[string]string
}

// openSettings is Place.Settings.
func openSettings(ctx context.Context, h datadir.Home, m *Node, export func(cluster bool) error) (err error) {
	if export != nil {
		if err = export(m.files != nil); err == nil && m.files != nil {
			err = replication.Sync(ctx, m.files)
		}
		if err != nil {
			return err
		}
	}
	m.settings.file = h.Path(datadir.LedgerSettingsFile)
	m.settings.values, err = settings.ReadLedger(m.settings.file)
	return err
}

// SettingsChanged reports whether the ledger's settings differ from those that the node applies.
func (m *Node) SettingsChanged() (bool, error) {
	if m.settings.file == "" {
		return false, nil
	}
	now, err := settings.ReadLedger(m.settings.file)
	return err == nil && !maps.Equal(now, m.settings.values), err
}
