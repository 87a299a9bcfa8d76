package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

func (a *app) serviceCommand() *cobra.Command {
	return call.Group("service", "Open, suspend or close a merchant's payout service",
		a.serviceOpen(), a.serviceStatus(), a.serviceSuspend(), a.serviceResume(), a.serviceClose())
}

func (a *app) serviceOpen() *cobra.Command {
	var open types.ServiceOpen
	var show bool
	cmd := &cobra.Command{
		Use: "open", Short: "Accept the agreement and open the payout service", Args: cobra.NoArgs,
		Long: "Accept the agreement and open the payout service. The agreement version, the account and the time\n" +
			"are recorded. The version is 1.1, unless the merchant's policy has another agreement_version.\n" +
			"Read the agreement first, with --show-agreement.",
	}
	cmd.Flags().StringVar(&open.Agreement, "agreement", "", "`version` of the agreement that the owner accepts")
	cmd.Flags().BoolVar(&show, "show-agreement", false, "print the text of the agreement, and accept nothing")
	cmd.Flags().BoolVar(&open.SMSCover, "sms-cover", false, "let one SMS code cover the next payouts of a session, if the policy allows that")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if show {
			return a.See(cmd.Context(), func(ctx context.Context, s *call.Session) error { return printAgreement(ctx, s, open.Agreement) })
		}
		if open.Agreement == "" {
			return a.See(cmd.Context(), agreementMissing)
		}
		return d.Give(cmd.Context(), call.Changes(domain.OpenService{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.AcceptAgreement(ctx, open, o...)
		}))
	}
	return cmd
}

func (a *app) serviceSuspend() *cobra.Command {
	var why string
	cmd := &cobra.Command{Use: "suspend", Short: "Suspend new payouts and submissions to rails", Args: cobra.NoArgs}
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.SuspendService{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.SuspendService(ctx, why, o...)
		}))
	}
	return cmd
}

func (a *app) serviceResume() *cobra.Command {
	cmd := &cobra.Command{Use: "resume", Short: "Resume a suspended service and release held payouts", Args: cobra.NoArgs}
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return d.Give(cmd.Context(), call.Changes(domain.ResumeService{}, func(ctx context.Context, m client.Merchant, o ...client.Option) (client.Answer[types.Changed], error) {
			return m.ResumeService(ctx, o...)
		}))
	}
	return cmd
}

func (a *app) serviceClose() *cobra.Command {
	var why string
	cmd := &cobra.Command{
		Use: "close", Short: "Close the service and cancel open payouts", Args: cobra.NoArgs,
		Long: "Close the service and cancel payouts that have not been submitted; cancelling requires --confirm.\n" +
			"The command is refused while a payout is at a rail or its outcome is unknown. You can reopen the\n" +
			"service later.",
	}
	var sure bool
	cmd.Flags().StringVar(&why, "why", "", "`reason` to record in the log")
	cmd.Flags().BoolVar(&sure, "confirm", false, "confirm that open payouts may be cancelled")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		return d.Give(cmd.Context(), call.OfMerchant(func(ctx context.Context, s *call.Session) (call.Command, error) {
			c := call.Command{Type: domain.CloseService{}, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
				return a.withWarnings(s.ThisMerchant.CloseService(ctx, why, o...))
			}}
			if sure {
				return c, nil
			}
			return c, surelyCancels(ctx, s, d, why)
		}))
	}
	return cmd
}

// surelyCancels asks whether payouts may be cancelled. What the ledger would refuse
// anyhow, and a key that has its answer, are left to the ledger.
func surelyCancels(ctx context.Context, s *call.Session, d *call.Action, why string) error {
	_, o, err := d.By(s, domain.Actor{})
	if err != nil {
		return err
	}
	would, err := s.ThisMerchant.CheckCloseService(ctx, why, append(o, client.WithKey(d.Key))...)
	if would.Position > 0 || err != nil { // of the stored answer
		return nil //nolint:nilerr // the command itself meets it
	}
	cancelled := 0
	for _, e := range would.Events {
		if e.Type == domain.TypeName(domain.PayoutCancelled{}) {
			cancelled++
		}
	}
	if cancelled == 0 {
		return nil
	}
	return &problem.Problem{
		Exit: problem.ExitUsage, Code: "CONFIRM", Message: s.Call.Words.Say("close.confirm", "n", print.Number(int64(cancelled))),
		Why: s.Call.Words.Say("close.confirm.why"), Try: s.Call.Hint("service close --confirm"),
	}
}

// serviceFacts is where a merchant's service stands.
type serviceFacts struct {
	Merchant    string `json:"merchant"`
	Service     string `json:"service"`
	Agreement   string `json:"agreement"`
	AgreedBy    string `json:"agreed_by"`
	AgreedAt    string `json:"agreed_at"`
	Policy      string `json:"policy"`
	Version     int    `json:"policy_version"`
	ExemptUpTo  string `json:"sms_exempt_max"`
	Available   string `json:"available"`
	Held        string `json:"held"`
	Arrears     string `json:"arrears"`
	OpenPayouts int    `json:"open_payouts"`
	Owed        string `json:"owed"` // by the wallet
	SuspendedBy string `json:"suspended_by,omitempty"`
}

func (a *app) serviceStatus() *cobra.Command {
	return &cobra.Command{
		Use: "status", Short: "Show the service status and anything that blocks payouts", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.See(cmd.Context(), func(_ context.Context, s *call.Session) error {
				f := factsOfMerchant(s)
				return a.Facts(serviceFacts{
					f.Merchant, f.Service, f.Agreement, f.AgreedBy, f.AgreedAt, f.Policy, f.Adopted, f.ExemptUpTo,
					f.Available, f.Held, f.Arrears, f.OpenPayouts, f.Owed, f.SuspendedBy,
				})
			})
		},
	}
}
