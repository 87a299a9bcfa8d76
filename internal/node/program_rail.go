package node

import (
	"context"
	"fmt"
	"slices"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/accountcheck"
	"github.com/amends-ledger/amends/rails"
)

// programRail adapts an embedding program's rail. It is always a rails.Checker, so the dispatcher
// looks up the account, and it adds the order number.
type programRail struct {
	rails.Rail
	node *Node
}

// Unwrap lets rails.As find the rail's other interfaces.
func (r *programRail) Unwrap() rails.Rail { return r.Rail }

// Accounts implements rails.Checker.
func (r *programRail) Accounts() []string {
	if own, ok := rails.As[interface{ Accounts() []string }](r.Rail); ok {
		return own.Accounts()
	}
	return nil
}

// Check implements rails.Checker.
func (r *programRail) Check(p rails.Payment) error {
	if err := accountcheck.Check(p.Account.Kind, p.Account.ID, p.Account.Name); err != nil {
		return err
	}
	own, checks := rails.As[rails.Checker](r.Rail)
	// A rail with its own check decides whether it can pay without an account.
	if kinds := r.Accounts(); len(kinds) > 0 && (!checks || p.Account != rails.Account{}) {
		if err := rails.CheckAccount(p.Account, kinds); err != nil {
			return err
		}
	}
	if checks {
		return own.Check(p)
	}
	return nil
}

// Pay implements rails.Rail.
func (r *programRail) Pay(ctx context.Context, p rails.Payment) (rails.Result, error) {
	no, _ := domain.ParseReference(p.Reference)
	if err := r.node.Ledger.ViewPayouts(ctx, p.Merchant, []string{no}, func(m *domain.Merchant) {
		if payout := m.Payouts[no]; payout != nil {
			p.OrderNo = payout.Order
		}
	}); err != nil {
		return rails.Result{}, fmt.Errorf("%w: find the order: %w", rails.ErrNotBegun, err)
	}
	return r.Rail.Pay(ctx, p)
}

// claimable is false for a rail that pays only its own kinds of account: the claim page has no form
// for them, so money would wait behind a link that is of no use.
func claimable(rail rails.Rail) bool {
	own, ok := rail.(*programRail)
	return !ok || len(own.Accounts()) == 0 || slices.ContainsFunc(own.Accounts(), func(kind string) bool { return slices.Contains(rails.Kinds, kind) })
}
