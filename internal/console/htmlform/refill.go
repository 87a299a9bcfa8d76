// Package htmlform works on the forms of a rendered page: it puts back values and errors, and notes what was shown.
package htmlform

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// FormField is the hidden field that tells the forms of a page apart: see form.Named.
const FormField = "form_name"

// Submission is a form that was not accepted, and the address that it was sent to.
type Submission struct {
	To     string
	Values url.Values
}

// Refill puts the submitted values back into their form and opens the sections around it.
func (s *Submission) Refill(doc *html.Node) {
	for n := range doc.Descendants() {
		if n.DataAtom != atom.Form {
			continue
		}
		if Attribute(n, "action") == "" { // after the second factor the browser is at another address
			setAttribute(n, "action", s.To)
		}
		if s.isOf(n) {
			s.fill(doc, n)
		}
	}
}

// isOf reports whether form is the one that was submitted.
func (s *Submission) isOf(form *html.Node) bool {
	for n := range form.Descendants() {
		if Attribute(n, "name") == FormField {
			return Attribute(n, "value") == s.Values.Get(FormField)
		}
	}
	return false
}

func (s *Submission) fill(doc, form *html.Node) {
	for n := range form.Ancestors() {
		if n.DataAtom == atom.Details {
			setFlag(n, "open", true)
		}
	}
	controls := slices.Collect(form.Descendants())
	for n := range doc.Descendants() {
		if id := Attribute(n, "form"); id != "" && id == Attribute(form, "id") {
			controls = append(controls, n)
		}
	}
	for _, n := range controls {
		name, kind := Attribute(n, "name"), Attribute(n, "type")
		switch {
		case name == OriginalField: // it belongs to the values that are put back
			setAttribute(n, "value", s.Values.Get(name))
		case kind == "hidden", kind == "file", holdsSecret(n):
			// Hidden fields describe the new page, and secrets are never sent back.
		case isFilled(n):
		case kind == "checkbox", kind == "radio":
			setFlag(n, "checked", slices.Contains(s.Values[name], Attribute(n, "value")))
		case n.DataAtom == atom.Input:
			setAttribute(n, "value", s.Values.Get(name))
		case n.DataAtom == atom.Textarea:
			for n.FirstChild != nil {
				n.RemoveChild(n.FirstChild)
			}
			n.AppendChild(&html.Node{Type: html.TextNode, Data: strings.ReplaceAll(s.Values.Get(name), "\r\n", "\n")})
		case n.DataAtom == atom.Select:
			for option := range n.Descendants() {
				if option.DataAtom == atom.Option {
					setFlag(option, "selected", slices.Contains(s.Values[name], Attribute(option, "value")))
				}
			}
		}
	}
}

// isFilled reports whether the page has filled a control with what it read from the submitted values.
func isFilled(control *html.Node) bool {
	for n := range control.Ancestors() {
		if slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "data-filled" }) {
			return true
		}
	}
	return false
}

// Attribute returns "" if the element lacks it.
func Attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func setAttribute(n *html.Node, name, value string) {
	setFlag(n, name, false)
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}

// setFlag sets or removes a boolean attribute.
func setFlag(n *html.Node, name string, on bool) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	if on {
		n.Attr = append(n.Attr, html.Attribute{Key: name})
	}
}
