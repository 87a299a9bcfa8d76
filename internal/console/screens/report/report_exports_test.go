package report

import (
	"html"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/dev/test/poll"
)

// movableClock runs on from wherever it is set.
type movableClock struct{ ahead atomic.Int64 }

func (c *movableClock) Now() time.Time { return clocktest.Now().Add(time.Duration(c.ahead.Load())) }

func (c *movableClock) set(to time.Time) { c.ahead.Store(int64(to.Sub(clocktest.Now()))) }

// sumColumn adds up a column, optionally only in the rows where another column has a value.
func sumColumn(rows consoletest.CsvTable, t *testing.T, column string, where ...string) (total int64) {
	t.Helper()
	for _, row := range rows {
		cell, ok := row[column]
		if !ok {
			t.Fatalf("no column %s in %v", column, row)
		}
		if len(where) == 0 || row[where[0]] == where[1] {
			total += consoletest.NumberOf(t, cell)
		}
	}
	return total
}

// acrossAMonthsEnd pays 34.00 and 20.00 in one month. In the next, it pays 33.00 that were requested before,
// and 8.00 for two articles; the 20.00 come back, and 5.00 are recovered.
func acrossAMonthsEnd(t *testing.T) (s *consoletest.FormSite, first time.Time) {
	now, wall := clocktest.Now().In(time.FixedZone("", int(consoletest.Shanghai.Seconds()))), &movableClock{}
	midnight := time.Date(now.Year(), now.Month()+1, 1, 0, 0, 0, 0, now.Location())
	wall.set(midnight.Add(-2 * time.Hour))
	s = &consoletest.FormSite{Site: consoletest.NewSiteOn(t, wall, nil, nil)}
	s.Must(nil, s.Shop(t.Context()))
	for no, articles := range map[string][]string{"7001": {"Tin"}, "7002": {"Tray"}, "7003": {"Tin"}, "7004": {"Tin", "Tray"}} {
		facts := types.OrderFacts{State: "completed", Customer: "buyer" + no, Articles: &articles, Total: apitest.CNY("300.00"), PlacedAt: new(wall.Now())}
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, facts))
	}
	kept, returned := s.Pay("7001", "34.00"), s.Pay("7002", "20.00")
	wall.set(midnight.Add(-2 * time.Minute))
	late := s.Ask(apitest.Agent, types.PayoutRequest{OrderNo: "7003", Money: apitest.CNY("33.00"), Reason: "quality"}).PayoutNo
	code, err := s.Code(t.Context(), late)
	s.Must(nil, err)
	wall.set(midnight.Add(time.Second))
	s.Must(s.As(apitest.Agent).Merchant("m1").Confirm(t.Context(), late, code))
	poll.Until(t, "it is paid", func() bool { return s.Payout(late).Status == "PAID" })
	s.GiveBack(returned)
	s.Must(s.Platform().RecordRecovery(t.Context(), kept, types.Recovered{Money: apitest.CNY("5.00")}))
	s.Pay("7004", "8.00")
	s.SetClock(wall.Now())
	return s, midnight.AddDate(0, -1, 0)
}

func TestEachExportOfTheReportAddsUpToItsFigure(t *testing.T) {
	t.Parallel()
	s, first := acrossAMonthsEnd(t)
	b := s.Session(apitest.Owner)
	second := first.AddDate(0, 1, 0)
	for query, want := range map[string]struct{ net, returned, payouts, accepted, closing int64 }{
		"month=" + first.Format(parts.MonthLayout):  {5400, 0, 2, 8700, 94600},
		"month=" + second.Format(parts.MonthLayout): {1600, 2000, 2, 800, 93000},

		"from=" + first.Format(time.DateOnly) + "&to=" + second.Format(time.DateOnly): {7000, 2000, 4, 9500, 93000},
	} {
		page := b.Get(shell.Root + "/report?" + query)
		check := func(what string, got, want int64) {
			t.Helper()
			if got != want {
				t.Errorf("%s: %s is %d, want %d", query, what, got, want)
			}
		}
		lastCell := func(label string) int64 {
			return consoletest.NumberOf(t, regexp.MustCompile(consoletest.English(label) + `</th>(?:<td>[^<]*</td>)?<td>([^<]*)</td></tr>`).FindStringSubmatch(page.HTML)[1])
		}
		check("net paid", consoletest.NumberOf(t, consoletest.Figure(t, page, "report.net")), want.net)
		check("the number of payouts", consoletest.NumberOf(t, consoletest.Figure(t, page, "report.payouts")), want.payouts)
		check("the closing balance", lastCell("report.closing"), want.closing)
		check("the accepted amount", lastCell("report.outcome.accepted"), want.accepted)

		files := map[string]consoletest.CsvTable{}
		for _, f := range consoletest.ReadDocument(t, page).Forms {
			if values := f.Values(consoletest.IsHidden); values.Has("what") {
				files[values.Get("what")] = consoletest.ReadCSV(t, b.Submit(f, consoletest.With(values, "format", "csv")).Shown)
			}
		}
		check("the number of exports", int64(len(files)), 5)
		check("the payouts' net", sumColumn(files["payouts"], t, "booked_net"), want.net)
		check("the payouts' returns", sumColumn(files["payouts"], t, "booked_returned"), want.returned)
		check("the wallet's net", sumColumn(files["wallet"], t, "net"), want.net)
		check("the quotas' use", sumColumn(files["quota"], t, "amount"), want.accepted)
		for _, books := range []string{"journal", "trial-balance"} {
			var net int64
			for _, account := range []string{"paid", "returned", "recovered"} {
				name := consoletest.English("journal.account." + account)
				net += sumColumn(files[books], t, "debit", "account_name", name) - sumColumn(files[books], t, "credit", "account_name", name)
			}
			check(books, net, want.net)
		}
		check("the wallet's account", sumColumn(files["trial-balance"], t, "closing_debit", "account_name", consoletest.English("journal.account.wallet")+":m1"), want.closing)

		for _, by := range []string{"month", "day", "reason", "agent", "item", "customer", "rule"} {
			grouped := b.Get(shell.Root + "/report?" + query + "&by=" + by)
			rows := consoletest.ReadCSV(t, b.Get(html.UnescapeString(regexp.MustCompile(`href="([^"]+)" download`).FindStringSubmatch(grouped.HTML)[1])))
			check("the net by "+by, sumColumn(rows, t, consoletest.English("report.net")), want.net)
			check("the payouts by "+by, sumColumn(rows, t, consoletest.English("report.payouts")), want.payouts)
			if by == "rule" { // its table counts refusals
				continue
			}
			var counts []int64 // the last is the total
			for _, m := range regexp.MustCompile(`<td class="share">[^<]*</td><td>([^<]*)</td>`).FindAllStringSubmatch(grouped.HTML, -1) {
				counts = append(counts, consoletest.NumberOf(t, m[1]))
			}
			var sum int64
			for _, n := range counts[:len(counts)-1] {
				sum += n
			}
			check("the table's total by "+by, counts[len(counts)-1], want.payouts)
			check("the table's rows by "+by, sum, want.payouts)
		}
	}

	// The first day of a month is compared with one day, not with the month before, which has requests.
	page := b.Get(shell.Root + "/report?month=" + second.Format(parts.MonthLayout))
	page.Has(t, consoletest.English("report.previous.none", "period", first.Format(time.DateOnly)))
}
