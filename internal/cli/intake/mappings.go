package intake

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/cluster/replication"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// mappingsFolder is where people's own mappings are kept: a file each, by name.
func (a *App) mappingsFolder() (string, error) {
	folder, err := a.HomeFolder()
	return filepath.Join(folder, "mappings"), err
}

// keptMappings are people's own, by name.
func (a *App) keptMappings() (all []*columns.Layout, err error) {
	folder, err := a.mappingsFolder()
	if err != nil {
		return nil, err
	}
	all, err = importer.SavedMappings(folder)
	return all, asProblem(err)
}

func readMapping(name string) (*columns.Layout, error) {
	l, err := importer.ReadMapping(name)
	return l, asProblem(err)
}

// mappingOf is what --columns says: a list of columns, the file of a mapping, or its name.
func (a *App) mappingOf(said tableFlags, form importer.Form, kept []*columns.Layout) (*columns.Layout, error) {
	switch name := said.columns; {
	case name == "" && said.keep != "":
		return nil, problem.Usage("--keep requires --columns")
	case name == "":
		return nil, nil
	case strings.Contains(name, "="):
		l, err := columns.ParseFlag(name, form.Fields)
		if err != nil {
			return nil, problem.Usage("--columns: %v", err)
		}
		return l, nil
	case strings.HasSuffix(name, ".yaml") || strings.HasSuffix(name, ".yml"):
		return readMapping(name)
	default:
		all := importer.LayoutsFor(form.About, kept)
		if i := slices.IndexFunc(all, func(l *columns.Layout) bool { return l.Name == name }); i >= 0 {
			return all[i], nil
		}
		return nil, problem.Usage("--columns %s: no such mapping for %s; list mappings with amends mappings ls", name, form.About)
	}
}

// keepMapping keeps what --columns says of a file that was read by it. sheet is nil unless that is hand-kept.
func (a *App) keepMapping(name string, in *importer.Table, sheet *importer.Sheet) error {
	if name == "" || len(name) > domain.MaxIDBytes || strings.ContainsAny(name, `/\. `) {
		return problem.Usage("invalid --keep %s: use letters, digits and hyphens", name)
	}
	l := *in.Mapping
	if len(l.Columns) == 0 && (len(l.Ignored) > 0 || sheet != nil) { // the rest was detected, or saved before
		said := l
		l = *in.DetectedMapping()
		l.Ignored, l.Rows, l.Totals, l.Negative = slices.Concat(l.Ignored, said.Ignored), cmp.Or(said.Rows, l.Rows), cmp.Or(said.Totals, l.Totals), cmp.Or(said.Negative, l.Negative)
		l.Zone, l.Dates, l.Decimal = cmp.Or(said.Zone, l.Zone), cmp.Or(said.Dates, l.Dates), cmp.Or(said.Decimal, l.Decimal)
		l.Ignored, l.Pay = slices.Compact(l.Ignored), slices.Concat(l.Pay, said.Pay)
		maps.Copy(l.Fixed, said.Fixed)
	}
	l.Name, l.For = name, in.Form.About
	if sheet != nil { // its answers hold for the same headings
		sheet.Remember(&l)
		l.Marks = nil
		for _, c := range in.Header {
			if heading, _ := c.Said(); heading != "" {
				l.Marks = append(l.Marks, heading)
			}
		}
	}
	if l.Marks == nil { // all that was named tells these files from others
		for _, headings := range l.Columns {
			l.Marks = append(l.Marks, headings[0])
		}
		slices.Sort(l.Marks)
	}
	l.Columns = maps.Clone(l.Columns)
	for _, field := range in.Named() { // a saved mapping reads only the columns that it lists
		if len(l.Columns[field]) == 0 && (field != "outcome" || !statementfile.IsAccount(in)) {
			l.Columns[field] = in.Headings(field)
		}
	}
	folder, err := a.mappingsFolder()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(folder, name+".yaml"), l.Format(), 0o600); err != nil {
		return err
	}
	a.Note("%s", a.Words.Say("mapping.kept", "name", name))
	return nil
}

// mappingFacts is a mapping as scripts read it.
type mappingFacts struct {
	Name  string `json:"name" col:"name"`
	For   string `json:"for" col:"for"`
	Kept  bool   `json:"kept"` // somebody made it; else it is built in
	Title string `json:"label" col:"label"`
}

// MappingsCommand is about how files of others are read.
func (a *App) MappingsCommand() *cobra.Command {
	return call.Group("mappings", "Manage column mappings for imported files", a.mappingsList(), a.mappingsShow(), a.mappingsRemove())
}

func (a *App) mappingsList() *cobra.Command {
	return &cobra.Command{
		Use: "ls", Short: "List saved and built-in column mappings", Args: cobra.NoArgs,
		Long: "List the column mappings saved with --keep and the built-in ones. A file that has all of a mapping's\n" +
			"identifying columns (its marks) is read with that mapping automatically.",
		RunE: func(*cobra.Command, []string) error {
			kept, err := a.keptMappings()
			if err != nil {
				return err
			}
			var all []mappingFacts
			for i, l := range append(kept, columns.BuiltIn()...) {
				all = append(all, mappingFacts{Name: l.Name, For: l.For, Kept: i < len(kept), Title: l.Title})
			}
			return print.Listing[mappingFacts]{
				Rows: print.Each(all),
				Columns: []print.Column[mappingFacts]{
					{Key: "kept", Title: "saved", After: "for", Value: func(m mappingFacts) string { return a.Bool(m.Kept) }},
				},
			}.Show(&a.Printer)
		},
	}
}

func (a *App) mappingsShow() *cobra.Command {
	return &cobra.Command{
		Use: "show NAME", Short: "Print a mapping as YAML", Args: cobra.ExactArgs(1),
		RunE: func(_ *cobra.Command, args []string) error {
			kept, err := a.keptMappings()
			if err != nil {
				return err
			}
			for _, l := range append(kept, columns.BuiltIn()...) {
				if l.Name == args[0] {
					_, err := a.Out.Write(l.Format())
					return err
				}
			}
			return problem.NotFound("mapping "+args[0]+" not found", "amends mappings ls")
		},
	}
}

func (a *App) mappingsRemove() *cobra.Command {
	return &cobra.Command{
		Use: "rm NAME", Short: "Remove a saved mapping", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			folder, err := a.HomeFolder()
			if err != nil {
				return err
			}
			if args[0] == "" || strings.ContainsAny(args[0], `/\.`) {
				return problem.NotFound("mapping "+args[0]+" not found", "amends mappings ls")
			}
			if err := replication.Remove(cmd.Context(), datadir.Home(folder), "mappings/"+args[0]+".yaml"); errors.Is(err, fs.ErrNotExist) {
				return problem.NotFound("saved mapping "+args[0]+" not found", "amends mappings ls")
			} else if err != nil {
				return err
			}
			return nil
		},
	}
}
