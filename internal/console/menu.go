package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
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
	name  string
	pages []string
}

// menuSections are listed in the menu by their first page.
var menuSections = []section{
	{"records", []string{"records", "cases"}},
	{"wallet", []string{"wallet", "finance"}},
}

// settingsSections are the entries of the Settings page. Each has the title of the page that it opens,
// and the message settings.NAME.about.
var settingsSections = []section{
	{"people", []string{"team", "people", "access"}},
	{"limits", []string{"limits", "policies", "marks"}},
	{"shops", []string{"service", "platform"}},
	{"connections", []string{"connections", "notifications", "webhooks", "tokens"}},
	{"health", []string{"health", "setup"}},
	{"privacy", []string{"privacy"}},
	{"account", []string{"account"}},
}

func (s section) has(p *page) bool { return slices.Contains(s.pages, p.name) }

func (p *page) isSetting() bool {
	return slices.ContainsFunc(settingsSections, func(s section) bool { return s.has(p) })
}

// pagesOf returns the pages of a section that the person may open. A shop has limits, and a marketplace policies.
func (v *visit) pagesOf(s section) []*page {
	other := "policies"
	if v.hasMarketplace() {
		other = "limits"
	}
	return slices.DeleteFunc(v.openPages(s.pages...), func(p *page) bool { return p.name == other && v.page.name != other || v.hasNoTab(p) })
}

// sectionPage is the page whose tab is current. Limits lead an administrator to their policy.
func sectionPage(v *visit) *page {
	switch {
	case v.page.name != "policy":
		return v.page
	case v.hasMarketplace():
		return v.c.pageNamed("policies")
	}
	return v.c.pageNamed("limits")
}

func (c *Console) pageNamed(name string) *page {
	return &c.pages[slices.IndexFunc(c.pages, func(p page) bool { return p.name == name })]
}

const settingsPath = "/settings"

// settingsHandler lists the pages that are not for daily work.
var settingsHandler = handler{
	of: &settingsPage,
	get: func(v *visit) (any, error) {
		view := &settingsView{More: slices.DeleteFunc(v.menu(), func(e entry) bool { return !e.UnderMore }), Developer: developerEntries(v)}
		for _, s := range settingsSections {
			pages := v.pagesOf(s)
			if len(pages) == 0 {
				continue
			}
			first := pages[0]
			view.Sections = append(view.Sections, entry{Name: first.name, Words: v.say(first.name + ".title"), About: v.say("settings." + s.name + ".about"), Href: Root + first.path})
		}
		return view, nil
	},
}

type settingsView struct {
	More      []entry // of the menu, for a phone
	Sections  []entry
	Developer []entry
}

// entry is a page in the menu or on the Settings page.
type entry struct {
	Name  string // of the page
	Words string // in the menu NAME.menu, if there is such a message; otherwise the title
	About string
	Href  string
	Count int
	Here  bool

	UnderMore bool // a phone has no tab for it
}

// openPages are those of the named pages that the person may open.
func (v *visit) openPages(names ...string) (all []*page) {
	for _, name := range names {
		if i := slices.IndexFunc(v.c.pages, func(p page) bool { return p.name == name }); i >= 0 && v.open(&v.c.pages[i]) {
			all = append(all, &v.c.pages[i])
		}
	}
	return all
}

// menuPages is never empty. Its first page is where a login leads.
func (v *visit) menuPages() []*page {
	if all := v.openPages(agentMenu...); v.caller.Role == string(domain.RoleAgent) && all != nil {
		return all
	}
	all := slices.DeleteFunc(v.openPages(mainMenu...), func(p *page) bool { return p.name == "platform" && !v.hasMarketplace() })
	if v.ownShop != "" && v.owner == nil { // Pay leads to their own shop
		all = append(all, v.c.pageNamed("pay"))
		slices.SortFunc(all, func(a, b *page) int { return slices.Index(mainMenu, a.name) - slices.Index(mainMenu, b.name) })
	}
	if len(all) == 0 { // the API did not say who the person is
		return []*page{&v.c.pages[0]}
	}
	return all
}

// parent is the page that p belongs to; nil for none.
func (c *Console) parent(p *page) (found *page) {
	name := p.under
	if p.isSetting() {
		name = "settings"
	}
	for _, s := range menuSections {
		if s.has(p) && p.name != s.name {
			name = s.name
		}
	}
	for i := range c.pages {
		other := &c.pages[i]
		if other.name == name {
			return other
		}
		if strings.HasPrefix(p.path, other.path+"/") && (found == nil || len(other.path) > len(found.path)) {
			found = other
		}
	}
	return found
}

func (v *visit) menu() (all []entry) {
	pages, here := v.menuPages(), v.page
	for here != nil && !slices.ContainsFunc(pages, func(p *page) bool { return p.name == here.name }) {
		here = v.c.parent(here)
	}
	tabs := phoneTabsOf(pages)
	for _, p := range pages {
		e := entry{Name: p.name, Words: v.say(p.name + ".title"), Href: Root + p.path, Here: here != nil && here.name == p.name}
		e.UnderMore = !slices.Contains(tabs, p.name)
		if p.name == "pay" && v.owner == nil {
			e.Href = withMerchant(e.Href, v.ownShop)
		}
		if p.name == "home" && v.ownsEveryShop() { // whichever shop the last task was of
			e.Href += "?merchant="
		}
		if short := p.name + ".menu"; hasText(short) {
			e.Words = v.say(short)
		}
		if p.name == "todo" && v.merchant.ID() == "" {
			e.Href = v.todoOfAll()
		}
		if p.name == "todo" && !v.viewsDown {
			e.Count = v.countDecisions()
		}
		all = append(all, e)
	}
	return all
}

// todoOfAll is where To do leads while no merchant is selected.
func (v *visit) todoOfAll() string {
	switch {
	case v.runsOwnShops():
		return withMerchant(todoAddress, v.ownShop)
	case v.open(&queuesPage):
		return Root + queuesPage.path
	}
	return todoAddress
}

// phoneTabsOf returns the names of those pages of a menu that have a tab on a phone.
func phoneTabsOf(menu []*page) []string {
	names := slices.DeleteFunc(slices.Clone(phoneMenu), func(name string) bool {
		return !slices.ContainsFunc(menu, func(p *page) bool { return p.name == name })
	})
	return names[:min(len(names), phoneTabs)]
}

// TabIsHeading reports whether the current tab says what the heading would.
func (s *screenView) TabIsHeading() bool {
	return slices.ContainsFunc(s.Section, func(tab choice) bool { return tab.Here && tab.Name == s.Title })
}

// sectionTabs link the pages of a section to each other.
func (v *visit) sectionTabs() (tabs []choice) {
	here := sectionPage(v)
	for _, s := range slices.Concat(menuSections, settingsSections) {
		if !s.has(here) {
			continue
		}
		for _, p := range v.pagesOf(s) {
			tabs = append(tabs, choice{v.say(p.name + ".title"), Root + p.path, p.name == here.name})
		}
	}
	if len(tabs) < 2 {
		return nil
	}
	return tabs
}
