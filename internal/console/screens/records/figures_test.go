package records

import (
	"net/url"
	"slices"
	"strings"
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

func TestErasedCustomerIsCalledSo(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "big", types.OrderFacts{State: "completed", Customer: "carl", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}))
	p := s.Payout(s.Pay("big", "45.00"))
	s.Must(s.As(apitest.Auditor).Merchant("m1").ErasePerson(t.Context(), types.PersonRequest{PersonQuery: types.PersonQuery{Account: "carl"}, Why: "asked"}))
	b := s.Session(apitest.Owner)
	for _, path := range []string{customerAddress(p.CustomerLabel), shell.Root + "/records/" + p.PayoutNo} {
		page := b.Get(path)
		page.Has(t, consoletest.English("records.customer.erased"))
		page.Lacks(t, ">cu_")
		page.Lacks(t, `id="mark"`)
	}
}

func TestCustomerIsRankedFoundAndMarked(t *testing.T) {
	t.Parallel()
	site, teapots, _, refused := consoletest.ReportSite(t)
	s := &consoletest.FormSite{Site: site}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "big", types.OrderFacts{State: "completed", Customer: "carl", Total: apitest.CNY("300.00"), PlacedAt: new(clocktest.Now())}))
	once, often := s.Payout(s.Pay("big", "45.00")).CustomerLabel, s.Payout(teapots[0]).CustomerLabel
	b := s.BrowserAs(apitest.Owner)
	for sort, want := range map[string]string{"net": once, "payouts": often} {
		if links := consoletest.LinksOf(b.Get(shell.Root+"/report?by=customer&sort="+sort), `<th scope="row">`, ""); !strings.Contains(links[0], want) {
			t.Errorf("by %s, the first row opens %s, want %s", sort, links[0], want)
		}
		top, err := s.Owner().Statistics(t.Context(), client.StatisticsFilter{By: "customer", Sort: sort, Limit: 1})
		if err != nil || top.Groups[0].Group != want {
			t.Errorf("by %s: %+v, %v", sort, top.Groups, err)
		}
	}
	zone, err := time.LoadLocation("Asia/Shanghai")
	s.Must(nil, err)
	day := s.Payout(teapots[0]).RequestedAt.In(zone).Format(time.DateOnly)
	b.Get(shell.Root+"/report?by=customer&from="+day+"&to="+day).Has(t, ">b****@example.com<")
	theirs, typed := append([]string{refused}, teapots...), strings.ToLower(strings.ReplaceAll(often, "-", ""))
	for _, path := range []string{"/search?q=" + often, "/search?q=" + typed, "/records?search=" + typed} {
		page := b.Get(shell.Root + path)
		if page.Has(t, `id="mark"`); !slices.Equal(consoletest.Listed(page), theirs) {
			t.Errorf("%s lists %v, want %v", path, consoletest.Listed(page), theirs)
		}
	}
	form, err := url.Parse(htmlform.Attribute(consoletest.ReadDocument(t, b.Get(customerAddress(often))).Find("id", "mark"), "href"))
	s.Must(nil, err)
	b.Act(form.Path, "mark", "number", form.Query().Get("number")).Has(t, ">"+often+"<")
	b.Get(customerAddress(often)).Has(t, `id="marked"`)
	b.Get(customerAddress(once)).Lacks(t, `id="marked"`)
	s.BrowserAs(apitest.Agent).Get(customerAddress(often)).Lacks(t, `id="mark"`)

	s.AddShop("m2", "Bikes", "UTC")
	if page, err := s.As(apitest.Platform).Merchant("m2").PayoutsPage(t.Context(), client.PayoutFilter{Search: often}, client.Page{}); err != nil || len(page.Payouts) > 0 {
		t.Errorf("another merchant finds %v, %v", page.Payouts, err)
	}
}
