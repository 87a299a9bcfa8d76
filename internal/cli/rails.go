package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) railsCommand() *cobra.Command {
	return call.Group("rails", "Manage payment rails", a.railsList(), a.railsCancel(), a.railsSandbox())
}

// railFacts is a rail; of the demo rail what it paid in one currency, by its own book.
type railFacts struct {
	Rail      string   `json:"rail" col:"rail"`
	Payments  int      `json:"payments"`
	Paid      string   `json:"paid" col:"paid,right"`
	Currency  string   `json:"currency" col:""`
	Kind      string   `json:"kind,omitempty"`
	Merchants []string `json:"merchants,omitempty" col:"merchants"`
	Closed    bool     `json:"closed,omitempty" col:"closed,yesno"`
	Trouble   string   `json:"trouble,omitempty" col:"error"`
}

func (a *app) railsList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List rails with their merchants, errors and sandbox totals", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				known, err := s.Rails(ctx, true)
				if err != nil {
					return err
				}
				var all []railFacts
				for _, r := range known.Rails {
					f := railFacts{Rail: r.Rail, Kind: r.Kind, Merchants: r.Merchants, Closed: r.Closed, Trouble: r.Trouble}
					if r.Rail == demoRail && !r.Closed {
						a.Note("%s", a.Painter(a.Err).Bad(a.Words.Say("demo.rail")))
					}
					for _, paid := range r.Book {
						f.Payments, f.Paid, f.Currency = paid.Payments, paid.Paid.Amount, paid.Paid.Currency
						all = append(all, f)
					}
					if len(r.Book) == 0 {
						all = append(all, f)
					}
				}
				return print.Listing[railFacts]{
					Name: "rails", Rows: print.Each(all),
					Columns: []print.Column[railFacts]{
						{Key: "payments", Title: "payments", Right: true, After: "rail", Value: func(r railFacts) string {
							if r.Kind != "" { // nobody here knows its own book
								return ""
							}
							return fmt.Sprint(r.Payments)
						}},
					},
				}.Show(&a.Printer)
			})
		},
	}
}

func (a *app) railsCancel() *cobra.Command {
	return &cobra.Command{
		Use: "cancel PAYOUT", Short: "Cancel a transfer that the customer has not yet accepted", Args: cobra.ExactArgs(1),
		Long: "Cancel a transfer that the customer has not yet accepted. When the rail confirms the cancellation,\n" +
			"the payout fails and its hold is released. If the customer accepts first, the payout is paid.",
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				no := strings.ToUpper(args[0])
				if err := s.CheckPayoutsMerchant(ctx, no); err != nil {
					return err
				}
				if err := s.CancelAtRail(ctx, no); err != nil {
					return err
				}
				_, err := fmt.Fprintf(a.Out, "%s %s\n", a.Painter(a.Out).Good("✓"), a.Words.Say("rail.cancelling", "payout", no))
				a.Note("%s", a.Hint("payouts watch "+no))
				return err
			})
		},
	}
}

func (a *app) railsSandbox() *cobra.Command {
	cmd := call.Group("sandbox", "Inject faults into the sandbox rail",
		a.sandboxNext(), a.sandboxList(), a.sandboxSettle(), a.sandboxClear())
	cmd.Long = "Inject faults into the sandbox rail to test how the ledger handles failures, lost responses and\n" +
		"unanswered queries. Faults are stored with the rail, so they apply to later commands. No real money\n" +
		"moves."
	return cmd
}

// demoRail is the rail of a new ledger, which moves no money.
const demoRail = "sandbox"

// troubles are what can be ordered for a payment.
var troubles = []struct {
	name, short string
	loses       bool // its answer: the rail can be silent about it
}{
	{"fail", "the payment fails", false},
	{"hold", "the payment is accepted and stays pending until settle", false},
	{"confirm", "like hold, but the customer must confirm; --why sets the confirmation link", false},
	{"timeout", "the payment succeeds, but the response is lost", true},
	{"timeout-failed", "the payment fails, and the response is lost", true},
	{"lost", "the request is lost and nothing is paid", true},
}

func troubleOf(name string) (loses, ok bool) {
	for _, t := range troubles {
		if t.name == name {
			return t.loses, true
		}
	}
	return false, false
}

func (a *app) sandboxNext() *cobra.Command {
	var payout, amount string
	var f types.RailFault
	var names, lines []string
	for _, t := range troubles {
		names, lines = append(names, t.name), append(lines, fmt.Sprintf("  %-15s %s", t.name, t.short))
	}
	cmd := &cobra.Command{
		Use: "next " + strings.Join(names, "|"), Short: "Inject a fault into the next matching payments", Args: cobra.ExactArgs(1),
		Long: "Inject a fault into the next matching payments:\n\n" + strings.Join(lines, "\n") + "\n\n" +
			"With --silent, the rail also ignores status queries for the payment until you run settle.\n" +
			"All payments match unless you pass --payout, --amount or --merchant.",
	}
	flags := cmd.Flags()
	flags.StringVar(&payout, "payout", "", "match only this payout `number`")
	flags.StringVar(&amount, "amount", "", "match only payouts of this `amount`")
	flags.IntVar(&f.Times, "times", 1, "number of `payments` to affect")
	flags.StringVar(&f.Code, "code", "", "failure `code` (default REJECTED)")
	flags.StringVar(&f.Why, "why", "", "failure `message`")
	flags.BoolVar(&f.Silent, "silent", false, "ignore status queries for the payment until settle")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		loses, ok := troubleOf(args[0])
		switch {
		case !ok:
			return problem.Usage("unknown fault %q: use one of %s", args[0], strings.Join(names, ", "))
		case f.Silent && !loses:
			return problem.Usage("--silent requires the fault timeout, timeout-failed or lost")
		case f.Times < 1:
			return problem.Usage("invalid --times %d: must be at least 1", f.Times)
		}
		f.Fault, f.PayoutNo = args[0], strings.ToUpper(payout)
		if f.Fault == "confirm" && f.Why == "" {
			f.Why = "https://pay.example/confirm"
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
			if a.Merchant != "" || amount != "" {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				f.Merchant = s.ThisMerchant.ID()
			}
			if amount != "" {
				m, err := s.Amount(amount)
				if err != nil {
					return err
				}
				f.Money = &m
			}
			kept, err := s.OrderRailFault(ctx, f)
			if err != nil {
				return err
			}
			return a.showTroubles(types.RailFaults{Faults: []types.RailFault{kept}})
		})
	}
	return cmd
}

// trouble is a standing order, or a silence, as scripts read it.
type trouble struct {
	No       string `json:"no" col:"no.,right"`
	Kind     string `json:"kind" col:"fault"` // or "silent": about a payment that was made
	Payout   string `json:"payout_no" col:"payout no."`
	Merchant string `json:"merchant" col:"merchant"`
	Amount   string `json:"amount" col:"amount,right"`
	Currency string `json:"currency" col:""`
	Times    int    `json:"times" col:"times,right,omitzero"`
	Code     string `json:"code" col:"code"`
	Why      string `json:"why" col:"why,wide"`
	Silent   bool   `json:"silent" col:"silent,yesno"`
}

func (a *app) sandboxList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List pending faults and silenced payments", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				all, err := s.RailFaults(ctx)
				if err != nil {
					return err
				}
				return a.showTroubles(all)
			})
		},
	}
}

func (a *app) showTroubles(known types.RailFaults) error {
	var all []trouble
	for _, f := range known.Faults {
		t := trouble{
			No: print.Number(f.No), Kind: f.Fault, Payout: f.PayoutNo, Merchant: f.Merchant, Times: f.Times, Code: f.Code, Why: f.Why, Silent: f.Silent,
		}
		if f.Money != nil {
			t.Amount, t.Currency = f.Money.Amount, f.Money.Currency
		}
		all = append(all, t)
	}
	for _, payout := range known.Silent {
		all = append(all, trouble{Kind: "silent", Payout: payout, Silent: true})
	}
	return print.Listing[trouble]{Name: "sandbox", Rows: print.Each(all), Empty: a.Words.Say("none.troubles")}.Show(&a.Printer)
}

func (a *app) sandboxSettle() *cobra.Command {
	return &cobra.Command{
		Use: "settle PAYOUT [paid|failed]", Short: "Settle a held or silenced sandbox payment", Args: cobra.RangeArgs(1, 2),
		Long: "Settle a sandbox payment: a held payment becomes paid (the default) or failed, and a silenced one\n" +
			"answers status queries again. The ledger sees the result at its next query: run amends payouts watch\n" +
			"PAYOUT.",
		RunE: func(cmd *cobra.Command, args []string) error {
			outcome := "paid"
			if len(args) == 2 {
				outcome = strings.ToLower(args[1])
			}
			if outcome != "paid" && outcome != "failed" {
				return problem.Usage("invalid outcome %q: use paid or failed", args[1])
			}
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				no := strings.ToUpper(args[0])
				if err := s.CheckPayoutsMerchant(ctx, no); err != nil {
					return err
				}
				err := s.SettleAtRail(ctx, no, outcome == "paid")
				if said, ok := errors.AsType[*client.Problem](err); ok && client.IsNotFound(err) {
					return problem.NotFound(said.Detail, a.Hint("rails sandbox ls"))
				}
				if err != nil {
					return err
				}
				_, err = fmt.Fprintf(a.Out, "%s %s\n", a.Painter(a.Out).Good("✓"), a.Words.Say("trouble.over", "payout", no))
				return err
			})
		},
	}
}

func (a *app) sandboxClear() *cobra.Command {
	return &cobra.Command{
		Use: "clear", Short: "Clear all pending faults and stop silencing payments", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
				if err := s.ClearRailFaults(ctx); err != nil {
					return err
				}
				return a.showTroubles(types.RailFaults{})
			})
		},
	}
}
