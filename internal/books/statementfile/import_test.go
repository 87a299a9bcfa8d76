package statementfile_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/books/statementfile"
	"github.com/amends-ledger/amends/internal/importer"
	"github.com/amends-ledger/amends/internal/sheet/columns"
)

func TestImportForAllMerchants(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 4)
	b.pay("m1", "m2", "m3")
	const file = sides + "2026-12-01,$2,5.00,\n2026-12-01,$1,5.00,\n2026-12-02,$1,,5.00\n2026-12-02," + unknown + ",7.00,\n"
	const results = unknown + " BREAK MISSING_HERE; m1 $1 AGREES; m1 $1 RESOLVED RETURNED; m2 $2 AGREES; m3 $3 BREAK MISSING_THERE"
	b.expect(&upload{text: file, dry: true}, results)
	if len(b.files()) != 0 || b.periods("m1") != nil {
		t.Error("a dry run has recorded something")
	}
	b.expect(&upload{text: file}, results)
	for _, dry := range []bool{true, false} {
		b.expect(&upload{text: file, dry: dry}, strings.ReplaceAll(results, ";", " again;")+" again")
	}
	if files := b.files(); len(files) != 1 || len(files[0].Statements) != 1 || files[0].Period != nil {
		t.Errorf("files: %+v", files)
	}
	if got := fmt.Sprint(b.periods("m3"), b.periods("m4")); got != "[12-01 00 to 12-03 00] []" {
		t.Errorf("periods: %s", got)
	}
}

func TestLinesWithoutMerchant(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	for file, want := range map[string]string{
		outcomes + "X-1,paid,5.00,2026-12-01\n":                                      "line 2: fault.statement.unassigned",
		outcomes + unknown + ",failed,5.00,2026-12-01\n":                             unknown + " AGREES",
		outcomes + unknown + ",paid,0.00,2026-12-01\n":                               `line 2: fault.amount.zero "0.00"`,
		"merchant," + outcomes + "m2,X-1,paid,5.00,2026-12-01\n":                     "m2 X-1 BREAK MISSING_HERE",
		"merchant," + outcomes + "m2,X-1,paid,5.00,\n":                               "usage: period",
		"merchant," + outcomes + "m2,,paid,5.00,2026-12-01\n":                        "line 2: fault.cell.empty reference",
		"merchant," + outcomes + "m2,X-1,lost,5.00,2026-12-01\n":                     `line 2: fault.statement.outcome "lost"`,
		"rail_id,merchant," + outcomes + "1.23457E+17,m2,X-1,paid,5.00,2026-12-01\n": "line 2: fault.",
		sides + "2026-12-01,rent,5.00,\n":                                            "usage: no_merchant",
	} {
		if got := b.send(&upload{text: file, dry: true}); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", file, got, want)
		}
	}
	b.expect(&upload{text: outcomes + unknown + ",failed,5.00,2026-12-01\n"}, unknown+" AGREES")
	if open := must(b.client.Recovery(t.Context())).Breaks; len(open) != 0 {
		t.Errorf("a failed payment has opened %+v", open)
	}
	for _, dry := range []bool{true, false} {
		b.expect(&upload{text: outcomes + unknown + ",paid,5.00,2026-12-01\n", token: apitest.Finance, dry: dry}, unknown+" BREAK MISSING_HERE")
	}
	if got := openBooks(t, 0).send(&upload{text: outcomes + "X-1,paid,5.00,2026-12-01\n"}); got != statementfile.ErrNoMerchant.Error() {
		t.Errorf("in an empty ledger: %s", got)
	}
}

// Ledgers have recorded these, so a file must keep them.
func TestReleasedIDsAndKeys(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	for file, want := range map[string]string{
		outcomes + "X-1,paid,5.00,2026-12-01\n": "sandbox-d6613e5b18eb statement:ca619f7580e4405e3de0da865a24effa9173d6fd29394e5db6ffc46ce7bd83e3",
		mt940("110001", "01", unknown):          "sandbox-71dd99a58b42 statement:cb0a7c3f91aa2e0e808ca62b5b81cc5e2d1d0497d53158f5f8d20b91bca3d11a",
		mt940("110001", "01", "rent"):           "sandbox-38f283841d5a statement:80a28207b0b0cc929877f8c75a18ec016f1967e05ccfb8339363c5918da47bde",
	} {
		u := &upload{text: file}
		b.open(u)
		must(statementfile.Import(t.Context(), &statementfile.Session{Client: b.client}, &u.Statement, statementfile.Options{DryRun: true, Accepted: func(parts []statementfile.Part) error {
			if got := parts[0].Statement + " " + parts[0].Key; got != want {
				t.Errorf("%s: got %s, want %s", file, got, want)
			}
			return nil
		}}))
	}
}

func TestTakenIDStoresNothing(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	named := func(file string) *upload { return &upload{Statement: statementfile.Statement{ID: "no-7"}, text: file} }
	b.expect(named(outcomes+"$1,paid,5.00,2026-12-01\n"), "m1 $1 AGREES")
	b.expect(named(outcomes+"$1,paid,5.00,2026-12-01\n"), "m1 $1 AGREES again")
	b.refuses(named(outcomes+"$1,returned,5.00,2026-12-01\n"), 0, "m1 $1 REFUSED")
}

func TestPeriods(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	latest := func(u *upload, want string) {
		t.Helper()
		b.clock.Advance(time.Hour)
		b.expect(u, "")
		if got := b.periods("m1")[0]; got != want {
			t.Errorf("%s: the period is %s, want %s", u.text, got, want)
		}
	}
	day := func(day int, balance string) *upload {
		return &upload{text: fmt.Sprintf("%s2026-11-%02d,rent,1.00,,%s\n", balanced, day, balance)}
	}
	latest(day(2, "99.00"), "11-02 00 to 11-03 00")
	latest(day(5, "98.00"), "11-03 00 to 11-06 00") // nothing happened in between
	latest(day(20, "90.00"), "11-20 00 to 11-21 00")
	latest(day(25, "89.00"), "11-21 00 to 11-26 00")
	latest(day(17, "91.00"), "11-17 00 to 11-20 00")
	other := day(28, "88.00")
	other.Rail = "bank"
	latest(other, "11-28 00 to 11-29 00")
	stated := day(29, "88.00")
	stated.From, stated.To = "2026-11-27", "2026-12-01"
	latest(stated, "11-27 00 to 12-01 00")
	if p := b.files()[0].Period; p.FirstDay != "2026-11-27" || p.LastDay != "2026-11-30" || !p.WholeDays {
		t.Errorf("the file covers %+v", p)
	}
	outside := &upload{text: outcomes + "X-1,paid,5.00,2026-12-01\n"}
	outside.Statement = statementfile.Statement{From: stated.From, To: stated.To}
	b.refuses(outside, 0, "line 2: fault.statement.outside 2026-12-01T00:00:00+08:00 2026-11-27T00:00:00+08:00 2026-12-01T00:00:00+08:00")
}

func TestSamePayoutsInALongerFile(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	const file = sides + "2026-12-01,$1,5.00,\n"
	b.expect(&upload{Statement: statementfile.Statement{From: "2026-11-30", To: "2026-12-02"}, text: file}, "m1 $1 AGREES")
	b.expect(&upload{text: file}, "m1 $1 AGREES again")
	b.clock.Advance(48 * time.Hour)
	b.pay("m1")
	b.expect(&upload{text: file + "2026-12-03,rent,1.00,\n"}, "m1 $1 AGREES; m1 $2 BREAK MISSING_THERE")
}

func TestRowsThatOnlyTheLedgerExplains(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	b.expect(&upload{text: sides + "2026-12-01,fee $1,0.10,\n2026-12-01,fee $1,5.00,\n", dry: true}, "m1 $1 AGREES")
	trades := &upload{text: "交易时间,微信订单号,商户订单号,应结订单金额\n2026-12-01,1,o1,1.00\n"}
	b.expect(trades, "") // and no payout is missing
	if !trades.OnlyTrades() {
		t.Error("the file is not taken for a trade bill")
	}
}

func TestLongStatementIsImportedInParts(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	got := b.send(&upload{text: monthOf(301, 1)})
	statements := must(b.client.Merchant("m1").Statements(t.Context())).Statements
	if strings.Count(got, "BREAK") != 301 || len(statements) != 2 || !strings.HasSuffix(statements[0].Statement, "/2") || statements[0].Lines != 1 {
		t.Errorf("%.100s: %+v", got, statements)
	}
}

func TestSummarize(t *testing.T) {
	got := statementfile.Summarize([]statementfile.LineResult{
		{Result: statementfile.LineAgrees},
		{Result: statementfile.LineAgrees, Repeated: true},
		{Result: statementfile.LineRefused},
		{Result: statementfile.LineResolved, Reference: "a", Status: "PAID"},
		{Result: statementfile.LineBreaks, Reference: "a", Status: "PAID"},
	})
	if want := (statementfile.Summary{Agreeing: 1, Resolved: 1, Breaks: 1, Refused: 1, Repeated: 1}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// monthOf spreads rows with invented payout numbers over the merchants and the days of November.
func monthOf(rows, merchants int) string {
	var text strings.Builder
	text.WriteString("merchant," + outcomes)
	for n := range rows {
		fmt.Fprintf(&text, "m%d,P7K%018d,paid,5.00,2026-11-%02d 10:00:00\n", n%merchants+1, n, n*7919%100_003%30+1)
	}
	return text.String()
}

func TestLinesSentToTheLedger(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	for file, want := range map[string]string{
		sides + "2026-12-01T20:00:00Z," + unknown + ",5.00,\n": "true 2026-12-01 12-01T16",
		sides + "2026-12-01 20:00:00," + unknown + ",5.00,\n":  "true  11-30T16",
		outcomes + "X-1,returned,5.00,2026-12-01T20:00:00Z\n":  "false 2026-12-01 12-01T16",
		outcomes + "X-1,paid,5.00,2026-12-01T20:00:00Z\n":      "false  12-01T16",
	} {
		u := &upload{text: file}
		b.open(u)
		must(statementfile.Import(t.Context(), &statementfile.Session{Client: b.client}, &u.Statement, statementfile.Options{DryRun: true, Accepted: func(parts []statementfile.Part) error {
			if got := fmt.Sprint(parts[0].Account, " ", parts[0].Lines[0].BankDate, " ", parts[0].From.Format("01-02T15")); got != want {
				t.Errorf("%s: got %q, want %q", file, got, want)
			}
			return nil
		}}))
	}
	b.refuses(&upload{text: "code," + outcomes + strings.Repeat("c", 129) + ",X-1,failed,5.00,2026-12-01\n"}, 0, "line 2: fault.cell.long code 128")
}

func TestMovementsReachTheBankReconciliation(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	b.pay("m1")
	b.expect(&upload{text: balanced + "2026-12-01,top-up,,5.00,5.00\n2026-12-01,$1,5.00,,0.00\n"}, "m1 $1 AGREES")
	bank := must(b.client.BankReconciliation(t.Context(), "2026-12-01", "CNY"))
	outstanding := slices.ContainsFunc(bank.Items, func(it types.ReconcilingItem) bool { return it.Kind == "outstanding_payout" })
	if len(bank.Accounts) != 1 || outstanding {
		t.Errorf("%+v", bank)
	}
}

func TestImportWithoutTheRight(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 2)
	b.pay("m1")
	u := &upload{text: balanced + "2026-12-01,$1,,5.00,5.00\n", only: "m1", token: apitest.Foreign}
	if got := b.send(u); strings.Contains(got, "RESOLVED") || got == "" || len(b.files()) != 0 {
		t.Errorf("another shop's owner gets %q", got)
	}
}

func TestOneOutcomeForAllRows(t *testing.T) {
	t.Parallel()
	b := openBooks(t, 1)
	for amounts, want := range map[[2]string]string{
		{"-1.00", "-2.00"}: "m1 X-1 BREAK MISSING_HERE; m1 X-2 BREAK MISSING_HERE",
		{"-1.00", "2.00"}:  "line 3: fault.statement.signs",
	} {
		text := fmt.Sprintf("reference,amount,settled_at\nX-1,%s,2026-12-01\nX-2,%s,2026-12-01\n", amounts[0], amounts[1])
		mapping := must(columns.ParseFlag("reference=reference,amount=amount,settled_at=settled_at,outcome==paid", statementfile.Form.Fields))
		u := &upload{text: text, dry: true}
		u.Rail, u.File = "sandbox", must(importer.Open(strings.NewReader(text), statementfile.Form, importer.Options{Mapping: mapping, Lang: "en", Say: sayKey}))
		b.expect(u, want)
		must(0, u.File.Close())
	}
}
