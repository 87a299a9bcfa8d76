package conditions

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/app/connection"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/policyuse"
	"github.com/amends-ledger/amends/internal/workflow/recommended"
)

// settingsRecommended spares a sandbox, which risks no money and gets backup.strict by going live.
func (s *Source) settingsRecommended(ctx context.Context) ([]Finding, error) {
	if s.Store == nil || !s.hasRealRail() {
		return nil, nil
	}
	names, err := s.choices.Offered(ctx, s.Store, s.StrictBackupSet || s.backup().Strict)
	if len(names) == 0 {
		return nil, err
	}
	list := strings.Join(names, ", ")
	return []Finding{{Value: list, Detail: "recommended settings are off: " + list}}, nil
}

// limitsMissing spares the merchants that are still in the sandbox.
func (s *Source) limitsMissing(ctx context.Context) (found []Finding, _ error) {
	if s.Store == nil || s.Views == nil || !s.hasRealRail() {
		return nil, nil
	}
	users, err := policyuse.All(ctx, s.Views)
	if err != nil { // view_stopped and database_unavailable report that
		return nil, nil
	}
	gaps, err := s.choices.MissingLimits(ctx, s.Store, users)
	for _, gap := range gaps {
		live := slices.DeleteFunc(gap.Merchants, s.isInSandbox)
		if len(live) == 0 {
			continue
		}
		who := "merchant " + live[0]
		if len(live) > 1 {
			who += fmt.Sprintf(" and %d more", len(live)-1)
		}
		found = append(found, Finding{
			Subject: gap.Policy,
			Detail:  "policy " + gap.Policy + " of " + who + " " + strings.Join(gap.Problems(), ", and "),
			Try: "publish the limits, or name another policy with amends merchant profile --policy; to pay without them, run amends config recommended --decline " +
				problem.Quoted(recommended.MissingLimitsPrefix+gap.Policy),
		})
	}
	return found, err
}

func (s *Source) isInSandbox(merchant string) bool {
	return s.Node != nil && s.Node.Live.Sandbox(merchant).Payouts == types.SandboxAll
}

func (s *Source) hasRealRail() bool {
	if s.Node != nil {
		return s.Node.HasRealRail()
	}
	connected, _ := connection.Read(s.Home.Connections()) // railMissing reports an invalid file
	return len(connected) > 0
}
