package console

import (
	"net/http"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
)

func (s *site) addShop(id, name, zone string) {
	s.t.Helper()
	if _, err := s.As(apitest.Platform).Merchant(id).Put(s.t.Context(), types.MerchantPut{
		Profile: types.MerchantProfile{Name: name, Mode: "POP-SOP", SelfAfterSales: true, WalletOpen: true, Zone: zone, Currency: "CNY", Policy: "standard"},
		Owner:   &types.Operator{ID: "chief", Phone: "+8613800138222"},
	}); err != nil {
		s.t.Fatal(err)
	}
}

// menuOf lists the paths in a page's menu; the current one has a star.
func menuOf(t *testing.T, page shown) string {
	t.Helper()
	var paths []string
	for n := range readDocument(t, page).find("id", "menu").Descendants() {
		if path, _, _ := strings.Cut(strings.TrimPrefix(attribute(n, "href"), Root+"/"), "?"); path != "" {
			if hasAttribute(n, "aria-current") {
				path += "*"
			}
			paths = append(paths, path)
		}
	}
	return strings.Join(paths, " ")
}

func TestMenus(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	check := func(as client.Token, path, want string) {
		t.Helper()
		if got := menuOf(t, s.upToDate(as).get(Root+path)); got != want {
			t.Errorf("%s at %s has the menu %q, want %q", as, path, got, want)
		}
	}
	check(apitest.Agent, "", "pay* records todo")
	check(apitest.Owner, "/todo", "home todo* pay orders records report wallet settings")
	check(apitest.Owner, "/team/amy", "home todo pay orders records report wallet settings*")
	check(apitest.Owner, "/more", "home todo pay orders records report wallet settings*")
	check(apitest.Finance, "/report", "home todo orders records report* wallet settings")
	s.addShop("m2", "Bikes", "UTC")
	check(apitest.Platform, "/platform/merchants/m2", "home todo platform* orders records report wallet settings")
	check(apitest.Auditor, "/platform/health", "home platform/queues platform orders records report wallet settings*")
}

// Whichever role the session is in, each page and command uses the one that it needs.
func TestOneShopNeedsNoRoleSwitch(t *testing.T) {
	t.Parallel()
	s, ctx := &formSite{site: newSite(t)}, t.Context()
	s.addAdministrator()
	admin := s.As(s.sessions[0])
	s.must(admin.Merchant("m1").AssumeOwnership(ctx))
	owner, err := admin.SwitchRole(ctx, types.RoleSwitch{Role: "owner", Merchant: "m1"})
	s.must(nil, err)
	for _, token := range []client.Token{s.sessions[0], client.Token(owner.Token)} {
		b := s.session(token)
		for _, path := range []string{"/pay?order=o1", "/limits", "/service", "/platform/people", "/upload/statement", "/roles"} {
			if page := b.get(Root + path); page.status != http.StatusOK || strings.Contains(page.html, english("roles.switch")) || !strings.Contains(page.html, "<span>wang<") {
				t.Errorf("%s: status %d: %s", path, page.status, page.html)
			}
		}
		b.confirmed(b.post(Root+"/wallet", "key", client.NewKey(), "do", "credit", "amount", "5", "reference", client.NewKey()))
		b.post(Root+"/team", "key", client.NewKey(), "do", "exempt", "upto", "7").has(t, `class="saved"`)
	}
	if m, err := s.owner().Get(ctx); err != nil || m.Available != apitest.CNY("1010.00") {
		t.Errorf("after two top-ups the wallet has %v, %v", m.Available, err)
	}
	own := s.ask(apitest.Owner, types.PayoutRequest{Money: apitest.CNY("150.00"), Reason: "quality", OrderNo: "o1"})
	b := s.session(client.Token(owner.Token))
	approve := func() shown {
		return b.confirmed(b.post(Root+"/records/"+own.PayoutNo, "key", client.NewKey(), "do", "approve", "payout", own.PayoutNo))
	}
	approve().has(t, "requires a second person") // although a token sent the request, and not this login
	policy := s.latestPolicy()
	policy.OwnerSelfApproval = domain.SelfApprovalSole
	s.publish(func(p *domain.Policy) { *p = policy })
	approve()
	s.awaitStatus(own.PayoutNo, "AWAITING_SMS")

	s.addShop("m2", "Bikes", "UTC")
	for _, token := range []client.Token{s.sessions[0], client.Token(owner.Token)} {
		b := s.session(token)
		b.get(Root+"/pay?order=o2").has(t, `name="amount"`, `href="/console/home?merchant=m2"`)
		b.get(Root+"/orders?merchant=m2").has(t, `href="/console/pay?merchant=m1"`)
		b.get(Root+"/home?merchant=").lacks(t, english("roles.switch"))
		b.get(Root+"/pay?merchant=m2").hasStatus(t, http.StatusForbidden) // somebody else's shop
	}
	b.expect(b.confirmed(b.act(platformPath, "register", "id", "m3", "owner", "owner", "phone", "13800138333", "zone", "Asia/Shanghai", "currency", "CNY", "policy", "standard", "own", "yes")),
		Root+"/service?merchant=m3", `href="/console/pay?merchant=m3"`)
}

// What one tab shows has no effect on where another tab's links and forms lead.
func TestMerchantIsInTheURL(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.addShop("m2", "Bikes", "UTC")
	b := s.upToDate(apitest.Platform)
	page := b.get(Root + "/orders?merchant=m1")
	page.has(t, `href="/console/upload/orders?merchant=m1"`, `<a href="/console/orders?merchant=m2">Bikes</a>`, `<input type="hidden" name="merchant" value="m1">`)
	for n := range readDocument(t, page).root.Descendants() {
		if n.Data == "a" && strings.HasPrefix(attribute(n, "href"), Root) && !strings.Contains(attribute(n, "href"), "merchant=") {
			t.Errorf("%s names no merchant", attribute(n, "href"))
		}
	}
	b.get(Root+"/orders?q=o1").has(t, english("choose.title"), `href="/console/orders?q=o1&amp;merchant=m2"`)
	if saved := b.confirmed(b.post(Root+"/wallet", "merchant", "m2", "key", "k1", "do", "credit", "amount", "5", "reference", "r1")); saved.at != Root+"/wallet?merchant=m2" {
		t.Errorf("a top-up for m2 leads to %s", saved.at)
	}
}

func TestPhoneHasFiveTabsAndSettingsSevenEntries(t *testing.T) {
	t.Parallel()
	s := &formSite{site: newSite(t)}
	s.addAdministrator()
	s.must(s.As(s.sessions[0]).Merchant("m1").AssumeOwnership(t.Context()))
	b := s.session(s.sessions[0])
	document := readDocument(t, b.get(Root+settingsPath))
	links := func(id string) (paths []string) {
		for n := range document.find("id", id).Descendants() {
			if n.Data == "a" && attribute(n.Parent, "class") != "desk" {
				paths = append(paths, strings.TrimPrefix(attribute(n, "href"), Root+"/"))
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
