package cli

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

// byHandCode is the code of a failure that somebody recorded without one.
const byHandCode = "BY_HAND"

func (a *app) payoutsResolve() *cobra.Command {
	var evidence, code, railID, bankDate string
	cmd := &cobra.Command{
		Use: "resolve PAYOUT paid|failed|returned|not_returned|arrived", Short: "Record a payout's outcome manually", Args: cobra.ExactArgs(2),
		Long: "Record a payout's outcome with its evidence: paid, failed, or returned if the money went out and came back.\n" +
			"The provider is queried first, and an outcome that it disproves is refused. Failed cancels a transfer that\n" +
			"the customer could still confirm, and returns the money to the wallet. Paid after failed, cancelled or\n" +
			"expired debits the wallet again and opens a break; failed after paid is refused. Paid for a number that\n" +
			"only an open break knows books the payment as a payout that a restore lost.\n" +
			"not_returned takes back a return that never happened, so that the payout counts as paid; no money is sent.\n" +
			"arrived takes back a dispute's finding that a paid payout did not reach its customer.\n" +
			"A statement resolves many payouts at once: amends statement import.",
	}
	f := cmd.Flags()
	f.StringVar(&evidence, "evidence", "", "`evidence` of the outcome, such as a letter, ticket or statement line")
	f.StringVar(&code, "code", "", "the rail's failure or return `code` (default "+byHandCode+")")
	f.StringVar(&railID, "rail-id", "", "the rail's reference `number` for the payment or return")
	f.StringVar(&bankDate, "bank-date", "", "`date` on which the bank returned the money, such as 2026-03-02; the return is booked today")
	d := a.Action(cmd, domain.RolePlatform)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if evidence == "" {
			return problem.Usage("--evidence is required: cite the letter, ticket or statement line that shows the outcome")
		}
		told := types.Outcome{Outcome: strings.ToLower(args[1]), RailID: railID, Code: code, Evidence: evidence, BankDate: bankDate}
		commands := map[string]domain.Command{
			"paid": domain.RecordPaid{}, "failed": domain.RecordFailed{}, "returned": domain.RecordReturned{}, "not_returned": domain.ReverseReturn{},
			"arrived": domain.RecordArrival{},
		}
		if commands[told.Outcome] == nil {
			return problem.Usage("invalid outcome %q: use paid, failed, returned, not_returned or arrived", args[1])
		}
		resolve := nobodys(call.OfPayout(commands[told.Outcome], args[0], func(ctx context.Context, m client.Merchant, no string, o ...client.Option) (call.Result, error) {
			return call.Receipt(m.ResolvePayout(ctx, no, told, o...))
		}))
		return d.Give(cmd.Context(), func(ctx context.Context, s *call.Session) (call.Command, error) {
			c, err := resolve(ctx, s)
			if p, ok := errors.AsType[*problem.Problem](err); ok && p.Exit == problem.ExitNotFound && told.Outcome == domain.LinePaid {
				if s.Call.Merchant, err = merchantOfLost(ctx, s, args[0], err); err == nil {
					return resolve(ctx, s)
				}
			}
			return c, err
		})
	}
	return cmd
}

// merchantOfLost is the merchant for a payment that only an open break knows. Without such a break it returns notFound.
func merchantOfLost(ctx context.Context, s *call.Session, no string, notFound error) (string, error) {
	all, err := breaksOf(ctx, s)
	if err != nil {
		return "", err
	}
	for _, b := range all {
		switch {
		case b.Kind != domain.BreakMissingHere || b.ClosedAt != "" || !strings.EqualFold(b.Reference, strings.TrimSpace(no)):
		case b.Merchant != "":
			return b.Merchant, nil
		default:
			return s.Named(ctx)
		}
	}
	return "", notFound
}
