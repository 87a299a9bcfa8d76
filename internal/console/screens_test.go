package console

import (
	"io/fs"
	"path"
	"testing"
	"testing/fstest"

	"github.com/amends-ledger/amends/internal/text/explain"
)

// AllTemplates has the files of the shell, of the shared parts and of every screen.
func AllTemplates(t testing.TB) fstest.MapFS {
	all := fstest.MapFS{}
	for _, s := range append([]Screen{{Templates: TemplateFiles}, {Templates: SharedTemplates}}, testedScreens...) {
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

// Pages are parsed on first use, so New does not report a mistake in one.
func TestEveryTemplateParses(t *testing.T) {
	t.Parallel()
	screens := NewSiteWith(t, nil, nil).Consoles[0].Templates
	if len(screens) == 0 {
		t.Fatal("no templates")
	}
	for name, screen := range screens {
		if path.Dir(name) != string(explain.English) { // the other languages have the same files
			continue
		}
		if _, err := screen(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
