package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/quota"
)

// use is what an account used in a day or month, as scripts read it. The limit is the
// one that was in force at the last payout, empty if there was none.
type use struct {
	Merchant string `json:"merchant" col:"merchant"`
	Account  string `json:"account" col:"account"`
	Period   string `json:"period" col:"period"` // 2011-03-27 or 2011-03
	Used     string `json:"used" col:"used,right,main"`
	Currency string `json:"currency" col:""`
	Count    int64  `json:"count" col:"payouts,right"`
	Limit    string `json:"limit" col:"limit,right,main"`
}

// periods are the flags that choose days and months.
type periods struct {
	quota.UseFilter
	when call.TimeFlags
}

func (f *periods) flags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.From, "from", "", "first `period` to include, such as 2011-03 or 2011-03-27")
	call.LastDayFlags(cmd, &f.To, "")
	f.when.CalendarFlags(cmd, "")
	flags.StringVar(&f.Account, "agent", "", "filter by agent `id`")
	flags.StringVar(&f.Kind, "kind", "", "`kind` of period: day or month")
}

// filter is what the flags say.
func (f *periods) filter() (quota.UseFilter, error) {
	if f.Kind != "" && f.Kind != quota.Daily && f.Kind != quota.Monthly {
		return f.UseFilter, problem.Usage("invalid --kind %s: use %s or %s", f.Kind, quota.Daily, quota.Monthly)
	}
	if f.when.Month != "" || f.when.Day != "" {
		f.when.From, f.when.To = f.From, f.To
		if _, _, err := f.when.Bounds(); err != nil {
			return f.UseFilter, err
		}
		f.During(f.when.Month, f.when.Day)
	}
	return f.UseFilter, nil
}

func (a *app) quotaUses() *cobra.Command {
	var p paging
	var f periods
	cmd := &cobra.Command{Use: "uses", Short: "List quota usage by account, day and month", Args: cobra.NoArgs}
	f.flags(cmd)
	p.flags(cmd, "periods", false)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if _, err := f.filter(); err != nil { // which says what is wrong with flags
			return err
		}
		return a.list(cmd, &p, quota.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error { return a.usesList(ctx, m, &f, &p) })
	}
	return cmd
}

func (a *app) usesList(ctx context.Context, m client.Merchant, f *periods, p *paging) error {
	return show(a, p, print.Listing[use]{Name: "quota", Empty: a.Words.Say("none.payouts")}, func(u types.Used) use {
		return use{u.Merchant, u.Account, u.Period, u.Money.Amount, u.Money.Currency, u.Count, call.AmountAt(u.Limit)}
	}, func(of client.Page, o ...client.Option) ([]types.Used, types.Paging, error) {
		out, err := m.QuotaUsesPage(ctx, client.UseFilter{Account: f.Account, Kind: f.Kind, On: client.Days{From: f.From, To: f.To, Month: f.when.Month, Day: f.when.Day}}, of, o...)
		return out.Uses, out.Paging, err
	})
}
