package console

import (
	"fmt"
	"io/fs"
	"net/http"
	"slices"

	"github.com/amends-ledger/amends/api/types"
)

// page is a row of the table of pages.
type page struct {
	// name is that of its template and of its first text, NAME.title.
	name string
	path string // below Root, as http.ServeMux takes it
	// needs are the operations of the API without which the page says nothing. Who may
	// not use one has no menu entry for it, and is told what is missing.
	needs []string
	// everywhere makes it cover all merchants for a person who is bound to none.
	everywhere bool
	// byCurrency makes it cover all merchants of a currency, if the address names one and no merchant.
	byCurrency bool
	// anyOwnShop makes it open at one of an owner's shops without asking which: they share what it shows.
	anyOwnShop bool
	// under is the page of the menu that this one belongs to, where its path does not say it.
	under string
	// does are the commands that people can give here in place of a command line, with
	// the address to do it at; {1} is the command's first word of its own. What a refusal
	// tells to try then leads here.
	does map[string]string

	handler // empty until a console has the page
}

// handler is what a screen does at one of its pages.
type handler struct {
	of *page
	// actions are the values of the field "do" that post accepts: one for each button.
	actions []string
	// forwarded is the action of another page's form that is forwarded here for get to show.
	forwarded string
	// get answers with what the template shows, post with what a form leads to: mostly
	// visit.goTo. A view and an error together show the page again, with what is wrong
	// above it.
	get, post func(*visit) (any, error)
	// again is post without its command, for a page that answers a form with more than get shows: see keptStep.
	again func(*visit) (any, error)
}

// screen is a group of pages.
type screen struct {
	handlers []handler
	// templates has templates/PAGE.html, and in templates/parts*.html what those share.
	templates fs.FS
	// routes returns the handlers that need no login, by patterns such as "GET /login". It may be nil.
	routes func(*Console) (map[string]http.HandlerFunc, error)
}

// handledPages gives each page of the table its handler.
func handledPages(screens []screen) ([]page, error) {
	pages := table()
	for _, s := range screens {
		for _, h := range s.handlers {
			i := slices.IndexFunc(pages, func(p page) bool { return p.name == h.of.name && p.of == nil })
			if i < 0 {
				return nil, fmt.Errorf("console: page %s has two handlers, or is not in the table", h.of.name)
			}
			pages[i].handler = h
		}
	}
	if i := slices.IndexFunc(pages, func(p page) bool { return p.of == nil }); i >= 0 {
		return nil, fmt.Errorf("console: page %s has no handler", pages[i].name)
	}
	return pages, nil
}

// home answers the console's root, and addresses that no page has.
var home = page{name: "root", handler: handler{get: func(v *visit) (any, error) {
	if v.URL.Path == Root+"/more" { // the earlier address of the settings
		return redirect(Root + settingsPath), nil
	}
	if v.URL.Path != Root && v.URL.Path != Root+"/" {
		return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
	}
	if v.open(&servicePage) && v.merchant.ID() != "" && v.about.Service.State != "open" { // nothing else works before
		return redirect(Root + servicePage.path), nil
	}
	return redirect(Root + v.menuPages()[0].path), nil
}}}

// open tells whether all that a page needs is open to the person.
func (v *visit) open(p *page) bool {
	return !slices.ContainsFunc(p.needs, func(op string) bool { return !v.can(op) })
}
