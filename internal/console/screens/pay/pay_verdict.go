package pay

import (
	"encoding/json"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// verdict is what would become of a request.
type verdict struct {
	Status string
	Claim  bool              // it would wait for the customer's claim
	Limits []shell.RuleBox   // limits for which it needs approval
	No     *shell.ProblemBox // why it would be refused

	OtherCustomers int // who were paid at its account: it may be the previous customer's, pasted again

	types.Clearance
	Unsent *types.Unsent // why its code would not come
	Retry  *shell.Moment // when one can
}

// Button names the message that says what the form's button will do.
func (p *payView) Button() string {
	switch {
	case p.Judged == nil:
	case p.Judged.Status == string(domain.AwaitingApproval), p.Judged.AfterCode == "approval":
		return "pay.go.approval"
	case p.Judged.Status == string(domain.Authorized) && !p.Judged.Claim:
		return "pay.menu"
	}
	return "pay.go"
}

// judge asks what would become of a request, and records nothing.
func (p *payView) judge(v *shell.Visit, q types.PayoutRequest) error {
	defer p.hideShortRange()
	answer, err := v.Merchant.CheckPayout(v.Context(), q, client.WithRange())
	if client.IsRefusal(err) {
		p.askAbout(v, err)
		p.Judged = &verdict{No: v.Problem(p.explainResend(v, err))}
		p.Room.Most, p.Room.Freely = nil, nil // the order's figures do not hold for this request
		p.Room.setRange(rangeBelow(v, q, err))
		return nil
	}
	if err != nil {
		return err
	}
	p.Judged = verdictOf(v, &q, &answer)
	p.Room.setRange(answer.Range)
	return nil
}

// rangeBelow returns the range of a request that was refused for its amount alone, or nil.
func rangeBelow(v *shell.Visit, q types.PayoutRequest, refusal error) *types.AmountRange {
	refused, ok := errors.AsType[*types.Problem](refusal)
	if !ok || refused.Largest == nil {
		return nil
	}
	q.Money = *refused.Largest
	answer, _ := v.Merchant.CheckPayout(v.Context(), q, client.WithRange()) // without it, the order's figures stay
	return answer.Range
}

func verdictOf(v *shell.Visit, q *types.PayoutRequest, answer *types.PayoutReceipt) *verdict {
	out := &verdict{Status: answer.Status, Claim: opensClaim(answer), Unsent: answer.Unsent, OtherCustomers: answer.OtherCustomers}
	if answer.Unsent != nil {
		out.Retry = v.At(answer.Unsent.RetryAt)
	}
	if answer.Clearance != nil {
		out.Clearance = *answer.Clearance
	}
	for _, f := range out.Over {
		out.Limits = append(out.Limits, v.Rule(&f))
	}
	for _, f := range excess(answer) {
		words := explain.Failure(v.Lang, f, explain.Context{Merchant: v.ShopName(), Order: q.OrderNo, Agent: v.Caller.Subject, Zone: v.Zone})
		out.Limits = append(out.Limits, shell.RuleBox{What: display.Capital(v.Lang, v.Local(words.What))})
	}
	return out
}

// excess are the limits that a request would exceed with an approval.
func excess(r *types.PayoutReceipt) []domain.Failure {
	for _, e := range r.Events {
		var asked domain.ApprovalRequested
		if e.Type == domain.TypeName(asked) && json.Unmarshal(e.Data, &asked) == nil {
			return asked.Excess
		}
	}
	return nil
}

// showPayAgain shows a submitted Pay form with the questions that a dry run raises now.
func showPayAgain(v *shell.Visit) (any, error) {
	p := newPayView(v)
	if err := p.prepare(v); errors.Is(err, errNoOrder) || err == nil && p.Order == nil {
		return p, v.WrongField("order", "pay.unknown", "order", p.OrderNo)
	} else if err != nil || v.Action() == "not_received" {
		return p, err
	}
	if p.Photos != nil {
		if err := p.Photos.read(v); err != nil {
			return p, err
		}
	}
	q, err := p.request(v)
	if err != nil {
		return p, err
	}
	if v.Action() == "check" {
		return p, p.judge(v, q)
	}
	answer, err := v.Merchant.CheckPayout(v.Context(), q)
	if client.IsRefusal(err) {
		p.askAbout(v, err)
		return p, nil
	}
	if err == nil && answer.Unsent != nil {
		p.Judged = verdictOf(v, &q, &answer)
	}
	return p, err
}
