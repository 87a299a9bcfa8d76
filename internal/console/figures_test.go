package console

import (
	"html"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

// moneyCameBack pays 72.00, of which 20.00 are returned and 5.00 recovered. Another return is
// reversed, and the recovery is corrected from 9.00.
func moneyCameBack(t *testing.T) *formSite {
	s := &formSite{site: newSite(t)}
	s.must(nil, s.Orders(t.Context(), "7001", "7002", "7003", "7004", "7005"))
	s.pay("7001", "10.00")
	s.giveBack(s.pay("7002", "20.00"))
	reversed, recovered := s.pay("7003", "12.00"), s.pay("7004", "30.00")
	s.giveBack(reversed)
	s.resolve(reversed, "not_returned")
	s.must(s.platform().RecordRecovery(t.Context(), recovered, types.Recovered{Money: apitest.CNY("9.00")}))
	s.must(s.platform().Debit(t.Context(), types.Movement{Money: apitest.CNY("4.00"), Reference: recovered + "-D1"}))
	s.refuse("7005")
	return s
}

func TestEveryPageHasTheSameFigures(t *testing.T) {
	t.Parallel()
	b := moneyCameBack(t).session(apitest.Owner)
	parts := []string{"Paid ¥72.00", "Returned ¥20.00", "Recovered ¥5.00"}
	home, report := b.get(Root+"/home"), b.get(Root+"/report")
	home.has(t, append(parts, ">¥47.00<")...)
	report.has(t, append(parts, ">¥47.00<")...)
	lists := []string{Root + "/records"}
	for _, m := range regexp.MustCompile(`class="figure" href="([^"]+)">¥47.00<`).FindAllStringSubmatch(home.html+report.html, -1) {
		lists = append(lists, html.UnescapeString(m[1]))
	}
	if len(lists) != 4 {
		t.Fatalf("want links from today, the trend and the report: %q", lists)
	}
	for _, list := range lists {
		b.get(list).has(t, "Net paid <b>¥47.00<", "Paid <b>¥72.00<", "Returned <b>¥20.00<", "Recovered <b>¥5.00<")
	}
	row := regexp.MustCompile(`(?s)<th scope="row"><a href="([^"]+booked=yes)">.*?>(−?¥[\d.]+)<`)
	for _, by := range []string{"day", "month", "reason", "agent", "item", "customer"} {
		rows := row.FindAllStringSubmatch(b.get(Root+"/report?by="+by).html, -1)
		if len(rows) < 2 {
			t.Errorf("by %s, %d rows open a list", by, len(rows))
		}
		for _, m := range rows {
			b.get(html.UnescapeString(m[1])).has(t, "Net paid <b>"+m[2]+"<")
		}
	}
	if got := listed(b.get(lists[3] + "&status=REFUSED")); len(got) != 1 {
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
	s := &formSite{site: newSiteOn(t, wall, nil, nil)}
	s.must(nil, s.Shop(t.Context()))
	s.must(nil, s.Orders(t.Context(), "7001", "7002"))
	first := s.pay("7001", "10.00")
	paidAt := *s.payout(first).PaidAt
	wall.today.Store(true)
	s.pay("7002", "15.00")
	s.giveBack(first)
	b := s.session(apitest.Owner)
	for after, want := range []struct{ net, listed string }{{"¥10.00", "¥0.00"}, {"¥5.00", "¥15.00"}} {
		day := paidAt.Add(shanghai).UTC().AddDate(0, 0, after).Format(time.DateOnly)
		page := b.get(Root + "/records?from=" + day + "&to=" + day)
		page.has(t, "Net paid <b>"+want.net+"<", english("records.net.listed")+" <b>"+want.listed+"<")
		booked := b.get(attribute(readDocument(t, page).find("id", "booked"), "href"))
		booked.has(t, "Net paid <b>"+want.net+"<")
		booked.lacks(t, english("records.net.listed"))
	}
	b.get(Root+"/records?from=2020-01-01").lacks(t, english("records.net.listed"))
	b.get(Root+"/records?from=2020-01-01&status=FAILED&status=RETURNED").lacks(t, "Net paid")
}

func TestErasedCustomerIsCalledSo(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.must(nil, s.platform().PutOrder(t.Context(), "big", types.OrderFacts{State: "completed", Customer: "carl", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}))
	p := s.payout(s.pay("big", "45.00"))
	s.must(s.As(apitest.Auditor).Merchant("m1").ErasePerson(t.Context(), types.PersonRequest{PersonQuery: types.PersonQuery{Account: "carl"}, Why: "asked"}))
	b := s.session(apitest.Owner)
	for _, path := range []string{customerAddress(p.CustomerLabel), Root + "/records/" + p.PayoutNo} {
		page := b.get(path)
		page.has(t, english("records.customer.erased"))
		page.lacks(t, ">cu_")
		page.lacks(t, `id="mark"`)
	}
}

func TestRunningPeriodIsCompared(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	paidAt := s.payout(s.pay("o1", "12.30")).PaidAt.Add(shanghai).UTC()
	day := func(n int) string { return paidAt.AddDate(0, 0, n).Format(time.DateOnly) }
	b := s.as(apitest.Owner)
	// The payment was on the third day of the ten before.
	tenDays := Root + "/report?from=" + day(8) + "&to=" + day(17)
	s.setClock(paidAt.Add(-shanghai).AddDate(0, 0, 9))
	b.get(tenDays).lacks(t, english("report.previous", "value", "¥12.30"))
	s.setClock(paidAt.Add(-shanghai).AddDate(0, 0, 10))
	b.get(tenDays).has(t, english("report.previous", "value", "¥12.30"), "−100.0%", english("report.running", "n", 3, "days", 10),
		english("report.span", "from", day(-2), "to", day(0)), "from="+day(4)+"&amp;to="+day(10))

	m := s.As(apitest.Owner).Merchant("m1")
	got, err := m.Statistics(t.Context(), client.StatisticsFilter{From: day(7), To: day(13), Compare: true})
	if err != nil || got.Before.From != day(0) || got.Before.To != day(6) || len(got.Before.Groups) != 1 || len(got.Groups) != 0 {
		t.Errorf("%+v, %v", got, err)
	}
	if _, err := m.Statistics(t.Context(), client.StatisticsFilter{From: day(0), Compare: true}); err == nil {
		t.Error("a period without an end was compared")
	}
}

func TestCustomerIsRankedFoundAndMarked(t *testing.T) {
	t.Parallel()
	site, teapots, _, refused := reportSite(t)
	s := &formSite{site: site}
	s.must(nil, s.platform().PutOrder(t.Context(), "big", types.OrderFacts{State: "completed", Customer: "carl", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}))
	once, often := s.payout(s.pay("big", "45.00")).CustomerLabel, s.payout(teapots[0]).CustomerLabel
	b := s.as(apitest.Owner)
	for sort, want := range map[string]string{"net": once, "payouts": often} {
		if links := linksOf(b.get(Root+"/report?by=customer&sort="+sort), `<th scope="row">`, ""); !strings.Contains(links[0], want) {
			t.Errorf("by %s, the first row opens %s, want %s", sort, links[0], want)
		}
		top, err := s.owner().Statistics(t.Context(), client.StatisticsFilter{By: "customer", Sort: sort, Limit: 1})
		if err != nil || top.Groups[0].Group != want {
			t.Errorf("by %s: %+v, %v", sort, top.Groups, err)
		}
	}
	zone, err := time.LoadLocation("Asia/Shanghai")
	s.must(nil, err)
	day := s.payout(teapots[0]).RequestedAt.In(zone).Format(time.DateOnly)
	b.get(Root+"/report?by=customer&from="+day+"&to="+day).has(t, ">b****@example.com<")
	theirs, typed := append([]string{refused}, teapots...), strings.ToLower(strings.ReplaceAll(often, "-", ""))
	for _, path := range []string{"/search?q=" + often, "/search?q=" + typed, "/records?search=" + typed} {
		page := b.get(Root + path)
		if page.has(t, `id="mark"`); !slices.Equal(listed(page), theirs) {
			t.Errorf("%s lists %v, want %v", path, listed(page), theirs)
		}
	}
	form, err := url.Parse(attribute(readDocument(t, b.get(customerAddress(often))).find("id", "mark"), "href"))
	s.must(nil, err)
	b.act(form.Path, "mark", "number", form.Query().Get("number")).has(t, ">"+often+"<")
	b.get(customerAddress(often)).has(t, `id="marked"`)
	b.get(customerAddress(once)).lacks(t, `id="marked"`)
	s.as(apitest.Agent).get(customerAddress(often)).lacks(t, `id="mark"`)

	s.addShop("m2", "Bikes", "UTC")
	if page, err := s.As(apitest.Platform).Merchant("m2").PayoutsPage(t.Context(), client.PayoutFilter{Search: often}, client.Page{}); err != nil || len(page.Payouts) > 0 {
		t.Errorf("another merchant finds %v, %v", page.Payouts, err)
	}
}

func TestOrdersOfSomeDays(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	midnight := time.Date(2020, 3, 2, 0, 0, 0, 0, time.UTC).Add(-shanghai)
	for no, after := range map[string]time.Duration{"before": -time.Second, "first": 0, "last": 24*time.Hour - time.Second, "after": 24 * time.Hour} {
		s.must(nil, s.platform().PutOrder(t.Context(), no, types.OrderFacts{State: "completed", Total: apitest.CNY("7.00"), PlacedAt: new(midnight.Add(after))}))
	}
	b := s.session(apitest.Owner)
	page := b.get(Root + "/orders?from=2020-03-02&to=2020-03-02")
	page.has(t, "/orders/first", "/orders/last", english("orders.sales", "n", 2)+" <b>¥14.00<")
	page.lacks(t, "/orders/before")
	page.lacks(t, "/orders/after")
	b.get(Root+"/orders?from=March").hasStatus(t, 422)
}
