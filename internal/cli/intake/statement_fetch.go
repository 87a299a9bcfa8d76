package intake

import (
	"context"
	"errors"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/config/connection"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/rails"
)

func (a *App) statementFetch() *cobra.Command {
	var rail, day, file string
	var skip, asIs bool
	var accounts []string
	cmd := &cobra.Command{
		Use: "fetch --rail NAME", Short: "Download a day's statement from a rail and import it", Args: cobra.NoArgs,
		Long: "Download a day's statement from a live rail and import it like amends statement import. With --file,\n" +
			"save it without importing. amends serve does this every day and catches up on missed days. Importing\n" +
			"a day twice changes nothing. If the provider has no statement for a day on which the ledger paid\n" +
			"through the rail, the statement is late and the exit code is 7. The statement is compared with the\n" +
			"payouts of all merchants; a default merchant does not apply.",
	}
	f := cmd.Flags()
	f.StringVar(&rail, "rail", "", "`name` of the rail")
	f.StringVar(&day, "day", "", "`date` in the provider's time zone (default the latest available statement)")
	f.StringVarP(&file, "file", "f", "", "save the statement to this `file` instead of importing it")
	f.BoolVar(&skip, "skip-reconciled", false, "do nothing if imported statements already cover the day and its payouts")
	answerFlags(cmd, &accounts, &asIs)
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if file != "" && a.NamesOne() {
			return problem.Usage("--file saves the rail's whole statement, and takes no --merchant: remove one of them")
		}
		biller, err := a.biller(rail)
		if err != nil {
			return err
		}
		at := connection.LastBill(biller, a.Now())
		if day != "" {
			if at, err = time.Parse(time.DateOnly, day); err != nil {
				return problem.Usage("invalid --day %s: use YYYY-MM-DD, such as 2026-12-21", day)
			}
		}
		ctx, cancel := a.Bounded(cmd.Context())
		defer cancel()
		merchant := ""
		if cmd.Flags().Changed("merchant") {
			merchant = a.Merchant
		}
		now := a.Now()
		if file != "" { // nothing is imported
			now = time.Time{}
		}
		download, err := statementfile.Fetch(ctx, statementfile.FetchRequest{
			Rail: rail, Biller: biller, Day: at, SkipReconciled: skip, Now: now,
			Ledger: func(fn func(*statementfile.Session) error) error {
				return a.Dial(ctx, call.Needs{}, func(_ context.Context, s *call.Session) error {
					session := s.Importer()
					session.Only = merchant
					return fn(session)
				})
			},
		})
		switch _, unavailable := errors.AsType[*statementfile.UnavailableError](err); {
		case unavailable:
			return &problem.Problem{Exit: problem.ExitUnavailable, Code: "NO_STATEMENT", Message: err.Error(), Try: "retry later, or download the statement and run amends statement import"}
		case errors.Is(err, statementfile.ErrReconciled):
			return nil
		case errors.Is(err, rails.ErrNoBill):
			a.Note("%s: %v", at.Format(time.DateOnly), err)
			return nil
		case err != nil:
			return err
		case file != "":
			return os.WriteFile(file, download.Content, 0o600)
		}
		b, err := a.openDownload(download)
		defer func() { err = errors.Join(asProblem(err), b.File.Close()) }()
		if err != nil {
			return err
		}
		b.Accounts, b.AsIs = accounts, asIs
		// The command has none of an action's flags, so they keep their defaults.
		return importStatement(cmd.Context(), a.Action(&cobra.Command{}, domain.RolePlatform), b, merchant)
	}
	return cmd
}

// openDownload reads a download with the saved mappings. Close the statement's file in any case.
func (a *App) openDownload(d *statementfile.Download) (*statementfile.Statement, error) {
	saved, err := a.keptMappings()
	if err != nil {
		return &statementfile.Statement{}, err
	}
	return d.Open(importer.Options{Saved: saved, Lang: a.Lang(), Say: a.Words.Say})
}

// biller is a rail that is connected and offers statements.
func (a *App) biller(name string) (rails.Biller, error) {
	if name == "" {
		return nil, problem.Usage("--rail is required: give the rail that issued the statement")
	}
	folder, err := a.HomeFolder()
	if err != nil {
		return nil, err
	}
	known, err := connection.Read(datadir.Home(folder).Connections())
	if err != nil {
		return nil, problem.Usage("%v", err)
	}
	i := slices.IndexFunc(known, func(c connection.Connection) bool { return c.Name == name })
	if i < 0 {
		if program, _ := datadir.Home(folder).Program(); program.Rail == name {
			return nil, problem.Usage("rail %s is part of a program, and only that can fetch its statements: download them yourself and run amends statement import", name)
		}
		return nil, problem.NotFound("live rail "+name+" not found", a.Hint("rails ls"))
	}
	rail, err := known[i].Open(nil)
	if err != nil {
		return nil, problem.Usage("%v", err)
	}
	biller, ok := rails.As[rails.Biller](rail)
	if !ok {
		return nil, problem.Usage("rail %s does not provide statements: download them yourself and run amends statement import", name)
	}
	return biller, nil
}
