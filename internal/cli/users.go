package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/remaining"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) userCommand() *cobra.Command {
	return call.Group("user", "Manage console logins", a.userInvite(), a.userReset(), a.userList(), a.userRemove())
}

// dialUsers is Dial for a command that needs the keys of tokens, which a ledger gets on first use.
func (a *app) dialUsers(ctx context.Context, fn func(context.Context, *call.Session) error) error {
	if !a.AtServer() {
		folder, err := a.HomeFolder()
		if err != nil {
			return err
		}
		if _, err := datadir.Home(folder).OpenRing(ctx, a.Clock); err != nil {
			return err
		}
	}
	return a.Dial(ctx, call.Needs{}, fn)
}

// merchantOfRole returns the merchant that a role is at; "" for all. saysAll is as for call.Call.Granted.
func (a *app) merchantOfRole(ctx context.Context, s *call.Session, role string, saysAll bool) (string, error) {
	r := domain.Role(role)
	if r == domain.RoleOwner || r == domain.RoleAgent {
		return s.Named(ctx)
	}
	return a.Granted(ctx, saysAll || r == domain.RolePlatform, s.HasSeveral)
}

// linkFacts is an invitation as scripts read it.
type linkFacts struct {
	Link    string `json:"link"`
	Expires string `json:"expires_at"`
}

// linkCommand completes a command that prints the link which create returns.
func (a *app) linkCommand(cmd *cobra.Command, create func(context.Context, *call.Session, []string) (types.Invitation, error)) *cobra.Command {
	var origin string
	cmd.Flags().StringVar(&origin, "url", "", "`URL` at which people reach the server (default: its public address)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.dialUsers(cmd.Context(), func(ctx context.Context, s *call.Session) error {
			invitation, err := create(ctx, s, args)
			if err != nil {
				return err
			}
			switch {
			case origin != "":
			case invitation.Origin != "":
				origin = invitation.Origin
			case a.AtServer():
				origin = s.Address()
			case a.PublicURL() != "":
				origin = a.PublicURL()
			case a.Settings.Text("serve.tls_cert") != "":
				origin = "https://" + a.Settings.Text("serve.listen")
			default:
				origin = "http://" + a.Settings.Text("serve.listen")
			}
			if invitation.Notes != nil {
				defer a.noteRemaining(append([]string{a.Words.Say("remaining.replaced")}, *invitation.Notes...))
			}
			facts := linkFacts{strings.TrimRight(origin, "/") + invitation.Path, print.Moment(invitation.ExpiresAt)}
			if a.Format != print.AsTable {
				return a.Facts(facts)
			}
			fmt.Fprintln(a.Out, facts.Link)
			a.Note("the link works once, until %s", facts.Expires)
			return nil
		})
	}
	return cmd
}

func (a *app) userInvite() *cobra.Command {
	return a.linkCommand(&cobra.Command{
		Use: "invite ROLE [ACCOUNT]", Short: "Create an invitation link for a role", Args: cobra.RangeArgs(1, 2),
		Long: "Create a single-use link for a role: platform (an administrator), owner, agent, finance, auditor or\n" +
			"viewer (a read-only auditor).\n" +
			"Whoever opens it chooses a login name and password. ACCOUNT is the agent's ID, or any ID for other\n" +
			"roles; an owner needs none. With several merchants, finance and auditors need --merchant ID, or\n" +
			"--merchant - for all.",
	}, func(ctx context.Context, s *call.Session, args []string) (types.Invitation, error) {
		invite := types.MemberInvite{Role: args[0]}
		if len(args) > 1 {
			invite.Account = args[1]
		} else if invite.Role != string(domain.RoleOwner) {
			return types.Invitation{}, problem.Usage("ACCOUNT is required for the role %s", problem.OneLine(invite.Role))
		}
		merchant, err := a.merchantOfRole(ctx, s, invite.Role, false)
		switch {
		case err != nil:
			return types.Invitation{}, err
		case merchant == "":
			return s.InviteMember(ctx, invite)
		}
		return s.Merchant(merchant).InviteMember(ctx, invite)
	})
}

func (a *app) userReset() *cobra.Command {
	return a.linkCommand(&cobra.Command{
		Use: "reset NAME", Short: "Create a link that sets a login's password", Args: cobra.ExactArgs(1),
		Long: "Create a single-use link that sets the password of the login NAME, lifts its lock and ends its\n" +
			"sessions. The login keeps its roles. Use it when the only administrator is locked out.",
	}, func(ctx context.Context, s *call.Session, args []string) (types.Invitation, error) {
		return s.ResetPassword(ctx, args[0])
	})
}

// memberFacts is a role of a login, as scripts read it.
type memberFacts struct {
	Merchant     string `json:"merchant" col:"merchant"`
	Role         string `json:"role" col:"role"`
	Account      string `json:"account" col:"account"`
	User         string `json:"user" col:"login"`
	InvitedUntil string `json:"invited_until" col:"invited until"`
}

func (a *app) userList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List logins and pending invitations, one line per role", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.dialUsers(cmd.Context(), func(ctx context.Context, s *call.Session) error {
				list := s.Members
				if a.Given("merchant") || a.AtServer() && a.Merchant != "" {
					list = s.Merchant(a.Merchant).Members
				}
				all, err := list(ctx)
				if err != nil {
					return err
				}
				var rows []memberFacts
				for _, m := range all.Members {
					rows = append(rows, memberFacts{m.Merchant, m.Role, m.Account, m.User, print.MomentAt(m.InvitedUntil)})
				}
				return print.Listing[memberFacts]{Name: "users", Rows: print.Each(rows), Empty: "no users"}.Show(&a.Printer)
			})
		},
	}
}

func (a *app) userRemove() *cobra.Command {
	return &cobra.Command{
		Use: "rm ROLE ACCOUNT", Short: "Remove a role from its login and revoke its tokens", Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.dialUsers(cmd.Context(), func(ctx context.Context, s *call.Session) error {
				merchant, err := a.merchantOfRole(ctx, s, args[0], true)
				if err != nil {
					return err
				}
				remove, list := s.RemoveMember, s.Members
				if merchant != "" {
					remove, list = s.Merchant(merchant).RemoveMember, s.Merchant(merchant).Members
				}
				if err := remove(ctx, args[0], args[1]); err != nil {
					return err
				}
				left, err := list(ctx, client.Leaving(args[0]+"/"+args[1]))
				defer a.noteRemaining(remaining.Notes(left.Remaining))
				if err != nil { // the removal stands, and may have ended the caller's own token
					defer a.noteRemaining([]string{a.Words.Say("remaining.unknown")})
				}
				return a.Done("removed %s/%s", problem.OneLine(args[0]), problem.OneLine(args[1]))
			})
		},
	}
}

func (a *app) noteRemaining(notes []string) {
	for _, note := range notes {
		fmt.Fprintln(a.Err, "!", problem.OneLine(note))
	}
}
