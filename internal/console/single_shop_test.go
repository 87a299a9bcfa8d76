package console

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
)

// listedPages follows the menu, the entries of Settings and all tabs. It leaves out the list of settings
// itself and the person's own account.
func listedPages(b *Browser) []string {
	lists := regexp.MustCompile(`(?s)<nav aria-label="[^"]*" id="menu".*?</nav>|<nav class="(?:section|tabs).*?</nav>|<ul class="card list" id="settings">.*?</ul>`)
	links := regexp.MustCompile(`href="(/console[^"?#]*)`)
	found := map[string]bool{}
	for next := []string{Root + SettingsPath}; len(next) > 0; next = next[1:] {
		for _, list := range lists.FindAllString(b.Get(next[0]+"?merchant=m1").HTML, -1) {
			for _, link := range links.FindAllStringSubmatch(list, -1) {
				if !found[link[1]] {
					found[link[1]], next = true, append(next, link[1])
				}
			}
		}
	}
	delete(found, Root+SettingsPath)
	delete(found, Root+"/account")
	return slices.Sorted(maps.Keys(found))
}

func TestSingleShopHidesWhatItDoesNotNeed(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	s.SendToCard("", "r1", "10.00", FirstCard, "PAID")
	parts := map[string]string{
		StandardPolicy: `id="eligibility"`, Root + "/team": `id="automated"`, Root + "/platform/health": `id="views"`,
		Root + "/finance": `value="hledger"`,
	}
	single := listedPages(s.Wang)
	if len(single) > 16 {
		t.Errorf("%d pages are listed: %v", len(single), single)
	}
	for address, part := range parts {
		s.Wang.Get(address).Lacks(t, part)
	}
	for _, link := range regexp.MustCompile(`href="(/console[^"#]*developer=yes)#(\w+)"`).FindAllStringSubmatch(s.Wang.Get(Root+SettingsPath).HTML, -1) {
		s.Wang.Get(link[1]).Has(t, `id="`+link[2]+`"`)
	}
	s.Wang.Get(Root+SettingsPath).Has(t, Root+"/webhooks", Root+TokensPath, Root+AccessPath, "#automated", "#views")
	s.Wang.Get(Root+"/team").Has(t, Root+PeoplePath)
	s.Wang.Get(Root+"/service").Has(t, `href="`+Root+`/platform"`)

	s.Wang.Confirmed(s.Wang.Post(Root+"/platform", "key", "second", "do", "register", "id", "m2", "name", "Second", "owner", "owner", "phone", "13800138001", "currency", "CNY", "zone", "Asia/Shanghai", "policy", "standard", "mode", "POP-SOP"))
	s.Must(s.As(apitest.Platform).Merchant("m2").Get(t.Context()))
	all := listedPages(s.Wang)
	for _, address := range []string{"/platform", PeoplePath, FindingsPath, AccessPath, TokensPath, "/webhooks", "/platform/notifications", "/setup"} {
		if slices.Contains(single, Root+address) || !slices.Contains(all, Root+address) {
			t.Errorf("%s should be listed only with a second merchant: %v, then %v", address, single, all)
		}
	}
	for address, part := range parts {
		s.Wang.Get(WithMerchant(address, "m1")).Has(t, part)
	}
}

func TestReplayCallsTheOwnerOneThing(t *testing.T) {
	t.Parallel()
	s := NewTypingShop(t)
	first, _ := s.ResendTo(FirstCard)
	s.Wang.PressOn(s.Wang.Get(CaseAddress(first+"-D1")), "dismiss")
	text := WordsAt(t, s.Wang.Get(PayoutAddress(first)+"/replay"), "main")
	for _, word := range []string{"CNY ", "bank:", "(admin)"} {
		if strings.Contains(text, word) {
			t.Errorf("the replay has %q: %s", word, text)
		}
	}
}
