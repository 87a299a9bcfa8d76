package team

import (
	"net/http"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// The page was opened before the agent's first quota, and looks like one after its deletion.
func TestStalePageRestoresNoQuotaUnasked(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	s.Must(s.Owner().AddAgent(ctx, types.Operator{ID: "ned", Phone: "+8613700137000"}))
	s.Must(s.Owner().GrantPermissions(ctx, "ned", allPermissions))
	const address = shell.Root + "/team/ned"
	boss := s.UpToDate(apitest.Owner)
	state := func(want, badge string) {
		t.Helper()
		if q, err := s.Owner().Agents(ctx); err != nil || q.Agents[1].Quota != want {
			t.Fatalf("want the quota %s: %+v, %v", want, q, err)
		}
		boss.Get(address).Has(t, ">"+consoletest.English(badge)+"<")
		boss.Get(shell.Root+"/team").Has(t, ">"+consoletest.English(badge)+"<")
	}
	stale := boss.Get(address)
	boss.PressOn(boss.Get(address), "quota")
	state("enabled", "team.pays")
	boss.PressOn(boss.Get(address), "disable")
	state("disabled", "team.idle.disabled")
	s.Must(s.Owner().RemoveQuota(ctx, "ned"))
	asked := boss.PressOn(stale, "quota")
	state("none", "team.idle.quota")
	for range 2 { // a double click
		boss.Confirmed(asked).HasStatus(t, http.StatusOK)
	}
	state("enabled", "team.pays")
}
