package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

type claimLinkFacts struct {
	Payout    string `json:"payout_no" col:""`
	URL       string `json:"url" col:""`
	ExpiresAt string `json:"expires_at" col:""`
}

func (a *app) claimLinkCommand() *cobra.Command {
	var revoke, reissue bool
	var why string
	cmd := &cobra.Command{
		Use: "link PAYOUT", Short: "Print, revoke or reissue a payout's claim link", Args: cobra.ExactArgs(1),
		Long: "Print, revoke or reissue a payout's claim link. Whoever has the link can claim the money, so send\n" +
			"it to the customer alone. An owner or agent sees it only if the policy sets claim_links_to_staff.\n" +
			"Printing it is recorded, except with a platform's token, and the account that claims then counts\n" +
			"as entered by staff.",
	}
	f := cmd.Flags()
	f.BoolVar(&revoke, "revoke", false, "disable the link; the money stays reserved")
	f.BoolVar(&reissue, "reissue", false, "replace the link with a new one; the deadline stays")
	f.StringVar(&why, "why", "", "`reason` to record with --revoke or --reissue")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		command, change := domain.Command(domain.RevokeClaimLink{}), client.Merchant.RevokeClaimLink
		switch {
		case revoke && reissue:
			return problem.Usage("--revoke cannot be combined with --reissue, which revokes the previous link too")
		case reissue:
			command, change = domain.ReissueClaimLink{}, client.Merchant.ReissueClaimLink
		case !revoke:
			return d.Give(cmd.Context(), a.printClaimLink(d, args[0]))
		}
		return d.Give(cmd.Context(), nobodys(call.OfPayout(command, args[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
			return call.Receipt(change(m, ctx, no, why, o...))
		})))
	}
	return cmd
}

// printClaimLink retrieves the link for the platform, and asks to show it to staff. The API records both for a person.
func (a *app) printClaimLink(d *call.Action, payout string) call.Making {
	return func(ctx context.Context, s *call.Session) (call.Command, error) {
		no, _, err := s.AtPayout(ctx, payout)
		who, _ := d.Actor() // Give has checked it
		if err == nil && !s.Own && d.As == "" {
			var caller types.Caller
			caller, err = s.Caller(ctx)
			who.Role = domain.Role(caller.Role)
		}
		return call.Command{Type: domain.ShowClaimLink{}, Payout: no, Tells: true, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
			var shown client.Answer[types.ClaimLink]
			var err error
			if who.Role == domain.RolePlatform {
				shown.Value, err = s.ThisMerchant.ClaimLink(ctx, no)
			} else {
				shown, err = s.ThisMerchant.ShowClaimLink(ctx, no, o...)
			}
			if err != nil {
				return call.Result{}, err
			}
			return call.Result{}, a.writeClaimLink(claimLinkFacts{no, shown.Value.URL, print.MomentAt(shown.Value.ExpiresAt)})
		}}, err
	}
}

func (a *app) writeClaimLink(link claimLinkFacts) error {
	if a.Format == print.AsTable { // nothing else, so that a script can send it on
		_, err := fmt.Fprintln(a.Out, link.URL)
		return err
	}
	return print.Listing[claimLinkFacts]{Name: "claim_links", Rows: print.Each([]claimLinkFacts{link})}.Show(&a.Printer)
}
