package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
)

// Columns of a batch, as the first release took them.
var (
	batchNeeds = []string{"order_no", "amount", "reason"}
	batchMay   = []string{"currency", "customer", "earlier", "external", "buyer_note", "rail_note", "internal_note"}
)

// rowResult is the answer to one row.
type rowResult struct {
	Row       int               `json:"row" col:"row,right,wide"` // 1 is the first behind the header
	Line      int               `json:"line" col:"line,right"`
	Payout    string            `json:"payout_no" col:"payout no."`
	Status    string            `json:"status" col:"status"` // REFUSED, SKIPPED, FAULT, or where the payout stands
	Order     string            `json:"order_no" col:"order no."`
	Amount    string            `json:"amount" col:"amount,right"`
	Currency  string            `json:"currency" col:""`
	Rule      string            `json:"failure_code" col:"failure code"`
	Words     string            `json:"words" col:"description"`
	Failures  []problem.Failure `json:"failures,omitempty"`
	Key       string            `json:"idempotency_key,omitempty" col:"key,wide"`
	Repeated  bool              `json:"repeated,omitempty" col:"repeated,wide"`
	DryRun    bool              `json:"dry_run,omitempty"`
	Approval  bool              `json:"needs_approval,omitempty"`
	Refund    bool              `json:"refund_open,omitempty"`
	Unpaid    []string          `json:"unpaid,omitempty"`
	Repeats   string            `json:"repeats_payout,omitempty"`
	Bounced   string            `json:"bounced_payout,omitempty"`
	unsent    error             // why no code is on its way
	safeAgain bool              // a fault that the same key makes safe to try again
}

// PayoutsImport asks for the payouts of a table.
func (a *App) PayoutsImport() *cobra.Command {
	var said tableFlags
	var again bool
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Request up to 1,000 payouts from a CSV or spreadsheet file", Args: cobra.ExactArgs(1),
		Long: "Request up to 1,000 payouts from a CSV or spreadsheet file, and report the result of each row.\n\n" +
			"Required columns: " + strings.Join(batchNeeds, ", ") + "\nOptional columns: " + strings.Join(batchMay, ", ") + ", payee, payee_kind, payee_name, replaces\n\n" +
			"The labels of the console's Pay form work as headings too. Anything else that could change who is paid\n" +
			"stops the import with a question: another column, an unknown reason, a line between the rows, or a row\n" +
			"with a remark, a comment or a colour. The question names its answer for --columns, --pay-lines or\n" +
			"--skip-lines.\n\n" +
			"FILE may be compressed with gzip or ZIP. The whole file is validated first; if it has errors, nothing\n" +
			"is submitted. Importing the same file again returns the same results and pays nothing twice, even\n" +
			"after a spreadsheet program has re-saved it: each row's idempotency key is the SHA-256 of the\n" +
			"normalized content plus the row number. A row is skipped if another batch has paid its order for the\n" +
			"same reason or amount, or if its account has bounced. With --again, such rows and those that were\n" +
			"refused are requested anew. Exit code 3 means that some rows were refused or skipped.",
	}
	d := a.Action(cmd, domain.RoleOwner)
	cmd.Flags().BoolVar(&d.Check, "dry-run", false, "evaluate each row as if the earlier rows were submitted, without recording anything")
	said.sheetFlags(cmd, "request")
	cmd.Flags().BoolVar(&again, "again", false, "also request the rows that resemble an earlier batch, whose account has bounced, or that were refused")
	cmd.Flags().Lookup("idempotency-key").Hidden = true
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if d.Key != "" {
			return problem.Usage("--idempotency-key is not supported: a batch's keys are derived from its file")
		}
		in, err := a.take(args[0], importer.BatchForm, said)
		defer func() { err = errors.Join(asProblem(err), in.Close()) }()
		if err != nil {
			return err
		}
		return a.sendBatch(cmd.Context(), d, in, said.keep, again)
	}
	return cmd
}

// sendBatch sends a file's rows if all of them can be read.
func (a *App) sendBatch(ctx context.Context, d *call.Action, in *importer.Table, keep string, again bool) error {
	if _, err := d.Actor(); err != nil {
		return err
	}
	return d.Call.Dial(ctx, call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
		if err := s.AtNamed(ctx); err != nil {
			return err
		}
		actor, who, err := d.By(s, domain.Actor{})
		if err != nil {
			return err
		}
		profile := types.MerchantProfile{Currency: string(s.Currency())}
		if s.Profile != nil {
			profile = s.Profile.Profile
		}
		terms, err := importer.TermsOf(ctx, s.Client, s.ThisMerchant, profile)
		if err != nil {
			return err
		}
		file, err := importer.ReadBatch(in, terms)
		if err != nil {
			return err
		}
		rows, err := file.Decide()
		if err != nil {
			return err
		}
		if err := a.acceptSheet(d.Call, in, file.Sheet, keep); err != nil {
			return err
		}
		if d.Check {
			if err := previewBeside(d.Call, in, s.Zone); err != nil {
				return err
			}
		}
		key, err := batchKeyOf(ctx, s, in, file)
		if err != nil {
			return err
		}
		b := batch{Session: s, key: key, who: who, rows: rows}
		if s.Own {
			b.by = actor.String()
		}
		if err := b.prepare(ctx, again); err != nil {
			return err
		}
		results, err := b.send(ctx, d.Check)
		if err != nil {
			return err
		}
		if err := allAgain(ctx, s, results); err != nil {
			return err
		}
		results = withSkipped(results, file.Requests, d.Check)
		if err := b.recall(ctx, results); err != nil {
			return err
		}
		return tellBatch(d.Call, results, d.Check)
	})
}

// withSkipped adds the rows that the file itself holds back. A note names those that it marks as paid.
func withSkipped(results []rowResult, rows []importer.BatchRow, dry bool) []rowResult {
	for _, r := range rows {
		if q := r.Request; !r.Paid && !r.IsTaken() {
			results = append(results, rowResult{
				Row: r.Number, Line: r.Line, Status: types.RowSkipped, Order: q.OrderNo, Amount: q.Money.Amount, Currency: q.Money.Currency, Words: r.WhyLeftOut(), DryRun: dry,
			})
		}
	}
	slices.SortFunc(results, func(a, b rowResult) int { return a.Line - b.Line })
	return results
}

// tellBatch lists the rows, and says by its error what became of the whole.
func tellBatch(c *call.Call, all []rowResult, dry bool) error {
	if err := (print.Listing[rowResult]{Rows: print.Each(all)}).Show(&c.Printer); err != nil {
		return err
	}
	refused, faults, held, again := 0, 0, 0, false
	var unsent error
	approvals, replayed := 0, false
	for _, r := range all {
		if r.Approval {
			approvals++
		}
		if unsent == nil {
			unsent = r.unsent
		}
		switch r.Status {
		case string(domain.Refused):
			refused++
			replayed = replayed || r.Repeated
		case types.RowSkipped:
			held++
		case "FAULT":
			faults++
			again = again || r.safeAgain
		}
	}
	if approvals > 0 {
		c.Note("%s", c.Words.Say("batch.approval", "n", approvals))
	}
	rows := []any{"n", fmt.Sprint(refused), "of", fmt.Sprint(len(all))}
	switch {
	case faults > 0:
		p := &problem.Problem{Exit: problem.ExitFault, Code: "BATCH_FAULT", Message: fmt.Sprintf("%d of %d rows failed with an error", faults, len(all))}
		if again {
			p.Exit, p.Try = problem.ExitUnavailable, "import the same file again; accepted rows are not submitted twice"
		}
		return p
	case refused > 0:
		p := &problem.Problem{Exit: problem.ExitRefused, Code: "ROWS_REFUSED", Message: c.Words.Say("batch.refused", rows...), Refused: problem.Refused{DryRun: dry}}
		if replayed {
			p.Try = c.Words.Say("batch.refused.earlier")
		}
		return p
	case unsent != nil:
		return unsent
	case held > 0:
		return &problem.Problem{Exit: problem.ExitRefused, Code: "ROWS_SKIPPED", Message: c.Words.Say("batch.skipped.rows", "n", held, "of", len(all))}
	}
	c.Note("%s", c.Words.Say("batch.ok", "n", fmt.Sprint(len(all))))
	return nil
}
