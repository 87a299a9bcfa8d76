package console

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/client"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
	"github.com/amends-ledger/amends/internal/text/explain"
)

// Every page of the table, as everybody and in every language: who may not see it is told
// what is missing, and it is in nobody's menu who may not.
func TestPages(t *testing.T) {
	if testing.Short() {
		t.Skip("long: opens every page in every language")
	}
	t.Parallel()
	s := consoletest.NewSite(t)
	named := regexp.MustCompile(`\b[a-z_]+\.[a-z_]+(\.[a-z_]+)*\b`)
	for _, as := range []client.Token{apitest.Owner, apitest.Agent, apitest.Platform, apitest.Auditor} {
		role, _, _ := strings.Cut(string(as), ":")
		b := s.BrowserAs(as)
		for _, lang := range explain.Langs() {
			b.Lang = string(lang)
			menu := b.Get("/console/settings").HTML
			for _, link := range regexp.MustCompile(`<li><a href="([^"]+)"`).FindAllStringSubmatch(menu[strings.Index(menu, `id="settings"`):], -1) {
				_, tabs, _ := strings.Cut(b.Get(link[1]).HTML, `<nav class="section`)
				tabs, _, _ = strings.Cut(tabs, "</nav>")
				menu += tabs
			}
			for _, p := range consoletest.AllPages() {
				may := consoletest.SeenBy(role, &p)
				if got := strings.Contains(menu, `href="/console`+p.Path+`"`); got && !may || p.IsSetting() && may && !got && p.Name != "policies" {
					t.Errorf("%s: in the menu of %s: %t", p.Path, role, got)
				}
				got := b.Get("/console" + consoletest.Sample.Replace(p.Path))
				switch {
				case !may && got.Status != http.StatusForbidden:
					t.Errorf("%s as %s: %d, and it is forbidden", p.Path, role, got.Status)
				case may && got.Status != http.StatusOK && !(got.Status == http.StatusNotFound && strings.Contains(p.Path, "{")):
					t.Errorf("%s as %s: %d: %s", p.Path, role, got.Status, got.HTML)
				}
				if len(got.HTML) > consoletest.MaxPage || !strings.Contains(got.HTML, `<html lang="`+string(lang)+`">`) {
					t.Errorf("%s in %s has %d bytes: %.200s", p.Path, lang, len(got.HTML), got.HTML)
				}
				for _, name := range named.FindAllString(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(got.HTML, " "), -1) {
					t.Errorf("%s in %s shows %s", p.Path, lang, name)
				}
			}
		}
	}
}

// What people get from a page is what its headers allow, and nobody keeps it.
func TestHeaders(t *testing.T) {
	t.Parallel()
	got := consoletest.NewSite(t).BrowserAs(apitest.Agent).Get("/console/pay")
	for name, want := range map[string]string{
		"Content-Security-Policy": shell.ContentPolicy, "X-Content-Type-Options": "nosniff", "Referrer-Policy": "same-origin", "Cache-Control": "no-store",
	} {
		if got.Header.Get(name) != want {
			t.Errorf("%s: %q", name, got.Header.Get(name))
		}
	}
	if regexp.MustCompile(`(?i)<script>|\son[a-z]+=|\sstyle=|<style`).MatchString(got.HTML) {
		t.Error("a script or a style stands in the page")
	}
}
