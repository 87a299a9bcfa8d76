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
func listedPages(b *browser) []string {
	lists := regexp.MustCompile(`(?s)<nav aria-label="[^"]*" id="menu".*?</nav>|<nav class="(?:section|tabs).*?</nav>|<ul class="card list" id="settings">.*?</ul>`)
	links := regexp.MustCompile(`href="(/console[^"?#]*)`)
	found := map[string]bool{}
	for next := []string{Root + settingsPath}; len(next) > 0; next = next[1:] {
		for _, list := range lists.FindAllString(b.get(next[0]+"?merchant=m1").html, -1) {
			for _, link := range links.FindAllStringSubmatch(list, -1) {
				if !found[link[1]] {
					found[link[1]], next = true, append(next, link[1])
				}
			}
		}
	}
	delete(found, Root+settingsPath)
	delete(found, Root+"/account")
	return slices.Sorted(maps.Keys(found))
}

func TestSingleShopHidesWhatItDoesNotNeed(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	s.sendToCard("", "r1", "10.00", firstCard, "PAID")
	parts := map[string]string{
		standardPolicy: `id="eligibility"`, Root + "/team": `id="automated"`, Root + "/platform/health": `id="views"`,
		Root + "/finance": `value="hledger"`,
	}
	single := listedPages(s.wang)
	if len(single) > 16 {
		t.Errorf("%d pages are listed: %v", len(single), single)
	}
	for address, part := range parts {
		s.wang.get(address).lacks(t, part)
	}
	for _, link := range regexp.MustCompile(`href="(/console[^"#]*developer=yes)#(\w+)"`).FindAllStringSubmatch(s.wang.get(Root+settingsPath).html, -1) {
		s.wang.get(link[1]).has(t, `id="`+link[2]+`"`)
	}
	s.wang.get(Root+settingsPath).has(t, Root+"/webhooks", Root+tokensPath, Root+accessPath, "#automated", "#views")
	s.wang.get(Root+"/team").has(t, Root+peoplePath)
	s.wang.get(Root+"/service").has(t, `href="`+Root+`/platform"`)

	s.wang.confirmed(s.wang.post(Root+"/platform", "key", "second", "do", "register", "id", "m2", "name", "Second", "owner", "owner", "phone", "13800138001", "currency", "CNY", "zone", "Asia/Shanghai", "policy", "standard", "mode", "POP-SOP"))
	s.must(s.As(apitest.Platform).Merchant("m2").Get(t.Context()))
	all := listedPages(s.wang)
	for _, address := range []string{"/platform", peoplePath, findingsPath, accessPath, tokensPath, "/webhooks", "/platform/notifications", "/setup"} {
		if slices.Contains(single, Root+address) || !slices.Contains(all, Root+address) {
			t.Errorf("%s should be listed only with a second merchant: %v, then %v", address, single, all)
		}
	}
	for address, part := range parts {
		s.wang.get(withMerchant(address, "m1")).has(t, part)
	}
}

func TestReplayCallsTheOwnerOneThing(t *testing.T) {
	t.Parallel()
	s := newTypingShop(t)
	first, _ := s.resendTo(firstCard)
	s.wang.pressOn(s.wang.get(caseAddress(first+"-D1")), answerDismiss)
	text := wordsAt(t, s.wang.get(payoutAddress(first)+"/replay"), "main")
	for _, word := range []string{"CNY ", "bank:", "(admin)"} {
		if strings.Contains(text, word) {
			t.Errorf("the replay has %q: %s", word, text)
		}
	}
}
