package console

import (
	"net/http"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// approvers lists who can approve for a new automated agent, the owner first. It is nil if the
// caller cannot add one.
func approvers(v *visit, agents []types.Agent) []string {
	if !v.can("add-automated-agent") {
		return nil
	}
	ids := []string{v.about.Owner}
	for _, a := range agents {
		if slices.Contains(a.Permissions, domain.PermissionView) && slices.Contains(a.Permissions, domain.PermissionApprove) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// addAutomatedAgent adds a program and shows its key.
func addAutomatedAgent(v *visit) (any, error) {
	daily, err := money(v, strings.TrimSpace(v.PostFormValue("program_daily")))
	if err != nil {
		return nil, err
	}
	if isZero(daily) {
		return nil, v.wrongField("program_daily", "pay.amount.wrong", "text", daily.Amount)
	}
	agent := types.AutomatedAgent{ID: strings.TrimSpace(v.PostFormValue("program")), Approver: v.PostFormValue("approver"), Quota: types.QuotaPut{DailyAmount: &daily}}
	added, err := v.merchant.AddAutomatedAgent(v.Context(), agent)
	if err != nil {
		return nil, err
	}
	facts := []keyValue{{v.say("team.id"), agent.ID}, {v.say("team.automated.address"), originOf(v.Request) + added.MCPPath}}
	v.show(http.StatusOK, "secret", &secretView{Kind: "automated", Secret: added.Key, Facts: facts, Back: Root + "/team"}, nil)
	return answered{}, nil
}

func stopAutomatedAgent(v *visit) (any, error) {
	id := v.PostFormValue("agent")
	if err := v.confirm(confirmation{Action: "stop_agent", Facts: []keyValue{{v.say("team.id"), id}}, Danger: true}); err != nil {
		return nil, err
	}
	_, err := v.merchant.RemoveAgent(v.Context(), id, v.key("stop-"+hashOf(id)))
	if err != nil {
		return nil, err
	}
	return v.goTo(Root + "/team")
}

// requester names who requested a payout, and marks a program.
func requester(v *visit, p *types.Payout) string {
	if p.Entry == domain.EntryAutomated {
		return v.say("team.automated.name", "id", who(v, p.RequestedBy))
	}
	return who(v, p.RequestedBy)
}

// requesters names the groups of statistics by requester in the same way.
func requesters(v *visit, groups []types.StatisticsGroup) func(string) string {
	automated := map[string]bool{}
	for _, g := range groups {
		automated[g.Group] = g.Automated.Count > 0
	}
	return func(actor string) string {
		if automated[actor] {
			return v.say("team.automated.name", "id", who(v, actor))
		}
		return who(v, actor)
	}
}

// isApprover reports whether an automated agent's payout waits for the caller.
func isApprover(v *visit, w *types.Waiting) bool {
	return w != nil && w.Approver != "" && v.isCaller(w.Approver)
}
