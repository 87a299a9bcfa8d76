package parts

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/console/display"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/text/pasted"
)

// RecordsShown is how many are on one page: enough to look through, and far below what a
// phone takes long to load.
const RecordsShown = 50

// RecordRow is one payout.
type RecordRow struct {
	types.Payout
	Asked *shell.Moment
	By    string
	Href  string
	Rule  string // that refused it
	Debt  string // what its customer is owed, in words
	Shop  string // its merchant, in a list of several
}

// RecordRows describes payouts for a list.
func RecordRows(v *shell.Visit, payouts []types.Payout) (rows []RecordRow) {
	profiles := MerchantProfiles{}
	for _, p := range payouts {
		rows = append(rows, RecordRow{Payout: p, Asked: On(v.At(p.RequestedAt), p.RequestedDay), By: Requester(v, &p), Href: shell.Root + "/records/" + display.Escape(p.PayoutNo)})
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
func Who(v *shell.Visit, actor string) string {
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
func IsOwnerAsAdministrator(v *shell.Visit, actor string) bool {
	isActor := func(m types.Membership) bool { return m.Role+"/"+m.Account == actor }
	isFounder := v.About.FormerOwners == nil
	return actor == FirstAdministrator && isFounder && slices.ContainsFunc(v.Caller.Roles, isActor) && v.OwnerRole(v.About.ID).Role != ""
}

// OwnerName is what lists call the merchant's owner.
func OwnerName(v *shell.Visit) string {
	return Who(v, domain.Actor{Role: domain.RoleOwner, ID: v.About.Owner}.String())
}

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
func NewRecordFilter(v *shell.Visit) RecordFilter {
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

// Fields are the filter as hidden fields of a form.
func (f *RecordFilter) Fields() (all []display.Hidden) {
	for name, value := range f.Places() {
		if *value != "" {
			all = append(all, display.Hidden{Name: name, Value: *value})
		}
	}
	for _, s := range f.Status {
		all = append(all, display.Hidden{Name: "status", Value: s})
	}
	slices.SortStableFunc(all, func(a, b display.Hidden) int { return strings.Compare(a.Name, b.Name) })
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
func (f *RecordFilter) Linked() []display.Hidden {
	return slices.DeleteFunc(f.Fields(), func(h display.Hidden) bool {
		return !slices.Contains([]string{"item", "rule", "requester", "without", "customer_of", "booked", "currency"}, h.Name)
	})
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
func (f *RecordFilter) Ask(v *shell.Visit) (client.PayoutFilter, error) {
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
	minorIn := func(amount string) int64 { return display.MinorOf(types.Sum{Amount: amount, Currency: out.Currency}) }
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

// On returns a moment for a row that counts on a day. After a change of time zone, the merchant's clock may put
// the moment on another day: the row then shows only the day, under which it is listed.
func On(m *shell.Moment, day string) *shell.Moment {
	if m == nil || day == "" || m.Text[:len(time.DateOnly)] == day {
		return m
	}
	return &shell.Moment{ISO: m.ISO, Text: day}
}

// CheckDays rejects the fields from and to unless they are days, in that order. Either may be empty.
func CheckDays(v *shell.Visit, from, to string) error {
	for _, day := range []display.KeyValue{{Key: "from", Value: from}, {Key: "to", Value: to}} {
		if _, err := time.Parse(time.DateOnly, day.Value); err != nil && day.Value != "" {
			return v.WrongField(day.Key, "records.day", "day", day.Value)
		}
	}
	if to != "" && from > to {
		return v.WrongField("to", "records.days.reversed", "from", from, "to", to)
	}
	return nil
}

// days returns the filter's period. A month and dates both apply, as any two filters do.
func (f *RecordFilter) days(v *shell.Visit) (client.Days, error) {
	if err := CheckDays(v, f.From, f.To); err != nil {
		return client.Days{}, err
	}
	if f.From+f.To == "" {
		return client.Days{Month: f.Month}, nil
	}
	from, to := f.From, f.To
	if f.Month != "" {
		first, err := time.Parse(MonthLayout, f.Month)
		if err != nil {
			return client.Days{}, v.WrongField("month", "report.month", "text", f.Month)
		}
		month := MonthsUpTo(first, 1)
		from, to = max(from, month.From()), min(cmp.Or(to, month.To()), month.To())
		if from > to {
			return client.Days{}, v.WrongField("month", "records.days.outside", "month", f.Month)
		}
	}
	before, err := DayAfter(to)
	return client.Days{From: from, Before: before}, err
}
