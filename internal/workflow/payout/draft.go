package payout

import (
	"context"
	"errors"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/format/accountcheck"
	"github.com/amends-ledger/amends/internal/workflow"
	"github.com/amends-ledger/amends/rails"
)

// Draft is a request on an order before its amount is chosen.
type Draft struct {
	Terms domain.PayoutTerms

	NeedsPayee    bool // the request must name an account
	PayeeAbsent   bool // the order names one that cannot be paid
	PayeeDoubtful bool // the order's account may have an error, and is paid nevertheless
	NoRail        bool // no account would help
}

// Draft takes the steps of Prepare for a request that has no amount yet. Where the rail rejects
// its account, it reports that instead of failing.
func (p *Preparer) Draft(ctx context.Context, r Request) (d Draft, err error) {
	err = workflow.View(ctx, p.Ledger, r.Merchant, func(m *domain.Merchant) { r.Terms.Money = oneUnit(m.Profile.Currency) })
	if err != nil {
		return d, err
	}
	s := p.begin(r)
	if err := s.run(ctx, partySteps); err != nil {
		return d, err
	}
	err = s.run(ctx, railSteps)
	if err == nil {
		err = p.Ledger.Route(ctx, r.Merchant, &s.Terms) // a program's own options, as Ledger.Do asks them
	}
	invalid, _ := errors.AsType[*domain.Invalid](err)
	d.NeedsPayee = invalid != nil && invalid.Field == "payee"
	if err != nil && !d.NeedsPayee {
		return d, err
	}
	_, d.NoRail = errors.AsType[workflow.NoRail](err)
	d.Terms = s.Terms
	ordered := s.orderOrZero().Payee
	if ordered == "" || d.NoRail {
		return d, nil
	}
	d.PayeeAbsent = d.NeedsPayee || s.Terms.Claim == domain.ClaimAccount
	if d.PayeeAbsent {
		return d, nil
	}
	text, err := p.Privacy.Value(ctx, r.Merchant, ordered)
	account, _ := rails.ReadAccount(text) // the rail has checked it
	d.PayeeDoubtful = accountcheck.Doubtful(account.Kind, account.ID)
	return d, err
}
