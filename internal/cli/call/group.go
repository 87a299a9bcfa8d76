package call

import (
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/amends-ledger/amends/internal/problem"
)

// WithVerbs adds verbs to a command that groups them.
func WithVerbs(group *cobra.Command, verbs ...*cobra.Command) *cobra.Command {
	group.AddCommand(verbs...)
	return group
}

// Group is a command that only groups others.
func Group(use, short string, verbs ...*cobra.Command) *cobra.Command {
	return WithVerbs(&cobra.Command{Use: use, Short: short, RunE: NeedsVerb, Args: cobra.ArbitraryArgs}, verbs...)
}

// NeedsVerb is what a command does that only groups others.
func NeedsVerb(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return unknownSubcommand(cmd, args[0], similarSubcommand(cmd, args[0]))
	}
	return cmd.Help()
}

// PathOrSubcommand validates the arguments of a command that takes one path and also has
// subcommands. A mistyped subcommand must not be created as a path.
func PathOrSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) > 0 && filepath.Base(args[0]) == args[0] {
		if meant := similarSubcommand(cmd, args[0]); meant != "" {
			if found, err := os.Stat(args[0]); err != nil || !found.IsDir() {
				p := unknownSubcommand(cmd, args[0], meant)
				p.Why = "to use a new directory with this name, write ./" + args[0]
				return p
			}
		}
	}
	return cobra.ExactArgs(1)(cmd, args)
}

// similarSubcommand returns what the user probably meant by typed, or "". Words of fewer
// than three letters are not compared by spelling, because they all resemble each other.
func similarSubcommand(cmd *cobra.Command, typed string) string {
	if typed == "help" {
		return "--help"
	}
	for _, sub := range cmd.Commands() {
		if slices.Contains(sub.SuggestFor, typed) {
			return sub.Name()
		}
	}
	cmd.SuggestionsMinimumDistance = 2
	for _, name := range cmd.SuggestionsFor(typed) {
		if min(len(name), len(typed)) >= 3 {
			return name
		}
	}
	return ""
}

func unknownSubcommand(cmd *cobra.Command, typed, meant string) *problem.Problem {
	p := problem.Of(problem.Usage("%s: unknown subcommand %q", cmd.CommandPath(), typed))
	if meant != "" {
		p.Try = cmd.CommandPath() + " " + meant
	}
	return p
}
