package statementfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet"
	"github.com/amends-ledger/amends/internal/sheet/cell"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

const thirdPayout = "P4C6F8G2H5JKM7N9Q3RST"

var payoutNumbers = strings.NewReplacer("$P", ourPayout, "$U", unknownPayout, "$T", thirdPayout)

func check(t *testing.T, name, got, want any) {
	t.Helper()
	if g, w := fmt.Sprint(got), payoutNumbers.Replace(fmt.Sprint(want)); g != w {
		t.Errorf("%v:\ngot  %s\nwant %s", name, g, w)
	}
}

// words lists the names that are true, sorted.
func words(flags map[string]bool) string {
	var all []string
	for name, set := range flags {
		if set && name != "" {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// mapped opens a table whose headings are the names of its fields.
func mapped(t *testing.T, text string) *importer.Table {
	t.Helper()
	mapping := &columns.Layout{Columns: map[string][]string{}}
	header, _, _ := strings.Cut(text, "\n")
	for field := range strings.SplitSeq(header, ",") {
		mapping.Columns[field] = []string{field}
	}
	file, err := importer.Open(strings.NewReader(payoutNumbers.Replace(text)), Form, importer.Options{Lang: "en", Say: sayKey, Mapping: mapping})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { check(t, "close", file.Close(), nil) })
	return file
}

// rowWith makes line 2 of a table from pairs such as "amount=1.00,status=paid".
func rowWith(t *testing.T, pairs string) (*importer.Table, Row) {
	t.Helper()
	if !strings.Contains(pairs, "reference=") {
		pairs += ",reference=rent"
	}
	var fields, sample []string
	var cells cell.Row
	for pair := range strings.SplitSeq(payoutNumbers.Replace(pairs), ",") {
		field, text, _ := strings.Cut(pair, "=")
		fields = append(fields, field)
		sample = append(sample, cmp.Or(map[string]string{"settled_at": "2026-12-01"}[field], "1.00"))
		cells = append(cells, cell.Cell{Text: text, Line: 2, Col: 1})
	}
	file := mapped(t, strings.Join(fields, ",")+"\n"+strings.Join(sample, ",")+"\n")
	return file, Row{file.RowOf(&sheet.Row{Table: file.Table, Line: 2, Cells: cells})}
}

func row(t *testing.T, pairs string) Row {
	t.Helper()
	_, r := rowWith(t, pairs)
	return r
}

func TestWhatARowDoesToTheAccount(t *testing.T) {
	for pairs, want := range map[string]string{
		"out=,in=":                                            "",
		"amount=0.00":                                         "",
		"amount=":                                             "!amount",
		"out=x,in=":                                           "!out",
		"out=0.00,in=1.00":                                    "returned",
		"amount=,in=1.00":                                     "returned",
		"amount=-1.00":                                        "paid",
		"amount=1.00":                                         "!amount returned",
		"amount=1.00,direction=signed":                        "returned",
		"amount=-1.00,direction=signed":                       "paid",
		"amount=1.00,direction=debit":                         "paid",
		"amount=-1.00,direction=debit":                        "paid",
		"amount=1.00,direction=credit":                        "returned",
		"amount=-1.00,direction=credit":                       "paid reversal",
		"amount=1.00,direction=?":                             "!direction returned",
		"amount=-1.00,kind=storno":                            "paid reversal",
		"amount=-1.00,reference=storno":                       "paid",
		"in=1.00,reference=storno":                            "returned reversal",
		"out=-1.00,reference=storno":                          "returned reversal",
		"out=1.00,kind=fee":                                   "fee paid",
		"out=1.00,balance_impact=Memo":                        "memo unsettled",
		"out=1.00,kind=Authorization":                         "memo unsettled",
		"out=1.00,status=BOOK":                                "paid",
		"out=1.00,status=completed":                           "paid",
		"out=1.00,status=failed":                              "unsettled",
		"out=1.00,status=canceled":                            "unsettled",
		"out=1.00,status=X9":                                  "!status paid unsettled",
		"out=1.00,status=returned":                            "back paid unsettled",
		"out=1.00,status=return pending":                      "unsettled",
		"in=1.00,status=completed":                            "returned",
		"in=1.00,reference=refund":                            "returned",
		"amount=1.00,status=pending":                          "unsettled",
		"amount=1.00,direction=payout":                        "paid",
		"amount=-1.000,currency=KWD":                          "paid",
		"in=1.00,status=BOOK,kind=refund":                     "returned",
		"in=1.00,status=paid,kind=refund":                     "back returned",
		"out=1.00,status=paid,kind=refund":                    "paid",
		"out=1.00,kind=Authorization,balance_impact=Debit":    "paid",
		"amount=1.00,direction=payout,status=failed":          "failed unsettled",
		"amount=1.00,direction=payout,status=canceled":        "failed unsettled",
		"amount=1.00,direction=payout,status=paid":            "paid",
		"amount=-1.00,direction=payoutreversal,status=failed": "returned reversal",
	} {
		m := signs{}.movement(row(t, pairs))
		check(t, pairs, words(map[string]bool{
			m.outcome: true, "unsettled": m.unsettled, "memo": m.memo, "fee": m.fee, "reversal": m.reversal, "back": m.returned, "!" + m.field: m.err != nil,
		}), want)
	}
	check(t, "decimals of yen", row(t, "amount=1,currency=JPY").scale(), 0)
}

func TestTheFirstTellingAmountShowsHowSignsAreUsed(t *testing.T) {
	for rows, want := range map[string]signs{
		"a,1.00,\n":                      {},
		"a,+1.00,\nb,1.00,\n":            {signed: true},
		"a,1.00,\nb,-1.00,\nc,1.00,\n":   {signed: true},
		"a,1.00,credit\nb,-1.00,debit\n": {},
		"a,0.00,debit\nb,-1.00,debit\n":  {},
		"a,1.00,debit\nb,-1.00,debit\n":  {positiveDebits: true},
	} {
		got, err := signsOf(mapped(t, "reference,amount,direction\n"+rows))
		check(t, rows, []any{got, err}, []any{want, nil})
	}
}

func TestSummaryRows(t *testing.T) {
	const dated, undated = "settled_at=2026-12-01,", "settled_at=,"
	for pairs, want := range map[string]bool{
		"out=1.00": false,
		dated + "reference=期初余额,out=1.00":                    true,
		dated + "reference=期初余额,out=,balance=9.00":           true,
		dated + "reference=期初余额,out=1.00,balance=9.00":       false,
		dated + "reference=期初余额,amount=1.00,balance=9.00":    false,
		dated + "reference=total,out=1.00,in=2.00":           true,
		dated + "kind=total,out=1.00,in=2.00":                true,
		dated + "reference=total,out=1.00,in=":               false,
		dated + "reference=total,out=,in=2.00":               false,
		dated + "out=1.00,in=2.00":                           false,
		"settled_at=12月合计,out=1.00":                          true,
		"settled_at=sum,out=1.00,balance=9.00":               true,
		undated + "out=1.00,balance=9.00":                    false,
		undated + "amount=1.00,balance=9.00":                 false,
		undated + "amount=1.00,balance_change=1.00":          false,
		undated + "amount=1.00":                              true,
		undated + "out=1.00,in=2.00,balance=9.00":            true,
		undated + "reference=total,amount=1.00,balance=9.00": true,
	} {
		check(t, pairs, row(t, pairs).isSummary(), want)
	}
}

func newTotals() *totals {
	return &totals{byKey: map[accountKey]*account{}, leftOut: map[string]bool{}}
}

func TestHowARowIsCounted(t *testing.T) {
	for _, test := range []struct {
		pairs     string
		used, off bool
		want      string
	}{
		{"settled_at=,out=1.00", false, false, "summary"},
		{"settled_at=,out=1.00", true, false, "-1 kept"},
		{"out=1.00,balance_change=-1.20", false, false, "-1.2 kept"},
		{"out=0.00,balance_change=-0.20", false, false, "-0.2 kept"},
		{"out=1.00,status=X9,balance_change=-1.20", false, false, "-1.2 kept"},
		{"out=1.00,status=pending,balance_change=-1.20", false, false, "-1 doubtful unsettled"},
		{"amount=1.00,direction=payout,status=failed,balance_change=-1.20", true, false, "-1 doubtful unsettled"},
		{"out=1.00,status=returned", false, false, "-1 doubtful kept"},
		{"out=1.00,reference=total", false, false, "-1 doubtful summary"},
		{"out=1.00,kind=total", true, false, "-1 kept"},
		{"out=1.00,reference=期末余额,balance=9.00", false, false, "-1 doubtful kept"},
		{"out=1.00,balance_impact=Memo", false, false, "unsettled"},
		{"out=,in=", false, false, "0 empty unsettled"},
		{"out=,in=,balance=9.00", false, false, "0 empty kept"},
		{"out=1.00,balance_change=0.00", false, false, "0 kept"},
		{"out=1.00,balance=x", false, false, "-1 kept unchecked"},
		{"out=1.00,balance=x", false, true, "-1 kept"},
		{"amount=1.00", false, false, "unread"},
		{"amount=1.00", true, false, "1 kept"},
		{"amount=1.00,balance=9.00", false, false, "1 kept"},
		{"amount=1.00,balance=9.00", false, true, "unread"},
		{"reference=期末余额,out=,balance=9.00", false, false, "closing summary"},
		{"reference=期末余额,out=,balance=9.00", false, true, "summary"},
		{"reference=期末余额,out=,balance=", false, false, "summary"},
		{"reference=期末余额,amount=9.00", false, false, "closing summary"},
		{"reference=期末余额,out=,balance=9.00,settled_at=2026-12-01,currency=CNY", false, false, "closing kept"},
		{"reference=期末余额,out=,balance=9.00,settled_at=2026-12-01,currency=", false, false, "closing summary"},
	} {
		sum, r := newTotals(), row(t, test.pairs)
		sum.off = test.off
		s := sum.add(r, signs{}.movement(r), test.used)
		flags := map[string]bool{
			"summary": sum.summaries > 0, "unsettled": sum.unsettled > 0, "unread": sum.unread > 0, "unchecked": sum.unchecked > 0,
			"kept": len(sum.accounts) > 0, "closing": sum.closing.count > 0,
		}
		if s != nil {
			flags[s.change.text(0)], flags["doubtful"], flags["empty"] = true, s.doubtful, s.empty
		}
		check(t, test, words(flags), test.want)
	}
	sum := newTotals()
	sum.count(&step{moved: true, empty: true, subtotal: true})
	check(t, "a stated balance is no transaction", []int{sum.moved, sum.summaries}, []int{0, 1})
	_, ok := unitsOf(cell.Amount{Text: "0.000001"})
	check(t, "six decimals", ok, false)
	_, ok = row(t, "out=1.00,fee=999999999999999.00").units("fee")
	check(t, "a fee beyond any balance", ok, false)
}

func TestWhichFilesAreAccountStatements(t *testing.T) {
	file := mapped(t, "reference,outcome,amount\na,paid,1.00\n")
	for name, test := range map[string]struct {
		layout *columns.Layout
		want   bool
	}{
		"no layout":           {nil, false},
		"an outcome":          {&columns.Layout{}, false},
		"a column of debits":  {&columns.Layout{Columns: map[string][]string{"out": {"a"}}}, true},
		"a fixed direction":   {&columns.Layout{Fixed: map[string]string{"direction": "out"}}, true},
		"debits and outcomes": {&columns.Layout{Columns: map[string][]string{"out": {"a"}, "outcome": {"b"}}}, false},
	} {
		file.Layout = test.layout
		check(t, name, IsAccount(file), test.want)
	}
	b := &Statement{File: mapped(t, "reference,amount\na,1.00\n"), totals: &totals{}}
	for name, want := range map[string][3]bool{ // a bank's; directions are certain with a mapping, and without
		"icbc": {true, false, false}, "bank-statement": {true, false, true}, "alipay-bill": {false, false, true},
	} {
		b.File.Layout, b.File.Mapping = &columns.Layout{Name: name}, &columns.Layout{}
		withMapping := b.provesDirections()
		b.File.Mapping = nil
		check(t, name, [3]bool{b.IsBankStatement(), withMapping, b.provesDirections()}, want)
	}
	check(t, "no trade bill", b.OnlyTrades(), false)
	b.File.Layout, b.Rows = &columns.Layout{Fixed: map[string]string{"kind": "trade"}}, []StatementRow{{step: &step{}}}
	check(t, "a trade bill with a payout", b.OnlyTrades(), false)
	b.totals.first.wall = december(1)
	check(t, "a trade bill covers no days", b.span(time.UTC), "[]")
	check(t, "a trade bill needs no balance", slices.Contains(b.Notes(), "bill.no_balance"), false)
}

func TestOnlyTheBalanceTurnsOffItsChecks(t *testing.T) {
	for _, test := range [][3]string{
		{"amount=1.00", "note", "false"}, {"amount=1.00", "Saldo", "true"}, {"amount=1.00,balance=1.00", "Saldo", "false"}, {"amount=1.00,balance=1.00", "balance", "true"},
	} {
		file, _ := rowWith(t, test[0])
		file.Mapping.Ignored = []string{test[1]}
		check(t, test, ignoresBalances(file), test[2])
	}
}

func TestPlaceholdersAreNoTransactionIDs(t *testing.T) {
	for id, want := range map[string]string{"000": "", "nonref": "", "NOTPROVIDED": "", "T1": "T1"} {
		check(t, id, StatementRow{Row: row(t, "amount=1.00,rail_id="+id)}.transactionID(), want)
	}
	for source, want := range map[string]int{"uploaded": 1, "fetched": 0, "bank-statement": 0} {
		file, r := rowWith(t, "amount=1.00,rail_id=1.23457E+17")
		file.Layout = &columns.Layout{Name: source}
		b := &Statement{File: file, Rows: []StatementRow{{Row: r}}}
		if source == "fetched" {
			b.End = december(2)
		}
		b.checkTransactionIDs()
		check(t, "rounded and "+source, file.Mistakes.Count(), want)
	}
}

func TestTableOfOutcomes(t *testing.T) {
	b := &Statement{File: mapped(t, "reference,outcome,amount\nfor $P,PAID,-1.00\n$P $U,已退回,1.00\n")}
	check(t, "error", b.Read(), nil)
	check(t, "references", []string{b.Rows[0].reference, b.Rows[1].reference}, "[$P $P $U]")
	check(t, "other rows", b.otherRows(), 0)
	b.Rows = b.Rows[:1]
	check(t, "read again", []any{b.Read(), len(b.Rows)}, "[<nil> 1]")

	b = &Statement{File: mapped(t, "reference,status\na,paid\n")}
	check(t, "no amounts", b.Read() != nil && b.File.Mistakes.First[0].What == "fault.statement.amount", true)
}

func TestWhichPayoutARowIsAbout(t *testing.T) {
	const serial = "P20261201000002481516"
	for pairs, want := range map[string]string{ // the payout; the numbers to ask the ledger about
		"reference=$U":              "$U; ",
		"code=$T,reference=$U":      "$U; $T $U",
		"reference=" + serial:       "; " + serial,
		"kind=payment,reference=$U": "; $U",
	} {
		b := &Statement{unsure: map[string]bool{}}
		check(t, pairs, b.payoutOf(row(t, "amount=1.00,"+pairs), true)+"; "+words(b.unsure), want)
	}
	for _, test := range []struct {
		no     string
		reason skipReason
		noted  int
	}{{serial, asFee, 0}, {"$U", asOther, 0}, {"$U $U", asFee, 1}, {"$P", asOther, 1}} {
		file, r := rowWith(t, "amount=1.00,reference="+test.no)
		b := &Statement{File: file, unsure: map[string]bool{}, skipped: map[skipReason][]string{}, known: map[string]domain.Money{ourPayout: {}}}
		b.skip(r, test.reason, "")
		check(t, test, []int{len(b.skipped[test.reason]), len(b.unsure)}, []int{test.noted, 1 - test.noted})
	}
}

func TestEdgesOfAPayoutNumber(t *testing.T) {
	lower := strings.ToLower(ourPayout)
	for text, want := range map[string]string{
		"a" + lower: "[]", "1$P": "[]", "~$P{": "[{$P false}]", "$P1a": "[]", "$PAB": "[]", "$Pa": "[{$P false}]", "$P!": "[{$P false}]",
		"P2V7K9M4X1\u200bQRT8WY6ZJ3N": "[{$P true}]", "P2V7K9M4X1\r\nQRT8WY6ZJ3N": "[{$P false}]", "P2V7K9M4X1.QRT8WY6ZJ3N": "[]",
		"PAYMENTSENT\n1234567890": "[{PAYMENTSENT1234567890 true}]",
	} {
		check(t, text, candidates(payoutNumbers.Replace(text)), want)
	}
}

func TestCellsOfAnExcerpt(t *testing.T) {
	const line = "{2 [{reference $P} {outcome paid} {amount 1.00}]}"
	for text, want := range map[string]string{
		"reference,outcome,amount,code\n$P,paid,1.00,\n": "[" + line + "]",
		"what,why\n$P,$P\n": "[{2 [{what $P} {why $P}]}]",
		"what,why\nnone,,\nfoo,bar\n$U,a,b\nx,y,1.00\n$P,tea\n": "[{6 [{what $P} {why tea}]}]",
		"reference,outcome,amount,note\nX,paid,1.00,$P\n":       "[{2 [{reference X} {outcome paid} {amount 1.00} {note $P}]}]",
	} {
		lines, err := Excerpt(strings.NewReader(payoutNumbers.Replace(text)), ourPayout, "gb18030")
		check(t, text, fmt.Sprint(lines, err), want+" <nil>")
	}
	lines, err := Excerpt(strings.NewReader("reference,outcome,amount\n"+strings.Repeat(ourPayout+",paid,1.00\n", 21)), ourPayout, "gb18030")
	check(t, "many rows", []any{len(lines), err}, "[20 <nil>]")
	lines, err = Excerpt(strings.NewReader(":20:S\n:25:47114711\n:61:261201D1,NTRF\n:86:"+ourPayout+"\n"), ourPayout, "gb18030")
	check(t, "the account's number", []any{len(lines), strings.Contains(fmt.Sprint(lines), "4711"), err}, "[1 false <nil>]")
}

func TestOnlyTheBankCallsACreditAReturn(t *testing.T) {
	for pairs, want := range map[string]bool{
		"in=1.00,reference=退汇":          true,
		"in=1.00,reference=RTN":         true,
		"in=1.00,status=returned":       true,
		"in=1.00,reference=退回":          false,
		"in=1.00,reference=returned":    false,
		"in=1.00,reference=PARTNERSHIP": false,
	} {
		check(t, pairs, StatementRow{Row: row(t, pairs)}.isCalledReturn(), want)
	}
}
