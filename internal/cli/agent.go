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
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func (a *app) agentCommand() *cobra.Command {
	return call.Group("agent", "Manage a merchant's agents (sub-accounts)",
		a.agentAdd(), a.agentList(), a.agentGrant(), a.agentRemove())
}

func (a *app) agentAdd() *cobra.Command {
	var phone string
	cmd := &cobra.Command{Use: "add AGENT", Short: "Add an agent with no permissions", Args: cobra.ExactArgs(1)}
	cmd.Flags().StringVar(&phone, "phone", "", "phone `number` that receives the agent's SMS codes")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if phone == "" {
			return problem.Usage("--phone is required: give the number that receives the agent's SMS codes")
		}
		return d.Give(cmd.Context(), call.Changes(domain.AddAgent{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.AddAgent(ctx, types.Operator{ID: args[0], Phone: phone}, o...)
		}))
	}
	return cmd
}

// allPermissions are what an agent needs before it can initiate.
var allPermissions = []string{domain.PermissionView, domain.PermissionInitiate, domain.PermissionExport}

func (a *app) agentGrant() *cobra.Command {
	cmd := &cobra.Command{
		Use: "grant AGENT [PERMISSION,…]", Short: "Set an agent's permissions", Args: cobra.RangeArgs(1, 2),
		Long: "Set an agent's permissions. The default is view, initiate and export. Pass a\n" +
			"comma-separated list to grant only those, or \"none\" to revoke all. An agent needs all three to\n" +
			"request a payout. With approve, it can also approve and reject other agents' payouts.",
	}
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		permissions := allPermissions
		if len(args) == 2 {
			permissions = []string{}
			if args[1] != "none" {
				permissions = strings.Split(args[1], ",")
			}
		}
		return d.Give(cmd.Context(), call.OfMerchant(func(_ context.Context, s *call.Session) (call.Command, error) {
			return call.Command{Type: domain.GrantPermissions{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				lost := a.permissionsBeside(ctx, s, args[0], permissions)
				out, err := call.Receipt(s.ThisMerchant.GrantPermissions(ctx, args[0], permissions, o...))
				if len(lost) > 0 && len(permissions) > 0 {
					out.Warnings = append(out.Warnings, a.Words.Say("warn.permissions", "account", args[0], "permissions", a.Words.Join("clauses", lost)))
				}
				return out, err
			}}, nil
		}))
	}
	return cmd
}

// permissionsBeside labels the permissions that an agent has now, and that are not among the given ones.
func (a *app) permissionsBeside(ctx context.Context, s *call.Session, id string, given []string) (labels []string) {
	all, _ := s.ThisMerchant.Agents(ctx) // a key that cannot list agents may still grant
	for _, agent := range all.Agents {
		for _, p := range agent.Permissions {
			if agent.ID == id && !slices.Contains(given, p) {
				labels = append(labels, a.Label(explain.Permission, p))
			}
		}
	}
	return labels
}

func (a *app) agentRemove() *cobra.Command {
	cmd := &cobra.Command{Use: "rm AGENT", Short: "Remove an agent and revoke its access", Args: cobra.ExactArgs(1)}
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.RemoveAgent{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.RemoveAgent(ctx, args[0], o...)
		}))
	}
	return cmd
}

// agentFacts is an agent as scripts read it.
type agentFacts struct {
	Merchant    string   `json:"merchant" col:"merchant"`
	Agent       string   `json:"agent" col:"agent"`
	Permissions []string `json:"permissions"`
	CanPay      bool     `json:"can_pay" col:"can pay,after=quota,yesno"` // all permissions and an enabled quota
	Quota       string   `json:"quota" col:"quota,kind=quota"`            // none, enabled or disabled
	Phone       string   `json:"phone" col:"phone"`                       // masked
	PhoneSince  string   `json:"phone_since" col:"since,wide"`
}

func (a *app) agentList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List agents with their permissions and masked phone numbers", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			var all []agentFacts
			return a.SeeAll(cmd.Context(), func(ctx context.Context, s *call.Session) error {
				mine, err := agentsOf(ctx, s)
				all = append(all, mine...)
				return err
			}, func() error { return a.agentsShow(all) })
		},
	}
}

// agentsOf are those of the merchant, by their ids.
func agentsOf(ctx context.Context, s *call.Session) (all []agentFacts, err error) {
	found, err := s.ThisMerchant.Agents(ctx)
	for _, agent := range found.Agents {
		all = append(all, agentFacts{
			s.ThisMerchant.ID(), agent.ID, agent.Permissions, agent.CanPay, agent.Quota, agent.Phone, s.Local(call.TimeOf(agent.PhoneSince)),
		})
	}
	return all, err
}

func (a *app) agentsShow(all []agentFacts) error {
	return print.Listing[agentFacts]{
		Name: "agents", Rows: print.Each(all), Empty: a.Words.Say("none.quotas"),
		Columns: []print.Column[agentFacts]{
			{Key: "permissions", Title: "permissions", After: "agent", Value: func(f agentFacts) string {
				may := make([]string, len(f.Permissions))
				for i, p := range f.Permissions {
					may[i] = a.Label(explain.Permission, p)
				}
				return strings.Join(may, " ")
			}},
		},
	}.Show(&a.Printer)
}
