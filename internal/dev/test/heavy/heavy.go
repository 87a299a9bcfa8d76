// Package heavy reads heavy.txt, the list of the long tests that CI leaves out.
package heavy

import (
	_ "embed"
	"slices"
	"strings"
)

//go:embed heavy.txt
var listed string

// AllTests stands for every long test of a package.
const AllTests = "*"

// Entry is a line of the list.
type Entry struct {
	Group   string
	Package string   // relative to the module
	Tests   []string // names of top-level tests, or AllTests
	Kept    []string // tests and subtests that stay in CI
}

// List holds the heavy tests.
type List []Entry

// Listed returns the project's list.
func Listed() List { return Parse(listed) }

// Parse reads a list in the format of heavy.txt. It panics on a line that names no test.
func Parse(text string) (list List) {
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		if len(words) == 0 || strings.HasPrefix(words[0], "#") {
			continue
		}
		if len(words) < 3 {
			panic("heavy.txt: a line needs a group, a package and a test: " + line)
		}
		entry := Entry{Group: words[0], Package: words[1]}
		for _, word := range words[2:] {
			if name, kept := strings.CutPrefix(word, "-"); kept {
				entry.Kept = append(entry.Kept, name)
			} else {
				entry.Tests = append(entry.Tests, name)
			}
		}
		list = append(list, entry)
	}
	return list
}

// Find returns the entry that makes a long test or one of its subtests heavy.
func (l List) Find(pkg, test string) (Entry, bool) {
	top, _, _ := strings.Cut(test, "/")
	for _, e := range l {
		named := slices.Contains(e.Tests, top) || slices.Contains(e.Tests, AllTests)
		kept := slices.Contains(e.Kept, top) || slices.Contains(e.Kept, test)
		if e.Package == pkg && named && !kept {
			return e, true
		}
	}
	return Entry{}, false
}
