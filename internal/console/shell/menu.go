package shell

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
)

// The menus, by page name. Everything else is reached from these pages.
var (
	mainMenu  = []string{"home", "todo", "platform", "pay", "orders", "records", "report", "wallet", "settings"}
	agentMenu = []string{"pay", "records", "todo"}
)

// phoneMenu has the pages that keep their tab on a phone, by priority. The others are listed under More.
var phoneMenu = []string{"settings", "home", "todo", "pay", "records", "wallet", "orders", "report", "platform"}

const phoneTabs = 5

// section is pages about one subject. They share an entry in a menu, and a row of tabs.
type section struct {
	Name  string
	pages []string
}

// menuSections are listed in the menu by their first page.
var menuSections = []section{
	{"records", []string{"records", "cases"}},
	{"wallet", []string{"wallet", "finance"}},
}

// SettingsSections are the entries of the Settings page. Each has the title of the page that it opens,
// and the message settings.NAME.about.
var SettingsSections = []section{
	{"people", []string{"team", "people", "access"}},
	{"limits", []string{"limits", "policies", "marks"}},
	{"shops", []string{"service", "platform"}},
	{"connections", []string{"connections", "notifications", "webhooks", "tokens"}},
	{"health", []string{"health", "setup"}},
	{"privacy", []string{"privacy"}},
	{"account", []string{"account"}},
}

func (s section) has(p *Page) bool { return slices.Contains(s.pages, p.Name) }

// IsSetting reports whether Settings lists the page.
func (p *Page) IsSetting() bool {
	return slices.ContainsFunc(SettingsSections, func(s section) bool { return s.has(p) })
}

// PagesOf returns the pages of a section that the person may open. A shop has limits, and a marketplace policies.
func (v *Visit) PagesOf(s section) []*Page {
	other := "policies"
	if v.hasMarketplace() {
		other = "limits"
	}
	return slices.DeleteFunc(v.OpenPages(s.pages...), func(p *Page) bool { return p.Name == other && v.Page.Name != other || hasNoTab(v, p) })
}

// sectionPage is the page whose tab is current. Limits lead an administrator to their policy.
func sectionPage(v *Visit) *Page {
	switch {
	case v.Page.Name != "policy":
		return v.Page
	case v.hasMarketplace():
		return v.Console.PageNamed("policies")
	}
	return v.Console.PageNamed("limits")
}

// PageNamed panics if the table has no such page.
func (c *Console) PageNamed(name string) *Page {
	return &c.Pages[slices.IndexFunc(c.Pages, func(p Page) bool { return p.Name == name })]
}

// Entry is a page in the menu or on the Settings page.
type Entry struct {
	Name  string // of the page
	Words string // in the menu NAME.menu, if there is such a message; otherwise the title
	About string
	Href  string
	Count int
	Here  bool

	UnderMore bool // a phone has no tab for it
}

// OpenPages are those of the named pages that the person may open.
func (v *Visit) OpenPages(names ...string) (all []*Page) {
	for _, name := range names {
		if i := slices.IndexFunc(v.Console.Pages, func(p Page) bool { return p.Name == name }); i >= 0 && v.Open(&v.Console.Pages[i]) {
			all = append(all, &v.Console.Pages[i])
		}
	}
	return all
}

// menuPages is never empty. Its first page is where a login leads.
func (v *Visit) menuPages() []*Page {
	if all := v.OpenPages(agentMenu...); v.Caller.Role == string(domain.RoleAgent) && all != nil {
		return all
	}
	all := slices.DeleteFunc(v.OpenPages(mainMenu...), func(p *Page) bool { return p.Name == "platform" && !v.hasMarketplace() })
	if v.OwnShop != "" && v.Owner == nil { // Pay leads to their own shop
		all = append(all, v.Console.PageNamed("pay"))
		slices.SortFunc(all, func(a, b *Page) int { return slices.Index(mainMenu, a.Name) - slices.Index(mainMenu, b.Name) })
	}
	if len(all) == 0 { // the API did not say who the person is
		return []*Page{&v.Console.Pages[0]}
	}
	return all
}

// parent is the page that p belongs to; nil for none.
func (c *Console) parent(p *Page) (found *Page) {
	name := p.under
	if p.IsSetting() {
		name = "settings"
	}
	for _, s := range menuSections {
		if s.has(p) && p.Name != s.Name {
			name = s.Name
		}
	}
	for i := range c.Pages {
		other := &c.Pages[i]
		if other.Name == name {
			return other
		}
		if strings.HasPrefix(p.Path, other.Path+"/") && (found == nil || len(other.Path) > len(found.Path)) {
			found = other
		}
	}
	return found
}

// Menu is the person's main menu.
func (v *Visit) Menu() (all []Entry) {
	pages, here := v.menuPages(), v.Page
	for here != nil && !slices.ContainsFunc(pages, func(p *Page) bool { return p.Name == here.Name }) {
		here = v.Console.parent(here)
	}
	tabs := phoneTabsOf(pages)
	for _, p := range pages {
		e := Entry{Name: p.Name, Words: v.Say(p.Name + ".title"), Href: Root + p.Path, Here: here != nil && here.Name == p.Name}
		e.UnderMore = !slices.Contains(tabs, p.Name)
		if p.Name == "pay" && v.Owner == nil {
			e.Href = WithMerchant(e.Href, v.OwnShop)
		}
		if p.Name == "home" && v.OwnsEveryShop() { // whichever shop the last task was of
			e.Href += "?merchant="
		}
		if short := p.Name + ".menu"; display.HasText(short) {
			e.Words = v.Say(short)
		}
		if p.Name == "todo" && v.Merchant.ID() == "" {
			e.Href = v.TodoOfAll()
		}
		if p.Name == "todo" && !v.viewsDown {
			e.Count = v.countDecisions()
		}
		all = append(all, e)
	}
	return all
}

// TodoOfAll is where To do leads while no merchant is selected.
func (v *Visit) TodoOfAll() string {
	switch {
	case v.RunsOwnShops():
		return WithMerchant(TodoAddress, v.OwnShop)
	case v.Open(&QueuesPage):
		return Root + QueuesPage.Path
	}
	return TodoAddress
}

// phoneTabsOf returns the names of those pages of a menu that have a tab on a phone.
func phoneTabsOf(menu []*Page) []string {
	names := slices.DeleteFunc(slices.Clone(phoneMenu), func(name string) bool {
		return !slices.ContainsFunc(menu, func(p *Page) bool { return p.Name == name })
	})
	return names[:min(len(names), phoneTabs)]
}

// TabIsHeading reports whether the current tab says what the heading would.
func (s *ScreenView) TabIsHeading() bool {
	return slices.ContainsFunc(s.Section, func(tab display.Choice) bool { return tab.Here && tab.Name == s.Title })
}

// sectionTabs link the pages of a section to each other.
func (v *Visit) sectionTabs() (tabs []display.Choice) {
	here := sectionPage(v)
	for _, s := range slices.Concat(menuSections, SettingsSections) {
		if !s.has(here) {
			continue
		}
		for _, p := range v.PagesOf(s) {
			tabs = append(tabs, display.Choice{Name: v.Say(p.Name + ".title"), Href: Root + p.Path, Here: p.Name == here.Name})
		}
	}
	if len(tabs) < 2 {
		return nil
	}
	return tabs
}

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
func hasNoTab(v *Visit, p *Page) bool {
	if !v.IsSingleShop() || p.Name == v.Page.Name {
		return false
	}
	if p.Name == "setup" {
		return !v.SetupUnfinished()
	}
	return slices.Contains(DeveloperPages, p.Name) || slices.Contains([]string{"people", "platform", "notifications"}, p.Name)
}

// SetupUnfinished reports whether the set-up has a required step left for this person to see.
func (v *Visit) SetupUnfinished() bool {
	if !v.Can("get-setup") || v.Merchant.ID() == "" && len(v.Shops) > 0 {
		return false
	}
	setup, err := v.API.Setup(v.Context(), v.Merchant.ID())
	if err != nil {
		if !IsPreparing(err) {
			v.Console.Options.Log.WarnContext(v.Context(), "console: cannot get the set-up checklist", "error", err)
		}
	}
	return slices.ContainsFunc(setup.Steps, func(s types.SetupStep) bool { return !s.Done && !s.Optional })
}
