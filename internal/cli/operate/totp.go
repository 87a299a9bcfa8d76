package operate

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/totp"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
)

// factors opens the second factors of the ledger in the home folder.
func (a *App) factors(ctx context.Context) (*totp.Guard, error) {
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	return datadir.Home(folder).OpenFactors(ctx, a.Clock)
}

// TOTPCommand is about owners' second factors.
func (a *App) TOTPCommand() *cobra.Command {
	return call.Group("totp", "Manage two-factor authentication (TOTP) for owners",
		a.totpEnroll(), a.totpConfirm(), a.totpVerify(), a.totpList(), a.totpRemove())
}

// ofOwner makes a verb about one owner. With a code it takes it as its argument.
func (a *App) ofOwner(cmd *cobra.Command, do func(context.Context, *totp.Guard, totp.Account, string) error) *cobra.Command {
	var owner string
	cmd.Flags().StringVar(&owner, "owner", "owner", "`id` of the owner account")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		ctx, cancel := a.Bounded(cmd.Context())
		defer cancel()
		if a.Merchant == "" {
			return problem.Usage("--merchant is required")
		}
		guard, err := a.factors(ctx)
		if err != nil {
			return err
		}
		code := ""
		if len(args) > 0 {
			code = args[0]
		}
		return do(ctx, guard, totp.Account{Merchant: a.Merchant, Owner: owner}, code)
	}
	return cmd
}

// enrolment is what the owner's app needs.
type enrolment struct {
	Secret  string `json:"secret"`
	URI     string `json:"uri"`
	Expires string `json:"expires_at"`
}

func (a *App) totpEnroll() *cobra.Command {
	var current string
	cmd := &cobra.Command{
		Use: "enroll", Short: "Generate a secret for an owner's authenticator app", Args: cobra.NoArgs,
		Long: "Generate a secret for an owner's authenticator app and print it once. Enter the secret in the app,\n" +
			"or turn the URI into a QR code. Then activate it with amends totp confirm. To replace an existing\n" +
			"second factor, pass one of its codes with --code; it remains valid until the new one is confirmed.",
	}
	cmd.Flags().StringVar(&current, "code", "", "current `code` from the second factor being replaced")
	return a.ofOwner(cmd, func(ctx context.Context, g *totp.Guard, who totp.Account, _ string) error {
		e, err := g.Begin(ctx, who, current)
		if err != nil {
			return err
		}
		if err := a.record(ctx, factorChange(domain.AccessFactorStarted, who)); err != nil {
			return err // nobody learns the secret
		}
		return a.Facts(enrolment{e.Secret, e.URI, print.Moment(e.Expires)})
	})
}

func (a *App) totpConfirm() *cobra.Command {
	cmd := &cobra.Command{Use: "confirm CODE", Short: "Complete enrollment with the first code", Args: cobra.ExactArgs(1)}
	return a.ofOwner(cmd, func(ctx context.Context, g *totp.Guard, who totp.Account, code string) error {
		if err := g.Confirm(ctx, who, code); err != nil {
			return err
		}
		a.recordDone(ctx, factorChange(domain.AccessFactorEnrolled, who))
		return a.Done("enrolled a second factor for %s", problem.OneLine(who.String()))
	})
}

func (a *App) totpVerify() *cobra.Command {
	cmd := &cobra.Command{
		Use: "verify CODE", Short: "Verify a one-time code", Args: cobra.ExactArgs(1),
		Long: fmt.Sprintf("Verify a one-time code. Each code is accepted only once. After %d consecutive wrong codes, every\n"+
			"further wrong code locks the second factor: for 15 minutes at first, then twice as long each time.", totp.FreeTries),
	}
	return a.ofOwner(cmd, func(ctx context.Context, g *totp.Guard, who totp.Account, code string) error {
		if err := g.Verify(ctx, who, code); err != nil {
			return err
		}
		return a.Done("the code is valid")
	})
}

func (a *App) totpRemove() *cobra.Command {
	cmd := &cobra.Command{
		Use: "rm", Short: "Remove an owner's second factor", Args: cobra.NoArgs,
		Long: "Remove an owner's second factor, for example after a lost phone. No code is required, so verify the\n" +
			"owner's identity first.",
	}
	return a.ofOwner(cmd, func(ctx context.Context, g *totp.Guard, who totp.Account, _ string) error {
		// Without the factor a password is enough, so this is a grant. A lost factor has no state.
		if state, err := g.State(ctx, who); err != nil || state.Enrolled || state.Pending {
			if err := a.record(ctx, factorChange(domain.AccessFactorRemoved, who)); err != nil {
				return err
			}
		}
		if err := g.Remove(ctx, who); err != nil {
			return err
		}
		return a.Done("removed the second factor of %s", problem.OneLine(who.String()))
	})
}

// factorFacts is where a second factor stands.
type factorFacts struct {
	Merchant string `json:"merchant" col:"merchant"`
	Owner    string `json:"owner" col:"owner"`
	State    string `json:"state" col:"state"` // enrolled, pending, locked or lost
	Since    string `json:"since" col:"since"`
	Wrong    int    `json:"wrong" col:"failed attempts,right"`
	Locked   string `json:"locked_until" col:"locked until"`
}

func (a *App) totpList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List second factors", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			guard, err := a.factors(ctx)
			if err != nil {
				return err
			}
			states, err := guard.List(ctx)
			if err != nil {
				return err
			}
			lost, err := guard.Lost(ctx)
			if err != nil {
				return err
			}
			var rows []factorFacts
			for _, who := range lost {
				if a.Merchant == "" || who.Merchant == a.Merchant {
					rows = append(rows, factorFacts{Merchant: who.Merchant, Owner: who.Owner, State: "lost"})
				}
			}
			for _, s := range states {
				if a.Merchant != "" && s.Account.Merchant != a.Merchant {
					continue
				}
				f := factorFacts{Merchant: s.Account.Merchant, Owner: s.Account.Owner, Since: print.Moment(s.Since), Wrong: s.Wrong, Locked: print.Moment(s.LockedUntil)}
				switch {
				case f.Locked != "":
					f.State = "locked"
				case s.Enrolled:
					f.State = "enrolled"
				case s.Pending:
					f.State = "pending"
				default: // an enrolment that nobody finished
					continue
				}
				rows = append(rows, f)
			}
			return print.Listing[factorFacts]{Name: "factors", Rows: print.Each(rows), Empty: "no second factors"}.Show(&a.Printer)
		},
	}
}
