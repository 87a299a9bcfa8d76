package console

import (
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
)

// actOnRecord runs the action of the pressed button and returns the position of its result.
func (v *visit) actOnRecord(no string) (int64, error) {
	switch v.action() {
	case "dispute":
		answer, err := v.merchant.OpenDispute(v.Context(), no, strings.TrimSpace(v.PostFormValue("why")), v.key(""))
		return answer.Position, err
	case "uphold":
		return v.resolveDispute(no, domain.DisputeUpheld)
	case "dismiss":
		return v.resolveDispute(no, domain.DisputeDismissed)
	case "paid", "failed", "returned":
		c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("record.evidence", "evidence")}, Danger: v.action() != "paid"}
		if err := v.confirmPayout(no, c); err != nil {
			return 0, err
		}
		answer, err := v.merchant.ResolvePayout(v.Context(), no, types.Outcome{Outcome: v.action(), Evidence: strings.TrimSpace(v.PostFormValue("evidence"))}, v.key(""))
		return answer.Position, err
	}
	return 0, v.wrong("problem.action")
}

func (v *visit) resolveDispute(no, outcome string) (int64, error) {
	end := types.DisputeResolve{Outcome: outcome, Why: strings.TrimSpace(v.PostFormValue("why"))}
	c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("record.outcome.why", "why")}}
	if text := strings.TrimSpace(v.PostFormValue("recovered")); text != "" {
		if outcome != domain.DisputeUpheld {
			return 0, v.wrongField("recovered", "record.recovered.dismissed")
		}
		amount, err := v.money(text)
		if err != nil {
			return 0, err
		}
		end.Recovered, c.Action, c.Amount = &amount, "recover", &amount
	}
	if err := v.confirmPayout(no, c); err != nil {
		return 0, err
	}
	answer, err := v.merchant.ResolveDispute(v.Context(), no, v.PostFormValue("dispute"), end, v.key(""))
	return answer.Position, err
}
