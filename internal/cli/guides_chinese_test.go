package cli

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func pagesMatching(t *testing.T, pattern string) []string {
	t.Helper()
	pages, err := fs.Glob(os.DirFS(guidesRoot), pattern)
	if err != nil || len(pages) == 0 {
		t.Fatalf("no pages match %s: %v", pattern, err)
	}
	return pages
}

// A Chinese page's shell blocks repeat commands of the English guides, which other tests run.
// A command within a sentence must exist, with its flags.
func TestChineseCommands(t *testing.T) {
	t.Parallel()
	var tested []string
	for _, page := range slices.Concat(pagesMatching(t, "docs/*.md"), pagesMatching(t, "docs/operating/*.md")) {
		tested = append(tested, shellBlockLines(readPage(t, page))...)
	}
	inline := regexp.MustCompile("`(?:bin/)?amends ([^`]+)`")
	for _, page := range pagesMatching(t, "docs/zh/*.md") {
		text := readPage(t, page)
		for _, command := range shellBlockLines(text) {
			if !slices.Contains(tested, command) {
				t.Errorf("%s: no English guide has the command %q", page, command)
			}
		}
		for _, match := range inline.FindAllStringSubmatch(text, -1) {
			cmd, rest, err := helpTree().Find(exampleArgs(match[1]))
			if err == nil {
				err = cmd.ParseFlags(rest)
			}
			if err == nil && cmd.Flags().NArg() > 0 {
				err = cmd.ValidateArgs(cmd.Flags().Args())
				// A group accepts any word, and rejects it only when it runs.
				if cmd.HasSubCommands() && cmd.Use == cmd.Name() {
					t.Errorf("%s: %s: unknown subcommand", page, match[0])
				}
			}
			if err != nil {
				t.Errorf("%s: %s: %v", page, match[0], err)
			}
		}
	}
}

func shellBlockLines(page string) (lines []string) {
	for _, match := range regexp.MustCompile("(?s)```(?:sh|bash|shell|console)\n(.*?)```").FindAllStringSubmatch(page, -1) {
		for line := range strings.Lines(strings.TrimSpace(match[1])) {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines
}

// In docs/zh, “…” quotes the console: a whole message, or its first clause. Other quotations use 「…」.
func TestChineseButtonNames(t *testing.T) {
	t.Parallel()
	labels := map[string]bool{}
	clauseEnd := regexp.MustCompile(`[，：。（]`)
	for line := range strings.Lines(readPage(t, "internal/text/texts/zh-Hans.txt")) {
		if _, message, ok := strings.Cut(strings.TrimSpace(line), " = "); ok {
			labels[message] = true
			labels[clauseEnd.Split(message, 2)[0]] = true
		}
	}
	quoted := regexp.MustCompile(`“(.*?)”`)
	for _, page := range pagesMatching(t, "docs/zh/*.md") {
		for _, match := range quoted.FindAllStringSubmatch(readPage(t, page), -1) {
			for name := range strings.SplitSeq(match[1], " › ") {
				if !labels[name] {
					t.Errorf("%s: the console has no “%s”; correct it, or use 「」 if it is not the console's text", page, name)
				}
			}
		}
	}
}
