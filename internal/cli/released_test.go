package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/dev/test/compat"
)

// verbsAndFlags lists what the command line takes: a line for each verb and for each
// flag of its own, with the flag's short form and type.
func verbsAndFlags(root *cobra.Command) (lines []string) {
	var walk func(*cobra.Command)
	walk = func(verb *cobra.Command) {
		path := verb.CommandPath()
		lines = append(lines, path)
		for _, other := range verb.Aliases {
			lines = append(lines, verb.Parent().CommandPath()+" "+other)
		}
		verb.LocalFlags().VisitAll(func(f *pflag.Flag) {
			lines = append(lines, compat.Line(path+" --"+f.Name, f.Value.Type()))
			if f.Shorthand != "" {
				lines = append(lines, compat.Line(path+" -"+f.Shorthand, f.Value.Type()))
			}
		})
		for _, below := range verb.Commands() {
			walk(below)
		}
	}
	walk(root)
	return lines
}

func TestReleasedVerbs(t *testing.T) {
	a := &app{Call: &call.Call{Printer: print.Printer{Out: io.Discard, Err: io.Discard, Env: func(string) string { return "" }}, In: strings.NewReader("")}}
	compat.Compare(t, "commands.txt", verbsAndFlags(a.root()))
}
