//go:build !(linux || darwin || freebsd)

package print

import "os"

// terminalWidth is not known here: tables are as wide as they are.
func terminalWidth(*os.File) int { return 0 }
