package cli

import (
	"cmp"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/amends-ledger/amends/internal/problem"
)

// problemOf describes an error in terms of the flags and arguments that the user typed.
func problemOf(err error, cmd *cobra.Command) *problem.Problem {
	p := *problem.Of(err)
	switch p.Code {
	case "FAULT":
		return cmp.Or(missingPath(err, cmd), &p)
	case "INVALID", "USAGE":
		nameInput(&p, cmd)
	}
	return &p
}

// missingPath returns a usage error if err is about a missing file or directory that the
// command line names. For any other missing file it returns nil: that is not the user's mistake.
func missingPath(err error, cmd *cobra.Command) *problem.Problem {
	failed, ok := errors.AsType[*fs.PathError](err)
	if !ok || !errors.Is(failed, fs.ErrNotExist) {
		return nil
	}
	typed := slices.Clone(cmd.Flags().Args())
	cmd.Flags().Visit(func(f *pflag.Flag) { typed = append(typed, f.Value.String()) })
	for _, name := range typed {
		p := &problem.Problem{Exit: problem.ExitUsage, Code: "USAGE"}
		switch dir := filepath.Dir(name); {
		case dir == filepath.Dir(failed.Path) && !isFolder(dir): // output goes to a temporary file in the same directory
			p.Message, p.Try = name+": directory "+dir+" does not exist", "check the path, or create the directory"
		case filepath.Clean(name) == filepath.Clean(failed.Path):
			p.Message, p.Try = name+" does not exist", "check the path"
		default:
			continue
		}
		return p
	}
	return nil
}

// fieldFlags maps the API's field names to flags, where they differ by more than - for _.
var fieldFlags = map[string]string{
	"money": "amount", "daily_amount": "daily", "monthly_amount": "monthly", "order_no": "order", "buyer_note": "note",
}

// nameInput replaces the field name that starts a validation message with its flag or argument.
func nameInput(p *problem.Problem, cmd *cobra.Command) {
	field, why, ok := strings.Cut(p.Message, ": ")
	if !ok {
		return
	}
	name := cmp.Or(fieldFlags[field], strings.ReplaceAll(field, "_", "-"))
	if f := cmd.Flag(name); f != nil && f.Changed {
		p.Message = "--" + name + ": " + why
		if strings.HasSuffix(f.Usage, "or "+noLimit) {
			p.Message += "; to remove the limit, pass --" + name + " " + noLimit
		}
	} else if argument := strings.ToUpper(name); slices.Contains(strings.Fields(cmd.Use), argument) {
		p.Message = argument + ": " + why
	}
}
