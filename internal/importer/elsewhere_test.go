package importer_test

import (
	"fmt"
	"strings"
	"testing"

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

func (s *pastShop) read(file string, mapping *columns.Layout) (*importer.Table, *importer.Elsewhere, error) {
	s.t.Helper()
	in, err := importer.Open(strings.NewReader(file), importer.ElsewhereForm, importer.Options{Mapping: mapping, Say: texts.In("en").Say})
	s.check(err)
	s.t.Cleanup(func() { s.check(in.Close()) })
	table, err := importer.ReadElsewhere(s.t.Context(), s.As(apitest.Owner), s.owner, in)
	return in, table, err
}

func (s *pastShop) send(file string, action importer.ElsewhereAction) importer.ElsewhereResult {
	s.t.Helper()
	_, table, err := s.read(file, nil)
	s.check(err)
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
,1.00,,,,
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
	r := s.send(header+"a,5,12月22日,已打款\nb,5,12月22日,打款成功\no1,1,,待审核\no1,1,,not paid\no1,1,,处理中\nundated,3,2020-01-01,Paid\n", importer.ElsewhereAction{})
	if r.Changed != 3 || r.Unpaid != 2 || len(r.Failures) != 1 || r.Failures[0].Line != 6 || r.Doubts != nil {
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
	s.send("订单号,金额,甲\nbare,5,1\n", importer.ElsewhereAction{}) // 甲 would be asked about if 5 were the order's total
	s.wantCompensated("bare", "5.00")
}

func TestRemarksStayOutAndANoteIsCut(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	long := strings.Repeat("红", 200)
	s.send("订单号,金额,备注\no1,1,王芳 文三路\n", importer.ElsewhereAction{})
	r := s.send("order_no,amount,note,external\no1,2,"+long+"包,\no1,3,"+long+",\no1,4,,1.2E+17\no1,5,未打款,\n", importer.ElsewhereAction{})
	order, err := s.owner.Order(t.Context(), "o1")
	s.check(err)
	if got := order.PaidElsewhere; len(got) != 4 || got[0].Note != "" || got[1].Note != long || r.Partial != 2 || r.Failed != 1 {
		t.Errorf("%+v gives %+v", r, got)
	}
}

func TestRecordOfAMisreadRowIsNamed(t *testing.T) {
	t.Parallel()
	s := openPastShop(t)
	s.send("订单号,金额\no1,30\no2,6", importer.ElsewhereAction{})
	const file = "订单号,金额,实返,状态\no1,30,5,已打款\no2,6,6,\no3,30,5,已打款\no3,7,7,"
	_, table, err := s.read(file, &columns.Layout{Columns: map[string][]string{"amount": {"实返"}}})
	s.check(err)
	for _, action := range []importer.ElsewhereAction{{}, {Withdraw: true}} {
		result, err := table.Send(t.Context(), s.owner, action)
		s.check(err)
		var got []string
		for _, f := range result.Doubts {
			got = append(got, fmt.Sprint(f.Line, f.Cause))
		}
		if want := "2doubt 3unpaid"; strings.Join(got, " ") != want || result.Changed != 2 {
			t.Errorf("withdraw %t: changed %d and named %v, want 2 and %s", action.Withdraw, result.Changed, got, want)
		}
	}
}
