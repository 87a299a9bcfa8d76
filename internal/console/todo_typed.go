package console

import "github.com/amends-ledger/amends/api/types"

// typedOrderLines say how a typed order compares with the uploaded one, or that the approver has to look it up.
func typedOrderLines(v *visit, t *types.Task, over []types.Failure) (lines []string) {
	check := t.TypedOrder
	switch {
	case check == nil && hasTypedOrder(over):
		return []string{v.say("advice.ORDER_TYPED")}
	case check == nil:
		return nil
	case check.Agrees:
		return []string{v.say("todo.typed.agrees")}
	}
	switch check.OtherCustomer {
	case "":
	case t.Customer: // their masks hide the difference
		lines = append(lines, v.say("todo.typed.hidden"))
	default:
		lines = append(lines, v.say("todo.typed.customer", "typed", customerText(v.lang, t.Customer), "uploaded", customerText(v.lang, check.OtherCustomer)))
	}
	if check.TypedTotal != check.UploadedTotal {
		typed, _ := showMoney(check.TypedTotal) // the API wrote both
		uploaded, _ := showMoney(check.UploadedTotal)
		lines = append(lines, v.say("todo.typed.total", "typed", typed, "uploaded", uploaded))
	}
	if lines == nil && !check.Stopped { // a stopped one says why it is blocked
		lines = append(lines, v.say("todo.typed.nameless"))
	}
	return lines
}
