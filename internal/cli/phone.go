package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) phoneCommand() *cobra.Command {
	return call.Group("phone", "Manage the phone numbers that receive SMS codes", a.phoneShow(), a.phoneChange())
}

// phoneFacts is an operator's phone: masked, and since when.
type phoneFacts struct {
	Merchant string `json:"merchant"`
	Account  string `json:"account"`
	Phone    string `json:"phone"`
	Since    string `json:"since"` // empty: since the beginning
}

func (a *app) phoneShow() *cobra.Command {
	return &cobra.Command{
		Use: "show [ACCOUNT]", Short: "Show the owner's or an agent's masked phone number", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.See(cmd.Context(), func(ctx context.Context, s *call.Session) error {
				if len(args) == 0 || args[0] == s.Profile.Owner {
					return a.Facts(phoneFacts{s.ThisMerchant.ID(), s.Profile.Owner, s.Profile.OwnerPhone, s.Local(call.TimeOf(s.Profile.OwnerPhoneSince))})
				}
				all, err := s.ThisMerchant.Agents(ctx)
				if err != nil {
					return err
				}
				for _, agent := range all.Agents {
					if agent.ID == args[0] {
						return a.Facts(phoneFacts{s.ThisMerchant.ID(), agent.ID, agent.Phone, s.Local(call.TimeOf(agent.PhoneSince))})
					}
				}
				return problem.NotFound("account "+args[0]+" not found", a.Hint("agent ls"))
			})
		},
	}
}

func (a *app) phoneChange() *cobra.Command {
	var account string
	cmd := &cobra.Command{
		Use: "change NUMBER", Short: "Change the owner's or an agent's phone number", Args: cobra.ExactArgs(1),
		Long: "Change a phone number. The owner can change any account's number; an agent only its own. For a\n" +
			"period set by the policy, all of that account's payouts then need an SMS code, including exempt\n" +
			"ones.",
	}
	cmd.Flags().StringVar(&account, "account", "", "`id` of the agent whose number changes (default the acting account)")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.ChangePhone{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.ChangePhone(ctx, types.Phone{Account: account, Phone: args[0]}, o...)
		}))
	}
	return cmd
}
