package statementfile

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

const (
	bankHeader   = "记账日期,交易金额,余额,摘要\n"
	payPalHeader = "Date,Time,Transaction ID,Net,Status,Currency,Gross,Fee,Balance,Balance Impact,Note\n"
)

func TestBalances(t *testing.T) {
	const paid = "$P paid CNY 12.30 12-01"
	batch := func(amounts ...string) string {
		return `<BkToCstmrStmt><Stmt><Ntry><Amt Ccy="CNY">3.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><NtryDtls><TxDtls><Amt Ccy="CNY">` +
			strings.Join(amounts, `</Amt></TxDtls><TxDtls><Amt Ccy="CNY">`) + `</Amt></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt>`
	}
	for _, test := range [][]string{ // name, file, result
		{
			"older CMB, newest first", "交易时间,收支,余额,交易类型,交易备注\n\t20261201  09:00:00,\t-12.30,687.70,转账汇款,$P\n\t20261130  09:00:00,200.00,700.00,行内汇入,\n",
			paid, "-12.30 +200.00 fees 0.00 687.70",
		},
		{"a gap, newest first", bankHeader + "2026-12-01,-1.00,5.00,\n2026-12-01,-2.00,6.00,\n2026-12-01,-1.00,9.00,\n", "! line 3 余额"},
		{"an order that the rows leave open", bankHeader + "2026-12-01,-1.00,5.00,\n2026-12-01,1.00,6.00,\n", "-1.00 +1.00 fees 0.00"},
		{"one balance a day", bankHeader + "2026-12-01,-1.00,9.00,\n2026-12-02,-2.00,,\n2026-12-02,-3.00,4.00,\n", "-6.00 +0.00 fees 0.00 4.00"},
		{"one date a day", bankHeader + "2026-12-01,-1.00,9.00,\n,-2.00,7.00,\n2026-12-02,-3.00,4.00,\n,-6.00,,\n", "-6.00 +0.00 fees 0.00 4.00"},
		{"an unreadable amount", bankHeader + "2026-12-01,-1.00,9.00,\n2026-12-02,####,7.00,\n", "! line 3 余额"},
		{
			"rows of one second", bankHeader + "2026-12-01 09:00:00,-1.00,9.00,\n2026-12-01 09:00:01,-3.00,4.00,\n2026-12-01 09:00:01,-2.00,7.00,\n",
			"-6.00 +0.00 fees 0.00 4.00",
		},
		{
			"accounts and currencies", "本方账号,币种," + bankHeader + "A,CNY,2026-12-01,-1.00,9.00,\nB,CNY,2026-12-01,-1.00,50.00,\nA,USD,2026-12-01,-1.00,3.00,\nA,CNY,2026-12-02,-1.00,8.00,\n",
			"-3.00 +0.00 fees 0.00 58.00", "-1.00 +0.00 fees 0.00 3.00",
		},
		{
			"PayPal's memos, fees and pending rows", payPalHeader +
				"2026-12-01,,,,Completed,CNY,-12.30,0.00,20.00,Memo,$P\n2026-12-01,,,,Completed,CNY,-12.30,-0.20,7.50,Debit,$P\n" +
				"2026-12-02,,,,Pending,CNY,5.00,0.00,12.50,Credit,\n2026-12-02,,,,Denied,CNY,-9.00,0.00,12.50,,\n",
			paid, "-12.30 +5.00 fees 0.20 12.50",
		},
		{
			"a note in a provider's bill is no reversal", "账务流水号,商户订单号,发生时间,支出金额（-元）,账户余额（元）,备注\n1,o1,2026-11-30,-1.00,20.00,\n2,$P,2026-12-01,-12.30,7.70,差价冲正\n",
			paid, "-13.30 +0.00 fees 0.00 7.70",
		},
		{"a subtotal", bankHeader + "2026-12-01,-1.00,9.00,\n2026-12-01,-1.00,9.00,本日小计\n2026-12-02,-2.00,7.00,\n,-3.00,7.00,本月合计\n", "-3.00 +0.00 fees 0.00 7.00"},
		{"a debit whose remark says subtotal", bankHeader + "2026-12-01,-1.00,9.00,\n2026-12-01,-2.00,7.00,小计\n", "-3.00 +0.00 fees 0.00 7.00"},
		{"booked after a later date", bankHeader + "2026-12-01,-1.00,9.00,\n2026-12-03,-2.00,7.00,\n2026-12-02,-3.00,4.00,\n", "-6.00 +0.00 fees 0.00 4.00"},
		{"completed, but the balance stays", "交易状态," + bankHeader + "成功,2026-11-30,-1.00,20.00,\n成功,2026-12-01,-12.30,20.00,$P\n", "-1.00 +0.00 fees 0.00 20.00"},
		{"an unknown status, and the balance moves", "交易状态," + bankHeader + "X9,2026-11-30,-1.00,20.00,\nX9,2026-12-01,-12.30,7.70,$P\n", paid, "-13.30 +0.00 fees 0.00 7.70"},
		{"sent back, without balances", "交易状态," + bankHeader + "对方已退还,2026-12-01,-7.00,,\n已全额退款,2026-12-01,7.00,,\n对方已退还,2026-12-01,-3.00,,\n", "-7.00 +7.00 fees 0.00"},
		{"only the return is marked", "交易状态," + bankHeader + "成功,2026-12-01,-7.00,,\nRefunded,2026-12-01,7.00,,\n", "-7.00 +7.00 fees 0.00"},
		{"a remark on the next rows", bankHeader + "2026-12-01,-12.30,7.70,转账\n,,,P2V7K9M4X1\n,,,QRT8WY6ZJ3N 张三\n", paid, "-12.30 +0.00 fees 0.00 7.70"},
		{"a footer is no remark", bankHeader + "2026-12-01,-12.30,7.70,rent\n\n,,,see $P\n", "-12.30 +0.00 fees 0.00 7.70"},
		{"MT940 with the currency only once", ":20:S\n:60F:C261130CNY9,\n:61:261201D1,NTRF\n:62F:C2612018,\n", "-1.00 +0.00 fees 0.00 8.00"},
		{"a camt batch", batch("1.00", "2.00"), "-3.00 +0.00 fees 0.00"},
		{"a camt batch without a transaction", batch("1.00"), "! line 1 NtryAmt"},
		{"a camt batch with a repeated one", batch("1.00", "2.00", "2.00"), "! line 1 NtryAmt"},
	} {
		if diff := cmp.Diff(test[2:], readStatement(t, test[1])); diff != "" {
			t.Errorf("%s: %s", test[0], diff)
		}
	}
}

// sayKey makes messages of their keys and values.
func sayKey(key string, pairs ...any) string {
	for i := 1; i < len(pairs); i += 2 {
		key += fmt.Sprint(" ", pairs[i])
	}
	return strings.ReplaceAll(key, ourPayout, "$P")
}

func readText(t *testing.T, text string, ignored ...string) (*Statement, error) {
	t.Helper()
	file, err := importer.Open(strings.NewReader(strings.ReplaceAll(text, "$P", ourPayout)), Form, importer.Options{Say: sayKey, Mapping: &columns.Layout{Ignored: ignored}})
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	b := &Statement{File: file, known: map[string]domain.Money{ourPayout: {Minor: 1230, Currency: "CNY"}}}
	return b, b.Read()
}

func TestIgnoredBalance(t *testing.T) {
	for heading, text := range map[string]string{
		"余额":      bankHeader + "2026-12-01,-12.30,9.00,$P\n2026-12-02,-1.00,5.00,\n",
		"balance": "期初余额:0.00\n" + bankHeader + "2026-12-01,-12.30,9.00,$P\n期末余额:1.00\n",
		"NtryAmt": ":20:S\n:60F:C261130CNY100,00\n:61:261201D12,30NTRF\n:86:$P\n:62F:C261201CNY5,00\n",
	} {
		if b, err := readText(t, text, heading); err != nil || len(b.Rows) != 1 || b.Totals()[0].ClosingBalance != "" || !slices.Contains(b.Notes(), "bill.balances_off") {
			t.Errorf("%s: %v, %d rows, totals %v", heading, err, len(b.Rows), b.Totals())
		}
	}
}

func TestReturnOutsideTheReconciliationIsReported(t *testing.T) {
	text := bankHeader + "2026-12-01,-12.30,9.00,$P\n2026-12-02,12.30,21.30,退汇 $P\n2026-12-03,5.00,26.30,退汇\n2026-12-04,1.00,27.30,货款\n2026-12-05,2.00,29.30,汇款退回 户名不符\n2026-12-06,-1.00,28.30,退回货款\n"
	for _, ignored := range [][]string{nil, {"balance"}} {
		b, err := readText(t, text, ignored...)
		if err != nil || slices.Contains(b.Notes(), "bill.returns 2") != (ignored != nil) {
			t.Errorf("without %v: %q, %v", ignored, b.Notes(), err)
		}
	}
}

func TestSkippedRowsAreReported(t *testing.T) {
	b, err := readText(t, "about $P\n记账日期,交易金额,余额,交易类型,交易状态,摘要\n"+
		"2026-12-01,-12.30,,,,转账\n,,,,,$P\n"+
		"2026-12-01,-0.10,,手续费,,$P\n2026-12-01,-0.20,,,,fee $P\n"+
		"2026-12-01,-12.30,,,处理中,$P\n2026-12-01,-1.00,xx,,,rent\n2026-12-01,?,,,,rent\n"+
		"人民币合计,-13.60,,,,\n合计,,,,,$P\nreturned: $P\n")
	want := []string{
		"passed.continued 1", "bill.other 3", "bill.unsettled 1", "bill.summaries 1", "bill.unread 1", "bill.unchecked 1", "bill.no_balance", "bill.totals 13.60 0.00 0.10 ",
		"bill.named.fee bill.named 5 $P", "bill.named.charge bill.named 6 $P", "bill.named.unsettled bill.named 7 $P",
		"bill.named.comment bill.named 1 $P, bill.named 11 $P, bill.named 12 $P",
	}
	if diff := cmp.Diff(want, b.Notes()[len(b.File.Notes()):]); err != nil || diff != "" {
		t.Error(err, diff)
	}
	const tradeBill = "交易时间,微信订单号,商户订单号,应结订单金额\n"
	for text, want := range map[string]string{
		"reference,outcome,amount\nX,paid,1.00\n$P came back\n": "bill.named.comment bill.named 3 $P",
		tradeBill + "总交易单数\n2026-12-01,1,$P,1.00\n":             "bill.named.comment bill.named 3 $P",
		tradeBill + "2026-12-01,1,$P,1.00\n":                    "bill.named.other bill.named 2 $P",
	} {
		if b, err := readText(t, text); err != nil || !slices.Contains(b.Notes(), want) {
			t.Errorf("%q: %v, notes %q, want %q", text, err, b.Notes(), want)
		}
	}
}

func TestManySkippedRowsAreCounted(t *testing.T) {
	b, err := readText(t, "记账日期,交易金额,余额,交易类型,交易状态,摘要\n"+strings.Repeat("2026-12-01,-0.10,,手续费,,$P\n", 160))
	if err != nil {
		t.Fatal(err)
	}
	notes := b.Notes()
	if want := "bill.named.fee bill.named.many 160 bill.named 2 $P, bill.named 3 $P, bill.named 4 $P"; !slices.Contains(notes, want) {
		t.Errorf("got %q, want %q", notes, want)
	}
	check(t, "full list", strings.Count(b.SkippedPayouts()[0], "bill.named "), 160)
}

// posting is a generated transaction, in minor units.
type posting struct{ day, amount, fee, balance int }

func unsigned(minor int) string {
	minor = max(minor, -minor)
	return fmt.Sprintf("%d.%02d", minor/100, minor%100)
}

func bySide(minor int, debit, credit string) string {
	if minor < 0 {
		return debit
	}
	return credit
}

func withSign(minor int) string { return bySide(minor, "-", "+") + unsigned(minor) }

func swiftAmount(minor int, between string) string {
	return bySide(minor, "D", "C") + between + strings.Replace(unsigned(minor), ".", ",", 1)
}

func camtAmount(minor int) string {
	return `<Amt Ccy="CNY">` + unsigned(minor) + "</Amt><CdtDbtInd>" + bySide(minor, "DBIT", "CRDT") + "</CdtDbtInd>"
}

func bankRow(p posting) string {
	return fmt.Sprintf("2026-12-%02d,%s,%s,\n", p.day, withSign(p.amount), withSign(p.balance))
}

// statementFormats have a header if they show only running balances, and else a frame.
var statementFormats = map[string]struct {
	header            string
	frame             func(opening, closing int, rows string) string
	row               func(posting) string
	fees, oldestFirst bool
}{
	"signed": {header: bankHeader, row: bankRow},
	"two sides": {header: "交易时间,支出,收入,余额\n", row: func(p posting) string {
		return fmt.Sprintf("2026-12-%02d 09:00:00,%s,%s,%s\n", p.day, unsigned(min(p.amount, 0)), unsigned(max(p.amount, 0)), withSign(p.balance))
	}},
	"PayPal": {header: payPalHeader, fees: true, row: func(p posting) string {
		return fmt.Sprintf("2026-12-%02d,,,,Completed,CNY,%s,%s,%s,,\n", p.day, withSign(p.amount), withSign(p.fee), withSign(p.balance))
	}},
	"balances in rows": {row: bankRow, oldestFirst: true, frame: func(opening, closing int, rows string) string {
		return bankHeader + "2026-12-01,," + withSign(opening) + ",期初余额\n" + rows + "2026-12-31,," + withSign(closing) + ",期末余额\n"
	}},
	"balances in titles": {
		row: func(p posting) string { return fmt.Sprintf("2026-12-%02d,%s,,\n", p.day, withSign(p.amount)) },
		frame: func(opening, closing int, rows string) string {
			return "期初余额：" + withSign(opening) + "\n" + bankHeader + rows + "Closing balance," + withSign(closing) + "\n"
		},
	},
	"MT940": {
		row: func(p posting) string { return fmt.Sprintf(":61:2612%02d%sNTRF\n", p.day, swiftAmount(p.amount, "")) },
		frame: func(opening, closing int, rows string) string {
			return ":20:S\n:60F:" + swiftAmount(opening, "261130CNY") + "\n" + rows + ":62F:" + swiftAmount(closing, "261231CNY") + "\n"
		},
	},
	"camt": {
		row: func(p posting) string { return "<Ntry>" + camtAmount(p.amount) + "<Sts>BOOK</Sts></Ntry>\n" },
		frame: func(opening, closing int, rows string) string {
			const balance = "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp>%s</Bal>"
			return fmt.Sprintf("<BkToCstmrStmt><Stmt>"+balance+balance+"%s</Stmt></BkToCstmrStmt>", "OPBD", camtAmount(opening), "CLBD", camtAmount(closing), rows)
		},
	},
}

// With running balances alone, three changes leave a valid statement, so nothing can detect them:
// deleting the oldest or the newest row, and changing the sign of the oldest.
func TestEveryChangedMovementIsDetected(t *testing.T) {
	seeds := uint64(20)
	if testing.Short() {
		seeds = 2
	}
	for name, format := range statementFormats {
		for seed := range seeds {
			random := rand.New(rand.NewPCG(seed, 1))
			opening := random.IntN(100_000) - 20_000
			all, p := []posting{}, posting{day: 1, balance: opening}
			for range 1 + random.IntN(8) {
				if p.amount == 0 || random.IntN(3) > 0 { // else the same amount again
					p.amount = (100 + random.IntN(50_000)) * (2*random.IntN(2) - 1)
				}
				if format.fees {
					p.fee = -random.IntN(50)
				}
				p.day, p.balance = p.day+random.IntN(2), p.balance+p.amount+p.fee
				all = append(all, p)
			}
			write := func(postings []posting) string {
				var rows []string
				for _, p := range postings {
					rows = append(rows, format.row(p))
				}
				if seed%2 == 1 && !format.oldestFirst {
					slices.Reverse(rows)
				}
				if format.frame == nil {
					return format.header + strings.Join(rows, "")
				}
				return format.frame(opening, p.balance, strings.Join(rows, ""))
			}
			if b, err := readText(t, write(all)); err != nil || b.Totals()[0].ClosingBalance != strings.TrimPrefix(withSign(p.balance), "+") {
				t.Fatalf("%s, seed %d: %v, totals %v\n%s", name, seed, b.File.Mistakes.First, b.Totals(), write(all))
			}
			for i, one := range all {
				negated := one
				negated.amount = -one.amount
				for change, instead := range map[string][]posting{"deleted": nil, "doubled": {one, one}, "negated": {negated}} {
					if format.frame == nil && (i == 0 && change != "doubled" || i == len(all)-1 && change == "deleted") {
						continue
					}
					text := write(slices.Concat(all[:i], instead, all[i+1:]))
					if b, err := readText(t, text); err == nil || !strings.HasPrefix(b.File.Mistakes.First[0].What, "fault.statement.balance") {
						t.Errorf("%s, seed %d: movement %d was %s: %v\n%s", name, seed, i, change, b.File.Mistakes.First, text)
					}
				}
			}
		}
	}
}

// Amounts repeat, so balances recur. Some rows are denied, and some pending ones have moved money.
func TestOrderWithinADayChangesNothing(t *testing.T) {
	seeds := uint64(200)
	if testing.Short() {
		seeds = 10
	}
	for seed := range seeds {
		random := rand.New(rand.NewPCG(seed, 2))
		text, balance, debits, credits := payPalHeader+"2026-12-01,,first,,Completed,CNY,-1.00,0.00,9000.00,,\n", 9000_00, 100, 0
		for day := 2; day < 5; day++ {
			rows := make([]string, 1+random.IntN(12))
			for i := range rows {
				amount, status := (1+random.IntN(3))*500*(2*random.IntN(2)-1), "Completed"
				if random.IntN(4) == 0 {
					amount, status = -1-random.IntN(50_000), []string{"Denied", "Pending"}[random.IntN(2)]
				}
				if status != "Denied" {
					balance, debits, credits = balance+amount, debits+max(-amount, 0), credits+max(amount, 0)
				}
				rows[i] = fmt.Sprintf("2026-12-%02d,,T%d,,%s,CNY,%s,0.00,%s,,\n", day, i, status, withSign(amount), withSign(balance))
			}
			random.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
			text += strings.Join(rows, "")
		}
		want := fmt.Sprint("[{CNY ", unsigned(debits), " ", unsigned(credits), " 0.00 ", unsigned(balance), "}]")
		if b, err := readText(t, text); err != nil || fmt.Sprint(b.Totals()) != want {
			t.Fatalf("seed %d: %v, totals %v, want %s\n%s", seed, b.File.Mistakes.First, b.Totals(), want, text)
		}
	}
}

func TestMovements(t *testing.T) {
	camt := "<BkToCstmrStmt><Stmt><Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp>" + camtAmount(0) + "</Bal><Ntry>" + camtAmount(-15_30) +
		`<NtryDtls><TxDtls><Amt Ccy="CNY">3.00</Amt></TxDtls><TxDtls><Refs><EndToEndId>$P</EndToEndId></Refs><Amt Ccy="CNY">12.30</Amt></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt>`
	for text, want := range map[string]string{
		camt: "-3; -12.3 payout; ",
		payPalHeader + "2026-12-01,,,,Completed,CNY,-12.30,-0.20,7.50,,$P\n": "-0.2 fee; -12.3 payout; ",
		bankHeader + "2026-12-01,-4.00,9.00,服务费 $P\n":                        "-4; ",
		"交易时间,支出,收入,余额\n2026-12-01,4.00,,5.00\n2026-12-02,-4.00,,9.00\n":     "-4; 4 reversal; ",
	} {
		b, err := readText(t, text)
		got := ""
		for _, m := range b.totals.movements("CNY") {
			got += m.Amount + map[bool]string{m.Fee: " fee", m.Reversal: " reversal", m.Reference == ourPayout: " payout"}[true] + "; "
		}
		if got != want || err != nil {
			t.Errorf("%s: got %q, want %q: %v", text, got, want, err)
		}
	}
}
