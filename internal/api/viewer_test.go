package api

import (
	"net/http"
	"slices"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/auth/identity"
)

// changesNoRecord are the routes with a writing method that a read-only auditor may call.
var changesNoRecord = map[string]string{
	"ask-what-if":       "it only reads",
	"verify-projection": "it only reads",
	"create-export":     "it writes a file for its caller",
	"end-session":       "it concerns the caller's own login",
	"switch-role":       "it concerns the caller's own login",
	"change-password":   "it concerns the caller's own login",
}

func TestReadOnlyAuditorChangesNothing(t *testing.T) {
	t.Parallel()
	routes := routesOf(newWorld(t).served())
	for name, p := range map[string]identity.Principal{
		"a login":                {Role: domain.RoleViewer},
		"a login for a merchant": {Role: domain.RoleViewer, Merchant: "m1"},
		"an API key":             {Role: domain.RoleViewer, Abilities: access.ReadRecords + "," + access.ReadEvidence},
		"an auditor's API key":   {Role: domain.RoleAuditor, Abilities: access.ReadRecords + "," + access.ReadEvidence},
	} {
		var allowed []string
		for _, r := range routes {
			entry, merchant := access.Of(r.id), ""
			if entry.Scope == access.Merchant {
				merchant = "m1"
			}
			if entry.Scope == access.Open || entry.Decide(p, domain.Actor{}, merchant) != nil {
				continue
			}
			allowed = append(allowed, r.id)
			writes := r.method != http.MethodGet && changesNoRecord[r.id] == ""
			if writes || entry.Command != "" {
				t.Errorf("%s can call %s", name, r.id)
			}
		}
		for _, id := range []string{"replay-payout", "get-evidence", "get-past", "list-payouts", "list-access-changes"} {
			if !slices.Contains(allowed, id) {
				t.Errorf("%s cannot call %s", name, id)
			}
		}
	}
}

func TestReadOnlyAuditorReplaysAndExports(t *testing.T) {
	t.Parallel()
	w, viewer := signingWorld(t), "viewer::kim"
	no := w.paid("o1")
	w.replayOf(viewer, no)
	w.must(viewer, "GET", m1+"/payouts/"+no+"/evidence", nil)
	if e := w.exported(viewer, "m1", "payouts"); e.Rows != 1 {
		t.Errorf("the export is %+v", e)
	}
	w.refusedWith(w.send(viewer, "POST", m1+"/payouts/"+no+"/disputes", node{}, "Idempotency-Key", "k"), http.StatusForbidden, "ROLE_FORBIDDEN")
}
