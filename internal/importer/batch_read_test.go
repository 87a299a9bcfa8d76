package importer

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

func TestBatchPassesOverNothing(t *testing.T) {
	t.Parallel()
	const head, asks = "订单号,金额,原因", "sheet.ask"
	for _, c := range []struct{ name, file, answer, want string }{
		{"an unread column", head + ",x\no1,3,运费,a", "", asks},
		{"an ignored column", head + ",x\no1,3,运费,a", "ignore=x", "o1"},
		{"an empty column", head + ",x\no1,3,运费,", "", "o1"},
		{"no approval yet", head + ",审核\no1,3,运费,", "", asks},
		{"no approval yet, in English", head + ",Approved?\no1,3,运费,", "", asks},
		{"unused approvals", head + ",审核\no1,3,运费,", "ignore=审核", "o1"},
		{"no remarks on approvals", head + ",审核备注\no1,3,运费,", "", "o1"},
		{"only placeholders", head + ",x\no1,3,运费,-\no2,3,运费,无", "", asks},
		{"ignored placeholders", head + ",x\no1,3,运费,-", "ignore=x", "o1"},
		{"placeholders for remarks", head + ",备注\no1,3,运费,无", "", "o1"},
		{"no heading", head + ",,x\no1,3,运费,a,", "ignore=D:D", "o1"},
		{"row numbers", "序号," + head + "\n1,o1,3,运费\n2,,,", "", "o1"},
		{"numbers under another heading", "核定," + head + "\n1,o1,3,运费", "", asks},
		{"a note", head + ",内部备注\no1,3,运费,勿付", "", asks},
		{"a note that was seen", head + ",内部备注\no1,3,运费,破损", "internal_note=内部备注", "o1"},
		{"a title", "一月,,\n" + head + "\no1,3,运费", "", "o1"},
		{"a title that says paid", "已打款名单,,\n" + head + "\no1,3,运费", "", asks},
		{"an answered title", "已审核打款名单,,\n" + head + "\no1,3,运费", "ignore=1:1", "o1"},
		{"a title, row numbers and a total", "一月,,,\n序号,订单编号,差价金额,赔付原因\n1,o1,3,退差价\n2,o2,4,差价\n合计,,7,", "", "o1 o2"},
		{"a repeated header", head + "\no1,3,运费\n" + head + "\no2,4,运费", "", "o1 o2"},
		{"a footer", head + "\no1,3,运费\n以上已打款,,", "", asks},
		{"an answered footer", head + "\no1,3,运费\n制表：小周,,", "ignore=3:3", "o1"},
		{"a remark", head + ",x\no1,3,运费,\no2,3,运费,勿付", "ignore=x", asks},
		{"a remark among placeholders", head + ",x\no1,3,运费,无\no2,3,运费,勿付", "ignore=x", asks},
		{"a remark on a paid row", head + ",状态,x\no1,3,运费,待打款,\no2,3,运费,已打款,1月3日", "ignore=x", "o1"},
		{"a kind without an account", head + ",账户类型\no1,3,运费,勿付", "", asks},
		{"a second value", head + ",x\no1,3,运费,4", "amount=金额,amount=x", asks},
		{"two statuses", head + ",审核,已转\no1,3,运费,是,否\no2,3,运费,是,是\no3,3,运费,否,否", "status=审核,status=已转,pay=审核:是,pay=已转:否", "o1"},
		{"two statuses and a bare answer", head + ",审核,已转\no1,3,运费,是,是", "status=审核,status=已转,pay=是", "sheet.value"},
		{"a divider with a number", head + ",状态\no1,3,运费,待打款\n12月以下暂缓,,等确认,\no2,4,运费,待打款", "", asks},
		{"true totals", head + "\no1,3,运费\n小计,3,\no2,4,运费\n小计,4,\n合计,7,", "", "o1 o2"},
		{"totals in words", head + "\no1,3,运费\n小计：3元,,\no2,4,运费\n共计,7,2笔", "", "o1 o2"},
		{"a total with a remark", head + "\no1,3,运费\n合计：3元 已打款,,", "", asks},
		{"a total in words that does not add up", head + "\no1,3,运费\n合计：9元,,", "", asks},
		{"a total that does not add up", head + "\no1,3,运费\n合计,9,", "", asks},
		{"a divider", head + "\no1,3,运费\n以下已打款,,\no2,4,运费", "", asks},
		{"an answered divider", head + "\no1,3,运费\n第二周,,\no2,4,运费", "ignore=3:3", "o1 o2"},
		{"a divider of two words", head + "\no1,3,运费\nBelow,,paid\no2,4,运费", "", asks},
		{"a divider beside statuses", head + ",状态\no1,3,运费,待打款\n以下暂缓,,等确认,\no2,4,运费,待打款", "", asks},
		{"statuses", head + ",状态\no1,3,运费,待打款\no2,3,运费,待审核\no3,3,运费,\no4,much,,已打款", "", "o1"},
		{"a status of none", head + ",状态\no1,3,运费,无", "", "sheet.value"},
		{"named statuses", head + ",x\no1,3,运费,是\no2,3,运费,否\no3,3,运费,", "status=x,pay=是,pay=(empty)", "o1 o3"},
	} {
		answer, err := columns.ParseFlag(c.answer, BatchForm.Fields)
		if err != nil {
			t.Fatal(err)
		}
		asked, _, got := batchOf(t, c.file, answer)
		for _, q := range asked {
			got = append(got, q.OrderNo)
		}
		if first, _, _ := strings.Cut(strings.Join(got, " "), "\n"); first != c.want {
			t.Errorf("%s gives %q, want %s", c.name, got, c.want)
		}
	}
}

func TestOnlyATableThatTheLastReleaseReadHasItsKeys(t *testing.T) {
	t.Parallel()
	for header, want := range map[string]int{"order_no,amount,reason": 1, "订单编号,差价金额,赔付原因": 0} {
		_, b, err := decided(opened(t, header+"\no1,3,运费", BatchForm, Options{}), Terms{Currency: "CNY"})
		if err != nil {
			t.Fatalf("%s: %v", header, err)
		}
		if _, old := b.AsReleased(nil); len(old) != want {
			t.Errorf("%s: %d rows, want %d", header, len(old), want)
		}
	}
}

// outcomeOf reads a batch in English. It returns the orders to request, and all that the user is told.
func outcomeOf(t *testing.T, file []byte, o Options) (rows []BatchRow, told string, stopped bool) {
	t.Helper()
	rows, _, told, stopped = outcomeWith(t, file, o, Terms{})
	return rows, told, stopped
}

func outcomeWith(t *testing.T, file []byte, o Options, terms Terms) (rows []BatchRow, b *Batch, told string, stopped bool) {
	t.Helper()
	terms.Currency, terms.PayeeKinds = "CNY", func() []string { return nil }
	o.Say = texts.In("en").Say
	in, err := Open(bytes.NewReader(file), BatchForm, o)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	rows, b, err = decided(in, terms)
	if file, ok := errors.AsType[*FileError](err); ok {
		for _, m := range file.Mistakes {
			told += fmt.Sprintf("line %d: %s\n", m.Line, m.What)
		}
		return nil, b, told, true
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range b.Requests {
		if !r.IsTaken() {
			told += fmt.Sprintf("line %d: %s %s\n", r.Line, r.Request.OrderNo, r.WhyLeftOut())
		}
	}
	return rows, b, told + strings.Join(append(b.Notes(), b.LineNotes()...), "\n"), false
}

// flagged are the spans of a flag.
func flagged(texts ...string) (all []Span) {
	for _, text := range texts {
		span, _ := ParseSpan(text)
		all = append(all, span)
	}
	return all
}

func ordersOf(rows []BatchRow) (orders string) {
	for _, r := range rows {
		orders += r.Request.OrderNo
	}
	return orders
}

func TestEachRemarkNeedsItsOwnAnswer(t *testing.T) {
	t.Parallel()
	file := []byte("订单号,金额,原因,备注\na1,3,运费,\nb2,3,运费,老客\nc3,3,运费,先别打\n制表：小周,,,\n")
	given := &columns.Layout{Ignored: []string{"备注", "5:5"}}
	saved := &columns.Layout{Name: "mine", Ignored: given.Ignored}
	for name, c := range map[string]struct {
		o            Options
		orders, told string
	}{
		"no row is answered":    {Options{Mapping: given}, "", "先别打"},
		"one is answered":       {Options{Mapping: given, PayLines: flagged("3")}, "", "--skip-lines 4"},
		"both are answered":     {Options{Mapping: given, PayLines: flagged("3"), SkipLines: flagged("4")}, "a1b2", "line 4"},
		"contradicting":         {Options{Mapping: given, PayLines: flagged("3", "4"), SkipLines: flagged("4")}, "a1b2", "line 4"},
		"a line that is none":   {Options{Mapping: given, PayLines: flagged("3", "4"), SkipLines: flagged("5")}, "", "no payout row"},
		"a saved mapping":       {Options{Mapping: saved}, "", "--skip-lines 4"},
		"a saved line's answer": {Options{Mapping: saved, PayLines: flagged("3", "4")}, "", "ignore=5:5"},
	} {
		if rows, told, _ := outcomeOf(t, file, c.o); ordersOf(rows) != c.orders || !strings.Contains(told, c.told) {
			t.Errorf("%s: requests %q, and says %s", name, ordersOf(rows), told)
		}
	}
}

func TestQuestionLeavesOutNoWord(t *testing.T) {
	t.Parallel()
	file := "order_no,amount,reason,Comments,Phone\n"
	for i := range 30 {
		file += fmt.Sprintf("o%d,3,shipping,a long and harmless remark number %d,1380000%04d\n", i, i, i)
	}
	file += "o30,3,shipping,no,1\no31,3,shipping,no,2\no32,3,shipping," + strings.Repeat("x", 200) + " STOP\x1b,3\n"
	_, told, _ := outcomeOf(t, []byte(file), Options{})
	if !strings.Contains(told, "“no”") || !strings.Contains(told, "STOP”") || strings.Contains(told, "13800000015") {
		t.Error(told)
	}
}

// batchBook is a workbook in which the texts that are numbers are stored as such.
func batchBook(t *testing.T, rows [][]string, change func(*excelize.File) error) []byte {
	t.Helper()
	f := excelize.NewFile()
	defer f.Close()
	var errs []error
	for i, row := range rows {
		for j, text := range row {
			var value any = text
			if n, err := strconv.ParseFloat(text, 64); err == nil {
				value = n
			}
			if text != "" {
				errs = append(errs, f.SetCellValue("Sheet1", columnName(j)+strconv.Itoa(i+1), value))
			}
		}
	}
	errs = append(errs, change(f))
	file, err := f.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func styled(from, to string, style excelize.Style) func(*excelize.File) error {
	return func(f *excelize.File) error {
		id, err := f.NewStyle(&style)
		return errors.Join(err, f.SetCellStyle("Sheet1", from, to, id))
	}
}

func commented(place, text string) func(*excelize.File) error {
	return func(f *excelize.File) error { return f.AddComment("Sheet1", excelize.Comment{Cell: place, Text: text}) }
}

var (
	yellow = excelize.Style{Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"FFFF00"}}}
	struck = excelize.Style{Font: &excelize.Font{Strike: true}}
)

func TestBatchReadsWhatAWorkbookShows(t *testing.T) {
	t.Parallel()
	rows := [][]string{{"订单号", "金额", "原因"}, {"a1", "120", "运费"}, {"b2", "4.5", "运费"}}
	format := func(place, code string) func(*excelize.File) error {
		return styled(place, place, excelize.Style{CustomNumFmt: &code})
	}
	hideAmounts := func(f *excelize.File) error { return f.SetColVisible("Sheet1", "B", false) }
	amount := map[string][]string{"amount": {"金额"}}
	for name, c := range map[string]struct {
		change       func(*excelize.File) error
		mapping      *columns.Layout
		orders, told string
	}{
		"a comment":               {commented("B3", "wait"), nil, "", "comment on B3: “wait”"},
		"a comment on a heading":  {commented("B1", "in cents"), nil, "a1b2", "Line 1 is no payout: “金额: in cents”"},
		"a colour":                {styled("A3", "C3", yellow), nil, "", "line 3, order b2 (coloured"},
		"red text":                {styled("A3", "C3", excelize.Style{Font: &excelize.Font{Color: "FF0000"}}), nil, "", "line 3, order b2 (coloured"},
		"pasted grey text":        {styled("A3", "C3", excelize.Style{Font: &excelize.Font{Color: "333333"}}), nil, "a1b2", ""},
		"a coloured column":       {styled("B1", "B3", yellow), nil, "a1b2", ""},
		"a coloured header":       {styled("A1", "C1", yellow), nil, "a1b2", ""},
		"a scaled amount":         {format("B2", "0.0,"), nil, "b2", "shows as 0.1, but the cell holds 120"},
		"a rounded amount":        {format("B3", "0"), nil, "a1", "shows as 5, but the cell holds 4.5"},
		"a format with all of it": {format("B3", "0.00"), nil, "a1b2", ""},
		"a struck cell":           {styled("C2", "C2", struck), nil, "b2", "C2 is struck"},
		"hidden amounts":          {hideAmounts, nil, "", "this one: amount=金额"},
		"hidden and named":        {hideAmounts, &columns.Layout{Columns: amount}, "a1b2", ""},
		"hidden and saved":        {hideAmounts, &columns.Layout{Name: "mine", Columns: amount}, "", "is hidden"},
		"a filtered row":          {func(f *excelize.File) error { return f.SetRowVisible("Sheet1", 3, false) }, nil, "", "(hidden or filtered out): --pay-lines 3 or --skip-lines 3"},
	} {
		if got, told, _ := outcomeOf(t, batchBook(t, rows, c.change), Options{Mapping: c.mapping}); ordersOf(got) != c.orders || !strings.Contains(told, c.told) {
			t.Errorf("%s: requests %q, and says %s", name, ordersOf(got), told)
		}
	}
}

func TestAccountAndHolderInOneCell(t *testing.T) {
	t.Parallel()
	const bank = "bank:" + someCard + ", 张伟"
	for _, c := range []struct{ heading, cell, payee, told string }{
		{"收款账号", someCard + " 张伟", bank, ""},
		{"收款账号", "张伟" + someCard, bank, ""},
		{"收款账号", `"` + bank + `"`, bank, ""},
		{"支付宝账号", "13812340001 张伟", "alipay:13812340001, 张伟", ""},
		{"银行卡号", "张伟 " + someCard + " 工商银行", "", "--pay-lines 2"},
		{"银行卡号", "户名：张伟 " + someCard + " 先别打", "", "先别打"},
		{"银行卡号", "13812340001 张伟", "", "line 2"},
	} {
		rows, told, _ := outcomeOf(t, []byte("订单号,金额,原因,"+c.heading+"\na1,3,运费,"+c.cell), Options{})
		payee := ""
		for _, r := range rows {
			payee = r.Request.Payee
		}
		if payee != c.payee || !strings.Contains(told, c.told) {
			t.Errorf("%s %s: pays %q, and says %s", c.heading, c.cell, payee, told)
		}
	}
}
