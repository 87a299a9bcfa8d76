package parts

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// OtherPayoutsShown is nil if the listed records are all that the order has had, so that To do does not repeat them.
func (r TaskRow) OtherPayoutsShown() *types.Money {
	if r.OtherPayouts != nil && *r.OtherPayouts == r.elsewhereSum {
		return nil
	}
	return r.OtherPayouts
}

// Tick is the value of a row's box in a batch. It changes with anything that the row says.
func (r TaskRow) Tick() string { return r.PayoutNo + " " + r.Figures + " " + r.OrderShown() }

// TaskRow is something that waits.
type TaskRow struct {
	types.Task
	What, Why    string
	Href         string
	Since, Until *shell.Moment
	Age          string
	By           string
	Tone         string
	Overdue      bool // a case that is past its deadline

	Next     string // the label of a button that opens Href
	Again    string // address of the Pay form that replaces the payout
	FollowUp string // address of the Pay form for a rest
	MayClose bool   // as not to be paid
	Close    bool   // the row has the form that ends a finding
	Dismiss  bool   // the row has the button that ends a refund's reminder
	Cancel   bool   // the row has the button that ends a removed agent's request
	TakeOver bool   // and the one that requests it again

	Decide    bool   // the row has Reject, and Approve unless it is blocked
	Less      string // see PayLessAddress
	Over      []shell.RuleBox
	Check     string   // see approversCheck
	Typed     []string // see TypedOrderLines
	Shown     string   // digest of Over
	Rejection string   // see LastRejection
	Closings  []string // see addClosings
	Elsewhere []shell.ElsewhereRow

	elsewhereSum types.Money

	Pictures []attachmentRow
	Payout   *types.Payout // for what its approver should know about the account

	NamesAccount bool // its account is not the order's
}

// Pin makes the row's links name its merchant, which may not be the page's. A payout's number names it already.
func (r *TaskRow) Pin(merchant string) {
	for _, address := range []*string{&r.Href, &r.Again, &r.FollowUp, &r.Less} {
		if *address != "" {
			*address = shell.WithMerchant(*address, merchant)
		}
	}
}

// Page is where the row's title leads.
func (r TaskRow) Page() string {
	if r.Kind == todo.Review {
		return shell.PayoutAddress(r.PayoutNo)
	}
	return r.Href
}

// OrderShown is a digest of what an approval's row says about its order.
func (r TaskRow) OrderShown() string {
	return shell.HashOf(fmt.Sprintln(display.AmountOf(r.OrderTotal), display.AmountOf(r.OrderRefunded), display.AmountOf(r.OtherPayouts), r.RefundOpen))
}

// Marked reports whether a review has a warning. An account that the order lacks is none, because
// that is what reviews are for.
func (r TaskRow) Marked() bool {
	changed := r.EarlierMoney != nil || r.EarlierPayee != ""
	recurs := r.SameAccount+r.SameHolder+r.OtherOrders > 0 || r.SameAmount != "" || r.SameExternal != "" || len(r.Elsewhere) > 0
	return r.Why != "" || r.Detail != "" || changed || recurs || r.PayeeOrigin == string(domain.PayeeReplaced)
}

// NewTaskRow describes a task for a list.
func NewTaskRow(v *shell.Visit, t types.Task) TaskRow {
	namesAccount := t.PayeeOrigin != "" && t.PayeeOrigin != string(domain.PayeeOfOrder)
	t.PayeeOrigin = v.UnusualOrigin(t.PayeeOrigin)
	t.Money = cmp.Or(t.Due, t.Money)
	row := TaskRow{Task: t, What: v.Say("todo." + t.Kind), Since: v.At(t.Since), Until: v.At(t.Until), Age: age(v, t.Since), Tone: "wait", NamesAccount: namesAccount}
	if t.By != "" {
		row.By = Who(v, t.By)
	}
	if t.PayoutNo != "" {
		row.Href = shell.PayoutAddress(t.PayoutNo)
	}
	if next := "todo.next." + t.Kind; t.Yours && display.HasText(next) {
		row.Next = v.Say(next)
	}
	if t.Replaceable != "" && t.AllowanceLeft == nil && t.OrderNo != "" && v.Open(&shell.PayPage) {
		row.Again = PayAgainAddress(t.OrderNo, t.PayoutNo)
	}
	row.Elsewhere = ElsewhereRows(v, domain.Each(t.PaidElsewhere))
	if t.PaidElsewhere != nil {
		row.elsewhereSum = SumAmounts(v, amountsOf(t.PaidElsewhere))
	}
	row.Typed = TypedOrderLines(v, &t, domain.Each(t.Over))
	row.describe(v)
	if t.RequesterRemoved {
		row.Why, row.Next = v.Say("todo.removed"), ""
		row.Cancel = v.Caller.Role == string(domain.RoleOwner) || v.Owner != nil
		row.TakeOver = row.Cancel && t.OrderNo != "" && v.Open(&shell.PayPage)
	}
	if t.Simulated {
		row.What, row.Why = v.Say("record.voided.mark"), v.Say("todo.simulated")
	}
	if t.Unpaid {
		row.Tone, row.MayClose = "bad", MayClose(v, t.By)
	}
	if todo.IsRest(&t) {
		row.describeRest(v)
	}
	return row
}

// describeRest leads to the case, unless the person cannot open it.
func (r *TaskRow) describeRest(v *shell.Visit) {
	r.What, r.Next, r.MayClose = v.Say("todo.dispute.rest"), v.Say("todo.next.dispute"), MayCloseRest(v)
	r.FollowUp = FollowUpForm(v, r.OrderNo, r.ID, r.Reason, r.Money)
	switch {
	case !v.Can("get-dispute"):
		r.Href, r.Next = shell.PayoutAddress(r.PayoutNo), ""
	case r.MayClose && r.Elsewhere != nil:
		r.Href, r.Next = r.Href+"#rest-elsewhere", v.Say("confirm.rest_elsewhere")
	}
}

// Debt is the number by which the row is closed.
func (r TaskRow) Debt() string { return cmp.Or(r.ID, r.PayoutNo) }

// describe adds what depends on the kind of task.
func (r *TaskRow) describe(v *shell.Visit) {
	switch r.Kind {
	case todo.Approval:
		over := domain.Each(r.Task.Over)
		r.Decide, r.Shown = r.Yours && v.Can("approve-payout"), r.Figures
		if r.Blocked {
			r.Why = v.Say("todo.approval.blocked")
		} else if !hasTypedOrder(over) || r.TypedOrder != nil { // the owner cannot request a payout on an unknown order
			r.Less = PayLessAddress(v, r.OrderNo, r.PayoutNo)
		}
		r.Check = approversCheck(v, over)
		for _, f := range over {
			r.Over = append(r.Over, v.Rule(&f))
		}
	case todo.Claim, todo.Customer:
		if r.Detail == "revoked" {
			r.What, r.Why = v.Say("todo.claim.revoked"), v.Say("todo.claim.revoked.why")
		} else if r.Yours {
			r.What = v.Say("todo." + r.Kind + ".send")
		}
	case todo.Replacement:
		r.Href, r.Why = shell.PayoutAddress(r.Replaces), v.Say("todo.replacement.why", "payout", r.Replaces)
	case todo.Break:
		r.Href = shell.Root + "/finance?open=" + url.QueryEscape(r.ID) + "#opened"
		r.Why, r.Tone = v.Label(explain.BreakKind, r.Detail), "bad"
		r.Next = cmp.Or(r.Next, v.Say("todo.next.view"))
	case todo.BankReturn:
		r.Href = FinancePath(v.Console.Now().In(v.Zone).Format(time.DateOnly))
		r.Why, r.Tone = v.Say("todo.bank_return.why"), "bad"
	case todo.Finding:
		r.Href, r.Why, r.Tone = shell.Root+shell.FindingsPath, r.Detail, "bad"
		r.Close = r.Yours
	case todo.Failed, todo.Returned, todo.Refused:
		r.Why, r.Tone = failure(v, r.Detail, r.ProviderError), "bad"
	case todo.Rejected, todo.Cancelled:
		r.Why, r.Tone = declinedWhy(v, &r.Task), "bad"
		if r.LoweredTo != nil {
			r.describeLowered(v)
		}
	case todo.Dismissed, todo.Upheld:
		r.Why = r.Detail
	case todo.Review:
		r.Href = shell.TodoAddress + "#review"
		if r.TypedOrder == nil && display.HasText("todo.review."+r.Detail) {
			r.Why = v.Say("todo.review." + r.Detail)
		}
	case todo.Approved:
		r.Tone = "good"
		if r.Status == string(domain.Paid) {
			r.What, r.Next = v.Say("todo.approved.paid"), v.Say("todo.next.tell")
		}
	case todo.Expired:
		r.Tone = "bad"
		if display.HasText("todo.expired." + r.Detail) {
			r.Why = v.Say("todo.expired." + r.Detail)
		}
		if rule := stoppingRule(v, r.StoppedBy); rule != "" {
			r.Why = v.Say("todo.stopped", "rule", rule)
		}
	case todo.Refund:
		refunded, _ := display.ShowMoney(r.Money) // the API wrote both
		compensated, _ := display.ShowMoney(r.Compensated)
		r.Why = v.Say("todo.refund.why", "refunded", refunded, "compensated", compensated)
		r.Href, r.Dismiss = shell.Root+"/orders/"+display.Escape(r.OrderNo), v.Can("review-payouts")
	case todo.Unknown, todo.Dispute:
		r.Tone = "bad"
		r.Overdue = r.Task.Until != nil && r.Task.Until.Before(v.Console.Now())
		if r.OpenedBy != "" {
			r.Why = v.Say("todo.dispute.by", "who", Who(v, r.OpenedBy))
		}
		if r.DisputeKind != "" {
			r.What = v.Say("todo.dispute.kind", "kind", v.Label(explain.DisputeKind, r.DisputeKind))
		}
		if r.Complaint != "" {
			r.Why = v.Say("todo.dispute.complaint", "text", r.Complaint)
		}
		if r.Detail == "unsettled" {
			r.What = v.Say("todo.dispute.unsettled")
		}
		if r.ID != "" {
			r.Href = CaseAddress(r.ID)
		}
	case todo.Agreement:
		r.Href, r.Why, r.Tone = shell.Root+"/service", v.Say("todo.agreement.why"), "bad"
	case todo.Phone:
		r.Href, r.Why, r.Tone = shell.Root+"/team#own-phone", v.Say("todo.phone.why"), "bad"
	case todo.Arrears, todo.Owed, todo.LowBalance:
		r.Href, r.Tone = shell.Root+"/wallet", "bad"
	case todo.EmptyWallet:
		if v.Open(&shell.PayPage) {
			r.Again = PayAgainAddress(r.OrderNo, r.PayoutNo)
		}
	case unpaidQueue:
		r.Tone = "bad"
	}
}

// describeLowered says what became of the smaller payout that the owner requested instead.
func (r *TaskRow) describeLowered(v *shell.Visit) {
	money, _ := display.ShowMoney(r.LoweredTo) // the API wrote it
	r.Href, r.Why, r.Money = shell.PayoutAddress(r.LoweredPayout), "", r.LoweredTo
	switch {
	case r.LoweredStatus == string(domain.Paid):
		r.What, r.Tone = v.Say("todo.lowered.paid", "money", money), "good"
		r.Next = v.Say("todo.next.tell")
	case slices.Contains(OpenStates(), r.LoweredStatus):
		r.What, r.Tone = v.Say("todo.lowered", "money", money), "wait"
	default:
		r.What, r.Tone = v.Say("todo.lowered.unpaid", "money", money), "bad"
	}
}

// declinedWhy is a person's reason, or the rule that ended the payout.
func declinedWhy(v *shell.Visit, t *types.Task) string {
	if t.DecidedBy != "" {
		return v.Say("todo."+t.Kind+".by", "who", Who(v, t.DecidedBy), "why", t.Detail)
	}
	if key := texts.Cancellation(t.Detail); key != "" {
		return v.Say(key)
	}
	return cmp.Or(stoppingRule(v, t.Detail), t.Detail)
}

// age says roughly how long ago a time was; "" for nil.
func age(v *shell.Visit, since *time.Time) string {
	if since == nil {
		return ""
	}
	const day = 24 * time.Hour
	switch d := v.Console.Now().Sub(*since); {
	case d < time.Minute:
		return v.Say("todo.age.now")
	case d < time.Hour:
		return v.Say("todo.age.minutes", "n", int(d/time.Minute))
	case d < 2*day:
		return v.Say("todo.age.hours", "n", int(d/time.Hour))
	default:
		return v.Say("todo.age.days", "n", int(d/day))
	}
}
