package cli

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	outputFence = regexp.MustCompile("(?s)```output\n(.*?)```")
	// Payout numbers, dates and times differ between runs.
	variableOutput = regexp.MustCompile(`P[0-9A-Z]{20}|\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d)?)?`)
)

func readPage(t *testing.T, page string) string {
	t.Helper()
	return readGuideFile(t, filepath.Join(guidesRoot, page))
}

func outputBlocks(page string) (blocks []string) {
	for _, match := range outputFence.FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

func comparableLines(text string) (lines []string) {
	for line := range strings.Lines(variableOutput.ReplaceAllString(text, "*")) {
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return lines
}

// checkOutput requires that the lines of each output block were printed, in their order.
// A page may leave lines out, and shorten one with an ellipsis.
func checkOutput(page, printed string) error {
	for _, block := range outputBlocks(page) {
		rest := comparableLines(printed)
		for _, line := range comparableLines(block) {
			pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(line), "…", ".*") + "$")
			i := slices.IndexFunc(rest, pattern.MatchString)
			if i < 0 {
				return fmt.Errorf("the page shows %q, but the output is:\n%s", line, printed)
			}
			rest = rest[i+1:]
		}
	}
	return nil
}

func TestCheckOutput(t *testing.T) {
	t.Parallel()
	const page = "```output\n2027-01-01 paid  12.30\nbalance …\n```"
	for printed, want := range map[string]bool{
		"2028-02-03 paid 12.30\nnext\nbalance 1": true,
		"2028-02-03 paid 12.31\nbalance 1":       false,
		"balance 1\n2028-02-03 paid 12.30":       false,
		"":                                       false,
	} {
		if err := checkOutput(page, printed); (err == nil) != want {
			t.Errorf("%q: got %v, want a match: %t", printed, err, want)
		}
	}
}

// These pages quote the tutorials, whose output TestGuides and TestQuickstart check.
func TestQuotedOutput(t *testing.T) {
	t.Parallel()
	var checked []string
	for _, page := range []string{"docs/audit.md", "docs/disputes.md", "docs/quickstart.md"} {
		checked = append(checked, outputBlocks(readPage(t, page))...)
	}
	for _, page := range slices.Concat(readmePages, quickstartPages[1:]) {
		text := readPage(t, page)
		if len(outputBlocks(text)) == 0 {
			t.Errorf("%s shows no output", page)
		}
		if err := checkOutput(text, strings.Join(checked, "")); err != nil {
			t.Errorf("%s: %v", page, err)
		}
	}
}
