package cli

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/report"
	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/statistics"
)

// outcomeCount is what became of a group's requests, as scripts read it.
type outcomeCount struct {
	Group     string `json:"group"`
	Currency  string `json:"currency"`
	Accepted  tally  `json:"accepted"`
	Refused   tally  `json:"refused"`
	Open      tally  `json:"open"`
	Paid      tally  `json:"paid"`
	Failed    tally  `json:"failed"`
	Cancelled tally  `json:"cancelled"`
	Rejected  tally  `json:"rejected"`
	Expired   tally  `json:"expired"`
	Returned  tally  `json:"returned"`
	Booked    booked `json:"booked"`
	Automated tally  `json:"automated"`
	Others    int    `json:"others,omitempty"`
	Sales     tally  `json:"sales,omitzero"`

	Compensations *int64 `json:"compensations,omitempty"`

	Article  types.ArticleRate `json:"article,omitzero"`
	ShopRate string            `json:"shop_payouts_per_100_orders,omitempty"`
	Excess   string            `json:"unusual_excess,omitempty"`
	Reason   string            `json:"unusual_reason,omitempty"`
}

// booked is the money that moved on the selected days, whenever it was requested.
type booked struct {
	Paid      tally  `json:"paid"`
	Returned  tally  `json:"returned"`
	Recovered tally  `json:"recovered"`
	Net       string `json:"net"`
}

// tally is a number of payouts and their amount.
type tally struct {
	Count  int64  `json:"count"`
	Amount string `json:"amount"`
}

// tallyParts selects what tables show of a tally.
type tallyParts int

const (
	countAndAmount tallyParts = iota
	countOnly
	amountOnly
)

// outcomeColumns are the columns by a grouping. Of the outcomes, tables show only the counts,
// so that the only amount paid in them is the booked one.
func outcomeColumns(by string, sales bool) []print.Column[outcomeCount] {
	type column = print.Column[outcomeCount]
	all := []column{
		{Key: "group", Title: by, Value: func(c outcomeCount) string { return c.Group }},
		{Key: "currency", Value: func(c outcomeCount) string { return c.Currency }},
	}
	add := func(key, title string, shown tallyParts, of func(outcomeCount) tally) {
		count := column{Key: key + "_count", Title: title, Right: true, Wide: shown == amountOnly, Value: func(c outcomeCount) string { return print.Number(of(c).Count) }}
		amount := column{Key: key + "_amount", Title: title + " amount", Right: true, Wide: shown == countOnly, Value: func(c outcomeCount) string { return of(c).Amount }}
		if shown == amountOnly {
			amount.Title, amount.Main = title, true
		}
		all = append(all, count, amount)
	}
	add("accepted", "accepted", countAndAmount, func(c outcomeCount) tally { return c.Accepted })
	add("refused", "refused", countAndAmount, func(c outcomeCount) tally { return c.Refused })
	add("open", "open", countOnly, func(c outcomeCount) tally { return c.Open })
	add("paid", "of which paid", countOnly, func(c outcomeCount) tally { return c.Paid })
	add("failed", "failed", countOnly, func(c outcomeCount) tally { return c.Failed })
	add("cancelled", "cancelled", countOnly, func(c outcomeCount) tally { return c.Cancelled })
	add("rejected", "rejected", countOnly, func(c outcomeCount) tally { return c.Rejected })
	add("expired", "expired", countOnly, func(c outcomeCount) tally { return c.Expired })
	add("returned", "of which returned", countOnly, func(c outcomeCount) tally { return c.Returned })
	add("booked_paid", "paid", amountOnly, func(c outcomeCount) tally { return c.Booked.Paid })
	add("booked_returned", "returned", amountOnly, func(c outcomeCount) tally { return c.Booked.Returned })
	add("booked_recovered", "recovered", amountOnly, func(c outcomeCount) tally { return c.Booked.Recovered })
	all = append(all, column{Key: "booked_net", Title: "net", Right: true, Main: true, Value: func(c outcomeCount) string { return c.Booked.Net }})
	add("automated", "automated", countOnly, func(c outcomeCount) tally { return c.Automated })
	if sales && by != report.ByItem {
		add("sales", "sales", amountOnly, func(c outcomeCount) tally { return c.Sales })
	}
	if by == report.ByItem || by == report.ByCustomer {
		all = append(all, column{Key: "others", Title: "other groups", Right: true, Value: func(c outcomeCount) string { return print.Number(int64(c.Others)) }})
	}
	if by == report.ByCustomer {
		all = append(all, column{Key: "compensations", Right: true, Main: true, Value: func(c outcomeCount) string { return print.Number(*cmp.Or(c.Compensations, &c.Booked.Paid.Count)) }})
	}
	if by == report.ByItem {
		for i := range all { // only a payout's first article counts it, so these would mislead people
			all[i].Wide = !slices.Contains([]string{"group", "currency", "booked_paid_amount", "booked_net"}, all[i].Key)
		}
		all = append(all, articleColumns()...)
	}
	return all
}

// groupings are what statistics can be added up by, as the command line calls them.
var groupings = map[string]string{
	"day": statistics.ByDay, "reason": statistics.ByReason, "agent": statistics.ByRequester, "merchant": statistics.ByMerchant,
	"month": statistics.ByMonth, "item": report.ByItem, "customer": report.ByCustomer, "rule": report.ByRule,
}

const groupingNames = "day, month, reason, agent, merchant, item, customer or rule"

func (a *app) statsCommand() *cobra.Command {
	var f client.StatisticsFilter
	var when call.TimeFlags
	var by string
	cmd := &cobra.Command{
		Use: "stats", Short: "Summarize payouts by period, reason, agent, item, customer or rule", Args: cobra.NoArgs,
		Long: "Summarize payout requests and their outcomes in groups, each currency apart. An\n" +
			"outcome is counted on the day of its request, so each day's outcomes (open, paid, failed, cancelled,\n" +
			"rejected, expired and returned) add up to its accepted requests.\n\n" +
			"The amounts paid, returned, recovered and net (booked_* in CSV) count on the day they were booked. They\n" +
			"equal those of amends wallet period for the same days. A past day changes only if tests are voided,\n" +
			"history is imported or a restore loses events.\n\n" +
			"Items, customers and rules are sorted by net amount, then by refusals. An empty group has the requests\n" +
			"without one. Groups beyond --limit share a last row, so that the rows always add up.\n\n" +
			"By item, each article has a row. A payout that names none is shared equally among its order's articles.\n" +
			"Where the orders are known, the rows have payouts per 100 orders, and the unusual articles are named.",
	}
	flags := cmd.Flags()
	flags.StringVar(&by, "by", "day", "group by this `field`: "+groupingNames)
	flags.BoolVar(&f.Sales, "sales", false, "by day or month, also add up the stored orders")
	flags.IntVar(&f.Limit, "limit", 0, "list at most this `number` of items or customers (default 9000)")
	flags.StringVar(&f.Sort, "sort", "", "rank items or customers by this `figure`: net (default), payouts or refused; items also by orders or rate")
	flags.IntVar(&f.LastDays, "last-days", 0, "cover this `number` of days, up to and including today")
	flags.BoolVar(&f.Compare, "compare", false, "print the period's totals beside those of the same days before")
	when.DayFlags(cmd, "only requests made and money booked ")
	flags.StringSliceVar(&f.Reasons, "reason", nil, "filter by payout `reason`")
	flags.StringVar(&f.Agent, "agent", "", "filter by requesting agent `id`")
	flags.StringVar(&f.Currency, "currency", "", "filter by `currency`")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		grouping, ok := groupings[by]
		if !ok {
			return problem.Usage("invalid --by %s: use %s", by, groupingNames)
		}
		if _, _, err := when.Bounds(); err != nil {
			return err
		}
		f.By, f.Currency, f.From, f.To, f.Month, f.Day = grouping, strings.ToUpper(f.Currency), when.From, when.To, when.Month, when.Day
		needs := call.Needs{Views: []string{statistics.Name}, Orders: f.Sales || by == report.ByItem}
		if by == report.ByItem || by == report.ByCustomer || by == report.ByRule {
			needs.Views = append(needs.Views, records.Name)
		}
		return a.Dial(cmd.Context(), needs, func(ctx context.Context, s *call.Session) error {
			m, err := s.Chosen(ctx)
			if err != nil {
				return err
			}
			found, err := m.Statistics(ctx, f, s.Fresh)
			if err != nil {
				return err
			}
			if found.Before != nil {
				return a.showComparison(&found)
			}
			if f.Compare {
				return problem.Usage("--compare needs a newer service: upgrade it, or run stats once for each period")
			}
			a.noteDays(period.Days{First: found.From, Last: found.To})
			var all []outcomeCount
			for _, g := range found.Groups {
				if a.Format == print.AsTable && g.Group == "" {
					if g.Group, _ = a.Words.Text("report.without." + by); g.Others > 0 {
						g.Group = a.Words.Say("report.others", "n", g.Others)
					}
				}
				row := outcomeCountOf(&g)
				row.addRates(&g, found.Rates)
				all = append(all, row)
			}
			defer a.noteSales(&found)
			return print.Listing[outcomeCount]{
				Name: "stats", Columns: outcomeColumns(by, f.Sales), Rows: print.Each(all), Empty: a.Words.Say("none.payouts"),
			}.Show(&a.Printer)
		})
	}
	return cmd
}

func outcomeCountOf(g *types.StatisticsGroup) outcomeCount {
	t := func(t types.Tally) tally { return tally{t.Count, t.Sum.Amount} }
	var sales tally
	if g.Sales != nil {
		sales = t(*g.Sales)
	}
	return outcomeCount{
		Others: g.Others, Sales: sales, Compensations: g.Compensations,
		Group: g.Group, Currency: g.Accepted.Sum.Currency, Accepted: t(g.Accepted), Refused: t(g.Refused), Open: t(g.Open), Paid: t(g.Paid),
		Failed: t(g.Failed), Cancelled: t(g.Cancelled), Rejected: t(g.Rejected), Expired: t(g.Expired), Returned: t(g.Returned),
		Booked: booked{t(g.Booked.Paid), t(g.Booked.Returned), t(g.Booked.Recovered), g.Booked.Net.Amount}, Automated: t(g.Automated),
	}
}
