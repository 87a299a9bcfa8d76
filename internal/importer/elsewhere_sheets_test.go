package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// workbook takes each sheet as CSV, below a line with its name, its merged ranges and perhaps "hidden".
func (s *pastShop) workbook(sheets ...string) string {
	book := excelize.NewFile()
	defer book.Close()
	for _, text := range sheets {
		lines := strings.Split(text, "\n")
		about := strings.Fields(lines[0])
		_, err := book.NewSheet(about[0])
		s.check(err)
		for i, line := range lines[1:] {
			s.check(book.SetSheetRow(about[0], fmt.Sprint("A", i+1), new(strings.Split(line, ","))))
		}
		for _, word := range about[1:] {
			if from, to, isRange := strings.Cut(word, ":"); isRange {
				s.check(book.MergeCell(about[0], from, to))
			} else {
				s.check(book.SetSheetVisible(about[0], false))
			}
		}
	}
	file, err := book.WriteToBuffer()
	s.check(err)
	return file.String()
}

func TestEverySheetIsReadOrNamed(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	file := s.workbook(
		"a B2:B4 C3:C4 D2:D4\n序号,订单号,金额,状态\n1,o1,1,已打款\n2,,2\n3\n4,o1,4\n5,o1,8,审核成功\n6",
		"b\n金额,订单号,财务\n1,o2,转好了\n2,o2,还没转",
		"c\n订单号,金额,财务\no2,4,√\no2,8,×",
		"summary\n订单号,金额\no1,1",
		"other\n订单号,返款\no3,1", "old hidden\n订单号,金额\no3,2", "待打款\n订单号,金额\no3,4")
	for _, answer := range []*columns.Layout{nil, {Columns: map[string][]string{"status": {"typo"}}}} {
		if in, _, err := s.read(file, answer); err == nil || in.Mistakes.Count() != 1 {
			t.Errorf("with %v: %v", answer, in.Mistakes.First)
		}
	}
	in, table, err := s.read(file, &columns.Layout{Columns: map[string][]string{"status": {"财务"}}})
	s.check(err)
	r, err := table.Send(t.Context(), s.owner, importer.ElsewhereAction{})
	s.check(err)
	got := in.Passed.Sheets
	for _, f := range r.Failures {
		got = append(got, fmt.Sprint(f.Sheet, f.Line, f.Cause))
	}
	if want := "other old 待打款 a5status a6status summary2copy"; strings.Join(got, " ") != want || r.Unpaid != 2 {
		t.Errorf("named %v, want %s; %+v", got, want, r)
	}
	s.wantCompensated("o1", "3.00")
	s.wantCompensated("o2", "5.00")
	s.wantCompensated("o3", "0.00")
	if _, _, err := s.read(s.workbook("a\n订单号,金额\no1,1,√\no2,1"), nil); err == nil {
		t.Error("ticks to the right of the headings raise no question")
	}
}

func TestBatchInAWorkbook(t *testing.T) {
	t.Parallel()
	file := (&pastShop{t: t}).workbook("a D2:D3\n订单号,金额,原因,状态\no1,1,补差价,已打款\no2,1,补差价\no3,1,补差价,待打款", "November\n订单号,返款\no3,1")
	in, err := importer.Open(strings.NewReader(file), importer.BatchForm, importer.Options{Say: texts.In("en").Say})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	rows, _, err := importer.ReadBatch(in, importer.BatchTerms{Currency: "CNY"})
	if err != nil || len(rows) != 1 || len(in.Held) != 2 || !strings.Contains(fmt.Sprint(in.Notes()), "November") {
		t.Fatal(rows, in.Notes(), err)
	}
	if in.Held[1].Stored[3].Text != "" {
		t.Error("the merged cell changes the batch's key")
	}
}

func TestMonthThatIsNotMarkedYet(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	_, _, err := s.read(s.workbook("a\n订单号,金额,状态,财务\no1,1,已打款,已转", "b\n订单号,金额,状态,财务\no2,1,未打款"), nil)
	s.check(err) // the status column has said it
	for mark, asks := range map[string]bool{"": true, "已转": false} {
		_, _, err := s.read(s.workbook("a\n订单号,金额,财务,客服,空\no1,1,已转,小兰", "b\n订单号,金额,财务,客服\no2,1,"+mark), nil)
		if (err != nil) != asks {
			t.Errorf("%q: %v", mark, err)
		}
	}
}

func TestUnmarkedMonthWaitsForTheAnswerAboutAStatus(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	file := s.workbook("a\n订单号,金额,财务,甲\no1,1,已转,√\no1,2,已转,×", "b\n订单号,金额,财务\no2,1,")
	if in, _, err := s.read(file, nil); err == nil || in.Mistakes.Count() != 1 {
		t.Errorf("asks %v, want one question", in.Mistakes.First)
	}
}

func TestSheetOfOrdersIsNamedAndNotRecorded(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	order, err := s.owner.Order(t.Context(), "o2")
	s.check(err)
	month, whole := "a\n订单号,金额\no1,1", "\no2,"+order.Paid.Amount
	for want, sheets := range map[string][]string{
		"1 [b]": {month, "b\n订单号,金额" + whole},
		"2 []":  {month, "b\n订单号,赔付金额" + whole},
		"1 []":  {"b\n订单号,金额" + whole},
	} {
		in, table, err := s.read(s.workbook(sheets...), nil)
		s.check(err)
		if got := fmt.Sprint(len(table.Rows), in.Passed.Sheets); got != want {
			t.Errorf("%q: rows and unread sheets are %s, want %s", sheets, got, want)
		}
	}
}

func TestNameOfTheOnlySheetIsTheStatusOfUnmarkedRows(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for _, c := range []struct {
		sheet, status       string
		recorded, requested int
	}{{"十月", "", 1, 1}, {"已打款", "", 1, 0}, {"待打款", "", 0, 1}, {"已打款", "未打款", 0, 1}, {"待打款", "已打款", 1, 0}, {"已审核待打款", "", 0, 1}} {
		file := s.workbook(c.sheet + "\n订单号,金额,原因,状态\no1,1,补差价," + c.status)
		_, past, err := s.read(file, nil)
		s.check(err)
		in, err := importer.Open(strings.NewReader(file), importer.BatchForm, importer.Options{Say: texts.In("en").Say})
		s.check(err)
		rows, _, _ := importer.ReadBatch(in, importer.BatchTerms{Currency: "CNY"}) // it fails if no row is left
		in.Close()
		if len(past.Rows) != c.recorded || len(rows) != c.requested {
			t.Errorf("%+v: %d recorded, %d requested", c, len(past.Rows), len(rows))
		}
	}
}

func TestSheetsOfOpenCasesAreNamedAndNotRecorded(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for names, unread := range map[string]string{
		"十月 十一月": "", "已处理 处理中 等账号 拒赔 不予赔付": "处理中 等账号 拒赔 不予赔付", "十月已打款 搁置 十一月已打款": "搁置",
	} {
		var sheets []string
		for i, name := range strings.Fields(names) {
			sheets = append(sheets, fmt.Sprint(name, "\n订单号,金额\no1,", i+1))
		}
		in, table, err := s.read(s.workbook(sheets...), nil)
		s.check(err)
		if got := strings.Join(in.Passed.Sheets, " "); got != unread || len(table.Rows) != len(sheets)-len(in.Passed.Sheets) {
			t.Errorf("of %s, %q are unread, want %q; %d rows", names, got, unread, len(table.Rows))
		}
	}
}

func TestCopyInAnotherSheetIsNotRecorded(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header = "\n订单号,金额,日期,流水号,原因\n"
	for second, rows := range map[string]int{
		"o1,5": 1, "o1,5,2020-11-03,A1": 1, "o1,5,11月3日": 1, "o1,5,,,质量": 1, "o1,5,2020-12-08": 2, "o1,5,12月8日": 2, "o1,6": 2, "o1,6\no1,6": 3,
	} {
		_, table, err := s.read(s.workbook("a"+header+"o1,5,2020-11-03,,运费", "b"+header+second), nil)
		s.check(err)
		if len(table.Rows) != rows {
			t.Errorf("%q: %d rows, want %d", second, len(table.Rows), rows)
		}
	}
}
