package operate

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/bench"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/server/tune"
)

// benchOptions are the flags of amends bench.
type benchOptions struct {
	quick, full bool
	only        []string
	dir         string
	markdown    bool
	list        bool
}

// BenchCommand measures the machine and the ledger on it.
func (a *App) BenchCommand() *cobra.Command {
	var o benchOptions
	cmd := &cobra.Command{
		Use: "bench", Short: "Benchmark the ledger on this machine", Args: cobra.NoArgs,
		Long: "Benchmark the ledger's throughput and latency on this machine. Results are shown next to a baseline\n" +
			"from the same rounds: a program that only appends and syncs the same bytes. Compare the ratios, not\n" +
			"the absolute numbers, between machines and runs. Each result is the median of five rounds. --quick\n" +
			"runs three short rounds in under a minute; --full uses ten million events and needs many minutes and\n" +
			"several GB of disk.\n\n" +
			"The benchmark runs in a temporary directory and touches no ledger. Missed targets are reported but\n" +
			"are not an error. docs/benchmarks.md has the published results and their method.",
		RunE: func(cmd *cobra.Command, _ []string) error {
			tune.FavorThroughput()
			ctx, cancel := a.Bounded(cmd.Context())
			defer cancel()
			if cmd.Flags().Changed("only") && len(o.only) == 0 {
				return problem.Usage("--only is empty: list the benchmarks with amends bench --list")
			}
			return a.bench(ctx, o, bench.Measurements())
		},
	}
	f := cmd.Flags()
	f.BoolVar(&o.quick, "quick", false, "run three short rounds")
	f.BoolVar(&o.full, "full", false, "run long rounds with ten million events, including the slowest benchmarks")
	f.StringSliceVar(&o.only, "only", nil, "`benchmarks` or groups to run, such as hot_64,service (see --list)")
	f.StringVar(&o.dir, "dir", "", "`directory` on the disk to measure (default the system's temporary directory)")
	f.BoolVar(&o.list, "list", false, "list the benchmarks and their groups without running them")
	f.BoolVar(&o.markdown, "markdown", false, "print the results as a Markdown table")
	return cmd
}

// check makes options of the flags.
func (o benchOptions) check(format string, all []bench.Measurement) (bench.Options, error) {
	out := bench.Options{Dir: o.dir, Size: bench.Usual, Only: o.only}
	switch {
	case o.quick && o.full:
		return out, problem.Usage("--quick and --full cannot be used together")
	case o.markdown && format != print.AsTable:
		return out, problem.Usage("--markdown and -o %s cannot be used together", format)
	case o.quick:
		out.Size = bench.Quick
	case o.full:
		out.Size = bench.Full
	}
	for _, name := range o.only {
		if !slices.ContainsFunc(all, func(m bench.Measurement) bool { return m.Name == name || slices.Contains(m.Rows, name) }) {
			return out, &problem.Problem{
				Exit: problem.ExitUsage, Code: "USAGE", Message: "--only " + name + ": no such benchmark",
				Try: "amends bench --list",
			}
		}
	}
	if out.Dir == "" {
		out.Dir = os.TempDir()
	}
	if info, err := os.Stat(out.Dir); err != nil || !info.IsDir() {
		return out, problem.Usage("--dir %s is not a directory", problem.Quoted(out.Dir))
	}
	return out, nil
}

// benchRow is a row that can be measured.
type benchRow struct {
	Row   string `json:"row" col:"benchmark"`
	Group string `json:"group" col:"group"`
	Full  bool   `json:"full_only"` // or when it is named
}

func (a *App) listBench(all []bench.Measurement) error {
	var rows []benchRow
	for _, m := range all {
		for _, name := range m.Rows {
			rows = append(rows, benchRow{name, m.Name, slices.Contains(m.Full, name)})
		}
	}
	return print.Listing[benchRow]{
		Rows: print.Each(rows),
		Columns: []print.Column[benchRow]{
			{Key: "full_only", Title: "measured", Value: func(r benchRow) string {
				if a.Format == print.AsTable {
					return map[bool]string{true: "with --full, or when named", false: "always"}[r.Full]
				}
				return fmt.Sprint(r.Full)
			}},
		},
	}.Show(&a.Printer)
}

func (a *App) bench(ctx context.Context, o benchOptions, all []bench.Measurement) error {
	options, err := o.check(a.Format, all)
	if err != nil {
		return err
	}
	if o.list {
		return a.listBench(all)
	}
	var over func()
	options.Say, over = a.saying()
	report, err := bench.Suite(ctx, all, options)
	over()
	if err != nil {
		if ctx.Err() != nil && errors.Is(err, ctx.Err()) {
			return &problem.Problem{
				Exit: problem.ExitUnavailable, Code: problem.Of(ctx.Err()).Code, Message: "the benchmark was interrupted; its temporary files were removed",
				Try: "amends bench --quick, or select fewer benchmarks with --only",
			}
		}
		return err
	}
	return a.tellBench(report, o.markdown)
}

// saying tells a person at a terminal in one line what is going on, and nobody else.
func (a *App) saying() (say func(string), over func()) {
	if !print.IsTerminal(a.Err) {
		return nil, func() {}
	}
	const width = 78
	return func(s string) {
			if len(s) > width {
				s = s[:width-1] + "…"
			}
			fmt.Fprintf(a.Err, "\r\x1b[K%s", s)
		}, func() {
			fmt.Fprint(a.Err, "\r\x1b[K")
		}
}
