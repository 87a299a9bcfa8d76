package shell

import (
	"fmt"
	"io/fs"
	"net/http"
	"slices"
)

// Page is a row of the table of pages.
type Page struct {
	// Name is that of its template and of its first text, NAME.title.
	Name string
	Path string // below Root, as http.ServeMux takes it
	// Needs are the operations of the API without which the page says nothing. Who may
	// not use one has no menu entry for it, and is told what is missing.
	Needs []string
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

	Handler // empty until a console has the page
}

// Handler is what a screen does at one of its pages.
type Handler struct {
	Of *Page
	// Actions are the values of the field "do" that post accepts: one for each button.
	Actions []string
	// Forwarded is the action of another page's form that is forwarded here for get to show.
	Forwarded string
	// Get answers with what the template shows, post with what a form leads to: mostly
	// Visit.GoTo. A view and an error together show the page again, with what is wrong
	// above it.
	Get, Post func(*Visit) (any, error)
	// Again is post without its command, for a page that answers a form with more than get shows: see keptStep.
	Again func(*Visit) (any, error)
}

// Screen is a group of pages.
type Screen struct {
	Handlers []Handler
	// Templates has templates/PAGE.html, and in templates/parts*.html what those share.
	Templates fs.FS
	// Routes returns the handlers that need no login, by patterns such as "GET /login". It may be nil.
	Routes func(*Console) (map[string]http.HandlerFunc, error)
}

// HandledPages gives each page of the table its handler.
func HandledPages(screens []Screen) ([]Page, error) {
	pages := Table()
	for _, s := range screens {
		for _, h := range s.Handlers {
			i := slices.IndexFunc(pages, func(p Page) bool { return p.Name == h.Of.Name && p.Of == nil })
			if i < 0 {
				return nil, fmt.Errorf("console: page %s has two handlers, or is not in the table", h.Of.Name)
			}
			pages[i].Handler = h
		}
	}
	if i := slices.IndexFunc(pages, func(p Page) bool { return p.Of == nil }); i >= 0 {
		return nil, fmt.Errorf("console: page %s has no handler", pages[i].Name)
	}
	return pages, nil
}

// Open tells whether all that a page needs is open to the person.
func (v *Visit) Open(p *Page) bool {
	return !slices.ContainsFunc(p.Needs, func(op string) bool { return !v.Can(op) })
}
