package cases

import (
	"fmt"
	"slices"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/payout/todo"
)

// waitingResend is a payout that awaits approval in place of a disputed one. The answer to the dispute decides it.
type waitingResend struct {
	types.Payout
	By         string
	MayApprove bool
	Over       []shell.RuleBox // why it needs approval, apart from the dispute

	parts.OrderFigures
	Elsewhere []shell.ElsewhereRow
	Rejected  string // see LastRejection
}

// Shown is a digest of what the case's page says about the resend.
func (r *waitingResend) Shown() string {
	var order []string
	if o := r.Order; o != nil {
		paid, _ := display.ShowMoney(o.Paid) // the API wrote it
		order = []string{paid, o.Refunded.Amount, o.Compensated.Amount}
	}
	return shell.HashOf(fmt.Sprintln(r.PayoutNo, r.Waiting.Figures, r.Waiting.RefundOpen, r.MayApprove, order))
}

// addOrder adds what any approver is told about the order.
func (r *waitingResend) addOrder(v *shell.Visit) error {
	order, err := parts.OrderNow(v, r.OrderNo)
	if err != nil {
		return err
	}
	r.OrderFigures = parts.FiguresFor(r.Waiting, order)
	if r.Order != nil {
		r.Elsewhere = parts.ElsewhereRows(v, r.Order.PaidElsewhere)
	}
	r.Rejected, err = parts.LastRejection(v, r.OrderNo)
	return err
}

func isAboutDispute(f types.Failure) bool {
	return f.Rule == string(domain.RuleReplacementAtRisk) && f.Name == "disputed"
}

// addWaitingResend needs the follow-ups.
func (c *caseView) addWaitingResend(v *shell.Visit) error {
	i := slices.IndexFunc(c.Later, func(row parts.RecordRow) bool {
		return row.Status == string(domain.AwaitingApproval) && sharesPromise(&row.Payout, c.PayoutNo)
	})
	if i < 0 || !isAboutArrival(&c.Dispute) || c.PayoutStatus != string(domain.Paid) {
		return nil
	}
	p, err := v.Merchant.Payout(v.Context(), c.Later[i].PayoutNo)
	if err != nil || p.Waiting == nil || p.Waiting.For != "approval" {
		return err
	}
	p.PayeeOrigin = v.UnusualOrigin(p.PayeeOrigin)
	c.Waiting = &waitingResend{Payout: p, By: parts.Requester(v, &p)}
	for _, f := range slices.DeleteFunc(slices.Clone(p.Waiting.Over), isAboutDispute) {
		c.Waiting.Over = append(c.Waiting.Over, v.Rule(&f))
	}
	if err := c.Waiting.addOrder(v); err != nil {
		return err
	}
	asDecider, err := parts.Decider(v, p.PayoutNo).Payout(v.Context(), p.PayoutNo)
	blocked := p.Waiting.RequesterRemoved || len(p.Waiting.BlockedBy) > 0
	c.Waiting.MayApprove = !blocked && asDecider.Waiting != nil && asDecider.Waiting.MayApprove
	return err
}

// findsStranger reports whether an answer says that the disputed payout's account is somebody else's.
func (c *caseView) findsStranger(action string) bool {
	return action == answerStranger || action == answerUphold && c.Kind == domain.DisputeWrongPayee
}

// approves reports whether an answer approves the waiting resend. One that looks like a stranger's account is
// left to the ledger, which cancels it if it is. It needs c.Payout.
func (c *caseView) approves(action string) bool {
	if c.Waiting == nil || !c.Waiting.MayApprove || action == answerDismiss {
		return false
	}
	return !c.findsStranger(action) || c.Waiting.Payee != c.Payout.Payee
}

// restElsewhere is the form that closes a rest as paid outside the ledger.
type restElsewhere struct {
	Records []shell.ElsewhereRow // since the complaint
	Asks    bool                 // for an amount that is not recorded yet
	Amount  string               // what those records leave of the rest, if that is known
	Where   string               // the note of the last of them
}

// newRestElsewhere is nil unless To do lists the case's rest, and its order can have records.
func newRestElsewhere(v *shell.Visit, d *types.Dispute) (*restElsewhere, error) {
	tasks, err := v.ReadTasks(shell.BriefTasks, client.DetailsOf(d.PayoutNo))
	i := slices.IndexFunc(tasks.Tasks, func(t types.Task) bool { return todo.IsRest(&t) && t.ID == d.Dispute })
	if i < 0 || d.OrderNo == "" {
		return nil, err
	}
	rest := tasks.Tasks[i]
	form := &restElsewhere{Records: parts.ElsewhereRows(v, domain.Each(rest.PaidElsewhere)), Asks: rest.PaidElsewhere == nil}
	var left int64
	if rest.Money != nil {
		left = display.MinorOf(types.Sum(*rest.Money))
	}
	for _, record := range domain.Each(rest.PaidElsewhere) {
		left, form.Where = left-display.MinorOf(types.Sum(record.Money)), record.Note
	}
	if left > 0 {
		form.Asks, form.Amount = true, display.Minor(left, domain.Currency(rest.Money.Currency)).Amount
	}
	return form, nil
}

// closeRest records, once it is confirmed, that the rest of an underpaid case will not be paid.
func closeRest(v *shell.Visit, d *types.Dispute) error {
	why := v.Text("close_why")
	if why == "" {
		return v.WrongField("close_why", "unpaid.why.missing")
	}
	c := shell.Confirmation{Action: "close_rest", NoAmount: true, Danger: true, Facts: []display.KeyValue{{Key: v.Say("unpaid.why"), Value: why}}}
	if err := parts.ConfirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	_, err := v.Merchant.CloseUnpaid(v.Context(), []string{d.Dispute}, why, v.Key("close"))
	return err
}

// closeRestElsewhere records the entered amount as paid elsewhere, if there is one, and closes the rest with the order's records.
func closeRestElsewhere(v *shell.Visit, d *types.Dispute) error {
	where := v.Text("where")
	if where == "" {
		return v.WrongField("where", "case.elsewhere.where.missing")
	}
	unrecorded, err := parts.OptionalMoney(v, "unrecorded")
	if err != nil {
		return err
	}
	c := shell.Confirmation{Action: "rest_elsewhere", Amount: unrecorded, NoAmount: unrecorded == nil, Facts: []display.KeyValue{{Key: v.Say("paid_elsewhere.note"), Value: where}}}
	if err := parts.ConfirmPayout(v, d.PayoutNo, c); err != nil {
		return err
	}
	if unrecorded != nil {
		today := v.Console.Now().In(v.Zone).Format(time.DateOnly)
		paid := types.PaidElsewhereRequest{Money: *unrecorded, Note: where, External: importer.ElsewhereReference(d.OrderNo, today, *unrecorded, "")}
		if _, err := v.Merchant.RecordPaidElsewhere(v.Context(), d.OrderNo, paid, v.Key("record")); err != nil {
			return err
		}
	}
	_, err = v.Merchant.CloseAsPaidElsewhere(v.Context(), []string{d.Dispute}, where, v.Key("close"))
	if shell.RejectsField(err, "paid_elsewhere") {
		return v.Wrong("case.elsewhere.short")
	}
	return err
}
