package intake

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/problem"
)

var (
	statementNeeds = []string{"reference", "outcome", "amount"}
	statementMay   = []string{"currency", "merchant", "rail_id", "code", "settled_at"}
)

// StatementCommand compares rails' statements with our book, and seals days.
func (a *App) StatementCommand() *cobra.Command {
	return call.Group("statement", "Reconcile rail statements and seal days",
		a.statementImport(), a.statementFetch(), a.statementList(), a.statementFiles(), a.statementDownload(), a.statementWithdraw(), a.statementSeal(), a.statementClose(), a.statementSeals())
}

func (a *App) statementImport() *cobra.Command {
	b := &statementfile.Statement{}
	var said tableFlags
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Reconcile a rail's statement file with the ledger", Args: cobra.ExactArgs(1),
		Long: "Reconcile a rail's statement file with the ledger. FILE is an Alipay or WeChat Pay bill, a Stripe or\n" +
			"PayPal report, a bank's CSV, camt.053, camt.054 or MT940 statement, or a table with these columns:\n\n" +
			"  " + strings.Join(statementNeeds, ", ") + "\n  optional: " + strings.Join(statementMay, ", ") + "\n\n" +
			"reference is the payout number; outcome is paid, failed or returned. Sales, fees and other\n" +
			"transactions are counted and skipped. All lines for one payout are evaluated together. If money went\n" +
			"out, the payout becomes paid, even if it had failed or expired. A mismatch opens a break, as does a\n" +
			"payout paid in the period that has no line. Lines already imported from an earlier statement are\n" +
			"ignored.\n\n" +
			"For a bank's table that is not recognized, map reference, settled_at and either a signed amount,\n" +
			"amount and direction, or out and in with --columns. The original file is stored as evidence.\n\n" +
			"A file is refused if it lists another rail's payouts, or if its debits and credits look swapped. Of a\n" +
			"file with several accounts, only the one with the payouts is read.\n\n" +
			"Without --merchant or a merchant column, each line is assigned to its payout's merchant; a payout\n" +
			"number that no merchant has opens a break without a merchant. The period is --from to --through, or else\n" +
			"the days of all the file's rows; dates are in the merchant's time zone. The whole\n" +
			"file is validated first; if it has errors, nothing is imported. Importing the same file again\n" +
			"returns the same results. Exit code 3 means that the statement was refused, not that it has breaks.",
	}
	f := cmd.Flags()
	f.StringVar(&b.Rail, "rail", "", "`name` of the rail that issued the statement")
	f.StringVar(&b.ID, "id", "", "the rail's statement `number` (default derived from the rail and the content)")
	f.StringVar(&b.From, "from", "", "start of the period: a date or `time`")
	call.EndFlags(cmd, &b.To, "the period has what was booked ")
	answerFlags(cmd, &b.Accounts, &b.AsIs)
	d := a.Action(cmd, domain.RolePlatform)
	f.BoolVar(&d.Check, "dry-run", false, "reconcile and report without recording anything")
	said.flags(cmd)
	f.Lookup("idempotency-key").Hidden = true
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		switch {
		case d.Key != "":
			return problem.Usage("--idempotency-key is not supported: a statement's keys are derived from its file")
		case b.Rail == "":
			return problem.Usage("--rail is required: give the rail that issued the statement")
		case (b.From == "") != (b.To == ""):
			return problem.Usage("--from must be used together with --through or --before")
		}
		b.File, err = a.take(args[0], statementfile.Form, said)
		defer func() { err = errors.Join(asProblem(err), b.File.Close()) }()
		if err != nil {
			return err
		}
		if err := b.Read(); err != nil { // before the ledger is opened
			return err
		}
		return importStatement(cmd.Context(), d, b, a.Merchant)
	}
	return cmd
}

// answerFlags answer the questions that a refused statement raises.
func answerFlags(cmd *cobra.Command, accounts *[]string, asIs *bool) {
	cmd.Flags().StringSliceVar(accounts, "account", nil, "last `digits` of the paying account, for a file with several; repeatable")
	cmd.Flags().BoolVar(asIs, "as-is", false, "accept a statement that looks like the wrong file, after you have checked it")
}

// importStatement imports a statement for a merchant, or for "" for all, and prints the result of each line.
func importStatement(ctx context.Context, d *call.Action, b *statementfile.Statement, merchant string) error {
	return d.Call.Dial(ctx, call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) (err error) {
		c, session := d.Call, s.Importer()
		session.Only = merchant
		session.Actor, session.As, err = d.By(s, domain.Actor{})
		if err != nil {
			return err
		}
		var parts []statementfile.Part
		all, err := statementfile.Import(ctx, session, b, statementfile.Options{DryRun: d.Check, Accepted: func(accepted []statementfile.Part) error {
			parts = accepted
			return describeStatement(ctx, s, b, parts, d.Check)
		}})
		if b.Incomplete {
			c.Note("%s", c.Words.Say("bill.incomplete"))
		}
		if limit, ok := errors.AsType[*statementfile.BreakLimitError](err); ok {
			return &problem.Problem{Exit: problem.ExitUsage, Code: "INVALID", Message: limit.Message}
		}
		if failed, ok := errors.AsType[*statementfile.PartError](err); ok {
			return (&call.Action{Call: c, Key: failed.Key}).Failed(s, call.Command{Type: domain.ImportStatement{}}, failed.Err)
		}
		if err == nil && len(parts) > 0 { // else nothing was asked of any merchant
			_, err = s.Seen(ctx, 0)
		}
		if err != nil {
			return err
		}
		return tellLines(s, all)
	})
}

// describeStatement prints how the file was read.
func describeStatement(ctx context.Context, s *call.Session, b *statementfile.Statement, parts []statementfile.Part, dry bool) error {
	if len(parts) > 0 {
		if err := s.At(ctx, parts[len(parts)-1].Merchant.ID()); err != nil {
			return err
		}
	}
	printNotes(s.Call, b.Notes())
	if b.OnlyTrades() {
		s.Call.Note("%s", s.Call.Words.Say("bill.trades"))
	} else if dry {
		return previewBeside(s.Call, b.File, s.Zone)
	}
	return nil
}
