package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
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
		"c-1\n订单号,金额,财务\no2,4,√\no2,8,×\no2,16,√",
		"summary\n订单号,金额\no1,1",
		"other\n订单号,返款\no3,1", "old hidden\n订单号,金额\no3,2", "待打款\n订单号,金额\no3,4")
	if asked := s.asks(file); strings.Count(asked, "Which values") != 3 || !strings.Contains(asked, "“待打款” (line 待打款/2)") {
		t.Error(asked)
	}
	if asked := s.asks(file, "status=typo"); !strings.Contains(asked, "typo") {
		t.Error(asked)
	}
	answers := strings.Fields("status=状态 status=财务 pay=财务:转好了 pay=财务:√ pay=状态:已打款 pay=(sheet):a pay=(sheet):b pay=(sheet):c-1 pay=(sheet):summary -c_1/4")
	if asked := s.asks(file, answers...); !strings.Contains(asked, "(the sheet a has the same row): --pay-lines summary/2") {
		t.Error(asked)
	}
	in, table, err := s.read(file, importing, append(answers, "-summary/2")...)
	s.check(err)
	r, err := table.Send(t.Context(), s.owner, importing)
	s.check(err)
	got := in.Passed.Sheets
	for _, f := range r.LeftOut {
		got = append(got, fmt.Sprint(f.File, f.Line))
	}
	if want := "other old [a]5 [a]6 [b]3 [c-1]3 [c-1]4 [summary]2 [待打款]2"; strings.Join(got, " ") != want {
		t.Errorf("named %v, want %s; %+v", got, want, r)
	}
	s.wantCompensated("o1", "3.00")
	s.wantCompensated("o2", "5.00")
	s.wantCompensated("o3", "0.00")
	if s.asks(s.workbook("a\n订单号,金额\no3,1,√\no3,2")) == "" {
		t.Error("ticks to the right of the headings raise no question")
	}
}

// batchIn reads a batch as the CLI does. It has no rows if it has a question.
func (s *pastShop) batchIn(file string) (*importer.Batch, []importer.BatchRow) {
	in, err := importer.Open(strings.NewReader(file), importer.BatchForm, importer.Options{Say: texts.In("en").Say})
	s.check(err)
	defer in.Close()
	b, err := importer.ReadBatch(in, importer.Terms{Currency: "CNY"})
	s.check(err)
	rows, _ := b.Decide()
	return b, rows
}

func TestBatchInAWorkbook(t *testing.T) {
	t.Parallel()
	s := &pastShop{t: t}
	b, rows := s.batchIn(s.workbook("a D2:D3\n订单号,金额,原因,状态\no1,1,补差价,已打款\no2,1,补差价\no3,1,补差价,待打款", "November\n订单号,返款\no3,1"))
	if len(rows) != 1 || len(b.Rows) != 3 || !strings.Contains(fmt.Sprint(b.Notes()), "November") {
		t.Fatal(rows, b.Notes())
	}
	if b.Rows[1].Stored[3].Text != "" {
		t.Error("the merged cell changes the batch's key")
	}
}

func TestMonthThatIsNotMarkedYet(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	file := s.workbook("a\n订单号,金额,财务\no1,1,已转", "b\n订单号,金额,财务\no2,1")
	if r := s.send(file, importing, "ignore=(sheet)", "pay=财务:已转"); r.Changed != 1 || r.Unpaid != 1 {
		t.Errorf("%+v", r)
	}
}

func TestSheetWithoutDatesHasNoUndatedRow(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	file := s.workbook("a\n订单号,金额,打款日期\no1,1,11月3日", "b\n订单号,金额\no2,2")
	if asked := s.asks(file, "ignore=(sheet)"); asked != "" {
		t.Error(asked)
	}
}

func TestAmountThatIsMergedOverTwoOrdersDropsNeither(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for second, failures := range map[string]int{"o1": 0, "o2": 1} {
		if r := s.send(s.workbook("a B2:B3\n订单号,金额\no1,5\n"+second), importing); len(r.Failures) != failures {
			t.Errorf("with %s: %+v", second, r)
		}
	}
}

func TestRowIsRecordedWithoutAPaymentNumberThatIsTooLong(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.send("订单号,金额,流水号\no1,5,"+strings.Repeat("A", domain.MaxReferenceBytes+1), importing)
	s.wantCompensated("o1", "5.00")
}

func TestNameOfTheOnlySheetIsAskedAboutIfItSaysOtherwise(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for _, c := range []struct {
		sheet, status string
		past, batch   bool // whether they ask
	}{{"十月", "", false, false}, {"已打款", "", false, true}, {"待打款", "", true, false}, {"已打款", "未打款", false, false}, {"已审核待打款", "", true, false}} {
		file := s.workbook(c.sheet + "\n订单号,金额,原因,状态\no1,1,补差价," + c.status)
		if _, rows := s.batchIn(file); (rows == nil) != c.batch || (s.asks(file) != "") != c.past {
			t.Errorf("%+v: requests %d, and asks %q", c, len(rows), s.asks(file))
		}
	}
}

func TestCopyInAnotherSheetIsAskedAbout(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header = "\n订单号,金额,paid_at,流水号,原因\n"
	for second, asks := range map[string]bool{
		"o1,5": true, "o1,5,2020-11-03,A1": true, "o1,5,11月3日": true, "o1,5,,,质量": true, "o1,5,2020-12-08": false, "o1,5,12月8日": false, "o1,6\no1,6": false,
	} {
		if asked := s.asks(s.workbook("a"+header+"o1,5,2020-11-03,,运费", "b"+header+second), "ignore=(sheet)"); (asked != "") != asks {
			t.Errorf("%q asks %q", second, asked)
		}
	}
}
