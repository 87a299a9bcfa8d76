package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// commonCommands are what amends prints without arguments, in the order in which a new user needs them.
var commonCommands = []string{
	"demo", "serve", "request", "confirm", "approve", "payouts", "orders", "wallet", "stats", "export", "backup", "doctor",
}

// firstPayout is the example with which amends --help begins. It has the README's commands.
const firstPayout = `  # Start the demo, and make a first payout from a second terminal.
  amends demo
  export AMENDS_HOME=demo-data AMENDS_MERCHANT=corner-shop
  amends request --order order-1 --amount 12.30 --reason shipping
  amends inbox
  amends confirm PAYOUT CODE
  amends audit replay PAYOUT

  # Or set up your own shop in the browser.
  amends serve --home shop-data`

func shortHelp(root *cobra.Command) string {
	summaries := map[string]string{}
	for _, cmd := range root.Commands() {
		summaries[cmd.Name()] = cmd.Short
	}
	var help strings.Builder
	fmt.Fprintf(&help, "%s\n\nUsage:\n  amends [command]\n\nCommon commands:\n", root.Long)
	for _, name := range commonCommands {
		fmt.Fprintf(&help, "  %-9s %s\n", name, summaries[name])
	}
	help.WriteString("\nUse \"amends --help\" for all commands, and \"amends [command] --help\" for one.\n")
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
