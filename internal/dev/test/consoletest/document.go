package consoletest

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// Document is a response as a browser reads it.
type Document struct {
	Shown
	Root  *html.Node
	Forms []*HtmlForm // those that are posted
}

// HtmlForm is a form with its controls in document order, including those outside of it.
type HtmlForm struct {
	Node    *html.Node
	Source  string // file and line of its template
	To      string
	Fields  []*html.Node
	Buttons []*html.Node
}

// HasAttribute reports whether an element has it, with any value.
func HasAttribute(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

// TextOf is the text within an element.
func TextOf(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			b.WriteString(d.Data)
		}
	}
	return b.String()
}

// ReadDocument parses a page and its forms.
func ReadDocument(t testing.TB, page Shown) *Document {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page.HTML))
	if err != nil {
		t.Fatal(err)
	}
	d := &Document{Shown: page, Root: root}
	for n := range root.Descendants() {
		if n.DataAtom != atom.Form || !strings.EqualFold(htmlform.Attribute(n, "method"), "post") {
			continue
		}
		f := &HtmlForm{Node: n, Source: htmlform.Attribute(n, "data-source"), To: page.At}
		if to := htmlform.Attribute(n, "action"); to != "" {
			f.To = to
		}
		for c := range root.Descendants() {
			ancestors := slices.Collect(c.Ancestors())
			owned := slices.Contains(ancestors, n) || HasAttribute(c, "form") && htmlform.Attribute(c, "form") == htmlform.Attribute(n, "id")
			switch {
			case !owned || slices.ContainsFunc(append(ancestors, c), func(n *html.Node) bool { return HasAttribute(n, "disabled") }):
			case c.DataAtom == atom.Button, htmlform.Attribute(c, "type") == "submit":
				f.Buttons = append(f.Buttons, c)
			case c.DataAtom == atom.Input && htmlform.Attribute(c, "type") != "file", c.DataAtom == atom.Select, c.DataAtom == atom.Textarea:
				f.Fields = append(f.Fields, c)
			}
		}
		d.Forms = append(d.Forms, f)
	}
	return d
}

// Find is the first element with an attribute of that value; nil if there is none.
func (d *Document) Find(name, value string) *html.Node {
	for n := range d.Root.Descendants() {
		if htmlform.Attribute(n, name) == value {
			return n
		}
	}
	return nil
}

// Confirmation is the form of the confirmation page; nil on any other page.
func (d *Document) Confirmation() *HtmlForm {
	i := slices.IndexFunc(d.Forms, func(f *HtmlForm) bool {
		return len(f.Buttons) > 0 && htmlform.Attribute(f.Buttons[0], "name") == shell.ConfirmField
	})
	if i < 0 {
		return nil
	}
	return d.Forms[i]
}

// IsHidden reports whether a control is a hidden field.
func IsHidden(n *html.Node) bool { return htmlform.Attribute(n, "type") == "hidden" }

// IsTick reports whether a control is a checkbox or a radio button.
func IsTick(n *html.Node) bool {
	return htmlform.Attribute(n, "type") == "checkbox" || htmlform.Attribute(n, "type") == "radio"
}

// IsSecret reports whether a control takes a password or a code.
func IsSecret(n *html.Node) bool {
	return htmlform.Attribute(n, "type") == "password" || htmlform.Attribute(n, "autocomplete") == "one-time-code"
}

func options(n *html.Node) (values []string, selected string) {
	for o := range n.Descendants() {
		if o.DataAtom != atom.Option {
			continue
		}
		value := htmlform.Attribute(o, "value")
		if !HasAttribute(o, "value") {
			value = TextOf(o)
		}
		if len(values) == 0 || HasAttribute(o, "selected") {
			selected = value
		}
		values = append(values, value)
	}
	return values, selected
}

// Values are what the untouched form would send, from the fields that pass the filter.
func (f *HtmlForm) Values(filter func(*html.Node) bool) url.Values {
	all := url.Values{}
	for _, n := range f.Fields {
		value := htmlform.Attribute(n, "value")
		switch {
		case !filter(n), IsTick(n) && !HasAttribute(n, "checked"):
			continue
		case n.DataAtom == atom.Textarea:
			value = TextOf(n)
		case n.DataAtom == atom.Select:
			_, value = options(n)
		}
		all.Add(htmlform.Attribute(n, "name"), value)
	}
	return all
}

// validInput is for fields that do not accept arbitrary text.
var validInput = map[string]string{
	"id": "new-id", "owner": "li", "zone": "Asia/Tokyo", "currency": "cny", "mode": "FBP", "entity_type": "natural_person",
	"answer_by": "", "person": "buyer-o1", "account_kind": "customer", "finding": "F-9", "number": "o1",
	"payee": "", "payee_name": "", "placed": "2026-01-02", "recovered": "", "paid_back": "0.50", "table": "order_no\tamount\treason\no1\t7.77\tshipping\no2\t6.66\tquality\n",
}

const TypedSecret = "424242" // What tests type into such a control.

// Filled is the form after a person has changed every field.
func (f *HtmlForm) Filled() url.Values {
	all := f.Values(IsHidden)
	if all.Get(htmlform.FormField) == "file" { // a table that is valid as orders and as a statement
		all.Set("content", htmlform.Carry([]byte("order_no,total,reference,outcome,amount,settled_at\no9,9.00,X-1,paid,1.00,2026-03-02\n")))
	}
	if all.Get(htmlform.FormField) == "file" && strings.Contains(f.To, "/paid-elsewhere") { // which would wait for answers about those columns
		all.Set("content", htmlform.Carry([]byte("order_no,amount\no9,1.00\n")))
	}
	for _, n := range f.Fields {
		name := htmlform.Attribute(n, "name")
		valid, special := validInput[name]
		switch {
		case IsHidden(n):
		case IsSecret(n):
			all.Set(name, TypedSecret)
		case htmlform.Attribute(n, "type") == "radio":
			all.Set(name, htmlform.Attribute(n, "value"))
		case IsTick(n):
			if !HasAttribute(n, "checked") {
				all.Add(name, htmlform.Attribute(n, "value"))
			}
		case special:
			all.Set(name, valid)
		case n.DataAtom == atom.Select:
			values, _ := options(n)
			all.Set(name, values[len(values)-1])
		case n.DataAtom == atom.Textarea:
			all.Set(name, strings.NewReplacer(`"200.00"`, `"150.00"`, `name: ""`, "name: other").Replace(TextOf(n))+"# </textarea> & 备注\n")
		case htmlform.Attribute(n, "type") == "tel":
			all.Set(name, "13900139555")
		case htmlform.Attribute(n, "inputmode") == "decimal":
			all.Set(name, "7.77")
		case htmlform.Attribute(n, "inputmode") == "numeric":
			all.Set(name, "7")
		default:
			all.Set(name, `"<备注>&`+name)
		}
	}
	return all
}

// With is a copy of values in which the given names have other values.
func With(values url.Values, pairs ...string) url.Values {
	all := url.Values{}
	for name, list := range values {
		all[name] = list
	}
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i] != "" {
			all.Set(pairs[i], pairs[i+1])
		}
	}
	return all
}

// Pressing adds what a button sends.
func Pressing(values url.Values, button *html.Node) url.Values {
	return With(values, htmlform.Attribute(button, "name"), htmlform.Attribute(button, "value"))
}

// Submit sends a form with these values.
func (b *Browser) Submit(f *HtmlForm, values url.Values) *Document {
	b.S.T.Helper()
	var pairs []string
	for name, list := range values {
		for _, value := range list {
			pairs = append(pairs, name, strings.ReplaceAll(value, "\n", "\r\n"))
		}
	}
	if htmlform.Attribute(f.Node, "enctype") == "multipart/form-data" {
		return ReadDocument(b.S.T, b.postMultipart(f.To, pairs...))
	}
	return ReadDocument(b.S.T, b.Post(f.To, pairs...))
}

func (b *Browser) postMultipart(path string, pairs ...string) Shown {
	b.S.T.Helper()
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	for i := 0; i < len(pairs); i += 2 {
		_ = parts.WriteField(pairs[i], pairs[i+1]) // a buffer never fails
	}
	_ = parts.Close()
	r, err := http.NewRequestWithContext(b.S.T.Context(), http.MethodPost, b.S.URL+path, &body)
	if err != nil {
		b.S.T.Fatal(err)
	}
	r.Header.Set("Content-Type", parts.FormDataContentType())
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	return b.do(r)
}

// Confirmed presses the first button of a confirmation page.
func (b *Browser) Confirmed(page Shown) Shown {
	b.S.T.Helper()
	f := ReadDocument(b.S.T, page).Confirmation()
	if f == nil {
		b.S.T.Fatalf("%s does not ask for confirmation: %s", page.At, page.HTML)
	}
	return b.Submit(f, Pressing(f.Filled(), f.Buttons[0])).Shown
}

// changedNow is the time at which a corrected order is saved, which differs between two submissions.
var changedNow = regexp.MustCompile(`"changed_at":"[^"]+"`)

// commandOf describes a request to the API, and leaves its body readable.
func commandOf(r *http.Request) string {
	var body []byte
	if r.Body != nil {
		body, _ = io.ReadAll(r.Body) // it comes from memory
		r.Body = io.NopCloser(bytes.NewReader(body))
	}
	if strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") { // its boundary is random
		body = nil
	}
	return r.Method + " " + r.URL.RequestURI() + " " + changedNow.ReplaceAllString(string(body), `"changed_at":"now"`)
}

// Actions are the values of the buttons that name one.
func (f *HtmlForm) Actions() (values []string) {
	for _, b := range f.Buttons {
		if HasAttribute(b, "name") {
			values = append(values, htmlform.Attribute(b, "value"))
		}
	}
	return values
}

// FieldErrorOf is the message beside a field; "" if there is none, or if the page has the box of errors as well.
func FieldErrorOf(t *testing.T, page Shown, name string) string {
	t.Helper()
	d := ReadDocument(t, page)
	field := d.Find("aria-invalid", "true")
	if field == nil || htmlform.Attribute(field, "name") != name || d.Find("class", "problem") != nil {
		return ""
	}
	return TextOf(d.Find("id", htmlform.Attribute(field, "aria-describedby")))
}

// StaffText is a page's text without what is meant to be literal: links, code, form values and the
// technical details of a payout's history.
func StaffText(n *html.Node) string {
	literal := []atom.Atom{atom.Code, atom.Pre, atom.Textarea, atom.Script, atom.Head}
	if slices.Contains(literal, n.DataAtom) || htmlform.Attribute(n, "id") == "positions" {
		return ""
	}
	if n.Type == html.TextNode {
		return strings.ReplaceAll(n.Data, "http://", "")
	}
	var b strings.Builder
	for child := range n.ChildNodes() {
		b.WriteString(StaffText(child) + " ")
	}
	return b.String()
}
