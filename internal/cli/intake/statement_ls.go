package intake

import (
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// statementFacts is an imported statement, or a part of one, as scripts read it.
type statementFacts struct {
	Merchant   string `json:"merchant" col:"merchant"`
	Statement  string `json:"statement" col:"statement,main"`
	Rail       string `json:"rail" col:"rail"`
	From       string `json:"from" col:"from"`
	To         string `json:"to" col:"to"` // not included
	Lines      int    `json:"lines" col:"lines,right"`
	Paid       string `json:"paid" col:"paid,right,main"`
	Returned   string `json:"returned" col:"returned,right,main"`
	Currency   string `json:"currency" col:""`
	Resolved   int    `json:"resolved" col:"outcomes,right"`
	Breaks     int    `json:"breaks" col:"breaks,right"` // that it opened
	ImportedAt string `json:"imported_at" col:"imported"`
	Hash       string `json:"hash" col:"hash,wide"`
}

func (a *App) statementList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List imported statements, newest first", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.Dial(cmd.Context(), call.Needs{}, func(ctx context.Context, s *call.Session) error {
				var all []statementFacts
				if err := s.Importer().EachEvent(ctx, func(merchant string, e domain.Event, of *types.Event) error {
					if withdrawn, ok := e.(domain.StatementWithdrawn); ok {
						all = slices.DeleteFunc(all, func(f statementFacts) bool { return f.Merchant == merchant && f.Statement == withdrawn.Statement })
						return nil
					}
					s, _ := e.(domain.StatementImported)
					all = append(all, statementFacts{
						Merchant: merchant, Statement: s.Statement, Rail: s.Rail, From: print.Moment(s.From), To: print.Moment(s.To), Lines: s.Lines,
						Paid: s.Paid.Amount(), Returned: s.Returned.Amount(), Currency: string(s.Paid.Currency),
						Resolved: s.Resolved, Breaks: s.Breaks, ImportedAt: call.TimeOf(of.EffectiveAt).Format(time.RFC3339), Hash: s.Hash,
					})
					return nil
				}, domain.StatementImported{}, domain.StatementWithdrawn{}); err != nil {
					return err
				}
				slices.Reverse(all)
				return print.Listing[statementFacts]{Name: "statements", Rows: print.Each(all), Empty: a.Words.Say("none.statements")}.Show(&a.Printer)
			})
		},
	}
}
