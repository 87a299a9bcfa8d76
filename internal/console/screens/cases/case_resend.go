package cases

import (
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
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
