package cli

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/projections/records"
)

const sideUsage = "whose statement it is: the platform and auditors can enter the `side` customer (default your own)"

func (a *app) disputesCommand() *cobra.Command {
	return call.Group("disputes", "Manage disputes about payouts and refused requests",
		a.disputesOpen(), a.disputesReply(), a.disputesResolve(), a.disputesList(), a.disputesShow(), a.disputesPrint())
}

// sendDispute sends a command about the dispute of a payout.
type sendDispute func(ctx context.Context, no string, o ...client.Option) (client.Answer[types.Changed], error)

// onDispute makes a command about a payout's dispute. prepare runs once the merchant is known.
func onDispute(command domain.Command, payout string, prepare func(*call.Session) (sendDispute, error)) call.Making {
	return func(ctx context.Context, s *call.Session) (call.Command, error) {
		no, _, err := s.AtPayout(ctx, payout)
		if err != nil {
			return call.Command{}, err
		}
		send, err := prepare(s)
		return call.Command{Type: command, Payout: no, Send: func(ctx context.Context, o ...client.Option) (call.Result, error) {
			return call.Receipt(send(ctx, no, o...))
		}}, err
	}
}

// splitDispute accepts a payout number or a dispute's ID, and returns the payout and the dispute.
func splitDispute(arg string) (payout, dispute string) {
	id := strings.ToUpper(strings.TrimSpace(arg))
	if no := domain.PayoutOfDispute(id); no != "" {
		return no, id
	}
	return arg, client.TheOpenDispute
}

func checkDisputeKind(kind string) error {
	return checkChoice("--kind", kind, domain.DisputeKinds...)
}

// checkChoice accepts an empty value or one of the choices.
func checkChoice(flag, value string, choices ...string) error {
	if value != "" && !slices.Contains(choices, value) {
		return problem.Usage("invalid %s %s: use one of %s", flag, value, strings.Join(choices, ", "))
	}
	return nil
}

func checkSide(side string) error {
	return checkChoice("--side", side, domain.SideCustomer, domain.SideMerchant, domain.SidePlatform)
}

func (a *app) disputesOpen() *cobra.Command {
	var open types.DisputeOpen
	var claimed, answerBy, file string
	cmd := &cobra.Command{
		Use: "open PAYOUT", Short: "Open a dispute about a payout or a refused request", Args: cobra.ExactArgs(1),
		Long: "Open a dispute about a payout that has ended, or about a refused request. If one is open,\n" +
			"the complaint joins it.",
	}
	f := cmd.Flags()
	f.StringVar(&open.Why, "why", "", "`complaint` to record in the log")
	f.StringVar(&open.Kind, "kind", "", "`kind`: not_received, underpaid, wrong_payee or other (default other)")
	f.StringVar(&claimed, "claimed", "", "`amount` that is missing, not the total")
	f.StringVar(&open.Side, "side", "", sideUsage)
	f.StringVar(&answerBy, "answer-by", "", "response deadline as a `time`, such as 2027-01-10T18:00:00+08:00 (default in 15 days)")
	f.StringVarP(&file, "file", "f", "", "write the payout's evidence bundle, including the dispute, to this `file`")
	d := a.Action(cmd, domain.RoleOwner).Watched(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := cmp.Or(checkDisputeKind(open.Kind), checkSide(open.Side)); err != nil {
			return err
		}
		if answerBy != "" {
			at, err := time.Parse(time.RFC3339, answerBy)
			if err != nil {
				return problem.Usage("invalid --answer-by %s: use a time such as 2027-01-10T18:00:00+08:00", answerBy)
			}
			open.AnswerBy = &at
		}
		err := d.Give(cmd.Context(), onDispute(domain.OpenDispute{}, args[0], func(s *call.Session) (_ sendDispute, err error) {
			open.Claimed, err = s.OptionalAmount(claimed)
			return func(ctx context.Context, no string, o ...client.Option) (client.Answer[types.Changed], error) {
				return s.ThisMerchant.Contest(ctx, no, open, o...)
			}, err
		}))
		if err != nil || file == "" {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: true, Views: []string{records.Name}}, func(ctx context.Context, s *call.Session) error {
			return writeEvidence(ctx, s, args[0], file, false)
		})
	}
	return cmd
}

func (a *app) disputesReply() *cobra.Command {
	var reply types.DisputeReply
	cmd := &cobra.Command{
		Use: "reply PAYOUT", Short: "Reply to a payout's open dispute", Args: cobra.ExactArgs(1),
		Long: "Reply to a payout's open dispute, or to the dispute with this ID. The customer sees the reply\n" +
			"unless it is --internal.",
	}
	f := cmd.Flags()
	f.StringVar(&reply.Text, "text", "", "`text` of the reply, up to 1,000 characters")
	f.StringVar(&reply.Side, "side", "", sideUsage)
	f.BoolVar(&reply.Internal, "internal", false, "hide the reply from the customer")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if strings.TrimSpace(reply.Text) == "" {
			return problem.Usage("--text is required: give the text of the reply")
		}
		payout, dispute := splitDispute(args[0])
		return d.Give(cmd.Context(), onDispute(domain.ReplyToDispute{}, payout, func(s *call.Session) (sendDispute, error) {
			return func(ctx context.Context, no string, o ...client.Option) (client.Answer[types.Changed], error) {
				return s.ThisMerchant.ReplyToDispute(ctx, no, dispute, reply, o...)
			}, checkSide(reply.Side)
		}))
	}
	return cmd
}

func (a *app) disputesResolve() *cobra.Command {
	var end types.DisputeResolve
	var recovered, named string
	cmd := &cobra.Command{
		Use: "resolve PAYOUT", Short: "Resolve a payout's open dispute", Args: cobra.ExactArgs(1),
		Long: "Resolve a payout's open dispute as upheld (the complaint is justified) or dismissed. The owner can\n" +
			"resolve only a dispute in which nobody else has complained; otherwise use --as platform or auditor.\n" +
			"Recovered money is returned to the wallet; recording it requires --as platform.",
	}
	f := cmd.Flags()
	f.StringVar(&end.Outcome, "outcome", "", "`outcome`: upheld or dismissed")
	f.StringVar(&end.Reason, "reason", "", "`reason` for the outcome, shown to the customer")
	f.StringVar(&end.Why, "why", "", "internal `note` to record in the log")
	f.StringVar(&end.FollowUp, "follow-up", "", "`number` of the paid payout that settles the dispute, or none to resolve without the one that was requested")
	f.StringVar(&recovered, "recovered", "", "`amount` recovered from the payee")
	f.StringVar(&end.RepaidBy, "repaid-by", "", "`who` repaid the recovered amount: "+strings.Join(domain.Repayers(), ", "))
	f.StringVar(&end.BankReference, "bank-reference", "", "the bank's `reference` of the repayment")
	f.StringVar(&named, "dispute", "", "dispute `number` (default the open dispute)")
	d := a.Action(cmd, domain.RoleOwner)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if end.Outcome == "" {
			return problem.Usage("--outcome is required: use %s or %s", domain.DisputeUpheld, domain.DisputeDismissed)
		}
		payout, dispute := splitDispute(args[0])
		return d.Give(cmd.Context(), onDispute(domain.ResolveDispute{}, payout, func(s *call.Session) (_ sendDispute, err error) {
			end.Recovered, err = s.OptionalAmount(recovered)
			return func(ctx context.Context, no string, o ...client.Option) (client.Answer[types.Changed], error) {
				return s.ThisMerchant.ResolveDispute(ctx, no, cmp.Or(named, dispute), end, o...)
			}, err
		}))
	}
	return cmd
}
