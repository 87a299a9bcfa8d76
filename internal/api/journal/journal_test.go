package journal

import (
	"bytes"
	"encoding/csv"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/amends-ledger/amends/eventstore"
	"github.com/amends-ledger/amends/internal/report/export"
	"github.com/amends-ledger/amends/projections/wallet"
)

// entry is a wallet entry in CNY that leaves the wallet with a total of after.
func entry(day, merchant, category string, amount, after int64, reference string) wallet.Entry {
	e := wallet.Entry{
		Day: day, Merchant: merchant, Category: category, Currency: "CNY", Amount: amount, Reference: reference, Available: max(after, 0), Owed: max(-after, 0),
	}
	if category == wallet.CategoryPaid || category == wallet.CategoryReturned {
		e.Payout, e.Rail = "P1", "bank"
	}
	return e
}

// history has every category, a month without entries, a negative wallet, currencies with no and
// with three decimals, and a merchant whose month begins earlier than another's ends.
func history() []wallet.Entry {
	all := []wallet.Entry{
		entry("2026-10-30", "a", wallet.CategoryTopUp, 1000_00, 1000_00, "t1"),
		entry("2026-11-01", "b", wallet.CategoryTopUp, 50_00, 50_00, "t2"),
		entry("2026-10-31", "a", wallet.CategoryPaid, 30_00, 970_00, "r1"),
		entry("2026-11-02", "a", wallet.CategoryReturned, 30_00, 1000_00, "r1"),
		entry("2026-11-03", "b", wallet.CategoryPaid, 20_00, 30_00, "r2"),
		entry("2026-11-04", "b", wallet.CategoryReversal, 50_00, -20_00, "t2"),
		entry("2026-11-05", "yen", wallet.CategoryTopUp, 1000, 1000, "t3"),
		entry("2026-11-05", "dinar", wallet.CategoryTopUp, 1000, 1000, "t4"),
		entry("2027-01-06", "b", wallet.CategoryRecovered, 5_00, -15_00, "d1"),
		entry("2027-01-07", "a", wallet.CategoryWithdrawal, 100_00, 900_00, "w1"),
	}
	all[6].Currency, all[7].Currency = "JPY", "KWD"
	for i := range all {
		all[i].Position = int64(i + 1)
	}
	return all
}

var november = Filter{From: "2026-11-01", To: "2026-12-01"}

// dailyCSV is the format by which tests ask for vouchers that are summed by day.
const dailyCSV = "daily"

func tryWrite(what, format, chart, language string, f Filter, entries []wallet.Entry) (string, error) {
	c, err := ParseChart("chart.yaml", []byte(chart), language)
	if err != nil {
		return "", err
	}
	o := export.Options{Format: export.CSVFormat(false), Now: time.Date(2027, 2, 1, 0, 0, 0, 0, time.UTC), Headers: export.Headers(language)}
	o.Format.Name = format
	var b bytes.Buffer
	_, err = Request{What: what, Filter: f, Chart: c, Language: language, Options: o, ByDay: format == dailyCSV, Preparer: "fay"}.write(&b, func(each func(booking) error) (eventstore.Position, error) {
		for _, e := range entries {
			if f.To == "" || e.Day < f.To {
				if err := each(booking{Entry: e}); err != nil {
					return 0, err
				}
			}
		}
		return 1, nil
	})
	return b.String(), err
}

func write(t *testing.T, what, format, chart, language string, f Filter, entries []wallet.Entry) string {
	t.Helper()
	out, err := tryWrite(what, format, chart, language, f, entries)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestGolden(t *testing.T) {
	for name, got := range map[string]string{
		"november.journal":  write(t, Journal, Hledger, "", "en", november, history()),
		"vouchers.csv":      write(t, Journal, "csv", "", "zh-Hans", november, history()),
		"trial-balance.csv": write(t, TrialBalance, "csv", "", "en", november, history()),
	} {
		got = strings.ReplaceAll(got, "\r\n", "\n")
		if os.Getenv("AMENDS_UPDATE") != "" {
			if err := os.WriteFile("testdata/"+name, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile("testdata/" + name)
		if diff := cmp.Diff(string(want), got); err != nil || diff != "" {
			t.Errorf("%s (AMENDS_UPDATE=1 rewrites it): %v\n%s", name, err, diff)
		}
	}
}

func readCSV(t *testing.T, text string) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return rows[1:]
}

// A voucher has the same number in the export of a day as in that of its month.
func TestVoucherNumbers(t *testing.T) {
	month := readCSV(t, write(t, Journal, "csv", "", "en", november, history()))
	day := readCSV(t, write(t, Journal, "csv", "", "en", Filter{From: "2026-11-03", To: "2026-11-04"}, history()))
	if diff := cmp.Diff(month[4:6], day); diff != "" {
		t.Error(diff)
	}
}

// runHledger checks the balance assertions and declarations with every command.
func runHledger(t *testing.T, journal string, args ...string) (string, error) {
	t.Helper()
	if _, err := exec.LookPath("hledger"); err != nil {
		t.Skip("hledger is not installed")
	}
	cmd := exec.Command("hledger", append(args, "--strict", "-f", "-")...)
	cmd.Stdin, cmd.Env = strings.NewReader(journal), append(os.Environ(), "LC_ALL=C.UTF-8")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func hledgerRows(t *testing.T, journal string, args ...string) [][]string {
	t.Helper()
	out, err := runHledger(t, journal, append(args, "-O", "csv")...)
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, out, journal)
	}
	return readCSV(t, out)
}

func TestHledgerBalances(t *testing.T) {
	for name, c := range map[string]struct {
		chart, language string
		filter          Filter
		monthEnds       int
		want            [][]string
	}{
		"default": {"", "en", Filter{}, 4, [][]string{
			{"assets:bank", "-900.00 CNY, -1000 JPY, -1.000 KWD"},
			{"assets:wallet:a", "900.00 CNY"},
			{"assets:wallet:b", "-15.00 CNY"},
			{"assets:wallet:dinar", "1.000 KWD"},
			{"assets:wallet:yen", "1000 JPY"},
			{"expenses:goodwill:paid", "50.00 CNY"},
			{"expenses:goodwill:recovered", "-5.00 CNY"},
			{"expenses:goodwill:returned", "-30.00 CNY"},
		}},
		"a month without entries": {"wallet: {name: wallets}", "en", Filter{From: "2026-12-01", To: "2027-01-01"}, 1, [][]string{
			{"equity:opening balances", "-980.00 CNY, -1000 JPY, -1.000 KWD"}, {"wallets", "980.00 CNY, 1000 JPY, 1.000 KWD"},
		}},
		"platform": {"books: platform\npaid: {code: 1012.01, name: '渠道:{rail}'}", "zh-Hans", Filter{To: "2026-11-04"}, 2, [][]string{
			{"其他应付款:商家钱包:a", "-1000.00 CNY"}, {"其他应付款:商家钱包:b", "-30.00 CNY"}, {"其他货币资金:渠道账户", "1050.00 CNY"}, {"渠道:bank", "-20.00 CNY"},
		}},
	} {
		journal := write(t, Journal, Hledger, c.chart, c.language, c.filter, history())
		got := hledgerRows(t, journal, "balance", "--flat", "--no-total")
		slices.SortFunc(got, slices.Compare)
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
		if n := strings.Count(journal, "category:closing"); n != c.monthEnds {
			t.Errorf("%s: assertions on %d days, want %d", name, n, c.monthEnds)
		}
	}
}

// hledger's statements find every account, whatever the language of its name.
func TestHledgerStatements(t *testing.T) {
	for _, c := range []struct{ chart, language, statement, account, net string }{
		{"", "zh-Hans", "incomestatement", "销售费用:小额打款:追回", "-15.00 CNY"},
		{"", "zh-Hans", "balancesheet", "银行存款", "-15.00 CNY"},
		{"books: platform", "zh-Hant", "balancesheet", "其他應付款:商家錢包:a", "0"},
		{"recovered: {name: 追回}", "en", "incomestatement", "expenses:goodwill:paid", "-15.00 CNY"},
		{"wallet: {name: 钱包}", "en", "balancesheet", "assets:bank", "-15.00 CNY"},
	} {
		out, err := runHledger(t, write(t, Journal, Hledger, c.chart, c.language, Filter{}, history()), c.statement, "--flat", "-O", "csv")
		if err != nil || !strings.Contains(out, `"`+c.account+`"`) || !strings.Contains(out, `"Net:","`+c.net+`"`) {
			t.Errorf("%v: %v\n%s", c, err, out)
		}
	}
}

func TestCorrectionsFollowTheirAccount(t *testing.T) {
	const chart = "top_up: {code: 1, name: icbc}\npaid: {code: 2, name: 'cost:{rail}'}\n"
	for _, c := range []struct {
		more, key string
		want      account
	}{
		{"", wallet.CategoryReversal, account{"1", "icbc"}},
		{"", wallet.CategoryReturned, account{"2", "cost:bank"}},
		{"", wallet.CategoryRecovered, account{"2", "cost"}},
		{"recovered: {name: own}", wallet.CategoryRecovered, account{"", "own"}},
		{"recovered: {name: own}", wallet.CategoryRecoveryReversal, account{"", "own"}},
	} {
		parsed, err := ParseChart("chart.yaml", []byte(chart+c.more), "en")
		if got := parsed.account(c.key, "a", "bank").account; err != nil || got != c.want {
			t.Errorf("%v: %v, %v", c, got, err)
		}
	}
}

func TestChartInGBK(t *testing.T) {
	if _, err := ParseChart("chart.yaml", []byte("paid: {name: \xcf\xfa\xca\xdb}"), "en"); err == nil || !strings.Contains(err.Error(), "GBK") {
		t.Error(err)
	}
}

// The assertions come from the ledger's balances, so hledger notices a transaction that is missing.
func TestHledgerAssertionsCanFail(t *testing.T) {
	out, err := runHledger(t, write(t, Journal, Hledger, "", "en", Filter{}, slices.Delete(history(), 2, 3)), "check")
	if err == nil || !strings.Contains(strings.ToLower(out), "assertion") {
		t.Errorf("%v: %s", err, out)
	}
}

var awkward = []string{
	"a:b", "a%3Ab", "two  spaces", " edge ", "tab\there", "line\n2026-01-01 x\n    a  1 CNY\n    b", "semi; date:2001-01-01", "[2001-01-01]", "(virtual)", "* x | y",
	"x, category:paid", "wide\u3000\u3000space", "nbsp\u00a0\u00a0", "=1+1", "-2+3", "@SUM(A1)", "{rail}", "店铺", "cr\rlf",
}

func awkwardEntries() (all []wallet.Entry) {
	for _, text := range awkward {
		all = append(all, entry("2026-11-02", text, wallet.CategoryTopUp, 1_00, 1_00, text))
	}
	return all
}

func TestTextKeepsTheJournalsStructure(t *testing.T) {
	journal := write(t, Journal, Hledger, "wallet: {name: '{merchant}'}", "en", Filter{}, awkwardEntries())
	postings, accounts := hledgerRows(t, journal, "register", "tag:category=top_up", "--real", "not:assets:bank"), map[string]bool{}
	for _, p := range postings {
		day, account, amount := p[1], p[4], p[5]
		if accounts[account] = true; day != "2026-11-02" || strings.Contains(account, ":") || amount != "1.00 CNY" {
			t.Errorf("posting %q", p)
		}
	}
	if len(postings) != len(awkward) || len(accounts) != len(awkward) {
		t.Errorf("%d postings to %d accounts, want %d", len(postings), len(accounts), len(awkward))
	}
	if paid := hledgerRows(t, journal, "register", "tag:category=^paid"); len(paid) > 0 {
		t.Errorf("text became a tag: %q", paid)
	}
}

func TestTextIsNoFormula(t *testing.T) {
	for _, what := range []string{Journal, TrialBalance} {
		for _, row := range readCSV(t, write(t, what, "csv", "wallet: {name: '{merchant}'}", "en", Filter{}, awkwardEntries())) {
			for _, cell := range row {
				if strings.IndexAny(cell, "=+-@") == 0 {
					t.Errorf("%s has the cell %q", what, cell)
				}
			}
		}
	}
}

func TestWalletIsNoOtherAccount(t *testing.T) {
	_, err := tryWrite(Journal, Hledger, "wallet: {name: 'assets:{merchant}'}", "en", Filter{}, []wallet.Entry{entry("2026-11-02", "bank", wallet.CategoryTopUp, 1, 1, "t")})
	if !errors.Is(err, ErrAccountClash) {
		t.Error(err)
	}
}

func TestInvalidCharts(t *testing.T) {
	for _, chart := range []string{
		"books: mine", "payed: {name: x}", "paid: {code: 1}", "paid: x", "paid: {name: 'a  b'}", "paid: {name: 'a;b'}", "paid: {name: '(a)'}", "paid: {name: 'a::b'}",
		`paid: {name: "a\nb"}`, "paid: {name: ''}", "paid: {name: 'a:{reason}'}", "wallet: {name: 'a:{rail}'}", "paid: {name: a, code: '1,2'}",
		"wallet: {name: 'assets:bank'}", "- a", "#" + strings.Repeat("x", MaxChartBytes) + "\nbooks: merchant",
	} {
		if _, err := ParseChart("chart.yaml", []byte(chart), "en"); err == nil || !strings.Contains(err.Error(), "chart.yaml:") {
			t.Errorf("%.40q: %v", chart, err)
		}
	}
}
