package exporttest

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/shopspring/decimal"
	"github.com/xuri/excelize/v2"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/dev/test/projtest"
	"github.com/amends-ledger/amends/internal/text/texts"
)

// periodSource is a place where a user reads the totals of a month.
type periodSource struct {
	name string
	read func(t *testing.T, b *books) monthly
}

var periodSources = []periodSource{
	{"wallet period", walletPeriods},
	{"wallet entries", walletEntries},
	{"statistics by day", statisticsBy("day")},
	{"statistics by reason", statisticsBy("reason")},
	{"console report", consoleReports},
	{"wallet export as CSV", walletExport("csv")},
	{"wallet export as JSONL", walletExport("jsonl")},
	{"wallet export as XLSX", walletExport("xlsx")},
	{"payouts export", payoutsExport},
	{"events export", eventsExport},
	{"vouchers as CSV", journalVouchers("csv")},
	{"vouchers as XLSX", journalVouchers("xlsx")},
	{"trial balance", trialBalances},
	{"journal in hledger", hledgerJournals},
}

// Every source has the totals that the test counted, to the cent. The test only ever adds to a
// merchant's current month, so agreeing with it at the end shows that no closed month changed.
func TestPeriodsAgree(t *testing.T) {
	seeds := uint64(6)
	if testing.Short() {
		seeds = 1
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { comparePeriods(t, seed, periodSources) })
	}
}

// The manual's query of monthly totals for each engine has the same totals. DuckDB reads Parquet.
func TestPeriodsAgreeForAnalysts(t *testing.T) {
	if testing.Short() {
		t.Skip("long: builds or starts third-party programs")
	}
	comparePeriods(t, 6, []periodSource{
		{"PostgreSQL", func(t *testing.T, b *books) monthly {
			return totalsOf(openServer(t, b.log).ask(t, blocks(t, "postgres")[0])[0])
		}},
		{"DuckDB", func(t *testing.T, b *books) monthly {
			s := &shop{log: b.log, db: b.views, dir: t.TempDir()}
			s.files(t)
			return totalsOf(duck(t, s.dir, onWalletFile(blocks(t, "postgres")[0]))[0])
		}},
	})
}

func comparePeriods(t *testing.T, seed uint64, sources []periodSource) {
	b := openBooks(t, seed)
	for _, name := range []string{
		"paid in a later month", "returned in a later month", "recovered in a later month", "paid after failed",
		"top-up corrected", "recovery_reversal in a later month", "booked after a move back into a closed month",
	} {
		if b.cases[name] == 0 {
			t.Errorf("the seed produces no case of: %s", name)
		}
	}
	projtest.Same(t, b.log, b.views, allViews())
	for _, source := range sources {
		t.Run(source.name, func(t *testing.T) {
			if diff := cmp.Diff(b.want, source.read(t, b)); diff != "" {
				t.Errorf("(-counted +read)\n%s", diff)
			}
		})
	}
}

func minor(amount string) int64 { return decimal.RequireFromString(amount).Shift(2).IntPart() }

func totalsOf(a answer) monthly {
	got := monthly{}
	for _, r := range a.Rows { // merchant, month, currency, and the totals
		got.add(month{r[0], r[1]}, totals{minor(r[3]), minor(r[4]), minor(r[5]), minor(r[6])})
	}
	return got
}

func walletPeriods(t *testing.T, b *books) monthly {
	got := monthly{}
	for _, k := range b.months() {
		p, err := b.client(t, k.Merchant).WalletPeriod(t.Context(), client.Days{Month: k.Month})
		check(t, err)
		got.add(k, totals{minor(p.Paid.Amount), minor(p.Returned.Amount), minor(p.Recovered.Amount), minor(p.Net.Amount)})
		summed := minor(p.Opening.Total.Amount) + minor(p.ToppedUp.Amount) - minor(p.Reversed.Amount) - minor(p.Net.Amount)
		if closing := minor(p.Closing.Total.Amount); closing != b.closes[k] || summed != closing {
			t.Errorf("%v closes with %d and sums to %d, want %d", k, closing, summed, b.closes[k])
		}
	}
	return got
}

func walletEntries(t *testing.T, b *books) monthly {
	got := monthly{}
	for _, merchant := range booksMerchants {
		for e, err := range b.client(t, merchant).WalletEntries(t.Context(), client.EntryFilter{Categories: []string{"paid", "returned", "recovered", "recovery_reversal"}}) {
			check(t, err)
			if e.PayoutNo == "" || (e.BankDate != "") != (e.Category == "returned") {
				t.Errorf("payout or bank date of %+v", e)
			}
			got.book(merchant, e.Day, e.Category, minor(e.Money.Amount))
		}
	}
	return got
}

func statisticsBy(by string) func(*testing.T, *books) monthly {
	return func(t *testing.T, b *books) monthly {
		got := monthly{}
		for _, k := range b.months() {
			s, err := b.client(t, k.Merchant).Statistics(t.Context(), client.StatisticsFilter{By: by, Month: k.Month})
			check(t, err)
			for _, g := range s.Groups {
				of := g.Booked
				got.add(k, totals{minor(of.Paid.Sum.Amount), minor(of.Returned.Sum.Amount), minor(of.Recovered.Sum.Amount), minor(of.Net.Amount)})
			}
		}
		return got
	}
}

func consoleReports(t *testing.T, b *books) monthly {
	got := monthly{}
	for _, k := range b.months() {
		jar, err := cookiejar.New(nil)
		check(t, err)
		form := url.Values{"token": {k.Merchant}, "to": {"/console/report?month=" + k.Month}}
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, b.url+"/console/login", strings.NewReader(form.Encode()))
		check(t, err)
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		r.Header.Set("Sec-Fetch-Site", "same-origin")
		response, err := (&http.Client{Jar: jar}).Do(r)
		check(t, err)
		page, err := io.ReadAll(response.Body)
		response.Body.Close()
		check(t, err)
		// figure is the first amount after a message. The report leaves out what is zero.
		figure := func(sign, message string) int64 {
			text, _ := texts.In("en").Text(message)
			text, _, _ = strings.Cut(text, "{")
			found := regexp.MustCompile(regexp.QuoteMeta(sign+text) + `<[^¥]*?([-−]?)¥([0-9,.]*[0-9])`).FindSubmatch(page)
			if found == nil {
				return 0
			}
			n := minor(strings.ReplaceAll(string(found[2]), ",", ""))
			if len(found[1]) > 0 {
				return -n
			}
			return n
		}
		net := figure("", "report.net")
		got.add(k, totals{figure("− ", "report.paid"), figure("&#43; ", "report.returned"), figure("&#43; ", "report.recovered"), net})
		if trend, table := figure("", "report.trend.day"), figure("", "report.total"); net != 0 && (trend != net || table != net) {
			t.Errorf("%v: the trend totals %d, the table %d, the headline %d", k, trend, table, net)
		}
	}
	return got
}

// exportFile requests an export through the API.
func (b *books) exportFile(t *testing.T, merchant string, q types.ExportRequest) *bytes.Buffer {
	c := b.client(t, merchant)
	job, err := c.CreateExport(t.Context(), q)
	check(t, err)
	job, err = c.AwaitExport(t.Context(), job.ID)
	check(t, err)
	var file bytes.Buffer
	_, err = c.ExportFile(t.Context(), job, &file)
	check(t, err)
	return &file
}

// exported returns the rows of an export by column name.
func (b *books) exported(t *testing.T, merchant string, q types.ExportRequest) (rows []map[string]string) {
	file := b.exportFile(t, merchant, q)
	var table [][]string
	switch q.Format {
	case "jsonl":
		for line := range bytes.Lines(file.Bytes()) {
			var fields map[string]any
			check(t, json.Unmarshal(line, &fields))
			row := map[string]string{}
			for name, value := range fields {
				row[name], _ = value.(string)
			}
			rows = append(rows, row)
		}
		return rows
	case "xlsx":
		book, err := excelize.OpenReader(file, excelize.Options{RawCellValue: true})
		check(t, err)
		defer book.Close()
		table, err = book.GetRows(book.GetSheetName(0), excelize.Options{RawCellValue: true})
		check(t, err)
	default:
		var err error
		table, err = csv.NewReader(file).ReadAll()
		check(t, err)
	}
	for _, cells := range table[1:] {
		row := map[string]string{}
		for i, cell := range cells {
			row[table[0][i]] = cell
		}
		rows = append(rows, row)
	}
	return rows
}

func walletExport(format string) func(*testing.T, *books) monthly {
	return func(t *testing.T, b *books) monthly {
		got := monthly{}
		for _, merchant := range booksMerchants {
			for _, r := range b.exported(t, merchant, types.ExportRequest{What: "wallet", Format: format}) {
				amount := minor(r["amount"])
				sums := map[string]totals{"paid": {Paid: amount}, "returned": {Returned: amount}, "recovered": {Recovered: amount}, "recovery_reversal": {Recovered: -amount}}[r["category"]]
				sums.Net = minor(r["net"])
				got.add(month{merchant, r["day"][:7]}, sums)
			}
		}
		return got
	}
}

// payoutsExport takes the days of recoveries from the wallet, since a payout has only their total.
func payoutsExport(t *testing.T, b *books) monthly {
	got := monthly{}
	for _, merchant := range booksMerchants {
		recovered := map[string]int64{}
		for e, err := range b.client(t, merchant).WalletEntries(t.Context(), client.EntryFilter{Categories: []string{"recovered", "recovery_reversal"}}) {
			check(t, err)
			recovered[e.PayoutNo] += map[string]int64{"credit": 1, "debit": -1}[e.Kind] * minor(e.Money.Amount)
			got.book(merchant, e.Day, e.Category, minor(e.Money.Amount))
		}
		for _, r := range b.exported(t, merchant, types.ExportRequest{What: "payouts", Format: "csv"}) {
			got.book(merchant, r["paid_day"], "paid", minor(r["amount"]))
			got.book(merchant, r["returned_day"], "returned", minor(r["amount"]))
			if minor(r["recovered"]) != recovered[r["payout_no"]] || r["requested_day"] == "" || (r["bank_date"] == "") != (r["returned_day"] == "") {
				t.Errorf("the wallet recovered %d of %v", recovered[r["payout_no"]], r)
			}
		}
	}
	return got
}

// eventsExport filters out the events that change the zone: the days must not depend on them.
func eventsExport(t *testing.T, b *books) monthly {
	kinds, categories := []string{"PayoutPaid", "PayoutReturned", "DisputeResolved", "WalletDebited"}, []string{"paid", "returned", "recovered", "recovery_reversal"}
	got := monthly{}
	for _, merchant := range booksMerchants {
		for _, r := range b.exported(t, merchant, types.ExportRequest{What: "events", Format: "csv", Type: kinds}) {
			var data struct{ Money, Recovered domain.Money }
			check(t, json.Unmarshal([]byte(r["data"]), &data))
			got.book(merchant, r["day"], categories[slices.Index(kinds, r["type"])], data.Money.Minor+data.Recovered.Minor)
		}
	}
	return got
}
