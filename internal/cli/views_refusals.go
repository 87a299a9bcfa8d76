package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/refusals"
)

// refusalCount is how often a rule stood against somebody's commands on one day, as
// scripts read it.
type refusalCount struct {
	Merchant string `json:"merchant" col:"merchant"`
	Day      string `json:"day" col:"day"`
	Command  string `json:"command" col:"command"`
	Actor    string `json:"actor" col:"by"`
	Rule     string `json:"rule" col:"rule,main"`
	Decided  int64  `json:"decided" col:"decided,right"`      // it was the first rule that failed
	Listed   int64  `json:"listed" col:"failed,right"`        // it was among those that failed
	Asked    string `json:"asked" col:"requested,right,main"` // by the requests that it decided
	Currency string `json:"currency" col:""`
	Position int64  `json:"position" col:"position,right,wide"`
}

// ruleTotal is how often a rule stood against commands in all, as scripts read it.
type ruleTotal struct {
	Rule     string `json:"rule" col:"rule,main"`
	Decided  int64  `json:"decided" col:"decided,right"`
	Listed   int64  `json:"listed" col:"failed,right"`
	Asked    string `json:"asked" col:"requested,right,main"`
	Currency string `json:"currency" col:""`
}

// asked is an amount; none where a command names no money.
func asked(m *types.Sum) (amount, currency string) {
	if m == nil {
		return "", ""
	}
	return m.Amount, m.Currency
}

func (a *app) refusalsCommand() *cobra.Command {
	return call.Group("refusals", "Count refused requests by rule", a.refusalsList(), a.refusalsRules())
}

// refusalFlags adds the flags of a filter.
func refusalFlags(cmd *cobra.Command, f *client.RefusalFilter, when *call.TimeFlags) (agent *string) {
	flags := cmd.Flags()
	when.DayFlags(cmd, "")
	flags.StringSliceVar(&f.Rules, "rule", nil, "filter by `rule`, such as QUOTA_EXCEEDED")
	flags.StringSliceVar(&f.Commands, "command", nil, "filter by domain `command`, such as "+refusals.RequestPayout)
	return flags.String("agent", "", "filter by agent `id`")
}

func completeRefusals(f *client.RefusalFilter, when *call.TimeFlags, agent string) error {
	if agent != "" {
		f.Actor = "agent/" + agent
	}
	f.From, f.To, f.Month, f.Day = when.From, when.To, when.Month, when.Day
	_, _, err := when.Bounds()
	return err
}

func (a *app) refusalsList() *cobra.Command {
	var f client.RefusalFilter
	var when call.TimeFlags
	var p paging
	cmd := &cobra.Command{
		Use: "ls", Short: "Count refusals by merchant, day, command, agent and rule", Args: cobra.NoArgs,
		Long: "Count refusals by merchant, local day, command, agent and rule. \"decided\" counts refusals where the\n" +
			"rule was the first to fail, \"failed\" those where it failed at all, and \"requested\" is the amount\n" +
			"that was requested.",
	}
	agent := refusalFlags(cmd, &f, &when)
	p.flags(cmd, "counts", false)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := completeRefusals(&f, &when, *agent); err != nil {
			return err
		}
		return a.list(cmd, &p, refusals.Name, func(ctx context.Context, _ *call.Session, m client.Merchant) error {
			return show(a, &p, print.Listing[refusalCount]{Name: "refusals", Empty: a.Words.Say("none.refusals")},
				func(c types.RefusalCount) refusalCount {
					amount, currency := asked(c.Asked)
					return refusalCount{c.Merchant, c.Day, c.Command, c.Actor, c.Rule, c.Decided, c.Listed, amount, currency, c.Position}
				}, func(of client.Page, o ...client.Option) ([]types.RefusalCount, types.Paging, error) {
					out, err := m.RefusalsPage(ctx, f, of, o...)
					return out.Refusals, out.Paging, err
				})
		})
	}
	return cmd
}

func (a *app) refusalsRules() *cobra.Command {
	var f client.RefusalFilter
	var when call.TimeFlags
	cmd := &cobra.Command{
		Use: "rules", Short: "Count refusals by rule, most frequent first", Args: cobra.NoArgs,
	}
	agent := refusalFlags(cmd, &f, &when)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := completeRefusals(&f, &when, *agent); err != nil {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Views: []string{refusals.Name}}, func(ctx context.Context, s *call.Session) error {
			m, err := s.Chosen(ctx)
			if err != nil {
				return err
			}
			first, err := m.RefusalsPage(ctx, f, client.Page{Limit: 1}, s.Fresh)
			if err != nil {
				return err
			}
			var all []ruleTotal
			for _, t := range first.Totals {
				amount, currency := asked(t.Asked)
				all = append(all, ruleTotal{t.Rule, t.Decided, t.Listed, amount, currency})
			}
			return print.Listing[ruleTotal]{Name: "refusals", Rows: print.Each(all), Empty: a.Words.Say("none.refusals")}.Show(&a.Printer)
		})
	}
	return cmd
}
