package console

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// document is a response as a browser reads it.
type document struct {
	shown
	root  *html.Node
	forms []*htmlForm // those that are posted
}

// htmlForm is a form with its controls in document order, including those outside of it.
type htmlForm struct {
	node    *html.Node
	source  string // file and line of its template
	to      string
	fields  []*html.Node
	buttons []*html.Node
}

func hasAttribute(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func textOf(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			b.WriteString(d.Data)
		}
	}
	return b.String()
}

func readDocument(t testing.TB, page shown) *document {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page.html))
	if err != nil {
		t.Fatal(err)
	}
	d := &document{shown: page, root: root}
	for n := range root.Descendants() {
		if n.DataAtom != atom.Form || !strings.EqualFold(attribute(n, "method"), "post") {
			continue
		}
		f := &htmlForm{node: n, source: attribute(n, "data-source"), to: page.at}
		if to := attribute(n, "action"); to != "" {
			f.to = to
		}
		for c := range root.Descendants() {
			ancestors := slices.Collect(c.Ancestors())
			owned := slices.Contains(ancestors, n) || hasAttribute(c, "form") && attribute(c, "form") == attribute(n, "id")
			switch {
			case !owned || slices.ContainsFunc(append(ancestors, c), func(n *html.Node) bool { return hasAttribute(n, "disabled") }):
			case c.DataAtom == atom.Button, attribute(c, "type") == "submit":
				f.buttons = append(f.buttons, c)
			case c.DataAtom == atom.Input && attribute(c, "type") != "file", c.DataAtom == atom.Select, c.DataAtom == atom.Textarea:
				f.fields = append(f.fields, c)
			}
		}
		d.forms = append(d.forms, f)
	}
	return d
}

// find is the first element with an attribute of that value; nil if there is none.
func (d *document) find(name, value string) *html.Node {
	for n := range d.root.Descendants() {
		if attribute(n, name) == value {
			return n
		}
	}
	return nil
}

// confirmation is the form of the confirmation page; nil on any other page.
func (d *document) confirmation() *htmlForm {
	i := slices.IndexFunc(d.forms, func(f *htmlForm) bool {
		return len(f.buttons) > 0 && attribute(f.buttons[0], "name") == confirmField
	})
	if i < 0 {
		return nil
	}
	return d.forms[i]
}

func isHidden(n *html.Node) bool { return attribute(n, "type") == "hidden" }

func isTick(n *html.Node) bool {
	return attribute(n, "type") == "checkbox" || attribute(n, "type") == "radio"
}

func isSecret(n *html.Node) bool {
	return attribute(n, "type") == "password" || attribute(n, "autocomplete") == "one-time-code"
}

// submitsOnEnter reports whether Enter in this field presses the form's first button.
func submitsOnEnter(n *html.Node) bool { return !isHidden(n) && n.DataAtom != atom.Textarea }

func options(n *html.Node) (values []string, selected string) {
	for o := range n.Descendants() {
		if o.DataAtom != atom.Option {
			continue
		}
		value := attribute(o, "value")
		if !hasAttribute(o, "value") {
			value = textOf(o)
		}
		if len(values) == 0 || hasAttribute(o, "selected") {
			selected = value
		}
		values = append(values, value)
	}
	return values, selected
}

// values are what the untouched form would send, from the fields that pass the filter.
func (f *htmlForm) values(filter func(*html.Node) bool) url.Values {
	all := url.Values{}
	for _, n := range f.fields {
		value := attribute(n, "value")
		switch {
		case !filter(n), isTick(n) && !hasAttribute(n, "checked"):
			continue
		case n.DataAtom == atom.Textarea:
			value = textOf(n)
		case n.DataAtom == atom.Select:
			_, value = options(n)
		}
		all.Add(attribute(n, "name"), value)
	}
	return all
}

// visible are the values that a person sees in the form, without secrets.
func visible(f *htmlForm) url.Values {
	return f.values(func(n *html.Node) bool { return !isHidden(n) && !isSecret(n) })
}

// validInput is for fields that do not accept arbitrary text.
var validInput = map[string]string{
	"id": "new-id", "owner": "li", "zone": "Asia/Tokyo", "currency": "cny", "mode": "FBP", "entity_type": "natural_person",
	"answer_by": "", "person": "buyer-o1", "account_kind": "customer", "finding": "F-9", "number": "o1",
	"payee": "", "payee_name": "", "placed": "2026-01-02", "recovered": "", "paid_back": "0.50", "table": "order_no\tamount\treason\no1\t7.77\tshipping\no2\t6.66\tquality\n",
}

const typedSecret = "424242"

// filled is the form after a person has changed every field.
func (f *htmlForm) filled() url.Values {
	all := f.values(isHidden)
	if all.Get(formField) == "file" { // a table that is valid as orders and as a statement
		all.Set("content", carry([]byte("order_no,total,reference,outcome,amount,settled_at\no9,9.00,X-1,paid,1.00,2026-03-02\n")))
	}
	if all.Get(formField) == "file" && strings.Contains(f.to, "/paid-elsewhere") { // which would wait for answers about those columns
		all.Set("content", carry([]byte("order_no,amount\no9,1.00\n")))
	}
	for _, n := range f.fields {
		name := attribute(n, "name")
		valid, special := validInput[name]
		switch {
		case isHidden(n):
		case isSecret(n):
			all.Set(name, typedSecret)
		case attribute(n, "type") == "radio":
			all.Set(name, attribute(n, "value"))
		case isTick(n):
			if !hasAttribute(n, "checked") {
				all.Add(name, attribute(n, "value"))
			}
		case special:
			all.Set(name, valid)
		case n.DataAtom == atom.Select:
			values, _ := options(n)
			all.Set(name, values[len(values)-1])
		case n.DataAtom == atom.Textarea:
			all.Set(name, strings.NewReplacer(`"200.00"`, `"150.00"`, `name: ""`, "name: other").Replace(textOf(n))+"# </textarea> & 备注\n")
		case attribute(n, "type") == "tel":
			all.Set(name, "13900139555")
		case attribute(n, "inputmode") == "decimal":
			all.Set(name, "7.77")
		case attribute(n, "inputmode") == "numeric":
			all.Set(name, "7")
		default:
			all.Set(name, `"<备注>&`+name)
		}
	}
	return all
}

// with is a copy of values in which the given names have other values.
func with(values url.Values, pairs ...string) url.Values {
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

// pressing adds what a button sends.
func pressing(values url.Values, button *html.Node) url.Values {
	return with(values, attribute(button, "name"), attribute(button, "value"))
}

func (b *browser) submit(f *htmlForm, values url.Values) *document {
	b.s.t.Helper()
	var pairs []string
	for name, list := range values {
		for _, value := range list {
			pairs = append(pairs, name, strings.ReplaceAll(value, "\n", "\r\n"))
		}
	}
	if attribute(f.node, "enctype") == "multipart/form-data" {
		return readDocument(b.s.t, b.postMultipart(f.to, pairs...))
	}
	return readDocument(b.s.t, b.post(f.to, pairs...))
}

func (b *browser) postMultipart(path string, pairs ...string) shown {
	b.s.t.Helper()
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	for i := 0; i < len(pairs); i += 2 {
		_ = parts.WriteField(pairs[i], pairs[i+1]) // a buffer never fails
	}
	_ = parts.Close()
	r, err := http.NewRequestWithContext(b.s.t.Context(), http.MethodPost, b.s.URL+path, &body)
	if err != nil {
		b.s.t.Fatal(err)
	}
	r.Header.Set("Content-Type", parts.FormDataContentType())
	r.Header.Set("Sec-Fetch-Site", "same-origin")
	return b.do(r)
}

// confirmed presses the first button of a confirmation page.
func (b *browser) confirmed(page shown) shown {
	b.s.t.Helper()
	f := readDocument(b.s.t, page).confirmation()
	if f == nil {
		b.s.t.Fatalf("%s does not ask for confirmation: %s", page.at, page.html)
	}
	return b.submit(f, pressing(f.filled(), f.buttons[0])).shown
}
