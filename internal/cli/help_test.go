package cli

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/amends-ledger/amends/internal/cli/call"
	"github.com/amends-ledger/amends/internal/cli/print"
)

const (
	cliPage       = "../../docs/reference/cli.md"
	updateCLIPage = "AMENDS_UPDATE=1 go test ./internal/cli -run CLIPage"
)

// helpTree is the command tree, with a default data directory that is the same on every machine.
func helpTree() *cobra.Command {
	env := map[string]string{"XDG_DATA_HOME": "~/.local/share"}
	return (&app{Call: &call.Call{Printer: print.Printer{Env: func(name string) string { return env[name] }}}}).root()
}

// withSubcommands lists cmd and every command below it.
func withSubcommands(cmd *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{cmd}
	for _, sub := range cmd.Commands() {
		all = append(all, withSubcommands(sub)...)
	}
	return all
}

// imperatives are the words that a help text may start with. Add a verb when a command needs it.
var imperatives = strings.Fields(`Accept Add Approve Attach Back Benchmark Cancel Change Check Clear Close Compare Complete Confirm Copy Correct Count
	Create Credit Debit Describe Detect Disable Download Enable Erase Exempt Export Fetch Follow Generate Import Inject Inspect Invite
	Issue List Manage Mark Migrate Open Print Publish Raise Read Rebuild Reconcile Record Recover Register Reinitialize Reinstate Reject Remove
	Replay Reply Request Require Resolve Restore Resume Retry Reveal Reverse Review Revoke Rotate Run Save Scan Seal Select Send Set Settle Show
	Simulate Summarize Suspend Test Update Validate Verify Void Withdraw Write`)

func TestHelpStartsWithImperative(t *testing.T) {
	for _, cmd := range withSubcommands(helpTree()) {
		for _, text := range []string{cmd.Short, cmd.Long} {
			first, _, _ := strings.Cut(text, " ")
			if !slices.Contains(imperatives, strings.TrimSuffix(first, ",")) && (text != "" || cmd.Short == "") {
				t.Errorf("%s: help starts with %q, which is not a known imperative", cmd.CommandPath(), first)
			}
		}
	}
}

func helpOutput(t *testing.T, args ...string) string {
	t.Helper()
	var out strings.Builder
	a := &app{Call: &call.Call{Printer: print.Printer{Out: &out, Err: &out, Env: func(string) string { return "" }}}}
	if code := a.execute(t.Context(), args); code != 0 {
		t.Fatalf("amends %v exits with %d: %s", args, code, &out)
	}
	return out.String()
}

func TestHelpStartsWithCommonCommands(t *testing.T) {
	described := regexp.MustCompile(`(?m)^  [a-z][a-z-]+ +[A-Z][a-z]`)
	for _, args := range [][]string{nil, {"--help"}, {"-h"}, {"help"}} {
		help := helpOutput(t, args...)
		lines, commands := strings.Count(help, "\n"), len(described.FindAllString(help, -1))
		if lines > 45 || commands != len(commonCommands) || !strings.Contains(help, "amends help --all") {
			t.Errorf("amends %v has %d lines and %d commands, want at most 45, %d, and how to list all:\n%s", args, lines, commands, len(commonCommands), help)
		}
	}
	all := helpOutput(t, "help", "--all")
	for _, cmd := range helpTree().Commands() {
		if !strings.Contains(all, "\n  "+cmd.Name()+" ") {
			t.Errorf("amends help --all lacks %s", cmd.Name())
		}
	}
}

func TestHelpShowsSwitchesWithoutValues(t *testing.T) {
	for line, flag := range map[string]string{
		"help --all": "--version", "bench --help": "--quick", "help service close": "--confirm", "payouts": "--help", "completion bash -h": "--no-descriptions",
	} {
		help := helpOutput(t, strings.Fields(line)...)
		if !strings.Contains(help, flag+"  ") || strings.Contains(help, "[=") || strings.Contains(help, "(default false)") {
			t.Errorf("amends %s does not show %s and the other switches by name alone:\n%s", line, flag, help)
		}
	}
}

func TestEverydayCommandsHaveExamples(t *testing.T) {
	root := helpTree()
	for _, group := range []string{"Payouts", "Merchants and staff", "Money and reconciliation", "Audit"} {
		if !root.ContainsGroup(group) {
			t.Errorf("the help has no group %q", group)
		}
		for _, top := range root.Commands() {
			for _, cmd := range withSubcommands(top) {
				if top.GroupID == group && !cmd.HasSubCommands() && !cmd.HasExample() {
					t.Errorf("%s has no example", cmd.CommandPath())
				}
			}
		}
	}
}

var shellWord = regexp.MustCompile(`(?:'[^']*'|[^ '])+`)

// exampleArgs splits an example like a shell, up to a pipe or redirection.
func exampleArgs(line string) (args []string) {
	for _, word := range shellWord.FindAllString(line, -1) {
		if word == "|" || word == ">" {
			break
		}
		args = append(args, strings.ReplaceAll(word, "'", ""))
	}
	return args
}

func TestExamplesParse(t *testing.T) {
	for path, lines := range examples {
		if !strings.HasPrefix(lines[0], strings.TrimSpace("amends "+path)) {
			t.Errorf("the first example of %q is for another command: %s", path, lines[0])
		}
		for _, line := range lines {
			root := helpTree() // parsing leaves state in the flags
			cmd, rest, err := root.Find(exampleArgs(line)[1:])
			if err == nil {
				err = cmd.ParseFlags(rest)
			}
			if err == nil {
				err = cmd.ValidateArgs(cmd.Flags().Args())
			}
			if err != nil {
				t.Errorf("%s: %v", line, err)
			} else if cmd.HasSubCommands() && cmd.ValidateArgs(nil) == nil {
				t.Errorf("%s: %s needs a subcommand", line, cmd.CommandPath())
			}
		}
	}
}

// A mistyped key would silently drop an alias or an example, and a duplicate name would hide a command.
func TestAliasesAndExamplesMatchCommands(t *testing.T) {
	paths, names := map[string]bool{}, map[string]bool{}
	for _, cmd := range withSubcommands(helpTree()) {
		paths[verbPath(cmd)] = true
		for _, name := range append([]string{cmd.Name()}, cmd.Aliases...) {
			name = strings.TrimSuffix(cmd.CommandPath(), cmd.Name()) + name
			if names[name] {
				t.Errorf("%q names two commands", name)
			}
			names[name] = true
		}
	}
	for _, path := range slices.AppendSeq(slices.Collect(maps.Keys(examples)), maps.Keys(pathAliases)) {
		if !paths[path] {
			t.Errorf("%q has an alias or an example, but is not a command", path)
		}
	}
	for name, want := range map[string]bool{"amends reinit": true, "amends agent list": true, "amends backup list": false} {
		if names[name] != want {
			t.Errorf("%q is a command: %v, want %v", name, names[name], want)
		}
	}
}

func TestCLIPage(t *testing.T) {
	want := cliReference(helpTree())
	if update != "" {
		if err := os.WriteFile(cliPage, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(cliPage)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Errorf("docs/reference/cli.md is out of date: run %s", updateCLIPage)
	}
}

// cliReference renders the command tree as Markdown.
func cliReference(root *cobra.Command) string {
	var index, body strings.Builder
	for _, group := range append(root.Groups(), &cobra.Group{Title: "Other commands"}) {
		title := strings.TrimSuffix(group.Title, ":")
		fmt.Fprintf(&body, "\n## %s\n", title)
		var links []string
		for _, top := range root.Commands() {
			if top.GroupID != group.ID {
				continue
			}
			links = append(links, fmt.Sprintf("[%s](#amends-%[1]s)", top.Name()))
			for _, cmd := range withSubcommands(top) {
				writeCommandSection(&body, cmd)
			}
		}
		fmt.Fprintf(&index, "| %s | %s |\n", title, strings.Join(links, ", "))
	}
	var page strings.Builder
	fmt.Fprintf(&page, "<!-- Generated by %s. Change the code, not this page. -->\n\n# CLI reference\n\n"+
		"Every `amends` command with its flags and examples. `amends help COMMAND` and `amends man COMMAND` print the same text,\n"+
		"and `amends help --all` lists the commands.\n"+
		"`amends completion SHELL` prints a shell completion script. Many flags can also be [configured](configuration.md) in a file\n"+
		"or the environment.\n\n| Task | Commands |\n|---|---|\n%s\n## Global flags\n", updateCLIPage, &index)
	writeFlagTable(&page, root.PersistentFlags())
	page.WriteString("\n## Exit codes\n\n| Code | Meaning |\n|---|---|\n")
	for _, e := range exitMeanings {
		fmt.Fprintf(&page, "| %d | %s |\n", e.code, e.meaning)
	}
	return page.String() + body.String()
}

func writeCommandSection(page *strings.Builder, cmd *cobra.Command) {
	fmt.Fprintf(page, "\n### %s\n\n%s.\n", cmd.CommandPath(), cmd.Short)
	if len(cmd.Aliases) > 0 {
		fmt.Fprintf(page, "\nAliases: `%s`\n", strings.Join(cmd.Aliases, "`, `"))
	}
	var block []string // preformatted, because long help aligns columns with spaces
	if !cmd.HasSubCommands() || cmd.HasExample() {
		block = append(block, "Usage: "+cmd.UseLine())
	}
	if long := strings.TrimSpace(cmd.Long); long != "" {
		block = append(block, long)
	}
	if cmd.HasExample() {
		block = append(block, "Examples:\n"+cmd.Example)
	}
	if len(block) > 0 {
		fmt.Fprintf(page, "\n```text\n%s\n```\n", strings.Join(block, "\n\n"))
	}
	writeFlagTable(page, cmd.LocalFlags())
}

var escapeCell = strings.NewReplacer("|", `\|`, "*", `\*`, "<", "&lt;", "\n", " ")

func writeFlagTable(page *strings.Builder, flags *pflag.FlagSet) {
	if !flags.HasAvailableFlags() {
		return
	}
	page.WriteString("\n| Flag | Description |\n|---|---|\n")
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		value, description := pflag.UnquoteUsage(f)
		name := strings.TrimSpace("--" + f.Name + " " + strings.ToUpper(value))
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + ", " + name
		}
		if !slices.Contains([]string{"", "0", "0s", "false", "[]"}, f.DefValue) {
			description += " (default " + f.DefValue + ")"
		}
		fmt.Fprintf(page, "| `%s` | %s |\n", name, escapeCell.Replace(description))
	})
}
