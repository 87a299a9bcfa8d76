package console

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/payout/todo"
	"github.com/amends-ledger/amends/internal/text/explain"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// taskRow is something that waits.
type taskRow struct {
	types.Task
	What, Why    string
	Href         string
	Since, Until *moment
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
	Less      string // see payLessAddress
	Over      []ruleBox
	Check     string   // see approversCheck
	Typed     []string // see typedOrderLines
	Shown     string   // digest of Over
	Rejection string   // see lastRejection
	Closings  []string // see addClosings
	Elsewhere []elsewhereRow

	elsewhereSum types.Money

	Pictures []attachmentRow
	Payout   *types.Payout // for what its approver should know about the account

	namesAccount bool // its account is not the order's
}

// pin makes the row's links name its merchant, which may not be the page's. A payout's number names it already.
func (r *taskRow) pin(merchant string) {
	for _, address := range []*string{&r.Href, &r.Again, &r.FollowUp, &r.Less} {
		if *address != "" {
			*address = withMerchant(*address, merchant)
		}
	}
}

// Page is where the row's title leads.
func (r taskRow) Page() string {
	if r.Kind == todo.Review {
		return payoutAddress(r.PayoutNo)
	}
	return r.Href
}

// OrderShown is a digest of what an approval's row says about its order.
func (r taskRow) OrderShown() string {
	return hashOf(fmt.Sprintln(amountOf(r.OrderTotal), amountOf(r.OrderRefunded), amountOf(r.OtherPayouts), r.RefundOpen))
}

// Marked reports whether a review has a warning. An account that the order lacks is none, because
// that is what reviews are for.
func (r taskRow) Marked() bool {
	changed := r.EarlierMoney != nil || r.EarlierPayee != ""
	recurs := r.SameAccount+r.SameHolder+r.OtherOrders > 0 || r.SameAmount != "" || r.SameExternal != "" || len(r.Elsewhere) > 0
	return r.Why != "" || r.Detail != "" || changed || recurs || r.PayeeOrigin == string(domain.PayeeReplaced)
}

func newTaskRow(v *visit, t types.Task) taskRow {
	namesAccount := t.PayeeOrigin != "" && t.PayeeOrigin != string(domain.PayeeOfOrder)
	t.PayeeOrigin = v.unusualOrigin(t.PayeeOrigin)
	t.Money = cmp.Or(t.Due, t.Money)
	row := taskRow{Task: t, What: v.say("todo." + t.Kind), Since: v.at(t.Since), Until: v.at(t.Until), Age: age(v, t.Since), Tone: "wait", namesAccount: namesAccount}
	if t.By != "" {
		row.By = who(v, t.By)
	}
	if t.PayoutNo != "" {
		row.Href = payoutAddress(t.PayoutNo)
	}
	if next := "todo.next." + t.Kind; t.Yours && hasText(next) {
		row.Next = v.say(next)
	}
	if t.Replaceable != "" && t.AllowanceLeft == nil && t.OrderNo != "" && v.open(&payPage) {
		row.Again = payAgainAddress(t.OrderNo, t.PayoutNo)
	}
	row.Elsewhere = elsewhereRows(v, domain.Each(t.PaidElsewhere))
	if t.PaidElsewhere != nil {
		row.elsewhereSum = sumAmounts(v, amountsOf(t.PaidElsewhere))
	}
	row.Typed = typedOrderLines(v, &t, domain.Each(t.Over))
	row.describe(v)
	if t.RequesterRemoved {
		row.Why, row.Next = v.say("todo.removed"), ""
		row.Cancel = v.caller.Role == string(domain.RoleOwner) || v.owner != nil
		row.TakeOver = row.Cancel && t.OrderNo != "" && v.open(&payPage)
	}
	if t.Simulated {
		row.What, row.Why = v.say("record.voided.mark"), v.say("todo.simulated")
	}
	if t.Unpaid {
		row.Tone, row.MayClose = "bad", mayClose(v, t.By)
	}
	if todo.IsRest(&t) {
		row.describeRest(v)
	}
	return row
}

// describeRest leads to the case, unless the person cannot open it.
func (r *taskRow) describeRest(v *visit) {
	r.What, r.Next, r.MayClose = v.say("todo.dispute.rest"), v.say("todo.next.dispute"), mayCloseRest(v)
	r.FollowUp = followUpForm(v, r.OrderNo, r.ID, r.Reason, r.Money)
	switch {
	case !v.can("get-dispute"):
		r.Href, r.Next = payoutAddress(r.PayoutNo), ""
	case r.MayClose && r.Elsewhere != nil:
		r.Href, r.Next = r.Href+"#rest-elsewhere", v.say("confirm.rest_elsewhere")
	}
}

// Debt is the number by which the row is closed.
func (r taskRow) Debt() string { return cmp.Or(r.ID, r.PayoutNo) }

// describe adds what depends on the kind of task.
func (r *taskRow) describe(v *visit) {
	switch r.Kind {
	case todo.Approval:
		over := domain.Each(r.Task.Over)
		r.Decide, r.Shown = r.Yours && v.can("approve-payout"), r.Figures
		if r.Blocked {
			r.Why = v.say("todo.approval.blocked")
		} else if !hasTypedOrder(over) || r.TypedOrder != nil { // the owner cannot request a payout on an unknown order
			r.Less = payLessAddress(v, r.OrderNo, r.PayoutNo)
		}
		r.Check = approversCheck(v, over)
		for _, f := range over {
			r.Over = append(r.Over, v.rule(&f))
		}
	case todo.Claim, todo.Customer:
		if r.Detail == "revoked" {
			r.What, r.Why = v.say("todo.claim.revoked"), v.say("todo.claim.revoked.why")
		} else if r.Yours {
			r.What = v.say("todo." + r.Kind + ".send")
		}
	case todo.Replacement:
		r.Href, r.Why = payoutAddress(r.Replaces), v.say("todo.replacement.why", "payout", r.Replaces)
	case todo.Break:
		r.Href = Root + "/finance?open=" + url.QueryEscape(r.ID) + "#opened"
		r.Why, r.Tone = v.label(explain.BreakKind, r.Detail), "bad"
		r.Next = cmp.Or(r.Next, v.say("todo.next.view"))
	case todo.BankReturn:
		r.Href = financePath(v.c.now().In(v.zone).Format(time.DateOnly))
		r.Why, r.Tone = v.say("todo.bank_return.why"), "bad"
	case todo.Finding:
		r.Href, r.Why, r.Tone = Root+findingsPath, r.Detail, "bad"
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
		r.Href = todoAddress + "#review"
		if r.TypedOrder == nil && hasText("todo.review."+r.Detail) {
			r.Why = v.say("todo.review." + r.Detail)
		}
	case todo.Approved:
		r.Tone = "good"
		if r.Status == string(domain.Paid) {
			r.What, r.Next = v.say("todo.approved.paid"), v.say("todo.next.tell")
		}
	case todo.Expired:
		r.Tone = "bad"
		if hasText("todo.expired." + r.Detail) {
			r.Why = v.say("todo.expired." + r.Detail)
		}
		if rule := stoppingRule(v, r.StoppedBy); rule != "" {
			r.Why = v.say("todo.stopped", "rule", rule)
		}
	case todo.Refund:
		refunded, _ := showMoney(r.Money) // the API wrote both
		compensated, _ := showMoney(r.Compensated)
		r.Why = v.say("todo.refund.why", "refunded", refunded, "compensated", compensated)
		r.Href, r.Dismiss = Root+"/orders/"+escape(r.OrderNo), v.can("review-payouts")
	case todo.Unknown, todo.Dispute:
		r.Tone = "bad"
		r.Overdue = r.Task.Until != nil && r.Task.Until.Before(v.c.now())
		if r.OpenedBy != "" {
			r.Why = v.say("todo.dispute.by", "who", who(v, r.OpenedBy))
		}
		if r.DisputeKind != "" {
			r.What = v.say("todo.dispute.kind", "kind", v.label(explain.DisputeKind, r.DisputeKind))
		}
		if r.Complaint != "" {
			r.Why = v.say("todo.dispute.complaint", "text", r.Complaint)
		}
		if r.Detail == "unsettled" {
			r.What = v.say("todo.dispute.unsettled")
		}
		if r.ID != "" {
			r.Href = caseAddress(r.ID)
		}
	case todo.Agreement:
		r.Href, r.Why, r.Tone = Root+"/service", v.say("todo.agreement.why"), "bad"
	case todo.Phone:
		r.Href, r.Why, r.Tone = Root+"/team#own-phone", v.say("todo.phone.why"), "bad"
	case todo.Arrears, todo.Owed, todo.LowBalance:
		r.Href, r.Tone = Root+"/wallet", "bad"
	case todo.EmptyWallet:
		if v.open(&payPage) {
			r.Again = payAgainAddress(r.OrderNo, r.PayoutNo)
		}
	case unpaidQueue:
		r.Tone = "bad"
	}
}

// describeLowered says what became of the smaller payout that the owner requested instead.
func (r *taskRow) describeLowered(v *visit) {
	money, _ := showMoney(r.LoweredTo) // the API wrote it
	r.Href, r.Why, r.Money = payoutAddress(r.LoweredPayout), "", r.LoweredTo
	switch {
	case r.LoweredStatus == string(domain.Paid):
		r.What, r.Tone = v.say("todo.lowered.paid", "money", money), "good"
		r.Next = v.say("todo.next.tell")
	case slices.Contains(openStates(), r.LoweredStatus):
		r.What, r.Tone = v.say("todo.lowered", "money", money), "wait"
	default:
		r.What, r.Tone = v.say("todo.lowered.unpaid", "money", money), "bad"
	}
}

// declinedWhy is a person's reason, or the rule that ended the payout.
func declinedWhy(v *visit, t *types.Task) string {
	if t.DecidedBy != "" {
		return v.say("todo."+t.Kind+".by", "who", who(v, t.DecidedBy), "why", t.Detail)
	}
	if key := texts.Cancellation(t.Detail); key != "" {
		return v.say(key)
	}
	return cmp.Or(stoppingRule(v, t.Detail), t.Detail)
}

// age says roughly how long ago a time was; "" for nil.
func age(v *visit, since *time.Time) string {
	if since == nil {
		return ""
	}
	const day = 24 * time.Hour
	switch d := v.c.now().Sub(*since); {
	case d < time.Minute:
		return v.say("todo.age.now")
	case d < time.Hour:
		return v.say("todo.age.minutes", "n", int(d/time.Minute))
	case d < 2*day:
		return v.say("todo.age.hours", "n", int(d/time.Hour))
	default:
		return v.say("todo.age.days", "n", int(d/day))
	}
}
