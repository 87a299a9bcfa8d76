package live

import (
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cluster/level"
	"github.com/amends-ledger/amends/internal/dev/test/ledgertest"
)

// Earlier releases recorded only the request to go live.
func TestIdentityOfAnUpgradedLog(t *testing.T) {
	w := ledgertest.New(t, nil)
	read := func(hasRail bool) *Identity {
		t.Helper()
		id, err := ReadIdentity(t.Context(), w.Store, hasRail)
		if err != nil {
			t.Fatal(err)
		}
		return id
	}
	if read(true) != nil {
		t.Error("a log that never asked to go live replaced a sandbox")
	}
	w.Give("", "request", ledgertest.Platform, time.Time{}, domain.RecordAccess{Action: domain.AccessConnectionSaved, ID: "go-live", Interface: "console"})
	if read(false) != nil {
		t.Error("a failed switch replaced the sandbox")
	}
	w.Give("", "rail", ledgertest.Platform, time.Time{}, domain.GoLive{Rails: []domain.RailWentLive{{Rail: "http"}}})
	running := read(false)
	if running == nil || running.Separate() {
		t.Fatalf("before the upgrade: %+v", running)
	}
	upgraded := ledgertest.Day(50)
	if _, err := level.Raise(t.Context(), w.Store, upgraded); err != nil {
		t.Fatal(err)
	}
	running.Follow(&level.Gate{})
	for name, id := range map[string]*Identity{"running": running, "restarted": read(false)} {
		if !id.Separate() || id.SeparateAt(upgraded.Add(-time.Second)) || !id.SeparateAt(upgraded.Add(time.Second)) {
			t.Errorf("a %s node does not change over at the upgrade", name)
		}
	}
}
