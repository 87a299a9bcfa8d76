package console

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/format/pasted"
)

// recordFilter is which records somebody wants to see, as it stands in the address. Days
// are the merchant's, and the last one is part of it.
type recordFilter struct {
	Month, From, To  string
	Status           []string
	Reason, Agent    string
	Least, Most      string // amounts
	Search, Customer string
}

// places are the fields by their names in the address.
func (f *recordFilter) places() map[string]*string {
	return map[string]*string{
		"month": &f.Month, "from": &f.From, "to": &f.To, "reason": &f.Reason, "agent": &f.Agent, "least": &f.Least, "most": &f.Most,
		"search": &f.Search, "customer": &f.Customer,
	}
}

func (v *visit) recordFilter() recordFilter {
	var f recordFilter
	_ = v.ParseForm() // what can't be read is no filter
	for name, to := range f.places() {
		*to = strings.TrimSpace(v.Form.Get(name))
	}
	f.Search = pasted.Number(f.Search)
	for _, s := range v.Form["status"] {
		if s != "" {
			f.Status = append(f.Status, s)
		}
	}
	if f.From != "" || f.To != "" {
		f.Month = ""
	}
	return f
}

// Fields are the filter as hidden fields of a form.
func (f *recordFilter) Fields() (all []hidden) {
	for name, value := range f.places() {
		if *value != "" {
			all = append(all, hidden{name, *value})
		}
	}
	for _, s := range f.Status {
		all = append(all, hidden{"status", s})
	}
	slices.SortStableFunc(all, func(a, b hidden) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// query is the filter as the end of an address.
func (f *recordFilter) query() string {
	q := url.Values{}
	for _, h := range f.Fields() {
		q.Add(h.Name, h.Value)
	}
	if len(q) == 0 {
		return ""
	}
	return "?" + q.Encode()
}

// More tells whether something is chosen that the first line does not show.
func (f *recordFilter) More() bool {
	return f.Month+f.From+f.To+f.Reason+f.Agent+f.Least+f.Most+f.Customer != ""
}

// Any tells whether anything is chosen.
func (f *recordFilter) Any() bool { return f.More() || f.Search != "" || len(f.Status) > 0 }

// Status1 is the one state that is chosen, "" for none or several.
func (f *recordFilter) Status1() string {
	if len(f.Status) == 1 {
		return f.Status[0]
	}
	return ""
}

// ask is the filter as the API takes it.
func (f *recordFilter) ask(v *visit) (client.PayoutFilter, error) {
	out := client.PayoutFilter{
		On: client.Days{Month: f.Month, From: f.From}, Statuses: f.Status, Agent: f.Agent, Search: f.Search, Customer: f.Customer,
	}
	if f.Reason != "" {
		out.Reasons = []string{f.Reason}
	}
	var err error
	if out.On.To, err = dayAfter(f.To); err != nil {
		return out, v.wrongField("to", "records.day", "day", f.To)
	}
	if _, err := dayAfter(f.From); err != nil {
		return out, v.wrongField("from", "records.day", "day", f.From)
	}
	for _, bound := range []struct {
		text string
		to   *string
	}{{f.Least, &out.MinAmount}, {f.Most, &out.MaxAmount}} {
		if bound.text == "" {
			continue
		}
		amount, err := v.money(bound.text)
		if err != nil {
			return out, err
		}
		*bound.to, out.Currency = amount.Amount, amount.Currency
	}
	return out, nil
}

// dayAfter is the day behind a date, since lists end before one.
func dayAfter(day string) (string, error) {
	if day == "" {
		return "", nil
	}
	t, err := time.Parse(time.DateOnly, day)
	return t.AddDate(0, 0, 1).Format(time.DateOnly), err
}

// export is the filter as exports take it: their times are moments.
func (f *recordFilter) export(v *visit, format string) (types.ExportRequest, error) {
	of, err := f.ask(v)
	q := types.ExportRequest{
		What: "payouts", Format: format, BOM: format == "csv", Language: string(v.lang), Month: of.On.Month, Status: of.Statuses, Reason: of.Reasons,
		Agent: of.Agent, Search: of.Search, Customer: of.Customer, Currency: of.Currency, MinAmount: of.MinAmount, MaxAmount: of.MaxAmount,
	}
	for _, bound := range []struct {
		day string
		to  **time.Time
	}{{of.On.From, &q.From}, {of.On.To, &q.To}} {
		if bound.day == "" || err != nil {
			continue
		}
		var at time.Time
		at, err = time.ParseInLocation(time.DateOnly, bound.day, v.zone)
		*bound.to = &at
	}
	return q, err
}
