package report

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
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// crowdedSite has more merchants than the switcher and one page of a list hold. Each has refused a request.
func crowdedSite(t *testing.T) *consoletest.Site {
	s := consoletest.NewSite(t)
	for i := range shell.MerchantsShown + 2 {
		id := fmt.Sprintf("s%02d", i)
		s.AddShop(id, "Shop "+id, "Asia/Shanghai")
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
func shopsOnAllPages(b *consoletest.Browser, address string) (shops, pages int) {
	var names []string
	for address != "" {
		_, content, _ := strings.Cut(b.Get(address).HTML, "<main")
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
	b := s.UpToDate(apitest.Platform)
	for _, address := range []string{"/records", "/report?by=merchant", "/wallet", "/wallet?merchant=shop"} {
		if shops, pages := shopsOnAllPages(b, shell.Root+address); shops != 52 || pages != 2 {
			t.Errorf("%s names %d merchants on %d pages, want 52 on 2", address, shops, pages)
		}
	}
	b.Get(shell.Root+"/records").Has(t, `action="/console/exports"`, `href="/console/exports?currency=CNY"`)
	file := b.Post(shell.Root+"/exports", "key", "k1", "what", "payouts", "format", "csv", "currency", "CNY", "least", "0.50")
	if rows := strings.Count(file.HTML, "o-s"); rows != 52 {
		t.Errorf("the export has %d rows, want 52:\n%s", rows, file.HTML)
	}
	files := consoletest.LinksOf(b.Get(shell.Root+"/exports"), `<th scope="row">`, "")
	if len(files) != 1 || b.Get(files[0]).HTML != file.HTML {
		t.Errorf("the list of exports links to %v", files)
	}

	dollars := types.MerchantPut{
		Profile: types.MerchantProfile{Zone: "UTC", Currency: "USD", Policy: "builtin-USD"}, Owner: &types.Operator{ID: "chief", Phone: "+8613800138001"},
	}
	if _, err := s.As(apitest.Platform).Merchant("the-last").Put(t.Context(), dollars); err != nil {
		t.Fatal(err)
	}
	b = s.UpToDate(apitest.Platform)
	for _, address := range []string{"/records", "/report", "/records?currency=CNY", "/report?currency=CNY"} {
		b.Get(shell.Root+address).Has(t, consoletest.English("report.all", "currency", "CNY"), consoletest.English("report.all", "currency", "USD"))
	}
}

func TestOwningAdministratorStaysWithAllMerchants(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.AddShop("m2", "Tea", "Asia/Shanghai")
	s.AddLogins("wang", "wang")
	b := s.Browser()
	b.Post(shell.Root+"/login", "name", "wang", "password", consoletest.TestPassword)
	b.Post(shell.Root+shell.RolesPath, "key", "k1", "do", "switch", "as", shell.RoleValue(types.Membership{Role: "owner", Account: "boss", Merchant: "m1"}))
	if page := b.Get(shell.Root + "/records"); strings.Contains(page.HTML, `name="currency"`) {
		t.Error("without a choice, the page is not about their own shop")
	}
	b.Get(shell.Root+"/records?currency=CNY").Has(t, `name="currency"`)
}
