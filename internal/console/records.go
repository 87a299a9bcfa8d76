package console

import (
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
)

// recordsHandler lists payouts and refused requests. Its address is the filter, so that it can
// be kept, sent to a colleague and gone back to.
var recordsHandler = handler{of: &recordsPage, get: showRecords}

// recordsShown is how many are on one page: enough to look through, and far below what a
// phone takes long to load.
const recordsShown = 50

type recordsView struct {
	Filter   recordFilter
	Scopes   []choice // only for all merchants
	Groups   []choice // of states, as links
	Applied  []choice
	Reasons  []reasonOption
	Agents   []string
	Rows     []recordRow
	Pager    *pager
	Head     *tableHead
	Booked   string // address of the list behind net paid, if that is another one
	Customer *customerCard
	Orders   []choice // see ordersMeant
	Pay      bool     // the person may request a payout
}

// recordRow is one payout.
type recordRow struct {
	types.Payout
	Asked *moment
	By    string
	Href  string
	Rule  string // that refused it
	Debt  string // what its customer is owed, in words
	Shop  string // its merchant, in a list of several
}

func recordRows(v *visit, payouts []types.Payout) (rows []recordRow) {
	profiles := merchantProfiles{}
	for _, p := range payouts {
		rows = append(rows, recordRow{Payout: p, Asked: on(v.at(p.RequestedAt), p.RequestedDay), By: requester(v, &p), Href: Root + "/records/" + escape(p.PayoutNo)})
		row := &rows[len(rows)-1]
		if p.Status == string(domain.Refused) {
			row.Rule = ruleName(v, p.DecidingRule)
		}
		if p.Owed != nil {
			row.Debt = debtInWords(v, &p)
		}
		if v.coversCurrency() {
			name, there := profiles.visit(v, p.Merchant)
			row.Shop, row.Asked = name, on(there.at(p.RequestedAt), p.RequestedDay)
		}
	}
	return rows
}

// recordColumns are the columns of the list, by the names that exports have.
var recordColumns = []string{"order_no", "customer_account", "amount", "status", "reason", "requested_at", "requested_by"}

// choice is a link that stands for a part of what there is.
type choice struct {
	Name, Href string
	Here       bool
}

// stateGroups are what people ask for: by the state, in the order of the tabs.
var stateGroups = []struct {
	name   string
	states []string
}{
	{"all", nil},
	{"open", []string{"REQUESTED", "AWAITING_SMS", "AWAITING_APPROVAL", "AUTHORIZED", "SUBMITTED", "UNKNOWN"}},
	{"paid", []string{"PAID"}},
	{"ended", []string{"FAILED", "RETURNED", "CANCELLED", "EXPIRED", "REJECTED"}},
	{"refused", []string{"REFUSED"}},
}

func showRecords(v *visit) (any, error) {
	view := &recordsView{Filter: newRecordFilter(v), Pay: v.open(&payPage)}
	f := &view.Filter
	for _, g := range stateGroups {
		other := *f
		other.Status, other.Unpaid = g.states, ""
		here := f.Unpaid == "" && slices.Equal(f.Status, g.states)
		view.Groups = append(view.Groups, choice{v.say("records.group." + g.name), v.URL.Path + other.query(), here})
	}
	unpaid := *f
	unpaid.Status, unpaid.Unpaid = nil, "yes"
	view.Groups = append(view.Groups, choice{v.say("todo.unpaid"), v.URL.Path + unpaid.query(), f.Unpaid != ""})
	all := v.coversCurrency()
	if all { // no merchant's policy or currency applies
		v.deciding, v.about.Profile.Currency = &domain.Policy{}, f.Currency
		currencies, err := allCurrencies(v)
		if err != nil {
			return nil, err
		}
		view.Scopes = v.scopes(currencies)
	}
	view.Applied = applied(f, v)
	reasons, err := allowedReasons(v)
	if err != nil {
		return nil, err
	}
	requested, err := covered(v).Statistics(v.Context(), client.StatisticsFilter{By: "reason", Currency: f.Currency})
	if err == nil { // an import or an earlier policy may have had other reasons; without them the list still works
		for _, g := range requested.Groups[:min(len(requested.Groups), reasonsOffered)] {
			reasons = withThe(g.Group, reasons...)
		}
	}
	view.Reasons = reasonOptions(v, withThe(f.Reason, reasons...))
	if !all && v.can("list-agents") {
		agents, err := v.merchant.Agents(v.Context())
		if err != nil {
			return view, err
		}
		view.Agents = []string{ownerName(v)}
		for _, a := range agents.Agents[:min(len(agents.Agents), agentsOffered)] {
			view.Agents = append(view.Agents, a.ID)
		}
	}
	asked, err := f.ask(v)
	if err != nil {
		return view, err
	}
	asked.Totals = true
	page, err := covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: recordsShown, Cursor: v.FormValue("cursor")})
	if err != nil {
		return view, err
	}
	if len(page.Payouts) == 0 {
		var isCertain bool
		if view.Orders, isCertain = ordersMeant(v, *f); isCertain {
			return redirect(view.Orders[0].Href), nil
		}
	}
	view.Rows, view.Pager, view.Head = recordRows(v, page.Payouts), v.newPager(page.Next), payoutsHead(v, page.Totals)
	if !countsAsReport(f) {
		view.separateNets(v, asked, *page.Totals)
	}
	view.Head.Export = newExportForm(v, "payouts", f.Fields()...)
	view.Customer, err = newCustomerCard(v, f, page.Payouts)
	return view, err
}

// separateNets heads a list of requests with the report's net paid. If the listed payouts add up to
// something else, that gets a name of its own.
func (view *recordsView) separateNets(v *visit, asked client.PayoutFilter, listed types.Totals) {
	totals, other := listed, view.Filter
	totals.Booked = nil
	asked.Booked, other.Booked = true, "yes"
	if other.canBeBooked() {
		page, err := covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: 1})
		if err == nil { // a period may be too large for it; the list still works
			totals.Booked = page.Totals.Booked
		}
	}
	view.Head = payoutsHead(v, &totals)
	if slices.Equal(totals.Booked, listed.Booked) {
		return
	}
	for _, b := range listed.Booked {
		view.Head.Sums = append(view.Head.Sums, keyValue{v.say("records.net.listed"), shownIn(minorOf(b.Net), b.Net.Currency)})
	}
	if len(totals.Booked) > 0 {
		view.Booked = v.URL.Path + other.query()
	}
}

// ordersMeant links to the records of each order that a search without payouts may mean.
// isOnlyMatch is true for the only one, unless that is a guess.
func ordersMeant(v *visit, f recordFilter) (links []choice, isCertain bool) {
	if f.Search == "" || !v.can("search-orders") {
		return nil, false
	}
	if len(f.Fields()) > 1 { // the other filters may have emptied the list
		unfiltered, err := covered(v).PayoutsPage(v.Context(), client.PayoutFilter{Search: f.Search}, client.Page{Limit: 1})
		if err != nil || len(unfiltered.Payouts) > 0 {
			return nil, false
		}
	}
	found, _ := findOrders(v, covered(v), f.Search, payMatches) // not every source of orders can search
	numbers := found.numbers()
	if slices.Contains(numbers, f.Search) {
		return nil, false
	}
	for _, f.Search = range numbers {
		links = append(links, choice{Name: f.Search, Href: v.URL.Path + f.query()})
	}
	return links, isOnlyMatch(found)
}

// reasonsOffered limits the filter if programs invent reasons.
const reasonsOffered = 50

// agentsOffered is how many names the filter offers; others are typed.
const agentsOffered = 200

// withThe is a list that has one more, where it is not there yet.
func withThe(one string, all ...string) []string {
	if one != "" && !slices.Contains(all, one) {
		all = append(all, one)
	}
	return all
}

// firstAdministrator is the account that set-up creates. In a shop that runs its own ledger, it is no platform.
const firstAdministrator = "platform/admin"

// who is an actor as "role/account" says it: the account, and the role alone where there is
// none.
func who(v *visit, actor string) string {
	if domain.ParseActor(actor).OnSeenLink() {
		return v.label("role", string(domain.RoleCustomer)) // staff see every link that they send; the history says so
	}
	if isOwnerAsAdministrator(v, actor) {
		return ownerName(v)
	}
	if actor == firstAdministrator {
		return v.say("people.administrator")
	}
	role, id, _ := strings.Cut(v.withOwnerID(actor), "/")
	if id == "" || id == role { // the set-up's own accounts
		return v.label("role", role)
	}
	return id
}

// isOwnerAsAdministrator reports whether an actor is the user, who owns this shop, in their other role.
// The console chooses the role for each action, so the two should not look like two people.
// That account passes from owner to owner, so once the shop has changed hands, it is called by its role.
func isOwnerAsAdministrator(v *visit, actor string) bool {
	isActor := func(m types.Membership) bool { return m.Role+"/"+m.Account == actor }
	isFounder := v.about.FormerOwners == nil
	return actor == firstAdministrator && isFounder && slices.ContainsFunc(v.caller.Roles, isActor) && v.ownerRole(v.about.ID).Role != ""
}

// ownerName is what lists call the merchant's owner.
func ownerName(v *visit) string {
	return who(v, domain.Actor{Role: domain.RoleOwner, ID: v.about.Owner}.String())
}

// withOwnerID completes an actor that names the merchant's owner by role alone, as the CLI does.
func (v *visit) withOwnerID(actor string) string {
	if actor != string(domain.RoleOwner) {
		return actor
	}
	first := v.about.Owner
	if former := domain.Each(v.about.FormerOwners); len(former) > 0 {
		first = former[0]
	}
	return domain.Actor{Role: domain.RoleOwner, ID: first}.String()
}

// ownName is the user's login, but for an agent the account, as in every list.
func (v *visit) ownName() string {
	if v.caller.Role == string(domain.RoleAgent) || v.caller.User == "" {
		return v.caller.Subject
	}
	return v.caller.User
}

// isCaller reports whether an actor is the user.
func (v *visit) isCaller(actor string) bool {
	return v.withOwnerID(actor) == v.caller.Role+"/"+v.caller.Subject
}
