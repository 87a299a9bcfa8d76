package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/amends-ledger/amends/domain"
)

func TestReadmeIsShort(t *testing.T) {
	t.Parallel()
	if words := len(strings.Fields(readPage(t, "README.md"))); words > 800 {
		t.Errorf("the README has %d words, want at most 800", words)
	}
}

var (
	inlineCommand = regexp.MustCompile("`(?:bin/)?(amends|make) ([^`\n]+)`")
	commandRow    = regexp.MustCompile("(?m)^\\| `(\\w+)`[^|]*\\| `amends ([^`]+)` \\|([^|]+)\\|")
	goName        = regexp.MustCompile("`(\\w+)`")
)

// TestReadmePage runs the blocks. This checks the commands in the prose and in the table.
func TestReadmeNamesWhatExists(t *testing.T) {
	t.Parallel()
	for _, page := range readmePages {
		text := readPage(t, page)
		for _, shown := range inlineCommand.FindAllStringSubmatch(text, -1) {
			if shown[1] == "make" {
				dryRunMake(t, shown[2])
				continue
			}
			cmd, rest, err := helpTree().Find(exampleArgs(shown[2]))
			if err == nil {
				cmd.InitDefaultHelpFlag()
				err = cmd.ParseFlags(rest)
			}
			if err != nil || cmd.Flags().NArg() > 0 {
				t.Errorf("%s: %s is no command: %v", page, shown[0], err)
			}
		}
		rows := commandRow.FindAllStringSubmatch(text, -1)
		if len(rows) != 4 {
			t.Errorf("%s: the table has %d commands, want 4", page, len(rows))
		}
		for _, row := range rows {
			if want := guesses[strings.ToLower(row[1])]; row[2] != want {
				t.Errorf("%s: %s is amends %s, want amends %s", page, row[1], row[2], want)
			}
			for _, event := range goName.FindAllStringSubmatch(row[3], -1) {
				if !slices.Contains(domain.EventNames(), event[1]) {
					t.Errorf("%s: %s is no event", page, event[1])
				}
			}
		}
	}
}

func TestGoGuidesMatchTheirExamples(t *testing.T) {
	t.Parallel()
	if lines := strings.Count(readPage(t, "projections/example_test.go"), "\n"); lines > 130 {
		t.Errorf("the core packages' example has %d lines, want at most 130", lines)
	}
	shown := regexp.MustCompile("(?s)typed body.*?```go\n(.*?)```").FindStringSubmatch(readPage(t, "docs/reference/client.md"))
	unindented := strings.NewReplacer("\t", "").Replace
	if shown == nil || !strings.Contains(unindented(readPage(t, "client/example_test.go")), unindented(shown[1])) {
		t.Error("the client's guide does not show the code of ExampleMerchant_Events")
	}
}
