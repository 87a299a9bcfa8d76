package consoletest

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/auth/access"
	"github.com/amends-ledger/amends/internal/console/htmlform"
	"github.com/amends-ledger/amends/internal/console/parts"
	"github.com/amends-ledger/amends/internal/console/shell"
)

// MaxPage is how long a page may be: it is loaded over phones.
const MaxPage = 100 << 10

// Sample fills the parts of a page's path. A page with a part of its own adds it here.
var Sample = strings.NewReplacer("{payout}", SamplePayout, "{batch}", "none", "{order}", "o1", "{agent}", "amy", "{export}", "ex_none", "{id}", "m1", "{policy}", "standard", "{webhook}", "wh_none", "{kind}", "s3",
	"{case}", SamplePayout+"-D1", "{document}", "file", "{attachment}", strings.Repeat("0", 64))

// SamplePayout is the number of one that there is not.
const SamplePayout = "P2V7K9M4X1QRT8WY6ZJ3N"

// AllPages is the table with its handlers.
func AllPages() []shell.Page {
	pages, err := shell.HandledPages(testedScreens)
	if err != nil {
		panic(err)
	}
	return pages
}

// SeenBy tells whether a role may see a page.
func SeenBy(role string, p *shell.Page) bool {
	return !slices.ContainsFunc(p.Needs, func(op string) bool { return !slices.Contains(access.Of(op).Roles, domain.Role(role)) })
}

// RequestManual asks the manual for an address.
func RequestManual(method, address string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	new(shell.Console).Before(http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(method, address, nil))
	return w
}

// ManualCrawler holds the anchors of each address that it has read.
type ManualCrawler map[string]map[string]bool

// Follow checks a link with its anchor, and every link behind it.
func (seen ManualCrawler) Follow(t *testing.T, from, address string) {
	to, err := (&url.URL{Path: from}).Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	if to.Host != "" || to.Path == shell.Root {
		return
	}
	if seen[to.Path] == nil {
		seen[to.Path] = map[string]bool{}
		for _, link := range seen.read(t, from, to.Path) {
			seen.Follow(t, to.Path, link)
		}
	}
	if to.Fragment != "" && !seen[to.Path][to.Fragment] {
		t.Errorf("%s links to %s#%s, which is no heading", from, to.Path, to.Fragment)
	}
}

func (seen ManualCrawler) read(t *testing.T, from, address string) (links []string) {
	w := RequestManual(http.MethodGet, address)
	if w.Code != http.StatusOK {
		t.Errorf("%s links to %s, which answers %d", from, address, w.Code)
	}
	if !strings.HasPrefix(w.Header().Get("Content-Type"), "text/html") {
		return nil
	}
	root, err := html.Parse(w.Body)
	if err != nil {
		t.Fatal(err)
	}
	for n := range root.Descendants() {
		seen[address][htmlform.Attribute(n, "id")] = true
		link := htmlform.Attribute(n, "href") + htmlform.Attribute(n, "src")
		if n.Data != "a" && strings.Contains(link, "//") {
			t.Errorf("%s loads %s", address, link)
		}
		if link != "" {
			links = append(links, link)
		}
	}
	return links
}

// AllTemplates has the files of the shell, of the shared parts and of every screen.
func AllTemplates(t testing.TB) fstest.MapFS {
	all := fstest.MapFS{}
	for _, s := range append([]shell.Screen{{Templates: shell.TemplateFiles}, {Templates: parts.Templates}}, testedScreens...) {
		names, _ := fs.Glob(s.Templates, "templates/*.html") // only a malformed pattern fails
		for _, name := range names {
			text, err := fs.ReadFile(s.Templates, name)
			if err != nil {
				t.Fatal(err)
			}
			all[name] = &fstest.MapFile{Data: text}
		}
	}
	return all
}
