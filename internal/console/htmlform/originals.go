package htmlform

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// A form that edits stored values saves only what was edited: see package shell. Both what
// it showed and what it would show now are read from the rendered form, so no field can be forgotten.

// OriginalField has the values that a form was shown with. They tell what the person changed
// from what somebody else has changed since.
const OriginalField = "original"

// OriginalMark is that field as the template "edit-form" writes it.
const OriginalMark = `<input type="hidden" name="original" value="">`

// RenderedForm is what a person sees in a form, without secrets.
type RenderedForm struct {
	Name     string
	Values   url.Values
	Controls map[string]*html.Node // one for each field
}

// EditForms returns the forms of a page that have an OriginalField, in order.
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

// StampOriginals fills in each OriginalField of a rendered page. A form that comes back with what was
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

// Carry encodes a file for a hidden field.
func Carry(content []byte) string {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, _ = z.Write(content) // a buffer accepts everything
	_ = z.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// Uncarry decodes at most so many bytes of what carry has encoded.
func Uncarry(text string, most int64) ([]byte, error) {
	z, err := gzip.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(text)))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(z, most))
}
