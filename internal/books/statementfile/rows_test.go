package statementfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestSingleRows(t *testing.T) {
	const (
		kinds    = "交易类型," + bankHeader
		statuses = "交易状态," + bankHeader
		sides    = "交易时间,支出,收入,余额,摘要\n"
		directed = "交易日期,借贷标志,交易金额,余额,摘要\n"
		paid     = "$P paid CNY 12.30 12-01"
		returned = "$P returned CNY 12.30 12-01"
	)
	for _, test := range [][]string{ // name, file, result
		{"a return that is still pending", statuses + "成功,2026-12-01,-7.00,,\nRefund pending,2026-12-01,7.00,,\n", "-7.00 +0.00 fees 0.00"},
		{"a debit is no sale", kinds + "payment,2026-12-01,-12.30,,$U\n", "$U paid CNY 12.30 12-01", "-12.30 +0.00 fees 0.00"},
		{"a sale with an unknown number", kinds + "payment,2026-12-01,+12.30,,$U\n", "-0.00 +12.30 fees 0.00"},
		{"a sale with a payout's number", kinds + "payment,2026-12-01,+12.30,,$P\n", returned, "-0.00 +12.30 fees 0.00"},
		{"a credit with an unknown number", kinds + "transfer,2026-12-01,+12.30,,$U\n", "$U returned CNY 12.30 12-01", "-0.00 +12.30 fees 0.00"},
		{"the known one of two numbers", bankHeader + "2026-12-01,-12.30,,$U $P\n", paid, "-12.30 +0.00 fees 0.00"},
		{"an amount beyond any balance", bankHeader + "2026-12-01,-1.00,,\n2026-12-01,-999999999999999.00,,\n", "-1.00 +0.00 fees 0.00"},
		{"an entry whose first transaction is zero", `<BkToCstmrStmt><Stmt><Ntry>` + camtAmount(-300) +
			`<BookgDt><Dt>2026-12-01</Dt></BookgDt><NtryDtls><TxDtls><Amt Ccy="CNY">0.00</Amt></TxDtls><TxDtls><Amt Ccy="CNY">3.00</Amt></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt>`, "-3.00 +0.00 fees 0.00"},
		{
			"stated balances of several accounts", "期初余额:0.00\n本方账号," + bankHeader + "1,2026-12-01,-1.00,9.00,\n2,2026-12-01,-1.00,5.00,\n期末余额:14.00\n",
			"-2.00 +0.00 fees 0.00 14.00",
		},
		{"an opening balance alone", "期初余额:3.00\n" + bankHeader + "2026-12-01,-1.00,9.00,\n", "-1.00 +0.00 fees 0.00 9.00"},
		{"no transactions", "期初余额:3.00\n" + bankHeader + "期末余额:3.00\n", "-0.00 +0.00 fees 0.00 3.00"},
		{"no transactions, but another balance", "期初余额:3.00\n" + bankHeader + "期末余额:4.00\n", "! line 3 余额"},
		{"no signs", bankHeader + "2026-12-01,12.30,,$P\n", "! line 2 交易金额"},
		{"an unknown status", statuses + "X9,2026-12-01,-12.30,,$P\n", "! line 2 交易状态"},
		{"an unknown direction", directed + "2026-12-01,?,12.30,,$P\n", "! line 2 借贷标志"},
		{"a negative credit", directed + "2026-12-01,贷,-12.30,,$P\n", paid, "-12.30 +0.00 fees 0.00"},
		{"a zero in the other column", sides + "2026-12-01,0.00,12.30,,$P\n", returned, "-0.00 +12.30 fees 0.00"},
		{"a row without an amount", sides + "2026-12-01,1.00,,,\n2026-12-01,,,,$P\n", "-1.00 +0.00 fees 0.00"},
		{"a subtotal of both sides", sides + "2026-12-01,1.00,,9.00,\n2026-12-01,1.00,2.00,50.00,小计\n", "-1.00 +0.00 fees 0.00 9.00"},
		{"a debit and a credit with the remark subtotal", sides + "2026-12-01,1.00,,9.00,\n2026-12-01,2.00,,7.00,小计\n2026-12-01,,4.00,11.00,小计\n", "-3.00 +4.00 fees 0.00 11.00"},
		{"a fee of an unknown payout", bankHeader + "2026-12-01,-12.30,,$U\n2026-12-01,-0.10,,fee $U\n", "$U paid CNY 12.30 12-01", "-12.40 +0.00 fees 0.00"},
		{"a return less its fee", bankHeader + "2026-12-01,+12.00,,fee $P\n2026-12-01,+0.10,,fee $P\n", "$P returned CNY 12.00 12-01", "-0.00 +12.10 fees 0.00"},
		{"a memo by its type", "Type," + payPalHeader + "Authorization,2026-12-01,,,,Completed,CNY,-1.00,0.00,,,\n"},
	} {
		if diff := cmp.Diff(strings.Join(test[2:], "\n"), strings.Join(readStatement(t, test[1]), "\n")); diff != "" {
			t.Errorf("%s: %s", test[0], diff)
		}
	}
}

func TestWhatTheBankReconciliationGets(t *testing.T) {
	for text, want := range map[string]string{
		"交易状态," + bankHeader + "成功,2026-12-01,-1.00,9.00,tea\n失败,2026-12-02,-5.00,9.00,rent\n":    "&{2026-12-01 2026-12-02 false [{ CNY 10 9}]} -1 tea",
		bankHeader + "2026-12-01,-12.30,9.00,$P 张三\n":                                             "&{2026-12-01 2026-12-01 false [{ CNY 21.3 9}]} -12.3 ",
		"本方账号," + bankHeader + "70001,2026-12-01,-1.00,9.00,tea\n70002,2026-12-01,-2.00,,rent\n":  "&{2026-12-01 2026-12-01 false [{0001 CNY 10 9}]} -1 tea",
		bankHeader + "2026-11-30,,10.00,期初余额\n2026-12-01,-1.00,9.00,tea\n2026-12-31,,9.00,期末余额\n": "&{2026-12-01 2026-12-31 false [{ CNY 10 9}]} -1 tea",
		bankHeader + "2026-12-01,-1.00,,tea\n":                                                    "<nil>",
		bankHeader + "2026-12-01,-1.00,9.00,tea\n2026-13-45,-1.00,8.00,a day that cannot be\n":    "<nil>",
	} {
		b, err := readText(t, text)
		period := b.coverage("CNY")
		got := fmt.Sprint(period)
		for _, m := range b.totals.movements("CNY") {
			if period != nil {
				got += " " + m.Amount + " " + m.Text
			}
		}
		if got != want || err != nil {
			t.Errorf("%s: got %q, want %q: %v", text, got, want, err)
		}
	}
}

func TestUnreadableAmountIsCounted(t *testing.T) {
	b, err := readText(t, bankHeader+"2026-12-01,-1.00,,\n2026-12-01,-999999999999999.00,,\n")
	if err != nil || !slices.Contains(b.Notes(), "bill.unread 1") {
		t.Errorf("%v, notes %q", err, b.Notes())
	}
}

func TestClosingBalanceIsReported(t *testing.T) {
	b, err := readText(t, bankHeader+"2026-12-01,-1.00,9.00,\n")
	want := []string{"bill.other 1", "bill.totals_balance 1.00 0.00 0.00 9.00"}
	if diff := cmp.Diff(want, b.Notes()[len(b.File.Notes()):]); err != nil || diff != "" {
		t.Error(err, diff)
	}
}

func TestLongFilesAreIdentifiedByADigest(t *testing.T) {
	b, err := readText(t, bankHeader+"2026-12-01,-12.30,,$P\n")
	if err != nil {
		t.Fatal(err)
	}
	b.Rows = slices.Repeat(b.Rows, maxKeyedRows+1)
	if f := b.fingerprint(); len(f.content) != 32 || f.id != f.firstID {
		t.Errorf("each key hashes %d bytes; IDs %s and %s", len(f.content), f.id, f.firstID)
	}
}

// The first release knew no column for the account of camt and MT940.
func TestFirstContent(t *testing.T) {
	standard, _ := readText(t, ":20:S\n:25:4711\n:61:261201D12,30NTRF\n:86:$P\n")
	table, _ := readText(t, "本方账号,"+bankHeader+"4711,2026-12-01,-12.30,,$P\n")
	if a, b := string(standard.firstContent()), string(table.firstContent()); strings.Contains(a, "4711") || !strings.Contains(b, "4711") || !strings.Contains(a, ",12.3,") {
		t.Errorf("%s\n%s", a, b)
	}
}
