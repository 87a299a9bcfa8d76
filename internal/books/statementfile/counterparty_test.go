package statementfile

import (
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/importer"
)

func readFile(t *testing.T, text string) (*Statement, error) {
	t.Helper()
	file, err := importer.Open(strings.NewReader(payoutNumbers.Replace(text)), Form, importer.Options{Lang: "en", Say: sayKey})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { check(t, "close", file.Close(), nil) })
	b := &Statement{File: file}
	return b, b.Read()
}

func TestCounterpartyOfEachLayout(t *testing.T) {
	t.Parallel()
	camt := func(direction, debtor, creditor string) string {
		return `<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>11111111</IBAN></Id></Acct>
<Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">9</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-12-01</Dt></Dt></Bal>
<Ntry><Amt Ccy="EUR">5</Amt><CdtDbtInd>` + direction + `</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2026-12-01</Dt></BookgDt><NtryDtls><TxDtls><RltdPties>
<Dbtr><Nm>Dora</Nm></Dbtr><DbtrAcct><Id><IBAN>` + debtor + `</IBAN></Id></DbtrAcct><Cdtr><Pty><Nm>Carl</Nm></Pty></Cdtr><CdtrAcct><Id><IBAN>` + creditor + `</IBAN></Id></CdtrAcct>
</RltdPties></TxDtls></NtryDtls></Ntry></Stmt></BkToCstmrStmt></Document>`
	}
	const bank = "交易日期,摘要,支出,收入,余额,对方账号,对方户名\n2026-12-01,"
	for _, c := range [][2]string{
		{bank + "补偿,5.00,,9.00,6222021200000152,林梅\n", "****0152, 林**"},
		{bank + "$P,5.00,,9.00,6222021200000152,林梅\n", ""},
		{"交易日期,摘要,金额,余额,对方卡号,对方名称\n2026-12-01,补偿,-5.00,9.00,6222****0152,林*\n", "****0152, 林**"},
		{"记账日期,交易金额,联机余额,交易摘要,对手信息\n2026-12-01,-5.00,9.00,补偿,林梅 6222021200000152\n", "****0152, 林**"},
		{"账务流水号,商户订单号,发生时间,对方账号,支出金额（-元）,账户余额（元）\n1,a,2026-12-01 09:00:00,*梅(138****5678),-5.00,9.00\n", "138****5678, **梅"},
		{":20:1\n:25:1\n:60F:C261201EUR14,\n:61:261201D5,NTRFNONREF\n:86:116?20sorry?31DE8937040044\n0532013000?32Erika\n:62F:C261201EUR9,\n", "****3000, E**"},
		{camt("DBIT", "", "22222222"), "****2222, C**"},
		{camt("CRDT", "22222222", ""), "****2222, D**"},
		{camt("CRDT", "11111111", "22222222"), "****2222, C**"},
		{camt("DBIT", "22222222", "11111111"), "****2222, D**"},
	} {
		b, err := readFile(t, c[0])
		if err != nil {
			t.Fatal(c[0], err)
		}
		check(t, c[0], b.totals.movements("")[0].Counterparty, c[1])
		if strings.Contains(string(b.firstContent()), "counterparty") {
			t.Errorf("%s has a new ID", c[0])
		}
	}
}

func TestFooterOfTotalsIsNoTransaction(t *testing.T) {
	t.Parallel()
	const rows = "交易时间,收入金额,支出金额,账户余额,摘要\n2026-12-01,20.00,,20.00,货款\n2026-12-01,,5.00,15.00,转账\n"
	const footer = "总收入笔数,总收入金额,总支出笔数,总支出金额,\n1,20.00,1,5.00,\n"
	for end, want := range map[string]int{
		footer: 2,
		"借方合计,贷方合计,笔数,,\n5.00,20.00,2笔,,\n":         2,
		"共2笔,20.00,5.00,,\n":                        2,
		footer + "20261202,1.00,,16.00,\n":          3,
		"总收入笔数,总收入金额,,,\n2026-12-02,1.00,,16.00,\n": 3,
	} {
		b, err := readFile(t, rows+end)
		check(t, end, []any{len(b.totals.movements("")), err}, []any{want, nil})
	}
}
