package payout

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/ledger"
	"github.com/amends-ledger/amends/projections/records"
)

// EarlierAtRefusal is EarlierPayouts for a stored refusal. A retry must get the original response, so it
// takes the payouts that the refusal names, as they stood at its position.
func EarlierAtRefusal(ctx context.Context, views *workflow.Reader, q Question, automated bool, receipt ledger.Receipt) (all []Earlier, err error) {
	named, overLimit := namedBy(q.Failures), isOverLimit(receipt.Refusal())
	if overLimit && q.Terms.Because == domain.BecauseNotReceived && !slices.Contains(named, q.Terms.Replaces) {
		named = append(named, q.Terms.Replaces)
	}
	if named == nil {
		return nil, nil
	}
	if err := views.WaitFor(ctx, receipt.Position, records.Name); err != nil {
		return nil, err
	}
	for _, no := range named {
		story, err := records.Show(ctx, views.Views, q.Merchant, no)
		if err != nil {
			return nil, err
		}
		p := payoutAt(&story, int64(receipt.Position))
		then := situation{
			state: p.State, isPaid: p.State == domain.Paid, isAutomated: automated,
			mayCancel:     func() bool { return q.Actor.Role == domain.RoleOwner || q.Actor == p.By },
			exceedsLimits: func(Answer) bool { return overLimit },
		}
		e := Earlier{Payout: p}
		if p.Order == q.Terms.OrderNo || q.Terms.Order != nil && slices.Contains(domain.Each(q.Terms.Order.Parts), p.Order) {
			e.Answers = then.inPlaceOf(no)
		}
		if !automated {
			e.Answers = append(e.Answers, trial{terms: q.Terms}.onTop(Additional, named))
		}
		all = append(all, e)
	}
	return all, nil
}

// isOverLimit reports whether a limit that counts earlier payouts refuses, whatever an approver says.
func isOverLimit(r *domain.Refusal) bool {
	return slices.ContainsFunc(refused(r.Failures, r.Remedy).obstacles, func(f domain.Failure) bool { return CountsEarlier(f.Rule) })
}

// payoutAt has the facts of a payout's request, and its state at a position.
func payoutAt(story *records.Story, position int64) domain.Payout {
	p := domain.Payout{
		No: story.Payout, Order: story.OrderNo, Reason: story.Reason, By: domain.ParseActor(story.RequestedBy), RequestedAt: story.RequestedAt.Time(),
		Money: domain.Money{Minor: story.Amount, Currency: domain.Currency(story.Currency)},
	}
	for _, step := range story.Steps {
		if step.Position <= position {
			p.State = domain.PayoutState(step.Status)
		}
	}
	return p
}
