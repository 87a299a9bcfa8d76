package manual

import (
	"io/fs"
	"path"
	"slices"
)

type section struct {
	Title string
	Links []link
}

// firstPages lead their folder's list, in reading order. The others follow by name.
var firstPages = []string{"README.md", "start.md", "console.md", "guide.md", "faq.md", "concepts.md", "install.md", "first-day.md", "live.md"}

func rank(p page) int {
	if i := slices.Index(firstPages, path.Base(p.Name)); i >= 0 {
		return i
	}
	return len(firstPages)
}

// contents lists all pages by folder, starting with the list's own.
func contents(name string, pages []page) page {
	list := page{Name: name}
	list.Title = list.Say("manual.title")
	pages = slices.Clone(pages)
	slices.SortStableFunc(pages, func(a, b page) int { return rank(a) - rank(b) })
	for _, folder := range []struct{ name, title string }{
		{"", "manual.guides"},
		{"operating/", "manual.operating"},
		{"reference/", "manual.reference"},
		{"internals/", "manual.internals"},
		{chinese, "manual.chinese"},
	} {
		s := section{Title: list.Say(folder.title)}
		for _, p := range pages {
			if dir, _ := path.Split(p.Name); dir == folder.name {
				s.Links = append(s.Links, link{p.Title, Root + p.Name})
			}
		}
		at := len(list.Sections)
		if folder.name == name {
			at = 0
		}
		list.Sections = slices.Insert(list.Sections, at, s)
	}
	return list
}

// listFolder is the target of a link to a folder, such as that of the schemas.
func listFolder(files fs.FS, name string) (page, error) {
	entries, err := fs.ReadDir(files, name)
	var s section
	for _, entry := range entries {
		s.Links = append(s.Links, link{entry.Name(), path.Join(Root, name, entry.Name())})
	}
	return page{Name: name, Title: name, Sections: []section{s}}, err
}
