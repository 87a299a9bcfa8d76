package console

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// listedConnections makes every form of the connection pages appear. Package server tests saving them.
type listedConnections struct{ api.Connections }

func (listedConnections) List(context.Context) (types.Connections, error) {
	settings := []types.ConnectionSetting{{Name: "bucket", Required: true}, {Name: "key_secret", Required: true, Secret: true}}
	return types.Connections{
		Kinds:       []types.ConnectionKind{{Kind: "s3", Group: "backup", Settings: settings}, {Kind: "aliyun", Group: "sms"}},
		Connections: []types.Connection{{ConnectionSettings: types.ConnectionSettings{Kind: "s3", Name: "backup"}, Removable: true}},
	}, nil
}

type backupBySetting struct{ api.Connections }

func (backupBySetting) List(context.Context) (types.Connections, error) {
	return types.Connections{Kinds: []types.ConnectionKind{{Kind: "s3", Group: "backup", Overridden: "backup.to"}}}, nil
}

func TestBackupBySettingCountsAndOffersItsKey(t *testing.T) {
	t.Parallel()
	admin := NewSiteWith(t, func(o *api.Options) { o.Upkeep.Connections = backupBySetting{} }, nil).BrowserAs(apitest.Platform)
	const keyPage = Root + ConnectionsPath + "/s3"
	for path, c := range map[string]struct{ has, lacks string }{
		Root + ConnectionsPath:  {keyPage + `"`, "?new=1"},
		keyPage:                 {`id="recovery-key"`, `id="save"`},
		Root + "/platform/live": {`id="go-live"`, "Without a backup bucket"},
	} {
		if html := admin.Get(path).HTML; !strings.Contains(html, c.has) || strings.Contains(html, c.lacks) {
			t.Errorf("%s must have %s, and not %s:\n%s", path, c.has, c.lacks, html)
		}
	}
	admin.Get(Root+"/platform/live").Has(t, "No backup opens without the recovery key")
}
