package shell

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/console/htmlform"
)

// ErrStaleForm refuses a form whose edits no longer fit what is stored.
func ErrStaleForm() error {
	return &types.Problem{Status: http.StatusUnprocessableEntity, Code: "CHANGED_MEANWHILE"}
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
	if v.PostFormValue(htmlform.OriginalField) == "" { // the form creates something
		return e, nil
	}
	var err error
	if e.original, err = url.ParseQuery(v.PostFormValue(htmlform.OriginalField)); err != nil {
		return nil, ErrStaleForm()
	}
	now, err := currentForm(v, template, view)
	if err != nil {
		return nil, err
	}
	e.Current = now.Values
	merged := maps.Clone(e.sent)
	for name := range e.original {
		if now.Controls[name] == nil && name != htmlform.FormField && !e.Changed(name) { // the form no longer has it
			delete(merged, name)
		}
	}
	for name, control := range now.Controls {
		switch {
		case htmlform.HasFlag(control, "data-suggested"): // nothing is stored, so what the person saw counts
		case htmlform.Attribute(control, "type") == "checkbox":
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

func currentForm(v *Visit, template string, view any) (htmlform.RenderedForm, error) {
	var page bytes.Buffer
	t, err := v.Console.Templates[string(v.Lang)+"/"+v.Page.Name]()
	if err == nil {
		err = t.ExecuteTemplate(&page, template, view)
	}
	if err != nil {
		return htmlform.RenderedForm{}, fmt.Errorf("render the current form of page %s: %w", v.Page.Name, err)
	}
	forms, err := htmlform.EditForms(page.Bytes())
	for _, f := range forms {
		if f.Name == v.PostFormValue(htmlform.FormField) {
			return f, nil
		}
	}
	return htmlform.RenderedForm{}, cmp.Or(err, ErrStaleForm())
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
	return e.original == nil || !htmlform.SameValues(e.sent[name], e.original[name])
}

// Overtaken reports whether the person and somebody else have each given a field another value. The
// person's wins, so the caller refuses this where one field holds several settings.
func (e *Edit) Overtaken(name string) bool {
	changedElsewhere := !htmlform.SameValues(e.Current[name], e.original[name])
	return e.Changed(name) && changedElsewhere && !htmlform.SameValues(e.Current[name], e.sent[name])
}

// Saved returns the error of the command that saved the form. It also rejects a form that was saved before,
// and is now sent with other values: merged, they can equal the first submission, whose response is repeated.
func (e *Edit) Saved(replayed bool, err error) error {
	if err != nil || !replayed {
		return err
	}
	for name, values := range e.Form.PostForm {
		if !htmlform.SameValues(values, e.sent[name]) {
			return ErrStaleForm()
		}
	}
	return nil
}

// SetMember adds a code to a list or removes it, and keeps the order of the others.
func SetMember[T comparable](list []T, code T, member bool) []T {
	switch {
	case !member:
		return slices.DeleteFunc(list, func(c T) bool { return c == code })
	case slices.Contains(list, code):
		return list
	}
	return append(list, code)
}
