package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// guideScripts are the pages whose commands a script in testdata/acting runs, because
// they need damage or a particular exit code between them.
var guideScripts = map[string]string{
	"backup.md": "operating.txt", "recover.md": "operating.txt",
	"install.md": "operating_service.txt", "configure.md": "operating_service.txt", "security.md": "operating_service.txt",
}

// Every shell command in docs/operating is run: by internal/dev/test/deployed if it needs root,
// systemd or a container, by the page's script if it has one, by TestRunbooks, and otherwise here.
func TestOperatingPages(t *testing.T) {
	t.Parallel()
	pages, err := filepath.Glob("../../docs/operating/*.md")
	if err != nil {
		t.Fatal(err)
	}
	deployed, total := deployedBlocks(t), 0
	// As written it would call the real certificate authority; TestServeDomain runs it against Pebble.
	deployed[guideBlock{"install.md", "## Set up HTTPS on your domain", 1}] = true
	// These share a shell and need a fake of Alipay; TestAlipaySandboxRecipe runs them.
	for block := 1; block <= 2; block++ {
		deployed[guideBlock{"first-day.md", "## Alipay's sandbox in ten minutes", block}] = true
	}
	for _, file := range pages {
		page := filepath.Base(file)
		// Here its commands would reach the machine's own MySQL; TestShopDatabasePage starts a server for them.
		if page == "shop-database.md" {
			continue
		}
		for _, section := range guideSections(t, file) {
			var commands []string
			for i, block := range section.blocks {
				total += len(block)
				key := guideBlock{page, section.heading, i + 1}
				if !deployed[key] {
					commands = append(commands, block...)
				}
				delete(deployed, key)
			}
			if runbookPages[section.heading] == page {
				continue
			}
			name := page + "/" + strings.TrimLeft(section.heading, "# ")
			if script := guideScripts[page]; script != "" && guideSetups[name] == nil {
				tested := scriptCommands(t, script)
				for _, command := range commands {
					if !slices.Contains(tested, command) {
						t.Errorf("%s: testdata/acting/%s does not run %q", page, script, command)
					}
				}
			} else if len(commands) > 0 {
				t.Run(name, func(t *testing.T) {
					setup := guideSetups[name]
					if testing.Short() && setup != nil {
						t.Skip("long: starts servers")
					}
					t.Parallel()
					g := newGuideShell(t)
					if setup != nil {
						setup(g)
					}
					for _, command := range commands {
						g.follow(command)
					}
				})
			}
		}
	}
	for block := range deployed {
		t.Errorf("internal/dev/test/deployed runs %+v, which does not exist", block)
	}
	if total < 50 {
		t.Errorf("found only %d commands: the pages were not parsed correctly", total)
	}
}

// guideSection is a heading and the commands of each code block below it.
type guideSection struct {
	heading string
	blocks  [][]string // nil for a block that is not shell
}

func guideSections(t *testing.T, file string) []guideSection {
	t.Helper()
	sections := []guideSection{{}}
	for i, part := range strings.Split(readGuideFile(t, file), "```") {
		if i%2 == 0 {
			for line := range strings.Lines(part) {
				if strings.HasPrefix(line, "#") {
					sections = append(sections, guideSection{heading: strings.TrimSpace(line)})
				}
			}
			continue
		}
		var commands []string
		switch language, code, _ := strings.Cut(part, "\n"); language {
		case "sh":
			for line := range strings.Lines(strings.ReplaceAll(code, "\\\n", "")) {
				if line = strings.TrimSpace(line); line != "" {
					commands = append(commands, line)
				}
			}
		case "json", "yaml", "text":
		default: // it could hide a command
			t.Errorf("%s: a code block is marked %q, want sh, json, yaml or text", file, language)
		}
		last := &sections[len(sections)-1]
		last.blocks = append(last.blocks, commands)
	}
	return sections
}

// guideBlock is the nth code block below a heading, counted from 1.
type guideBlock struct {
	page, heading string
	nth           int
}

// deployedBlocks are the blocks that the tests in internal/dev/test/deployed take from the pages.
func deployedBlocks(t *testing.T) map[guideBlock]bool {
	t.Helper()
	call := regexp.MustCompile(`commands\(t, "([^"]+)", "([^"]+)", (\d+),`)
	files, err := filepath.Glob("../dev/test/deployed/*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	blocks := map[guideBlock]bool{}
	for _, file := range files {
		for _, m := range call.FindAllStringSubmatch(readGuideFile(t, file), -1) {
			nth, _ := strconv.Atoi(m[3]) // the pattern allows only digits
			blocks[guideBlock{m[1], m[2], nth}] = true
		}
	}
	return blocks
}

// scriptCommands are the lines of a script as a user would type them.
func scriptCommands(t *testing.T, script string) (commands []string) {
	t.Helper()
	for line := range strings.Lines(readGuideFile(t, filepath.Join("testdata", "acting", script))) {
		line = strings.TrimSpace(line)
		if rest, ok := strings.CutPrefix(line, "run "); ok {
			_, args, _ := strings.Cut(rest, " ") // after the exit code
			line = "amends " + args
		}
		commands = append(commands, strings.TrimPrefix(line, "exec "))
	}
	return commands
}

func readGuideFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
