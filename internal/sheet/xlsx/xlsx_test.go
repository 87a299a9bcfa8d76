package xlsx

import (
	"bytes"
	"errors"
	"io"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/fault"
)

// saved is a workbook as a spreadsheet saves it.
func saved(t *testing.T, fill func(*excelize.File) error) *Book {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	if err := fill(f); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(&out); err != nil {
		t.Fatal(err)
	}
	b, err := Open(t.Context(), bytes.NewReader(out.Bytes()), int64(out.Len()), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	return b
}

func rows(t *testing.T, b *Book, sheet int) (all []cell.Row, hidden int) {
	t.Helper()
	r, err := b.CommentedRows(b.Sheets[sheet])
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	for {
		row, err := r.Read()
		if errors.Is(err, io.EOF) {
			return all, r.Hidden
		}
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, append(cell.Row(nil), row...))
	}
}

// TestCells: a cell is what the workbook has, not what it looks like.
func TestCells(t *testing.T) {
	b := saved(t, func(f *excelize.File) error {
		zeros, date := "0000", "yyyy/m/d h:mm"
		padded, err := f.NewStyle(&excelize.Style{CustomNumFmt: &zeros})
		if err != nil {
			return err
		}
		time, err := f.NewStyle(&excelize.Style{CustomNumFmt: &date})
		if err != nil {
			return err
		}
		return errors.Join(
			f.SetSheetRow("Sheet1", "B3", &[]any{"0017", 17, 12.3, 0.1 + 0.2, 2312011234567890123, "a <b> 订单", true}),
			f.SetCellValue("Sheet1", "J3", 17), f.SetCellStyle("Sheet1", "J3", "J3", padded),
			f.SetCellValue("Sheet1", "K3", 46327.3959722222), f.SetCellStyle("Sheet1", "K3", "K3", time),
			f.SetCellValue("Sheet1", "A5", "hidden"), f.SetRowVisible("Sheet1", 5, false),
		)
	})
	all, hidden := rows(t, b, 0)
	want := []cell.Row{{
		{Line: 3, Col: 1},
		{Text: "0017", Kind: cell.Text, Line: 3, Col: 2},
		{Text: "17", Kind: cell.Number, Line: 3, Col: 3},
		{Text: "12.3", Kind: cell.Number, Line: 3, Col: 4},
		{Text: "0.3", Kind: cell.Number, Line: 3, Col: 5},
		{Text: "2312011234567890000", Kind: cell.Number, Line: 3, Col: 6},
		{Text: "a <b> 订单", Kind: cell.Text, Line: 3, Col: 7},
		{Text: "TRUE", Line: 3, Col: 8},
		{Line: 3, Col: 9},
		{Text: "0017", Kind: cell.Number, Line: 3, Col: 10},
		{Text: "2026-11-01 09:30:12", Kind: cell.Date, Line: 3, Col: 11},
	}, {{Text: "hidden", Kind: cell.Text, Marks: cell.HiddenRow, Line: 5, Col: 1}}}
	if diff := cmp.Diff(want, all); diff != "" || hidden != 1 {
		t.Errorf("%d hidden\n%s", hidden, diff)
	}
}

// TestSheets: sheets that nobody sees are not there; days may count from 1904.
func TestSheets(t *testing.T) {
	b := saved(t, func(f *excelize.File) error {
		old := true
		_, err := f.NewSheet("hidden")
		if err == nil {
			_, err = f.NewSheet("订单")
		}
		return errors.Join(err, f.SetSheetVisible("hidden", false), f.SetWorkbookProps(&excelize.WorkbookPropsOptions{Date1904: &old}),
			f.SetCellValue("订单", "A1", time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)))
	})
	if len(b.Sheets) != 2 || b.Sheets[1].Name != "订单" || !b.Since1904 {
		t.Fatalf("%+v, since 1904: %v", b.Sheets, b.Since1904)
	}
	all, _ := rows(t, b, 1)
	if len(all) != 1 || all[0][0].Text != "2026-11-01 00:00:00" {
		t.Errorf("%+v", all)
	}
}

func TestBroken(t *testing.T) {
	b, err := Open(t.Context(), bytes.NewReader([]byte("PK\x03\x04")), 4, 1<<20)
	if !errors.Is(err, fault.New("file.workbook")) {
		t.Error(err)
	}
	if err := b.Close(); err != nil {
		t.Error(err)
	}
}
