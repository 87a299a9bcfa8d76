package bank

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const camt053 = `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
<Ntry><Amt Ccy="EUR">15.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2026-12-01</Dt></BookgDt><AcctSvcrRef>B1</AcctSvcrRef>
 <NtryDtls>
  <TxDtls><Refs><EndToEndId>PAY-1</EndToEndId></Refs><Amt Ccy="EUR">5.00</Amt><RmtInf><Ustrd>sorry</Ustrd></RmtInf></TxDtls>
  <TxDtls><Refs><EndToEndId>PAY-2</EndToEndId><AcctSvcrRef>B1-2</AcctSvcrRef></Refs><AmtDtls><TxAmt><Amt Ccy="EUR">10.00</Amt></TxAmt></AmtDtls></TxDtls>
 </NtryDtls></Ntry>
<Ntry><Amt Ccy="EUR">5.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><RvslInd>true</RvslInd><Sts>BOOK</Sts><ValDt><DtTm>2026-12-02T10:00:00+01:00</DtTm></ValDt>
 <NtryDtls><TxDtls><Refs><EndToEndId>PAY-1</EndToEndId></Refs><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf></TxDtls></NtryDtls></Ntry>
<Ntry><Amt Ccy="EUR">0.40</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>PDNG</Sts><AddtlNtryInf>fee</AddtlNtryInf></Ntry>
</Stmt></BkToCstmrStmt></Document>`

const swift = `{1:F01BANKDEFFXXXX0000000000}{2:I940BANKDEFFXXXXN}{4:
:20:STATEMENT
:25:DE00/123
:28C:1/1
:60F:C261130EUR100,00
:61:2612011201D5,00NTRFNONREF//B1
details of the bank
:86:177?00TRANSFER?20EREF+PAY
-1?21SVWZ+sorry
:61:261202RD5,NTRFPAY-1
:61:261202D5,NTRFNONREF
:86:Goodwill
PAY-2
:62F:C261202EUR100,00
-}`

func camtOf(entries string) string {
	return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt>` + entries + `</Stmt></BkToCstmrStmt></Document>`
}

func debitOf(amount, rest string) string {
	return `<Ntry><Amt Ccy="EUR">` + amount + `</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts>` + rest + `</Ntry>`
}

func mt940Of(lines ...string) string {
	return ":20:S\r\n:25:4711\r\n:60F:C261130EUR100,00\r\n" + strings.Join(lines, "\r\n")
}

func TestStatements(t *testing.T) {
	instructed := func(no, amount, rest string) string {
		return `<TxDtls><Refs><EndToEndId>` + no + `</EndToEndId></Refs><AmtDtls><InstdAmt><Amt Ccy="EUR">` + amount + `</Amt></InstdAmt></AmtDtls>` + rest + `</TxDtls>`
	}
	closing := func(date, amount, direction string) string {
		return `<Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">` + amount + `</Amt><CdtDbtInd>` + direction + `</CdtDbtInd><Dt><Dt>` + date + `</Dt></Dt></Bal>`
	}
	for _, test := range []struct {
		name, text string
		want       []string
	}{
		{"camt", camt053, []string{
			"PAY-1|sorry|B1|5.00|EUR|DBIT|BOOK|2026-12-01||||-15.00 EUR",
			"PAY-2||B1-2|10.00|EUR|DBIT|BOOK|2026-12-01||||0 EUR",
			"PAY-1|||5.00|EUR|CRDT|BOOK|2026-12-02T10:00:00+01:00|AC04|reversal||5.00 EUR",
			"|fee||0.40|EUR|DBIT|PDNG|||||-0.40 EUR",
		}},
		{"camt with a short amount and a date with an offset", camtOf(debitOf(".50", `<BookgDt><Dt>2026-12-01+08:00</Dt></BookgDt>`)), []string{
			"|||0.50|EUR|DBIT|BOOK|2026-12-01||||-0.50 EUR",
		}},
		{"camt batch with instructed amounts only", camtOf(debitOf("7.50", `<NtryDtls>`+instructed("A", "0.50", "")+instructed("B", "7", "")+`</NtryDtls><AddtlNtryInf>A</AddtlNtryInf>`)), []string{
			"A|||0.50|EUR|DBIT|BOOK|||||-7.50 EUR", "B|||7|EUR|DBIT|BOOK|||||0 EUR",
		}},
		{"camt fees", camtOf(
			debitOf("0.50", `<BkTxCd><Domn><Fmly><SubFmlyCd>CHRG</SubFmlyCd></Fmly></Domn></BkTxCd>`) +
				debitOf("0.50", `<NtryDtls><TxDtls><BkTxCd><Prtry><Cd>NCHG+808</Cd></Prtry></BkTxCd></TxDtls></NtryDtls>`) +
				debitOf("12.80", `<NtryDtls>`+instructed("A", "12.30", `<Chrgs><Amt Ccy="EUR">0.50</Amt></Chrgs>`)+`</NtryDtls>`) +
				debitOf("12.80", `<Chrgs><Rcrd><Amt Ccy="EUR">0.50</Amt><ChrgInclInd>true</ChrgInclInd></Rcrd></Chrgs>`) +
				debitOf("12.80", `<NtryDtls>`+instructed("unexplained", "12.30", "")+`</NtryDtls>`)), []string{
			"|||0.50|EUR|DBIT|BOOK|||fee||-0.50 EUR",
			"|||0.50|EUR|DBIT|BOOK|||fee||-0.50 EUR",
			"A|||12.30|EUR|DBIT|BOOK||||0.5 EUR|-12.80 EUR",
			"|||12.3|EUR|DBIT|BOOK||||0.5 EUR|-12.80 EUR",
			"unexplained|||12.80|EUR|DBIT|BOOK|||||-12.80 EUR",
		}},
		{"camt balances", camtOf(`<Acct><Id><IBAN>A</IBAN></Id></Acct>` + closing("2026-12-02", "3.00", "DBIT") + closing("2026-12-01", "9.00", "CRDT") +
			`<Acct><Id><IBAN>B</IBAN></Id></Acct>` + closing("2026-12-01", "4.00", "CRDT")), []string{
			"||||||CLBD|2026-12-02||||-3.00 EUR", "||||||CLBD|2026-12-01||||4.00 EUR",
		}},
		{"MT940", swift, []string{
			"NONREF\ndetails of the bank|177\nTRANSFER\nEREF+PAY\n-1\nSVWZ+sorry|B1|5.00|EUR|DBIT|BOOK|2026-12-01||||-5.00 EUR",
			"PAY-1|||5|EUR|CRDT|BOOK|2026-12-02||reversal||5 EUR",
			"NONREF|Goodwill\nPAY-2||5|EUR|DBIT|BOOK|2026-12-02||||-5 EUR",
			"|||95.00 EUR|||DIFF|||||100.00 EUR",
			"||||||CLBD|2026-12-02||||100.00 EUR",
		}},
		{"MT940 as banks write it", mt940Of(
			":61:261201C340NTRFNONREF", ":86:first", ":86:at 12", ":15:07",
			":61:2612310102DR1,5 NRTI", ":61:260230D0,50NCHGNONREF//K2", ":61:261201    RCR", "2,NMSC",
			":61:261201D12,80NTRFA", ":86:/OCMT/EUR12,30//CHGS/EUR0,50/"), []string{
			"NONREF|first\nat 12\n:15:07||340|EUR|CRDT|BOOK|2026-12-01||||340 EUR",
			"|||1.5|EUR|DBIT|BOOK|2027-01-02||||-1.5 EUR",
			"NONREF||K2|0.50|EUR|DBIT|BOOK|2026-02-28||fee||-0.50 EUR",
			"|||2|EUR|DBIT|BOOK|2026-12-01||reversal||-2 EUR",
			"A|/OCMT/EUR12,30//CHGS/EUR0,50/||12.30|EUR|DBIT|BOOK|2026-12-01|||0.50 EUR|-12.80 EUR",
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := NewReader([]byte(test.text), strings.NewReader(test.text))
			if r == nil {
				t.Fatal("the format is not recognized")
			}
			var got []string
			for {
				row, err := r.Read()
				if errors.Is(err, io.EOF) {
					break
				}
				if err != nil {
					t.Fatal(err)
				}
				var cells []string
				for _, c := range row[:slices.Index(header, AccountColumn)] { // the accounts are tested with their statements
					cells = append(cells, strings.TrimSpace(c.Text))
				}
				got = append(got, strings.Join(cells, "|"))
			}
			if diff := cmp.Diff(append([]string{strings.Join(header[:slices.Index(header, AccountColumn)], "|")}, test.want...), got); diff != "" {
				t.Error(diff)
			}
		})
	}
	if NewReader([]byte("order_no,total\n"), nil) != nil {
		t.Error("a table is taken for a statement")
	}
}

func TestBrokenStatement(t *testing.T) {
	for _, text := range []string{camt053[:900], strings.Replace(swift, "D5,00", "Dfive", 1)} {
		r := NewReader([]byte(text), strings.NewReader(text))
		var err error
		for err == nil {
			_, err = r.Read()
		}
		if errors.Is(err, io.EOF) {
			t.Errorf("%.20s: a part is missing, and nobody says so", text)
		}
	}
}

func columnOf(t *testing.T, text, heading string) (all []string) {
	t.Helper()
	r := NewReader([]byte(text), strings.NewReader(text))
	for {
		row, err := r.Read()
		if errors.Is(err, io.EOF) {
			return all[1:]
		}
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, row[slices.Index(header, heading)].Text)
	}
}

func TestAccountOfEachRow(t *testing.T) {
	statement := func(id string) string {
		return `<Acct><Id>` + id + `</Id></Acct><Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">1</Amt></Bal>` + debitOf("1.00", "")
	}
	for text, want := range map[string]string{
		camtOf(statement("<IBAN>DE11</IBAN>") + "</Stmt><Stmt>" + statement("<Othr><Id>22</Id></Othr>")):                                    "DE11 22 22 DE11",
		mt940Of(":61:261201D1,NTRF", ":62F:C261201EUR99,", ":20:T", ":25:5", ":60F:C261130EUR9,", ":61:261201D1,NTRF", ":62F:C261201EUR7,"): "4711 5 5 4711 5",
	} {
		if got := strings.Join(columnOf(t, text, AccountColumn), " "); got != want {
			t.Errorf("accounts %q, want %q", got, want)
		}
	}
}

func TestCommissionsAreFees(t *testing.T) {
	for code, want := range map[string]string{"COME": "fee", "COMI": "fee", "COMM": "fee", "ESCT": ""} {
		text := camtOf(debitOf("1.00", "<BkTxCd><Domn><Fmly><SubFmlyCd>"+code+"</SubFmlyCd></Fmly></Domn></BkTxCd>"))
		if got := columnOf(t, text, "BkTxCd")[0]; got != want {
			t.Errorf("%s is %q, want %q", code, got, want)
		}
	}
}
