package console

import (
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

// table is all pages. menu.go says where each is listed.
func table() []page {
	return []page{
		homePage,
		searchPage,
		payPage,
		todoPage,
		ordersPage,
		orderPage,
		orderChangesPage,
		orderUploadPage,
		orderEditPage,
		paidElsewherePage,
		elsewhereUploadPage,
		recordsPage,
		replayPage,
		evidencePage,
		attachmentPage,
		recordPage,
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
		limitsPage,
		marksPage,
		servicePage,
		platformPage,
		merchantPage,
		queuesPage,
		policiesPage,
		policyPage,
		peoplePage,
		tokensPage,
		accessPage,
		connectionsPage,
		connectPage,
		goLivePage,
		healthPage,
		notificationsPage,
		exportsPage,
		exportPage,
		webhooksPage,
		webhookPage,
		privacyPage,
		setupPage,
		accountPage,
		rolesPage,
		settingsPage,
	}
}

// home answers the console's root, and addresses that no page has.
var home = page{name: "root", get: func(v *visit) (any, error) {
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
}}

// open tells whether all that a page needs is open to the person.
func (v *visit) open(p *page) bool {
	return !slices.ContainsFunc(p.needs, func(op string) bool { return !v.can(op) })
}
