package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/wallet"
)

// held is what an open payout reserves, as scripts read it.
type held struct {
	Merchant string `json:"merchant" col:"merchant"`
	Payout   string `json:"payout_no" col:"payout no."`
	Amount   string `json:"amount" col:"amount,right"`
	Currency string `json:"currency" col:""`
	Since    string `json:"since" col:"since"`
	Position int64  `json:"position" col:"position,right,wide"`
}

func (a *app) walletHolds() *cobra.Command {
	var p paging
	cmd := &cobra.Command{
		Use: "holds", Short: "List funds held for open payouts, oldest first", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.list(cmd, &p, wallet.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error {
				return a.holdsList(ctx, m, &p)
			})
		},
	}
	p.flags(cmd, "holds", false)
	return cmd
}

func (a *app) holdsList(ctx context.Context, m client.Merchant, p *paging) error {
	return show(a, p, print.Listing[held]{Name: "holds", Empty: a.Words.Say("none.payouts")}, func(h types.Hold) held {
		return held{h.Merchant, h.PayoutNo, h.Money.Amount, h.Money.Currency, print.MomentAt(h.Since), h.Position}
	}, func(of client.Page, o ...client.Option) ([]types.Hold, types.Paging, error) {
		out, err := m.HoldsPage(ctx, of, o...)
		return out.Holds, out.Paging, err
	})
}
