package admin

import (
	"context"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

type backupBySetting struct{ api.Connections }

func (backupBySetting) List(context.Context) (types.Connections, error) {
	return types.Connections{Kinds: []types.ConnectionKind{{Kind: "s3", Group: "backup", Overridden: "backup.to"}}}, nil
}

func TestBackupBySettingCountsAndOffersItsKey(t *testing.T) {
	t.Parallel()
	admin := consoletest.NewSiteWith(t, func(o *api.Options) { o.Upkeep.Connections = backupBySetting{} }, nil).BrowserAs(apitest.Platform)
	const keyPage = shell.Root + shell.ConnectionsPath + "/s3"
	for path, c := range map[string]struct{ has, lacks string }{
		shell.Root + shell.ConnectionsPath: {keyPage + `"`, "?new=1"},
		keyPage:                            {`id="recovery-key"`, `id="save"`},
		shell.Root + "/platform/live":      {`id="go-live"`, "Without a backup bucket"},
	} {
		if html := admin.Get(path).HTML; !strings.Contains(html, c.has) || strings.Contains(html, c.lacks) {
			t.Errorf("%s must have %s, and not %s:\n%s", path, c.has, c.lacks, html)
		}
	}
	admin.Get(shell.Root+"/platform/live").Has(t, "No backup opens without the recovery key")
}
