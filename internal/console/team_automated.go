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
func approvers(v *Visit, agents []types.Agent) []string {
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
func addAutomatedAgent(v *Visit) (any, error) {
	daily, err := Money(v, strings.TrimSpace(v.PostFormValue("program_daily")))
	if err != nil {
		return nil, err
	}
	if IsZero(daily) {
		return nil, v.WrongField("program_daily", "pay.amount.wrong", "text", daily.Amount)
	}
	agent := types.AutomatedAgent{ID: strings.TrimSpace(v.PostFormValue("program")), Approver: v.PostFormValue("approver"), Quota: types.QuotaPut{DailyAmount: &daily}}
	added, err := v.Merchant.AddAutomatedAgent(v.Context(), agent)
	if err != nil {
		return nil, err
	}
	facts := []KeyValue{{Key: v.Say("team.id"), Value: agent.ID}, {Key: v.Say("team.automated.address"), Value: OriginOf(v.Request) + added.MCPPath}}
	v.Show(http.StatusOK, "secret", &SecretView{Kind: "automated", Secret: added.Key, Facts: facts, Back: Root + "/team"}, nil)
	return Answered{}, nil
}

func stopAutomatedAgent(v *Visit) (any, error) {
	id := v.PostFormValue("agent")
	if err := v.Confirm(Confirmation{Action: "stop_agent", Facts: []KeyValue{{Key: v.Say("team.id"), Value: id}}, Danger: true}); err != nil {
		return nil, err
	}
	_, err := v.Merchant.RemoveAgent(v.Context(), id, v.Key("stop-"+HashOf(id)))
	if err != nil {
		return nil, err
	}
	return v.GoTo(Root + "/team")
}

// Requester names who requested a payout, and marks a program.
func Requester(v *Visit, p *types.Payout) string {
	if p.Entry == domain.EntryAutomated {
		return v.Say("team.automated.name", "id", Who(v, p.RequestedBy))
	}
	return Who(v, p.RequestedBy)
}

// requesters names the groups of statistics by requester in the same way.
func requesters(v *Visit, groups []types.StatisticsGroup) func(string) string {
	automated := map[string]bool{}
	for _, g := range groups {
		automated[g.Group] = g.Automated.Count > 0
	}
	return func(actor string) string {
		if automated[actor] {
			return v.Say("team.automated.name", "id", Who(v, actor))
		}
		return Who(v, actor)
	}
}

// IsApprover reports whether an automated agent's payout waits for the caller.
func IsApprover(v *Visit, w *types.Waiting) bool {
	return w != nil && w.Approver != "" && v.IsCaller(w.Approver)
}
