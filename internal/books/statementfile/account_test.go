package statementfile

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
)

// In the statements below, $P is a payout of 12.30 in the ledger, and $U a number that it lacks.
const ourPayout, unknownPayout = "P2V7K9M4X1QRT8WY6ZJ3N", "P7H3D8B2N5ZQW4KX9M6TC"

// readStatement returns a file's lines and totals, or the places of its mistakes.
func readStatement(t *testing.T, text string) (got []string) {
	t.Helper()
	name := filepath.Join(t.TempDir(), "s.csv")
	if err := os.WriteFile(name, []byte(strings.NewReplacer("$P", ourPayout, "$U", unknownPayout).Replace(text)), 0o600); err != nil {
		t.Fatal(err)
	}
	file, err := openFile(name, Form)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	b := &Statement{File: file}
	if err = b.Read(); err == nil && b.unsure[ourPayout] { // as resolve does
		b.known = map[string]domain.Money{ourPayout: {Minor: 1230, Currency: "CNY"}}
		err = b.read()
	}
	for _, m := range file.Mistakes.First {
		got = append(got, strings.TrimSpace(fmt.Sprintf("! line %d %s", m.Line, m.Column)))
	}
	if err != nil {
		return got
	}
	short := strings.NewReplacer(ourPayout, "$P", unknownPayout, "$U")
	for _, r := range b.Rows {
		l := r.Parse("CNY", time.UTC)
		got = append(got, strings.TrimSpace(fmt.Sprintln(short.Replace(l.Reference), l.Outcome, l.Money, l.SettledAt.Format("01-02"), l.RailID)))
	}
	for _, sum := range b.totals.list() {
		got = append(got, strings.TrimSpace(fmt.Sprintf("-%s +%s fees %s %s", sum.Debits, sum.Credits, sum.Fees, sum.ClosingBalance)))
	}
	return got
}

func TestAccountStatements(t *testing.T) {
	const (
		paid, returned = "$P paid CNY 12.30 12-01", "$P returned CNY 12.30 12-02"
		signed         = "记账日期,交易金额,余额,摘要\n"
		sides          = "交易时间,借方发生额,贷方发生额,摘要\n"
		mt940          = ":20:S\n:25:1\n:60F:C261130CNY100,00\n"
	)
	for name, test := range map[string]struct {
		file string
		want []string
	}{
		"ICBC personal": {
			"明细查询文件下载\n\n交易日期,摘要,交易金额(收入),交易金额(支出),记账金额(收入),记账金额(支出),记账币种,余额\n" +
				"2026-12-02 \t,\"退汇 $P \t\",\"- \t\",\"- \t\",\"12.30 \t\",\" \t\",人民币 \t,\"1,000.00 \t\",\n" +
				"2026-12-01 \t,\"$P \t\",\"- \t\",\"- \t\",\" \t\",\"12.30 \t\",人民币 \t,\"987.70 \t\",\n \n人民币合计,,,,\"12.30\",\"12.30\",\n",
			[]string{returned, paid, "-12.30 +12.30 fees 0.00 1000.00"},
		},
		"ICBC corporate": {
			"[HISTORYDETAIL]\n凭证号,本方账号,交易时间,借/贷,借方发生额,贷方发生额,摘要,用途,余额\n" +
				"000000,1,2026-12-01 09:00:00,借,12.30,,赔付,$P,87.70\n000000,1,2026-12-01 09:00:01,借,4.50,,跨行汇款手续费,$P,83.20\n",
			[]string{paid, "-16.80 +0.00 fees 0.00 83.20"},
		},
		"a remark makes no fee": {
			sides + "2026-12-01,12.30,,$P\n2026-12-01,2.00,,网银转账手续费\n", []string{paid, "-14.30 +0.00 fees 0.00"},
		},
		"CMB with only a credit": {
			"记账日期,货币,交易金额,联机余额,交易摘要,对手信息,客户摘要\n2026-12-02,CNY,12.30,100.00,退汇,张三,$P\n",
			[]string{returned, "-0.00 +12.30 fees 0.00 100.00"},
		},
		"CMB corporate": {
			"币种,交易日,交易时间,交易类型,借方金额,贷方金额,摘要,流水号,业务参考号\n人民币,20261201,09:00:00,转账,12.30,,赔付,C1,$P\n人民币,20261201,09:00:00,手续费,12.30,,,C2,$P\n",
			[]string{paid + " C1", "-24.60 +0.00 fees 12.30"},
		},
		"ABC with a short row": {
			"交易日期,交易时间,交易摘要,交易金额,本次余额,日 志 号,交易附言\n20261201,123456,转支,-12.30,87.70,0000000000,$P\n20261201,,结息,+0.01,87.71\n",
			[]string{paid, "-12.30 +0.01 fees 0.00 87.71"},
		},
		"BoCom": {
			"交易日期,交易时间,借贷,交易金额,余额,摘要\n2026-12-01,09:00:00,借 Dr,12.30,87.70,$P\n2026-12-02,09:00:00,贷 Cr,12.30,100.00,$P\n",
			[]string{paid, returned, "-12.30 +12.30 fees 0.00 100.00"},
		},
		"a negative debit is a reversal": {
			sides + "2026-12-01,12.30,,$P\n2026-12-02,-12.30,,$P\n", []string{paid, returned, "-12.30 +12.30 fees 0.00"},
		},
		"unless all debits are negative": {sides + "2026-12-01,-12.30,0.00,$P\n", []string{paid, "-12.30 +0.00 fees 0.00"}},
		"and the text does not say so":   {sides + "2026-12-02,-12.30,,冲正 $P\n", []string{returned, "-0.00 +12.30 fees 0.00"}},
		"amounts without any sign":       {signed + "2026-12-01,12.30,1.00,$P\n", []string{"! line 2 交易金额"}},
		"an unknown direction":           {"交易日期,借贷,交易金额,摘要\n2026-12-01,?,1.00,rent\n2026-12-01,?,12.30,$P\n", []string{"! line 3 借贷"}},
		"statuses": {
			"交易日期,借贷,交易金额,交易状态,摘要\n2026-12-01,借,12.30,处理中,$P\n2026-12-01,借,12.30,X9,$P\n", []string{"! line 3 交易状态"},
		},
		"a balance that does not add up": {
			signed + "2026-12-01,-12.30,87.70,$P\n2026-12-02,-1.00,50.00,rent\n", []string{"! line 3 余额"},
		},
		"a fee on another day": {signed + "2026-12-02,-0.50,,Fee for $P\n", []string{"-0.50 +0.00 fees 0.00"}},
		"a note that mentions a fee": {
			signed + "2026-12-01,-12.30,,退还手续费 $P\n2026-12-01,-0.50,,手续费 $P\n", []string{paid, "-12.80 +0.00 fees 0.00"},
		},
		"a return less charges is no fee": {
			signed + "2026-12-02,+11.80,,$P less charges\n2026-12-02,+0.50,,$P fee refund\n",
			[]string{"$P returned CNY 11.80 12-02", "-0.00 +12.30 fees 0.00"},
		},
		"a second payment is no fee": {
			signed + "2026-12-01,-12.30,,$P\n2026-12-01,-12.30,,fee $P\n", []string{paid, paid, "-24.60 +0.00 fees 0.00"},
		},
		"unknown numbers": {
			signed + "2026-12-01,-3.00,,$U\n2026-12-01,-4.00,,P20261201000002481516\n2026-12-01,-5.00,,PAYMENT 1234 ABC 5678 9X2\n2026-12-01,-12.30,,$U $P\n",
			[]string{"$U paid CNY 3.00 12-01", paid, "-24.30 +0.00 fees 0.00"},
		},
		"a number across two columns": {
			"记账日期,交易金额,余额,摘要,用途\n2026-12-01,-12.30,,赔付P2V7K9M4X1,QRT8WY6ZJ3N\n", []string{paid, "-12.30 +0.00 fees 0.00"},
		},
		"MT940 with a wrapped number and a stranger's name in another encoding": {
			mt940 + ":61:261201D12,30NTRFNONREF//NONREF\n:86:177?20EREF+P2V7K9M4X1?21QRT8W\nY6ZJ3NSVWZ+sorry\n:61:261201C34,NTRFNONREF\n:86:M\x81\xfcller\n:62F:C261201CNY121,70\n",
			[]string{paid, "-12.30 +34.00 fees 0.00 121.70"},
		},
		"MT940 with a lost character": {
			mt940 + ":61:261201D12,30NTRFNONREF\n:86:M\ufffdller $P\n", []string{paid, "-12.30 +0.00 fees 0.00"},
		},
		"WeChat funds bill with a sale": {
			"记账时间,微信支付业务单号,资金流水单号,业务类型,收支类型,收支金额(元),备注,业务凭证号\n2026-12-01 00:00:01,71,81,商家转账,支出,12.30,,$P\n2026-12-01 00:00:02,72,82,交易,收入,88.00,,$U\n",
			[]string{paid + " 71", "-12.30 +88.00 fees 0.00"},
		},
		"WeChat trade bill": {
			"交易时间,微信订单号,商户订单号,交易状态,货币种类,应结订单金额,微信退款单号,商户退款单号,退款金额,退款状态,手续费\n" +
				"`2026-12-01 09:00:00,`42,`$U,`SUCCESS,`CNY,`100.00,`0,`0,`0.00,`,`0.60000\n" +
				"`2026-12-01 10:00:00,`42,`$U,`REFUND,`CNY,`0.00,`50,`$P,`12.30,`SUCCESS,`-0.07000\n总交易单数,应结订单总金额\n`2,`100.00\n",
			[]string{paid + " 50", "-12.30 +100.00 fees 0.53"},
		},
		"Alipay trade bill": {
			"#支付宝业务明细查询\n支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号,服务费（元）\n" +
				"22\t,o1\t,交易\t,2026-12-01 09:00:00,100.00,100.00,\t,-0.60\n22\t,o1\t,退款\t,2026-12-01 10:00:00,-12.30,-12.30,$P\t,0.07\n#交易合计：1笔，商家实收共100.00元\n",
			[]string{paid + " 22", "-12.30 +100.00 fees 0.53"},
		},
		"WeChat app": {
			"交易时间,交易对方,收/支,金额(元),当前状态,交易单号,商户单号,备注\n2026-12-01 09:00:00,张三,支出,¥12.30,对方已收钱,31,/,$P\n",
			[]string{paid + " 31", "-12.30 +0.00 fees 0.00"},
		},
		"Alipay app": {
			"交易时间,交易对方,收/支,金额,交易状态,交易订单号,商家订单号,备注,\n2026-12-01 09:00:00,张三,支出,12.30,交易成功,31\t,$P\t,,\n",
			[]string{paid + " 31", "-12.30 +0.00 fees 0.00"},
		},
		"Stripe payout report, where a payout is positive": {
			"payout_id,effective_at,currency,gross,fee,net,reporting_category,balance_transaction_id,description,payout_status\n" +
				"po_1,2026-12-01 09:00:00,cny,12.30,0.25,12.05,payout,txn_1,$P,paid\npo_2,2026-12-01 09:00:00,cny,3.00,0.00,3.00,payout,txn_2,$U,failed\n" +
				"po_1,2026-12-02 09:00:00,cny,-12.30,0.00,-12.30,payout_reversal,txn_3,$P,failed\n",
			[]string{paid + " po_1", "$U failed CNY 3.00 12-01 po_2", returned + " po_1", "-12.30 +12.30 fees 0.25"},
		},
		"Stripe dashboard payouts": {
			"id,Amount,Created (UTC),Currency,Arrival Date (UTC),Status,Description\npo_1,12.30,2026-12-01 09:00,cny,2026-12-03 00:00,paid,$P\n",
			[]string{paid + " po_1", "-12.30 +0.00 fees 0.00"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, readStatement(t, test.file)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestCandidates(t *testing.T) {
	const no = ourPayout
	sure, doubtful := []candidate{{no, false}}, []candidate{{no, true}}
	for text, want := range map[string][]candidate{
		no:                                  sure,
		"EREF+" + no + "KREF+7":             sure,
		"/EREF/" + no + "/REMI/":            sure,
		"EREF" + no:                         sure,
		"赔付" + no + "号":                     sure,
		"Goodwill" + no + "Sorry":           sure,
		"for " + strings.ToLower(no) + ", ": sure,
		"Ｐ２Ｖ７Ｋ９Ｍ４Ｘ１ＱＲＴ８ＷＹ６ＺＪ３Ｎ": sure,
		no[:9] + "\n" + no[9:]:                 sure,
		no[:9] + " " + no[9:]:                  doubtful,
		no[:5] + "-" + no[5:9] + "\n" + no[9:]: doubtful,
		"P20261201000002481516":                {{"P20261201000002481516", true}},
		"PAY20261201000002481516":              nil,
		"X" + no:                               nil,
		no + "1":                               nil,
		no + "A":                               nil,
		strings.ToLower(no) + "a":              nil,
		no[:20]:                                nil,
		"":                                     nil,
	} {
		if diff := cmp.Diff(want, candidates(text), cmp.AllowUnexported(candidate{})); diff != "" {
			t.Errorf("%q: %s", text, diff)
		}
	}
}
