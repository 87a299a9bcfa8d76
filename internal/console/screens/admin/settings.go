package admin

import (
	"slices"

	"github.com/amends-ledger/amends/internal/console/shell"
)

// settingsHandler lists the pages that are not for daily work.
var settingsHandler = shell.Handler{
	Of: &shell.SettingsPage,
	Get: func(v *shell.Visit) (any, error) {
		view := &settingsView{More: slices.DeleteFunc(v.Menu(), func(e shell.Entry) bool { return !e.UnderMore }), Developer: developerEntries(v)}
		for _, s := range shell.SettingsSections {
			pages := v.PagesOf(s)
			if len(pages) == 0 {
				continue
			}
			first := pages[0]
			view.Sections = append(view.Sections, shell.Entry{Name: first.Name, Words: v.Say(first.Name + ".title"), About: v.Say("settings." + s.Name + ".about"), Href: shell.Root + first.Path})
		}
		return view, nil
	},
}

type settingsView struct {
	More      []shell.Entry // of the menu, for a phone
	Sections  []shell.Entry
	Developer []shell.Entry
}

// developerEntries is empty unless the person has a single shop.
func developerEntries(v *shell.Visit) (all []shell.Entry) {
	if !v.IsSingleShop() {
		return nil
	}
	for _, p := range v.OpenPages(shell.DeveloperPages...) {
		all = append(all, shell.Entry{Words: v.Say(p.Name + ".title"), Href: shell.Root + p.Path})
	}
	return append(all,
		shell.Entry{Words: v.Say("team.automated.add"), Href: shell.Root + "/team?" + shell.DeveloperQuery + "=yes#automated"},
		shell.Entry{Words: v.Say("health.views"), Href: shell.Root + "/platform/health?" + shell.DeveloperQuery + "=yes#views"},
	)
}
