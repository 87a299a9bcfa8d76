package importer

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/mask"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

// withColumn is a batch of the orders o0, o1 and so on, with one further column.
func withColumn(heading, cells string) []byte {
	file := "订单号,金额,原因," + heading + "\n"
	for i, text := range strings.Split(cells, ",") {
		file += fmt.Sprintf("o%d,5,运费,%s\n", i, text)
	}
	return []byte(file)
}

func answer(t *testing.T, text string) *columns.Layout {
	t.Helper()
	l, err := columns.ParseFlag(text, BatchForm.Fields)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// shopTerms know each order but o9. It is for a teapot of 128.00, which 小鹿 and the order's number bought.
var shopTerms = Terms{Zone: time.UTC, Order: func(no string) *types.Order {
	if no == "o9" {
		return nil
	}
	return &types.Order{
		OrderNo: no, Customer: mask.Of(mask.Customer, "山间小鹿"+no), Paid: &types.Money{Amount: "128.00", Currency: "CNY"}, Item: "茶壶",
		PlacedAt: new(time.Date(2026, 3, 1, 9, 0, 0, 0, time.UTC)), TrackingNumbers: &[]string{"SF" + no},
	}
}}

func TestKindsOfColumn(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		heading, cells string
		want           ColumnKind
	}{
		{"是否已打款", "是,否", ByValues},
		{"审核", "同意,同意,同意,同意", ByValues},
		{"甲", "1,0,1,1", ByValues},
		{"甲", "a,b,c,d,e,f,g,h,a", ByValues},
		{"甲", "√,,√,,,", ByValues},
		{"打款日期", "1月3日,2026-01-04,,1.5", ByValues},
		{"快递", "SF01,SF02,SF03,SF04,先别打", ByValues},
		{"客服", "小周,,小周,阿杰", ByValues},
		{"客服审核", "同意,同意,驳回", ByValues},
		{"客服", "小周,小周,阿杰", Other},
		{"甲", "a,b,c,d", Other},
		{"甲", "a,b,c,d,e,f,g,h,i,a,b,c,d,e,f,g,h,i", Other},
		{"日期", "1月3日,1月3日,1月3日", Other},
		{"甲", "老客,,,先别打,", Remarks},
		{"备注", "老客,老客,,老客", Remarks},
		{"甲", "a,b,c,d,", Remarks},
		{"备注", "a,b,c,d", AllRemarks},
		{"昵称", "山间小鹿o0,山间小鹿o1", Redundant},
		{"昵称", "山间小鹿o0,山间小鹿o7", ByValues},
		{"实付", "128,¥128.00", Redundant},
		{"实付", "128,-128", Other},
		{"商品", "茶壶,茶壶", Redundant},
		{"快递", "SFo0,SFo1", Redundant},
		{"打款日期", "2026-03-01,2026/3/1", Other},
		{"已退款", "128,128", Other},
		{"商品", strings.Repeat("茶壶,", 9) + "不明,茶壶", Redundant},
		{"商品", strings.Repeat("茶壶,", mostCompared) + "茶壶", ByValues},
	} {
		_, b, told, stopped := outcomeWith(t, withColumn(c.heading, c.cells), Options{}, shopTerms)
		if len(b.Columns) != 1 || b.Columns[0].Kind != c.want || stopped == (c.want == Redundant) {
			t.Errorf("%s %.40s is %+v, want the kind %d: %.300s", c.heading, c.cells, b.Columns[0], c.want, told)
		}
	}
}

func TestRowNumbersNeedNoAnswer(t *testing.T) {
	t.Parallel()
	for numbers, asks := range map[string]bool{"甲 1 2 3": false, "序号 7 9": false, "甲 1 2": true, "甲 1 3 2": true, "序号 1 x": true} {
		var file string
		for i, text := range strings.Fields(numbers) {
			file += text + []string{",订单号,金额,原因\n", ",o1,5,运费\n"}[min(i, 1)]
		}
		if _, told, stopped := outcomeOf(t, []byte(file), Options{}); stopped != asks {
			t.Errorf("%s: %s", numbers, told)
		}
	}
}

func TestValuesAreAskedAboutFirstAndWithoutASuggestion(t *testing.T) {
	t.Parallel()
	const file = "日期,订单号,金额,原因,昵称,备注,是否已打款\n1.3,o1,5,运费,甲,,是\n1.4,o2,待定,运费,乙,老客,是\n1.5,o3,5,运费,丙,,否\n1.6,o4,5,运费,丁,,否\n"
	_, told, _ := outcomeOf(t, []byte(file), Options{})
	questions := strings.Split(strings.TrimSpace(told), "\n  - ")[1:]
	if len(questions) != 2 || !strings.Contains(questions[0], "pay=是否已打款:VALUE") || !strings.HasSuffix(questions[1], ": ignore=日期,ignore=昵称") {
		t.Fatal(told)
	}
	rows, told, _ := outcomeOf(t, []byte(file), Options{Mapping: answer(t, "pay=是否已打款:否,ignore=日期,ignore=昵称")})
	if ordersOf(rows) != "o3o4" || !strings.Contains(told, "line 3: o2 是否已打款 is “是”") {
		t.Errorf("requests %q, and says %s", ordersOf(rows), told)
	}
}

// remembered answers a table, and returns what is saved of that.
func remembered(t *testing.T, earlier *columns.Layout, file []byte, said string, terms Terms) *columns.Layout {
	t.Helper()
	given, o := answer(t, said), Options{}
	l := *given
	if o.Mapping = given; earlier != nil {
		o.Saved, l = []*columns.Layout{earlier}, *earlier
		l.Ignored, l.Pay = append(given.Ignored, l.Ignored...), append(given.Pay, l.Pay...)
	}
	_, b, told, stopped := outcomeWith(t, file, o, terms)
	if stopped {
		t.Fatal(told)
	}
	l.Name, l.For, l.Marks = "mine", columns.Payouts, []string{"订单号"}
	l.Columns = map[string][]string{"order_no": {"订单号"}, "amount": {"金额"}, "reason": {"原因"}}
	b.Remember(&l)
	saved, err := columns.Parse("mine", l.Format())
	if err != nil {
		t.Fatal(err)
	}
	return saved
}

func TestRememberedAnswerHoldsForTheValuesThatItSaw(t *testing.T) {
	t.Parallel()
	type week struct{ cells, answer string }
	for name, c := range map[string]struct {
		before      []week
		cells, want string
	}{
		"the same value":          {[]week{{"同意,同意", "ignore=甲"}}, "同意", "o0"},
		"a new value":             {[]week{{"同意,同意", "ignore=甲"}}, "同意,不同意", "asks"},
		"many new values":         {[]week{{"同意,同意", "ignore=甲"}}, "a,b,c,d,e", "asks"},
		"values that were named":  {[]week{{"同意,驳回", "pay=甲:同意"}}, "驳回,同意", "o1"},
		"beside a named one":      {[]week{{"同意,驳回", "pay=甲:同意"}}, "同意,待定", "asks"},
		"over two weeks":          {[]week{{"同意,驳回", "pay=甲:同意"}, {"同意,可以", "pay=甲:可以"}}, "驳回,可以,同意", "o1o2"},
		"named, and then ignored": {[]week{{"同意,驳回", "pay=甲:同意"}, {"同意", "ignore=甲"}}, "同意,驳回", "asks"},
		"ignored, and then named": {[]week{{"同意", "ignore=甲"}, {"同意,驳回", "pay=甲:同意"}}, "驳回,同意", "o1"},
		"other nicknames":         {[]week{{"a,b,c,d", "ignore=甲"}}, "e,f,g,h", "o0o1o2o3"},
		"few, and then many":      {[]week{{"a,b", "ignore=甲"}, {"c,d,e,f", "ignore=甲"}}, "g,h,i,j", "o0o1o2o3"},
		"a word among numbers":    {[]week{{"11,12", "ignore=甲"}}, "13,先别打", "asks"},
		"days of payment":         {[]week{{"1.3,,1.4", "pay=甲:(empty)"}}, "2.7,2.8,", "o2"},
		"by its letter":           {[]week{{"a,b,c,d", "ignore=D:D"}}, "e,f,g,h", "o0o1o2o3"},
		"only placeholders":       {[]week{{"同意,-", "pay=甲:同意"}}, "-,无", "asks"},
		"only empty cells":        {[]week{{"同意,驳回", "pay=甲:同意"}}, ",", "asks"},
		"no day of payment yet":   {[]week{{"1.3,,1.4", "pay=甲:(empty)"}}, ",", "o0o1"},
		"empty, and ignored":      {[]week{{"同意,同意", "ignore=甲"}}, ",", "o0o1"},
		"a comma and a quote":     {[]week{{"it's ok,no", "pay=甲:it s ok"}}, "no,it's ok", "o1"},
	} {
		var saved *columns.Layout
		for _, w := range c.before {
			saved = remembered(t, saved, withColumn("甲", w.cells), w.answer, Terms{})
		}
		rows, told, stopped := outcomeOf(t, withColumn("甲", c.cells), Options{Saved: []*columns.Layout{saved}})
		if got := map[bool]string{true: "asks", false: ordersOf(rows)}[stopped]; got != c.want {
			t.Errorf("%s: %s, want %s: %s\n%s", name, got, c.want, told, saved.Format())
		}
	}
}

func TestIgnoredColumnThatNowRepeatsItsOrdersIsNotAskedAbout(t *testing.T) {
	t.Parallel()
	saved := Options{Saved: []*columns.Layout{remembered(t, nil, withColumn("商品", "茶杯,茶杯"), "ignore=商品", shopTerms)}}
	for cells, asks := range map[string]bool{"茶壶,茶壶": false, "茶壶,别打": true} {
		if _, _, told, stopped := outcomeWith(t, withColumn("商品", cells), saved, shopTerms); stopped != asks {
			t.Errorf("%s: %s", cells, told)
		}
	}
}

func TestRemarkInAnIgnoredColumnIsAskedAboutOnceEveryRowHasIt(t *testing.T) {
	t.Parallel()
	for _, remark := range []string{"别打", "1月3日"} {
		l := answer(t, "ignore=甲")
		_, b, _, _ := outcomeWith(t, withColumn("甲", remark+","), Options{Mapping: l, SkipLines: flagged("2")}, Terms{})
		b.Remember(l)
		l.Name = "mine"
		if _, told, stopped := outcomeOf(t, withColumn("甲", remark), Options{Mapping: l}); !stopped {
			t.Errorf("%s: %s", remark, told)
		}
	}
}

func TestNewValueAmongStaffAsksAgain(t *testing.T) {
	t.Parallel()
	saved := Options{Saved: []*columns.Layout{remembered(t, nil, withColumn("经手人", "小周,阿杰,小周"), "ignore=经手人", Terms{})}}
	for cells, asks := range map[string]bool{"阿杰,小周": false, "小周,还没人": true} {
		if _, told, stopped := outcomeOf(t, withColumn("经手人", cells), saved); stopped != asks || strings.Contains(told, "pay=经手人:VALUE") != asks {
			t.Errorf("%s: %s", cells, told)
		}
	}
}

// Somebody may follow advice literally, so only a value that nobody was asked about gets any.
func TestRowThatAnAnswerLeftOutGetsNoAdvice(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ heading, answer, advice string }{{"甲", "pay=甲:待打款", ""}, {"状态", "pay=状态:待打款", ""}, {"状态", "", "pay=状态:驳回"}} {
		_, told, _ := outcomeOf(t, withColumn(c.heading, "待打款,驳回"), Options{Mapping: answer(t, c.answer)})
		if !strings.Contains(told, "“驳回”") || strings.Contains(told, "pay=") != (c.advice != "") || !strings.Contains(told, c.advice) {
			t.Errorf("%+v: %s", c, told)
		}
	}
}

func TestEachCodeOfAStatusHasAnAnswerOfItsOwn(t *testing.T) {
	t.Parallel()
	if _, told, _ := outcomeOf(t, withColumn("状态", "2,3"), Options{}); !strings.Contains(told, "pay=状态:2") || !strings.Contains(told, "pay=状态:3") {
		t.Error(told)
	}
}

func TestQuestionAboutAColourQuotesTheLegend(t *testing.T) {
	t.Parallel()
	rows := [][]string{{"黄色的别打"}, {"订单号", "金额", "问题"}, {"a1", "5", "运费"}, {"b2", "5", "运费"}}
	for quotes, change := range map[bool]func(*excelize.File) error{true: styled("A4", "C4", yellow), false: commented("A4", "老客")} {
		if _, told, stopped := outcomeOf(t, batchBook(t, rows, change), Options{}); !stopped || strings.Contains(told, "note line 1: “黄色的别打”") != quotes {
			t.Error(told)
		}
	}
}

func TestSavedMappingHasNoIgnoredValue(t *testing.T) {
	t.Parallel()
	if text := string(remembered(t, nil, withColumn("客户", "王芳,李娜"), "ignore=客户", Terms{}).Format()); strings.Contains(text, "王芳") {
		t.Error(text)
	}
}

func TestUnknownReasons(t *testing.T) {
	t.Parallel()
	terms := Terms{Policy: domain.Policy{ReasonsAllowed: []string{"shipping", "quality", "other"}}}
	file := []byte("订单号,金额,原因\no1,5,运费\no2,5,包装破损\no3,5,漏发\n")
	outcome := func(file []byte, o Options) (reasons string) {
		rows, _, told, stopped := outcomeWith(t, file, o, terms)
		for _, r := range rows {
			reasons += r.Request.Reason + " "
		}
		return map[bool]string{true: told, false: reasons}[stopped]
	}
	for said, want := range map[string]string{
		"":                    "reasons shipping, quality, other: “包装破损” (line 3), “漏发” (line 4). Give each its reason, as in reason:包装破损=CODE",
		"reason:包装破损=quality": "reason:漏发=CODE",
		"reason:包装破损=activity,reason:漏发=-": "reason:包装破损=CODE",
		"reason:包装破损=质量问题,reason:*=other":  "shipping quality other ",
		"reason:包装破损=quality,reason:漏发=-":  "shipping quality ",
		"reason:运费=other,reason:*=quality": "shipping quality quality ",
	} {
		if got := outcome(file, Options{Mapping: answer(t, said)}); !strings.Contains(got, want) {
			t.Errorf("%s gives %s", said, got)
		}
	}
	for _, o := range []Options{{SkipLines: flagged("3-4")}, {Mapping: answer(t, "reason:*=-")}} {
		if got := outcome(file, o); got != "shipping " {
			t.Errorf("rows that are left out: %s", got)
		}
	}
	saved := Options{Saved: []*columns.Layout{remembered(t, nil, file, "reason:*=other", terms)}}
	if got := outcome(file, saved); got != "shipping other other " {
		t.Errorf("the second time: %s", got)
	}
	if got := outcome([]byte("订单号,金额,原因\no1,5,不赔"), saved); !strings.Contains(got, "reason:不赔=CODE") {
		t.Errorf("a new word: %s", got)
	}
	saved.Mapping = answer(t, "reason:漏发=shipping,reason:*=quality")
	if got := outcome([]byte("订单号,金额,原因\no1,5,包装破损\no2,5,漏发\no3,5,划痕"), saved); got != "other shipping quality " {
		t.Errorf("new answers beside the saved ones: %s", got)
	}
}

func TestColumnsThatWouldBeMisread(t *testing.T) {
	t.Parallel()
	three := func(header, cells string) string {
		return header + "\n" + strings.Repeat("o1,运费,"+cells+"\n", 3)
	}
	for _, c := range []struct{ file, answer, asks string }{
		{three("订单号,原因,金额,Customer", "5,Jane Doe"), "ignore=Customer", "ignore=Customer"},
		{three("订单号,原因,金额,Payee", "5,Jane Doe"), "ignore=Payee", "ignore=Payee"},
		{three("订单号,原因,金额,customer", "5,Jane Doe"), "", ""},
		{three("订单号,原因,金额,Customer", "5,jane@example.com"), "", ""},
		{"订单号,原因,金额,Customer\no1,运费,5,Jane\no2,运费,5,Jane", "", ""},
		{three("订单号,原因,金额", "128"), "amount=金额", "amount=金额"},
		{three("订单号,原因,amount", "128"), "", ""},
		{three("订单号,原因,Amount (USD)", "5"), "amount=Amount (USD)", "amount=Amount (USD)"},
		{three("订单号,原因,Amount ($)", "5"), "amount=Amount ($)", "amount=Amount ($)"},
		{three("订单号,原因,Amount (¥)", "5"), "", ""},
		{three("订单号,原因,Amount (CNY)", "5"), "", ""},
	} {
		_, _, told, stopped := outcomeWith(t, []byte(c.file), Options{}, shopTerms)
		if stopped != (c.asks != "") || !strings.Contains(told, c.asks) {
			t.Errorf("%q: %s", c.file, told)
		}
		if _, _, told, stopped := outcomeWith(t, []byte(c.file), Options{Mapping: answer(t, c.answer)}, shopTerms); stopped {
			t.Errorf("%q after %s: %s", c.file, c.answer, told)
		}
	}
}

func TestLineIsAnsweredWithTheNumbersThatItsQuestionHas(t *testing.T) {
	t.Parallel()
	file := []byte("订单号,金额,原因,备注\na1,3,运费,\n\n以下暂缓,,,\nb2,4,运费,老客\nc3,4,运费,老客\nd4,4,运费,\n")
	_, told, _ := outcomeOf(t, file, Options{})
	for _, want := range []string{"below it: --skip-lines 4-7.", "above it: --skip-lines 2-4.", "ignore=4:4", "--pay-lines 5-6 or"} {
		if !strings.Contains(told, want) {
			t.Errorf("no %s in %s", want, told)
		}
	}
	for want, o := range map[string]Options{
		"a1":     {SkipLines: flagged("4-7")},
		"c3d4":   {SkipLines: flagged("2-4", "5"), PayLines: flagged("6")},
		"a1d4":   {SkipLines: flagged("5-6"), Mapping: answer(t, "ignore=4:4")},
		"":       {SkipLines: flagged("5-7")},
		"a1b2c3": {SkipLines: flagged("7"), PayLines: flagged("2-7")},
	} {
		if rows, told, _ := outcomeOf(t, file, o); ordersOf(rows) != want {
			t.Errorf("requests %q, want %q: %s", ordersOf(rows), want, told)
		}
	}
}

func TestEmptyColumnIsNoApproval(t *testing.T) {
	t.Parallel()
	book := batchBook(t, [][]string{{"订单号", "金额", "原因", "状态"}, {"o0", "5", "运费"}}, func(*excelize.File) error { return nil })
	approved := remembered(t, nil, withColumn("状态", "审核通过"), "", Terms{})
	approved.Columns["status"] = []string{"状态"}
	for _, file := range [][]byte{withColumn("状态", ""), book} {
		for want, mappings := range map[string][]*columns.Layout{
			"o0": {nil, answer(t, "pay=(empty)")},
			"":   {answer(t, "pay=同意"), answer(t, "pay=状态:同意"), approved},
		} {
			for _, l := range mappings {
				if rows, told, _ := outcomeOf(t, file, Options{Mapping: l}); ordersOf(rows) != want {
					t.Errorf("%+v requests %q, want %q: %s", l, ordersOf(rows), want, told)
				}
			}
		}
	}
}

func TestOnlyAWholeStatusMarksARowAsPaid(t *testing.T) {
	t.Parallel()
	for want, statuses := range map[bool]string{true: "已打款|已转账|微信已转|转好了|打款成功|Paid", false: "已打款一半|已打款，被退回|已打款失败|paid in part"} {
		for status := range strings.SplitSeq(statuses, "|") {
			if _, b, _, _ := outcomeWith(t, withColumn("状态", status), Options{}, Terms{}); b.Rows[0].Paid != want || b.Rows[0].IsTaken() {
				t.Errorf("%s: %+v", status, b.Rows[0])
			}
		}
	}
}

// Under another heading, it may be the buyer who has paid.
func TestOnlyTheStatusMarksARowAsPaid(t *testing.T) {
	t.Parallel()
	_, b, told, _ := outcomeWith(t, withColumn("甲", "同意,已付款"), Options{Mapping: answer(t, "pay=甲:同意")}, Terms{})
	if r := b.Rows[1]; r.Paid || r.IsTaken() || !strings.Contains(told, "“已付款”") {
		t.Errorf("%+v: %s", r, told)
	}
}

func TestStruckPastPayoutNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	rows := [][]string{{"订单号", "金额", "原因"}, {"a1", "5", "运费"}, {"b2", "5", "运费"}}
	for place, want := range map[string]int{"C2": 2, "B2": 1} { // a struck amount cannot be read
		file := batchBook(t, rows, styled(place, place, struck))
		if _, _, told, stopped := pastOutcome(t, file, Options{}); !stopped || !strings.Contains(told, "--pay-lines 2") {
			t.Errorf("%s: %s", place, told)
		}
		if got, _, told, _ := pastOutcome(t, file, Options{PayLines: flagged("2")}); len(got) != want {
			t.Errorf("%s, named: %v, %s", place, got, told)
		}
	}
}
