package cli

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

const fundsExitHelp = "Exit code 8 means a shortfall, and 7 that the result for an account is unknown."

func (a *app) fundsCommand() *cobra.Command {
	return call.Group("funds", "Check wallets against the provider accounts that back them", a.fundsCheck(), a.fundsShow())
}

func (a *app) fundsCheck() *cobra.Command {
	var q types.FundsCheck
	var balance, currency string
	cmd := &cobra.Command{
		Use: "check", Short: "Check that each provider account covers its wallets", Args: cobra.NoArgs,
		Long: "Check that each provider account holds the available and held money of the merchants that it pays\n" +
			"for, less payouts that have already left it. The service does this every hour. If a provider does not\n" +
			"report its balance, look it up and pass --rail and --balance. Nothing is paid.\n\n" + fundsExitHelp,
	}
	cmd.Flags().StringVar(&q.Rail, "rail", "", "check only the account of the rail with this `name`")
	cmd.Flags().StringVar(&balance, "balance", "", "the account's available balance right now, as an `amount`; needs --rail")
	cmd.Flags().StringVar(&currency, "currency", "CNY", "`currency` of --balance")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if cmd.Flags().Changed("balance") {
			m, err := domain.ParseMoney(balance, domain.Currency(strings.ToUpper(currency)))
			if err != nil {
				return problem.Usage("--balance: %v", err)
			}
			if q.Rail == "" {
				return problem.Usage("--balance needs --rail: amends rails ls lists the rails")
			}
			q.Balance = &types.Money{Amount: m.Amount(), Currency: string(m.Currency)}
		}
		return a.Dial(cmd.Context(), call.Needs{Views: []string{wallet.Name, records.Name}}, func(ctx context.Context, s *call.Session) error {
			return a.showFunds(s.CheckFunds(ctx, q))
		})
	}
	return cmd
}

func (a *app) fundsShow() *cobra.Command {
	return &cobra.Command{
		Use: "show", Short: "Show the result of the last funds check", Args: cobra.NoArgs,
		Long: "Show the result of the last funds check, without calling any provider.\n\n" + fundsExitHelp,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error { return a.showFunds(s.Funds(ctx)) })
		},
	}
}

// secondAt is a time to the second, in its own zone; "" for nil.
func secondAt(t *time.Time) string {
	if t == nil {
		return ""
	}
	return t.Format(time.RFC3339)
}

func (a *app) showFunds(f types.Funds, err error) error {
	if err != nil {
		return err
	}
	amount := func(s *types.Sum) string { return call.AmountAt((*types.Money)(s)) }
	err = print.Listing[types.FundsAccount]{
		Name: "funds", Rows: print.Each(f.Accounts), Empty: a.Words.Say("funds.none"),
		Columns: []print.Column[types.FundsAccount]{
			{Key: "rail", Title: "rail", Value: func(r types.FundsAccount) string { return r.Rail }},
			{Key: "status", Title: "status", Kind: "funds", Value: func(r types.FundsAccount) string { return r.Status }},
			{Key: "currency", Title: "currency", Value: func(r types.FundsAccount) string { return r.Currency }},
			{Key: "balance", Title: "balance", Right: true, Main: true, Value: func(r types.FundsAccount) string { return amount(r.Balance) }},
			{Key: "wallets", Title: "wallets", Right: true, Main: true, Value: func(r types.FundsAccount) string { return amount(r.Wallets) }},
			{Key: "in_flight", Title: "in flight", Right: true, Main: true, Value: func(r types.FundsAccount) string { return amount(r.InFlight) }},
			{Key: "shortfall", Title: "shortfall", Right: true, Main: true, Value: func(r types.FundsAccount) string { return amount(r.Shortfall) }},
			{Key: "checked_at", Title: "checked", Value: func(r types.FundsAccount) string { return secondAt(r.CheckedAt) }},
			{Key: "entered_by", Title: "entered by", Value: func(r types.FundsAccount) string { return r.EnteredBy }},
			{Key: "reason", Wide: true, Value: func(r types.FundsAccount) string { return r.Reason }},
		},
	}.Show(&a.Printer)
	if err != nil {
		return err
	}
	for _, r := range f.Accounts {
		if r.Detail != "" && a.Format == print.AsTable {
			a.Note("! %s: %s", r.Rail, problem.OneLine(r.Detail))
		}
	}
	has := func(status string) bool {
		return slices.ContainsFunc(f.Accounts, func(r types.FundsAccount) bool { return r.Status == status })
	}
	switch {
	case has(types.FundsShortfall):
		return &problem.Problem{
			Exit: problem.ExitIntegrity, Code: "FUNDS_SHORTFALL", Message: "a provider account holds less than the wallets that it backs",
			Try: "fund the account or reverse the top-up that never arrived, then run amends funds check",
		}
	case has(types.FundsUnknown):
		return &problem.Problem{
			Exit: problem.ExitUnavailable, Code: "FUNDS_UNKNOWN", Message: "it is unknown whether every provider account covers its wallets",
			Try: "amends funds check; if the provider reports no balance, add --rail NAME --balance AMOUNT",
		}
	}
	return nil
}
