package funds

import (
	"context"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// Views reads the books from the views.
type Views struct {
	Store  eventstore.Store
	DB     *projections.DB
	Runner *projections.Runner
}

// Wallets implements Books. The position is one that all wallets have reached.
func (v Views) Wallets(ctx context.Context) (all []wallet.Balance, position eventstore.Position, err error) {
	if position, err = v.catchUp(ctx, wallet.Name); err != nil {
		return nil, 0, err
	}
	for o := (projections.PageOptions{Limit: projections.MaxPage}); ; {
		page, err := wallet.Balances(ctx, v.DB, "", o)
		if err != nil {
			return nil, 0, err
		}
		all = append(all, page.Rows...)
		if o.Cursor = page.Next; o.Cursor == "" {
			return all, position, nil
		}
	}
}

// InFlight implements Books.
func (v Views) InFlight(ctx context.Context, failedAfter eventstore.Position) (all []records.Record, err error) {
	if _, err := v.catchUp(ctx, records.Name); err != nil {
		return nil, err
	}
	// In this order, a payout that fails between the two queries is in both rather than in neither.
	seen := map[string]bool{}
	for _, f := range []records.Filter{
		{Statuses: []string{string(domain.Submitted), string(domain.Unknown)}},
		{Statuses: []string{string(domain.Failed)}, After: failedAfter},
	} {
		_, err := records.EachBrief(ctx, v.DB, f, func(r records.Record) error {
			if !seen[r.Payout] {
				seen[r.Payout], all = true, append(all, r)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (v Views) catchUp(ctx context.Context, view string) (eventstore.Position, error) {
	tail, err := v.Store.Tail(ctx)
	if err != nil {
		return 0, err
	}
	return tail, v.Runner.WaitFor(ctx, tail, view)
}
