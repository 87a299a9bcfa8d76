package operate

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/cli/print"
)

// tellBench shows a report in the format that was asked for.
func (a *App) tellBench(rep bench.Report, markdown bool) error {
	switch {
	case markdown:
		return benchMarkdown(a.Out, rep)
	case a.Format == print.AsJSON:
		return a.Object(rep)
	case a.Format == print.AsTable && len(rep.Rows) > 0:
		fmt.Fprintf(a.Out, "%s\n\n", benchMachine(rep.Machine))
	}
	if err := a.benchListing(rep.Rows).Show(&a.Printer); err != nil || a.Format != print.AsTable {
		return err
	}
	a.tellGoals(rep)
	return nil
}

func (a *App) benchListing(rows []bench.Row) print.Listing[bench.Row] {
	return print.Listing[bench.Row]{
		Rows: print.Each(rows), Empty: "nothing was measured",
		Columns: []print.Column[bench.Row]{
			{Key: "name", Title: "benchmark", Value: func(r bench.Row) string { return r.Name }},
			{Key: "ours", Title: "result", Right: true, Value: func(r bench.Row) string { return a.benchFigure(r.Ours) }},
			{Key: "ceiling", Title: "baseline", Right: true, Value: func(r bench.Row) string {
				if r.Ceiling == nil {
					return ""
				}
				return a.benchFigure(*r.Ceiling)
			}},
			{Key: "ratio", Title: "ratio", Right: true, Value: func(r bench.Row) string {
				if r.Ceiling == nil {
					return ""
				}
				return fmt.Sprintf("%.2f", *r.Ratio)
			}},
			{Key: "unit", Title: "unit", Value: func(r bench.Row) string { return r.Unit }},
			{Key: "goal", Title: "target", Value: func(r bench.Row) string { return goalText(r.Goal) }},
			{Key: "reached", Value: func(r bench.Row) string {
				if a.Format != print.AsTable && r.Reached != nil {
					return strconv.FormatBool(*r.Reached)
				}
				return reachedMark(r)
			}},
			{Key: "what", Title: "what", Wide: true, Value: func(r bench.Row) string { return r.What }},
			{Key: "against", Title: "against", Wide: true, Value: func(r bench.Row) string { return r.Against }},
			{Key: "size", Title: "size", Value: func(r bench.Row) string { return r.Size }},
			{Key: "note", Title: "note", Wide: true, Value: func(r bench.Row) string { return r.Note }},
		},
	}
}

// benchFigure is a figure for people, and in full for scripts.
func (a *App) benchFigure(v float64) string {
	if a.Format != print.AsTable {
		return strconv.FormatFloat(v, 'f', -1, 64)
	}
	return roundFigure(v)
}

// roundFigure keeps three digits or more, and sets the thousands apart.
func roundFigure(v float64) string {
	switch {
	case v < 0.1 && v > -0.1:
		return strconv.FormatFloat(v, 'f', 4, 64)
	case v < 10 && v > -10:
		return strconv.FormatFloat(v, 'f', 2, 64)
	case v < 100 && v > -100:
		return strconv.FormatFloat(v, 'f', 1, 64)
	}
	digits := strconv.FormatFloat(v, 'f', 0, 64)
	sign := ""
	if digits[0] == '-' {
		sign, digits = "-", digits[1:]
	}
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return sign + digits
}

func goalText(g *bench.Goal) string {
	if g == nil {
		return ""
	}
	sign, bound := "≥", g.AtLeast
	if g.AtMost != 0 {
		sign, bound = "≤", g.AtMost
	}
	text := sign + " " + strings.TrimSuffix(roundFigure(bound), ".00")
	if g.Of == "ratio" {
		text = "ratio " + sign + " " + strconv.FormatFloat(bound, 'f', -1, 64)
	}
	return text
}

func reachedMark(r bench.Row) string {
	switch {
	case r.Reached == nil:
		return ""
	case *r.Reached:
		return "✓"
	}
	return "✗"
}

// benchMachine is the machine in one line.
func benchMachine(m bench.Machine) string {
	parts := []string{m.At.Format(time.DateOnly), fmt.Sprintf("%d CPUs", m.CPUs)}
	for _, s := range []string{m.CPU, m.System, m.Kernel, m.Disk, m.Go} {
		if s != "" {
			parts = append(parts, s)
		}
	}
	if m.Load != "" {
		parts = append(parts, "initial load average "+m.Load)
	}
	return strings.Join(append(parts, fmt.Sprintf("size %s, median of %d rounds, %.0f s total", m.Size, m.Rounds, m.Seconds)), " · ")
}

// tellGoals names goals that were missed, and what else people should know.
func (a *App) tellGoals(rep bench.Report) {
	paint := a.Painter(a.Out)
	missed, aimed := 0, 0
	for _, r := range rep.Rows {
		if r.Reached == nil {
			continue
		}
		if aimed++; !*r.Reached {
			missed++
		}
	}
	fmt.Fprintln(a.Out)
	if aimed > 0 {
		fmt.Fprintf(a.Out, "%d of %d targets met.\n", aimed-missed, aimed)
	}
	for _, r := range rep.Rows {
		if r.Reached != nil && !*r.Reached {
			fmt.Fprintf(a.Out, "%s %s missed its target: %s, %s\n", paint.Bad("✗"), r.Name, aimedFigure(r, r.Goal), goalText(r.Goal))
		}
	}
	for _, r := range rep.Rows {
		if r.Note != "" {
			fmt.Fprintf(a.Out, "%s\n", paint.Quiet("  "+r.Name+": "+r.Note))
		}
	}
	for _, s := range rep.Skipped {
		fmt.Fprintf(a.Out, "%s\n", paint.Quiet("  "+s.Name+": not measured, "+s.Why))
	}
}

// aimedFigure is what the goal is about, with its unit.
func aimedFigure(r bench.Row, g *bench.Goal) string {
	text := roundFigure(r.Ours) + " " + r.Unit
	if g.Of == "ratio" && r.Ratio != nil {
		text = fmt.Sprintf("%.2f of the baseline", *r.Ratio)
	}
	return text
}

// benchMarkdown prints the results as a Markdown table.
func benchMarkdown(w io.Writer, rep bench.Report) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s.\n\n", benchMachine(rep.Machine))
	b.WriteString("| benchmark | result | baseline | ratio | unit | target | | description |\n" +
		"|---|--:|--:|--:|---|---|---|---|\n")
	for _, r := range rep.Rows {
		ceiling, ratio, what := "", "", r.What
		if r.Ceiling != nil {
			ceiling, ratio = roundFigure(*r.Ceiling), fmt.Sprintf("%.2f", *r.Ratio)
			what += "; baseline: " + r.Against
		}
		if r.Size != "" {
			what += " (" + r.Size + ")"
		}
		if r.Note != "" {
			what += ". " + r.Note
		}
		mark := ""
		if r.Reached != nil {
			mark = map[bool]string{true: "met", false: "**missed**"}[*r.Reached]
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s | %s | %s | %s |\n",
			r.Name, roundFigure(r.Ours), ceiling, ratio, r.Unit, goalText(r.Goal), mark, strings.ReplaceAll(what, "|", "\\|"))
	}
	for _, s := range rep.Skipped {
		fmt.Fprintf(&b, "\n`%s` was not measured: %s.\n", s.Name, s.Why)
	}
	_, err := io.WriteString(w, b.String())
	return err
}
