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
	// moneyPages share the wallet's menu entry and a row of tabs.
	moneyPages = []string{"wallet", "finance"}
)

const settingsPath = "/settings"

// settingsPage lists the pages that are not for daily work.
var settingsPage = page{
	name: "settings", path: settingsPath, needs: []string{"get-caller"},
	get: func(v *visit) (any, error) {
		var all []entry
		for i := range v.c.pages {
			p := &v.c.pages[i]
			duplicate := p.name == "policies" && v.oneShop() || p.name == "limits" && !v.oneShop()
			if p.settings && v.open(p) && !duplicate {
				e := entry{Name: p.name, Words: v.say(p.name + ".title"), Href: Root + p.path}
				if about := "settings.about." + p.name; hasText(about) {
					e.About = v.say(about)
				}
				all = append(all, e)
			}
		}
		return all, nil
	},
}

// entry is a page in the menu or on the Settings page.
type entry struct {
	Name  string // of the page
	Words string // in the menu NAME.menu, if there is such a message; otherwise the title
	About string
	Href  string
	Count int
	Here  bool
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
	all := slices.DeleteFunc(v.openPages(mainMenu...), func(p *page) bool { return p.name == "platform" && v.oneShop() })
	if v.ownShop != "" && v.owner == nil { // Pay leads to their own shop
		pay := slices.IndexFunc(v.c.pages, func(p page) bool { return p.name == "pay" })
		all = slices.Insert(all, min(len(all), slices.Index(mainMenu, "pay")), &v.c.pages[pay])
	}
	if len(all) == 0 { // the API did not say who the person is
		return []*page{&v.c.pages[0]}
	}
	return all
}

// parent is the page that p belongs to; nil for none.
func (c *Console) parent(p *page) (found *page) {
	name := p.under
	switch {
	case p.settings:
		name = "settings"
	case slices.Index(moneyPages, p.name) > 0:
		name = moneyPages[0]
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
	for _, p := range pages {
		e := entry{Name: p.name, Words: v.say(p.name + ".title"), Href: Root + p.path, Here: here != nil && here.name == p.name}
		if p.name == "pay" && v.owner == nil {
			e.Href = withMerchant(e.Href, v.ownShop)
		}
		if short := p.name + ".menu"; hasText(short) {
			e.Words = v.say(short)
		}
		if p.name == "todo" && v.merchant.ID() == "" && v.open(&queuesPage) { // the inbox of all merchants
			e.Href = Root + queuesPage.path
		}
		if p.name == "todo" && !v.viewsDown {
			tasks, err := v.whatWaits()
			if err != nil { // a page without a number is better than none
				v.c.o.Log.InfoContext(v.Context(), "console: cannot count the tasks", "error", err)
			}
			e.Count = tasks.Yours
		}
		all = append(all, e)
	}
	return all
}

// sectionTabs link the pages about money to each other.
func (v *visit) sectionTabs() (tabs []choice) {
	if !slices.Contains(moneyPages, v.page.name) {
		return nil
	}
	for _, p := range v.openPages(moneyPages...) {
		tabs = append(tabs, choice{v.say(p.name + ".title"), Root + p.path, p.name == v.page.name})
	}
	return tabs
}
