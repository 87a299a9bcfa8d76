package console

import (
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

// crowdedSite has more merchants than the switcher and one page of a list hold. Each has refused a request.
func crowdedSite(t *testing.T) *site {
	s := newSite(t)
	for i := range merchantsShown + 2 {
		id := fmt.Sprintf("s%02d", i)
		s.addShop(id, "Shop "+id, "Asia/Shanghai")
		q := types.PayoutRequest{Money: apitest.CNY("1.00"), Reason: "shipping", OrderNo: "o-" + id}
		if _, err := s.As(apitest.Platform).Merchant(id).RequestPayout(t.Context(), q, client.As("owner/chief")); err == nil {
			t.Fatal("a merchant without the service pays")
		}
	}
	return s
}

var (
	nextPageLink = regexp.MustCompile(`href="([^"]+)" rel="next">`)
	listedShop   = regexp.MustCompile(`Shop s\d\d`)
)

// shopsOnAllPages returns the distinct merchants that a list names, and the number of its pages.
func shopsOnAllPages(b *browser, address string) (shops, pages int) {
	var names []string
	for address != "" {
		_, content, _ := strings.Cut(b.get(address).html, "<main")
		names = append(names, listedShop.FindAllString(content, -1)...)
		pages++
		address = ""
		if next := nextPageLink.FindStringSubmatch(content); next != nil {
			address = html.UnescapeString(next[1])
		}
	}
	slices.Sort(names)
	return len(slices.Compact(names)), pages
}

func TestPlatformListsReachEveryMerchant(t *testing.T) {
	t.Parallel()
	s := crowdedSite(t)
	b := s.upToDate(apitest.Platform)
	for _, address := range []string{"/records", "/report?by=merchant", "/wallet", "/wallet?merchant=shop"} {
		if shops, pages := shopsOnAllPages(b, Root+address); shops != 52 || pages != 2 {
			t.Errorf("%s names %d merchants on %d pages, want 52 on 2", address, shops, pages)
		}
	}
	b.get(Root+"/records").has(t, `action="/console/exports"`, `href="/console/exports?currency=CNY"`)
	file := b.post(Root+"/exports", "key", "k1", "what", "payouts", "format", "csv", "currency", "CNY", "least", "0.50")
	if rows := strings.Count(file.html, "o-s"); rows != 52 {
		t.Errorf("the export has %d rows, want 52:\n%s", rows, file.html)
	}
	files := linksOf(b.get(Root+"/exports"), `<th scope="row">`, "")
	if len(files) != 1 || b.get(files[0]).html != file.html {
		t.Errorf("the list of exports links to %v", files)
	}

	dollars := types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "USD", Policy: "builtin-USD"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138001"},
	}
	if _, err := s.As(apitest.Platform).Merchant("the-last").Put(t.Context(), dollars); err != nil {
		t.Fatal(err)
	}
	b = s.upToDate(apitest.Platform)
	for _, address := range []string{"/records", "/report", "/records?currency=CNY", "/report?currency=CNY"} {
		b.get(Root+address).has(t, english("report.all", "currency", "CNY"), english("report.all", "currency", "USD"))
	}
}

func TestOwningAdministratorStaysWithAllMerchants(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.addShop("m2", "Tea", "Asia/Shanghai")
	s.addLogins("wang", "wang")
	b := s.browser()
	b.post(Root+"/login", "name", "wang", "password", testPassword)
	b.post(Root+rolesPath, "key", "k1", "do", "switch", "as", roleValue(types.Membership{Role: "owner", Account: "boss", Merchant: "m1"}))
	if page := b.get(Root + "/records"); strings.Contains(page.html, `name="currency"`) {
		t.Error("without a choice, the page is not about their own shop")
	}
	b.get(Root+"/records?currency=CNY").has(t, `name="currency"`)
}
