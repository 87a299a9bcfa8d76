package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/dispute/narrative"
	"github.com/amends-ledger/amends/internal/problem"
)

// printBrief prints the answer, and then the history with one line for each step.
func printBrief(a *call.Call, v *narrative.View) {
	printSummary(a.Out, v, v.Brief())
	fmt.Fprintln(a.Out)
	for _, alert := range v.Alerts {
		fmt.Fprintln(a.Out, "!", problem.OneLine(a.Words.Say("replay.line", "name", alert.Name, "value", alert.Value)))
	}
	fmt.Fprintln(a.Out, v.Decided)
	fmt.Fprintln(a.Out, a.Words.Say("replay.more", "checks", v.Rules.Gist))
}

func printSummary(w io.Writer, v *narrative.View, lines []string) {
	fmt.Fprintln(w, problem.OneLine(strings.TrimSuffix(v.Overview.Title+" · "+v.Overview.About, " · ")))
	for _, line := range lines {
		fmt.Fprintln(w, problem.OneLine(line))
	}
}

// printConclusion prints the order's summary, and then the people, the proof and the rules of the payout.
func printConclusion(w io.Writer, v *narrative.View) {
	printSummary(w, v, v.Overview.Lines())
	if len(v.Overview.Rows) > 1 {
		fmt.Fprintln(w, v.Title)
	}
	facts := slices.Concat(v.People.Facts, v.Proof.Facts, v.Rules.Facts)
	if v.Overview.Cases == nil { // an earlier release's evidence has no summary
		facts = append(facts, v.Disputes...)
	}
	for _, fact := range facts {
		fmt.Fprintf(w, "  %s: %s\n", fact.Name, problem.OneLine(fact.Value))
	}
	fmt.Fprintln(w)
	if v.Decided != "" {
		fmt.Fprintln(w, v.Decided)
	}
}

// printDetails prints the conclusion, every check, and every step with its person and the balances that it changed.
func printDetails(a *call.Call, v *narrative.View) error {
	p := &a.Printer
	printConclusion(p.Out, v)
	if len(v.Checks) > 0 {
		fmt.Fprintln(p.Out, v.Rules.Gist)
		if err := checkListing(append(v.Failed(), v.Passed()...)).Show(p); err != nil {
			return err
		}
	}
	fmt.Fprintln(p.Out)
	last := ""
	for _, e := range v.Steps {
		fmt.Fprintf(p.Out, "  %s  %s\n", e.At.Format(time.DateTime), problem.OneLine(e.What))
		about := []string{problem.OneLine(e.By)}
		if e.State != "" { // another payout's step has none
			about = append(about, e.State)
		}
		if line := strings.Join(append(about, movesOf(e)...), " · "); line != last { // else the same person went on, and nothing changed
			fmt.Fprintf(p.Out, "  %19s  %s\n", "", p.Painter(p.Out).Quiet(line))
			last = line
		}
	}
	return nil
}

func movesOf(e narrative.Step) (all []string) {
	for _, m := range e.Moved {
		all = append(all, m.Name+" "+m.Before+" → "+m.After)
	}
	return all
}

func checkMark(holds bool) string {
	if holds {
		return "✓"
	}
	return "✗"
}

func checkListing(checks []narrative.Check) print.Listing[narrative.Check] {
	return print.Listing[narrative.Check]{
		Name: "checks", Rows: print.Each(checks),
		Columns: []print.Column[narrative.Check]{
			{Key: "result", Value: func(c narrative.Check) string {
				if c.Approved {
					return "!"
				}
				return checkMark(c.Holds)
			}},
			{Key: "rule", Title: "rule", Value: func(c narrative.Check) string {
				if c.Finding != "" {
					return c.Title + " · " + c.Finding
				}
				return c.Title
			}},
			{Key: "limit", Title: "limit", Right: true, Value: func(c narrative.Check) string { return c.Limit }},
			{Key: "used", Title: "used", Right: true, Value: func(c narrative.Check) string { return c.Used }},
			{Key: "asked", Title: "requested", Right: true, Value: func(c narrative.Check) string { return c.Asked }},
			{Key: "code", Title: "code", Value: func(c narrative.Check) string { return c.Rule }},
		},
	}
}
