package exporttest

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/shopspring/decimal"

	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/parquet"
	"github.com/amends-ledger/amends/internal/report/export/xlsx"
	"github.com/amends-ledger/amends/projections"
	"github.com/amends-ledger/amends/projections/quota"
	"github.com/amends-ledger/amends/projections/records"
	"github.com/amends-ledger/amends/projections/wallet"
)

// workshop is the folder of the programs that are built.
var workshop string

// build makes a program of another module, which has what it needs for itself.
func build(module string, env ...string) (program string, err error) {
	program = filepath.Join(workshop, filepath.Base(module))
	cmd := exec.Command("go", "build", "-C", filepath.Join("..", "..", "..", "..", module), "-buildvcs=false", "-o", program, ".")
	cmd.Env = append(append(os.Environ(), "GOWORK=off"), env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s: %w: %s", module, err, out)
	}
	return program, nil
}

// foreign is the program of internal/dev/test/foreign, built once.
var foreign = sync.OnceValues(func() (string, error) { return build("internal/dev/test/foreign") })

// duckdb is the program of internal/dev/test/foreign/duckdb, built once where a C++ compiler is.
var duckdb = sync.OnceValues(func() (string, error) {
	if _, err := exec.LookPath("g++"); err != nil {
		return "", errNoCompiler
	}
	return build("internal/dev/test/foreign/duckdb", "CGO_ENABLED=1")
})

// Tests that need one of the programs are parallel: both are built at the same time.
func TestMain(m *testing.M) {
	var err error
	if workshop, err = os.MkdirTemp("", "amends-foreign-"); err != nil {
		panic(err)
	}
	code := m.Run()
	projtest.StopPostgres()
	os.RemoveAll(workshop)
	os.Exit(code)
}

// read lets the foreign program read a file: the columns, then the rows.
func read(t *testing.T, format, path string) (columns []string, rows [][]any) {
	t.Helper()
	program, err := foreign()
	if err != nil {
		t.Fatal(err)
	}
	var errs bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, format, path)
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("read %s: %v: %s", path, err, &errs)
	}
	lines := bufio.NewScanner(bytes.NewReader(out))
	lines.Buffer(nil, 1<<20)
	for n := 0; lines.Scan(); n++ {
		if n == 0 {
			if err := json.Unmarshal(lines.Bytes(), &columns); err != nil {
				t.Fatal(err)
			}
			continue
		}
		var row []any
		if err := json.Unmarshal(lines.Bytes(), &row); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, row)
	}
	return columns, rows
}

// sheet is what is exported, as JSON Lines tell it: a text for each cell, nil for none.
type sheet struct {
	columns []export.Column
	cells   [][]any
}

// plain is a format that keeps what it is given, as texts: what files are compared
// with.
func plain(into *sheet) export.Format {
	return export.Format{Name: "plain", Open: func(io.Writer) export.Writer { return into }}
}

func (s *sheet) Begin(_ string, columns []export.Column, _ []string) error {
	s.columns = columns
	return nil
}
func (s *sheet) End() error { return nil }

func (s *sheet) Row(cells []export.Cell) error {
	row := make([]any, len(cells))
	for i, c := range cells {
		switch {
		case c.None:
		case s.columns[i].Kind == export.Amount:
			row[i] = c.Money().Amount()
		case s.columns[i].Kind == export.Integer:
			row[i] = fmt.Sprint(c.Int)
		case s.columns[i].Kind == export.Time:
			row[i] = c.Time().Format(time.RFC3339Nano)
		default:
			row[i] = c.Text
		}
	}
	s.cells = append(s.cells, row)
	return nil
}

// exports are all there are, of a story with texts that mean harm.
func exports(t *testing.T) map[string]func(io.Writer, export.Options) (export.Manifest, error) {
	t.Helper()
	log := projtest.NewLog()
	story, err := projtest.NewStory(9, log, 3)
	if err != nil {
		t.Fatal(err)
	}
	if err := story.Play(700); err != nil {
		t.Fatal(err)
	}
	db := projtest.SQLite(t)(t, projections.Options{})
	projtest.Run(t, log, db, []*projections.View{records.View(), wallet.View(), quota.View()}, projections.RunnerOptions{})
	return map[string]func(io.Writer, export.Options) (export.Manifest, error){
		"payouts": func(w io.Writer, o export.Options) (export.Manifest, error) {
			return export.Payouts(t.Context(), db, w, records.Filter{}, o)
		},
		"wallet": func(w io.Writer, o export.Options) (export.Manifest, error) {
			return export.Wallet(t.Context(), db, w, wallet.EntryFilter{}, o)
		},
		"quota": func(w io.Writer, o export.Options) (export.Manifest, error) {
			return export.Quota(t.Context(), db, w, quota.UseFilter{}, o)
		},
		"events": func(w io.Writer, o export.Options) (export.Manifest, error) {
			return export.Events(t.Context(), log, w, export.EventFilter{}, o)
		},
	}
}

// files exports everything in a format and reads it back, beside what it should be.
func files(t *testing.T, format export.Format, check func(t *testing.T, name string, m export.Manifest, want sheet, columns []string, rows [][]any)) {
	for name, write := range exports(t) {
		t.Run(name, func(t *testing.T) {
			var want sheet
			if _, err := write(io.Discard, export.Options{Format: plain(&want)}); err != nil {
				t.Fatal(err)
			}
			path := filepath.Join(t.TempDir(), name+"."+format.Name)
			m, err := export.File(path, func(w io.Writer) (export.Manifest, error) {
				return write(w, export.Options{Format: format, Headers: func(s string) string { return "*" + s }})
			})
			if err != nil {
				t.Fatal(err)
			}
			if m.Rows < 20 || m.Rows != int64(len(want.cells)) {
				t.Fatalf("%d rows, want %d, and more than a few", m.Rows, len(want.cells))
			}
			columns, rows := read(t, format.Name, path)
			check(t, name, m, want, columns, rows)
		})
	}
}

func TestParquet(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	types := map[export.Kind]string{
		export.ID: "STRING", export.Text: "STRING", export.JSON: "JSON", export.Integer: "INT(64, signed=true)",
		export.Time: "TIMESTAMP(utc=true, micros=true)", export.Amount: "DECIMAL(23, 4)",
	}
	files(t, parquet.Format(), func(t *testing.T, name string, m export.Manifest, want sheet, columns []string, rows [][]any) {
		var named []string
		for _, c := range want.columns {
			named = append(named, c.Name+" "+types[c.Kind])
		}
		if diff := cmp.Diff(named, columns); diff != "" {
			t.Errorf("columns (-want +got):\n%s", diff)
		}
		for _, row := range want.cells {
			for i, c := range want.columns {
				switch {
				case row[i] == nil:
				case c.Kind == export.Amount:
					row[i] = decimal.RequireFromString(row[i].(string)).StringFixed(4)
				case c.Kind == export.Time:
					at, err := time.Parse(time.RFC3339Nano, row[i].(string))
					if err != nil {
						t.Fatal(err)
					}
					row[i] = at.Truncate(time.Microsecond).Format(time.RFC3339Nano)
				}
			}
		}
		if diff := cmp.Diff(want.cells, rows); diff != "" {
			t.Errorf("cells (-want +got):\n%s", diff)
		}
		sameSums(t, m, want.columns, rows, "")
	})
}

// sameSums adds up the amounts that were read, by currency, and compares them with
// the manifest's.
func sameSums(t *testing.T, m export.Manifest, columns []export.Column, rows [][]any, before string) {
	t.Helper()
	place := func(name string) int {
		return slices.IndexFunc(columns, func(c export.Column) bool { return c.Name == name })
	}
	amount, currency := place("amount"), place("currency")
	if amount < 0 {
		if len(m.Sum) > 0 {
			t.Errorf("nothing to add up, but the manifest has %v", m.Sum)
		}
		return
	}
	sums := map[string]decimal.Decimal{}
	for _, row := range rows {
		of := row[currency].(string)
		of = of[len(of)-3:]
		sums[of] = sums[of].Add(decimal.RequireFromString(strings.TrimPrefix(row[amount].(string), before)))
	}
	got := map[string]string{}
	for of, sum := range sums {
		got[of] = sum.StringFixed(2)
	}
	if diff := cmp.Diff(m.Sum, got); diff != "" || len(got) == 0 {
		t.Errorf("sums (-manifest +file):\n%s", diff)
	}
}

func TestXLSX(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	harmful := 0
	files(t, xlsx.Format(), func(t *testing.T, name string, m export.Manifest, want sheet, columns []string, rows [][]any) {
		if diff := cmp.Diff([]string{name}, columns); diff != "" {
			t.Errorf("sheets (-want +got):\n%s", diff)
		}
		if len(rows) != len(want.cells)+1 {
			t.Fatalf("%d rows, want %d and a header", len(rows), len(want.cells))
		}
		for i, c := range want.columns {
			if rows[0][i] != "string *"+c.Name {
				t.Errorf("column %d is headed %v", i, rows[0][i])
			}
		}
		for n, row := range want.cells {
			for i, c := range want.columns {
				var got any
				if i < len(rows[n+1]) { // nothing at the end of a row is not there
					got = rows[n+1][i]
				}
				if bad := cellDiffers(c.Kind, row[i], got); bad != "" {
					t.Fatalf("row %d, %s: got %v, want %v %s", n+1, c.Name, got, row[i], bad)
				}
				if s, _ := row[i].(string); c.Kind == export.ID && strings.ContainsAny(first(s), "=+-@\t\r\x00") {
					harmful++
				}
			}
		}
		sameSums(t, m, want.columns, rows[1:], "numerical ")
	})
	if harmful < 10 {
		t.Errorf("only %d cells begin like a formula", harmful)
	}
}

func first(s string) string {
	for _, r := range s {
		return string(r)
	}
	return ""
}

// cellDiffers tells how a cell of a workbook differs from what it should be: a text
// is a text, an amount a number, a time a date of milliseconds.
func cellDiffers(kind export.Kind, want, got any) string {
	if want == nil || got == nil {
		if want != got && want != "" {
			return "(one is not there)"
		}
		return ""
	}
	typ, text, _ := strings.Cut(got.(string), " ")
	switch kind {
	case export.Amount, export.Integer:
		if typ != "numerical" || !decimal.RequireFromString(text).Equal(decimal.RequireFromString(want.(string))) {
			return "(as a number)"
		}
	case export.Time:
		at, err := time.Parse("2006-01-02T15:04:05Z", text)
		asked, err2 := time.Parse(time.RFC3339Nano, want.(string))
		if typ != "datetime" || err != nil || err2 != nil || at.Sub(asked).Abs() > time.Second {
			return fmt.Sprint("(as a date) ", err, err2)
		}
	default:
		if typ != "string" || text != strings.ReplaceAll(want.(string), "\x00", "\uFFFD") {
			return "(as a text)"
		}
	}
	return ""
}
