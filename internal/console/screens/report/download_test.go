//go:build long

package report

import (
	"bytes"
	"encoding/csv"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/api"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/download"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/internal/report/export/xlsx"
)

// Who keeps the books finds a payout, opens its story, and downloads the month for a
// spreadsheet, which opens the file and has the rows of the page.
func TestStoryExport(t *testing.T) {
	s := consoletest.NewSiteWith(t, func(o *api.Options) {
		o.ExportFormats = api.ExportFormats()
		o.ExportFormats["xlsx"] = func(bool) export.Format { return xlsx.Format() }
	}, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	first, second := s.Pay("o1", "12.30"), s.Pay("o2", "4.00")
	c := consoletest.NewChrome(t, s)
	for _, l := range []consoletest.Look{{Width: consoletest.Desk, Lang: "zh-Hans", Dark: true, Script: true}, {Width: consoletest.Phone, Lang: "en", Dark: false, Script: false}} {
		b := c.Tab(l)
		b.As("owner")
		b.Open("/console/records")
		b.Fill("search", "o1")
		b.Press(`.toolbar > button`)
		b.Press(`a[href="/console/records/` + first + `"]`)
		b.Sound("story-export-1-story")
		if steps := consoletest.Ask[int](b, `document.querySelectorAll('.story > li').length`); steps != 2 { // the request and the payment
			t.Errorf("the story has %d steps", steps)
		}
		b.Open("/console/records?status=PAID")
		file, err := os.ReadFile(exportIn(b, "csv"))
		if err != nil {
			t.Fatal(err)
		}
		file, marked := bytes.CutPrefix(file, []byte("\ufeff")) // without it Excel takes Chinese for something else
		if !marked {
			t.Error("the file does not say that it is UTF-8")
		}
		rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
		wants(t, rows, err, first, second)

		book, err := excelize.OpenFile(exportIn(b, "xlsx"))
		if err != nil {
			t.Fatal(err)
		}
		rows, err = book.GetRows(book.GetSheetName(0))
		wants(t, rows, err, first, second)
		if err := book.Close(); err != nil {
			t.Error(err)
		}
	}
}

// wants fails unless a table has a heading and these payouts.
func wants(t *testing.T, rows [][]string, err error, payouts ...string) {
	t.Helper()
	if err != nil || len(rows) != len(payouts)+1 {
		t.Fatalf("%d rows, %v: %v", len(rows), err, rows)
	}
	for _, no := range payouts {
		found := false
		for _, row := range rows[1:] {
			found = found || strings.Contains(strings.Join(row, " "), no)
		}
		if !found {
			t.Errorf("%s is not among %v", no, rows)
		}
	}
}

// exportIn presses the button of a file format, and returns the path of the downloaded file.
func exportIn(b *consoletest.Tab, format string) string {
	b.T.Helper()
	path := download.File(b, b.T, func() { b.Choose(`[data-file] button[value="` + format + `"]`) })
	if filepath.Ext(path) != "."+format {
		b.T.Errorf("the %s export is named %s", format, filepath.Base(path))
	}
	return path
}
