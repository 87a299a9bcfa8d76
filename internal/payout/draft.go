package payout

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// unnamed stands for a customer, an account or a reason that the requester has yet to enter. No
// pseudonym looks like it.
const unnamed = "unnamed"

// Needs are what a request must add to its order.
type Needs struct {
	NeedsCustomer bool
	NeedsPayee    bool
	PayeeAbsent   bool // the order names an account that cannot be paid
	PayeeDoubtful bool // the order's account may have an error, and is paid nevertheless
	NoRail        bool // no account would help
}

// draft takes the steps of Prepare for a request that has no amount yet. Where the rail needs
// another account, the request gets one that staff will type.
func (p *Preparer) draft(ctx context.Context, r Request) (s *preparation, needs Needs, err error) {
	err = workflow.View(ctx, p.Ledger, r.Merchant, func(m *domain.Merchant) { r.Terms.Money = oneUnit(m.Profile.Currency) })
	if err != nil {
		return nil, needs, err
	}
	s = p.begin(r)
	s.isDraft = true
	if err := s.run(ctx, partySteps); err != nil {
		return nil, needs, err
	}
	err = s.run(ctx, railSteps)
	if err == nil {
		err = p.Ledger.Route(ctx, r.Merchant, &s.Terms) // a program's own options, as Ledger.Do asks them
	}
	invalid, _ := errors.AsType[*domain.Invalid](err)
	needs.NeedsPayee = invalid != nil && invalid.Field == "payee"
	if err != nil && !needs.NeedsPayee {
		return nil, needs, err
	}
	_, needs.NoRail = errors.AsType[workflow.NoRail](err)
	ordered := s.orderOrZero().Payee
	replacesOrdered := needs.NeedsPayee || s.Terms.Claim == domain.ClaimAccount
	needs.PayeeAbsent = ordered != "" && replacesOrdered && !needs.NoRail
	switch {
	case needs.NoRail:
		err = nil
	case needs.NeedsPayee:
		err = s.assumeTypedAccount(ctx)
	case ordered != "" && !needs.PayeeAbsent:
		needs.PayeeDoubtful, err = s.isDoubtful(ctx, ordered)
	}
	return s, needs, err
}

func (s *preparation) assumeTypedAccount(ctx context.Context) error {
	order := s.orderOrZero()
	origin, err := s.typedAccountOrigin(ctx, &order, unnamed)
	s.Terms.Payee, s.Terms.Claim = unnamed, ""
	s.Terms.Account = &domain.PayeeAccount{Pseudonym: unnamed, ID: unnamed, Origin: origin}
	return err
}

func (s *preparation) isDoubtful(ctx context.Context, pseudonym string) (bool, error) {
	text, err := s.Privacy.Value(ctx, s.Merchant, pseudonym)
	account, _ := rails.ReadAccount(text) // the rail has checked it
	return accountcheck.Doubtful(account.Kind, account.ID), err
}
