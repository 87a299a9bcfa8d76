package console

import (
	"errors"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// fieldError is a message that belongs beside one field of the submitted form.
type fieldError struct {
	// names are the possible names of the field, the most specific first. With none, it is
	// the amount field that holds typed.
	names []string
	typed string
	text  string
}

// wrongField is a validation error about one field.
func (v *visit) wrongField(field, name string, pairs ...any) error {
	text := v.say(name, pairs...)
	return &mistake{text: text, field: &fieldError{names: []string{field}, text: text}}
}

// wrongAmount is a validation error about the amount field into which typed was entered.
func (v *visit) wrongAmount(typed, name string, pairs ...any) error {
	text := v.say(name, pairs...)
	return &mistake{text: text, field: &fieldError{typed: strings.TrimSpace(typed), text: text}}
}

// fieldErrors splits an error by field. It returns nil unless all of it is about fields.
func (v *visit) fieldErrors(err error) (all []fieldError) {
	if m, ok := errors.AsType[*mistake](err); ok && m.field != nil {
		return []fieldError{*m.field}
	}
	p, ok := errors.AsType[*types.Problem](err)
	if !ok {
		return nil
	}
	if len(p.Failures) > 0 {
		return v.refusedField(p)
	}
	for _, m := range p.Errors {
		names := strings.Split(m.Location, ".")
		slices.Reverse(names)
		all = append(all, fieldError{names: names, text: v.invalidValue(names[0], m)})
	}
	return all
}

// rejectsField reports whether err is the API's validation error about a field of the request body.
func rejectsField(err error, name string) bool {
	p, ok := errors.AsType[*types.Problem](err)
	return ok && slices.ContainsFunc(p.Errors, func(m types.Mistake) bool { return strings.TrimPrefix(m.Location, "body.") == name })
}

func (v *visit) invalidValue(name string, m types.Mistake) string {
	if v.lang == explain.English && !hasText("problem.field."+name) { // more precise, but never translated
		return v.say("problem.wrong.because", "why", m.Message)
	}
	if text := v.invalidField(m.Location); text != "" {
		return text
	}
	return v.say("problem.wrong.value")
}

// formErrors are the field errors of one request.
type formErrors struct {
	method string
	values url.Values
	errors []fieldError
}

// place moves the messages from the box above a rendered page to their fields. The box stays
// if one of them has no visible field.
func (e *formErrors) place(doc *html.Node) {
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
	fields := make([]*html.Node, len(e.errors))
	for i := range e.errors {
		if fields[i] = e.control(&e.errors[i], controls); fields[i] == nil {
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
			markInvalid(field, e.errors[i].text)
		}
	}
}

func (e *formErrors) isSubmitted(form *html.Node) bool {
	name := ""
	for n := range form.Descendants() {
		if attribute(n, "name") == formField {
			name = attribute(n, "value")
		}
	}
	return strings.EqualFold(attribute(form, "method"), e.method) && name == e.values.Get(formField)
}

func visibleControls(form *html.Node) (all []*html.Node) {
	for n := range form.Descendants() {
		if n.DataAtom == atom.Input && attribute(n, "type") != "hidden" || n.DataAtom == atom.Select || n.DataAtom == atom.Textarea {
			all = append(all, n)
		}
	}
	return all
}

// control is the one that an error is about; nil if there is none.
func (e *formErrors) control(f *fieldError, controls []*html.Node) *html.Node {
	for _, name := range f.names {
		if i := slices.IndexFunc(controls, func(n *html.Node) bool { return attribute(n, "name") == name }); i >= 0 {
			return controls[i]
		}
	}
	for _, n := range controls {
		if f.names == nil && attribute(n, "inputmode") == "decimal" && strings.TrimSpace(e.values.Get(attribute(n, "name"))) == f.typed {
			return n
		}
	}
	return nil
}

// markInvalid puts a message under a control, in place of its help text.
func markInvalid(control *html.Node, text string) {
	id := "e-" + attribute(control, "name")
	message := &html.Node{Type: html.ElementNode, DataAtom: atom.P, Data: "p", Attr: []html.Attribute{{Key: "class", Val: "error"}, {Key: "id", Val: id}, {Key: "role", Val: "alert"}}}
	message.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	help := attribute(control, "aria-describedby")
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
		if help != "" && attribute(n, "id") == help {
			group.RemoveChild(n)
		}
	}
	setAttribute(group, "class", attribute(group, "class")+" wrong")
	group.AppendChild(message)
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attribute(n, "class")), class)
}
