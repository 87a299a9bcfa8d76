package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// menuOf lists the paths in a page's menu; the current one has a star.
func menuOf(t *testing.T, page consoletest.Shown) string {
	t.Helper()
	var paths []string
	for n := range consoletest.ReadDocument(t, page).Find("id", "menu").Descendants() {
		if path, _, _ := strings.Cut(strings.TrimPrefix(htmlform.Attribute(n, "href"), shell.Root+"/"), "?"); path != "" {
			if consoletest.HasAttribute(n, "aria-current") {
				path += "*"
			}
			paths = append(paths, path)
		}
	}
	return strings.Join(paths, " ")
}

func TestMenus(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	check := func(as client.Token, path, want string) {
		t.Helper()
		if got := menuOf(t, s.UpToDate(as).Get(shell.Root+path)); got != want {
			t.Errorf("%s at %s has the menu %q, want %q", as, path, got, want)
		}
	}
	check(apitest.Agent, "", "pay* records todo")
	check(apitest.Owner, "/todo", "home todo* pay orders records report wallet settings")
	check(apitest.Owner, "/team/amy", "home todo pay orders records report wallet settings*")
	check(apitest.Owner, "/more", "home todo pay orders records report wallet settings*")
	check(apitest.Finance, "/report", "home todo orders records report* wallet settings")
	s.AddShop("m2", "Bikes", "UTC")
	check(apitest.Platform, "/platform/merchants/m2", "home todo platform* orders records report wallet settings")
	check(apitest.Auditor, "/platform/health", "home platform/queues platform orders records report wallet settings*")
}

// Whichever role the session is in, each page and command uses the one that it needs.
func TestOneShopNeedsNoRoleSwitch(t *testing.T) {
	t.Parallel()
	s, ctx := &consoletest.FormSite{Site: consoletest.NewSite(t)}, t.Context()
	s.AddAdministrator()
	admin := s.As(s.Sessions[0])
	s.Must(admin.Merchant("m1").AssumeOwnership(ctx))
	owner, err := admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.Must(nil, err)
	for _, token := range []client.Token{s.Sessions[0], client.Token(owner.Token)} {
		b := s.Session(token)
		for _, path := range []string{"/pay?order=o1", "/limits", "/service", "/platform/people", "/upload/statement", "/roles"} {
			if page := b.Get(shell.Root + path); page.Status != http.StatusOK || strings.Contains(page.HTML, consoletest.English("roles.switch")) || !strings.Contains(page.HTML, "<span>wang<") {
				t.Errorf("%s: status %d: %s", path, page.Status, page.HTML)
			}
		}
		b.Confirmed(b.Post(shell.Root+"/wallet", "key", client.NewKey(), "do", "credit", "amount", "5", "reference", client.NewKey()))
		b.Post(shell.Root+"/team", "key", client.NewKey(), "do", "exempt", "upto", "7").Has(t, `class="saved"`)
	}
	if m, err := s.Owner().Get(ctx); err != nil || m.Available != apitest.CNY("1010.00") {
		t.Errorf("after two top-ups the wallet has %v, %v", m.Available, err)
	}
	own := s.Ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o1"})
	b := s.Session(client.Token(owner.Token))
	approve := func() consoletest.Shown {
		return b.Confirmed(b.Post(shell.Root+"/records/"+own.PayoutNo, "key", client.NewKey(), "do", "approve", "payout", own.PayoutNo))
	}
	approve().Has(t, "requires a second person") // although a token sent the request, and not this login
	policy := s.LatestPolicy()
	policy.OwnerSelfApproval = domain.SelfApprovalSole
	s.Publish(func(p *domain.Policy) { *p = policy })
	approve()
	s.AwaitStatus(own.PayoutNo, "AWAITING_SMS")

	s.AddShop("m2", "Bikes", "UTC")
	for _, token := range []client.Token{s.Sessions[0], client.Token(owner.Token)} {
		b := s.Session(token)
		b.Get(shell.Root+"/pay?order=o2").Has(t, `name="amount"`, `href="/console/home?merchant=m2"`)
		b.Get(shell.Root+"/orders?merchant=m2").Has(t, `href="/console/pay?merchant=m1"`)
		b.Get(shell.Root+"/home?merchant=").Lacks(t, consoletest.English("roles.switch"))
		b.Get(shell.Root+"/pay?merchant=m2").HasStatus(t, http.StatusForbidden) // somebody else's shop
	}
	b.Expect(b.Confirmed(b.Act(shell.PlatformPath, "register", "id", "m3", "owner", "owner", "phone", "13800138333", "zone", "Asia/Shanghai", "currency", "CNY", "policy", "standard", "own", "yes")),
		shell.Root+"/service?merchant=m3", `href="/console/pay?merchant=m3"`)
}

// What one tab shows has no effect on where another tab's links and forms lead.
func TestMerchantIsInTheURL(t *testing.T) {
	t.Parallel()
	s := consoletest.NewSite(t)
	s.AddShop("m2", "Bikes", "UTC")
	b := s.UpToDate(apitest.Platform)
	page := b.Get(shell.Root + "/orders?merchant=m1")
	page.Has(t, `href="/console/upload/orders?merchant=m1"`, `<a href="/console/orders?merchant=m2">Bikes</a>`, `<input type="hidden" name="merchant" value="m1">`)
	for n := range consoletest.ReadDocument(t, page).Root.Descendants() {
		if n.Data == "a" && strings.HasPrefix(htmlform.Attribute(n, "href"), shell.Root) && !strings.Contains(htmlform.Attribute(n, "href"), "merchant=") {
			t.Errorf("%s names no merchant", htmlform.Attribute(n, "href"))
		}
	}
	b.Get(shell.Root+"/orders?q=o1").Has(t, consoletest.English("choose.title"), `href="/console/orders?q=o1&amp;merchant=m2"`)
	if saved := b.Confirmed(b.Post(shell.Root+"/wallet", "merchant", "m2", "key", "k1", "do", "credit", "amount", "5", "reference", "r1")); saved.At != shell.Root+"/wallet?merchant=m2" {
		t.Errorf("a top-up for m2 leads to %s", saved.At)
	}
}

func TestPhoneHasFiveTabsAndSettingsSevenEntries(t *testing.T) {
	t.Parallel()
	s := &consoletest.FormSite{Site: consoletest.NewSite(t)}
	s.AddAdministrator()
	s.Must(s.As(s.Sessions[0]).Merchant("m1").AssumeOwnership(t.Context()))
	b := s.Session(s.Sessions[0])
	document := consoletest.ReadDocument(t, b.Get(shell.Root+shell.SettingsPath))
	links := func(id string) (paths []string) {
		for n := range document.Find("id", id).Descendants() {
			if n.Data == "a" && htmlform.Attribute(n.Parent, "class") != "desk" {
				paths = append(paths, strings.TrimPrefix(htmlform.Attribute(n, "href"), shell.Root+"/"))
			}
		}
		return paths
	}
	for id, want := range map[string]string{
		"menu":     "home todo pay records settings",
		"more":     "orders report wallet",
		"settings": "team limits service platform/connections platform/health account",
	} {
		if got := strings.Join(links(id), " "); got != want {
			t.Errorf("%s links to %q, want %q", id, got, want)
		}
	}
}
