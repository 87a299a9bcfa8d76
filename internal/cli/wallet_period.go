package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/projections/wallet"
)

// periodTotals is a wallet's period as scripts read it. Amounts are decimal strings.
type periodTotals struct {
	Merchant  string `json:"merchant" col:"merchant"`
	Currency  string `json:"currency" col:"currency"`
	Opening   string `json:"opening" col:"opening,right,main"`
	ToppedUp  string `json:"topped_up" col:"topped up,right,main"`
	Reversed  string `json:"reversed" col:"reversed,right,main"`
	Withdrawn string `json:"withdrawn" col:"withdrawn,right,main"`
	Paid      string `json:"paid" col:"paid,right,main"`
	Returned  string `json:"returned" col:"returned,right,main"`
	Recovered string `json:"recovered" col:"recovered,right,main"`
	Net       string `json:"net" col:"net,right,main"`
	Closing   string `json:"closing" col:"closing,right,main"`

	Fees        string `json:"fees" col:"fees,right,main"`
	Differences string `json:"differences" col:"differences,right,main"`
}

func (a *app) walletPeriod() *cobra.Command {
	var when call.TimeFlags
	cmd := &cobra.Command{
		Use: "period", Short: "Show a period's opening balance, totals and closing balance", Args: cobra.NoArgs,
		Long: "Show a period's opening balance, totals and closing balance. Money counts on the day it was booked.\n" +
			"A past day changes only if tests are voided, history is imported or a restore loses events. Net is paid\n" +
			"minus returned minus recovered. Balances include holds, and are negative while the wallet owes money.",
	}
	when.Flags(cmd, "booked ")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		span, err := when.Span()
		if err != nil {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Views: []string{wallet.Name}}, func(ctx context.Context, s *call.Session) error {
			if err := s.AtNamed(ctx); err != nil {
				return err
			}
			p, err := s.ThisMerchant.WalletPeriod(ctx, when.On(), s.Fresh)
			if err != nil {
				return err
			}
			a.noteDays(period.Of(span, a.Zones.Of(s.ThisMerchant.ID())))
			return print.Listing[periodTotals]{
				Name: "period", Rows: print.Only(periodTotals{
					Merchant: s.ThisMerchant.ID(), Currency: p.Paid.Currency, Opening: p.Opening.Total.Amount, Closing: p.Closing.Total.Amount,
					ToppedUp: p.ToppedUp.Amount, Reversed: p.Reversed.Amount, Withdrawn: p.Withdrawn.Amount,
					Paid: p.Paid.Amount, Returned: p.Returned.Amount, Recovered: p.Recovered.Amount, Net: p.Net.Amount,
					Fees: p.Fees.Amount, Differences: p.Differences.Amount,
				}),
			}.Show(&a.Printer)
		})
	}
	return cmd
}
