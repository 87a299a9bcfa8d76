// Package display has the small values that pages are made of, and writes amounts and codes as people read them.
package display

import "fmt"

// Hidden is a hidden field of a form.
type Hidden struct{ Name, Value string }

// KeyValue is a line of a policy.
type KeyValue struct{ Key, Value string }

// Pager leads to the other pages of a list, by the address of this one.
type Pager struct{ First, Previous, Next string }

// Choice is a link that stands for a part of what there is.
type Choice struct {
	Name, Href string
	Here       bool
}

// field is a labelled control of a form, for the template "field".
type field struct {
	Name, Label, Value string
	Type, Help, Error  string
	Mode               string // of the keyboard on a phone: decimal, numeric
	Complete           string // autocomplete
	Placeholder        string // what the empty field means
	Prefix             string // before what is typed, such as a currency
	Rows               int    // more than none: several lines
	Max                int    // characters
	Required, Focus    bool
}

// newField makes one from its name, label and value, and pairs of what else it has.
func newField(name, label, value string, more ...any) (field, error) {
	f := field{Name: name, Label: label, Value: value, Type: "text", Complete: "off"}
	for i := 0; i+1 < len(more); i += 2 {
		key, _ := more[i].(string) // another type is none of the names
		var ok bool
		switch v := more[i+1].(type) {
		case string:
			to, known := map[string]*string{
				"type": &f.Type, "help": &f.Help, "error": &f.Error, "mode": &f.Mode, "complete": &f.Complete, "prefix": &f.Prefix, "placeholder": &f.Placeholder,
			}[key]
			if ok = known; ok {
				*to = v
			}
		case int:
			to, known := map[string]*int{"rows": &f.Rows, "max": &f.Max}[key]
			if ok = known; ok {
				*to = v
			}
		case bool:
			to, known := map[string]*bool{"required": &f.Required, "focus": &f.Focus}[key]
			if ok = known; ok {
				*to = v
			}
		}
		if !ok {
			return f, fmt.Errorf("a field has no %v that is a %T", more[i], more[i+1])
		}
	}
	return f, nil
}

// TableHead is the line above a table, for the template "tablehead".
type TableHead struct {
	Count  int64      // rows that match the filter, on all pages
	More   bool       // Count is a lower bound
	Sums   []KeyValue // label and formatted amount
	Export *ExportForm
	Links  []Choice // further downloads

	pageOnly bool // Count is that of this page alone
}

// Message names the text that states the count.
func (h *TableHead) Message() string {
	switch {
	case h.pageOnly:
		return "parts.rows.page"
	case h.More:
		return "parts.rows.more"
	}
	return "parts.rows"
}

// PageHead is the head of a table whose total is not known unless it has a single page.
func PageHead(rows int, p *Pager) *TableHead {
	return &TableHead{Count: int64(rows), pageOnly: p != nil}
}

// ExportForm downloads the rows of a table through ExportsPage.
type ExportForm struct {
	Form    *Form
	What    string
	Fields  []Hidden // the filter
	Formats []string
	List    string // address of the earlier exports
}

// Form is what every form of a page has, by the template "form": the key of what it
// asks for, drawn when it was shown, and its merchant. So a double click, a second tab
// or the back button does nothing twice.
type Form struct {
	Key      string
	Merchant string
	Name     string
}

// Named is the form under a name that no other form on its page has. A named form gets its
// values back when it is not accepted.
func (f Form) Named(name string) Form {
	f.Name = name
	return f
}
