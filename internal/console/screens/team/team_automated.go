package team

import (
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// approvers lists who can approve for a new automated agent, the owner first. It is nil if the
// caller cannot add one.
func approvers(v *shell.Visit, agents []types.Agent) []string {
	if !v.Can("add-automated-agent") {
		return nil
	}
	ids := []string{v.About.Owner}
	for _, a := range agents {
		if slices.Contains(a.Permissions, domain.PermissionView) && slices.Contains(a.Permissions, domain.PermissionApprove) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// addAutomatedAgent adds a program and shows its key.
func addAutomatedAgent(v *shell.Visit) (any, error) {
	daily, err := parts.Money(v, strings.TrimSpace(v.PostFormValue("program_daily")))
	if err != nil {
		return nil, err
	}
	if display.IsZero(daily) {
		return nil, v.WrongField("program_daily", "pay.amount.wrong", "text", daily.Amount)
	}
	agent := types.AutomatedAgent{ID: strings.TrimSpace(v.PostFormValue("program")), Approver: v.PostFormValue("approver"), Quota: types.QuotaPut{DailyAmount: &daily}}
	added, err := v.Merchant.AddAutomatedAgent(v.Context(), agent)
	if err != nil {
		return nil, err
	}
	facts := []display.KeyValue{{Key: v.Say("team.id"), Value: agent.ID}, {Key: v.Say("team.automated.address"), Value: parts.OriginOf(v.Request) + added.MCPPath}}
	v.Show(http.StatusOK, "secret", &parts.SecretView{Kind: "automated", Secret: added.Key, Facts: facts, Back: shell.Root + "/team"}, nil)
	return shell.Answered{}, nil
}

func stopAutomatedAgent(v *shell.Visit) (any, error) {
	id := v.PostFormValue("agent")
	if err := v.Confirm(shell.Confirmation{Action: "stop_agent", Facts: []display.KeyValue{{Key: v.Say("team.id"), Value: id}}, Danger: true}); err != nil {
		return nil, err
	}
	_, err := v.Merchant.RemoveAgent(v.Context(), id, v.Key("stop-"+shell.HashOf(id)))
	if err != nil {
		return nil, err
	}
	return v.GoTo(shell.Root + "/team")
}
