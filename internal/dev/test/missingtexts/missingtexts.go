// Package missingtexts fails a package's tests if the code under test asked for a message that does
// not exist. The lint checks only what the source shows of a key.
package missingtexts

import (
	"fmt"
	"os"
	"sync"

	"github.com/amends-ledger/amends/internal/text/texts"
)

// Run wraps the Run method of a testing.M, and returns the exit code.
func Run(tests func() int) int {
	var missing sync.Map
	texts.OnMissing = func(key string) { missing.Store(key, true) }
	code := tests()
	for key := range missing.Range {
		fmt.Fprintf(os.Stderr, "FAIL: the message %q was used, but internal/text/texts does not have it\n", key)
		code = 1
	}
	return code
}
