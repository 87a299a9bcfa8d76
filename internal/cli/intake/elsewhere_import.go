package intake

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/importer"
)

// ElsewhereImport records the compensations of a table as paid elsewhere.
func (a *App) ElsewhereImport() *cobra.Command {
	var said tableFlags
	var action importer.ElsewhereAction
	cmd := &cobra.Command{
		Use: "import FILE", Short: "Record past compensations from a CSV or spreadsheet file", Args: cobra.ExactArgs(1),
		Long: "Record each row of a file as paid elsewhere. Import the orders first. FILE has these columns:\n\n" +
			"  " + importer.ElsewhereForm.Names() + "\n\n" +
			"The file is read like a batch: anything that could change which rows count as paid stops the import\n" +
			"with a question, which names its answer for --columns, --pay-lines or --skip-lines. A row that matches\n" +
			"a real payout of Amends is left out, unless --pay-lines names it.\n\n" +
			"Rows may come in any order. Importing the same or a longer file adds only the new rows. A row with an\n" +
			"unknown order or a future date is listed, the others are recorded, and the command exits with 2. The\n" +
			"column that is read as note cannot be erased later.",
	}
	said.sheetFlags(cmd, "record")
	cmd.Flags().BoolVar(&action.DryRun, "dry-run", false, "preview the first rows and the result, without recording anything")
	cmd.Flags().BoolVar(&action.Withdraw, "undo", false, "withdraw the records that only this table stands for; those of other tables and of staff stay")
	cmd.Flags().BoolVar(&action.Unsourced, "undo-unsourced", false, "like --undo, and also withdraw the table's records that have no source; only if no other table and no record by hand has them")
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		action.Withdraw = action.Withdraw || action.Unsourced
		in, err := a.take(args[0], importer.ElsewhereForm, said)
		defer func() { err = errors.Join(asProblem(err), in.Close()) }()
		if err != nil {
			return err
		}
		return a.Dial(cmd.Context(), call.Needs{Acts: true, Orders: true}, func(ctx context.Context, s *call.Session) error {
			if err := s.AtNamed(ctx); err != nil {
				return err
			}
			return a.importElsewhere(ctx, s, in, said.keep, action)
		})
	}
	return cmd
}

func (a *App) importElsewhere(ctx context.Context, s *call.Session, in *importer.Table, keep string, action importer.ElsewhereAction) error {
	about, err := s.ThisMerchant.Get(ctx)
	if err != nil {
		return err
	}
	terms, err := importer.TermsOf(ctx, s.Client, s.ThisMerchant, about.Profile)
	if err != nil {
		return err
	}
	table, err := importer.ReadElsewhere(ctx, s.ThisMerchant, in, terms)
	if err != nil {
		return err
	}
	if err := table.Decide(action); err != nil {
		return err
	}
	if err := a.acceptSheet(s.Call, in, table.Sheet, keep); err != nil {
		return err
	}
	if action.DryRun {
		if err := previewBeside(s.Call, in, table.Zone); err != nil {
			return err
		}
	}
	result, err := table.Send(ctx, s.ThisMerchant, action)
	if err != nil {
		if !action.DryRun {
			s.Call.Note("%s", s.Call.Words.Say("elsewhere.stopped", "n", result.Changed))
		}
		return err
	}
	if result.Partial > 0 {
		s.Call.Note("%s", s.Call.Words.Say("elsewhere.partial", "n", result.Partial))
	}
	for _, finding := range slices.Concat(result.LeftOut, result.Doubts) {
		s.Call.Note("%s", finding)
	}
	if err := printElsewhereResult(s.Call, &result, action); err != nil {
		return err
	}
	if result.Failed > 0 {
		return &importer.FileError{Message: s.Call.Words.Say("elsewhere.failed", "n", result.Failed), Mistakes: result.Failures}
	}
	if action.Withdraw && result.Unsourced > 0 {
		return &importer.FileError{Message: s.Call.Words.Say("elsewhere.unsourced", "n", result.Unsourced)}
	}
	return nil
}

func printElsewhereResult(c *call.Call, r *importer.ElsewhereResult, action importer.ElsewhereAction) error {
	if c.Format != print.AsTable {
		return c.Object(*r)
	}
	message, known := "elsewhere.imported", r.Unchanged
	if action.Withdraw {
		message, known = "elsewhere.undone", r.Unchanged-r.Kept-r.Unsourced
	}
	text := c.Words.Say(message, "n", fmt.Sprint(r.Changed), "known", print.Count(known), "kept", print.Count(r.Kept),
		"orders", fmt.Sprint(r.Orders), "unpaid", print.Count(r.Unpaid))
	if action.DryRun {
		text = c.Words.Say("elsewhere.dry_run") + "\n" + text
	} else {
		text = c.Painter(c.Out).Good("✓") + " " + text
	}
	_, err := fmt.Fprintln(c.Out, text)
	return err
}
