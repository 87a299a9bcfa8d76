package print

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// Problem writes a problem to people, or as one JSON object to scripts.
func Problem(w io.Writer, p *problem.Problem, lang string, asJSON bool, paint Painter) {
	if asJSON {
		enc := json.NewEncoder(w)
		enc.SetEscapeHTML(false)
		if enc.Encode(p) == nil {
			return
		}
	}
	for _, m := range p.Mistakes {
		fmt.Fprintln(w, m)
	}
	if p.More > 0 {
		fmt.Fprintf(w, "and %d more\n", p.More)
	}
	printFailures(w, p.Failures, paint)
	if len(p.Failures) > 0 {
		fmt.Fprintln(w, paint.Quiet("  "+p.Message))
		printContext(w, p)
		return
	}
	fmt.Fprintf(w, "%s  %s\n", paint.Bad("✗ "+p.Code), p.Message)
	if p.Why != "" {
		fmt.Fprintln(w, "  why:  "+p.Why)
	}
	if p.Try != "" {
		fmt.Fprintln(w, "  "+advice(p.Try, lang))
	}
	printContext(w, p)
}

// advice is aligned with "why:" in English.
func advice(try, lang string) string {
	if words := texts.In(lang); words != texts.In("en") {
		return words.Say("doctor.try", "text", try)
	}
	return "try:  " + try
}

// printContext says which server it was.
func printContext(w io.Writer, p *problem.Problem) {
	if p.Context != "" {
		fmt.Fprintln(w, "  at:   context "+p.Context)
	}
}

// printFailures leads with the deciding rule, if one is marked. The others then get no advice,
// because following it would not help.
func printFailures(w io.Writer, all []problem.Failure, paint Painter) {
	deciding := slices.IndexFunc(all, func(f problem.Failure) bool { return f.Deciding })
	if deciding >= 0 {
		printFailing(w, all[deciding], paint)
	}
	for i, f := range all {
		switch {
		case deciding < 0:
			printFailing(w, f, paint)
		case i != deciding:
			fmt.Fprintln(w, paint.Quiet("· "+f.Rule+"  "+problem.OneLine(f.What)))
		}
	}
}

// printFailing writes a failing rule for people.
func printFailing(w io.Writer, f problem.Failure, paint Painter) {
	fmt.Fprintf(w, "%s  %s\n", paint.Bad("✗ "+f.Rule), problem.OneLine(f.What))
	for _, line := range f.Lines {
		fmt.Fprintf(w, "  %s\n", problem.OneLine(line))
	}
}
