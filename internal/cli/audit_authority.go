package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/projections/quota"
)

type authorityChange struct {
	At     string `json:"at" col:"time"`
	Change string `json:"change" col:"change"`
	Actor  string `json:"actor" col:"by"`
	Login  string `json:"login" col:"person"`
	Person string `json:"person" col:"person ID,wide"`
	Event  string `json:"event" col:"event,wide"`
}

func (a *app) auditAuthority() *cobra.Command {
	return &cobra.Command{
		Use: "authority", Short: "List who could pay how much, and who allowed it", Args: cobra.NoArgs,
		Long: "List the changes of agents, permissions, quotas, SMS exemptions and policies, newest first, each with its\n" +
			"person and local time. For what was in force at one moment, use amends audit replay --at.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{Views: []string{quota.Name}}, func(ctx context.Context, s *call.Session) error {
				if err := s.AtNamed(ctx); err != nil {
					return err
				}
				rows, err := authorityChanges(ctx, s)
				if err != nil {
					return err
				}
				return print.Listing[authorityChange]{Name: "changes", Rows: print.Each(rows), Empty: a.Words.Say("none.changes")}.Show(&a.Printer)
			})
		},
	}
}

func authorityChanges(ctx context.Context, s *call.Session) (all []authorityChange, _ error) {
	names := loginNames(ctx, s)
	for page := (client.Page{Limit: 200}); ; {
		got, err := s.ThisMerchant.AccessChanges(ctx, page, client.OfAuthority())
		if err != nil {
			return nil, err
		}
		for _, c := range got.Changes {
			all = append(all, authorityChange{s.Local(c.At), c.Summary, c.Actor, cmp.Or(names[c.Person], c.Person), c.Person, c.Action})
		}
		if got.Next == "" {
			return all, nil
		}
		page.Cursor = got.Next
	}
}

// loginNames has, by person ID, the logins that the caller may list.
func loginNames(ctx context.Context, s *call.Session) map[string]string {
	list, err := s.Members(ctx)
	if err != nil { // it may see only its merchant's, or none
		list, _ = s.ThisMerchant.Members(ctx)
	}
	names := map[string]string{}
	for _, m := range list.Members {
		if m.Person != "" {
			names[m.Person] = m.User
		}
	}
	return names
}
