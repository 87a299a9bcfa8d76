package swarm

import (
	"cmp"
	"fmt"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/internal/dev/test/htmlpage"
)

// page is a loaded page. It never changes, so an actor can keep it and press its buttons later.
type page struct {
	reply
	visitor
	root *html.Node
}

// visitor is a browser: a person's, a panel's or a customer's.
type visitor struct {
	w      *world
	person *person
	panel  string
	jar    http.CookieJar
}

func (w *world) browser(p *person) visitor {
	jar, err := cookiejar.New(nil)
	w.check(err)
	return visitor{w: w, person: p, jar: jar}
}

func (v visitor) open(address string) *page { return v.load("GET", address, nil) }

func (v visitor) load(method, address string, form url.Values) *page {
	w := v.w
	to, err := url.Parse(w.server.url() + strings.TrimPrefix(address, w.server.url()))
	w.check(err)
	if v.person != nil {
		v.jar.SetCookies(to, []*http.Cookie{{Name: "amends_token-" + to.Port(), Value: w.tokenOf(v.person), Path: "/console"}})
	}
	client := *w.server.web
	client.Jar = v.jar
	p := &page{visitor: v, reply: w.send(&client, method, to.String(), form.Encode(),
		"Content-Type", "application/x-www-form-urlencoded", "Sec-Fetch-Site", "same-origin", "Amends-Panel", v.panel)}
	p.root, err = html.Parse(strings.NewReader(p.body))
	w.check(err)
	return p
}

// find returns the first button with this value or name, and its form.
func (p *page) find(label string) (form, button *html.Node) {
	for _, form := range htmlpage.Elements(p.main(), "form") {
		for _, b := range htmlpage.Elements(form, "button") {
			if htmlpage.Attribute(form, "method") == "post" && (htmlpage.Attribute(b, "value") == label || htmlpage.Attribute(b, "name") == label) {
				return form, b
			}
		}
	}
	return nil, nil
}

func (p *page) offers(button string) bool {
	form, _ := p.find(button)
	return form != nil
}

// press sends a button's form, with pairs of names and values. Without the button, the page stays.
func (p *page) press(label string, pairs ...string) *page {
	form, button := p.find(label)
	if form == nil {
		return p
	}
	values := htmlpage.Defaults(form)
	values.Set(htmlpage.Attribute(button, "name"), htmlpage.Attribute(button, "value"))
	for pair := range slices.Chunk(pairs, 2) {
		values.Set(pair[0], pair[1])
	}
	to, err := p.at.Parse(cmp.Or(htmlpage.Attribute(button, "formaction"), htmlpage.Attribute(form, "action")))
	p.w.check(err)
	return p.load("POST", to.RequestURI(), values)
}

// do presses a button, and confirms if the next page asks.
func (p *page) do(button string, pairs ...string) *page {
	return p.press(button, pairs...).press("confirmation")
}

func (p *page) mustDo(button string, pairs ...string) *page {
	next := p.do(button, pairs...)
	if next == p || !next.ok() {
		p.w.giveUp(fmt.Sprintf("the button %q of %s does not work", button, p.at.Path), next.text())
	}
	return next
}

func (p *page) main() *html.Node { return append(htmlpage.Elements(p.root, "main"), p.root)[0] }

func (p *page) text() string { return fmt.Sprintf("%d %.400s", p.status, htmlpage.Text(p.main())) }

// links are those that stay in the console.
func (p *page) links() (all []string) {
	for _, a := range htmlpage.Elements(p.root, "a") {
		if to, err := p.at.Parse(htmlpage.Attribute(a, "href")); err == nil && to.Host == p.at.Host && strings.HasPrefix(to.Path, "/console") {
			all = append(all, to.RequestURI())
		}
	}
	return all
}

// identifiers are the parts of an address that differ between two visits of the same kind of page.
var identifiers = regexp.MustCompile(`/[^/?]*\d[^/?]*|\?.*`)

// browse follows a few links from Home or Settings, each to a kind of page that it has not opened yet.
func (w *world) browse() {
	who := choose(w, append([]*person{w.admin}, w.staff...), func(p *person) bool { return !p.removed && !p.automated })
	w.note("%s", who)
	b, offered := w.browser(who), []string{pick(w.dice, "/console", "/console/settings")}
	if who.role == "agent" {
		offered[0] = "/console"
	}
	seen := map[string]bool{}
	for len(seen) < 8 && len(offered) > 0 {
		address := pick(w.dice, offered...)
		p, kind := b.open(address), identifiers.ReplaceAllString(address, "")
		w.note("%s", address)
		if seen[kind] = true; !p.ok() || p.at.Path == "/console/login" {
			w.broke(pagesOpen, nil, kind+" is an error", "%s opens %s: %s", who, address, p.text())
		}
		offered = slices.DeleteFunc(append(offered, p.links()...), func(a string) bool { return seen[identifiers.ReplaceAllString(a, "")] })
		slices.Sort(offered)
		offered = slices.Compact(offered)
	}
}
