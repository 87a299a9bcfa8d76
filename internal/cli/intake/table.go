package intake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/sheet/codepage"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/storage/namedfile"
)

// tableFlags are what people say of a file that can't say it itself.
type tableFlags struct {
	encoding, columns, keep string
	payLines, skipLines     []string
	cmd                     *cobra.Command
}

func (i *tableFlags) flags(cmd *cobra.Command) {
	i.cmd = cmd
	f := cmd.Flags()
	f.StringVar(&i.encoding, "encoding", "", "character `encoding` of the file if it is not UTF-8, such as "+strings.Join(codepage.Names(), ", ")+"; the default follows the merchant's currency")
	f.StringVar(&i.columns, "columns", "", "column `mapping`: a list such as order_no=HEADING,total=HEADING, a YAML file, or a name from amends mappings ls")
	f.StringVar(&i.keep, "keep", "", "save the --columns mapping under this `name` and apply it to matching files automatically")
}

// sheetFlags are flags with those of a hand-kept table. verb is what becomes of a row that is taken.
func (i *tableFlags) sheetFlags(cmd *cobra.Command, verb string) {
	i.flags(cmd)
	cmd.Flags().StringSliceVar(&i.payLines, "pay-lines", nil, verb+" the rows on these `lines`, such as 4,7-9, despite their remarks")
	cmd.Flags().StringSliceVar(&i.skipLines, "skip-lines", nil, "do not "+verb+" the rows on these `lines`")
}

func spansOf(flag string, texts []string) (all []importer.Span, _ error) {
	for _, text := range texts {
		span, ok := importer.ParseSpan(strings.TrimSpace(text))
		if !ok {
			return nil, problem.Usage("%s: %q is not a line or a range of lines, such as 4 or 7-9", flag, text)
		}
		all = append(all, span)
	}
	return all, nil
}

// take opens a file as the flags say. Close the table in any case.
func (a *App) take(name string, form importer.Form, said tableFlags) (*importer.Table, error) {
	kept, err := a.keptMappings()
	if err != nil {
		return nil, err
	}
	mapping, err := a.mappingOf(said, form, kept)
	if err != nil {
		return nil, err
	}
	pay, payErr := spansOf("--pay-lines", said.payLines)
	skip, skipErr := spansOf("--skip-lines", said.skipLines)
	if err := cmp.Or(payErr, skipErr); err != nil {
		return nil, err
	}
	file, err := namedfile.Open(name)
	if err != nil {
		return nil, problem.Usage("read %s: %v", name, errors.Unwrap(err))
	}
	ctx := context.Background()
	if said.cmd != nil && said.cmd.Context() != nil {
		ctx = said.cmd.Context()
	}
	read, over := a.Reading("rows")
	defer over()
	in, err := importer.Open(file, form, importer.Options{
		Name: name, Mapping: mapping, Saved: kept, Encoding: said.encoding, Lang: a.Lang(), Say: a.Words.Say, Progress: read,
		PayLines: pay, SkipLines: skip, Context: ctx, CodePage: func() (string, error) { return a.codePage(ctx, form) },
	})
	in.Progress = nil                                                                    // its bar ends here
	if err == nil && said.keep != "" && !form.IsHandKept() && in.Mistakes.Count() == 0 { // else it is saved with all its answers
		err = a.keepMapping(said.keep, in, nil)
	}
	return in, err
}

// codePage asks the ledger for the code page of its merchant. Only a text that is not Unicode needs it.
func (a *App) codePage(ctx context.Context, form importer.Form) (page string, _ error) {
	err := a.Dial(ctx, call.Needs{Acts: true, Begins: form.About == columns.Orders}, func(ctx context.Context, s *call.Session) (err error) {
		merchant := s.Call.Merchant
		if merchant == everyMerchant {
			merchant = ""
		}
		page, err = importer.CodePageOf(ctx, s.Client, merchant, s.Fresh)
		return err
	})
	return page, err
}

// asProblem gives the importer's errors their exit codes, and returns others as they are.
func asProblem(err error) error {
	if file, ok := errors.AsType[*importer.FileError](err); ok {
		p := &problem.Problem{Exit: problem.ExitUsage, Code: "BAD_INPUT", Message: file.Message, More: file.More}
		if file.Stopped {
			p.Why = fmt.Sprintf("the check stopped after %d errors; the file may have more", len(file.Mistakes)+file.More)
		}
		for _, m := range file.Mistakes {
			p.Mistakes = append(p.Mistakes, m.String())
		}
		return p
	}
	if usage, ok := errors.AsType[*importer.UsageError](err); ok {
		return problem.Usage("%s", usage.Message)
	}
	if errors.Is(err, statementfile.ErrNoMerchant) {
		return problem.NotFound(statementfile.ErrNoMerchant.Error(), "amends merchant register ID --phone NUMBER")
	}
	return err
}

// acceptSheet follows the last answer about a hand-kept table. keep names the mapping to save, if any.
func (a *App) acceptSheet(c *call.Call, in *importer.Table, sheet *importer.Sheet, keep string) error {
	if keep != "" {
		if err := a.keepMapping(keep, in, sheet); err != nil {
			return err
		}
	}
	printNotes(c, append(sheet.LineNotes(), sheet.Notes()...))
	return nil
}

func printNotes(c *call.Call, notes []string) {
	for _, note := range notes {
		c.Note("%s", note)
	}
}
