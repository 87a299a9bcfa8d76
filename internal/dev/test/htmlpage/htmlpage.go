// Package htmlpage reads pages and forms as a browser without scripts does.
package htmlpage

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Defaults is what a form sends if nothing is entered.
func Defaults(form *html.Node) url.Values {
	values := url.Values{}
	for _, input := range Elements(form, "input") {
		if kind := Attribute(input, "type"); kind != "radio" && kind != "checkbox" || HasAttribute(input, "checked") {
			values.Add(Attribute(input, "name"), Attribute(input, "value"))
		}
	}
	for _, list := range Elements(form, "select") {
		for i, option := range Elements(list, "option") {
			if i == 0 || HasAttribute(option, "selected") {
				value := Text(option)
				if HasAttribute(option, "value") {
					value = Attribute(option, "value")
				}
				values.Set(Attribute(list, "name"), value)
			}
		}
	}
	return values
}

// Text is a node's text, with single spaces.
func Text(n *html.Node) string {
	var words []string
	for part := range n.Descendants() {
		if part.Type == html.TextNode {
			words = append(words, strings.Fields(part.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// Elements finds the elements with this tag or #id.
func Elements(root *html.Node, name string) (found []*html.Node) {
	for n := range root.Descendants() {
		if n.Type == html.ElementNode && (n.Data == name || "#"+Attribute(n, "id") == name) {
			found = append(found, n)
		}
	}
	return found
}

// HasAttribute reports whether an element has an attribute, even an empty one.
func HasAttribute(n *html.Node, key string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
}

// Attribute is the value of an attribute, or empty.
func Attribute(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}
