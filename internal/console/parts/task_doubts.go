package parts

import (
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

// The doubts that make a row of To do stand out, as the keys of their headings. They change no decision.
const (
	doubtTwice  = "todo.doubt.twice"
	doubtPerson = "todo.doubt.person"
	doubtOrder  = "todo.doubt.order"
	doubtRefund = "todo.doubt.refund"
)

// doubtOf is "" for a routine reason to ask for approval.
func doubtOf(f types.Failure) string {
	switch domain.Rule(f.Rule) {
	case domain.RuleDuplicateSuspected, domain.RuleReplacementAtRisk:
		return doubtTwice
	case domain.RulePayeeDisputed, domain.RulePayeeLimitExceeded:
		return doubtPerson
	case domain.RulePayeeNotOnOrder:
		if f.Name == string(domain.PayeeReplaced) || f.Name == "seen_by_former_agent" {
			return doubtPerson
		}
	}
	return ""
}

// Doubts are the headings of a row that may pay twice, pay the wrong person, or rest on a false order.
func (r TaskRow) Doubts() (all []string) {
	if r.OtherPayout != "" || r.asksAbout(doubtTwice, r.mayPayTwice()) {
		all = append(all, doubtTwice)
	}
	if r.asksAbout(doubtRefund, r.Kind == todo.Approval && r.Compensated != nil) {
		all = append(all, doubtRefund)
	}
	if r.asksAbout(doubtPerson, r.mayPayStranger()) {
		all = append(all, doubtPerson)
	}
	if r.asksAbout(doubtOrder, r.isContradicted()) {
		all = append(all, doubtOrder)
	}
	return all
}

// asksAbout reports whether the person has to settle a doubt, which a rule or another sign has raised.
func (r TaskRow) asksAbout(doubt string, hasSign bool) bool {
	raised := hasSign || slices.ContainsFunc(domain.Each(r.Task.Over), func(f types.Failure) bool { return doubtOf(f) == doubt })
	decides := r.Yours || r.Kind == todo.EmptyWallet
	return decides && raised
}

func (r TaskRow) mayPayTwice() bool {
	onTop := r.OtherPayouts != nil && r.AdditionalTo != nil && !r.Upheld
	sameAgain := r.OtherPayouts != nil && display.AmountOf(r.OtherPayouts) == display.AmountOf(r.Money)
	repeats := onTop || sameAgain || r.SameAmount != "" || r.SameExternal != "" || r.Resend != ""
	mayBeSettled := r.PaidLater != "" || len(r.Elsewhere)+len(r.Closings) > 0
	mayHaveArrived := r.Again != "" && r.Replaceable == "at_risk"
	return repeats || mayBeSettled || mayHaveArrived
}

func (r TaskRow) mayPayStranger() bool {
	collectedBefore := r.Payout != nil && r.Payout.Waiting != nil && r.Payout.Waiting.OtherCustomers > 0
	// One namesake is common. In a batch, though, nobody has seen each customer give their account.
	sharesHolder := r.SameHolder > 1 || r.SameHolder > 0 && r.Batch != ""
	collects := collectedBefore || r.SameAccount+r.OtherOrders > 0 || sharesHolder
	otherCustomer := r.TypedOrder != nil && r.TypedOrder.OtherCustomer != ""
	return collects || otherCustomer || r.EarlierPayee != "" || r.PayeeOrigin == string(domain.PayeeReplaced)
}

// isContradicted reports whether the upload has another total than a typed order, or a state that allows no payout.
func (r TaskRow) isContradicted() bool {
	if check := r.TypedOrder; check != nil {
		return check.Stopped || check.TypedTotal != check.UploadedTotal
	}
	return r.Kind == todo.Review && r.Detail == string(domain.TypedStopped)
}

// approvalReasons say why an approval is needed.
type approvalReasons struct{ Doubts, Routine []string }

// Reasons leave out a typed order, which has its own line.
func (r TaskRow) Reasons() (all approvalReasons) {
	for i, f := range domain.Each(r.Task.Over) {
		switch {
		case doubtOf(f) != "":
			all.Doubts = append(all.Doubts, r.Over[i].What)
		case f.Rule != string(domain.RuleOrderTyped):
			all.Routine = append(all.Routine, r.Over[i].What)
		}
	}
	return all
}

// TypedOrderLines say how a typed order compares with the uploaded one, or that the approver has to look it up.
func TypedOrderLines(v *shell.Visit, t *types.Task, over []types.Failure) (lines []string) {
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
		lines = append(lines, v.Say("todo.typed.customer", "typed", display.CustomerText(v.Lang, t.Customer), "uploaded", display.CustomerText(v.Lang, check.OtherCustomer)))
	}
	if check.TypedTotal != check.UploadedTotal {
		typed, _ := display.ShowMoney(check.TypedTotal) // the API wrote both
		uploaded, _ := display.ShowMoney(check.UploadedTotal)
		lines = append(lines, v.Say("todo.typed.total", "typed", typed, "uploaded", uploaded))
	}
	if lines == nil && !check.Stopped { // a stopped one says why it is blocked
		lines = append(lines, v.Say("todo.typed.nameless"))
	}
	return lines
}
