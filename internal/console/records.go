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
var recordsHandler = Handler{Of: &RecordsPage, Get: showRecords}

// RecordsShown is how many are on one page: enough to look through, and far below what a
// phone takes long to load.
const RecordsShown = 50

type recordsView struct {
	Filter   RecordFilter
	Scopes   []Choice // only for all merchants
	Groups   []Choice // of states, as links
	Applied  []Choice
	Reasons  []ReasonOption
	Agents   []string
	Rows     []RecordRow
	Pager    *Pager
	Head     *TableHead
	Booked   string // address of the list behind net paid, if that is another one
	Customer *customerCard
	Orders   []Choice // see ordersMeant
	Pay      bool     // the person may request a payout
}

// RecordRow is one payout.
type RecordRow struct {
	types.Payout
	Asked *Moment
	By    string
	Href  string
	Rule  string // that refused it
	Debt  string // what its customer is owed, in words
	Shop  string // its merchant, in a list of several
}

// RecordRows describes payouts for a list.
func RecordRows(v *Visit, payouts []types.Payout) (rows []RecordRow) {
	profiles := MerchantProfiles{}
	for _, p := range payouts {
		rows = append(rows, RecordRow{Payout: p, Asked: On(v.At(p.RequestedAt), p.RequestedDay), By: Requester(v, &p), Href: Root + "/records/" + Escape(p.PayoutNo)})
		row := &rows[len(rows)-1]
		if p.Status == string(domain.Refused) {
			row.Rule = RuleName(v, p.DecidingRule)
		}
		if p.Owed != nil {
			row.Debt = debtInWords(v, &p)
		}
		if v.CoversCurrency() {
			name, there := profiles.Visit(v, p.Merchant)
			row.Shop, row.Asked = name, On(there.At(p.RequestedAt), p.RequestedDay)
		}
	}
	return rows
}

// recordColumns are the columns of the list, by the names that exports have.
var recordColumns = []string{"order_no", "customer_account", "amount", "status", "reason", "requested_at", "requested_by"}

// Choice is a link that stands for a part of what there is.
type Choice struct {
	Name, Href string
	Here       bool
}

// StateGroups are what people ask for: by the state, in the order of the tabs.
var StateGroups = []struct {
	Name   string
	States []string
}{
	{"all", nil},
	{"open", []string{"REQUESTED", "AWAITING_SMS", "AWAITING_APPROVAL", "AUTHORIZED", "SUBMITTED", "UNKNOWN"}},
	{"paid", []string{"PAID"}},
	{"ended", []string{"FAILED", "RETURNED", "CANCELLED", "EXPIRED", "REJECTED"}},
	{"refused", []string{"REFUSED"}},
}

func showRecords(v *Visit) (any, error) {
	view := &recordsView{Filter: NewRecordFilter(v), Pay: v.Open(&PayPage)}
	f := &view.Filter
	for _, g := range StateGroups {
		other := *f
		other.Status, other.Unpaid = g.States, ""
		here := f.Unpaid == "" && slices.Equal(f.Status, g.States)
		view.Groups = append(view.Groups, Choice{Name: v.Say("records.group." + g.Name), Href: v.URL.Path + other.Query(), Here: here})
	}
	unpaid := *f
	unpaid.Status, unpaid.Unpaid = nil, "yes"
	view.Groups = append(view.Groups, Choice{Name: v.Say("todo.unpaid"), Href: v.URL.Path + unpaid.Query(), Here: f.Unpaid != ""})
	all := v.CoversCurrency()
	if all { // no merchant's policy or currency applies
		v.Deciding, v.About.Profile.Currency = &domain.Policy{}, f.Currency
		currencies, err := AllCurrencies(v)
		if err != nil {
			return nil, err
		}
		view.Scopes = v.Scopes(currencies)
	}
	view.Applied = applied(f, v)
	reasons, err := AllowedReasons(v)
	if err != nil {
		return nil, err
	}
	requested, err := Covered(v).Statistics(v.Context(), client.StatisticsFilter{By: "reason", Currency: f.Currency})
	if err == nil { // an import or an earlier policy may have had other reasons; without them the list still works
		for _, g := range requested.Groups[:min(len(requested.Groups), reasonsOffered)] {
			reasons = WithThe(g.Group, reasons...)
		}
	}
	view.Reasons = ReasonOptions(v, WithThe(f.Reason, reasons...))
	if !all && v.Can("list-agents") {
		agents, err := v.Merchant.Agents(v.Context())
		if err != nil {
			return view, err
		}
		view.Agents = []string{OwnerName(v)}
		for _, a := range agents.Agents[:min(len(agents.Agents), agentsOffered)] {
			view.Agents = append(view.Agents, a.ID)
		}
	}
	asked, err := f.Ask(v)
	if err != nil {
		return view, err
	}
	asked.Totals = true
	page, err := Covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: RecordsShown, Cursor: v.FormValue("cursor")})
	if err != nil {
		return view, err
	}
	if len(page.Payouts) == 0 {
		var isCertain bool
		if view.Orders, isCertain = ordersMeant(v, *f); isCertain {
			return Redirect(view.Orders[0].Href), nil
		}
	}
	view.Rows, view.Pager, view.Head = RecordRows(v, page.Payouts), v.NewPager(page.Next), payoutsHead(v, page.Totals)
	if !countsAsReport(f) {
		view.separateNets(v, asked, *page.Totals)
	}
	view.Head.Export = NewExportForm(v, "payouts", f.Fields()...)
	view.Customer, err = newCustomerCard(v, f, page.Payouts)
	return view, err
}

// separateNets heads a list of requests with the report's net paid. If the listed payouts add up to
// something else, that gets a name of its own.
func (view *recordsView) separateNets(v *Visit, asked client.PayoutFilter, listed types.Totals) {
	totals, other := listed, view.Filter
	totals.Booked = nil
	asked.Booked, other.Booked = true, "yes"
	if other.CanBeBooked() {
		page, err := Covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: 1})
		if err == nil { // a period may be too large for it; the list still works
			totals.Booked = page.Totals.Booked
		}
	}
	view.Head = payoutsHead(v, &totals)
	if slices.Equal(totals.Booked, listed.Booked) {
		return
	}
	for _, b := range listed.Booked {
		view.Head.Sums = append(view.Head.Sums, KeyValue{Key: v.Say("records.net.listed"), Value: ShownIn(MinorOf(b.Net), b.Net.Currency)})
	}
	if len(totals.Booked) > 0 {
		view.Booked = v.URL.Path + other.Query()
	}
}

// ordersMeant links to the records of each order that a search without payouts may mean.
// isOnlyMatch is true for the only one, unless that is a guess.
func ordersMeant(v *Visit, f RecordFilter) (links []Choice, isCertain bool) {
	if f.Search == "" || !v.Can("search-orders") {
		return nil, false
	}
	if len(f.Fields()) > 1 { // the other filters may have emptied the list
		unfiltered, err := Covered(v).PayoutsPage(v.Context(), client.PayoutFilter{Search: f.Search}, client.Page{Limit: 1})
		if err != nil || len(unfiltered.Payouts) > 0 {
			return nil, false
		}
	}
	found, _ := FindOrders(v, Covered(v), f.Search, PayMatches) // not every source of orders can search
	numbers := found.Numbers()
	if slices.Contains(numbers, f.Search) {
		return nil, false
	}
	for _, f.Search = range numbers {
		links = append(links, Choice{Name: f.Search, Href: v.URL.Path + f.Query()})
	}
	return links, isOnlyMatch(found)
}

// reasonsOffered limits the filter if programs invent reasons.
const reasonsOffered = 50

// agentsOffered is how many names the filter offers; others are typed.
const agentsOffered = 200

// WithThe is a list that has one more, where it is not there yet.
func WithThe(one string, all ...string) []string {
	if one != "" && !slices.Contains(all, one) {
		all = append(all, one)
	}
	return all
}

// FirstAdministrator is the account that set-up creates. In a shop that runs its own ledger, it is no platform.
const FirstAdministrator = "platform/admin"

// Who is an actor as "role/account" says it: the account, and the role alone where there is
// none.
func Who(v *Visit, actor string) string {
	if domain.ParseActor(actor).OnSeenLink() {
		return v.Label("role", string(domain.RoleCustomer)) // staff see every link that they send; the history says so
	}
	if IsOwnerAsAdministrator(v, actor) {
		return OwnerName(v)
	}
	if actor == FirstAdministrator {
		return v.Say("people.administrator")
	}
	role, id, _ := strings.Cut(v.WithOwnerID(actor), "/")
	if id == "" || id == role { // the set-up's own accounts
		return v.Label("role", role)
	}
	return id
}

// IsOwnerAsAdministrator reports whether an actor is the user, who owns this shop, in their other role.
// The console chooses the role for each action, so the two should not look like two people.
// That account passes from owner to owner, so once the shop has changed hands, it is called by its role.
func IsOwnerAsAdministrator(v *Visit, actor string) bool {
	isActor := func(m types.Membership) bool { return m.Role+"/"+m.Account == actor }
	isFounder := v.About.FormerOwners == nil
	return actor == FirstAdministrator && isFounder && slices.ContainsFunc(v.Caller.Roles, isActor) && v.OwnerRole(v.About.ID).Role != ""
}

// OwnerName is what lists call the merchant's owner.
func OwnerName(v *Visit) string {
	return Who(v, domain.Actor{Role: domain.RoleOwner, ID: v.About.Owner}.String())
}

// WithOwnerID completes an actor that names the merchant's owner by role alone, as the CLI does.
func (v *Visit) WithOwnerID(actor string) string {
	if actor != string(domain.RoleOwner) {
		return actor
	}
	first := v.About.Owner
	if former := domain.Each(v.About.FormerOwners); len(former) > 0 {
		first = former[0]
	}
	return domain.Actor{Role: domain.RoleOwner, ID: first}.String()
}

// ownName is the user's login, but for an agent the account, as in every list.
func (v *Visit) ownName() string {
	if v.Caller.Role == string(domain.RoleAgent) || v.Caller.User == "" {
		return v.Caller.Subject
	}
	return v.Caller.User
}

// IsCaller reports whether an actor is the user.
func (v *Visit) IsCaller(actor string) bool {
	return v.WithOwnerID(actor) == v.Caller.Role+"/"+v.Caller.Subject
}
