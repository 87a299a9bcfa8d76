package exporttest

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/xlsx"
)

// harmful are texts that a spreadsheet may run, or that hide one that it may run.
var harmful = []string{
	"=1+1", "=HYPERLINK(\"http://x\",\"y\")", "+1", "-1", "-2+3", "@SUM(A1)", "\t=1", "\r=1", "\n=1", "\x00=1", "＝1", "＋1", "－1", "＠A",
}

// harmless look like numbers and dates, and are ids.
var harmless = []string{"007", "1e5", "2011-03-27", "TRUE", " =1", "'=1", "補差價"}

// harmfulFile writes texts as ids and as texts, one row each.
func harmfulFile(t *testing.T, name string, format export.Format) (path string, rows []string) {
	t.Helper()
	path, rows = filepath.Join(t.TempDir(), name), append(append(rows, harmful...), harmless...)
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	w := format.Open(f)
	if c, ok := w.(io.Closer); ok {
		defer c.Close()
	}
	if err := w.Begin("t", []export.Column{{Name: "id", Kind: export.ID}, {Name: "text", Kind: export.Text}}, []string{"=id", "+text"}); err != nil {
		t.Fatal(err)
	}
	for _, text := range rows {
		if err := w.Row([]export.Cell{{Text: text}, {Text: text}}); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.End(); err != nil {
		t.Fatal(err)
	}
	return path, rows
}

// In a workbook every cell is a text, headings too: no part of it has a formula.
func TestFormulaGuardXLSX(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	path, texts := harmfulFile(t, "t.xlsx", xlsx.Format())
	_, rows := read(t, "xlsx", path)
	want := [][]any{{"string =id", "string +text"}}
	for _, text := range texts {
		text = strings.ReplaceAll(text, "\x00", "\uFFFD") // XML has no such character
		want = append(want, []any{"string " + text, "string " + text})
	}
	if diff := cmp.Diff(want, rows); diff != "" {
		t.Errorf("cells (-want +got):\n%s", diff)
	}
	z, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer z.Close()
	for _, f := range z.File {
		part, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		b, err := io.ReadAll(part)
		part.Close()
		if err != nil {
			t.Fatal(err)
		}
		if bytes.Contains(b, []byte("<f>")) || bytes.Contains(b, []byte("<f ")) {
			t.Errorf("%s has a formula", f.Name)
		}
	}
}

// In CSV an apostrophe stands before what may be run, and a reader that guesses what
// columns are takes them for texts.
func TestFormulaGuardCSV(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	t.Parallel()
	path, texts := harmfulFile(t, "t.csv", export.CSVFormat(true))
	var want [][]string
	for i, text := range texts {
		if i < len(harmful) {
			text = "'" + text
		}
		want = append(want, []string{text, text, "VARCHAR", "VARCHAR"})
	}
	got := duck(t, filepath.Dir(path), `SELECT "'=id", "'+text", typeof("'=id"), typeof("'+text") FROM read_csv('t.csv', header = true)`)[0]
	if diff := cmp.Diff(want, got.Rows); diff != "" {
		t.Errorf("cells (-want +got):\n%s", diff)
	}
}
