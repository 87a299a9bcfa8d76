package console

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// RecordFilter is which records somebody wants to see, as it stands in the address. Days
// are the merchant's, and the last one is part of it.
type RecordFilter struct {
	Month, From, To  string
	Status           []string
	Reason, Agent    string
	Least, Most      string // amounts
	Search, Customer string

	ItemPart, Label string
	Unpaid          string // not empty: only payouts whose customer is still unpaid
	// Links set these; the form only passes them on.
	Item, Rule, Requester, Without, CustomerOf, Booked, Currency string
}

// Places are the fields by their names in the address.
func (f *RecordFilter) Places() map[string]*string {
	return map[string]*string{
		"month": &f.Month, "from": &f.From, "to": &f.To, "reason": &f.Reason, "agent": &f.Agent, "least": &f.Least, "most": &f.Most,
		"search": &f.Search, "customer": &f.Customer, "item": &f.Item, "item_part": &f.ItemPart, "label": &f.Label, "unpaid": &f.Unpaid,
		"rule": &f.Rule, "requester": &f.Requester, "without": &f.Without, "customer_of": &f.CustomerOf, "booked": &f.Booked, "currency": &f.Currency,
	}
}

// NewRecordFilter reads the filter from the request.
func NewRecordFilter(v *Visit) RecordFilter {
	var f RecordFilter
	_ = v.ParseForm() // what can't be read is no filter
	for name, to := range f.Places() {
		*to = strings.TrimSpace(v.Form.Get(name))
	}
	f.Search = pasted.Number(f.Search)
	f.Item = v.Form.Get("item") // it must match exactly
	for _, s := range v.Form["status"] {
		if s != "" {
			f.Status = append(f.Status, s)
		}
	}
	if !f.CanBeBooked() {
		f.Booked = ""
	}
	return f
}

// CanBeBooked is false if it asks for requests that moved no money, which belong to the day on
// which they were made.
func (f *RecordFilter) CanBeBooked() bool {
	movedNone := func(s string) bool { return s != string(domain.Paid) && s != string(domain.Returned) }
	return f.Unpaid == "" && !slices.ContainsFunc(f.Status, movedNone)
}

// countsAsReport reports whether the list's totals are the report's. Otherwise they have money of
// other days, or other articles' shares.
func countsAsReport(f *RecordFilter) bool {
	return f.Booked != "" || f.Month+f.From+f.To+f.Item+f.ItemPart == "" && f.Without != "item"
}

// Fields are the filter as hidden fields of a form.
func (f *RecordFilter) Fields() (all []Hidden) {
	for name, value := range f.Places() {
		if *value != "" {
			all = append(all, Hidden{Name: name, Value: *value})
		}
	}
	for _, s := range f.Status {
		all = append(all, Hidden{Name: "status", Value: s})
	}
	slices.SortStableFunc(all, func(a, b Hidden) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// Query is the filter as the end of an address.
func (f *RecordFilter) Query() string {
	q := url.Values{}
	for _, h := range f.Fields() {
		q.Add(h.Name, h.Value)
	}
	if len(q) == 0 {
		return ""
	}
	return "?" + q.Encode()
}

// Linked are the filters that the form has no fields for.
func (f *RecordFilter) Linked() []Hidden {
	return slices.DeleteFunc(f.Fields(), func(h Hidden) bool {
		return !slices.Contains([]string{"item", "rule", "requester", "without", "customer_of", "booked", "currency"}, h.Name)
	})
}

// applied names the statuses that no tab shows and the filters of a link, each with the address that removes it.
func applied(f *RecordFilter, v *Visit) (all []Choice) {
	if !hasTab(f) {
		for i, status := range f.Status {
			other := *f
			other.Status = slices.Delete(slices.Clone(f.Status), i, i+1)
			all = append(all, Choice{Name: StateLabel(v.Lang, status), Href: v.URL.Path + other.Query()})
		}
	}
	if len(f.Linked()) == 0 && f.Label == "" {
		return all
	}
	names := map[string]string{
		"month": f.Month, "from": v.Say("records.from") + " " + f.From, "to": v.Say("records.to") + " " + f.To, "item": f.Item, "label": f.Label,
		"rule": RuleName(v, f.Rule), "requester": Who(v, f.Requester), "booked": v.Say("records.booked"), "currency": f.Currency,
		"customer_of": v.Say("records.customer_of", "order", f.CustomerOf), "reason": ReasonName(v, f.Reason),
	}
	if without := "report.without." + f.Without; HasText(without) {
		names["without"] = v.Say(without)
	}
	for _, field := range []string{"item", "label", "customer_of", "without", "reason", "requester", "rule", "month", "from", "to", "booked", "currency"} {
		other := *f
		if value := other.Places()[field]; *value != "" {
			*value = ""
			all = append(all, Choice{Name: names[field], Href: v.URL.Path + other.Query()})
		}
	}
	return all
}

// hasTab reports whether the marked tab says which statuses are chosen.
func hasTab(f *RecordFilter) bool {
	for _, g := range StateGroups {
		if slices.Equal(f.Status, g.States) {
			return f.Unpaid == ""
		}
	}
	return false
}

// More tells whether something is chosen that the first line does not show.
func (f *RecordFilter) More() bool {
	return f.Agent+f.Least+f.Most+f.Customer+f.ItemPart != "" || len(f.Linked()) == 0 && f.Month+f.From+f.To+f.Reason != ""
}

// Any tells whether anything is chosen.
func (f *RecordFilter) Any() bool { return len(f.Fields()) > 0 }

// Status1 is the one state that is chosen, "" for none or several.
func (f *RecordFilter) Status1() string {
	if len(f.Status) == 1 {
		return f.Status[0]
	}
	return ""
}

// Ask is the filter as the API takes it.
func (f *RecordFilter) Ask(v *Visit) (client.PayoutFilter, error) {
	out := client.PayoutFilter{
		Statuses: f.Status, Agent: f.Agent, Search: f.Search, Customer: f.Customer,
		Item: f.Item, CustomerLabel: f.Label, CustomerOf: f.CustomerOf, Without: f.Without, RequestedBy: f.Requester, Booked: f.Booked != "",
		DecidingRule: f.Rule, Currency: f.Currency, Unpaid: f.Unpaid != "", ItemContains: f.ItemPart,
	}
	if f.Requester == "" && f.Agent == OwnerName(v) {
		out.Agent, out.RequestedBy = "", string(domain.RoleOwner)
	}
	if f.Reason != "" {
		out.Reasons = []string{f.Reason}
	}
	var err error
	if out.On, err = f.days(v); err != nil {
		return out, err
	}
	for _, bound := range []struct {
		text string
		to   *string
	}{{f.Least, &out.MinAmount}, {f.Most, &out.MaxAmount}} {
		if bound.text == "" {
			continue
		}
		amount, err := Money(v, bound.text)
		if err != nil {
			return out, err
		}
		*bound.to, out.Currency = amount.Amount, amount.Currency
	}
	minorIn := func(amount string) int64 { return MinorOf(types.Sum{Amount: amount, Currency: out.Currency}) }
	if out.MaxAmount != "" && minorIn(out.MinAmount) > minorIn(out.MaxAmount) {
		return out, v.WrongField("most", "records.amounts.reversed")
	}
	return out, nil
}

// DayAfter is the day behind a date, since lists end before one.
func DayAfter(day string) (string, error) {
	if day == "" {
		return "", nil
	}
	t, err := time.Parse(time.DateOnly, day)
	return t.AddDate(0, 0, 1).Format(time.DateOnly), err
}

// exportOf is the filter as exports take it.
func exportOf(f *RecordFilter, v *Visit, format string) (types.ExportRequest, error) {
	of, err := f.Ask(v)
	q := types.ExportRequest{
		What: "payouts", Format: format, BOM: format == "csv", Language: string(v.Lang), Month: of.On.Month, Status: of.Statuses, Reason: of.Reasons,
		Agent: of.Agent, Search: of.Search, Customer: of.Customer, Currency: of.Currency, MinAmount: of.MinAmount, MaxAmount: of.MaxAmount,
		LocalFrom: of.On.From, Before: of.On.Before, DecidingRule: of.DecidingRule,
		Item: of.Item, CustomerLabel: of.CustomerLabel, CustomerOf: of.CustomerOf, Without: of.Without, RequestedBy: of.RequestedBy, Booked: of.Booked,
		Unpaid: of.Unpaid, ItemContains: of.ItemContains,
	}
	return q, err
}
