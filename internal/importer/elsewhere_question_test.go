package importer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestUnreadColumnsAreJudgedByTheirCells(t *testing.T) {
	t.Parallel()
	const small, totals = "5,8,12,6", "128,128,128,128"
	for _, c := range []struct{ amounts, heading, cells, past string }{
		{small, "甲", "已打款,未打款,已打款,已打款", "status"},
		{small, "甲", "已打款,已打款,已打款,已打款", ""},
		{small, "甲", "未打款,未打款,,未打款", "status"},
		{small, "甲", "已打款,,已打款,已打款", "status"},
		{small, "甲", "搞定,回头再说,搞定,欠着", "status"},
		{small, "甲", "出账,挂账,出账,出账", "status"},
		{small, "甲", "●,○,●,●", "status"},
		{small, "甲", "1,0,1,1", "status"},
		{small, "甲", "齐,,齐,齐", "status"},
		{small, "Finance", "wired,outstanding,wired,wired", "status"},
		{small, "客服", "Y,N,Y,Y", "status"},
		{small, "进度", "甲,乙,丙,丁", "status"},
		{small, "转账日期", "12.1,,12.3,12.3", "status"},
		{small, "转账日期", "12.1,12.2,12.3,12.3", ""},
		{small, "打款流水号", "T01,T02,T03,T04", ""},
		{small, "Date paid", "2026-12-01,2026-12-01,2026-12-01,2026-12-01", ""},
		{small, "计划打款日期", "12.1,12.2,12.3,12.3", ""},
		{small, "退款单号", "R01,R02,R03,R04", ""},
		{small, "留言", "老客户,杯盖有划痕,客户没给账号所以还没转,急", "status"},
		{small, "甲", "出账,挂账,冲销,出账", "status"},
		{small, "Finance", "through,stuck,limbo,through", "status"},
		{small, "处理", "给付,搁置,放弃,给付", "status"},
		{small, "Payout type", "paid,pending,failed,paid", "status"},
		{small, "处理方式", "打款,补发,拒绝,打款", "status"},
		{small, "处理方式", "打款,红包,转账,打款", ""},
		{small, "财务", "小兰,王芳,婷婷,小兰", ""},
		{small, "甲", "佳佳,婷婷,佳佳,佳佳", ""},
		{small, "承运", "中通,圆通,中通,中通", ""},
		{small, "Financial Status", "paid,paid,pending,paid", ""},
		{small, "", "√,,√,√", "unnamed"},
		{small, "甲", "1,2,3,4", ""},
		{small, "甲", "1,1,1,1", ""},
		{small, "甲", "1,2,1,1", ""},
		{small, "数量", "1,12,4,1", ""},
		{small, "甲", "小兰,王芳,小兰,小兰", ""},
		{small, "甲", "Amy,Ned,Amy,Amy", ""},
		{small, "甲", "茶杯,桌布,抱枕,茶杯", ""},
		{small, "甲", "茶杯,茶杯,茶杯,茶杯", ""},
		{small, "责任方", "快递,仓库,快递,快递", ""},
		{small, "审核", "通过,通过,通过,通过", "status"},
		{small, "审核", "通过,,通过,通过", "status"},
		{small, "备注", "已同意补偿,客户催,,", ""},
		{small, "平台", "淘宝,京东,淘宝,淘宝", ""},
		{small, "问题描述", "压坏了,没收到,不喜欢,发错了", ""},
		{small, "备注", "退货了,,,", ""},
		{small, "订单状态", "已付款,已发货,已发货,已发货", ""},
		{small, "甲", "13812340001,13812340002,,", ""},
		{small, "甲", small, ""},
		{small, "甲", totals, ""},
		{small, "订单金额", "5,9,12,7", ""},
		{small, "甲", "5,9,12,7", "amount"},
		{small, "订单金额", "4,9,12,7", "amount"},
		{small, "甲", "4,90,120,70", "amount"},
		{small, "登记日期", "12.1,,12.3,12.3", ""},
		{small, "实赔", "15,20,30,16", "amount"},
		{small, "已退", "5,4,12,6", "amount"},
		{totals, "甲", "5元,8块,,6", "amount"},
		{totals, "甲", "1,2,1,1", "amount"},
		{totals, "甲", "0.00,0.00,0.00,0.00", ""},
		{totals, "序号", "1,2,3,4", ""},
	} {
		file := "订单号,金额," + c.heading + ",原因\n"
		for i, text := range strings.Split(c.cells, ",") {
			file += fmt.Sprintf("o%d,%s,%s,补差价\n", i, strings.Split(c.amounts, ",")[i], text)
		}
		if past := pastQuestions(t, file, nil); past != c.past {
			t.Errorf("%+v: asks %q", c, past)
		}
		if c.past == "" || c.heading == "" {
			continue
		}
		for _, answer := range []*columns.Layout{{Ignored: []string{c.heading}}, {Columns: map[string][]string{c.past: {c.heading}}}} {
			if got := pastQuestions(t, file, answer); got != "" {
				t.Errorf("%+v: still asks %q after %+v", c, got, answer)
			}
		}
	}
}

func TestUnreadColumnBesideAStatus(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{
		"o1,5,已完成,是\no2,5,已完成,否\n":   "status",
		"o1,5,已完成,妥\no2,5,已完成,欠着\n":  "status",
		"o1,5,已完成,是\no2,5,未打款,否\n":   "",
		"o1,5,已完成,满意\no2,5,已完成,好了\n": "",
	} {
		if got := pastQuestions(t, "订单号,金额,状态,结果\n"+rows, nil); got != want {
			t.Errorf("%q asks %q, want %q", rows, got, want)
		}
	}
}

func TestDayOfPaymentThatLeavesNoDoubt(t *testing.T) {
	t.Parallel()
	for _, file := range []string{
		"订单号,金额,转账日期\no1,5,12.1\no2,8,12.3\n",
		"订单号,金额,状态,转账日期\no1,5,已打款,12.1\no2,8,已打款,\n",
	} {
		if got := pastQuestions(t, file, nil); got != "" {
			t.Errorf("%q asks %q", file, got)
		}
	}
}

func TestTicksBesideAPlainlyPaidStatus(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{"是否退货": "", "是否到账": "status"} {
		if got := pastQuestions(t, "订单号,金额,状态,"+heading+"\no1,5,已打款,是\no2,5,已打款,否\n", nil); got != want {
			t.Errorf("%s asks %q, want %q", heading, got, want)
		}
	}
}

func TestChosenStatusHidesNoContradiction(t *testing.T) {
	t.Parallel()
	answer := &columns.Layout{Columns: map[string][]string{"status": {"登记"}}}
	for _, c := range []struct{ cells, want string }{{"√,未打款", "status"}, {"√,否", ""}} {
		if got := pastQuestions(t, "订单号,金额,原因,登记,甲\no1,5,补差价,"+c.cells, answer); got != c.want {
			t.Errorf("%s asks %q, want %q", c.cells, got, c.want)
		}
	}
}

// The API refuses a whole look-up for one such number.
func TestOverlongOrderNumberIsNotLookedUp(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("x", domain.MaxReferenceBytes)
	file := "订单号,金额\n" + longest + ",5\n" + longest + "x,5\n"
	in, err := Open(strings.NewReader(file), ElsewhereForm, Options{Say: func(key string, _ ...any) string { return key }})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	var asked []string
	_, err = in.holdSheets(func(orders []string) orderTotal {
		asked = slices.Compact(orders)
		return func(string) (domain.Money, bool) { return domain.Money{}, false }
	})
	if err != nil || !slices.Equal(asked, []string{longest}) {
		t.Errorf("looked up %q, %v", asked, err)
	}
}

// pastQuestions reads a file of a shop whose orders all cost 128.00.
func pastQuestions(t *testing.T, file string, answer *columns.Layout) (asked string) {
	t.Helper()
	in, err := Open(strings.NewReader(file), ElsewhereForm, Options{Mapping: answer, Say: func(key string, _ ...any) string { return key }})
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	total := func(string) (domain.Money, bool) { return domain.Money{Minor: 12800, Currency: "CNY"}, true }
	_, err = in.holdSheets(func([]string) orderTotal { return total })
	if err != nil && in.Mistakes.Count() == 0 {
		t.Fatal(err)
	}
	for _, m := range in.Mistakes.First {
		asked += strings.TrimPrefix(m.What, "fault.column.")
	}
	return asked
}
