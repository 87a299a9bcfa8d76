package manual

import (
	"html/template"
	"io/fs"
	"path"
	"strings"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// book is the parsed manual. It never changes, so requests share it.
type book struct {
	layout *template.Template
	pages  map[string]*page // by address below Root
	groups []group
}

type link struct{ Title, Href string }

// page is a Markdown page, a folder, or one language's list of pages.
type page struct {
	Name, Title string
	Body        template.HTML
	Outline     []link
	Files       []link
	sections    []section
}

func (p *page) inChinese() bool { return strings.HasPrefix(p.Name, chinese) }

func (p *page) Lang() string {
	if p.inChinese() {
		return "zh-Hans"
	}
	return "en"
}

func (p *page) Href() string { return Root + p.Name }

// Home is the address of the list of pages in the page's language, which also takes searches.
func (p *page) Home() string {
	if p.inChinese() {
		return Root + chinese
	}
	return Root
}

func (p *page) IsHome() bool { return p.Href() == p.Home() }

func (p *page) Say(key string, pairs ...any) string { return texts.In(p.Lang()).Say(key, pairs...) }

func readBook(files fs.FS, changelog []byte) (*book, error) {
	shell, err := template.New("page").Parse(layout)
	if err != nil {
		return nil, err
	}
	changes, err := parsePage(changelogFile, changelog)
	if err != nil {
		return nil, err
	}
	b := &book{layout: shell, pages: map[string]*page{changes.Name: changes}}
	listed := []*page{changes}
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil, name == indexFile:
		case entry.IsDir():
			b.pages[name], err = listFolder(files, name)
		case path.Ext(name) == ".md":
			b.pages[name], err = readPage(files, name)
			listed = append(listed, b.pages[name])
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	b.groups = groupPages(listed)
	for _, name := range []string{"", chinese} {
		home := &page{Name: name}
		home.Title = home.Say("manual.title")
		b.pages[name] = home
	}
	b.pages[indexFile] = b.pages[""]
	return b, nil
}
