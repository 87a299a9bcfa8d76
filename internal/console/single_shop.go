package console

import "slices"

// The owner of a ledger's only shop needs nothing that is for a marketplace, and seldom what is for a developer.
// Those pages keep their addresses, and get their tabs back with a second merchant.

// IsSingleShop reports whether the person administers the ledger, and owns its only shop.
func (v *Visit) IsSingleShop() bool { return v.Administrator != nil && v.OneShop() }

// DeveloperPages are in one fold of a single shop's Settings.
var DeveloperPages = []string{"tokens", "webhooks", "access"}

// DeveloperQuery makes Team and Health show their parts for developers in a single shop.
const DeveloperQuery = "developer"

// ShowsDeveloperParts is false in a single shop, unless the address asks for them.
func (v *Visit) ShowsDeveloperParts() bool {
	return !v.IsSingleShop() || v.URL.Query().Has(DeveloperQuery)
}

// hasNoTab reports whether a single shop's owner reaches a page only by a link, where it is needed.
func (v *Visit) hasNoTab(p *Page) bool {
	if !v.IsSingleShop() || p.Name == v.Page.Name {
		return false
	}
	if p.Name == "setup" {
		return !v.SetupUnfinished()
	}
	return slices.Contains(DeveloperPages, p.Name) || slices.Contains([]string{"people", "platform", "notifications"}, p.Name)
}

// developerEntries is empty unless the person has a single shop.
func developerEntries(v *Visit) (all []Entry) {
	if !v.IsSingleShop() {
		return nil
	}
	for _, p := range v.OpenPages(DeveloperPages...) {
		all = append(all, Entry{Words: v.Say(p.Name + ".title"), Href: Root + p.Path})
	}
	return append(all,
		Entry{Words: v.Say("team.automated.add"), Href: Root + "/team?" + DeveloperQuery + "=yes#automated"},
		Entry{Words: v.Say("health.views"), Href: Root + "/platform/health?" + DeveloperQuery + "=yes#views"},
	)
}
