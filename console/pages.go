package console

import (
	"net/http"
	"slices"
	"strings"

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
	menu  bool
	// settings puts its menu entry into the second group, behind the pages for daily work.
	settings bool
	// everywhere makes it cover all merchants for a person who is bound to none.
	everywhere bool
	// under is the page of the menu that this one belongs to, where its path does not say it.
	under string
	// does are the commands that people can give here in place of a command line, with
	// the address to do it at; {1} is the command's first word of its own. What a refusal
	// tells to try then leads here.
	does map[string]string
	// count is a number beside the menu entry: of what waits. nil shows none.
	count func(*visit) (int, error)

	// actions are the values of the field "do" that post accepts: one for each button.
	actions []string
	// get answers with what the template shows, post with what a form leads to: mostly
	// visit.goTo. A view and an error together show the page again, with what is wrong
	// above it.
	get, post func(*visit) (any, error)
}

// table is all pages, in the order of the menu.
func table() []page {
	return []page{
		homePage,
		searchPage,
		payPage,
		todoPage,
		ordersPage,
		orderPage,
		orderUploadPage,
		recordsPage,
		replayPage,
		evidencePage,
		attachmentPage,
		claimLinkPage,
		recordPage, // before paymentPage, which shows payouts as well
		paymentPage,
		severalPage,
		batchPage,
		casesPage,
		casePage,
		caseDocumentPage,
		findingsPage,
		walletPage,
		pastPage,
		financePage,
		statementUploadPage,
		reportPage,
		teamPage,
		agentPage,
		platformPage,
		merchantPage,
		queuesPage,
		policiesPage,
		policyPage,
		peoplePage,
		tokensPage,
		healthPage,
		notificationsPage,
		exportsPage,
		exportPage,
		servicePage,
		webhooksPage,
		webhookPage,
		privacyPage,
		setupPage,
		accountPage,
		rolesPage,
		morePage,
	}
}

// home answers the console's root, and addresses that no page has.
var home = page{name: "root", get: func(v *visit) (any, error) {
	if v.URL.Path != Root && v.URL.Path != Root+"/" {
		return nil, &types.Problem{Status: http.StatusNotFound, Code: "NOT_FOUND"}
	}
	if v.open(&servicePage) && v.merchant.ID() != "" && v.about.Service.State != "open" { // nothing else works before
		return redirect(Root + servicePage.path), nil
	}
	return redirect(Root + homePage.path), nil
}}

// open tells whether all that a page needs is open to the person.
func (v *visit) open(p *page) bool {
	return !slices.ContainsFunc(p.needs, func(op string) bool { return !v.can(op) })
}

// entry is a page in the menu.
type entry struct {
	Name  string // of the page
	Words string // NAME.menu, where the title is too long for a phone's lower edge
	Href  string
	Count int
	Here  bool
	// Divider is set on the first entry of the settings.
	Divider bool
}

// menuOnPhone is how many entries a phone's lower edge has room for; console.css hides the
// others.
const menuOnPhone = 4

// menu lists the pages that the person may see.
func (v *visit) menu() []entry {
	var work, settings []entry
	for i := range v.c.pages {
		p := &v.c.pages[i]
		if !p.menu || !v.open(p) {
			continue
		}
		e := entry{Name: p.name, Words: v.say(p.name + ".title"), Href: Root + p.path, Here: p.name == v.page.name || p.name == v.page.under || !v.page.menu && strings.HasPrefix(v.page.path, p.path+"/")}
		if short := p.name + ".menu"; hasText(short) {
			e.Words = v.say(short)
		}
		if p.count != nil {
			n, err := p.count(v)
			if err != nil { // a page without a number is better than none
				v.c.o.Log.InfoContext(v.Context(), "count for the console's menu", "page", p.name, "error", err)
			}
			e.Count = n
		}
		if p.settings {
			e.Divider = settings == nil
			settings = append(settings, e)
		} else {
			work = append(work, e)
		}
	}
	return append(work, settings...)
}
