// Package cli is the command line: every subcommand of amends, with its flags and output.
//
// Start with root.go, which lists the subcommands. Most are in a file of their name, and call the HTTP API.
//
//   - operate has the operators' commands, such as serve, backup, restore and fsck.
//   - intake has the commands that import files.
//   - call connects to a ledger, print writes tables and JSON, and story prints a payout's history.
//
// This folder is in the layer programs, and may import every other folder but internal/dev.
package cli
