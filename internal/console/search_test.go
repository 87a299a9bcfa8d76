package console

import (
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// railID is the provider's reference of a paid payout.
func railID(s *site, no string) string {
	s.t.Helper()
	history, err := s.As(apitest.Owner).Merchant("m1").PayoutEvents(s.t.Context(), no)
	if err != nil {
		s.t.Fatal(err)
	}
	for _, e := range history.Events {
		if event, _ := domain.Decode(e.Type, e.Version, e.Data); e.Type == "PayoutPaid" {
			return event.(domain.PayoutPaid).RailID
		}
	}
	s.t.Fatalf("%s is not paid", no)
	return ""
}

// The search box and the API, which the CLI's --search calls, find the same payouts.
func TestSearch(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	first, second := s.pay("o1", "12.30"), s.pay("o2", "4.00")
	link := regexp.MustCompile(`class="no"><a href="/console/records/([A-Z0-9]+)`)
	agent, platform := s.as(apitest.Agent), s.as(apitest.Platform)
	for query, want := range map[string]string{"o1": first, " BUYER-o2 ": second, railID(s, second): second, "o": "", `"<b>' OR 1=1`: ""} {
		for _, b := range []*browser{agent, platform} {
			page, got := b.get("/console/search?q="+url.QueryEscape(query)), ""
			for _, m := range link.FindAllStringSubmatch(page.html, -1) {
				got += m[1]
			}
			if got != want || page.status != 200 || b == platform && want != "" && !strings.Contains(page.html, want+"?merchant=m1") {
				t.Errorf("%q finds %q with status %d, want %q", query, got, page.status, want)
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
	agent.get("/console/search?q=buyer-o3").has(t, `href="/console/orders/o3"`) // it has no payout
	platform.get("/console/search?q=o3").has(t, `href="/console/orders/o3?merchant=m1"`)
	if page := platform.get("/console/search?q=" + strings.ToLower(first)); page.at != "/console/records/"+first+"?merchant=m1" {
		t.Errorf("a payout number leads to %s", page.at)
	}
	if got := fieldErrorOf(t, agent.get("/console/search?q="+strings.Repeat("9", maxQuery+1)), "q"); got == "" {
		t.Error("a query that is too long has no error")
	}
}

func TestSearchByTrackingNumberListsThePayouts(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	order := types.OrderFacts{State: "completed", Customer: "lily", Total: apitest.CNY("80.00"), TrackingNumbers: &[]string{"773100000001"}}
	s.must(nil, s.platform().PutOrder(t.Context(), "2026120100458812", order))
	no := s.pay("2026120100458812", "4.00")
	for _, query := range []string{"773100000001", "458812"} {
		for _, b := range []*browser{s.upToDate(apitest.Agent), s.upToDate(apitest.Platform)} {
			b.get(Root+"/search?q="+query).has(t, `id="payouts"`, payoutAddress(no))
		}
	}
}
