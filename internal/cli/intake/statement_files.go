package intake

import (
	"context"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/domain"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// shortHash is how much of a file's SHA-256 a table shows, and statement download needs.
const shortHash = 12

func (a *App) statementFiles() *cobra.Command {
	return &cobra.Command{
		Use: "files", Short: "List the original statement files, newest first", Args: cobra.NoArgs,
		Long: "List the original files that amends statement import and amends statement fetch have stored as evidence,\n" +
			"with the fees and the closing balance of the account where the file has them.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
				all, err := s.StatementFiles(ctx)
				if err != nil {
					return err
				}
				return print.Listing[types.StatementFile]{
					Name: "statement_files", Rows: print.Each(all.Files), Empty: a.Words.Say("none.statements"),
					Columns: []print.Column[types.StatementFile]{
						{Key: "sha256", Title: "SHA-256", Value: func(f types.StatementFile) string {
							if a.Format == print.AsTable {
								return f.SHA256[:min(len(f.SHA256), shortHash)]
							}
							return f.SHA256
						}},
						{Key: "name", Title: "name", Value: func(f types.StatementFile) string { return f.Name }},
						{Key: "rail", Title: "rail", Value: func(f types.StatementFile) string { return f.Rail }},
						{Key: "statements", Title: "statements", Value: func(f types.StatementFile) string { return strings.Join(f.Statements, " ") }},
						{Key: "bytes", Title: "bytes", Right: true, Wide: true, Value: func(f types.StatementFile) string { return strconv.FormatInt(f.Bytes, 10) }},
						{Key: "fees", Title: "fees", Right: true, Main: true, Value: statementFees},
						{Key: "closing_balance", Title: "closing balance", Right: true, Main: true, Value: closingBalances},
						{Key: "stored_at", Title: "stored", Value: func(f types.StatementFile) string { return f.StoredAt.Format(time.RFC3339) }},
						{Key: "withdrawn", Title: "withdrawn", Value: func(f types.StatementFile) string { return strconv.FormatBool(f.Withdrawn) }},
					},
				}.Show(&a.Printer)
			})
		},
	}
}

func statementFees(f types.StatementFile) string {
	var all []string
	for _, t := range f.Totals {
		all = append(all, strings.TrimSpace(t.Currency+" "+t.Fees))
	}
	return strings.Join(all, ", ")
}

func closingBalances(f types.StatementFile) string {
	var all []string
	for _, t := range f.Totals {
		if t.ClosingBalance != "" {
			all = append(all, strings.TrimSpace(t.Currency+" "+t.ClosingBalance))
		}
	}
	return strings.Join(all, ", ")
}

func (a *App) statementDownload() *cobra.Command {
	var to string
	cmd := &cobra.Command{
		Use: "download STATEMENT|SHA256", Short: "Download the original file of a statement", Args: cobra.ExactArgs(1),
		Long: "Download the original file of a statement, byte for byte. Give the statement's number from amends\n" +
			"statement ls or the file's SHA-256 from amends statement files. The content is checked against its hash.",
	}
	cmd.Flags().StringVarP(&to, "file", "f", "", "write to this new `file` (default standard output)")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
			all, err := s.StatementFiles(ctx)
			if err != nil {
				return err
			}
			f, err := a.findStatementFile(all.Files, args[0])
			if err != nil {
				return err
			}
			download := func(w io.Writer) error { return s.DownloadStatementFile(ctx, f, w) }
			if to == "" {
				return download(a.Out)
			}
			return call.WriteNewFile(to, download)
		})
	}
	return cmd
}

func (a *App) statementWithdraw() *cobra.Command {
	var rail string
	decision := types.BankDecision{Action: domain.ReconcileWithdraw}
	cmd := &cobra.Command{
		Use: "withdraw STATEMENT|SHA256", Short: "Remove a wrong statement file from the books", Args: cobra.ExactArgs(1),
		Long: "Remove a wrong statement file from the books. Returns that only it proved are reversed, breaks that\n" +
			"only it showed are closed, and the files that it replaced count again. Payments and failures that it\n" +
			"booked remain. The file stays stored. To restore it, import it again.",
	}
	cmd.Flags().StringVar(&decision.Why, "why", "", "the `reason`, for the log (required)")
	cmd.Flags().StringVar(&rail, "rail", "", "withdraw only what was imported for the rail with this `name`")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return a.Dial(cmd.Context(), call.Needs{Acts: true}, func(ctx context.Context, s *call.Session) error {
			all, err := s.StatementFiles(ctx)
			if err != nil {
				return err
			}
			files := slices.DeleteFunc(all.Files, func(f types.StatementFile) bool { return rail != "" && f.Rail != rail })
			found, err := a.findStatementFile(files, args[0])
			if err != nil {
				return err
			}
			for _, f := range files {
				if f.SHA256 == found.SHA256 && (f.Rail == found.Rail || strings.HasPrefix(f.SHA256, strings.ToLower(args[0]))) {
					decision.Items = append(decision.Items, f.ID)
				}
			}
			if _, err = s.DecideReconciliation(ctx, decision); err == nil {
				a.Note("%s", a.Words.Say("bill.withdrawn", "name", found.Name))
			}
			return err
		})
	}
	return cmd
}

// partSuffix matches what the parts of a long statement add to its number.
var partSuffix = regexp.MustCompile(`/[0-9]+$`)

// findStatementFile finds a file by a statement's number, or else by its hash.
func (a *App) findStatementFile(files []types.StatementFile, name string) (types.StatementFile, error) {
	for _, matches := range []func(types.StatementFile) bool{
		func(f types.StatementFile) bool { return slices.Contains(f.Statements, name) },
		func(f types.StatementFile) bool {
			return slices.Contains(f.Statements, partSuffix.ReplaceAllString(name, ""))
		},
		func(f types.StatementFile) bool {
			return len(name) >= shortHash && strings.HasPrefix(f.SHA256, strings.ToLower(name))
		},
	} {
		var found types.StatementFile
		var hashes, listed []string
		for _, f := range files {
			if matches(f) && !slices.Contains(hashes, f.SHA256) {
				found, hashes = f, append(hashes, f.SHA256)
				listed = append(listed, f.SHA256[:min(len(f.SHA256), shortHash)]+" ("+f.Name+")")
			}
		}
		if len(hashes) > 1 {
			return found, problem.Usage("several files were imported as %s; give one of their hashes: %s", name, strings.Join(listed, ", "))
		}
		if len(hashes) == 1 {
			return found, nil
		}
	}
	return types.StatementFile{}, problem.NotFound("statement file "+strconv.Quote(name)+" not found", a.Hint("statement files"))
}
