package console

import (
	"bytes"
	"encoding/csv"
	"os"
	"path/filepath"
	"strings"
	"testing"

	cdpbrowser "github.com/chromedp/cdproto/browser"
	"github.com/chromedp/chromedp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/api"
	"github.com/amends-ledger/amends/export"
	"github.com/amends-ledger/amends/export/xlsx"
)

// Who keeps the books finds a payout, opens its story, and downloads the month for a
// spreadsheet, which opens the file and has the rows of the page.
func TestStoryExport(t *testing.T) {
	s := newSiteWith(t, func(o *api.Options) {
		o.ExportFormats = api.ExportFormats()
		o.ExportFormats["xlsx"] = func(bool) export.Format { return xlsx.Format() }
	}, nil)
	if err := s.Shop(t.Context()); err != nil {
		t.Fatal(err)
	}
	first, second := s.pay("o1", "12.30"), s.pay("o2", "4.00")
	c := newChrome(t, s)
	for _, l := range []look{{desk, "zh-Hans", true, true}, {phone, "en", false, false}} {
		b := c.tab(l)
		b.as("owner")
		b.open("/console/records")
		b.fill("search", "o1")
		b.press(`.toolbar > button`)
		b.press(`a[href="/console/records/` + first + `"]`)
		b.sound("story-export-1-story")
		if steps := ask[int](b, `document.querySelectorAll('.story > li').length`); steps < 4 {
			t.Errorf("the story has %d steps", steps)
		}
		b.open("/console/records?status=PAID")
		folder := b.downloads()
		b.choose(`[data-file] button[value="csv"]`)
		file, err := os.ReadFile(b.downloaded(folder, "csv"))
		if err != nil {
			t.Fatal(err)
		}
		file, marked := bytes.CutPrefix(file, []byte("\ufeff")) // without it Excel takes Chinese for something else
		if !marked {
			t.Error("the file does not say that it is UTF-8")
		}
		rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
		wants(t, rows, err, first, second)

		b.choose(`[data-file] button[value="xlsx"]`)
		book, err := excelize.OpenFile(b.downloaded(folder, "xlsx"))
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

// downloads makes the browser keep files in a folder.
func (b *tab) downloads() string {
	b.t.Helper()
	folder := b.t.TempDir()
	if _, err := chromedp.CallBrowser(b, cdpbrowser.SetDownloadBehavior, cdpbrowser.SetDownloadBehaviorParams{
		Behavior: cdpbrowser.SetDownloadBehaviorBehaviorAllow, BrowserContextID: chromedp.FromContext(b).BrowserContextID, DownloadPath: folder,
	}); err != nil {
		b.t.Fatal(err)
	}
	return folder
}

// downloaded is a file of a kind, when it is whole.
func (b *tab) downloaded(folder, kind string) string {
	b.t.Helper()
	var found []string
	b.await("a "+kind+" file", func() bool {
		found, _ = filepath.Glob(filepath.Join(folder, "*."+kind)) // no pattern of ours is wrong
		return len(found) > 0
	})
	return found[0]
}
