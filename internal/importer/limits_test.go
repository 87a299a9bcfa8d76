package importer

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// heldOf returns how many rows and other lines of a file are held, and its mistakes.
func heldOf(t *testing.T, file string, form Form) (rows, lines int, mistakes string) {
	t.Helper()
	in := opened(t, file, form, Options{})
	s, err := examine(in, Terms{Currency: "CNY"})
	if err != nil {
		t.Fatal(err)
	}
	return len(s.Rows), len(s.Lines), in.Mistakes.Error()
}

// withSharedText is a workbook whose rows all have one long text. Its second sheet is not read.
func withSharedText(t *testing.T, rows, otherBytes int) string {
	t.Helper()
	f := excelize.NewFile()
	_, err := f.NewSheet("orders")
	err = errors.Join(err, f.SetSheetRow("Sheet1", "A1", &[]string{"order_no", "amount", "reason", "remark"}))
	text := strings.Repeat("x", 30_000)
	for i := range rows {
		err = errors.Join(err, f.SetSheetRow("Sheet1", fmt.Sprint("A", i+2), &[]any{"o1", 5, "shipping", text}))
	}
	for i := range otherBytes / len(text) {
		err = errors.Join(err, f.SetCellStr("orders", fmt.Sprint("A", i+1), fmt.Sprint(i, text)))
	}
	var file strings.Builder
	if err := errors.Join(err, f.Write(&file), f.Close()); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

func TestLimitsOfABatch(t *testing.T) {
	t.Parallel()
	const batch = "order_no,amount,reason\no1,5,shipping\n"
	remark := "note: " + strings.Repeat("x", 90_000) + "\n"
	for name, c := range map[string]struct {
		file        string
		rows, lines int
		mistake     string
	}{
		"a large second sheet":   {withSharedText(t, 3, 9<<20), 3, 0, ""},
		"one text in every row":  {withSharedText(t, 300, 0), 0, 0, "fault.file.cells 8 MiB"},
		"a few remarks":          {batch + strings.Repeat(remark, 3), 1, 3, ""},
		"remarks beyond measure": {batch + strings.Repeat(remark, 100), 0, 93, "fault.file.cells 8 MiB"},
	} {
		rows, lines, mistakes := heldOf(t, c.file, BatchForm)
		if rows != c.rows || lines != c.lines || !strings.HasSuffix(mistakes, c.mistake) || (mistakes == "") != (c.mistake == "") {
			t.Errorf("%s: %d rows, %d lines, %q", name, rows, lines, mistakes)
		}
	}
}

func TestLimitsOfLargeFiles(t *testing.T) {
	if testing.Short() {
		t.Skip("long: large input")
	}
	t.Parallel()
	ordinary := "order_no,amount,reason,paid_at,note,external,status,a,b,c,d,e\n" +
		strings.Repeat("2312011234567890123,12.30,质量问题,2026-11-01 09:30:12,支付宝转账,20261101200040011100000000000001,已打款,张三,13900139001,客服小王,旗舰店,包装破损已协商\n", 200_000)
	if rows, _, mistakes := heldOf(t, ordinary, ElsewhereForm); rows != 200_000 || mistakes != "" {
		t.Errorf("ordinary past payouts: %d rows, %q", rows, mistakes)
	}
	long := withSharedText(t, 2_300, 0)
	if _, _, mistakes := heldOf(t, long, ElsewhereForm); !strings.HasSuffix(mistakes, "fault.file.cells 64 MiB") {
		t.Errorf("past payouts with one text in every row: %q", mistakes)
	}
	if _, _, mistakes := heldOf(t, strings.Repeat(" ", MaxUnpacked+1), BatchForm); !strings.HasSuffix(mistakes, "fault.file.large 64 MiB") {
		t.Errorf("a large batch file: %q", mistakes)
	}
}
