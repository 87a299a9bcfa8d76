package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
	"github.com/amends-ledger/amends/projections/wallet"
)

func (a *app) exportPayouts() *cobra.Command {
	var f recordFilter
	var x exportFlags
	cmd := &cobra.Command{
		Use: "payouts", Short: "Export payouts and refused requests", Args: cobra.NoArgs,
		Long: "Export payouts and refused requests, one per row, in log order.\n" + exportHelp,
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		when, err := f.check()
		if err != nil {
			return err
		}
		leaves := ""
		switch {
		case len(f.statuses) > 0:
			leaves = "--status"
		case len(f.codes) > 0:
			leaves = "--failure"
		}
		return a.export(cmd, records.Name, leaves, &x, func(ctx context.Context, s *call.Session, m client.Merchant) (types.ExportRequest, error) {
			p, err := f.at(ctx, s, m)
			return during(types.ExportRequest{
				What: "payouts", Status: p.Statuses, Reason: p.Reasons, Agent: p.Agent, FailureCode: p.FailureCodes, OrderNo: p.OrderNo, Search: p.Search,
				Currency: p.Currency, MinAmount: p.MinAmount, MaxAmount: p.MaxAmount, Entry: p.Entries, Unpaid: p.Unpaid,
			}, when), err
		})
	}
	f.flags(cmd)
	x.flags(cmd)
	return cmd
}

func (a *app) exportWallet() *cobra.Command {
	q := types.ExportRequest{What: "wallet"}
	var when call.TimeFlags
	x := exportFlags{joins: []string{statistics.Name}}
	cmd := &cobra.Command{
		Use: "wallet", Short: "Export wallet entries", Args: cobra.NoArgs,
		Long: "Export wallet entries, one per row, in log order.\n" + exportHelp,
	}
	flags := cmd.Flags()
	when.Flags(cmd, "")
	flags.StringVar(&q.Currency, "currency", "", "filter by `currency`")
	flags.StringVar(&q.PayoutNo, "payout", "", "filter by payout `number`")
	flags.StringSliceVar(&q.Kind, "kind", nil, "filter by entry `kind`: credit, debit, hold, release, pay, retake or return")
	x.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		read, err := when.Span()
		if err != nil {
			return err
		}
		return a.export(cmd, wallet.Name, "", &x, func(context.Context, *call.Session, client.Merchant) (types.ExportRequest, error) {
			q.Currency = strings.ToUpper(q.Currency)
			return during(q, read), nil
		})
	}
	return cmd
}

func (a *app) exportQuota() *cobra.Command {
	var chosen periods
	var x exportFlags
	cmd := &cobra.Command{
		Use: "quota", Short: "Export quota usage by day and month", Args: cobra.NoArgs,
		Long: "Export quota usage, one row per account and day or month. A payout that fails, expires or is\n" +
			"cancelled frees its quota only in the account's latest day and month. An earlier day keeps it, so\n" +
			"days can add up to more than their month. For what was paid, export the payouts.\n" + exportHelp,
	}
	chosen.flags(cmd)
	x.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		f, err := chosen.filter()
		if err != nil {
			return err
		}
		q := types.ExportRequest{What: "quota", Agent: f.Account, LocalFrom: f.From, LocalTo: f.To}
		if f.Kind != "" {
			q.Kind = []string{f.Kind}
		}
		return a.export(cmd, quota.Name, "", &x, func(context.Context, *call.Session, client.Merchant) (types.ExportRequest, error) { return q, nil })
	}
	return cmd
}

func (a *app) exportEvents() *cobra.Command {
	q := types.ExportRequest{What: "events"}
	var x exportFlags
	cmd := &cobra.Command{
		Use: "events", Short: "Export events", Args: cobra.NoArgs,
		Long: "Export events, one per row, with their data as stored JSON.\n" + exportHelp,
	}
	cmd.Flags().StringSliceVar(&q.Type, "type", nil, "only events of this `type`, such as PayoutPaid")
	x.flags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return a.export(cmd, "", "", &x, func(context.Context, *call.Session, client.Merchant) (types.ExportRequest, error) { return q, nil })
	}
	return cmd
}

// during adds the stretch of time that flags name.
func during(q types.ExportRequest, s projections.Span) types.ExportRequest {
	if !s.From.IsZero() {
		q.From = &s.From
	}
	if !s.To.IsZero() {
		q.To = &s.To
	}
	q.LocalFrom, q.LocalTo = string(s.LocalFrom), string(s.LocalTo)
	return q
}
