package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/quota"
)

// standing is an agent's quota as scripts read it. Limits that are not set are
// empty. Day and month are the latest in which the agent paid something, what is
// left is of today and this month.
type standing struct {
	Merchant      string `json:"merchant" col:"merchant"`
	Agent         string `json:"agent" col:"agent,main"`
	State         string `json:"state" col:"state,main"`
	Currency      string `json:"currency" col:"currency,wide"`
	PerPayout     string `json:"per_payout" col:"per payout,right"`
	DailyAmount   string `json:"daily_amount" col:"per day,right,main"`
	DailyCount    string `json:"daily_count" col:"payouts per day,right"`
	MonthlyAmount string `json:"monthly_amount" col:"per month,right"`
	Day           string `json:"day" col:"latest day,main"`
	DayUsed       string `json:"day_used" col:"used,right,main"`
	DayCount      int64  `json:"day_count" col:"payouts,right,wide"`
	LeftToday     string `json:"left_today" col:"left today,right,main"`
	CountLeft     string `json:"payouts_left_today" col:"payouts left,right"`
	DayResets     string `json:"day_resets_at" col:"resets"`
	Month         string `json:"month" col:"month"`
	MonthUsed     string `json:"month_used" col:"used,right"`
	MonthCount    int64  `json:"month_count" col:"payouts,right,wide"`
	LeftThisMonth string `json:"left_this_month" col:"left this month,right,main"`
	MonthResets   string `json:"month_resets_at" col:"resets"`
	Zone          string `json:"zone" col:"zone,wide"`
}

func standingOf(q types.Quota) standing {
	s := standing{
		Merchant: q.Merchant, Agent: q.Agent, State: q.State, Currency: q.LastDay.Money.Currency, Zone: q.Zone,
		PerPayout: call.AmountAt(q.PerPayout), DailyAmount: call.AmountAt(q.DailyAmount), MonthlyAmount: call.AmountAt(q.MonthlyAmount),
		Day: q.LastDay.Period, DayUsed: q.LastDay.Money.Amount, DayCount: q.LastDay.Count, LeftToday: call.AmountAt(q.Today.Left), DayResets: print.MomentAt(q.Today.ResetsAt),
		Month: q.LastMonth.Period, MonthUsed: q.LastMonth.Money.Amount, MonthCount: q.LastMonth.Count, LeftThisMonth: call.AmountAt(q.ThisMonth.Left),
		MonthResets: print.MomentAt(q.ThisMonth.ResetsAt),
	}
	if q.DailyCount != nil {
		s.DailyCount, s.CountLeft = print.Number(*q.DailyCount), print.Number(max(*q.DailyCount-q.Today.Count, 0))
	}
	return s
}

func (a *app) quotaCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "quota", Short: "Manage agents' payout quotas", RunE: call.NeedsVerb, Args: cobra.ArbitraryArgs}
	var p paging
	ls := &cobra.Command{
		Use: "ls", Short: "List agents' limits and usage", Args: cobra.NoArgs,
		Long: "List each agent's limits (empty means unlimited), usage on the latest day and month with a payout,\n" +
			"remaining quota for today and this month, and reset times. Days and months follow the merchant's\n" +
			"time zone.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.list(cmd, &p, quota.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error {
				return show(a, &p, print.Listing[standing]{Name: "quota", Empty: a.Words.Say("none.quotas")},
					standingOf, func(of client.Page, o ...client.Option) ([]types.Quota, types.Paging, error) {
						out, err := m.QuotasPage(ctx, of, o...)
						return out.Quotas, out.Paging, err
					})
			})
		},
	}
	p.flags(ls, "agents", false)
	cmd.AddCommand(ls, a.quotaUses())
	return cmd
}
