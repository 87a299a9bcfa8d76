package console

import "github.com/amends-ledger/amends/api/types"

// TypedOrderLines say how a typed order compares with the uploaded one, or that the approver has to look it up.
func TypedOrderLines(v *Visit, t *types.Task, over []types.Failure) (lines []string) {
	check := t.TypedOrder
	switch {
	case check == nil && hasTypedOrder(over):
		return []string{v.Say("advice.ORDER_TYPED")}
	case check == nil:
		return nil
	case check.Agrees:
		return []string{v.Say("todo.typed.agrees")}
	}
	switch check.OtherCustomer {
	case "":
	case t.Customer: // their masks hide the difference
		lines = append(lines, v.Say("todo.typed.hidden"))
	default:
		lines = append(lines, v.Say("todo.typed.customer", "typed", CustomerText(v.Lang, t.Customer), "uploaded", CustomerText(v.Lang, check.OtherCustomer)))
	}
	if check.TypedTotal != check.UploadedTotal {
		typed, _ := ShowMoney(check.TypedTotal) // the API wrote both
		uploaded, _ := ShowMoney(check.UploadedTotal)
		lines = append(lines, v.Say("todo.typed.total", "typed", typed, "uploaded", uploaded))
	}
	if lines == nil && !check.Stopped { // a stopped one says why it is blocked
		lines = append(lines, v.Say("todo.typed.nameless"))
	}
	return lines
}
