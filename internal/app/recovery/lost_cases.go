package recovery

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

// A case decides whether a customer has a payout's money, and whose account it went to. So a recovery
// repeats the case itself, and not only the credit of what was paid back. It does so once the payouts have
// their outcomes.

type change = client.Answer[types.Changed]

// caseID identifies a case among all merchants.
type caseID struct{ merchant, dispute string }

// belongsToCase reports whether repeatCases repeats a lost event, or the one that caused it.
func (r *run) belongsToCase(e survivor) bool {
	switch event := e.event.(type) {
	case domain.DisputeOpened, domain.DisputeJoined, domain.DisputeResolved:
		return true
	case domain.WalletDebited:
		return event.Payout != ""
	case domain.WalletCredited:
		return r.repaid[caseID{e.merchant, event.Reference}]
	}
	return false
}

// repeatCases opens and resolves the lost cases in their order, and corrects their recovered amounts.
func (r *run) repeatCases(ctx context.Context) error {
	for _, e := range r.lost {
		c := lostCase{run: r, merchant: r.o.Ledger.Merchant(e.merchant), survivor: e}
		var err error
		switch event := e.event.(type) {
		case domain.DisputeOpened:
			err = c.open(ctx, event)
		case domain.DisputeJoined:
			err = c.join(ctx, event)
		case domain.DisputeResolved:
			err = c.resolve(ctx, event)
		case domain.WalletDebited:
			err = c.correct(ctx, event)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// lostCase repeats one event of a case.
type lostCase struct {
	run      *run
	merchant client.Merchant
	survivor survivor
}

// repeat gives send the case as the log has it now. Its State is "" if the log lacks it.
func (c lostCase) repeat(ctx context.Context, action Action, send func(types.Dispute, ...client.Option) (change, error)) error {
	action.Merchant = c.survivor.merchant
	return c.run.repeat(action, func() (change, error) {
		known, err := c.merchant.Dispute(ctx, action.Subject)
		if err != nil && !client.IsNotFound(err) {
			return change{}, err
		}
		answer, err := send(known.Dispute, client.WithKey("recover:"+c.survivor.id))
		if p, ok := errors.AsType[*types.Problem](err); ok && p.Replayed { // this run may have booked the payout
			return send(known.Dispute)
		}
		return answer, err
	})
}

// doneBefore is the response for a step that an earlier run or a person has taken.
var doneBefore = change{Replayed: true}

const caseOpen = "open"

func (c lostCase) open(ctx context.Context, e domain.DisputeOpened) error {
	hasComplaint := e.Side != domain.SidePlatform || e.Kind != "" || e.Why != ""
	if !hasComplaint && c.run.repaid[caseID{c.survivor.merchant, e.Dispute}] { // recording the repayment opens it
		return nil
	}
	return c.repeat(ctx, Action{Action: actionDisputed, Subject: e.Dispute}, func(known types.Dispute, opts ...client.Option) (change, error) {
		if known.State != "" {
			return doneBefore, nil
		}
		complaint := domain.DisputeJoined{Payout: e.Payout, Why: e.Why, AnswerBy: e.AnswerBy, Kind: e.Kind, Claimed: e.Claimed, Side: e.Side}
		return c.complain(ctx, complaint, opts)
	})
}

func (c lostCase) join(ctx context.Context, e domain.DisputeJoined) error {
	return c.repeat(ctx, Action{Action: actionDisputed, Subject: e.Dispute}, func(known types.Dispute, opts ...client.Option) (change, error) {
		if known.State != "" && known.State != caseOpen {
			return doneBefore, nil
		}
		return c.complain(ctx, e, opts)
	})
}

func (c lostCase) complain(ctx context.Context, e domain.DisputeJoined, opts []client.Option) (change, error) {
	complaint := types.DisputeOpen{Why: e.Why, Kind: e.Kind, Claimed: optionalMoney(e.Claimed), Side: e.Side}
	if e.AnswerBy.After(c.run.o.Now()) {
		complaint.AnswerBy = &e.AnswerBy
	}
	if e.Side == domain.SideMerchant {
		opts = append(opts, asOwner)
	}
	return c.merchant.Contest(ctx, e.Payout, complaint, opts...)
}

func (c lostCase) resolve(ctx context.Context, e domain.DisputeResolved) error {
	action := Action{Action: actionResolved, Subject: e.Dispute}
	if e.Recovered != nil {
		action.Money = e.Recovered.String()
	}
	return c.repeat(ctx, action, func(known types.Dispute, opts ...client.Option) (change, error) {
		switch {
		case known.State == "" && e.Recovered != nil:
			repayment := types.Recovered{Money: importer.WireMoney(*e.Recovered), RepaidBy: e.RepaidBy, BankReference: e.BankReference, Why: e.Why}
			return c.merchant.RecordRecovery(ctx, e.Payout, repayment, opts...)
		case known.State == "" || known.State == caseOpen:
			return c.merchant.ResolveDispute(ctx, e.Payout, e.Dispute, types.DisputeResolve{
				Outcome: e.Outcome, Recovered: optionalMoney(e.Recovered), Why: e.Why, Reason: e.Reason,
				FollowUp: e.FollowUp, RepaidBy: e.RepaidBy, BankReference: e.BankReference,
			}, opts...)
		case known.Recovered == nil && e.Recovered != nil:
			c.run.check("%s: case %s was resolved again without the %s that were paid back: record them", c.survivor.merchant, e.Dispute, e.Recovered)
		}
		return doneBefore, nil
	})
}

// correct lowers a recovered amount. Without that amount, the debit would be a withdrawal.
func (c lostCase) correct(ctx context.Context, e domain.WalletDebited) error {
	if e.Payout == "" {
		return nil
	}
	action := Action{Action: actionDebited, Subject: e.Reference, Money: e.Money.String()}
	return c.repeat(ctx, action, func(known types.Dispute, opts ...client.Option) (change, error) {
		if known.Recovered == nil {
			c.run.unresolved("%s: the correction of %s in case %s waits for its recovered amount", c.survivor.merchant, e.Money, e.Reference)
			return doneBefore, nil
		}
		return c.merchant.Debit(ctx, types.Movement{Money: importer.WireMoney(e.Money), Reference: e.Reference}, opts...)
	})
}

func optionalMoney(m *domain.Money) *types.Money {
	if m == nil {
		return nil
	}
	return new(importer.WireMoney(*m))
}
