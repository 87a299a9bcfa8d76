package report

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestReportLeadsToItsPayouts(t *testing.T) {
	t.Parallel()
	s, teapots, other, refused := consoletest.ReportSite(t)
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
				got = append(got, consoletest.Listed(b.Get(link)))
			}
			if !slices.EqualFunc(got, want, slices.Equal) {
				t.Errorf("as %s, %q list %v, want %v", as, links, got, want)
			}
		}
		for by, rows := range map[string][][]string{
			"month": {paid, paid}, "agent": {paid, paid}, "reason": {paid, {refused}, paid},
			"item": {teapots, {other}, paid}, "customer": {teapots, {other}, paid}, "rule": {{refused}, {refused}},
		} {
			expect(consoletest.LinksOf(b.Get(shell.Root+"/report?currency=CNY&by="+by), `<th scope="row">`, ""), rows...)
		}
		page := b.Get(shell.Root + "/report?currency=CNY&by=item")
		page.Has(t, ">¥24.00<", ">2.00%<", ">25.0%<", "&lt;b&gt;", consoletest.English("report.without.item"))
		expect(consoletest.LinksOf(page, "", ` tabindex="-1"><rect`), paid)
		expect(consoletest.LinksOf(page, "<td>", ""), []string{refused}, []string{refused})
	}
	s.BrowserAs(apitest.Platform).Get(shell.Root+"/report?currency=USD").Has(t, consoletest.English("report.empty"))
}

func TestItemsAndLabelsUntilErasure(t *testing.T) {
	t.Parallel()
	s, teapots, _, _ := consoletest.ReportSite(t)
	ctx, b, m := t.Context(), s.BrowserAs(apitest.Owner), s.As(apitest.Owner).Merchant("m1")
	p, err := m.Payout(ctx, teapots[0])
	if err != nil || len(p.CustomerLabel) != 9 {
		t.Fatalf("%+v, %v", p, err)
	}
	const cell = `"'=1+1 <b>""茶壶""</b> & lid, 50%"`
	b.Get(shell.Root+"/report?by=item&format=csv").Has(t, cell+`,"CNY",22.00,2,1,999.00`)
	file := b.Post(shell.Root+"/exports", "what", "payouts", "format", "csv", "item", consoletest.Teapot, "booked", "yes", "from", "2020-01-01").HTML
	if strings.Count(file, cell+`,"`+p.CustomerLabel+`"`) != 2 || strings.Count(file, "\n") != 3 {
		t.Errorf("the export of an item: %s", file)
	}
	b.Get(shell.Root+"/records").Has(t, "&lt;b&gt;", p.CustomerLabel)
	pay := s.BrowserAs(apitest.Agent).Get(shell.Root + "/pay?order=t3")
	pay.Has(t, consoletest.English("records.compensated", "n", 2, "money", "¥22.00"))
	if links := consoletest.LinksOf(pay, `id="compensated">`, ""); len(links) != 1 || !slices.Equal(consoletest.Listed(b.Get(links[0])), teapots) {
		t.Errorf("Pay links to %q", links)
	}
	if strings.Contains(b.Get(shell.Root+"/pay?order=o2").HTML, `id="compensated"`) {
		t.Error("Pay counts other customers' payouts")
	}

	if _, err := s.As(apitest.Auditor).Merchant("m1").ErasePerson(ctx, types.PersonRequest{PersonQuery: types.PersonQuery{Account: "bea@example.com"}, Why: "asked"}); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"/report?by=item", "/records", "/orders", "/orders/t1"} {
		if page := b.Get(shell.Root + path); page.Status != 200 || strings.Contains(page.HTML, "茶壶") {
			t.Errorf("%s after the erasure: %d %s", path, page.Status, page.HTML)
		}
	}
	b.Get(shell.Root+"/report?by=item&format=csv").Has(t, `"`+consoletest.English("report.without.item")+`","CNY",24.00,3,1,999.00`)
	b.Get(shell.Root+"/report?by=customer&format=csv").Has(t, p.CustomerLabel+`","CNY",22.00,2,`)
}

func TestReportFollowsPermissions(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Refuse("o1")
	agent := s.BrowserAs(apitest.Agent)
	for _, step := range []struct {
		granted []string
		status  int
	}{{[]string{"view"}, 200}, {[]string{}, 403}} {
		if _, err := s.As(apitest.Owner).Merchant("m1").GrantPermissions(t.Context(), "amy", step.granted); err != nil {
			t.Fatal(err)
		}
		if got := agent.Get(shell.Root + "/report?by=customer&format=csv"); got.Status != step.status || got.Header.Get("Content-Disposition") != "" {
			t.Errorf("with %s: %d, %v", step.granted, got.Status, got.Header)
		}
	}
}

func TestReportPeriods(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.Pay("o1", "12.30")
	b := s.BrowserAs(apitest.Owner)
	for query, before := range map[string]string{
		"from=2024-03-01&to=2024-03-31": "month=2024-02", "from=2024-03-01&to=2024-05-31": "from=2023-12-01&to=2024-02-29", "from=2024-03-02&to=2024-03-04": "from=2024-02-28&to=2024-03-01",
	} {
		if got := consoletest.LinksOf(b.Get(shell.Root+"/report?"+query), "", ` rel="prev"`); len(got) != 1 || !strings.HasSuffix(got[0], before) {
			t.Errorf("before %s comes %q", query, got)
		}
	}
	for _, query := range []string{"from=2024-03-02&to=2024-03-01", "from=2024-02-30", "from=0001-01-01&to=9999-12-31"} {
		if got := b.Get(shell.Root + "/report?" + query); got.Status != 422 {
			t.Errorf("%s: %d", query, got.Status)
		}
	}
	b.Get(shell.Root+"/report?month="+consoletest.MonthOf(clocktest.Now().AddDate(0, 1, 0))).Has(t, consoletest.English("report.previous", "value", "¥12.30"), `<rect class="past"`, consoletest.English("report.sales.unknown"))
	if got := b.Get(shell.Root + "/report?from=2024-03-02&to=2024-03-01"); !strings.Contains(got.HTML, `value="2024-03-02"`) {
		t.Error("the form lost the invalid dates")
	}
	s.AddShop("m2", "Second shop", "Asia/Shanghai")
	s.BrowserAs(apitest.Platform).Get(shell.Root+"/report?merchant=&currency=CNY&month="+consoletest.MonthOf(clocktest.Now().AddDate(0, 3, 0))).
		Has(t, `id="latest"`, "currency=CNY&amp;month="+consoletest.MonthOf(clocktest.Now()))
	today := clocktest.Now().Add(consoletest.Shanghai).UTC().Format(time.DateOnly)
	for _, what := range []string{"payouts", "wallet", "quota", "journal", "trial-balance"} {
		b.Post(shell.Root+"/exports", "what", what, "format", "csv", "from", today, "to", today).Has(t, "12.30")
	}
}
