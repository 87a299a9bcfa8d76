package statementfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/sheet/cell"
)

func TestNearestStoredFilesAreTheNeighbours(t *testing.T) {
	stored := func(first, last, opening, closing string) (f types.StatementFile) {
		f.Rail = "bank"
		f.Period = &types.StatementPeriod{FirstDay: "2026-12-" + first, LastDay: "2026-12-" + last, Balances: []types.StatementBalance{{Opening: opening, Closing: closing}}}
		return f
	}
	withdrawn, foreign := stored("09", "09", "0", "10"), stored("11", "11", "9", "0")
	unbalanced := stored("08", "08", "0", "10")
	unbalanced.Period = nil
	withdrawn.Withdrawn, foreign.Rail = true, "wechat"
	all := []types.StatementFile{
		stored("03", "04", "0", "10"), stored("05", "06", "0", "10"), stored("01", "02", "0", "10"), withdrawn, foreign, unbalanced,
		stored("22", "23", "9", "0"), stored("20", "21", "9", "0"), stored("24", "25", "9", "0"),
	}
	for name, test := range map[string]struct {
		b     Statement
		files []types.StatementFile
		want  string
	}{
		"nearest":     {Statement{}, all, "2026-12-06|2026-12-20"},
		"stated":      {Statement{From: "2026-12-10", To: "2026-12-11"}, all, "|"},
		"fetched":     {Statement{End: december(11)}, all, "|"},
		"unconnected": {Statement{}, []types.StatementFile{stored("01", "09", "0", "8000")}, "|"},
		"overlapping": {Statement{}, []types.StatementFile{stored("09", "10", "0", "10")}, "|"},
	} {
		b := &test.b
		b.Rail, b.File = "bank", mapped(t, "settled_at,reference,amount,balance\n2026-12-10,rent,-1.00,9.00\n")
		check(t, name, b.Read(), nil)
		check(t, name, b.findNeighbours(t.Context(), answers{"statement-files": types.StatementFiles{Files: test.files}}.session(t)), nil)
		check(t, name, b.after+"|"+b.until, test.want)
		check(t, name+": warned", slices.Contains(b.Notes(), b.File.Say("bill.gap", "day", "2026-12-09")), name == "unconnected")
		check(t, name+": gap", b.gapAfter != "", name == "unconnected")
	}
}

func TestAStatementKeepsItsIDAndPeriod(t *testing.T) {
	days := &totals{first: datedRow{wall: december(2)}, last: datedRow{wall: december(4)}}
	rows, file := []StatementRow{{}}, mapped(t, "reference,amount\na,1.00\n")
	for name, test := range map[string]struct {
		b     Statement
		known string // was imported for 1 to 3 December
		want  string
	}{
		"new":                       {Statement{Rows: rows}, "other", "id 2"},
		"imported":                  {Statement{Rows: rows}, "id/1", "id 1"},
		"by the first release":      {Statement{Rows: rows}, "first", "first 1"},
		"longer":                    {Statement{Rows: rows, totals: days}, "id", "days 2"},
		"a stated period":           {Statement{Rows: rows, totals: days, From: "2026-12-02"}, "id", "id 2"},
		"fetched":                   {Statement{Rows: rows, totals: days, End: december(3)}, "id", "id 1"},
		"no rows":                   {Statement{}, "other", "period 2"},
		"no payouts":                {Statement{totals: days}, "other", "days 2"},
		"named":                     {Statement{Rows: rows, ID: "7"}, "7", "7 2"},
		"a named account statement": {Statement{Rows: rows, totals: days, ID: "7"}, "7", "7 1"},
	} {
		test.b.File = file
		ids := map[[2]int64]string{{december(2).Unix(), december(5).Unix()}: "days", {december(2).Unix(), december(3).Unix()}: "period"}
		m := &merchant{zone: time.UTC, imported: &types.Statements{Statements: []types.Statement{{Statement: test.known, From: december(1), To: december(3)}}}}
		whole := domain.ImportStatement{From: december(2), To: december(3)}
		id, err := statementID(t.Context(), m, &test.b, &fingerprint{id: "id", firstID: "first", ids: ids}, &whole, nil)
		check(t, name, fmt.Sprint(id, " ", whole.From.Day(), err), test.want+" <nil>")
	}
}

func TestDaysOfRows(t *testing.T) {
	sum := newTotals()
	for _, test := range []struct {
		date   string
		extend bool
		want   string // the days of the row, the first and the last
	}{
		{"2026-12-05", true, "05 05 05"},
		{"2026-12-03", true, "03 03 05"},
		{"2026-12-04", true, "04 03 05"},
		{"2026-12-01", false, "01 03 05"},
		{"2026-12-09", false, "09 03 05"},
		{"", true, "09 03 05"},
		{"2026-13-45", true, " 03 05"},
	} {
		sum.date(row(t, "amount=1.00,settled_at="+test.date), test.extend)
		check(t, test, strings.ReplaceAll(sum.day+" "+sum.first.day()+" "+sum.last.day(), "2026-12-", ""), test.want)
	}
	check(t, "no date", datedRow{}.day(), "")
}

func TestCoverageNeedsDaysAndBalances(t *testing.T) {
	covered := func(steps int, day time.Time, undated ...*step) *Statement {
		a := &account{closing: new(units), days: map[string][]*step{"": undated}}
		return &Statement{totals: &totals{steps: steps, first: datedRow{wall: day}, last: datedRow{wall: day}, accounts: []*account{a}}}
	}
	check(t, "too many rows", covered(maxMovements+1, december(1)).coverage(""), nil)
	check(t, "no days", covered(1, time.Time{}).coverage(""), nil)
	b := covered(1, december(1), &step{}, &step{moved: true, empty: true})
	b.From, b.To = "2026-12-01T08:00:00Z", "2026-12-05T08:00:00Z"
	check(t, "times are no whole days", b.coverage(""), "&{2026-12-01 2026-12-01 false [{  0 0}]}")

	b.totals.accounts[0].rows = []*step{{moved: true, change: 1}, {moved: true, detail: &rowDetail{}}}
	check(t, "rows without details or amounts", b.totals.movements(""), "[]")
	b.totals.accounts[0].rows[0].name(ourPayout) // there is nothing to name
}

func TestAccountOfARow(t *testing.T) {
	for _, test := range [][3]string{{"CNY", "USD", "USD"}, {"CNY", "", "CNY"}, {"points", "", ""}} {
		check(t, test, newTotals().account(row(t, "amount=1.00,currency="+test[0]), cell.Amount{Currency: test[1]}).currency, test[2])
	}
	full := newTotals()
	full.accounts = make([]*account, maxAccounts)
	check(t, "too many", full.account(row(t, "amount=1.00"), cell.Amount{}) == nil, true)
	check(t, "an empty ending", hasEnding("4711", []string{"*"}), false)
	check(t, "no number", (&totals{accounts: []*account{{}}}).numbers(), "[]")
	for pairs, want := range map[string]string{
		"own_account=":                "false ",
		"own_account=2":               "true 2",
		"own_account=sum,settled_at=": "true ",
	} {
		sum := newTotals()
		left := sum.leavesOut(row(t, "amount=1.00,"+pairs), []string{"1"})
		check(t, pairs, fmt.Sprint(left, " ", words(sum.leftOut)), want)
	}
}

func TestBatchEntryIsSharedInItsOwnCurrency(t *testing.T) {
	for name, test := range map[string]struct {
		fee  units
		same bool
		want string // the changes of both transactions, and the charges of the first
	}{
		"plain":            {0, true, "[-2 -1 0]"},
		"with a fee":       {1, true, "[-2 -1 1]"},
		"another currency": {1, false, "[-3 0 0]"},
	} {
		first, second := &step{change: -300_000, fee: test.fee, detail: &rowDetail{}}, &step{}
		(&totals{entry: first}).shareEntry(second, cell.Amount{Text: "1", Negative: true}, test.same)
		check(t, name, []string{first.change.text(0), second.change.text(0), first.detail.charges.text(0)}, test.want)
	}
	for _, test := range []struct {
		fee, want units
	}{{0, 0}, {20_000, -20_000}} {
		d := detailOf(row(t, "out=1.00"), movement{amount: cell.Amount{Text: "1", Negative: true}}, &step{change: -120_000, fee: test.fee}, "")
		check(t, "charges", d.charges, test.want)
	}
}

func TestRowsGoToTheirMerchants(t *testing.T) {
	paid := types.Entries{Entries: []types.Entry{{Merchant: "m2", Kind: "pay", Category: "paid", Rail: "bank"}}}
	for name, test := range map[string]struct {
		only, reference, merchant string
		fetched                   bool
		entries                   types.Entries
		want                      string
	}{
		"the selected merchant is named":   {"m1", "X", "m1", false, paid, "m1"},
		"a fetched day of one merchant":    {"m1", "X", "", true, paid, "m1"},
		"a fetched day of all":             {"", "X", "m1", true, paid, "m1 m2"},
		"a table of outcomes":              {"", "X", "m1", false, paid, "m1"},
		"a fetched day without any payout": {"", "", "", true, types.Entries{}, ""},
	} {
		s := answers{"merchants": types.Merchants{Merchants: []types.Balance{{Merchant: "m1"}, {Merchant: "m2"}}}, "entries": test.entries}.session(t)
		s.Only = test.only
		file, r := rowWith(t, "amount=1.00,merchant="+test.merchant)
		b := &Statement{File: file, Rail: "bank"}
		if test.reference != "" {
			b.Rows = []StatementRow{{Row: r, reference: test.reference}}
		}
		if test.fetched {
			b.Begin, b.End = december(1), december(2)
		}
		all, err := routed(t.Context(), s, b)
		names := map[string]bool{}
		for merchant := range all {
			names[merchant] = true
		}
		check(t, name, []any{words(names), err}, []any{test.want, nil})
	}
	file := mapped(t, "reference,amount\na,1.00\n")
	for moved, want := range []string{"the statement has no lines", "no row of the statement refers to a payout"} {
		got, _, _ := strings.Cut((&Statement{File: file, totals: &totals{moved: moved}}).nothing(), ":")
		check(t, moved, got, want)
	}
}

func TestOverlappingFileMustHaveTheLastBalance(t *testing.T) {
	const rows = "settled_at,reference,amount,balance\n2026-12-09,a,-1.00,10.00\n2026-12-10,b,-1.50,8.50\n2026-12-10,c,-1.50,7.00\n2026-12-12,d,-1.00,6.00\n"
	for end, warned := range map[string]bool{"10 10": false, "10 8.50": false, "10 7": false, "11 7": false, "13 80": false, "10 80": true, "10 6": true, "11 10": true} {
		day, closing, _ := strings.Cut(end, " ")
		var f types.StatementFile
		f.Rail = "bank"
		f.Period = &types.StatementPeriod{FirstDay: "2026-12-01", LastDay: "2026-12-" + day, Balances: []types.StatementBalance{{Closing: closing}}}
		b := &Statement{Rail: "bank", File: mapped(t, rows)}
		check(t, end, b.Read(), nil)
		s := answers{"statement-files": types.StatementFiles{Files: []types.StatementFile{f}}}.session(t)
		check(t, end, b.findNeighbours(t.Context(), s), nil)
		check(t, end, b.gapAfter != "", warned)
	}
}
