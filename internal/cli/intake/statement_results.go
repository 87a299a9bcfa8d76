package intake

import (
	"fmt"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
)

// lineResult is what one line came to, or a payout that has none.
type lineResult struct {
	Row       int               `json:"row" col:"row,right,omitzero"`        // 0: there is no line
	Line      int               `json:"line" col:"line,right,wide,omitzero"` // of the file
	Merchant  string            `json:"merchant" col:"merchant"`
	Statement string            `json:"statement" col:"statement,wide"`
	Reference string            `json:"reference" col:"reference"`
	Amount    string            `json:"amount" col:"amount,right"`
	Currency  string            `json:"currency" col:""`
	Outcome   string            `json:"outcome" col:"their status"`
	Result    string            `json:"result" col:"result"` // AGREES, RESOLVED, BREAK or REFUSED
	Break     string            `json:"break" col:"break"`
	Kind      string            `json:"kind" col:"kind,wide"`     // of the break
	Status    string            `json:"status" col:"status,wide"` // of a payout whose outcome the line told
	Words     string            `json:"words" col:"description"`
	Failures  []problem.Failure `json:"failures,omitempty"`
	Repeated  bool              `json:"repeated,omitempty"`
	DryRun    bool              `json:"dry_run,omitempty"`
}

// tellLines lists the lines, and says by its error whether a part was refused.
func tellLines(s *call.Session, results []statementfile.LineResult) error {
	c, sum, all := s.Call, statementfile.Summarize(results), make([]lineResult, len(results))
	for i, r := range results {
		all[i] = lineResult{
			Row: r.Row, Line: r.Line, Merchant: r.Merchant, Statement: r.Statement, Reference: r.Reference, Amount: r.Money.Amount(), Currency: string(r.Money.Currency),
			Outcome: r.Outcome, Result: r.Result, Break: r.Break, Kind: r.Kind, Status: r.Status, Words: r.Words, Repeated: r.Repeated, DryRun: r.DryRun,
		}
		for _, f := range r.Failures {
			all[i].Failures = append(all[i].Failures, s.Failing(f))
		}
	}
	if err := (print.Listing[lineResult]{Name: "lines", Rows: print.Each(all), Empty: c.Words.Say("line.none")}).Show(&c.Printer); err != nil {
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
