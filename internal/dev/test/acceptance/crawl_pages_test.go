//go:build long

package acceptance

import (
	"html"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/internal/console/shell"
)

var pageLink = regexp.MustCompile(`\b(?:href|src)="(/[^"#]*)`)

// pageValues fill the parameters of pages that name nothing planted.
var pageValues = map[string]string{"policy": "standard", "export": "none", "document": "file", "kind": "http"}

// consolePages are the paths of the console's table, since no page links to all.
func (c *crawl) consolePages() (patterns []string) {
	for _, page := range shell.Table() {
		patterns = append(patterns, shell.Root+page.Path)
	}
	return patterns
}

func newVisitor() *http.Client {
	jar, _ := cookiejar.New(nil) // it never fails
	return &http.Client{Jar: jar}
}

func (c *crawl) browse(b *http.Client, who *reader, where, path string) response {
	return c.send(b, who, where, c.request(http.MethodGet, path, ""), "")
}

// crawlConsole opens every page as every reader for both merchants, and follows one link of each
// form that the pages hold.
func (c *crawl) crawlConsole() {
	patterns := c.consolePages()
	c.each(func(who *reader) {
		if who.actor != "" { // the console cannot send it
			return
		}
		b, form := newVisitor(), url.Values{"token": {who.token}, "to": {"/console/account"}}.Encode()
		login := c.request(http.MethodPost, "/console/login", form)
		login.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		login.Header.Set("Sec-Fetch-Site", "same-origin")
		if got := c.send(b, who, "log-in", login, form); who.token != "" && got.status != http.StatusOK {
			c.t.Errorf("%s cannot log in to the console: %d", who, got.status)
		}
		links := map[string]string{}
		for _, pattern := range patterns {
			for _, to := range []target{{"m1", "m1"}, {"m1", "m2"}, {"m2", "m2"}} {
				shop := c.shops[to.shop]
				for _, path := range c.paths(strings.NewReplacer("{id}", to.shop, "{agent}", "amy", "{case}", "{dispute}").Replace(pattern), shop, pageValues) {
					query := url.Values{"merchant": {to.merchant}}
					if strings.HasSuffix(pattern, "/search") {
						query.Set("q", shop.values["order"][0])
					}
					for _, link := range pageLink.FindAllSubmatch(c.browse(b, who, pattern, path+"?"+query.Encode()).body, -1) {
						path := html.UnescapeString(string(link[1]))
						links[linkForm(path)] = path
					}
				}
			}
		}
		for form, path := range links {
			if strings.HasPrefix(path, "/console/") && !strings.HasPrefix(path, "/console/static/") {
				c.browse(b, who, form, path)
			}
		}
	})
	for _, pattern := range patterns {
		if !c.succeeded[pattern] && !strings.Contains(pattern, "{export}") { // its data is get-export's
			c.t.Errorf("nobody could open %s: give it parameters that find the planted data", pattern)
		}
	}
}

var linkValues = regexp.MustCompile(`=[^&]*|/[^/?]*\d[^/?]*`)

// linkForm is a link without its IDs and the values of its parameters.
func linkForm(link string) string { return linkValues.ReplaceAllString(link, "*") }

// crawlClaimPages opens all that a customer can reach with their link.
func (c *crawl) crawlClaimPages() {
	for id, shop := range c.shops {
		who, b := &reader{kind: customer, merchant: id}, newVisitor()
		paths := slices.Clone(shop.claimLinks)
		for _, link := range shop.claimLinks {
			paths = append(paths, link+"/status")
		}
		for i := 0; i < len(paths); i++ {
			got := c.browse(b, who, "claim page", paths[i])
			if i < len(shop.claimLinks) && got.status != http.StatusOK {
				c.t.Errorf("the claim page of %s has status %d", id, got.status)
			}
			for _, link := range pageLink.FindAllSubmatch(got.body, -1) {
				if path := html.UnescapeString(string(link[1])); !slices.Contains(paths, path) {
					paths = append(paths, path)
				}
			}
		}
	}
}
