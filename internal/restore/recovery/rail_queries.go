package recovery

import (
	"context"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/payout/raildispatch"
	"github.com/amends-ledger/amends/rails"
)

// askRails finds the unsubmitted payouts that were paid and are in no statement yet. Otherwise such a payout
// could expire, and its money would return to the wallet.
func (r *run) askRails(ctx context.Context) error {
	if !r.state.Active {
		return nil
	}
	open, err := r.unsubmitted(ctx)
	if err != nil {
		return err
	}
	for _, c := range r.rails {
		rail, err := c.Open(nil)
		if err != nil {
			r.unresolved(r.say("recover.rail.closed", "rail", c.Name, "why", err))
			continue
		}
		if err := r.askRail(ctx, c, rail, open); err != nil {
			return err
		}
	}
	return nil
}

func serves(c connection.Connection, merchant string) bool {
	return len(c.Merchants) == 0 || slices.Contains(c.Merchants, merchant)
}

func (r *run) askRail(ctx context.Context, c connection.Connection, rail rails.Rail, open []types.Payout) error {
	for _, p := range open {
		if !serves(c, p.Merchant) || r.booked[p.PayoutNo] {
			continue
		}
		reference, is, err := lastTransfer(ctx, rail, &p)
		switch {
		case err != nil: // the other queries would wait as long
			r.unresolved(r.say("recover.rail.query", "rail", c.Name, "payout", p.PayoutNo, "why", rails.PlainText(err.Error())))
			return ctx.Err()
		case is.State == rails.Pending:
			r.progress.Lacks = true
			r.unresolved(r.say("recover.pending", "payout", p.PayoutNo, "rail", c.Name))
		case is.State == rails.Paid && !is.Returned:
			paid := domain.StatementLine{Reference: reference, Money: is.Money, RailID: is.RailID}
			if paid.Money == (domain.Money{}) {
				if paid.Money, err = domain.ParseMoney(p.Money.Amount, domain.Currency(p.Money.Currency)); err != nil {
					return err
				}
			}
			why, err := r.book(ctx, c.Name, "query of rail "+c.Name, paid, owner{merchant: p.Merchant, orderNo: p.OrderNo})
			if err != nil {
				return err
			}
			if why != "" {
				r.unresolved(r.say("recover.paid", "payout", p.PayoutNo, "rail", c.Name, "why", why))
			}
		}
	}
	return nil
}

// lastTransfer queries a rail for the references that a payout can have, and returns the one that is
// paid or pending, or else the last.
func lastTransfer(ctx context.Context, rail rails.Rail, p *types.Payout) (reference string, is rails.Result, err error) {
	ctx, cancel := context.WithTimeout(ctx, raildispatch.DefaultCallTimeout)
	defer cancel()
	for n := 1; n == 1 || n <= domain.MaxTransfers && (p.Claim == types.ClaimRequired || p.Claim == types.ClaimClaimed); n++ {
		reference = domain.TransferReference(p.PayoutNo, n)
		if is, err = rail.Query(ctx, reference); err != nil || is.State == rails.Pending || is.State == rails.Paid && !is.Returned {
			break
		}
	}
	return reference, is, err
}
