package cli

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/story"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/records"
)

// money writes minor units of a currency as its decimal amount.
func money(minor int64, currency string) string {
	return domain.Money{Minor: minor, Currency: domain.Currency(currency)}.Amount()
}

// owedAt is what a wallet owes; an answer leaves out that it is nothing.
func owedAt(m *types.Money, currency string) string {
	if m == nil {
		return money(0, currency)
	}
	return m.Amount
}

// recordFilter is what the flags of listings and exports choose.
type recordFilter struct {
	call.TimeFlags

	search, order, agent              string
	least, most, currency             string
	statuses, reasons, codes, entries []string
	unpaid                            bool
}

func (f *recordFilter) flags(cmd *cobra.Command) {
	flags := cmd.Flags()
	f.TimeFlags.Flags(cmd, "only requests made ")
	flags.StringVar(&f.search, "search", "", "find by payout `number`, order number, customer account, provider reference or external reference")
	flags.StringVar(&f.order, "order", "", "filter by order `number`")
	flags.StringVar(&f.agent, "agent", "", "filter by requesting agent `id`")
	flags.StringSliceVar(&f.statuses, "status", nil, "filter by `status`, such as PAID or REFUSED")
	flags.StringSliceVar(&f.reasons, "reason", nil, "filter by payout `reason`")
	flags.StringSliceVar(&f.codes, "failure", nil, "filter by failure `code` (first failed rule or rail code), such as QUOTA_EXCEEDED")
	flags.StringSliceVar(&f.entries, "entry", nil, "filter by entry `point`, such as order_detail or batch")
	flags.BoolVar(&f.unpaid, "unpaid", false, "only payouts whose customer is still unpaid, or is owed a rest")
	flags.StringVar(&f.least, "min-amount", "", "minimum `amount`, such as 5.00")
	flags.StringVar(&f.most, "max-amount", "", "maximum `amount`")
	flags.StringVar(&f.currency, "currency", "", "filter by `currency`; required with amount filters if there are several")
}

// at is what the flags choose; what an amount is depends on the currency.
func (f *recordFilter) at(ctx context.Context, s *call.Session, m client.Merchant) (client.PayoutFilter, error) {
	out := client.PayoutFilter{
		On: f.TimeFlags.On(), Statuses: f.statuses, Reasons: f.reasons, FailureCodes: f.codes, Entries: f.entries, Agent: f.agent,
		OrderNo: f.order, Search: f.search, Currency: strings.ToUpper(f.currency), MinAmount: f.least, MaxAmount: f.most, Unpaid: f.unpaid,
		WholePurchase: f.order != "",
	}
	for _, bound := range []struct{ flag, text string }{{"--min-amount", f.least}, {"--max-amount", f.most}} {
		if bound.text == "" {
			continue
		}
		var err error
		if out.Currency == "" {
			if out.Currency, err = currencyOf(ctx, s, m, bound.flag); err != nil {
				return out, err
			}
		}
		if _, err = domain.ParseMoney(bound.text, domain.Currency(out.Currency)); err != nil {
			return out, problem.Usage("%s %s is not a valid %s amount", bound.flag, bound.text, out.Currency)
		}
	}
	return out, nil
}

// states are what --status may be.
var states = []domain.PayoutState{
	domain.Requested, domain.AwaitingSMS, domain.AwaitingApproval, domain.Authorized, domain.Submitted, domain.Unknown,
	domain.Paid, domain.Failed, domain.Cancelled, domain.Expired, domain.Rejected, domain.Returned, domain.Refused,
}

// check says what is wrong with flags, and which time they name.
func (f *recordFilter) check() (projections.Span, error) {
	for _, s := range f.statuses {
		if !slices.Contains(states, domain.PayoutState(strings.ToUpper(s))) {
			names := make([]string, len(states))
			for i, state := range states {
				names[i] = string(state)
			}
			return projections.Span{}, problem.Usage("invalid --status %s: use one of %s", s, strings.Join(names, ", "))
		}
	}
	return f.Span()
}

// tableRows is how many records a table shows unless --limit says otherwise: more
// than a screen, and a short wait. Scripts get all of them.
const tableRows = 100

func (a *app) payoutsCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "payouts", Short: "List, inspect, import, resolve and close payouts", RunE: call.NeedsVerb, Args: cobra.ArbitraryArgs}
	var f recordFilter
	var p paging
	ls := &cobra.Command{
		Use: "ls", Short: "List payouts and refused requests, newest first", Args: cobra.NoArgs,
		Long: "List payouts and refused requests by request time, newest first. To paginate, pass --cursor '' for\n" +
			"the first page of --limit rows, then the cursor printed with each page. Concurrent changes never\n" +
			"cause a row to be repeated or skipped. --as-of-position excludes later requests.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if _, err := f.check(); err != nil { // which says what is wrong with flags
				return err
			}
			return a.list(cmd, &p, records.Name, func(ctx context.Context, s *call.Session, m client.Merchant) error {
				chosen, err := f.at(ctx, s, m)
				if err != nil {
					return err
				}
				listing := story.Records(a.Words)
				if f.unpaid {
					listing = story.UnpaidRecords(a.Words)
				}
				return show(a, &p, listing, func(r types.Payout) story.Record { return story.RecordOf(a.Call, &r) },
					func(of client.Page, o ...client.Option) ([]types.Payout, types.Paging, error) {
						out, err := m.PayoutsPage(ctx, chosen, of, o...)
						return out.Payouts, out.Paging, err
					})
			})
		},
	}
	f.flags(ls)
	p.flags(ls, "records", true)
	show := &cobra.Command{
		Use: "show [NUMBER]", Short: "Show the history of a payout, or of all payouts for an order",
		Long: "Show the history of a payout or refused request, event by event. NUMBER is a payout number, an order\n" +
			"number or your external reference. If several payouts match, all are shown, newest first.",
		Args: cobra.MaximumNArgs(1),
	}
	payout := show.Flags().String("payout", "", "payout `number`, instead of the NUMBER argument")
	show.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case *payout == "" && len(args) == 1:
			*payout = args[0]
		case *payout == "" || len(args) == 1:
			return problem.Usage("give one payout or order number, either as an argument or with --payout")
		}
		return a.Dial(cmd.Context(), call.Needs{Views: []string{records.Name}}, func(ctx context.Context, s *call.Session) error { return showPayouts(ctx, s, *payout) })
	}
	cmd.AddCommand(ls, show, a.claimLinkCommand(), a.payoutsClose(), a.payoutsVoidTests())
	return cmd
}
