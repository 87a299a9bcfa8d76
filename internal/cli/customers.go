package cli

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

func (a *app) customersCommand() *cobra.Command {
	return call.Group("customers", "Mark customers whose payouts all need approval",
		a.customerMark("mark", "Require approval for each payout to a customer", true),
		a.customerMark("unmark", "Remove a customer's mark", false),
		a.customersMarked())
}

func (a *app) customerMark(name, short string, marked bool) *cobra.Command {
	var byPseudonym bool
	cmd := &cobra.Command{
		Use: name + " ORDER|PAYOUT", Short: short, Args: cobra.ExactArgs(1),
		Long: short + ". Name the customer by one of their orders or payouts.\nA mark applies to all of their orders at the merchant.",
	}
	cmd.Flags().BoolVar(&byPseudonym, "pseudonym", false, "the argument is the customer's pseudonym")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		change := types.CustomerMarkChange{Marked: marked}
		switch {
		case byPseudonym:
			change.Pseudonym = args[0]
		case domain.IsPayoutNo(strings.ToUpper(args[0])):
			change.PayoutNo = args[0]
		default:
			change.OrderNo = args[0]
		}
		return d.Give(cmd.Context(), call.Changes(domain.SetCustomerMark{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.SetCustomerMark(ctx, change, o...)
		}))
	}
	return cmd
}

// markedCustomer is a mark as scripts read it.
type markedCustomer struct {
	Customer  string `json:"customer_account" col:"customer"` // masked; empty after an erasure
	Order     string `json:"order_no" col:"order no."`
	MarkedAt  string `json:"marked_at" col:"marked"`
	Pseudonym string `json:"pseudonym" col:"pseudonym"`
}

func (a *app) customersMarked() *cobra.Command {
	return &cobra.Command{
		Use: "marked", Short: "List marked customers", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				all, err := markedCustomers(ctx, s.ThisMerchant)
				if err != nil {
					return err
				}
				return print.Listing[markedCustomer]{Rows: print.Each(all), Empty: a.Words.Say("none.marks")}.Show(&a.Printer)
			})
		},
	}
}

func markedCustomers(ctx context.Context, m client.Merchant) (all []markedCustomer, err error) {
	const largestPage = 1_000
	next := client.Page{Limit: largestPage}
	for {
		page, err := m.CustomerMarks(ctx, next)
		for _, c := range page.Marks {
			all = append(all, markedCustomer{c.Customer, c.OrderNo, print.MomentAt(&c.MarkedAt), c.Pseudonym})
		}
		if err != nil || page.Next == "" {
			return all, err
		}
		next.Cursor = page.Next
	}
}
