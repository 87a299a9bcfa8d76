package htmlform

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// FieldError is a message that belongs beside one field of the submitted form.
type FieldError struct {
	// Names are the possible names of the field, the most specific first. With none, it is
	// the amount field that holds typed.
	Names []string
	Typed string
	Text  string
}

// FormErrors are the field errors of one request.
type FormErrors struct {
	Method string
	Values url.Values
	Errors []FieldError
}

// Place moves the messages from the box above a rendered page to their fields. The box stays
// if one of them has no visible field.
func (e *FormErrors) Place(doc *html.Node) {
	var controls []*html.Node // of the page itself, not the search box beside it
	var box *html.Node
	for n := range doc.Descendants() {
		if n.DataAtom == atom.Form && !hasClass(n, "find") && e.isSubmitted(n) {
			controls = append(controls, visibleControls(n)...)
		}
		if box == nil && hasClass(n, "problem") {
			box = n
		}
	}
	fields := make([]*html.Node, len(e.Errors))
	for i := range e.Errors {
		if fields[i] = e.control(&e.Errors[i], controls); fields[i] == nil {
			return
		}
	}
	if box != nil {
		box.Parent.RemoveChild(box)
	}
	for n := range doc.Descendants() {
		setFlag(n, "autofocus", n == fields[0])
	}
	for i, field := range fields {
		if slices.Index(fields, field) == i { // one line for each field
			markInvalid(field, e.Errors[i].Text)
		}
	}
}

func (e *FormErrors) isSubmitted(form *html.Node) bool {
	name := ""
	for n := range form.Descendants() {
		if Attribute(n, "name") == FormField {
			name = Attribute(n, "value")
		}
	}
	return strings.EqualFold(Attribute(form, "method"), e.Method) && name == e.Values.Get(FormField)
}

func visibleControls(form *html.Node) (all []*html.Node) {
	for n := range form.Descendants() {
		if n.DataAtom == atom.Input && Attribute(n, "type") != "hidden" || n.DataAtom == atom.Select || n.DataAtom == atom.Textarea {
			all = append(all, n)
		}
	}
	return all
}

// control is the one that an error is about; nil if there is none.
func (e *FormErrors) control(f *FieldError, controls []*html.Node) *html.Node {
	for _, name := range f.Names {
		if i := slices.IndexFunc(controls, func(n *html.Node) bool { return Attribute(n, "name") == name }); i >= 0 {
			return controls[i]
		}
	}
	for _, n := range controls {
		if f.Names == nil && Attribute(n, "inputmode") == "decimal" && strings.TrimSpace(e.Values.Get(Attribute(n, "name"))) == f.Typed {
			return n
		}
	}
	return nil
}

// markInvalid puts a message under a control, in place of its help text.
func markInvalid(control *html.Node, text string) {
	id := "e-" + Attribute(control, "name")
	message := &html.Node{Type: html.ElementNode, DataAtom: atom.P, Data: "p", Attr: []html.Attribute{{Key: "class", Val: "error"}, {Key: "id", Val: id}, {Key: "role", Val: "alert"}}}
	message.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	help := Attribute(control, "aria-describedby")
	setAttribute(control, "aria-invalid", "true")
	setAttribute(control, "aria-describedby", id)
	var group *html.Node
	for n := range control.Ancestors() {
		if n.DataAtom == atom.Details {
			setFlag(n, "open", true)
		}
		if group == nil && (hasClass(n, "field") || n.DataAtom == atom.Fieldset) {
			group = n
		}
	}
	if group == nil { // a checkbox in its label
		control.Parent.Parent.InsertBefore(message, control.Parent.NextSibling)
		return
	}
	for _, n := range slices.Collect(group.ChildNodes()) {
		if help != "" && Attribute(n, "id") == help {
			group.RemoveChild(n)
		}
	}
	setAttribute(group, "class", Attribute(group, "class")+" wrong")
	group.AppendChild(message)
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(Attribute(n, "class")), class)
}
