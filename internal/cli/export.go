package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/report/period"
	"github.com/amends-ledger/amends/internal/server"
	"github.com/amends-ledger/amends/projections/records"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/report/export"
)

// unreadable are the formats that no terminal can show.
var unreadable = []string{"xlsx", "parquet"}

// otherSpreadsheets are extensions of spreadsheet formats that no export writes. They get a
// warning and not an error, because scripts may rely on such a name.
var otherSpreadsheets = []string{".xls", ".xlsb", ".xlsm", ".ods", ".et", ".numbers"}

// formats are those of this export, the default first.
func (x *exportFlags) formats() []string {
	tables := slices.Sorted(maps.Keys(server.ExportFormats))
	if x.hledger {
		return append([]string{hledgerFormat}, tables...)
	}
	return tables
}

func (a *app) exportCommand() *cobra.Command {
	return call.Group("export", "Export records to CSV, JSON Lines, XLSX, Parquet or hledger",
		a.exportPayouts(), a.exportWallet(), a.exportQuota(), a.exportEvents(), a.exportJournal(), a.exportTrialBalance())
}

// exportFlags are the flags of every export.
type exportFlags struct {
	joins []string // further views that the export reads

	file, format, since string
	bom, translate      bool
	after               uint64
	afterEvent          string
	hledger             bool // the export has this format too
}

const exportHelp = "\n" +
	"A manifest, FILE.manifest.json, records the filter, row count, total, SHA-256 and log position.\n" +
	"For an incremental export, pass --since-manifest FILE.manifest.json, or --after with that position:\n" +
	"it has each row that an event has changed since, which replaces your copy of that row. If the\n" +
	"manifest is refused, as after a restore, discard your copy and start again with a full export.\n" +
	"Column names are English; --lang translates CSV and XLSX headings.\n" +
	"Values that a spreadsheet would read as formulas are escaped. With -f -, the export goes to\n" +
	"standard output and has no manifest."

// fileFlags are the flags of exports that cannot be incremental.
func (x *exportFlags) fileFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringVarP(&x.file, "file", "f", "", "output `file`, or - for standard output")
	f.StringVar(&x.format, "format", "", strings.Join(x.formats(), ", ")+" (default from the file extension, else "+x.formats()[0]+")")
	f.BoolVar(&x.bom, "bom", false, "start CSV with a byte order mark, which some spreadsheets need")
	f.BoolVar(&x.translate, "translate", false, "write statuses, reasons and other codes in CSV and XLSX as labels in your language")
}

func (x *exportFlags) flags(cmd *cobra.Command) {
	x.fileFlags(cmd)
	f := cmd.Flags()
	f.Uint64Var(&x.after, "after", 0, "only changes after this `position`")
	f.StringVar(&x.afterEvent, "after-event", "", "`id` of the event at that position; needed if the position is rejected after a log migration")
	f.StringVar(&x.since, "since-manifest", "", "only changes since the export with this manifest `file`; the filter must be the same")
}

// named is the format that the name of the file ends in; "" for any other name.
func (x *exportFlags) named() string {
	ending := strings.ToLower(strings.TrimPrefix(filepath.Ext(x.file), "."))
	if !slices.Contains(x.formats(), ending) {
		return ""
	}
	return ending
}

func (x *exportFlags) check(a *app) error {
	if x.format == "" {
		x.format = cmp.Or(x.named(), x.formats()[0])
	}
	named := x.named()
	switch {
	case !slices.Contains(x.formats(), x.format):
		return problem.Usage("unsupported --format %s: use one of %s", x.format, strings.Join(x.formats(), ", "))
	case named != "" && named != x.format:
		return problem.Usage("-f %s conflicts with --format %s: the file extension means %s; change one of them", x.file, x.format, named)
	case x.file == "":
		return problem.Usage("an output file is required: pass -f FILE")
	case x.file == "-" && slices.Contains(unreadable, x.format) && print.IsTerminal(a.Out):
		return problem.Usage("cannot write %s to a terminal: pass -f FILE or redirect the output", x.format)
	case x.after > 0 && x.since != "":
		return problem.Usage("--after and --since-manifest cannot be used together")
	case isFolder(x.file):
		return problem.Usage("-f %s is a directory: give a file name", x.file)
	case x.since != "" && filepath.Clean(x.since) == filepath.Clean(x.file)+export.ManifestSuffix:
		return problem.Usage("-f %s would overwrite the export that --since-manifest refers to: choose another file name", x.file)
	}
	if ext := strings.ToLower(filepath.Ext(x.file)); slices.Contains(otherSpreadsheets, ext) {
		a.Note("! %s is not a supported format, so %s will contain %s: for a spreadsheet, use the extension .xlsx", ext, x.file, x.format)
	}
	return nil
}

func isFolder(name string) bool {
	found, err := os.Stat(name)
	return err == nil && found.IsDir()
}

// export writes what complete asks for, of a view or, if it is "", of the log, and its manifest.
// leaves names a flag of the filter that a row may cease to fit: who goes on from an earlier
// export would not be told.
func (a *app) export(cmd *cobra.Command, view, leaves string, x *exportFlags, complete func(context.Context, *call.Session, client.Merchant) (types.ExportRequest, error)) error {
	if err := x.check(a); err != nil {
		return err
	}
	return a.Dial(cmd.Context(), call.Needs{Views: append(x.joins, view), Items: view == records.Name}, func(ctx context.Context, s *call.Session) error {
		m, err := s.Chosen(ctx)
		if err != nil {
			return err
		}
		q, err := complete(ctx, s, m)
		if err != nil {
			return err
		}
		if err := x.begin(&q, leaves); err != nil {
			return err
		}
		q.Format, q.BOM, q.ReasonLabels = x.format, x.bom, print.Reasons(a.Words)
		// The surroundings' locale alone must not change what programs read.
		if x.translate || a.Given("lang") || a.Env("AMENDS_LANG") != "" {
			q.Language, q.Translate = a.Language, x.translate
		}
		e, err := exported(ctx, s, m, q)
		if err != nil {
			return x.wrong(err, &q)
		}
		a.noteDays(period.Days{First: e.Manifest.FirstDay, Last: e.Manifest.LastDay})
		write := func(w io.Writer) (export.Manifest, error) {
			_, err := m.ExportFile(ctx, e, w)
			return manifestOf(&e), err
		}
		if x.file == "-" {
			_, err = write(a.Out)
			return err
		}
		made, err := export.File(x.file, write)
		if err != nil {
			return err
		}
		return a.tellExport(x.file, made)
	})
}

// begin is where the export begins in the log. From behind that a row might be left out later:
// the log is another one, or an old copy of it.
func (x *exportFlags) begin(q *types.ExportRequest, leaves string) error {
	if x.since == "" && x.after == 0 {
		return nil
	}
	if leaves != "" {
		return problem.Usage("%s cannot be used in an incremental export, which would miss rows that stop matching: remove the flag", leaves)
	}
	q.AfterEvent = x.afterEvent
	if x.since == "" {
		q.After = int64(min(x.after, math.MaxInt64))
		return nil
	}
	m, err := export.ReadManifest(x.since)
	if errors.Is(err, export.ErrNotBefore) {
		return problem.Usage("--since-manifest %s: %v", x.since, err)
	}
	if err != nil {
		return err
	}
	q.Since = &types.ExportBefore{What: m.Export, Ledger: m.Ledger, Position: int64(m.Position), Event: m.Event}
	q.Since.Filter, err = json.Marshal(m.Filter)
	return err
}

// wrong names the flag from which an export can't go on.
func (x *exportFlags) wrong(err error, q *types.ExportRequest) error {
	said, ok := errors.AsType[*client.Problem](err)
	switch {
	case !ok:
		return err
	case len(said.Errors) == 1 && said.Errors[0].Location == "body.since":
		return x.cannotContinue(said.Errors[0].Message)
	case said.Code == "POSITION_AHEAD" && q.Since != nil:
		return x.cannotContinue(fmt.Sprintf("the manifest is at position %d, but %s: this ledger is an older copy", q.Since.Position, said.Detail))
	case said.Code == "POSITION_AHEAD":
		return problem.Usage("--after %d: %s", x.after, said.Detail)
	}
	return err
}

func (x *exportFlags) cannotContinue(why string) error {
	return &problem.Problem{
		Exit: problem.ExitUsage, Code: "USAGE", Message: "--since-manifest " + x.since + ": " + why,
		Try: "use the manifest's ledger and filter, or empty your copy and start again with a full export",
	}
}

// A small export is written at once; nobody is in a hurry for the end of a large one.
const firstWait, longestWait = 2 * time.Millisecond, time.Second

// exported asks for an export, and waits until it is written.
func exported(ctx context.Context, s *call.Session, m client.Merchant, q types.ExportRequest) (types.Export, error) {
	e, err := m.CreateExport(ctx, q)
	var rows atomic.Int64
	over := countRows(s.Call, &rows)
	defer over()
	for wait := firstWait; err == nil && e.State != "done"; wait = min(2*wait, longestWait) {
		if e.State == "failed" {
			return e, exportFailure(&e)
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return e, ctx.Err()
		}
		e, err = m.Export(ctx, e.ID)
		rows.Store(e.Rows)
	}
	return e, err
}

// exportFailure is the error of an export that failed on the server.
func exportFailure(e *types.Export) error {
	err := fmt.Errorf("export %s: %s", e.What, e.Why)
	switch e.Code {
	case "BUSY":
		return &problem.Problem{Exit: problem.ExitUnavailable, Code: e.Code, Message: err.Error(), Try: "rerun the command"}
	case "DISK_FULL":
		return &problem.Problem{
			Exit: problem.ExitUnavailable, Code: e.Code, Message: err.Error(),
			Why: "an export is first written on the ledger's machine", Try: "free disk space there or export fewer rows, then rerun the command",
		}
	}
	return err
}

// manifestOf is what stands beside an export's file.
func manifestOf(e *types.Export) export.Manifest {
	m := e.Manifest
	out := export.Manifest{
		Export: e.What, Format: e.Format, Columns: m.Columns, Ledger: m.Ledger, Filter: m.Filter, Rows: m.Rows, Sum: m.Sum, Paid: m.Paid,
		Position: eventstore.Position(m.Position), Bytes: m.Bytes, SHA256: m.SHA256, Event: m.Event, FirstDay: m.FirstDay, LastDay: m.LastDay,
	}
	if m.At != nil {
		out.CreatedAt = *m.At
	}
	for status, share := range m.Statuses {
		if out.Statuses == nil {
			out.Statuses = map[string]export.Subtotal{}
		}
		out.Statuses[status] = export.Subtotal(share)
	}
	return out
}

// countRows shows on a terminal how many rows have been written.
func countRows(c *call.Call, rows *atomic.Int64) (over func()) {
	if !print.IsTerminal(c.Err) {
		return func() {}
	}
	bar := progressbar.NewOptions64(-1, progressbar.OptionSetWriter(c.Err), progressbar.OptionShowCount(), progressbar.OptionShowIts(),
		progressbar.OptionSetItsString("rows"), progressbar.OptionClearOnFinish(), progressbar.OptionSpinnerType(14))
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for {
			select {
			case <-time.After(200 * time.Millisecond):
				bar.Set64(rows.Load())
			case <-stop:
				bar.Finish()
				return
			}
		}
	}()
	return func() {
		close(stop)
		<-stopped
	}
}

// tellExport tells what was written.
func (a *app) tellExport(file string, m export.Manifest) error {
	if a.Format != print.AsTable {
		return a.Object(m)
	}
	var byKind []string // holds and payments, or days and months, must not be added up
	for _, kind := range slices.Sorted(maps.Keys(m.Statuses)) {
		if sum := sums(m.Statuses[kind].Sum); sum != "" && (m.Paid == nil || kind == string(domain.Paid)) {
			byKind = append(byKind, kind+": "+sum)
		}
	}
	a.Note("%s", a.Words.Say("export.done", "n", print.Number(m.Rows), "sum", strings.Join(byKind, "; "), "file", file))
	return nil
}

// sums are amounts by currency as people read them.
func sums(by map[string]string) string {
	var all []string
	for _, currency := range slices.Sorted(maps.Keys(by)) {
		all = append(all, currency+" "+by[currency])
	}
	return strings.Join(all, ", ")
}
