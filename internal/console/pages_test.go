package console

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// maxPage is how long a page may be: it is loaded over phones.
const maxPage = 100 << 10

// sample fills the parts of a page's path. A page with a part of its own adds it here.
var sample = strings.NewReplacer("{payout}", samplePayout, "{batch}", "none", "{order}", "o1", "{agent}", "amy", "{export}", "ex_none", "{id}", "m1", "{policy}", "standard", "{webhook}", "wh_none", "{kind}", "s3",
	"{case}", samplePayout+"-D1", "{document}", "file", "{attachment}", strings.Repeat("0", 64))

// samplePayout is the number of one that there is not.
const samplePayout = "P2V7K9M4X1QRT8WY6ZJ3N"

// allPages is the table with its handlers.
func allPages() []page {
	pages, err := handledPages(testedScreens)
	if err != nil {
		panic(err)
	}
	return pages
}

// seenBy tells whether a role may see a page.
func seenBy(role string, p *page) bool {
	return !slices.ContainsFunc(p.needs, func(op string) bool { return !slices.Contains(access.Of(op).Roles, domain.Role(role)) })
}

// Every page of the table, as everybody and in every language: who may not see it is told
// what is missing, and it is in nobody's menu who may not.
func TestPages(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens every page in every language")
	}
	t.Parallel()
	s := newSite(t)
	named := regexp.MustCompile(`\b[a-z_]+\.[a-z_]+(\.[a-z_]+)*\b`)
	for _, as := range []client.Token{apitest.Owner, apitest.Agent, apitest.Platform, apitest.Auditor} {
		role, _, _ := strings.Cut(string(as), ":")
		b := s.as(as)
		for _, lang := range explain.Langs() {
			b.lang = string(lang)
			menu := b.get("/console/settings").html
			for _, link := range regexp.MustCompile(`<li><a href="([^"]+)"`).FindAllStringSubmatch(menu[strings.Index(menu, `id="settings"`):], -1) {
				_, tabs, _ := strings.Cut(b.get(link[1]).html, `<nav class="section`)
				tabs, _, _ = strings.Cut(tabs, "</nav>")
				menu += tabs
			}
			for _, p := range allPages() {
				may := seenBy(role, &p)
				if got := strings.Contains(menu, `href="/console`+p.path+`"`); got && !may || p.isSetting() && may && !got && p.name != "policies" {
					t.Errorf("%s: in the menu of %s: %t", p.path, role, got)
				}
				got := b.get("/console" + sample.Replace(p.path))
				switch {
				case !may && got.status != http.StatusForbidden:
					t.Errorf("%s as %s: %d, and it is forbidden", p.path, role, got.status)
				case may && got.status != http.StatusOK && !(got.status == http.StatusNotFound && strings.Contains(p.path, "{")):
					t.Errorf("%s as %s: %d: %s", p.path, role, got.status, got.html)
				}
				if len(got.html) > maxPage || !strings.Contains(got.html, `<html lang="`+string(lang)+`">`) {
					t.Errorf("%s in %s has %d bytes: %.200s", p.path, lang, len(got.html), got.html)
				}
				for _, name := range named.FindAllString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(got.html, " "), -1) {
					t.Errorf("%s in %s shows %s", p.path, lang, name)
				}
			}
		}
	}
}

// What people get from a page is what its headers allow, and nobody keeps it.
func TestHeaders(t *testing.T) {
	t.Parallel()
	got := newSite(t).as(apitest.Agent).get("/console/pay")
	for name, want := range map[string]string{
		"Content-Security-Policy": contentPolicy, "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin", "Cache-Control": "no-store",
	} {
		if got.header.Get(name) != want {
			t.Errorf("%s: %q", name, got.header.Get(name))
		}
	}
	if regexp.MustCompile(`(?i)<script>|\son[a-z]+=|\sstyle=|<style`).MatchString(got.html) {
		t.Error("a script or a style stands in the page")
	}
}
