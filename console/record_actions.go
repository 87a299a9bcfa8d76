package console

import "github.com/amends-ledger/amends/api/types"

// actOnRecord runs the action of the pressed button.
func (v *visit) actOnRecord(no string) (any, error) {
	switch v.action() {
	case "dispute":
		return v.openCase(no)
	case "attach", "receipt":
		return v.actOnAttachments(no, "")
	}
	c := confirmation{Action: v.action(), Facts: []keyValue{v.entered("record.evidence", "evidence")}, Danger: v.action() != "paid"}
	if err := v.confirmPayout(no, c); err != nil {
		return nil, err
	}
	answer, err := v.merchant.ResolvePayout(v.Context(), no, types.Outcome{Outcome: v.action(), Evidence: v.text("evidence")}, v.key(""))
	if err != nil {
		return nil, err
	}
	return v.goTo(v.URL.Path, answer.Position)
}
