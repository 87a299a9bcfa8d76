// Command clocked is the amends command on a clock that a test moves.
//
// CLOCKED_OFFSET_FILE names the file of [clocktest.OffsetBy].
package main

import (
	"os"

	"github.com/amends-ledger/amends/internal/cli"
	"github.com/amends-ledger/amends/internal/clock/clocktest"
)

func main() {
	os.Exit(cli.MainWithClock("", clocktest.OffsetBy(os.Getenv("CLOCKED_OFFSET_FILE"))))
}
