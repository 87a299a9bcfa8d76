package records

import (
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestSuccessorIsNotNamedForTheAdministratorsActs(t *testing.T) {
	t.Parallel()
	v := &shell.Visit{Lang: "en", Zone: time.UTC}
	v.About = types.Merchant{ID: "m1", Owner: "ning", FormerOwners: &[]string{"mei"}}
	v.Caller.Roles = []types.Membership{{Role: "platform", Account: "admin"}, {Role: "owner", Merchant: "m1"}}
	for actor, want := range map[string]string{parts.FirstAdministrator: consoletest.English("people.administrator"), "owner": "mei", "owner/ning": "ning"} {
		if got := parts.Who(v, actor); got != want {
			t.Errorf("%s is called %q, want %q", actor, got, want)
		}
	}
	for actor, want := range map[string]string{parts.FirstAdministrator: "the administrator", "owner/mei": "the former owner"} {
		step, _, err := newStep(v, &types.Event{Type: "PayoutReviewed", Version: 1, Actor: actor, Data: []byte(`{"payout_no":"P1"}`)}, &types.Payout{})
		if err != nil || step.What != "reviewed by "+want || strings.Contains(step.Original, "the owner") {
			t.Errorf("%s: %+v, %v", actor, step, err)
		}
	}
}
