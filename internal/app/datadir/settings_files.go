package datadir

import (
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/settings"
)

func (h Home) checkLedgerSettings() error {
	_, err := settings.ReadLedger(h.Path(LedgerSettingsFile))
	return err
}

func (h Home) checkRails() error {
	_, err := connection.Read(h.Connections())
	return err
}

func (h Home) checkSMS() error {
	_, err := connection.ReadSender(h.Texting())
	return err
}

func (h Home) checkNotices() error {
	_, err := connection.ReadNotices(h.Notices())
	return err
}

func (h Home) checkShops() error {
	_, err := connection.ReadShops(h.Shops())
	return err
}

func (h Home) checkClusterSettings() error {
	_, err := settings.ReadShared(h.Path(ClusterSettingsFile), nil)
	return err
}
