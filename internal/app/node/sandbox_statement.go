package node

import (
	"context"
	"iter"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/rails/sandbox"
)

// Statement lists what the sandbox rail has paid for a merchant.
func (d DemoRail) Statement(ctx context.Context, merchant string) ([]types.StatementLine, error) {
	return paidLines(d.EntriesOf(ctx, merchant))
}

// Statement lists what the sandbox rail has paid for a merchant.
func (d SharedDemoRail) Statement(ctx context.Context, merchant string) ([]types.StatementLine, error) {
	return paidLines(d.EntriesOf(ctx, merchant))
}

func paidLines(book iter.Seq2[sandbox.Entry, error]) (all []types.StatementLine, err error) {
	for e, err := range book {
		if err != nil {
			return nil, err
		}
		if e.State == domain.LinePaid {
			all = append(all, types.StatementLine{
				Reference: e.Reference, Outcome: domain.LinePaid, Money: types.Money{Amount: e.Money.Amount(), Currency: string(e.Money.Currency)},
			})
		}
	}
	return all, nil
}
