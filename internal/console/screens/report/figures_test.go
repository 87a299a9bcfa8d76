package report

import (
	"html"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// moneyCameBack pays 72.00, of which 20.00 are returned and 5.00 recovered. Another return is
// reversed, and the recovery is corrected from 9.00.
func moneyCameBack(t *testing.T) *consoletest.FormSite {
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Must(nil, s.Orders(t.Context(), "7001", "7002", "7003", "7004", "7005"))
	s.Pay("7001", "10.00")
	s.GiveBack(s.Pay("7002", "20.00"))
	reversed, recovered := s.Pay("7003", "12.00"), s.Pay("7004", "30.00")
	s.GiveBack(reversed)
	s.Resolve(reversed, "not_returned")
	s.Must(s.Platform().RecordRecovery(t.Context(), recovered, types.Recovered{Money: apitest.CNY("9.00")}))
	s.Must(s.Platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("4.00"), Reference: recovered + "-D1"}))
	s.Refuse("7005")
	return s
}

func TestEveryPageHasTheSameFigures(t *testing.T) {
	t.Parallel()
	b := moneyCameBack(t).Session(apitest.Owner)
	parts := []string{"Paid ¥72.00", "Returned ¥20.00", "Recovered ¥5.00"}
	home, report := b.Get(shell.Root+"/home"), b.Get(shell.Root+"/report")
	home.Has(t, append(parts, ">¥47.00<")...)
	report.Has(t, append(parts, ">¥47.00<")...)
	lists := []string{shell.Root + "/records"}
	for _, m := range regexp.MustCompile(`class="figure" href="([^"]+)">¥47.00<`).FindAllStringSubmatch(home.HTML+report.HTML, -1) {
		lists = append(lists, html.UnescapeString(m[1]))
	}
	if len(lists) != 4 {
		t.Fatalf("want links from today, the trend and the report: %q", lists)
	}
	for _, list := range lists {
		b.Get(list).Has(t, "Net paid <b>¥47.00<", "Paid <b>¥72.00<", "Returned <b>¥20.00<", "Recovered <b>¥5.00<")
	}
	row := regexp.MustCompile(`(?s)<th scope="row"><a href="([^"]+booked=yes)">.*?>(−?¥[\d.]+)<`)
	for _, by := range []string{"day", "month", "reason", "agent", "item", "customer"} {
		rows := row.FindAllStringSubmatch(b.Get(shell.Root+"/report?by="+by).HTML, -1)
		if len(rows) < 2 {
			t.Errorf("by %s, %d rows open a list", by, len(rows))
		}
		for _, m := range rows {
			b.Get(html.UnescapeString(m[1])).Has(t, "Net paid <b>"+m[2]+"<")
		}
	}
	if got := consoletest.Listed(b.Get(lists[3] + "&status=REFUSED")); len(got) != 1 {
		t.Errorf("the refusals of a booked period are %v", got)
	}
}

// sinceYesterday is a day behind until it is told to catch up.
type sinceYesterday struct{ today atomic.Bool }

func (c *sinceYesterday) Now() time.Time {
	if c.today.Load() {
		return clocktest.Now()
	}
	return clocktest.Now().Add(-24 * time.Hour)
}

func TestTypedDatesGiveTheReportsNetPaid(t *testing.T) {
	t.Parallel()
	wall := &sinceYesterday{}
	s := &consoletest.FormSite{Site: consoletest.NewSiteOn(t, wall, nil, nil)}
	s.Must(nil, s.Shop(t.Context()))
	s.Must(nil, s.Orders(t.Context(), "7001", "7002"))
	first := s.Pay("7001", "10.00")
	paidAt := *s.Payout(first).PaidAt
	wall.today.Store(true)
	s.Pay("7002", "15.00")
	s.GiveBack(first)
	b := s.Session(apitest.Owner)
	for after, want := range []struct{ net, listed string }{{"¥10.00", "¥0.00"}, {"¥5.00", "¥15.00"}} {
		day := paidAt.Add(consoletest.Shanghai).UTC().AddDate(0, 0, after).Format(time.DateOnly)
		page := b.Get(shell.Root + "/records?from=" + day + "&to=" + day)
		page.Has(t, "Net paid <b>"+want.net+"<", consoletest.English("records.net.listed")+" <b>"+want.listed+"<")
		booked := b.Get(htmlform.Attribute(consoletest.ReadDocument(t, page).Find("id", "booked"), "href"))
		booked.Has(t, "Net paid <b>"+want.net+"<")
		booked.Lacks(t, consoletest.English("records.net.listed"))
	}
	b.Get(shell.Root+"/records?from=2020-01-01").Lacks(t, consoletest.English("records.net.listed"))
	b.Get(shell.Root+"/records?from=2020-01-01&status=FAILED&status=RETURNED").Lacks(t, "Net paid")
}

func TestRunningPeriodIsCompared(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	paidAt := s.Payout(s.Pay("o1", "12.30")).PaidAt.Add(consoletest.Shanghai).UTC()
	day := func(n int) string { return paidAt.AddDate(0, 0, n).Format(time.DateOnly) }
	b := s.BrowserAs(apitest.Owner)
	// The payment was on the third day of the ten before.
	tenDays := shell.Root + "/report?from=" + day(8) + "&to=" + day(17)
	s.SetClock(paidAt.Add(-consoletest.Shanghai).AddDate(0, 0, 9))
	b.Get(tenDays).Lacks(t, consoletest.English("report.previous", "value", "¥12.30"))
	s.SetClock(paidAt.Add(-consoletest.Shanghai).AddDate(0, 0, 10))
	b.Get(tenDays).Has(t, consoletest.English("report.previous", "value", "¥12.30"), "−100.0%", consoletest.English("report.running", "n", 3, "days", 10),
		consoletest.English("report.span", "from", day(-2), "to", day(0)), "from="+day(4)+"&amp;to="+day(10))

	m := s.As(apitest.Owner).Merchant("m1")
	got, err := m.Statistics(t.Context(), client.StatisticsFilter{From: day(7), To: day(13), Compare: true})
	if err != nil || got.Before.From != day(0) || got.Before.To != day(6) || len(got.Before.Groups) != 1 || len(got.Groups) != 0 {
		t.Errorf("%+v, %v", got, err)
	}
	if _, err := m.Statistics(t.Context(), client.StatisticsFilter{From: day(0), Compare: true}); err == nil {
		t.Error("a period without an end was compared")
	}
}

func TestOrdersOfSomeDays(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	midnight := time.Date(2020, 3, 2, 0, 0, 0, 0, time.UTC).Add(-consoletest.Shanghai)
	for no, after := range map[string]time.Duration{"before": -time.Second, "first": 0, "last": 24*time.Hour - time.Second, "after": 24 * time.Hour} {
		s.Must(nil, s.Platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Total: apitest.CNY("7.00"), PlacedAt: new(midnight.Add(after))}))
	}
	b := s.Session(apitest.Owner)
	page := b.Get(shell.Root + "/orders?from=2020-03-02&to=2020-03-02")
	page.Has(t, "/orders/first", "/orders/last", consoletest.English("orders.sales", "n", 2)+" <b>¥14.00<")
	page.Lacks(t, "/orders/before")
	page.Lacks(t, "/orders/after")
	b.Get(shell.Root+"/orders?from=March").HasStatus(t, 422)
}
