package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// What amends --help lists, in the order in which a new user needs it.
var (
	commonCommands = []string{
		"demo", "serve", "request", "inbox", "confirm", "approve", "payouts", "orders", "disputes", "audit", "wallet", "stats", "export", "backup", "doctor",
	}
	commonFlags = []string{"home", "merchant", "lang", "output"}
)

// firstPayout is the example with which amends --help begins. It has the commands that the demo prints.
const firstPayout = `  # Start the demo, and make a first payout from a second terminal.
  amends demo
  export AMENDS_HOME=demo-data AMENDS_MERCHANT=corner-shop
  amends request --order order-1 --amount 12.30 --reason shipping
  amends inbox
  amends confirm PAYOUT CODE
  amends audit replay PAYOUT

  # Or set up your own shop in the browser.
  amends serve --home shop-data`

// setHelp makes the root's help the short one, and adds amends help --all.
func setHelp(root *cobra.Command) {
	var all bool
	root.InitDefaultHelpCmd()
	for _, cmd := range root.Commands() {
		if cmd.Name() == "help" {
			cmd.Flags().BoolVar(&all, "all", false, "list all commands and global flags")
		}
	}
	full := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		if cmd == root && !all {
			fmt.Fprint(cmd.OutOrStdout(), shortHelp(root))
			return
		}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() == "bool" {
				f.Value = plainSwitch{f.Value}
			}
		})
		full(cmd, args)
	})
}

// plainSwitch hides a value's method IsBoolFlag, for which pflag prints [=true|false] after the flag's name.
type plainSwitch struct{ pflag.Value }

func shortHelp(root *cobra.Command) string {
	summaries := map[string]string{}
	for _, cmd := range root.Commands() {
		summaries[cmd.Name()] = cmd.Short
	}
	var help strings.Builder
	fmt.Fprintf(&help, "%s\n\nUsage:\n  amends [command]\n\nExamples:\n%s\n\nCommon commands:\n", root.Long, root.Example)
	for _, name := range commonCommands {
		fmt.Fprintf(&help, "  %-9s %s\n", name, summaries[name])
	}
	var flags pflag.FlagSet
	for _, name := range commonFlags {
		flags.AddFlag(root.PersistentFlags().Lookup(name))
	}
	fmt.Fprintf(&help, "\nCommon flags:\n%s\n", flags.FlagUsages())
	help.WriteString("Use \"amends help --all\" for all commands and flags, and \"amends [command] --help\" for one command.\n")
	return help.String()
}

// addGroup adds top-level commands under one heading of the help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
		root.AddCommand(cmd)
	}
}

// nameAliases apply to every command with that name.
var nameAliases = map[string][]string{
	"ls": {"list"},
	"rm": {"remove", "delete"},
}

// pathAliases apply to one command, and take precedence over nameAliases.
var pathAliases = map[string][]string{
	"agent":          {"agents"},
	"anew":           {"reinit"},
	"backup ls":      nil, // scripts may back up into an existing directory named list
	"context select": {"use"},
	"merchant":       {"merchants"},
	"notices":        {"notifications"},
	"orders":         {"order"},
	"payouts":        {"payout"},
	"projections":    {"views"},
	"quota uses":     {"usage"},
	"refund observe": {"record"},
	"statement":      {"statements"},
	"store copy":     {"migrate"},
	"webhooks renew": {"rotate"},
}

// addAliasesAndExamples completes the help of cmd and of all its subcommands.
func addAliasesAndExamples(cmd *cobra.Command) {
	path := verbPath(cmd)
	aliases, ok := pathAliases[path]
	if !ok {
		aliases = nameAliases[cmd.Name()]
	}
	cmd.Aliases = aliases
	if lines := examples[path]; len(lines) > 0 {
		cmd.Example = "  " + strings.Join(lines, "\n  ")
	}
	for _, sub := range cmd.Commands() {
		addAliasesAndExamples(sub)
	}
}
