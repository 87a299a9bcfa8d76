package texts

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// forGuides begins the lines of the glossary that apply to the guides.
const forGuides = "guides | "

// notProse matches code, the target of a link, and a label of the console, which is bold and capitalized.
var notProse = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`|\\]\\([^)]*\\)|\\*\\*[^*\n]+\\*\\*")

// prose keeps a page's lines, so that a finding can name one.
func prose(page string) string {
	return notProse.ReplaceAllStringFunc(page, func(s string) string {
		if bold, ok := strings.CutPrefix(s, "**"); ok && bold[0] >= 'a' && bold[0] <= 'z' {
			return strings.Trim(s, "*") // a term that the page defines
		}
		return "…" + strings.Repeat("\n", strings.Count(s, "\n"))
	})
}

func TestProse(t *testing.T) {
	page := "A **term**, **A label**, `code` and a [link](target.md).\n```sh\nblock\n```\nEnd"
	if got, want := prose(page), "A term, …, … and a [link….\n…\n\n\nEnd"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The reference and the internals use the names of the code too, so they are not read.
func TestGuidesUseOneName(t *testing.T) {
	retired := retiredInGuides(t)
	root := os.DirFS("../../..")
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/operating/*.md"} {
		names, err := fs.Glob(root, pattern)
		if err != nil || len(names) == 0 {
			t.Fatalf("no pages match %s: %v", pattern, err)
		}
		for _, name := range names {
			page, err := fs.ReadFile(root, name)
			if err != nil {
				t.Fatal(err)
			}
			for i, line := range strings.Split(prose(string(page)), "\n") {
				for term, words := range retired {
					if word := words.FindString(line); word != "" {
						t.Errorf("%s:%d: write %q for %q", name, i+1, term, word)
					}
				}
			}
		}
	}
}

// retiredInGuides returns the words that each term replaces.
func retiredInGuides(t *testing.T) map[string]*regexp.Regexp {
	t.Helper()
	glossary, err := os.ReadFile("glossary.txt")
	if err != nil {
		t.Fatal(err)
	}
	retired := map[string]*regexp.Regexp{}
	for line := range strings.Lines(string(glossary)) {
		if entry, ok := strings.CutPrefix(strings.TrimSpace(line), forGuides); ok {
			term, words, _ := strings.Cut(entry, ": ")
			retired[term] = regexp.MustCompile(`(?i)\b(` + strings.ReplaceAll(words, ", ", "|") + `)\b`)
		}
	}
	if len(retired) == 0 {
		t.Fatal("the glossary has no terms for the guides")
	}
	return retired
}
