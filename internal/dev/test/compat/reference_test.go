package compat

import (
	"regexp"
	"strings"
	"testing"
)

// Other tests keep these generated pages equal to the code.
func TestReleasedReference(t *testing.T) {
	if recording { // not parallel: the other tests read the version
		Released(t, "version", regexp.MustCompile(`(?m)^## (.*\n)`).FindSubmatch(read(t, "CHANGELOG.md"))[1])
	}
	for _, surface := range []struct {
		page, file string
		facts      []string // the columns after the name that must stay
	}{
		{"configuration.md", "settings.txt", []string{"flag", "variable"}},
		{"metrics.md", "metrics.txt", []string{"type", "labels"}},
		{"conditions.md", "conditions.txt", nil},
	} {
		var lines []string
		var parent string
		for _, cells := range tableRows(string(read(t, "docs/reference/"+surface.page))) {
			name := cells[0]
			if key, ok := strings.CutPrefix(name, "· "); ok { // a key of the setting above
				name = parent + "." + key
			} else {
				parent = name
			}
			lines = append(lines, name)
			for i, fact := range surface.facts {
				if value := cells[i+1]; value != "" {
					lines = append(lines, Line(name, fact+" "+value))
				}
			}
		}
		Compare(t, surface.file, lines)
	}
}

// tableRows returns the cells of a page's tables, without headers and backquotes.
func tableRows(page string) (rows [][]string) {
	inBody := false
	for line := range strings.Lines(strings.ReplaceAll(page, "`", "")) {
		switch {
		case strings.HasPrefix(line, "|---"):
			inBody = true
		case !strings.HasPrefix(line, "|"):
			inBody = false
		case inBody:
			cells := strings.Split(line, "|")[1:]
			for i := range cells {
				cells[i] = strings.TrimSpace(cells[i])
			}
			rows = append(rows, cells)
		}
	}
	return rows
}
