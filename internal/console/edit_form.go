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

// originalField has the values that a form was shown with. They tell what the person changed
// from what somebody else has changed since.
const originalField = "original"

// originalMark is that field as the template "edit-form" writes it.
const originalMark = `<input type="hidden" name="original" value="">`

// errStaleForm refuses a form whose edits no longer fit what is stored.
func errStaleForm() error {
	return &types.Problem{Status: http.StatusUnprocessableEntity, Code: "CHANGED_MEANWHILE"}
}

// renderedForm is what a person sees in a form, without secrets.
type renderedForm struct {
	name     string
	values   url.Values
	controls map[string]*html.Node // one for each field
}

// editForms returns the forms of a page that have an originalField, in order.
func editForms(page []byte) (all []renderedForm, err error) {
	doc, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	for n := range doc.Descendants() {
		if n.DataAtom == atom.Input && attribute(n, "name") == originalField && attribute(n, "value") == "" {
			all = append(all, readForm(n.Parent))
		}
	}
	return all, nil
}

func readForm(form *html.Node) renderedForm {
	f := renderedForm{values: url.Values{}, controls: map[string]*html.Node{}}
	for n := range form.Descendants() {
		if attribute(n, "name") == formField {
			f.name = attribute(n, "value")
		}
	}
	f.values.Set(formField, f.name) // so that a form without a tick has an original too
	for _, n := range visibleControls(form) {
		if holdsSecret(n) {
			continue
		}
		name := attribute(n, "name")
		f.controls[name] = n
		if value, sent := valueOfControl(n); sent {
			f.values.Add(name, value)
		}
	}
	return f
}

func holdsSecret(control *html.Node) bool {
	return attribute(control, "type") == "password" || attribute(control, "autocomplete") == "one-time-code" || attribute(control, "data-secret") != ""
}

func hasFlag(n *html.Node, name string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

// valueOfControl returns what a browser submits for an untouched control.
func valueOfControl(n *html.Node) (value string, sent bool) {
	switch kind := attribute(n, "type"); {
	case kind == "checkbox", kind == "radio":
		return attribute(n, "value"), hasFlag(n, "checked")
	case n.DataAtom == atom.Input:
		return attribute(n, "value"), true
	case n.DataAtom == atom.Textarea && n.FirstChild != nil:
		return n.FirstChild.Data, true
	case n.DataAtom == atom.Textarea:
		return "", true
	}
	for option := range n.Descendants() {
		if option.DataAtom == atom.Option && (!sent || hasFlag(option, "selected")) {
			value, sent = attribute(option, "value"), true
		}
	}
	return value, sent
}

// stampOriginals fills in each originalField of a rendered page. A form that comes back with what was
// submitted keeps its own.
func stampOriginals(page []byte, submitted url.Values) ([]byte, error) {
	parts := bytes.Split(page, []byte(originalMark))
	if len(parts) == 1 {
		return page, nil
	}
	forms, err := editForms(page)
	if err != nil {
		return nil, err
	}
	stamped := bytes.NewBuffer(slices.Clone(parts[0]))
	for i, part := range parts[1:] {
		original := forms[i].values.Encode()
		if forms[i].name == submitted.Get(formField) {
			original = cmp.Or(submitted.Get(originalField), original)
		}
		fmt.Fprintf(stamped, `<input type="hidden" name="original" value="%s">%s`, html.EscapeString(original), part)
	}
	return stamped.Bytes(), nil
}

// edit is a submitted form with the current value in each field that the person left alone.
type edit struct {
	// form is the visit to read those fields from. Confirm with the visit as it came, whose
	// fields are the same when it is submitted again.
	form *visit

	sent, original, current url.Values
}

// edit merges the submitted form with the same form of the page as it is now.
func (v *visit) edit() (*edit, error) {
	view, err := v.page.get(v)
	if err != nil {
		return nil, err
	}
	return v.editIn("content", view)
}

// editIn is edit for a form in one template of the page, with a view of what is stored now.
func (v *visit) editIn(template string, view any) (*edit, error) {
	e := &edit{form: v, sent: v.PostForm}
	if v.PostFormValue(originalField) == "" { // the form creates something
		return e, nil
	}
	var err error
	if e.original, err = url.ParseQuery(v.PostFormValue(originalField)); err != nil {
		return nil, errStaleForm()
	}
	now, err := currentForm(v, template, view)
	if err != nil {
		return nil, err
	}
	e.current = now.values
	merged := maps.Clone(e.sent)
	for name := range e.original {
		if now.controls[name] == nil && name != formField && !e.changed(name) { // the form no longer has it
			delete(merged, name)
		}
	}
	for name, control := range now.controls {
		switch {
		case hasFlag(control, "data-suggested"): // nothing is stored, so what the person saw counts
		case attribute(control, "type") == "checkbox":
			merged[name] = e.ticks(name)
		case !e.changed(name):
			merged[name] = e.current[name]
		}
	}
	e.form = new(*v)
	e.form.Request = v.Clone(v.Context())
	e.form.Form, e.form.PostForm = merged, merged
	return e, nil
}

func currentForm(v *visit, template string, view any) (renderedForm, error) {
	var page bytes.Buffer
	t, err := v.c.screens[string(v.lang)+"/"+v.page.name]()
	if err == nil {
		err = t.ExecuteTemplate(&page, template, view)
	}
	if err != nil {
		return renderedForm{}, fmt.Errorf("render the current form of page %s: %w", v.page.name, err)
	}
	forms, err := editForms(page.Bytes())
	for _, f := range forms {
		if f.name == v.PostFormValue(formField) {
			return f, nil
		}
	}
	return renderedForm{}, cmp.Or(err, errStaleForm())
}

// ticks returns the current boxes of a name, with those that the person ticked or cleared.
func (e *edit) ticks(name string) []string {
	ticked := slices.Clone(e.current[name])
	for _, value := range slices.Concat(e.original[name], e.sent[name]) {
		if is := slices.Contains(e.sent[name], value); is != slices.Contains(e.original[name], value) {
			ticked = setMember(ticked, value, is)
		}
	}
	return ticked
}

// changed reports whether the person has edited a field. In a form that creates something, all count.
func (e *edit) changed(name string) bool {
	return e.original == nil || !sameValues(e.sent[name], e.original[name])
}

// overtaken reports whether the person and somebody else have each given a field another value. The
// person's wins, so the caller refuses this where one field holds several settings.
func (e *edit) overtaken(name string) bool {
	changedElsewhere := !sameValues(e.current[name], e.original[name])
	return e.changed(name) && changedElsewhere && !sameValues(e.current[name], e.sent[name])
}

// saved returns the error of the command that saved the form. It also rejects a form that was saved before,
// and is now sent with other values: merged, they can equal the first submission, whose response is repeated.
func (e *edit) saved(replayed bool, err error) error {
	if err != nil || !replayed {
		return err
	}
	for name, values := range e.form.PostForm {
		if !sameValues(values, e.sent[name]) {
			return errStaleForm()
		}
	}
	return nil
}

// sameValues ignores order, surrounding space and the line endings that browsers rewrite.
func sameValues(a, b []string) bool {
	plain := func(values []string) (all []string) {
		for _, value := range values {
			all = append(all, strings.TrimSpace(strings.ReplaceAll(value, "\r\n", "\n")))
		}
		slices.Sort(all)
		return all
	}
	return slices.Equal(plain(a), plain(b))
}
