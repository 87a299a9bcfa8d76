package console

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/internal/api/apitest"
	"github.com/amends-ledger/amends/internal/console/manual"
	"github.com/amends-ledger/amends/internal/text/explain"
)

func RequestManual(method, address string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	new(Console).Before(http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(method, address, nil))
	return w
}

// ManualCrawler holds the anchors of each address that it has read.
type ManualCrawler map[string]map[string]bool

func (seen ManualCrawler) Follow(t *testing.T, from, address string) {
	to, err := (&url.URL{Path: from}).Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	if to.Host != "" || to.Path == Root {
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
		seen[address][Attribute(n, "id")] = true
		link := Attribute(n, "href") + Attribute(n, "src")
		if n.Data != "a" && strings.Contains(link, "//") {
			t.Errorf("%s loads %s", address, link)
		}
		if link != "" {
			links = append(links, link)
		}
	}
	return links
}

func TestManualLinks(t *testing.T) {
	t.Parallel()
	seen := ManualCrawler{}
	seen.Follow(t, Root, manual.Root)
	for _, topic := range HelpTopics {
		seen.Follow(t, Root, manual.Root+topic.English)
		seen.Follow(t, Root, manual.Root+topic.Chinese)
	}
	list := RequestManual(http.MethodGet, manual.Root).Body.String()
	err := fs.WalkDir(os.DirFS("../../docs"), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, ".md") && !strings.Contains(list, manual.Root+name) {
			t.Errorf("the list of pages lacks %s", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestManualAddresses(t *testing.T) {
	t.Parallel()
	for request, want := range map[string]int{
		"GET /manual":           http.StatusFound,
		"GET /docs/start.md":    http.StatusFound,
		"GET /docs/":            http.StatusNotFound, // left to the API
		"GET /manual/none.md":   http.StatusNotFound,
		"GET /manual/../go.mod": http.StatusNotFound,
		"POST /manual/start.md": http.StatusMethodNotAllowed,
	} {
		method, address, _ := strings.Cut(request, " ")
		if got := RequestManual(method, address).Code; got != want {
			t.Errorf("%s answers %d, want %d", request, got, want)
		}
	}
}

func TestHelpOpensTheScreensPage(t *testing.T) {
	t.Parallel()
	for _, p := range AllPages() {
		for _, lang := range explain.Langs() {
			if address := (&ScreenView{Page: p.Name, Lang: lang}).HelpAddress(); !strings.Contains(address, ".md") {
				t.Errorf("%s has no help topic in %s", p.Name, lang)
			}
		}
	}
	sms := &ScreenView{Page: "connect", Lang: explain.English, Content: &connectView{ConnectionKind: types.ConnectionKind{Group: "sms"}}}
	if got := sms.HelpAddress(); got != manual.Root+"operating/sms.md" {
		t.Errorf("Help for an SMS provider opens %s", got)
	}
	b := NewSite(t).BrowserAs(apitest.Platform)
	for lang, want := range map[string]string{"en": "console.md#", "zh-Hans": "zh/guide.md#", "zh-Hant": "zh/guide.md#"} {
		page := b.Post(Root+"/language", "language", lang, "to", Root+"/account")
		address := Attribute(ReadDocument(t, page).Find("id", "help"), "href")
		if !strings.HasPrefix(address, manual.Root+want) {
			t.Errorf("Help in %s opens %s", lang, address)
		}
		ManualCrawler{}.Follow(t, Root, address)
	}
}
