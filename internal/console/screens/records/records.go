// Package records has the list of payouts, the search, and the pages of one payout.
package records

import (
	"embed"
	"net/url"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

//go:embed templates
var templates embed.FS

// Screen is for console.Screens.
var Screen = shell.Screen{Templates: templates, Handlers: []shell.Handler{attachmentHandler, evidenceHandler, recordHandler, recordsHandler, replayHandler, searchHandler}}

// recordsHandler lists payouts and refused requests. Its address is the filter, so that it can
// be kept, sent to a colleague and gone back to.
var recordsHandler = shell.Handler{Of: &shell.RecordsPage, Get: showRecords}

type recordsView struct {
	Filter   parts.RecordFilter
	Scopes   []display.Choice // only for all merchants
	Groups   []display.Choice // of states, as links
	Applied  []display.Choice
	Reasons  []parts.ReasonOption
	Agents   []string
	Rows     []parts.RecordRow
	Pager    *display.Pager
	Head     *display.TableHead
	Booked   string // address of the list behind net paid, if that is another one
	Customer *customerCard
	Orders   []display.Choice // see ordersMeant
	Pay      bool             // the person may request a payout
}

func showRecords(v *shell.Visit) (any, error) {
	view := &recordsView{Filter: parts.NewRecordFilter(v), Pay: v.Open(&shell.PayPage)}
	f := &view.Filter
	for _, g := range display.StateGroups {
		other := *f
		other.Status, other.Unpaid = g.States, ""
		here := f.Unpaid == "" && slices.Equal(f.Status, g.States)
		view.Groups = append(view.Groups, display.Choice{Name: v.Say("records.group." + g.Name), Href: v.URL.Path + other.Query(), Here: here})
	}
	unpaid := *f
	unpaid.Status, unpaid.Unpaid = nil, "yes"
	view.Groups = append(view.Groups, display.Choice{Name: v.Say("todo.unpaid"), Href: v.URL.Path + unpaid.Query(), Here: f.Unpaid != ""})
	all := v.CoversCurrency()
	if all { // no merchant's policy or currency applies
		v.Deciding, v.About.Profile.Currency = &domain.Policy{}, f.Currency
		currencies, err := parts.AllCurrencies(v)
		if err != nil {
			return nil, err
		}
		view.Scopes = v.Scopes(currencies)
	}
	view.Applied = applied(f, v)
	reasons, err := parts.AllowedReasons(v)
	if err != nil {
		return nil, err
	}
	requested, err := parts.Covered(v).Statistics(v.Context(), client.StatisticsFilter{By: "reason", Currency: f.Currency})
	if err == nil { // an import or an earlier policy may have had other reasons; without them the list still works
		for _, g := range requested.Groups[:min(len(requested.Groups), reasonsOffered)] {
			reasons = parts.WithThe(g.Group, reasons...)
		}
	}
	view.Reasons = parts.ReasonOptions(v, parts.WithThe(f.Reason, reasons...))
	if !all && v.Can("list-agents") {
		agents, err := v.Merchant.Agents(v.Context())
		if err != nil {
			return view, err
		}
		view.Agents = []string{parts.OwnerName(v)}
		for _, a := range agents.Agents[:min(len(agents.Agents), agentsOffered)] {
			view.Agents = append(view.Agents, a.ID)
		}
	}
	asked, err := f.Ask(v)
	if err != nil {
		return view, err
	}
	asked.Totals = true
	page, err := parts.Covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: parts.RecordsShown, Cursor: v.FormValue("cursor")})
	if err != nil {
		return view, err
	}
	if len(page.Payouts) == 0 {
		var isCertain bool
		if view.Orders, isCertain = ordersMeant(v, *f); isCertain {
			return shell.Redirect(view.Orders[0].Href), nil
		}
	}
	view.Rows, view.Pager, view.Head = parts.RecordRows(v, page.Payouts), v.NewPager(page.Next), payoutsHead(v, page.Totals)
	if !countsAsReport(f) {
		view.separateNets(v, asked, *page.Totals)
	}
	view.Head.Export = parts.NewExportForm(v, "payouts", f.Fields()...)
	view.Customer, err = newCustomerCard(v, f, page.Payouts)
	return view, err
}

// separateNets heads a list of requests with the report's net paid. If the listed payouts add up to
// something else, that gets a name of its own.
func (view *recordsView) separateNets(v *shell.Visit, asked client.PayoutFilter, listed types.Totals) {
	totals, other := listed, view.Filter
	totals.Booked = nil
	asked.Booked, other.Booked = true, "yes"
	if other.CanBeBooked() {
		page, err := parts.Covered(v).PayoutsPage(v.Context(), asked, client.Page{Limit: 1})
		if err == nil { // a period may be too large for it; the list still works
			totals.Booked = page.Totals.Booked
		}
	}
	view.Head = payoutsHead(v, &totals)
	if slices.Equal(totals.Booked, listed.Booked) {
		return
	}
	for _, b := range listed.Booked {
		view.Head.Sums = append(view.Head.Sums, display.KeyValue{Key: v.Say("records.net.listed"), Value: display.ShownIn(display.MinorOf(b.Net), b.Net.Currency)})
	}
	if len(totals.Booked) > 0 {
		view.Booked = v.URL.Path + other.Query()
	}
}

// ordersMeant links to the records of each order that a search without payouts may mean.
// isCertain is true for the only one, unless that is a guess or has no payout either.
func ordersMeant(v *shell.Visit, f parts.RecordFilter) (links []display.Choice, isCertain bool) {
	if f.Search == "" || !v.Can("search-orders") {
		return nil, false
	}
	if len(f.Fields()) > 1 { // the other filters may have emptied the list
		unfiltered, err := parts.Covered(v).PayoutsPage(v.Context(), client.PayoutFilter{Search: f.Search}, client.Page{Limit: 1})
		if err != nil || len(unfiltered.Payouts) > 0 {
			return nil, false
		}
	}
	found, _ := parts.FindOrders(v, parts.Covered(v), f.Search, shell.PayMatches) // not every source of orders can search
	numbers := found.Numbers()
	if slices.Contains(numbers, f.Search) {
		return nil, false
	}
	for _, f.Search = range numbers {
		links = append(links, display.Choice{Name: f.Search, Href: v.URL.Path + f.Query()})
	}
	if !isOnlyMatch(found) {
		return links, false
	}
	its, _ := parts.Covered(v).PayoutsPage(v.Context(), client.PayoutFilter{Search: numbers[0]}, client.Page{Limit: 1}) // the link stays
	return links, len(its.Payouts) > 0
}

// reasonsOffered limits the filter if programs invent reasons.
const reasonsOffered = 50

// agentsOffered is how many names the filter offers; others are typed.
const agentsOffered = 200

// countsAsReport reports whether the list's totals are the report's. Otherwise they have money of
// other days, or other articles' shares.
func countsAsReport(f *parts.RecordFilter) bool {
	return f.Booked != "" || f.Month+f.From+f.To+f.Item+f.ItemPart == "" && f.Without != "item"
}

// applied names the statuses that no tab shows and the filters of a link, each with the address that removes it.
func applied(f *parts.RecordFilter, v *shell.Visit) (all []display.Choice) {
	if !hasTab(f) {
		for i, status := range f.Status {
			other := *f
			other.Status = slices.Delete(slices.Clone(f.Status), i, i+1)
			all = append(all, display.Choice{Name: display.StateLabel(v.Lang, status), Href: v.URL.Path + other.Query()})
		}
	}
	if len(f.Linked()) == 0 && f.Label == "" {
		return all
	}
	names := map[string]string{
		"month": f.Month, "from": v.Say("records.from") + " " + f.From, "to": v.Say("records.to") + " " + f.To, "item": f.Item, "label": f.Label,
		"rule": parts.RuleName(v, f.Rule), "requester": parts.Who(v, f.Requester), "booked": v.Say("records.booked"), "currency": f.Currency,
		"customer_of": v.Say("records.customer_of", "order", f.CustomerOf), "reason": parts.ReasonName(v, f.Reason),
	}
	if without := "report.without." + f.Without; display.HasText(without) {
		names["without"] = v.Say(without)
	}
	for _, field := range []string{"item", "label", "customer_of", "without", "reason", "requester", "rule", "month", "from", "to", "booked", "currency"} {
		other := *f
		if value := other.Places()[field]; *value != "" {
			*value = ""
			all = append(all, display.Choice{Name: names[field], Href: v.URL.Path + other.Query()})
		}
	}
	return all
}

// hasTab reports whether the marked tab says which statuses are chosen.
func hasTab(f *parts.RecordFilter) bool {
	for _, g := range display.StateGroups {
		if slices.Equal(f.Status, g.States) {
			return f.Unpaid == ""
		}
	}
	return false
}

// payoutsHead keeps money that is only reserved apart from money that moved.
func payoutsHead(v *shell.Visit, totals *types.Totals) *display.TableHead {
	head := parts.TotalsHead(v, totals, []parts.SumOf{{Label: "records.reserved", Groups: parts.OpenStates()}})
	head.Sums = append(netPaid(v, totals.Booked), head.Sums...)
	return head
}

// netPaid is that figure with its parts, for each currency.
func netPaid(v *shell.Visit, booked []types.Booked) (all []display.KeyValue) {
	for _, b := range booked {
		var s parts.BookedSum
		s.Add(b)
		all = append(all, display.KeyValue{Key: v.Say("report.net"), Value: display.ShownIn(s.Net, b.Net.Currency)})
		all = append(all, s.Parts(v, b.Net.Currency)...)
	}
	return all
}

// marksRead is the API's largest page of marks.
const marksRead = 1000

// customerCard heads a list of one customer's payouts.
type customerCard struct {
	Label, Account string
	All            string // address of the list without its other filters, if it has any
	Mark           string // address of the form, if the person may mark them
	Marked         bool
}

// isLabel reports whether somebody typed a label, in any case and with or without its hyphen.
func isLabel(typed, label string) bool {
	return label != "" && strings.EqualFold(strings.ReplaceAll(typed, "-", ""), strings.ReplaceAll(label, "-", ""))
}

func customerAddress(label string) string {
	return shell.Root + "/records?" + url.Values{"label": {label}}.Encode()
}

// newCustomerCard is nil unless the filter chose the payouts by their customer.
func newCustomerCard(v *shell.Visit, f *parts.RecordFilter, payouts []types.Payout) (*customerCard, error) {
	if len(payouts) == 0 {
		return nil, nil
	}
	newest := payouts[0]
	chosen := f.Label+f.Customer+f.CustomerOf != "" || isLabel(f.Search, newest.CustomerLabel)
	if !chosen || slices.ContainsFunc(payouts, func(p types.Payout) bool { return p.CustomerLabel != newest.CustomerLabel }) {
		return nil, nil
	}
	card := &customerCard{Label: newest.CustomerLabel, Account: newest.Customer}
	if v.CoversCurrency() { // marks belong to one merchant
		return card, nil
	}
	if len(f.Fields()) > 1 {
		card.All = customerAddress(card.Label)
	}
	if !v.Open(&shell.MarksPage) {
		return card, nil
	}
	if !display.IsErased(card.Account) {
		card.Mark = shell.Root + shell.MarksPage.Path + "?number=" + url.QueryEscape(newest.PayoutNo)
	}
	page := client.Page{Limit: marksRead}
	for {
		found, err := v.Merchant.CustomerMarks(v.Context(), page)
		card.Marked = slices.ContainsFunc(found.Marks, func(m types.CustomerMark) bool { return person.Label(m.Pseudonym) == card.Label })
		if err != nil || card.Marked || found.Next == "" {
			return card, err
		}
		page.Cursor = found.Next
	}
}
