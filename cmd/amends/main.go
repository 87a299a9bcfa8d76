// Command amends is the ledger of goodwill payouts: it fills it, looks into it and
// explains it. See "amends help".
package main

import (
	"os"

	"github.com/amends-ledger/amends/internal/cli"
)

// version is the number of the changelog's first section. The Makefile reads it from this line, and
// make release VERSION=… overrides it.
var version = "0.13.0"

func main() { os.Exit(cli.Main(version)) }
