// Package compat compares the working tree with the documented surface of the last release, which the
// folder release holds. A removal or change passes only if the changelog gives its upgrade step.
//
// A test describes its surface as lines and calls Compare, or finds the breaks itself and calls Require.
// With AMENDS_UPDATE=release, the tests record the working tree as the last release.
package compat

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A Break is a removal or change that a program can notice.
type Break struct {
	Name string // as the changelog must give it, in backquotes
	What string
}

// Line describes one fact about a name, such as a flag's type. A name may have several lines.
func Line(name, fact string) string { return strings.TrimSpace(name + "\t" + fact) }

// recording is read at the start, before a TestMain clears the environment.
var recording = os.Getenv("AMENDS_UPDATE") == "release"

// Released returns a file of the last release. When recording, it first stores current as that file.
func Released(t testing.TB, file string, current []byte) []byte {
	t.Helper()
	path := filepath.Join("internal", "dev", "test", "compat", "release", file)
	if recording {
		if err := os.WriteFile(filepath.Join(moduleRoot(t), path), current, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return read(t, path)
}

// Compare requires an upgrade step for each line of the release's file that current lacks.
func Compare(t testing.TB, file string, current []string) {
	t.Helper()
	current = slices.Compact(slices.Sorted(slices.Values(current)))
	released := strings.TrimSpace(string(Released(t, file, []byte(strings.Join(current, "\n")+"\n"))))
	if released == "" {
		t.Fatalf("the release's %s is empty", file)
	}
	Require(t, missing(strings.Split(released, "\n"), current))
}

// Require fails the test for each break that the changelog does not announce.
func Require(t testing.TB, breaks []Break) {
	t.Helper()
	release := strings.TrimSpace(string(read(t, "internal/dev/test/compat/release/version")))
	changelog := string(read(t, "CHANGELOG.md"))
	if !strings.Contains(changelog, "\n## "+release+"\n") {
		t.Fatalf("CHANGELOG.md has no section for the last release, %s", release)
	}
	for _, b := range unannounced(changelog, release, breaks) {
		t.Errorf("programs for %s break: %s\nUndo that, or name `%s` with its upgrade step in CHANGELOG.md, under the next version's %q",
			release, b.What, b.Name, upgradeHeading)
	}
}

// missing returns a break for each released line that current lacks. What has gone with its
// parent, such as the flags of a command or the fields of a type, is no break of its own.
func missing(released, current []string) (breaks []Break) {
	lines, facts := map[string]bool{}, map[string][]string{}
	for _, line := range current {
		name, fact, _ := strings.Cut(line, "\t")
		lines[line], facts[name] = true, append(facts[name], fact)
	}
	var gone []string
	for _, line := range slices.Sorted(slices.Values(released)) { // parents first
		name, fact, _ := strings.Cut(line, "\t")
		includes := func(parent string) bool {
			return name == parent || strings.HasPrefix(name, parent+".") || strings.HasPrefix(name, parent+" ")
		}
		switch {
		case lines[line] || slices.ContainsFunc(gone, includes):
		case facts[name] == nil:
			gone = append(gone, name)
			breaks = append(breaks, Break{name, name + " is gone"})
		default:
			breaks = append(breaks, Break{name, name + " had " + fact + ", and has " + strings.Join(facts[name], "; ")})
		}
	}
	return breaks
}

const upgradeHeading = "### Before you upgrade"

var backquoted = regexp.MustCompile("`([^`]+)`")

// unannounced returns the breaks that no upgrade step above the release's section names.
func unannounced(changelog, release string, breaks []Break) []Break {
	unreleased, _, _ := strings.Cut(changelog, "\n## "+release+"\n")
	named, heading := map[string]bool{}, ""
	for line := range strings.Lines(unreleased) {
		if strings.HasPrefix(line, "#") {
			heading = strings.TrimSpace(line)
		}
		if heading != upgradeHeading {
			continue
		}
		for _, match := range backquoted.FindAllStringSubmatch(line, -1) {
			named[match[1]] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(breaks), func(b Break) bool { return named[b.Name] })
}

// read returns a file by its path within the module.
func read(t testing.TB, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(moduleRoot(t), path))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func moduleRoot(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	for err == nil && dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
		dir = filepath.Dir(dir)
	}
	t.Fatalf("the working directory is in no module: %v", err)
	return ""
}
