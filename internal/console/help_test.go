package console

import (
	"io/fs"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/internal/console/manual"
	"github.com/amends-ledger/amends/internal/console/shell"
	"github.com/amends-ledger/amends/internal/dev/test/consoletest"
)

func TestManualLinks(t *testing.T) {
	t.Parallel()
	seen := consoletest.ManualCrawler{}
	seen.Follow(t, shell.Root, manual.Root)
	for _, topic := range shell.HelpTopics {
		seen.Follow(t, shell.Root, manual.Root+topic.English)
		seen.Follow(t, shell.Root, manual.Root+topic.Chinese)
	}
	list := consoletest.RequestManual(http.MethodGet, manual.Root).Body.String()
	err := fs.WalkDir(os.DirFS("../../docs"), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, ".md") && name != "README.md" && !strings.Contains(list, manual.Root+name) {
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
		if got := consoletest.RequestManual(method, address).Code; got != want {
			t.Errorf("%s answers %d, want %d", request, got, want)
		}
	}
}
