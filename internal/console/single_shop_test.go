package console

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// listedPages follows the menu, the entries of Settings and all tabs. It leaves out the list of settings
// itself and the person's own account.
func listedPages(b *consoletest.Browser) []string {
	lists := regexp.MustCompile(`(?s)<nav aria-label="[^"]*" id="menu".*?</nav>|<nav class="(?:section|tabs).*?</nav>|<ul class="card list" id="settings">.*?</ul>`)
	links := regexp.MustCompile(`href="(/console[^"?#]*)`)
	found := map[string]bool{}
	for next := []string{shell.Root + shell.SettingsPath}; len(next) > 0; next = next[1:] {
		for _, list := range lists.FindAllString(b.Get(next[0]+"?merchant=m1").HTML, -1) {
			for _, link := range links.FindAllStringSubmatch(list, -1) {
				if !found[link[1]] {
					found[link[1]], next = true, append(next, link[1])
				}
			}
		}
	}
	delete(found, shell.Root+shell.SettingsPath)
	delete(found, shell.Root+"/account")
	return slices.Sorted(maps.Keys(found))
}

func TestSingleShopHidesWhatItDoesNotNeed(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	s.SendToCard("", "r1", "10.00", consoletest.FirstCard, "PAID")
	parts := map[string]string{
		consoletest.StandardPolicy: `id="eligibility"`, shell.Root + "/team": `id="automated"`, shell.Root + "/platform/health": `id="views"`,
		shell.Root + "/finance": `value="hledger"`,
	}
	single := listedPages(s.Wang)
	if len(single) > 16 {
		t.Errorf("%d pages are listed: %v", len(single), single)
	}
	for address, part := range parts {
		s.Wang.Get(address).Lacks(t, part)
	}
	for _, link := range regexp.MustCompile(`href="(/console[^"#]*developer=yes)#(\w+)"`).FindAllStringSubmatch(s.Wang.Get(shell.Root+shell.SettingsPath).HTML, -1) {
		s.Wang.Get(link[1]).Has(t, `id="`+link[2]+`"`)
	}
	s.Wang.Get(shell.Root+shell.SettingsPath).Has(t, shell.Root+"/webhooks", shell.Root+shell.TokensPath, shell.Root+shell.AccessPath, "#automated", "#views")
	s.Wang.Get(shell.Root+"/team").Has(t, shell.Root+shell.PeoplePath)
	s.Wang.Get(shell.Root+"/service").Has(t, `href="`+shell.Root+`/platform"`)

	s.Wang.Confirmed(s.Wang.Post(shell.Root+"/platform", "key", "second", "do", "register", "id", "m2", "name", "Second", "owner", "owner", "phone", "13800138001", "currency", "CNY", "zone", "Asia/Shanghai", "policy", "standard", "mode", "POP-SOP"))
	s.Must(s.As(apitest.Platform).Merchant("m2").Get(t.Context()))
	all := listedPages(s.Wang)
	for _, address := range []string{"/platform", shell.PeoplePath, shell.FindingsPath, shell.AccessPath, shell.TokensPath, "/webhooks", "/platform/notifications", "/setup"} {
		if slices.Contains(single, shell.Root+address) || !slices.Contains(all, shell.Root+address) {
			t.Errorf("%s should be listed only with a second merchant: %v, then %v", address, single, all)
		}
	}
	for address, part := range parts {
		s.Wang.Get(shell.WithMerchant(address, "m1")).Has(t, part)
	}
}

func TestReplayCallsTheOwnerOneThing(t *testing.T) {
	t.Parallel()
	s := consoletest.NewTypingShop(t)
	first, _ := s.ResendTo(consoletest.FirstCard)
	s.Wang.PressOn(s.Wang.Get(parts.CaseAddress(first+"-D1")), "dismiss")
	text := consoletest.WordsAt(t, s.Wang.Get(shell.PayoutAddress(first)+"/replay"), "main")
	for _, word := range []string{"CNY ", "bank:", "(admin)"} {
		if strings.Contains(text, word) {
			t.Errorf("the replay has %q: %s", word, text)
		}
	}
}
