package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/wallet"
)

// balance is a wallet as scripts read it. Amounts are decimal strings.
type balance struct {
	Merchant    string `json:"merchant" col:"merchant"`
	Currency    string `json:"currency" col:"currency"`
	Available   string `json:"available" col:"available,right,main"`
	Held        string `json:"held" col:"held,right,main"`
	Credited    string `json:"credited" col:"credited,right,main"`
	Debited     string `json:"debited" col:"debited,right,main"`
	Paid        string `json:"paid" col:"paid,right,main"`
	Returned    string `json:"returned" col:"returned,right,main"`
	Entries     int64  `json:"entries" col:"entries,right"`
	Position    int64  `json:"position" col:"position,right,wide"`
	EffectiveAt string `json:"effective_at" col:"last change"`
	Owed        string `json:"owed" col:"owed,right,wide"`
	ToppedUp    string `json:"topped_up" col:"topped up,right,wide"`
	Reversed    string `json:"reversed" col:"reversed,right,wide"`
	Recovered   string `json:"recovered" col:"recovered,right,wide"`
	Net         string `json:"net" col:"net,right,wide"`
	Arrears     string `json:"arrears" col:"arrears,right,wide"`
	TotalOwed   string `json:"total_owed" col:"total owed,right,main"`
}

func balanceOf(b *types.Balance) balance {
	return balance{
		Merchant: b.Merchant, Currency: b.Available.Currency, Available: b.Available.Amount, Held: b.Held.Amount, Credited: b.Credited.Amount,
		Debited: b.Debited.Amount, Paid: b.Paid.Amount, Returned: b.Returned.Amount, Entries: b.Entries, Position: b.Position,
		EffectiveAt: print.MomentAt(b.ChangedAt), Owed: owedAt(b.Owed, b.Available.Currency),
		ToppedUp: b.ToppedUp.Amount, Reversed: b.Reversed.Amount, Recovered: b.Recovered.Amount, Net: b.Net.Amount,
		Arrears: b.Arrears.Amount, TotalOwed: b.TotalOwed.Amount,
	}
}

func (a *app) walletCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "wallet", Short: "Manage merchant wallets", RunE: call.NeedsVerb, Args: cobra.ArbitraryArgs}
	cmd.AddCommand(&cobra.Command{
		Use: "show", Short: "Show wallet balances: available, held, paid and owed", Args: cobra.NoArgs,
		Long: "Show wallet balances. Available plus held equals credited minus debited minus paid plus returned.\n" +
			"If that is negative, the merchant owes the difference. Total owed also includes recorded arrears.",
		RunE: func(cmd *cobra.Command, _ []string) error { return a.walletShow(cmd.Context()) },
	})
	return cmd
}

func (a *app) walletShow(ctx context.Context) error {
	return a.Dial(ctx, call.Needs{Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
		m, err := s.Chosen(ctx)
		if err != nil {
			return err
		}
		found := false
		err = show(a, &paging{options: []client.Option{s.Fresh}}, print.Listing[balance]{Name: "wallet", Empty: a.Words.Say("none.wallets")}, func(b types.Balance) balance {
			found = true
			return balanceOf(&b)
		}, func(of client.Page, o ...client.Option) ([]types.Balance, types.Paging, error) {
			out, err := m.WalletPage(ctx, of, o...)
			return out.Balances, out.Paging, err
		})
		if err == nil && !found && a.Merchant != "" {
			return problem.NotFound("no wallet found for merchant "+a.Merchant, "amends wallet show")
		}
		return err
	})
}
