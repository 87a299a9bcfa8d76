package records

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// railID is the provider's reference of a paid payout.
func railID(s *consoletest.Site, no string) string {
	s.T.Helper()
	history, err := s.As(apitest.Owner).Merchant("m1").PayoutEvents(s.T.Context(), no)
	if err != nil {
		s.T.Fatal(err)
	}
	for _, e := range history.Events {
		if event, _ := domain.Decode(e.Type, e.Version, e.Data); e.Type == "PayoutPaid" {
			return event.(domain.PayoutPaid).RailID
		}
	}
	s.T.Fatalf("%s is not paid", no)
	return ""
}

// The search box and the API, which the CLI's --search calls, find the same payouts.
func TestSearch(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	first, second := s.Pay("o1", "12.30"), s.Pay("o2", "4.00")
	link := regexp.MustCompile(`class="no"><a href="/console/records/([A-Z0-9]+)`)
	agent, platform := s.BrowserAs(apitest.Agent), s.BrowserAs(apitest.Platform)
	for query, want := range map[string]string{"o1": first, " BUYER-o2 ": second, railID(s, second): second, "o": "", `"<b>' OR 1=1`: ""} {
		for _, b := range []*consoletest.Browser{agent, platform} {
			page, got := b.Get("/console/search?q="+url.QueryEscape(query)), ""
			for _, m := range link.FindAllStringSubmatch(page.HTML, -1) {
				got += m[1]
			}
			if got != want || page.Status != 200 || b == platform && want != "" && !strings.Contains(page.HTML, want+"?merchant=m1") {
				t.Errorf("%q finds %q with status %d, want %q", query, got, page.Status, want)
			}
		}
		found, err := s.As(apitest.Platform).AllMerchants().PayoutsPage(t.Context(), client.PayoutFilter{Search: query}, client.Page{})
		got := ""
		for _, p := range found.Payouts {
			got += p.PayoutNo
		}
		if err != nil || got != want {
			t.Errorf("the API finds %q for %q, want %q: %v", got, query, want, err)
		}
	}
	agent.Get("/console/search?q=buyer-o3").Has(t, `href="/console/orders/o3"`) // it has no payout
	platform.Get("/console/search?q=o3").Has(t, `href="/console/orders/o3?merchant=m1"`)
	if page := platform.Get("/console/search?q=" + strings.ToLower(first)); page.At != "/console/records/"+first+"?merchant=m1" {
		t.Errorf("a payout number leads to %s", page.At)
	}
	if got := consoletest.FieldErrorOf(t, agent.Get("/console/search?q="+strings.Repeat("9", maxQuery+1)), "q"); got == "" {
		t.Error("a query that is too long has no error")
	}
}

func TestSearchByTrackingNumberListsThePayouts(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	order := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("80.00"), TrackingNumbers: &[]string{"773100000001"}}
	s.Must(nil, s.Platform().PutOrder(t.Context(), "2026120100458812", order))
	no := s.Pay("2026120100458812", "4.00")
	for _, query := range []string{"773100000001", "458812"} {
		for _, b := range []*consoletest.Browser{s.UpToDate(apitest.Agent), s.UpToDate(apitest.Platform)} {
			b.Get(shell.Root+"/search?q="+query).Has(t, `id="payouts"`, shell.PayoutAddress(no))
		}
	}
}
