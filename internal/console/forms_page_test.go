package console

import (
	"net/url"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

// submitsOnEnter reports whether Enter in this field presses the form's first button.
func submitsOnEnter(n *html.Node) bool {
	return !consoletest.IsHidden(n) && n.DataAtom != atom.Textarea
}

// visible are the values that a person sees in the form, without secrets.
func visible(f *consoletest.HtmlForm) url.Values {
	return f.Values(func(n *html.Node) bool { return !consoletest.IsHidden(n) && !consoletest.IsSecret(n) })
}
