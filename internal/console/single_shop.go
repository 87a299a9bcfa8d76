package console

import "slices"

// The owner of a ledger's only shop needs nothing that is for a marketplace, and seldom what is for a developer.
// Those pages keep their addresses, and get their tabs back with a second merchant.

// isSingleShop reports whether the person administers the ledger, and owns its only shop.
func (v *visit) isSingleShop() bool { return v.administrator != nil && v.oneShop() }

// developerPages are in one fold of a single shop's Settings.
var developerPages = []string{"tokens", "webhooks", "access"}

// developerQuery makes Team and Health show their parts for developers in a single shop.
const developerQuery = "developer"

func (v *visit) showsDeveloperParts() bool {
	return !v.isSingleShop() || v.URL.Query().Has(developerQuery)
}

// hasNoTab reports whether a single shop's owner reaches a page only by a link, where it is needed.
func (v *visit) hasNoTab(p *page) bool {
	if !v.isSingleShop() || p.name == v.page.name {
		return false
	}
	if p.name == "setup" {
		return !v.setupUnfinished()
	}
	return slices.Contains(developerPages, p.name) || slices.Contains([]string{"people", "platform", "notifications"}, p.name)
}

// developerEntries is empty unless the person has a single shop.
func developerEntries(v *visit) (all []entry) {
	if !v.isSingleShop() {
		return nil
	}
	for _, p := range v.openPages(developerPages...) {
		all = append(all, entry{Words: v.say(p.name + ".title"), Href: Root + p.path})
	}
	return append(all,
		entry{Words: v.say("team.automated.add"), Href: Root + "/team?" + developerQuery + "=yes#automated"},
		entry{Words: v.say("health.views"), Href: Root + "/platform/health?" + developerQuery + "=yes#views"},
	)
}
