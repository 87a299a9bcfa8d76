package console

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/api/types"
)

// A form that edits stored values saves only what was edited: see the package's documentation. Both what
// it showed and what it would show now are read from the rendered form, so no field can be forgotten.

// OriginalField has the values that a form was shown with. They tell what the person changed
// from what somebody else has changed since.
const OriginalField = "original"

// OriginalMark is that field as the template "edit-form" writes it.
const OriginalMark = `<input type="hidden" name="original" value="">`

// ErrStaleForm refuses a form whose edits no longer fit what is stored.
func ErrStaleForm() error {
	return &types.Problem{Status: http.StatusUnprocessableEntity, Code: "CHANGED_MEANWHILE"}
}

// RenderedForm is what a person sees in a form, without secrets.
type RenderedForm struct {
	Name     string
	Values   url.Values
	Controls map[string]*html.Node // one for each field
}

// EditForms returns the forms of a page that have an originalField, in order.
func EditForms(page []byte) (all []RenderedForm, err error) {
	doc, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	for n := range doc.Descendants() {
		if n.DataAtom == atom.Input && Attribute(n, "name") == OriginalField && Attribute(n, "value") == "" {
			all = append(all, readForm(n.Parent))
		}
	}
	return all, nil
}

func readForm(form *html.Node) RenderedForm {
	f := RenderedForm{Values: url.Values{}, Controls: map[string]*html.Node{}}
	for n := range form.Descendants() {
		if Attribute(n, "name") == FormField {
			f.Name = Attribute(n, "value")
		}
	}
	f.Values.Set(FormField, f.Name) // so that a form without a tick has an original too
	for _, n := range visibleControls(form) {
		if holdsSecret(n) {
			continue
		}
		name := Attribute(n, "name")
		f.Controls[name] = n
		if value, sent := valueOfControl(n); sent {
			f.Values.Add(name, value)
		}
	}
	return f
}

func holdsSecret(control *html.Node) bool {
	return Attribute(control, "type") == "password" || Attribute(control, "autocomplete") == "one-time-code" || Attribute(control, "data-secret") != ""
}

// HasFlag reports whether an element has an attribute.
func HasFlag(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

// valueOfControl returns what a browser submits for an untouched control.
func valueOfControl(n *html.Node) (value string, sent bool) {
	switch kind := Attribute(n, "type"); {
	case kind == "checkbox", kind == "radio":
		return Attribute(n, "value"), HasFlag(n, "checked")
	case n.DataAtom == atom.Input:
		return Attribute(n, "value"), true
	case n.DataAtom == atom.Textarea && n.FirstChild != nil:
		return n.FirstChild.Data, true
	case n.DataAtom == atom.Textarea:
		return "", true
	}
	for option := range n.Descendants() {
		if option.DataAtom == atom.Option && (!sent || HasFlag(option, "selected")) {
			value, sent = Attribute(option, "value"), true
		}
	}
	return value, sent
}

// StampOriginals fills in each originalField of a rendered page. A form that comes back with what was
// submitted keeps its own.
func StampOriginals(page []byte, submitted url.Values) ([]byte, error) {
	parts := bytes.Split(page, []byte(OriginalMark))
	if len(parts) == 1 {
		return page, nil
	}
	forms, err := EditForms(page)
	if err != nil {
		return nil, err
	}
	stamped := bytes.NewBuffer(slices.Clone(parts[0]))
	for i, part := range parts[1:] {
		original := forms[i].Values.Encode()
		if forms[i].Name == submitted.Get(FormField) {
			original = cmp.Or(submitted.Get(OriginalField), original)
		}
		fmt.Fprintf(stamped, `<input type="hidden" name="original" value="%s">%s`, html.EscapeString(original), part)
	}
	return stamped.Bytes(), nil
}

// Edit is a submitted form with the current value in each field that the person left alone.
type Edit struct {
	// Form is the visit to read those fields from. Confirm with the visit as it came, whose
	// fields are the same when it is submitted again.
	Form *Visit

	sent, original, Current url.Values
}

// Edit merges the submitted form with the same form of the page as it is now.
func (v *Visit) Edit() (*Edit, error) {
	view, err := v.Page.Get(v)
	if err != nil {
		return nil, err
	}
	return v.EditIn("content", view)
}

// EditIn is edit for a form in one template of the page, with a view of what is stored now.
func (v *Visit) EditIn(template string, view any) (*Edit, error) {
	e := &Edit{Form: v, sent: v.PostForm}
	if v.PostFormValue(OriginalField) == "" { // the form creates something
		return e, nil
	}
	var err error
	if e.original, err = url.ParseQuery(v.PostFormValue(OriginalField)); err != nil {
		return nil, ErrStaleForm()
	}
	now, err := currentForm(v, template, view)
	if err != nil {
		return nil, err
	}
	e.Current = now.Values
	merged := maps.Clone(e.sent)
	for name := range e.original {
		if now.Controls[name] == nil && name != FormField && !e.Changed(name) { // the form no longer has it
			delete(merged, name)
		}
	}
	for name, control := range now.Controls {
		switch {
		case HasFlag(control, "data-suggested"): // nothing is stored, so what the person saw counts
		case Attribute(control, "type") == "checkbox":
			merged[name] = e.ticks(name)
		case !e.Changed(name):
			merged[name] = e.Current[name]
		}
	}
	e.Form = new(*v)
	e.Form.Request = v.Clone(v.Context())
	e.Form.Form, e.Form.PostForm = merged, merged
	return e, nil
}

func currentForm(v *Visit, template string, view any) (RenderedForm, error) {
	var page bytes.Buffer
	t, err := v.Console.Templates[string(v.Lang)+"/"+v.Page.Name]()
	if err == nil {
		err = t.ExecuteTemplate(&page, template, view)
	}
	if err != nil {
		return RenderedForm{}, fmt.Errorf("render the current form of page %s: %w", v.Page.Name, err)
	}
	forms, err := EditForms(page.Bytes())
	for _, f := range forms {
		if f.Name == v.PostFormValue(FormField) {
			return f, nil
		}
	}
	return RenderedForm{}, cmp.Or(err, ErrStaleForm())
}

// ticks returns the current boxes of a name, with those that the person ticked or cleared.
func (e *Edit) ticks(name string) []string {
	ticked := slices.Clone(e.Current[name])
	for _, value := range slices.Concat(e.original[name], e.sent[name]) {
		if is := slices.Contains(e.sent[name], value); is != slices.Contains(e.original[name], value) {
			ticked = SetMember(ticked, value, is)
		}
	}
	return ticked
}

// Changed reports whether the person has edited a field. In a form that creates something, all count.
func (e *Edit) Changed(name string) bool {
	return e.original == nil || !SameValues(e.sent[name], e.original[name])
}

// Overtaken reports whether the person and somebody else have each given a field another value. The
// person's wins, so the caller refuses this where one field holds several settings.
func (e *Edit) Overtaken(name string) bool {
	changedElsewhere := !SameValues(e.Current[name], e.original[name])
	return e.Changed(name) && changedElsewhere && !SameValues(e.Current[name], e.sent[name])
}

// Saved returns the error of the command that saved the form. It also rejects a form that was saved before,
// and is now sent with other values: merged, they can equal the first submission, whose response is repeated.
func (e *Edit) Saved(replayed bool, err error) error {
	if err != nil || !replayed {
		return err
	}
	for name, values := range e.Form.PostForm {
		if !SameValues(values, e.sent[name]) {
			return ErrStaleForm()
		}
	}
	return nil
}

// SameValues ignores order, surrounding space and the line endings that browsers rewrite.
func SameValues(a, b []string) bool {
	plain := func(values []string) (all []string) {
		for _, value := range values {
			all = append(all, strings.TrimSpace(strings.ReplaceAll(value, "\r\n", "\n")))
		}
		slices.Sort(all)
		return all
	}
	return slices.Equal(plain(a), plain(b))
}
