package console

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

const Teapot = `=1+1 <b>"茶壶"</b> & lid, 50%` // An item whose name needs escaping everywhere.

// ReportSite has paid Bea for two teapots and somebody else for an order without an item, and has
// refused a request for a teapot.
func ReportSite(t *testing.T) (s *Site, teapots []string, other, refused string) {
	s = NewSite(t)
	placed := clocktest.Now().Add(-time.Hour)
	for _, no := range []string{"t1", "t2", "t3"} {
		facts := types.OrderFacts{State: "completed", Customer: "bea@example.com", Item: Teapot, Total: apitest.CNY("100.00"), PlacedAt: &placed}
		if err := s.As(apitest.Platform).Merchant("m1").PutOrder(t.Context(), no, facts); err != nil {
			t.Fatal(err)
		}
	}
	first := s.Pay("t1", "10.00")
	return s, []string{s.Pay("t2", "12.00"), first}, s.Pay("o1", "2.00"), s.Refuse("t3")
}

// LinksOf returns the addresses of the links that stand between two patterns.
func LinksOf(page Shown, before, after string) (all []string) {
	for _, m := range regexp.MustCompile(before+`<a href="([^"]+)"`+after).FindAllStringSubmatch(page.HTML, -1) {
		all = append(all, html.UnescapeString(m[1]))
	}
	return all
}

func TestReportLeadsToItsPayouts(t *testing.T) {
	t.Parallel()
	s, teapots, other, refused := ReportSite(t)
	dollars := types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "USD", Policy: "builtin-USD"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138001"},
	}
	if _, err := s.As(apitest.Platform).Merchant("m2").Put(t.Context(), dollars); err != nil {
		t.Fatal(err)
	}
	paid := append([]string{other}, teapots...)
	for _, as := range []client.Token{apitest.Owner, apitest.Platform} { // of one merchant, and of all
		b := s.BrowserAs(as)
		expect := func(links []string, want ...[]string) {
			t.Helper()
			var got [][]string
			for _, link := range links {
				got = append(got, Listed(b.Get(link)))
			}
			if !slices.EqualFunc(got, want, slices.Equal) {
				t.Errorf("as %s, %q list %v, want %v", as, links, got, want)
			}
		}
		for by, rows := range map[string][][]string{
			"month": {paid, paid}, "agent": {paid, paid}, "reason": {paid, {refused}, paid},
			"item": {teapots, {other}, paid}, "customer": {teapots, {other}, paid}, "rule": {{refused}, {refused}},
		} {
			expect(LinksOf(b.Get(Root+"/report?currency=CNY&by="+by), `<th scope="row">`, ""), rows...)
		}
		page := b.Get(Root + "/report?currency=CNY&by=item")
		page.Has(t, ">¥24.00<", ">2.00%<", ">25.0%<", "&lt;b&gt;", English("report.without.item"))
		expect(LinksOf(page, "", ` tabindex="-1"><rect`), paid)
		expect(LinksOf(page, "<td>", ""), []string{refused}, []string{refused})
	}
	s.BrowserAs(apitest.Platform).Get(Root+"/report?currency=USD").Has(t, English("report.empty"))
}

func TestItemsAndLabelsUntilErasure(t *testing.T) {
	t.Parallel()
	s, teapots, _, _ := ReportSite(t)
	ctx, b, m := t.Context(), s.BrowserAs(apitest.Owner), s.As(apitest.Owner).Merchant("m1")
	p, err := m.Payout(ctx, teapots[0])
	if err != nil || len(p.CustomerLabel) != 9 {
		t.Fatalf("%+v, %v", p, err)
	}
	const cell = `"'=1+1 <b>""茶壶""</b> & lid, 50%"`
	b.Get(Root+"/report?by=item&format=csv").Has(t, cell+`,"CNY",22.00,2,1,999.00`)
	file := b.Post(Root+"/exports", "what", "payouts", "format", "csv", "item", Teapot, "booked", "yes", "from", "2020-01-01").HTML
	if strings.Count(file, cell+`,"`+p.CustomerLabel+`"`) != 2 || strings.Count(file, "\n") != 3 {
		t.Errorf("the export of an item: %s", file)
	}
	b.Get(Root+"/records").Has(t, "&lt;b&gt;", p.CustomerLabel)
	pay := s.BrowserAs(apitest.Agent).Get(Root + "/pay?order=t3")
	pay.Has(t, English("records.compensated", "n", 2, "money", "¥22.00"))
	if links := LinksOf(pay, `id="compensated">`, ""); len(links) != 1 || !slices.Equal(Listed(b.Get(links[0])), teapots) {
		t.Errorf("Pay links to %q", links)
	}
	if strings.Contains(b.Get(Root+"/pay?order=o2").HTML, `id="compensated"`) {
		t.Error("Pay counts other customers' payouts")
	}

	if _, err := s.As(apitest.Auditor).Merchant("m1").ErasePerson(ctx, types.PersonRequest{PersonQuery: types.PersonQuery{Account: "bea@example.com"}, Why: "asked"}); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"/report?by=item", "/records", "/orders", "/orders/t1"} {
		if page := b.Get(Root + path); page.Status != 200 || strings.Contains(page.HTML, "茶壶") {
			t.Errorf("%s after the erasure: %d %s", path, page.Status, page.HTML)
		}
	}
	b.Get(Root+"/report?by=item&format=csv").Has(t, `"`+English("report.without.item")+`","CNY",24.00,3,1,999.00`)
	b.Get(Root+"/report?by=customer&format=csv").Has(t, p.CustomerLabel+`","CNY",22.00,2,`)
}

func TestReportFollowsPermissions(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	s.Refuse("o1")
	agent := s.BrowserAs(apitest.Agent)
	for _, step := range []struct {
		granted []string
		status  int
	}{{[]string{"view"}, 200}, {[]string{}, 403}} {
		if _, err := s.As(apitest.Owner).Merchant("m1").GrantPermissions(t.Context(), "amy", step.granted); err != nil {
			t.Fatal(err)
		}
		if got := agent.Get(Root + "/report?by=customer&format=csv"); got.Status != step.status || got.Header.Get("Content-Disposition") != "" {
			t.Errorf("with %s: %d, %v", step.granted, got.Status, got.Header)
		}
	}
}

func TestReportPeriods(t *testing.T) {
	t.Parallel()
	s := NewSite(t)
	s.Pay("o1", "12.30")
	b := s.BrowserAs(apitest.Owner)
	for query, before := range map[string]string{
		"from=2024-03-01&to=2024-03-31": "month=2024-02", "from=2024-03-01&to=2024-05-31": "from=2023-12-01&to=2024-02-29", "from=2024-03-02&to=2024-03-04": "from=2024-02-28&to=2024-03-01",
	} {
		if got := LinksOf(b.Get(Root+"/report?"+query), "", ` rel="prev"`); len(got) != 1 || !strings.HasSuffix(got[0], before) {
			t.Errorf("before %s comes %q", query, got)
		}
	}
	for _, query := range []string{"from=2024-03-02&to=2024-03-01", "from=2024-02-30", "from=0001-01-01&to=9999-12-31"} {
		if got := b.Get(Root + "/report?" + query); got.Status != 422 {
			t.Errorf("%s: %d", query, got.Status)
		}
	}
	b.Get(Root+"/report?month="+MonthOf(clocktest.Now().AddDate(0, 1, 0))).Has(t, English("report.previous", "value", "¥12.30"), `<rect class="past"`, English("report.sales.unknown"))
	if got := b.Get(Root + "/report?from=2024-03-02&to=2024-03-01"); !strings.Contains(got.HTML, `value="2024-03-02"`) {
		t.Error("the form lost the invalid dates")
	}
	s.AddShop("m2", "Second shop", "Asia/Shanghai")
	s.BrowserAs(apitest.Platform).Get(Root+"/report?merchant=&currency=CNY&month="+MonthOf(clocktest.Now().AddDate(0, 3, 0))).
		Has(t, `id="latest"`, "currency=CNY&amp;month="+MonthOf(clocktest.Now()))
	today := clocktest.Now().Add(Shanghai).UTC().Format(time.DateOnly)
	for _, what := range []string{"payouts", "wallet", "quota", "journal", "trial-balance"} {
		b.Post(Root+"/exports", "what", what, "format", "csv", "from", today, "to", today).Has(t, "12.30")
	}
}
