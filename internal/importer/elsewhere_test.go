package importer_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/dev/test/testpolicy"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// pastShop has the orders o1 to o3, and records files as its owner.
type pastShop struct {
	*apitest.World
	t     *testing.T
	owner client.Merchant
}

func openPastShop(t *testing.T) *pastShop {
	w, err := apitest.Open(t.Context(), nil)
	s := &pastShop{World: w, t: t}
	s.check(err)
	t.Cleanup(func() { s.check(w.Close()) })
	s.check(w.Shop(t.Context()))
	s.owner = w.As(apitest.Owner).Merchant("m1")
	return s
}

func (s *pastShop) check(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// read applies answers as the CLI does: a mapping such as pay=状态:成功, and lines such as +3 or -4 to take or leave out.
func (s *pastShop) read(file string, action importer.ElsewhereAction, answers ...string) (*importer.Table, *importer.Elsewhere, error) {
	s.t.Helper()
	o := importer.Options{Mapping: columns.New(), Say: texts.In("en").Say}
	for _, answer := range answers {
		span, _ := importer.ParseSpan(answer[1:])
		switch answer[0] {
		case '+':
			o.PayLines = append(o.PayLines, span)
		case '-':
			o.SkipLines = append(o.SkipLines, span)
		default:
			s.check(o.Mapping.Add(answer, importer.ElsewhereForm.Fields))
		}
	}
	in, err := importer.Open(strings.NewReader(file), importer.ElsewhereForm, o)
	s.check(err)
	s.t.Cleanup(func() { s.check(in.Close()) })
	about, err := s.owner.Get(s.t.Context())
	s.check(err)
	terms, err := importer.TermsOf(s.t.Context(), s.As(apitest.Owner), s.owner, about.Profile)
	s.check(err)
	table, err := importer.ReadElsewhere(s.t.Context(), s.owner, in, terms)
	s.check(err)
	return in, table, table.Decide(action)
}

// asks returns the questions about a file.
func (s *pastShop) asks(file string, answers ...string) (questions string) {
	in, _, _ := s.read(file, importing, answers...)
	for _, m := range in.Mistakes.First {
		questions += m.What
	}
	return questions
}

func (s *pastShop) send(file string, action importer.ElsewhereAction, answers ...string) importer.ElsewhereResult {
	s.t.Helper()
	in, table, err := s.read(file, action, answers...)
	if err != nil {
		s.t.Fatalf("%.200q: %v", file, in.Mistakes.First)
	}
	result, err := table.Send(s.t.Context(), s.owner, action)
	s.check(err)
	return result
}

func (s *pastShop) wantCompensated(orderNo, want string) {
	s.t.Helper()
	o, err := s.owner.Order(s.t.Context(), orderNo)
	s.check(err)
	if o.Compensated.Amount != want || len(o.Payouts) > 0 {
		s.t.Errorf("%s has had %s with the payouts %v, want %s", orderNo, o.Compensated.Amount, o.Payouts, want)
	}
}

func TestElsewhereRowsFailAlone(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = `order_no,amount,reason,paid_at,external,currency
o1,1.00,shipping,2020-01-01,a,
,1.00,shipping,,,
o1,0,,,,
o1,-1.00,,,,
o1,much,,,,
o1,1.00,,never,,
o1,1.00,,,,USD
o9,1.00,,,,
o1,1.00,mood,,,
o1,1.00,,2999-01-01,,
o1,2.00,shipping,2020-01-01,a,
o1,1.00,shipping,2020-01-02,a,
`
	for _, c := range []struct {
		dryRun bool
		want   string
	}{{true, "0.00"}, {false, "3.00"}} {
		r := s.send(file, importer.ElsewhereAction{DryRun: c.dryRun})
		var got []string
		for _, m := range r.Failures {
			got = append(got, fmt.Sprint(m.Line, m.Column))
		}
		const want = "3order_no 4amount 5amount 6amount 8currency 9order_no 11paid_at 12order_no"
		if strings.Join(got, " ") != want || r.Rows != 12 || r.Changed != 3 || r.Partial != 2 || r.Unchanged != 1 || r.Orders != 1 {
			t.Errorf("dry run %t: %+v", c.dryRun, r)
		}
		s.wantCompensated("o1", c.want)
	}
}

func TestElsewhereOfAPartCountsOnce(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	platform := s.As(apitest.Platform).Merchant("m1")
	facts := types.OrderFacts{Customer: "lily", Total: apitest.CNY("80.00"), Refunded: new(apitest.CNY("8.00"))}
	s.check(platform.PutOrder(t.Context(), "part", facts))
	const file = "order_no,amount\npart,8.00\n"
	if r := s.send(file, importer.ElsewhereAction{}); len(r.Doubts) != 1 {
		t.Errorf("the refund of the same amount is not pointed out: %+v", r)
	}
	facts.OtherNumbers = &[]string{"part"}
	s.check(platform.PutOrder(t.Context(), "main", facts))
	s.send(file, importer.ElsewhereAction{})
	s.wantCompensated("main", "8.00")
	s.send(file, importer.ElsewhereAction{Withdraw: true})
	s.wantCompensated("main", "0.00")
}

func TestElsewhereReasonUnderAPolicyWithoutAList(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	_, err := s.As(apitest.Platform).PublishPolicy(t.Context(), "standard", testpolicy.Only(`{"reason_labels":{"late":"晚到"}}`))
	s.check(err)
	r := s.send("order_no,amount,reason\no1,1,补差价\no1,2,晚到\no1,4,心情好\n", importer.ElsewhereAction{})
	if r.Partial != 1 {
		t.Errorf("%+v", r)
	}
	s.wantCompensated("o1", "7.00")
}

func TestElsewhereAsShopsWriteIt(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	facts := types.OrderFacts{Customer: "lily", Total: apitest.CNY("80.00"), OtherNumbers: &[]string{"a", "b"}}
	s.check(s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "main", facts))
	s.check(s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "undated", types.OrderFacts{Customer: "lily", Total: facts.Total}))
	const header = "订单编号,赔付金额（元）,赔付日期,状态\n"
	r := s.send(header+"a,5,12月22日,已打款\nb,5,12月22日,打款成功\no1,1,,待审核\no1,1,,not paid\no1,1,,处理中\nundated,3,2020-01-01,Paid\n", importing, "pay=打款成功")
	if r.Changed != 3 || r.Unpaid != 3 || r.Failed > 0 || r.LeftOut[2].Line != 6 || r.Doubts != nil {
		t.Errorf("%+v", r)
	}
	s.wantCompensated("main", "10.00")
	s.wantCompensated("o1", "0.00")
	for row, similar := range map[string]int{"undated,3,2020-01-01,": 0, "undated,4,2020-01-01,": 1, "undated,3,,": 0, "undated,3,2020-01-02,": 1, "undated,4,2020-01-02,": 0} {
		if r := s.send(header+row+"\n", importer.ElsewhereAction{DryRun: true}); len(r.Doubts) != similar {
			t.Errorf("%s: %+v", row, r)
		}
	}
}

func TestElsewhereTakesEverydayReasons(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.send("订单号,金额,原因\no1,1,运费\no1,2,差价\no1,3,质量问题\n", importer.ElsewhereAction{})
	order, err := s.owner.Order(t.Context(), "o1")
	s.check(err)
	var got []string
	for _, record := range order.PaidElsewhere {
		got = append(got, record.Reason)
	}
	if want := "shipping price_difference quality"; strings.Join(got, " ") != want {
		t.Errorf("the reasons are %v, want %s", got, want)
	}
}

func TestElsewhereBeforeItsOrderIsDoubted(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	if r := s.send("order_no,amount,paid_at\no1,1,2020-01-01\no2,1,\n", importer.ElsewhereAction{}); r.Changed != 2 || len(r.Doubts) != 1 || r.Doubts[0].Line != 2 {
		t.Errorf("%+v", r)
	}
}

func TestElsewhereAboveTheOrdersTotalIsDoubted(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.check(s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "small", types.OrderFacts{Customer: "lily", Total: apitest.CNY("80.00")}))
	for amount, doubts := range map[string]int{"80.00": 0, "80.01": 1} {
		if r := s.send("order_no,amount\nsmall,"+amount+"\n", importer.ElsewhereAction{DryRun: true}); len(r.Doubts) != doubts {
			t.Errorf("%s: %+v", amount, r)
		}
	}
}

func TestElsewhereOfAnOrderWithoutATotal(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	_, err := s.As(apitest.Platform).Merchant("m1").ObserveRefund(t.Context(), "bare", types.Refund{Money: apitest.CNY("2.00"), Reference: "r1"})
	s.check(err)
	s.send("订单号,金额\nbare,5\n", importing)
	s.wantCompensated("bare", "5.00")
}

func TestRemarksStayOutAndANoteIsCut(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	long := strings.Repeat("红", 200)
	s.send("订单号,金额,备注\no1,1,王芳 文三路\n", importing, "ignore=备注")
	r := s.send("order_no,amount,note,external\no1,2,"+long+"包,\no1,3,"+long+",\no1,4,,1.2E+17\no1,5,未打款,\n", importing, "-5")
	order, err := s.owner.Order(t.Context(), "o1")
	s.check(err)
	if got := order.PaidElsewhere; len(got) != 4 || got[0].Note != "" || got[1].Note != long || r.Partial != 2 || r.Unpaid != 1 {
		t.Errorf("%+v gives %+v", r, got)
	}
}

func TestAnotherColumnOfAmountsAddsNothingUnasked(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = "订单号,金额,实返\no1,30,5\no2,6,6"
	s.send(file, importing, "ignore=实返")
	longer, other := file+"\no3,30,5", []string{"amount=实返", "ignore=金额"}
	if asked := s.asks(longer, other...); !strings.Contains(asked, "line 2, order o1 (the order has a record of 30.00") || strings.Count(asked, "--pay-lines") != 1 {
		t.Error(asked)
	}
	if r := s.send(longer, importing, append(other, "-2")...); r.Changed != 1 || r.Unchanged != 1 {
		t.Errorf("%+v", r)
	}
}

func TestPastPayoutsThatEqualTheirOrdersAreAskedAbout(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.check(s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), "small", types.OrderFacts{Customer: "lily", Total: apitest.CNY("80.00")}))
	for heading, asks := range map[string]bool{"金额": true, "amount": false} {
		if asked := s.asks("订单号," + heading + strings.Repeat("\nsmall,80", 3)); strings.Contains(asked, "amount=金额") != asks {
			t.Errorf("%s: %s", heading, asked)
		}
	}
}

func TestPastPayoutsAskWhatABatchDoes(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	for file, want := range map[string]string{
		"订单号,金额,状态\no1,5,已打款\no2,5,未打款\no3,5,FAILED": "",
		"订单号,金额,状态\no1,5,成功":                         "pay=状态:VALUE",
		"订单号,金额,状态\no1,5,已打款\no2,5,":                 "“(empty)”",
		"订单号,金额,备注\no1,5,\no2,5,作废":                  "--skip-lines 3",
		"订单号,金额,方式\no1,5,红包\no2,5,还没转账":              "--skip-lines 3",
		"订单号,金额,方式\no1,5,红包\no2,5,":                  "",
		"订单号,金额\no1,5\n12月,\no2,5":                   "--skip-lines 3-4",
		"未打款名单,\n订单号,金额\no1,5":                       "ignore=1:1",
		"订单号,金额,打款日期\no1,5,11月3日\no2,5,":             "打款日期 is empty",
		"订单号,金额,打款日期\no1,5,\no2,5,":                  "",
		"订单号,金额,paid_at\no1,5,11月3日\no2,5,":          "",
		"订单号,金额,日期,状态\no1,5,11月3日,已打款\no2,5,,已打款":    "",
		"订单号,金额,备注\no9,5,作废\no2,5,":                  "",

		"payout_no,order_no,amount,currency,status,rail\nP1,o1,5,CNY,PAID,bank": "",
	} {
		if asked := s.asks(file); !strings.Contains(asked, want) || (asked == "") != (want == "") {
			t.Errorf("%q asks %q, want %q", file, asked, want)
		}
	}
}

// payByBank makes the sandbox's payouts look like those of a real rail.
func (s *pastShop) payByBank() {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Accept-Encoding")
		response := httptest.NewRecorder()
		s.Server.ServeHTTP(response, r)
		w.Header().Set("Content-Type", response.Header().Get("Content-Type"))
		w.WriteHeader(response.Code)
		fmt.Fprint(w, strings.ReplaceAll(response.Body.String(), `"rail":"sandbox"`, `"rail":"bank"`))
	}))
	s.t.Cleanup(server.Close)
	api, err := client.New(server.URL, client.Options{Tokens: apitest.Owner})
	s.check(err)
	s.owner = api.Merchant("m1")
}

func TestRowThatMatchesAPayoutIsLeftOut(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	request := func(order string) string {
		asked, err := s.owner.RequestPayout(t.Context(), types.PayoutRequest{OrderNo: order, Money: apitest.CNY("5.00"), Reason: "quality"})
		s.check(err)
		return asked.Value.PayoutNo
	}
	paid := request("o1")
	code, err := s.Code(t.Context(), paid)
	s.check(err)
	_, err = s.owner.Confirm(t.Context(), paid, code)
	s.check(err)
	_, err = s.owner.AwaitPayout(t.Context(), paid)
	s.check(err)
	request("o2")
	p, err := s.owner.Payout(t.Context(), paid)
	s.check(err)
	const header = "订单号,金额,原因,日期\n"
	same, earlier := header+"o1,5,quality,"+p.PaidAt.Format(time.RFC3339), header+"o1,5,quality,2020-01-01"
	for file, asks := range map[string]bool{"订单号,金额\no1,5": false, earlier: false, same: true} {
		if asked := s.asks(file); strings.Contains(asked, paid) != asks || !asks && s.send(file, importer.ElsewhereAction{DryRun: true}).Changed != 1 {
			t.Errorf("beside a test, %q asks %q", file, asked)
		}
	}
	s.payByBank()
	for file, asks := range map[string]bool{same: false, earlier: true, header + "o1,5,shipping,": true} {
		if asked := s.asks(file); strings.Contains(asked, paid) != asks {
			t.Errorf("%q asks %q", file, asked)
		}
	}
	const file = "订单号,金额\no1,5\no1,6\no2,5" // the request on o2 has paid nothing yet
	if r := s.send(file, importing); r.Changed != 2 || len(r.LeftOut) != 1 || !strings.Contains(r.LeftOut[0].What, paid) {
		t.Errorf("%+v", r)
	}
	if asked := s.asks("订单号,金额,流水号\no1,5,WX1\no1,5,"); !strings.Contains(asked, "--pay-lines 2-3") {
		t.Errorf("one payout explains two rows: %s", asked)
	}
	if r := s.send(file, importing, "+2"); r.Changed != 1 || r.Doubts != nil {
		t.Errorf("named: %+v", r)
	}
	if r := s.send(file, importing); r.Unchanged != 3 || r.Doubts != nil {
		t.Errorf("again: %+v", r)
	}
}

func TestAnswerAboutUnknownReasonsSparesRowsWithoutOne(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	if r := s.send("订单号,金额,原因\no1,5,\no2,5,作废", importing, "reason:*=-"); r.Changed != 1 || len(r.LeftOut) != 1 {
		t.Errorf("%+v", r)
	}
	s.wantCompensated("o1", "5.00")
}

func TestAnotherColumnOfDaysAddsNothingUnasked(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const header, other = "Order,Amount,Date,Date paid\n", "ignore=Date"
	s.send(header+"o1,5,2020-01-01,2020-01-04", importing, "paid_at=Date", "ignore=Date paid")
	if asked := s.asks(header+"o1,5,2020-01-01,2020-01-04", other); !strings.Contains(asked, "from 2020-01-01, which this row has under Date") {
		t.Error(asked)
	}
	if r := s.send(header+"o1,5,2020-01-02,2020-01-04", importing, other); r.Changed != 1 {
		t.Errorf("a second payment: %+v", r)
	}
}

func TestTableIsUndoneAlthoughMoreOfItIsRead(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = "Order,Amount,Date paid\no1,5,2020-01-04\no2,6,2020-01-05"
	s.send(file, importing, "ignore=Date paid")
	s.send(file, importing)
	s.wantUndone(file, 2, 0)
}

func TestOtherAnswersFindTheSameRecords(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	const file = "订单号,金额,原因,备注\no1,5,漏发,\no1,5,漏发,老客\no2,5,,作废"
	s.send(file, importing, "reason:漏发=quality", "+3", "-4")
	order, err := s.owner.Order(t.Context(), "o1")
	if s.check(err); order.PaidElsewhere[0].Reason != "quality" {
		t.Errorf("%+v", order.PaidElsewhere)
	}
	if r := s.send(file, importing, "reason:漏发=other", "-4"); r.Changed > 0 || len(r.Doubts) != 1 || !strings.Contains(r.Doubts[0].What, "老客") {
		t.Errorf("%+v", r)
	}
	s.wantUndone(file, 2, 0)
}
