package intake

import (
	"fmt"

	"github.com/amends-ledger/amends/internal/app/cli/call"
	"github.com/amends-ledger/amends/internal/app/cli/print"
	"github.com/amends-ledger/amends/internal/app/problem"
	"github.com/amends-ledger/amends/internal/workflow/importer"
)

// lineResult is what one line came to, or a payout that has none.
type lineResult struct {
	Row       int               `json:"row"`  // 0: there is no line
	Line      int               `json:"line"` // of the file
	Merchant  string            `json:"merchant"`
	Statement string            `json:"statement"`
	Reference string            `json:"reference"`
	Amount    string            `json:"amount"`
	Currency  string            `json:"currency"`
	Outcome   string            `json:"outcome"`
	Result    string            `json:"result"` // AGREES, RESOLVED, BREAK or REFUSED
	Break     string            `json:"break"`
	Kind      string            `json:"kind"`   // of the break
	Status    string            `json:"status"` // of a payout whose outcome the line told
	Words     string            `json:"words"`
	Failures  []problem.Failure `json:"failures,omitempty"`
	Repeated  bool              `json:"repeated,omitempty"`
	DryRun    bool              `json:"dry_run,omitempty"`
}

var lineColumns = []print.Column{
	{Key: "row", Title: "row", Right: true},
	{Key: "line", Title: "line", Right: true, Wide: true},
	{Key: "merchant", Title: "merchant"},
	{Key: "statement", Title: "statement", Wide: true},
	{Key: "reference", Title: "reference"},
	{Key: "amount", Title: "amount", Right: true},
	{Key: "currency", Title: ""},
	{Key: "outcome", Title: "their status"},
	{Key: "result", Title: "result"},
	{Key: "break", Title: "break"},
	{Key: "kind", Title: "kind", Wide: true},
	{Key: "status", Title: "status", Wide: true},
	{Key: "words", Title: "description"},
}

func (r lineResult) cells() []string {
	return []string{
		print.Count(r.Row), print.Count(r.Line), r.Merchant, r.Statement, r.Reference, r.Amount, r.Currency, r.Outcome, r.Result, r.Break, r.Kind, r.Status, r.Words,
	}
}

// tellLines lists the lines, and says by its error whether a part was refused.
func tellLines(s *call.Session, results []importer.LineResult) error {
	c, sum, all := s.Call, importer.Summarize(results), make([]lineResult, len(results))
	for i, r := range results {
		all[i] = lineResult{
			Row: r.Row, Line: r.Line, Merchant: r.Merchant, Statement: r.Statement, Reference: r.Reference, Amount: r.Money.Amount(), Currency: string(r.Money.Currency),
			Outcome: r.Outcome, Result: r.Result, Break: r.Break, Kind: r.Kind, Status: r.Status, Words: r.Words, Repeated: r.Repeated, DryRun: r.DryRun,
		}
		for _, f := range r.Failures {
			all[i].Failures = append(all[i].Failures, s.Failing(f))
		}
	}
	if err := (print.Listing[lineResult]{Name: "lines", Columns: lineColumns, Cells: lineResult.cells, Rows: print.Each(all), Empty: c.Words.Say("line.none")}).Show(&c.Printer); err != nil {
		return err
	}
	if n := sum.Refused; n > 0 {
		p := &problem.Problem{Exit: problem.ExitRefused, Code: "STATEMENT_REFUSED", Message: c.Words.Say("line.refused", "n", fmt.Sprint(n), "of", fmt.Sprint(len(all)))}
		for _, r := range all {
			if len(r.Failures) > 0 {
				p.Failures = r.Failures
				break
			}
		}
		return p
	}
	if sum.Repeated > 0 {
		c.Note("%s", c.Words.Say("line.repeated", "n", fmt.Sprint(sum.Repeated)))
	}
	if sum.Repeated == 0 || sum.Repeated < len(all) {
		c.Note("%s", c.Words.Say("line.sum", "agree", fmt.Sprint(sum.Agreeing), "resolved", fmt.Sprint(sum.Resolved), "breaks", fmt.Sprint(sum.Breaks)))
	}
	if sum.Breaks > 0 {
		c.Note("%s %s", c.Words.Say("next"), c.Hint("breaks ls"))
	}
	return nil
}
